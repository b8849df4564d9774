// Runs the commands of ../run with Nacos' Go SDK. Each is a line on stdin, and gets a line on stdout.
package main

import (
	"fmt"
	"net"
	"os"
	"runtime/debug"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nacos-group/nacos-sdk-go/v2/clients"
	"github.com/nacos-group/nacos-sdk-go/v2/clients/naming_client"
	"github.com/nacos-group/nacos-sdk-go/v2/common/constant"
	"github.com/nacos-group/nacos-sdk-go/v2/model"
	"github.com/nacos-group/nacos-sdk-go/v2/vo"
)

func must(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// Counts the calls of callbacks.
type counter struct {
	changed *sync.Cond
	calls   int
}

func (c *counter) add([]model.Instance, error) {
	c.changed.L.Lock()
	defer c.changed.L.Unlock()
	c.calls++
	c.changed.Broadcast()
}

func (c *counter) count() int {
	c.changed.L.Lock()
	defer c.changed.L.Unlock()
	return c.calls
}

func (c *counter) await(calls int) {
	c.changed.L.Lock()
	defer c.changed.L.Unlock()
	for c.calls < calls {
		c.changed.Wait()
	}
}

func serviceName(number int) string { return fmt.Sprintf("bench-%06d", number) }

// Returns how often per second all threads together select an instance.
func selections(client naming_client.INamingClient, threads int) int64 {
	var over atomic.Bool
	var total atomic.Int64
	var running sync.WaitGroup
	param := vo.SelectOneHealthInstanceParam{ServiceName: serviceName(0)}
	start := time.Now()
	for range threads {
		running.Go(func() {
			selected := int64(0)
			for !over.Load() {
				for range 100 {
					if found, err := client.SelectOneHealthyInstance(param); err == nil && found != nil {
						selected++
					}
				}
			}
			total.Add(selected)
		})
	}
	time.Sleep(time.Second)
	over.Store(true)
	running.Wait()
	return int64(float64(total.Load()) / time.Since(start).Seconds())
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
	client, err := clients.NewNamingClient(vo.NacosClientParam{
		ClientConfig: &constant.ClientConfig{
			TimeoutMs: 5000, LogLevel: "error", LogDir: "log", CacheDir: "cache",
			NotLoadCacheAtStart: true,
		},
		ServerConfigs: servers,
	})
	must(err)
	changes := counter{changed: sync.NewCond(&sync.Mutex{})}
	fmt.Println("ready")
	for {
		var command string
		var number int
		if _, err := fmt.Scan(&command, &number); err != nil {
			return
		}
		switch command {
		case "subscribe":
			for i := 0; i < number; i++ {
				must(client.Subscribe(&vo.SubscribeParam{
					ServiceName: serviceName(i), SubscribeCallback: changes.add,
				}))
			}
		case "await":
			changes.await(number)
		case "register":
			_, err := client.RegisterInstance(vo.RegisterInstanceParam{
				Ip: "127.0.0.1", Port: uint64(number), Weight: 1, Enable: true, Healthy: true,
				Ephemeral: true, ServiceName: "provider",
			})
			must(err)
		case "trim":
			debug.FreeOSMemory()
		case "calls":
			fmt.Println(changes.count())
			continue
		case "select":
			fmt.Println(selections(client, number))
			continue
		}
		fmt.Println("done")
	}
}
