module driver

go 1.27

require github.com/nacos-group/nacos-sdk-go v1.1.6
