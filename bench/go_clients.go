// The clients of go_clients.py. Reads commands as lines of JSON, and answers each with one.
//
// It writes HTTP/2 and protobuf itself, so that it needs less CPU time than the nodes.
package main

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"crypto/tls"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/url"
	"os"
	"runtime/debug"
	"sync"
	"sync/atomic"
	"time"
)

// The times of the Java SDK.
const (
	callTimeout    = 3 * time.Second // for ServerCheck, it includes connecting
	setupPause     = 100 * time.Millisecond
	retryPauseStep = 100 * time.Millisecond
	retryPauseMax  = 5 * time.Second
	redoInterval   = 3 * time.Second
	loginInterval  = 5 * time.Second
)

const queryInterval = 5 * time.Millisecond

const (
	dataFrame, headersFrame, resetFrame, settingsFrame, pingFrame, windowFrame = 0, 1, 3, 4, 6, 8

	endStream, ack, endHeaders = 1, 1, 4

	pushStream = 3 // follows the ServerCheck

	grpcPortOffset = 1000
	agent          = "Nacos-Java-Client:v2.5.1"
)

var tlsConfig = &tls.Config{
	InsecureSkipVerify: true, // the default of the Java SDK
	NextProtos:         []string{"h2"},
	CurvePreferences:   []tls.CurveID{tls.CurveP256},
}

var web = &http.Client{Transport: &http.Transport{DisableKeepAlives: true, DisableCompression: true}, Timeout: time.Minute}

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
	const postHTTPPath, authority, contentType, newName = "\x83\x86\x04", "\x01", "\x0f\x10", "\x00" // HPACK
	return frame(headersFrame, endHeaders, stream, postHTTPPath+withLength(path)+authority+withLength("localhost")+
		contentType+withLength("application/grpc")+newName+withLength("te")+withLength("trailers")+
		newName+withLength("grpc-accept-encoding")+withLength("gzip"))
}

// payload returns Nacos' Payload as a gRPC message.
func payload(kind, token, body string) string {
	field := func(number byte, x string) string { return string([]byte{number<<3 | 2}) + withLength(x) }
	metadata := field(3, kind) + field(8, "127.0.0.1")
	if token != "" {
		metadata += field(7, field(1, "accessToken")+field(2, token))
	}
	message := field(2, metadata) + field(3, field(2, body))
	return string(binary.BigEndian.AppendUint32([]byte{0}, uint32(len(message)))) + message
}

// message is the content of a gRPC message, or the body of an HTTP response.
type message struct {
	data   []byte
	isGzip bool
}

func grpcMessage(framed []byte) message { return message{framed[5:], framed[0] != 0} }

var (
	gzipReaders = sync.Pool{New: func() any { return new(gzip.Reader) }}
	knownCounts sync.Map
)

// unpacked also accepts the start of a stream.
func unpacked(data []byte) []byte {
	reader := gzipReaders.Get().(*gzip.Reader)
	defer gzipReaders.Put(reader)
	if err := reader.Reset(bytes.NewReader(data)); err != nil {
		log.Fatal(err)
	}
	text, _ := io.ReadAll(reader)
	return text
}

// head contains all fields but a long list, which nacre puts last.
func (m message) head() []byte {
	const enoughBytes = 400
	if m.isGzip && len(m.data) > enoughBytes {
		return unpacked(m.data[:enoughBytes])
	} else if m.isGzip {
		return unpacked(m.data)
	}
	return m.data
}

// healthyInstances unpacks only one message of each length: all instances are equally long.
func (m message) healthyInstances() int {
	healthy := []byte(`"healthy":true`)
	if !m.isGzip {
		return bytes.Count(m.data, healthy)
	}
	length := binary.LittleEndian.Uint32(m.data[len(m.data)-4:])
	count, isKnown := knownCounts.Load(length)
	if !isKnown {
		count = bytes.Count(unpacked(m.data), healthy)
		knownCounts.Store(length, count)
	}
	return count.(int)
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
	net.Conn
	port       int
	calling    sync.Mutex // one call at a time
	nextStream uint32
	answers    chan message // closed when the connection is lost
	lost       atomic.Bool
	awaitsList atomic.Bool // in the next response
}

