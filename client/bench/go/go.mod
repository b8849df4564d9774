module bench

go 1.27

require github.com/nacos-group/nacos-sdk-go/v2 v2.3.6
