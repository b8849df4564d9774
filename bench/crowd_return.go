// The clients of crowd_return.py. Reads commands as lines of JSON, and answers each with one.
//
// It writes HTTP/2 and protobuf itself, so that it needs less CPU time than the nodes.
package main

import (
	"bytes"
	"crypto/tls"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net"
	"os"
	"runtime/debug"
	"sync"
	"sync/atomic"
	"time"
)

// The times of the Java SDK's GrpcClient and RpcClient.
const (
	serverCheckTimeout = 3 * time.Second // includes connecting
	setupPause         = 100 * time.Millisecond
	retryPauseStep     = 100 * time.Millisecond
	retryPauseMax      = 5 * time.Second
)

const queryInterval = 5 * time.Millisecond

const (
	dataFrame, headersFrame, resetFrame, settingsFrame, pingFrame, windowFrame = 0, 1, 3, 4, 6, 8

	endStream, ack, endHeaders = 1, 1, 4

	pushStream = 3 // follows the ServerCheck
)

var tlsConfig = &tls.Config{
	InsecureSkipVerify: true, // the default of the Java SDK
	NextProtos:         []string{"h2"},
	CurvePreferences:   []tls.CurveID{tls.CurveP256},
}

// --- messages ---

func frame(kind, flags byte, stream uint32, payload string) string {
	head := binary.BigEndian.AppendUint32(nil, uint32(len(payload))<<8|uint32(kind))
	return string(binary.BigEndian.AppendUint32(append(head, flags), stream)) + payload
}

// The windows are so large that they never need an update.
var opening = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" +
	frame(settingsFrame, 0, 0, "\x00\x04\x40\x00\x00\x00") + frame(windowFrame, 0, 0, "\x40\x00\x00\x00")

func withLength(x string) string { return string(binary.AppendUvarint(nil, uint64(len(x)))) + x }

func requestHeaders(stream uint32, path string) string {
	const postHTTPSPath, authority, contentType, newName = "\x83\x87\x04", "\x01", "\x0f\x10", "\x00" // HPACK
	return frame(headersFrame, endHeaders, stream, postHTTPSPath+withLength(path)+authority+withLength("localhost")+
		contentType+withLength("application/grpc")+newName+withLength("te")+withLength("trailers"))
}

// payload returns Nacos' Payload as a gRPC message.
func payload(kind, body string) string {
	field := func(number byte, x string) string { return string([]byte{number<<3 | 2}) + withLength(x) }
	message := field(2, field(3, kind)+field(8, "127.0.0.1")) + field(3, field(2, body))
	return string(binary.BigEndian.AppendUint32([]byte{0}, uint32(len(message)))) + message
}

// fieldOf reads a protobuf message whose fields all have a length.
func fieldOf(message []byte, number byte) []byte {
	for len(message) > 0 {
		size, digits := binary.Uvarint(message[1:])
		rest := message[1+digits:]
		if message[0]>>3 == number {
			return rest[:size]
		}
		message = rest[size:]
	}
	return nil
}

// --- one connection ---

// socket notes whether the node has sent anything, which means that it has signed a handshake.
type socket struct {
	*net.TCPConn
	answered atomic.Bool
}

func (s *socket) Read(space []byte) (int, error) {
	size, err := s.TCPConn.Read(space)
	if size > 0 {
		s.answered.Store(true)
	}
	return size, err
}

// abandon looks like Close to the node, but still notices a handshake that comes too late.
func (s *socket) abandon() {
	defer s.Close()
	s.CloseWrite()
	if !s.answered.Load() {
		s.SetDeadline(time.Time{})
		s.Read(make([]byte, 1))
	}
	if s.answered.Load() {
		wasted.Add(1)
	}
}

type connection struct {
	*tls.Conn
	calling    sync.Mutex // one call at a time
	nextStream uint32
	answers    chan []byte // closed when the connection is lost
	lost       atomic.Bool
}

// send ignores errors, because receive notices them too.
func (c *connection) send(frames string) { io.WriteString(c, frames) }

// call returns false if the connection is lost.
func (c *connection) call(kind, body string) bool {
	c.calling.Lock()
	defer c.calling.Unlock()
	c.send(requestHeaders(c.nextStream, "/Request/request") + frame(dataFrame, endStream, c.nextStream, payload(kind, body)))
	c.nextStream += 2
	answer, ok := <-c.answers
	if ok && !bytes.Contains(answer, []byte(`"resultCode":200`)) {
		log.Fatalf("%s failed: %s", kind, answer)
	}
	return ok
}