// send ignores errors, because receive notices them too.
func (c *connection) send(frames string) { io.WriteString(c, frames) }

// call returns false if the connection is lost.
func (c *connection) call(kind, token, body string) (message, bool) {
	c.calling.Lock()
	defer c.calling.Unlock()
	c.send(requestHeaders(c.nextStream, "/Request/request") + frame(dataFrame, endStream, c.nextStream, payload(kind, token, body)))
	c.nextStream += 2
	answer, isOpen := <-c.answers
	return answer, isOpen
}

func (c *connection) receive(onList func(message)) {
	defer close(c.answers)
	defer c.lost.Store(true)
	var answer, pushes []byte
	in, head := bufio.NewReader(c), make([]byte, 9)
	for {
		if _, err := io.ReadFull(in, head); err != nil {
			return
		}
		data := make([]byte, binary.BigEndian.Uint32(head)>>8)
		if _, err := io.ReadFull(in, data); err != nil {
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
			if c.awaitsList.Load() { // here, so that it can't replace a later push
				onList(grpcMessage(answer))
			}
			c.answers <- grpcMessage(answer)
			answer = nil
		}
	}
}

// acknowledge answers the node's complete requests, and returns the remaining bytes.
func (c *connection) acknowledge(data []byte, onList func(message)) []byte {
	for len(data) >= 5 {
		end := 5 + int(binary.BigEndian.Uint32(data[1:]))
		if end > len(data) {
			break
		}
		request := grpcMessage(data[:end])
		head, kind := request.head(), "ClientDetectionResponse"
		if bytes.Contains(head, []byte("NotifySubscriberRequest")) {
			kind = "NotifySubscriberResponse"
			onList(request)
		}
		_, id, found := bytes.Cut(head, []byte(`"requestId":"`))
		if !found {
			log.Fatalf("a request has no id: %q", head)
		}
		id, _, _ = bytes.Cut(id, []byte(`"`))
		c.send(frame(dataFrame, 0, pushStream, payload(kind, "", `{"resultCode":200,"requestId":"`+string(id)+`"}`)))
		data = data[end:]
	}
	if len(data) == 0 {
		return nil // releases a long list
	}
	return data
}

// --- one client ---

type client struct {
	Provides, IP   string // no service: it registers nothing
	Needs          string // a service, or empty
	Asks           string // for that service: "subscribe", or once with "grpc" or "http"
	ListSize       int    // of its full list, or the least that a query must return
	User, Password string // no user: it doesn't log in
	Token          string // if it has logged in already

	connection         *connection  // nil unless it has joined
	fullSince          atomic.Int64 // in nanoseconds of Unix time. 0 while its list isn't full
	wasFull, hasLacked atomic.Bool
}

func (c *client) request(service, fields string) string {
	return `{` + fields + `"module":"naming","namespace":"public","groupName":"DEFAULT_GROUP","serviceName":"` + service + `"}`
}

func (c *client) registration(weight int) string {
	return c.request(c.Provides, fmt.Sprintf(`"type":"registerInstance","instance":{"ip":%q,"port":8080,"weight":%d,`+
		`"healthy":true,"enabled":true,"ephemeral":true,"clusterName":"DEFAULT","metadata":%s},`, c.IP, weight, metadata))
}

func (c *client) onList(list message) {
	if list.healthyInstances() >= c.ListSize {
		c.fullSince.CompareAndSwap(0, time.Now().UnixNano())
		c.wasFull.Store(true)
	} else {
		c.fullSince.Store(0)
		c.hasLacked.Store(c.wasFull.Load())
	}
}

