// The clients of grpc_go.py. Reads the name of a load from each line, and answers with the number of its messages.
package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/binary"
	"flag"
	"fmt"
	"log"
	"os"
	"regexp"
	"runtime/debug"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
)

const (
	serviceSize    = 10
	pushedServices = 20

	arrivalInterval = 2 * time.Millisecond
	healthInterval  = 500 * time.Microsecond
	setupPause      = 100 * time.Millisecond // like the SDKs
	mergeWindow     = 600 * time.Millisecond // a little more than that of the servers
	patience        = time.Minute
)

var (
	address      = flag.String("address", "", "of the gRPC port")
	count        = flag.Int("clients", 0, "at least 200")
	fixedWindows = flag.Bool("fixed-windows", false, "like the Go SDK, which therefore sends no bandwidth probes")

	requestID = regexp.MustCompile(`"requestId":"[^"]*"`)
	clients   []*client
	weight    = 1000
)

// raw passes bytes on as they are.
type raw struct{}

func (raw) Name() string                  { return "proto" }
func (raw) Marshal(x any) ([]byte, error) { return x.([]byte), nil }

func (raw) Unmarshal(data []byte, x any) error {
	*x.(*[]byte) = bytes.Clone(data)
	return nil
}

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

// payload returns Nacos' Payload.
func payload(kind, body string) []byte {
	field := func(number byte, x string) string {
		return string(binary.AppendUvarint([]byte{number<<3 | 2}, uint64(len(x)))) + x
	}
	return []byte(field(2, field(3, kind)+field(8, "127.0.0.1")) + field(3, field(2, body)))
}

func naming(service int, fields string) string {
	return fmt.Sprintf(`{%s,"module":"naming","namespace":"public","groupName":"DEFAULT_GROUP","serviceName":"bench-%06d"}`,
		fields, service)
}

type client struct {
	number     int
	connection *grpc.ClientConn
	lastPush   atomic.Pointer[[]byte]
}

func (c *client) call(kind, body string) {
	limited, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	for {
		var answer []byte
		must(c.connection.Invoke(limited, "/Request/request", payload(kind, body), &answer))
		if bytes.Contains(answer, []byte(`"resultCode":200`)) {
			return
		} else if !bytes.Contains(answer, []byte(`"errorCode":301`)) { // the setup has not arrived yet
			log.Fatalf("%s: %q", kind, answer)
		}
		time.Sleep(setupPause)
	}
}

func (c *client) register() {
	c.call("InstanceRequest", naming(c.number/serviceSize, fmt.Sprintf(`"type":"registerInstance","instance":{`+
		`"ip":"127.0.0.1","port":%d,"weight":%d,"healthy":true,"enabled":true,"ephemeral":true,`+
		`"clusterName":"DEFAULT","metadata":{"version":"1.0.0"}}`, 10_000+c.number, weight)))
}

func (c *client) acknowledge(pushes grpc.ClientStream) {
	for {
		var request []byte
		must(pushes.RecvMsg(&request))
		kind := "ClientDetectionResponse"
		if bytes.Contains(request, []byte("NotifySubscriberRequest")) {
			kind = "NotifySubscriberResponse"
			c.lastPush.Store(&request)
		}
		must(pushes.SendMsg(payload(kind, fmt.Sprintf(`{"resultCode":200,%s}`, requestID.Find(request)))))
	}
}

func (c *client) arrive() {
	options := []grpc.DialOption{
		grpc.WithTransportCredentials(insecure.NewCredentials()), grpc.WithDefaultCallOptions(grpc.ForceCodec(raw{})),
	}
	if *fixedWindows {
		options = append(options, grpc.WithStaticStreamWindowSize(10<<20), grpc.WithStaticConnWindowSize(10<<20))
	}
	var err error
	c.connection, err = grpc.NewClient("passthrough:///"+*address, options...)
	must(err)
	c.call("ServerCheckRequest", "{}")
	pushes, err := c.connection.NewStream(context.Background(), &grpc.StreamDesc{ClientStreams: true, ServerStreams: true},
		"/BiRequestStream/requestBiStream")
	must(err)
	must(pushes.SendMsg(payload("ConnectionSetupRequest",
		`{"clientVersion":"Nacos-Go-Client:v2.3.6","labels":{"source":"sdk","module":"naming"}}`)))
	go c.acknowledge(pushes)
	time.Sleep(setupPause)
	c.register()
	c.call("SubscribeServiceRequest", naming(c.number%pushedServices, `"subscribe":true,"clusters":""`))
	c.call("ConfigBatchListenRequest", fmt.Sprintf(`{"module":"config","listen":true,"configListenContexts":[`+
		`{"dataId":"bench-%06d","group":"DEFAULT_GROUP","tenant":"","md5":""}]}`, c.number/serviceSize))
}

func (c *client) checkHealth() { c.call("HealthCheckRequest", "{}") }

// inTurn starts the action for one client after another, and waits until the server has done what follows from it.
func inTurn(interval, aftermath time.Duration, action func(*client)) {
	var running sync.WaitGroup
	began := time.Now()
	for i, c := range clients {
		time.Sleep(time.Until(began.Add(time.Duration(i) * interval)))
		running.Go(func() { action(c) })
	}
	running.Wait()
	time.Sleep(aftermath)
}

// push changes one instance of each service that has subscribers.
func push() {
	weight++
	for service := range pushedServices {
		clients[service*serviceSize].register()
	}
	wanted, limit := fmt.Appendf(nil, `"weight":%d`, weight), time.Now().Add(patience)
	for _, c := range clients {
		for x := c.lastPush.Load(); x == nil || !bytes.Contains(*x, wanted); x = c.lastPush.Load() {
			if time.Now().After(limit) {
				log.Fatalf("client %d got no push", c.number)
			}
			time.Sleep(10 * time.Millisecond)
		}
	}
	time.Sleep(mergeWindow)
}

func main() {
	flag.Parse()
	debug.SetGCPercent(400) // trades memory for CPU time
	for number := range *count {
		clients = append(clients, &client{number: number})
	}
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		switch lines.Text() {
		case "arrival":
			inTurn(arrivalInterval, 2*mergeWindow, (*client).arrive)
		case "health":
			inTurn(healthInterval, 50*time.Millisecond, (*client).checkHealth)
		case "push":
			push()
		}
		fmt.Println(len(clients))
	}
}
