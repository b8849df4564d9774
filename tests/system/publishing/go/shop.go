// Behaves like tests/clients/apps/spring/Shop.java: it prints the release in its configuration after
// each change, fails while a key is missing, and crashes if it has no workers.
//
// usage: shop SERVERS NAMESPACE DATA-ID PORT
package main

import (
	"fmt"
	"net"
	"net/http"
	"os"
	"strconv"
	"strings"
	"sync/atomic"

	"github.com/nacos-group/nacos-sdk-go/v2/clients"
	"github.com/nacos-group/nacos-sdk-go/v2/common/constant"
	"github.com/nacos-group/nacos-sdk-go/v2/vo"
	"go.yaml.in/yaml/v3"
)

var isHealthy atomic.Bool

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func apply(content string) {
	var settings struct {
		Shop struct {
			Release *string
			Workers *int
		}
	}
	err := yaml.Unmarshal([]byte(content), &settings)
	shop := settings.Shop
	isHealthy.Store(err == nil && shop.Release != nil && shop.Workers != nil)
	switch {
	case !isHealthy.Load():
		fmt.Println("value failing")
	case *shop.Workers == 0:
		fmt.Println("value crashing")
		panic("no workers")
	default:
		fmt.Println("value", *shop.Release)
	}
}

func main() {
	servers := []constant.ServerConfig{}
	for address := range strings.SplitSeq(os.Args[1], ",") {
		host, portText, err := net.SplitHostPort(address)
		must(err)
		port, err := strconv.ParseUint(portText, 10, 16)
		must(err)
		servers = append(servers, constant.ServerConfig{IpAddr: host, Port: port})
	}
	client, err := clients.NewConfigClient(vo.NacosClientParam{
		ClientConfig: &constant.ClientConfig{
			NamespaceId: os.Args[2], TimeoutMs: 5000, LogDir: "log", CacheDir: "cache",
		},
		ServerConfigs: servers,
	})
	must(err)
	config := vo.ConfigParam{DataId: os.Args[3], Group: "DEFAULT_GROUP"}
	content, err := client.GetConfig(config)
	must(err)
	apply(content)
	config.OnChange = func(_, _, _, content string) { apply(content) }
	must(client.ListenConfig(config))

	http.HandleFunc("/actuator/health", func(answer http.ResponseWriter, _ *http.Request) {
		status := "UP"
		if !isHealthy.Load() {
			status = "DOWN"
			answer.WriteHeader(http.StatusServiceUnavailable)
		}
		fmt.Fprintf(answer, `{"status":%q}`, status)
	})
	must(http.ListenAndServe(":"+os.Args[4], nil))
}