// repeated calls until that succeeds, and counts the calls that an SDK would report as errors.
// `call` returns an error text, and false if there is no point in trying again.
func repeated(pause time.Duration, limit time.Time, call func() (string, bool)) bool {
	for time.Now().Before(limit) {
		began := time.Now()
		failure, mayRetry := call()
		if time.Since(began) > callTimeout {
			slowCalls.Add(1)
		}
		if failure == "" {
			return true
		}
		failedCalls.Add(1)
		lastFailure.Store(failure)
		if !mayRetry {
			return false
		}
		time.Sleep(pause)
	}
	return false
}

func (c *client) call(x *connection, kind, body string, limit time.Time) (answer message, succeeded bool) {
	succeeded = repeated(redoInterval, limit, func() (string, bool) {
		var isOpen bool
		answer, isOpen = x.call(kind, c.Token, body)
		for isOpen && bytes.Contains(answer.data, []byte(`"errorCode":301`)) { // the SDK waits for its setup
			time.Sleep(setupPause)
			answer, isOpen = x.call(kind, c.Token, body)
		}
		if !isOpen {
			return "the connection was lost", false
		} else if head := answer.head(); !bytes.Contains(head, []byte(`"resultCode":200`)) {
			return fmt.Sprintf("%s: %.300q", kind, head), true
		}
		return "", true
	})
	return answer, succeeded
}

func fetch(method string, port int, target string, pause time.Duration, limit time.Time) (answer message, succeeded bool) {
	succeeded = repeated(pause, limit, func() (string, bool) {
		request, _ := http.NewRequest(method, fmt.Sprint("http://127.0.0.1:", port, target), nil)
		request.Header = http.Header{"User-Agent": {agent}, "Accept-Encoding": {"gzip"}}
		response, err := web.Do(request)
		if err != nil {
			return "no answer over HTTP", true
		}
		defer response.Body.Close()
		body, err := io.ReadAll(response.Body)
		if answer = (message{body, response.Header.Get("Content-Encoding") == "gzip"}); err != nil || response.StatusCode != 200 {
			return fmt.Sprintf("%s: %.300q", response.Status, body), true
		}
		return "", true
	})
	return answer, succeeded
}

func (c *client) logIn(port int, limit time.Time) bool {
	form := url.Values{"username": {c.User}, "password": {c.Password}}
	answer, succeeded := fetch("POST", port, "/nacos/v3/auth/user/login?"+form.Encode(), loginInterval, limit)
	var login struct{ AccessToken string }
	json.Unmarshal(answer.data, &login)
	c.Token = login.AccessToken
	return succeeded
}

func (c *client) askForList(x *connection, limit time.Time) (succeeded bool) {
	x.awaitsList.Store(true)
	defer x.awaitsList.Store(false)
	var list message
	switch c.Asks {
	case "http":
		form := url.Values{"serviceName": {c.Needs}, "accessToken": {c.Token}}
		list, succeeded = fetch("GET", x.port, "/nacos/v1/ns/instance/list?"+form.Encode(), redoInterval, limit)
	case "grpc":
		list, succeeded = c.call(x, "ServiceQueryRequest", c.request(c.Needs, ""), limit)
	default:
		_, succeeded = c.call(x, "SubscribeServiceRequest", c.request(c.Needs, `"subscribe":true,"clusters":"",`), limit)
		return succeeded
	}
	if succeeded && list.healthyInstances() < c.ListSize {
		log.Fatalf("the list of %s lacks instances", c.Needs)
	}
	return succeeded
}

