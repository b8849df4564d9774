"""Blocking gRPC clients. They can send long and compressed messages, and logins in the envelope."""

import asyncio
import collections
import gzip
import json
import struct
import threading
import time

from tests.harness import grpc_wire
from tests.harness.checks import TIMEOUT_S, check, check_equal
from tests.harness.grpc_wire import ACK, DATA, END_HEADERS, END_STREAM, HEADERS, CallFailed, field, frame

# A request may wait behind many expensive ones. This only ends a test that would hang.
PATIENCE_S = 3 * TIMEOUT_S
FRAME_BYTES, FIRST_WINDOW, WINDOW_SETTING = 16_384, 65_535, 4
SENDS_GZIP = b"\x00\x0dgrpc-encoding\x04gzip"
RESOURCE_EXHAUSTED = 8

# All connections live on this loop, so that they answer the node while a test waits for something else.
LOOP = asyncio.new_event_loop()
THREAD, STARTING = threading.Thread(target=LOOP.run_forever, daemon=True), threading.Lock()


def on_loop(function, *arguments):
    async def call():
        return function(*arguments)

    return awaited(call())


def awaited(awaitable, within_s=PATIENCE_S):
    # Not during the import: a thread that exists before the test enters its own network stays outside.
    with STARTING:
        if not THREAD.is_alive():
            THREAD.start()
    return asyncio.run_coroutine_threadsafe(asyncio.wait_for(awaitable, within_s), LOOP).result()


def header(name, value):
    """An entry in the headers of an envelope."""
    return field(7, field(1, name.encode()) + field(2, value.encode()))


def envelope(kind, body, login=None, more_headers=b"", client_ip="127.0.0.1"):
    text = body if isinstance(body, bytes) else json.dumps(body).encode()
    headers = more_headers + b"".join(header(*x) for x in (login or {}).items())
    return field(2, field(3, kind.encode()) + field(8, client_ip.encode()) + headers) + field(3, field(2, text))


def message(data, packed=False):
    """With the flag and the length that gRPC puts in front."""
    data = gzip.compress(data, 6) if packed else data
    return struct.pack(">BI", packed, len(data)) + data


class Connection(grpc_wire.Connection):
    """Sends no more than the windows of the node allow. Only for the thread of `LOOP`."""

    announces_gzip = True

    def __init__(self):
        super().__init__()
        self.more_headers = SENDS_GZIP if self.announces_gzip else b""
        self.stream_window = FIRST_WINDOW
        # What the node has granted beyond the first window, minus what was sent. 0 is the connection.
        self.credit = collections.Counter()
        self.unsent = {}

    def on_frame(self, kind, flags, stream, data):
        if kind == grpc_wire.WINDOW_UPDATE:
            self.credit[stream] += int.from_bytes(data, "big")
        elif kind == grpc_wire.SETTINGS and not flags & ACK:
            self.stream_window = dict(struct.iter_unpack(">HI", data)).get(WINDOW_SETTING, self.stream_window)
        super().on_frame(kind, flags, stream, data)
        self.flush()

    def on_end(self, stream, status):
        self.unsent.pop(stream, None)
        super().on_end(stream, status)

    def flush(self):
        for stream, parts in list(self.unsent.items()):
            while parts and not self.transport.is_closing():
                data, ends = parts[0]
                size = min(len(data), FRAME_BYTES, FIRST_WINDOW + self.credit[0],
                           self.stream_window + self.credit[stream])
                if size <= 0:
                    break
                is_last = size == len(data)
                self.transport.write(frame(DATA, END_STREAM if is_last and ends else 0, stream, bytes(data[:size])))
                self.credit.subtract({0: size, stream: size})
                parts[0] = data[size:], ends
                if is_last:
                    parts.popleft()
            if not parts:
                del self.unsent[stream]

    def send(self, stream, data, ends=False):
        self.unsent.setdefault(stream, collections.deque()).append((memoryview(data), ends))
        self.flush()

    def write(self, kind, body):
        self.send(self.stream, message(envelope(kind, body)))

    def open_call(self, data=b"", ends=True, path=grpc_wire.CALL_PATH):
        """@returns a future with the answer as (type, JSON)"""
        answer = LOOP.create_future()
        answer.add_done_callback(lambda x: x.cancelled() or x.exception())  # nobody has to ask
        if self.lost.done():
            answer.set_exception(CallFailed(None, "the connection has ended"))
            return answer
        stream, self.next_stream = self.next_stream, self.next_stream + 2
        self.calls[stream] = answer
        self.transport.write(frame(HEADERS, END_HEADERS, stream, grpc_wire.request_headers(path) + self.more_headers))
        if data:
            self.send(stream, data, ends)
        return answer