func (c *connection) receive(onList func([]byte)) {
	defer close(c.answers)
	defer c.lost.Store(true)
	var answer, pushes []byte
	head := make([]byte, 9)
	for {
		if _, err := io.ReadFull(c, head); err != nil {
			return
		}
		data := make([]byte, binary.BigEndian.Uint32(head)>>8)
		if _, err := io.ReadFull(c, data); err != nil {
			return
		}
		kind, flags, isPush := head[3], head[4], binary.BigEndian.Uint32(head[5:]) == pushStream
		ends := kind == resetFrame || kind == headersFrame && flags&endStream != 0
		switch {
		case kind == settingsFrame && flags&ack == 0:
			c.send(frame(kind, ack, 0, ""))
		case kind == pingFrame && flags&ack == 0:
			c.send(frame(kind, ack, 0, string(data)))
		case kind == dataFrame && isPush:
			pushes = c.acknowledge(append(pushes, data...), onList)
		case kind == dataFrame:
			answer = append(answer, data...)
		case ends && (isPush || answer == nil):
			return
		case ends:
			c.answers <- answer
			answer = nil
		}
	}
}

// acknowledge answers the node's complete requests, and returns the remaining bytes.
func (c *connection) acknowledge(data []byte, onList func([]byte)) []byte {
	for len(data) >= 5 {
		end := 5 + int(binary.BigEndian.Uint32(data[1:]))
		if end > len(data) {
			break
		}
		kind := string(bytes.TrimSuffix(fieldOf(fieldOf(data[5:end], 2), 3), []byte("Request")))
		body := fieldOf(fieldOf(data[5:end], 3), 2)
		if kind == "NotifySubscriber" {
			onList(body)
		}
		_, id, _ := bytes.Cut(body, []byte(`"requestId":"`))
		id, _, _ = bytes.Cut(id, []byte(`"`))
		c.send(frame(dataFrame, 0, pushStream, payload(kind+"Response", `{"resultCode":200,"requestId":"`+string(id)+`"}`)))
		data = data[end:]
	}
	return data
}

// --- one client ---

type client struct {
	Service, IP, Token string
	ListSize           int // of a complete list. With 0, lists are not parsed

	connection             *connection // nil unless it has joined
	wasComplete, hasLacked atomic.Bool
}

func (c *client) request(fields string) string {
	return `{` + fields + `"serviceName":"` + c.Service + `","headers":{"accessToken":"` + c.Token + `"}}`
}

func (c *client) onList(body []byte) {
	if c.ListSize == 0 {
		return
	}
	type host struct {
		IP      string
		Healthy bool
	}
	var push struct{ ServiceInfo struct{ Hosts []host } }
	if err := json.Unmarshal(body, &push); err != nil {
		log.Fatal(err)
	}
	healthy := map[string]bool{}
	for _, x := range push.ServiceInfo.Hosts {
		if x.Healthy {
			healthy[x.IP] = true
		}
	}
	if len(healthy) == c.ListSize {
		c.wasComplete.Store(true)
	} else if c.wasComplete.Load() {
		c.hasLacked.Store(true)
	}
}

// attempt connects, registers and subscribes. It returns nil if that fails.
func (c *client) attempt(port int, pause time.Duration, limit time.Time) (joined *connection) {
	deadline := time.Now().Add(serverCheckTimeout)
	dialed, err := (&net.Dialer{Deadline: deadline, KeepAlive: -1}).Dial("tcp", fmt.Sprint("127.0.0.1:", port))
	if err != nil {
		return nil
	}
	s := &socket{TCPConn: dialed.(*net.TCPConn)}
	defer func() {
		if joined == nil {
			go s.abandon()
		}
	}()
	s.SetDeadline(deadline)
	x := &connection{Conn: tls.Client(s, tlsConfig), nextStream: 1, answers: make(chan []byte, 1)}
	if x.Handshake() != nil {
		return nil
	}
	if left := time.Until(deadline); left < pause {
		pause = left
	}
	time.Sleep(pause)
	x.send(opening)
	go x.receive(c.onList)
	if !x.call("ServerCheckRequest", "{}") {
		return nil
	}
	s.SetDeadline(limit) // an SDK keeps its connection if the next calls are slow
	x.send(requestHeaders(pushStream, "/BiRequestStream/requestBiStream") + frame(dataFrame, 0, pushStream,
		payload("ConnectionSetupRequest", `{"clientVersion":"Nacos-Wire:v1","labels":{"source":"sdk","module":"naming"}}`)))
	x.nextStream += 2
	time.Sleep(setupPause)
	if !x.call("InstanceRequest", c.request(`"type":"registerInstance","instance":{"ip":"`+c.IP+`","port":8080},`)) ||
		!x.call("SubscribeServiceRequest", c.request(`"subscribe":true,"clusters":"",`)) {
		return nil
	}
	s.SetDeadline(time.Time{})
	return x
}