// attempt connects, registers and subscribes. It returns nil if that fails.
func (c *client) attempt(port int, how command, limit time.Time) (joined *connection) {
	deadline := time.Now().Add(callTimeout)
	dialed, err := (&net.Dialer{Deadline: deadline, KeepAlive: -1}).Dial("tcp", fmt.Sprint("127.0.0.1:", port+grpcPortOffset))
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
	x := &connection{Conn: s, port: port, nextStream: 1, answers: make(chan message, 1)}
	if how.TLS {
		secured := tls.Client(s, tlsConfig)
		if x.Conn = secured; secured.Handshake() != nil {
			return nil
		}
	}
	if left := time.Until(deadline); left < ms(how.PauseMs) {
		time.Sleep(left)
	} else {
		time.Sleep(ms(how.PauseMs))
	}
	x.send(opening)
	go x.receive(c.onList)
	if check, isOpen := x.call("ServerCheckRequest", "", "{}"); !isOpen || !bytes.Contains(check.data, []byte(`"resultCode":200`)) {
		return nil
	}
	s.SetDeadline(limit) // an SDK keeps its connection if the next calls are slow
	x.send(requestHeaders(pushStream, "/BiRequestStream/requestBiStream") + frame(dataFrame, 0, pushStream,
		payload("ConnectionSetupRequest", "", `{"clientVersion":"`+agent+`","labels":{"source":"sdk","module":"naming"}}`)))
	x.nextStream += 2
	time.Sleep(setupPause)
	if c.Provides != "" {
		if _, succeeded := c.call(x, "InstanceRequest", c.registration(1), limit); !succeeded {
			return nil
		}
	}
	if c.Needs != "" && !c.askForList(x, limit) {
		return nil
	}
	s.SetDeadline(time.Time{})
	return x
}

// join tries the nodes in turn, and pauses longer after each round.
func (c *client) join(number int, how command, limit time.Time) {
	if c.User != "" && (c.Token == "" || how.LogsIn) && !c.logIn(how.Ports[number%len(how.Ports)], limit) {
		return
	}
	for tries, pause := 0, retryPauseStep; time.Now().Before(limit); tries++ {
		if c.connection = c.attempt(how.Ports[(number+tries)%len(how.Ports)], how, limit); c.connection != nil {
			return
		}
		failedAttempts.Add(1)
		if tries > 0 && tries%len(how.Ports) == 0 && pause < retryPauseMax {
			pause += retryPauseStep
		}
		time.Sleep(pause)
	}
}

// --- commands ---

type command struct {
	Do string

	// Of "add":
	Clients  []*client
	Metadata json.RawMessage

	// Of "join":
	Ports, LostPorts                   []int // of HTTP
	AtOnce, LimitMs, SpreadMs, PauseMs int
	TLS, LogsIn                        bool
	Continues                          bool // the counts and the time go on

	// Of "register", "publish" and "create":
	Rounds int
}

var (
	clients     []*client
	metadata    json.RawMessage
	doneRounds  int
	waitsMs     []float64
	waitsLock   sync.Mutex
	lastFailure atomic.Value

	// Since the last "join":
	joinedAt                                                time.Time
	failedAttempts, wasted, failedCalls, slowCalls, dropped atomic.Int64
)

func ms(x int) time.Duration { return time.Duration(x) * time.Millisecond }

func those(matches func(*client) bool) (found []*client) {
	for _, c := range clients {
		if matches(c) {
			found = append(found, c)
		}
	}
	return found
}

func forEach(all []*client, atOnce, spreadMs int, action func(int, *client)) {
	began, places := time.Now(), make(chan bool, atOnce)
	var running sync.WaitGroup
	running.Add(len(all))
	for i := range all {
		time.Sleep(time.Until(began.Add(ms(spreadMs * i / len(all)))))
		places <- true
		go func(i int) {
			defer running.Done()
			action(i, all[i])
			<-places
		}(i)
	}
	running.Wait()
}

