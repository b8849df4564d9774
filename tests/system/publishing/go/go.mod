module shop

go 1.27

require (
	github.com/nacos-group/nacos-sdk-go/v2 v2.3.6
	go.yaml.in/yaml/v3 v3.0.6
)