// join tries the nodes in turn, and pauses longer after each round.
func (c *client) join(number int, how command, limit time.Time) {
	if c.connection != nil {
		c.connection.NetConn().Close()
		c.connection = nil
	}
	for tries, pause := 0, retryPauseStep; time.Now().Before(limit); tries++ {
		if c.connection = c.attempt(how.Ports[(number+tries)%len(how.Ports)], ms(how.PauseMs), limit); c.connection != nil {
			return
		}
		failed.Add(1)
		if tries > 0 && tries%len(how.Ports) == 0 && pause < retryPauseMax {
			pause += retryPauseStep
		}
		time.Sleep(pause)
	}
}

// --- commands ---

type command struct {
	Do      string
	Clients []*client // of "create"

	// Of "join":
	Ports                              []int
	AtOnce, LimitMs, SpreadMs, PauseMs int
}

var (
	clients        []*client
	failed, wasted atomic.Int64 // attempts of the last "join"
	waitsMs        []float64
	waitsLock      sync.Mutex
)

func ms(x int) time.Duration { return time.Duration(x) * time.Millisecond }

func count(matches func(*client) bool) (found int) {
	for _, c := range clients {
		if matches(c) {
			found++
		}
	}
	return found
}

// join gives each client a new connection.
func join(how command) any {
	failed.Store(0)
	wasted.Store(0)
	began, places := time.Now(), make(chan bool, how.AtOnce)
	var joining sync.WaitGroup
	joining.Add(len(clients))
	for i := range clients {
		time.Sleep(time.Until(began.Add(ms(how.SpreadMs * i / len(clients)))))
		places <- true
		go func(i int) {
			defer joining.Done()
			clients[i].join(i, how, began.Add(ms(how.LimitMs)))
			<-places
		}(i)
	}
	joining.Wait()
	return map[string]any{
		"seconds": time.Since(began).Seconds(),
		"missing": count(func(c *client) bool { return c.connection == nil }),
	}
}

// query runs until the process exits. Latency counts from when a query was due.
func query() {
	for i, due := 0, time.Now(); ; i, due = i+1, due.Add(queryInterval) {
		time.Sleep(time.Until(due))
		go func(c *client, due time.Time) {
			c.connection.call("ServiceQueryRequest", c.request(""))
			waitsLock.Lock()
			defer waitsLock.Unlock()
			waitsMs = append(waitsMs, 1e3*time.Since(due).Seconds())
		}(clients[i%len(clients)], due)
	}
}

func report() any {
	waitsLock.Lock()
	defer waitsLock.Unlock()
	return map[string]any{
		"failed":   failed.Load(),
		"wasted":   wasted.Load(),
		"complete": count(func(c *client) bool { return c.wasComplete.Load() }),
		"lacking":  count(func(c *client) bool { return c.hasLacked.Load() }),
		"lost":     count(func(c *client) bool { return c.connection != nil && c.connection.lost.Load() }),
		"waitsMs":  waitsMs,
	}
}

func main() {
	debug.SetGCPercent(400) // trades memory for CPU time
	commands := json.NewDecoder(os.Stdin)
	for {
		var next command
		if err := commands.Decode(&next); err != nil {
			log.Fatal(err)
		}
		var answer any
		switch next.Do {
		case "create":
			clients = next.Clients
		case "join":
			answer = join(next)
		case "query":
			go query()
		case "report":
			answer = report()
		}
		json.NewEncoder(os.Stdout).Encode(answer)
	}
}
