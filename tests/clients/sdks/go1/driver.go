// Runs the commands of the restart test with the SDK 1.x. Commands are lines of JSON on stdin,
// answers and events on stdout (see ../README.md). The log of the SDK goes to stderr.
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"net/netip"
	"os"
	"strings"

	"github.com/nacos-group/nacos-sdk-go/clients"
	"github.com/nacos-group/nacos-sdk-go/clients/naming_client"
	"github.com/nacos-group/nacos-sdk-go/common/constant"
	"github.com/nacos-group/nacos-sdk-go/model"
	"github.com/nacos-group/nacos-sdk-go/vo"
)

type command struct {
	Do, Service, Group, IP, Cluster string
	Port                            uint64
	Weight                          float64
}

type line map[string]any

// A logger, because listeners run in other goroutines.
var out = log.New(os.Stdout, "", 0)

func tell(x line) {
	text, err := json.Marshal(x)
	if err != nil {
		log.Fatal(err)
	}
	out.Print(string(text))
}

// The SDK reports an empty list as an error.
func changed(hosts []model.SubscribeService, _ error) {
	tell(line{"event": "changed", "hosts": append([]model.SubscribeService{}, hosts...)})
}

func run(client naming_client.INamingClient, x command) (any, error) {
	switch x.Do {
	case "register":
		_, err := client.RegisterInstance(vo.RegisterInstanceParam{
			Ip: x.IP, Port: x.Port, Weight: x.Weight, Enable: true, Healthy: true, Ephemeral: true,
			ClusterName: x.Cluster, ServiceName: x.Service, GroupName: x.Group,
		})
		return "ok", err
	case "list":
		return client.SelectAllInstances(vo.SelectAllInstancesParam{
			ServiceName: x.Service, GroupName: x.Group,
		})
	case "subscribe":
		return "ok", client.Subscribe(&vo.SubscribeParam{
			ServiceName: x.Service, GroupName: x.Group, SubscribeCallback: changed,
		})
	}
	return nil, fmt.Errorf("unknown: %s", x.Do)
}

func main() {
	servers := []constant.ServerConfig{}
	for address := range strings.SplitSeq(os.Args[1], ",") {
		x := netip.MustParseAddrPort(address)
		servers = append(servers, *constant.NewServerConfig(x.Addr().String(), uint64(x.Port())))
	}
	// The SDK can only log to stdout.
	os.Stdout = os.Stderr
	client, err := clients.NewNamingClient(vo.NacosClientParam{
		ClientConfig: &constant.ClientConfig{
			NamespaceId: os.Args[2], TimeoutMs: 5000, AppendToStdout: true,
			LogDir: "log", CacheDir: "cache",
		},
		ServerConfigs: servers,
	})
	if err != nil {
		log.Fatal(err)
	}
	tell(line{"answer": "ready"})

	commands := json.NewDecoder(os.Stdin)
	for {
		var x command
		if err := commands.Decode(&x); err != nil {
			log.Fatal(err)
		}
		if answer, err := run(client, x); err != nil {
			tell(line{"error": err.Error()})
		} else {
			tell(line{"answer": answer})
		}
	}
}