class PlainConnection(Connection):
    """Like real SDKs, it never compresses."""

    announces_gzip = False


class XdsConnection(Connection):
    def on_message(self, stream, _):
        if not self.calls[stream].done():
            self.calls[stream].set_result(("DiscoveryResponse", {"errorCode": 0}))


def connect(port, source=None, kind=Connection, ip="127.0.0.1"):
    return awaited(LOOP.create_connection(kind, ip, port, local_addr=source and (source, 0)))[1]


def outcome_of(answer, within_s=PATIENCE_S):
    """Waits for a call. @returns ("error", the code in the response, or 0) or ("status", that of gRPC)"""
    try:
        return "error", awaited(answer, within_s)[1]["errorCode"]
    except CallFailed as failure:
        return "status", failure.status


def await_all(answers):
    """A node answers in any order, so only the time between two answers is limited."""
    while answers:
        done, answers = awaited(asyncio.wait(answers, return_when=asyncio.FIRST_COMPLETED))
        for answer in done:
            outcome_of(answer)  # fails if the response is malformed


class Sdk:
    """One connection. It never connects or registers again by itself."""

    def __init__(self, node, token="", source=None, version="Nacos-Java-Client:v3.0.3", set_up=True, kind=Connection,
                 app=None, client_ip="127.0.0.1"):
        self.login = {"accessToken": token} if token else {}
        self.patience_s = node.patience_s
        self.connection = connect(node.port + 1000, source, kind, node.ip)
        self.call("ServerCheckRequest", {})
        on_loop(self.connection.open_stream)
        if set_up:
            setup = envelope("ConnectionSetupRequest", grpc_wire.setup(version, app), client_ip=client_ip)
            on_loop(self.connection.send, self.connection.stream, message(setup))
            self.await_setup()

    def await_setup(self):
        deadline = time.monotonic() + self.patience_s
        while self.outcome(message(envelope("HealthCheckRequest", {}))) != ("error", 0):
            check(time.monotonic() < deadline and not self.has_ended(), "the connection is not set up")
            time.sleep(0.01)

    def begin(self, data=b"", ends=True):
        return on_loop(self.connection.open_call, data, ends)

    def outcome(self, data):
        return outcome_of(self.begin(data), self.patience_s)

    def try_to_call(self, kind, body, login=None):
        request = message(envelope(kind, body, self.login if login is None else login))
        return awaited(self.begin(request), self.patience_s)[1]

    def call(self, kind, body):
        answer = self.try_to_call(kind, body)
        check_equal(answer["resultCode"], 200, f"{kind}: {answer}")
        return answer

    def listen(self, data_id, group="G", namespace="public", md5=""):
        config = {"dataId": data_id, "group": group, "tenant": namespace, "md5": md5}
        self.call("ConfigBatchListenRequest", {"listen": True, "configListenContexts": [config]})

    def received(self):
        """The requests of the node, as (type, JSON)."""
        return list(self.connection.requests)

    def has_ended(self):
        return self.connection.stream_end.done()

    def close(self):
        on_loop(self.connection.reset)


class NamingSdk(Sdk):
    """It has the login of the node's requests. One that doesn't acknowledge pushes looks frozen."""

    def __init__(self, node, app=None, acknowledges=True):
        super().__init__(node, node.token, version=grpc_wire.SETUP["clientVersion"], kind=PlainConnection, app=app)
        self.connection.acknowledges = acknowledges

    def register(self, service, ip, **fields):
        body = grpc_wire.registration(service, ip)
        body["instance"].update(fields)
        self.call("InstanceRequest", body)

    def deregister(self, service, ip):
        self.call("InstanceRequest", grpc_wire.registration(service, ip, kind="deregisterInstance"))

    def subscribe(self, service, **more):
        return self.call("SubscribeServiceRequest", grpc_wire.subscription(service) | more)["serviceInfo"]

    def pushes(self):
        return [body["serviceInfo"] for kind, body in self.received() if kind == "NotifySubscriberRequest"]

    def pushed(self):
        """The addresses in the last push, or None."""
        return sorted(x["ip"] for x in lists[-1]["hosts"]) if (lists := self.pushes()) else None