// join connects the new clients, and those that have lost their connection or node.
func join(how command) any {
	began := time.Now()
	if !how.Continues {
		joinedAt = began
		for _, x := range []*atomic.Int64{&failedAttempts, &wasted, &failedCalls, &slowCalls, &dropped} {
			x.Store(0)
		}
	}
	isLost := map[int]bool{}
	for _, port := range how.LostPorts {
		isLost[port] = true
	}
	for _, c := range clients {
		c.hasLacked.Store(how.Continues && c.hasLacked.Load())
		if c.connection != nil && (isLost[c.connection.port] || c.connection.lost.Load()) {
			if how.Continues {
				dropped.Add(1)
			}
			c.connection.Close()
			c.connection = nil
			c.fullSince.Store(0)
			c.wasFull.Store(false)
		}
	}
	isAbsent := func(c *client) bool { return c.connection == nil }
	absent := those(isAbsent)
	forEach(absent, how.AtOnce, how.SpreadMs, func(i int, c *client) { c.join(i, how, began.Add(ms(how.LimitMs))) })
	return map[string]any{"missing": len(those(isAbsent))}
}

// write lets each client make one change per round. It returns the number of calls.
func write(rounds int, change func(c *client, number, round int) (kind, body string)) int {
	first, limit := doneRounds, time.Now().Add(10*time.Minute)
	doneRounds += rounds
	forEach(clients, len(clients), 0, func(number int, c *client) {
		for round := first; round < doneRounds; round++ {
			kind, body := change(c, number, round)
			if _, succeeded := c.call(c.connection, kind, body, limit); !succeeded {
				log.Fatal(lastFailure.Load())
			}
		}
	})
	return rounds * len(clients)
}

func newWeight(c *client, _, round int) (string, string) {
	return "InstanceRequest", c.registration(2 + round%1000)
}

func newVersion(_ *client, number, round int) (string, string) {
	return "ConfigPublishRequest", fmt.Sprintf(`{"dataId":"service-%06d-prod","group":"G","tenant":"public","content":"%0200d"}`, number, round)
}

func newConfig(c *client, number, round int) (string, string) {
	return newVersion(c, round*len(clients)+number, 0)
}

// query runs until the process exits. Latency counts from when a query was due.
func query() {
	for i, due := 0, time.Now(); ; i, due = i+1, due.Add(queryInterval) {
		time.Sleep(time.Until(due))
		go func(c *client, due time.Time) {
			c.call(c.connection, "ServiceQueryRequest", c.request(c.Needs, ""), due.Add(time.Minute))
			waitsLock.Lock()
			defer waitsLock.Unlock()
			waitsMs = append(waitsMs, 1e3*time.Since(due).Seconds())
		}(clients[i%len(clients)], due)
	}
}

func report() any {
	waitsLock.Lock()
	defer waitsLock.Unlock()
	lastFull := joinedAt
	for _, c := range clients {
		if since := time.Unix(0, c.fullSince.Load()); since.After(lastFull) {
			lastFull = since
		}
	}
	return map[string]any{
		"failedAttempts": failedAttempts.Load(),
		"wasted":         wasted.Load(),
		"failedCalls":    failedCalls.Load(),
		"slowCalls":      slowCalls.Load(),
		"lastFailure":    lastFailure.Load(),
		"waiting":        len(those(func(c *client) bool { return c.Asks == "subscribe" && c.fullSince.Load() == 0 })),
		"fullSeconds":    lastFull.Sub(joinedAt).Seconds(),
		"lacking":        len(those(func(c *client) bool { return c.hasLacked.Load() })),
		"dropped":        dropped.Load(),
		"waitsMs":        waitsMs,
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
		case "add":
			clients, metadata = append(clients, next.Clients...), next.Metadata
		case "join":
			answer = join(next)
		case "register":
			answer = write(next.Rounds, newWeight)
		case "publish":
			answer = write(next.Rounds, newVersion)
		case "create":
			answer = write(next.Rounds, newConfig)
		case "query":
			go query()
		case "report":
			answer = report()
		}
		json.NewEncoder(os.Stdout).Encode(answer)
	}
}
