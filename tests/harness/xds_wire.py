"""xDS on the bare wire, for thousands of streams in one program, and for requests that no library sends."""

import asyncio
import collections
import struct

from tests.harness.grpc_wire import (
    DATA,
    END_HEADERS,
    HEADERS,
    LIMIT_S,
    RST_STREAM,
    SETTINGS,
    WINDOW_UPDATE,
    CallFailed,
    Connection,
    field,
    frame,
    request_headers,
)

AGGREGATED = b"/envoy.service.discovery.v3.AggregatedDiscoveryService/StreamAggregatedResources"
ENDPOINTS = "type.googleapis.com/envoy.config.endpoint.v3.ClusterLoadAssignment"
CLUSTERS = "type.googleapis.com/envoy.config.cluster.v3.Cluster"
LISTENERS = "type.googleapis.com/envoy.config.listener.v3.Listener"
FRAME_BYTES = 16_384
INITIAL_WINDOW, WINDOW_SETTING = 65_535, 4


def decoded(message):
    """The values of each field of a protobuf message: numbers or bytes."""
    at, found = 0, collections.defaultdict(list)

    def number():
        nonlocal at
        value = shift = 0
        while True:
            byte, at = message[at], at + 1
            value, shift = value | (byte & 127) << shift, shift + 7
            if byte < 128:
                return value

    while at < len(message):
        key, value = number(), number()
        if key & 7 == 2:
            value, at = message[at:at + value], at + value
        found[key >> 3].append(value)
    return found


def inside(message, *path):
    """All values at this path of field numbers."""
    values = [message]
    for number in path:
        values = [x for value in values for x in decoded(value)[number]]
    return values


def type_of(response):
    return inside(response, 4)[0].decode()


def resources(response):
    return inside(response, 2, 2)


def endpoints(assignment):
    """The `ip:port` of a ClusterLoadAssignment."""
    return sorted(f"{inside(x, 2)[0].decode()}:{inside(x, 3)[0]}" for x in inside(assignment, 2, 2, 1, 1, 1))


class Stream(Connection):
    """A connection with one stream. `stream_end` gets its status."""

    def __init__(self):
        super().__init__()
        self.responses = asyncio.Queue()
        self.stream_end.add_done_callback(lambda _: self.responses.put_nowait(None))
        self.reset_code = None
        self.unsent = bytearray()
        # Flow control, by stream. A node resets the stream of a client that sends more.
        self.windows = {0: INITIAL_WINDOW, self.next_stream: INITIAL_WINDOW}

    def begin(self, path):
        self.stream, self.next_stream = self.next_stream, self.next_stream + 2
        self.transport.write(frame(HEADERS, END_HEADERS, self.stream, request_headers(path)))

    def on_frame(self, kind, flags, stream, data):
        super().on_frame(kind, flags, stream, data)
        if kind == RST_STREAM:
            self.reset_code = int.from_bytes(data, "big")
        elif kind == WINDOW_UPDATE:
            self.windows[stream] += int.from_bytes(data, "big")
        elif kind == SETTINGS:  # a node sends them once
            self.windows[1] += dict(struct.iter_unpack(">HI", data)).get(WINDOW_SETTING, INITIAL_WINDOW) - INITIAL_WINDOW
        self.flush()

    def on_message(self, stream, message):
        self.responses.put_nowait(message)

    def send(self, message):
        self.unsent += b"\0" + struct.pack(">I", len(message)) + message
        self.flush()

    def flush(self):
        while size := min(len(self.unsent), FRAME_BYTES, *self.windows.values()):
            self.transport.write(frame(DATA, 0, self.stream, self.unsent[:size]))
            del self.unsent[:size]
            self.windows = {stream: x - size for stream, x in self.windows.items()}

    def request(self, kind, *names, nonce="", error=None):
        node = field(1, b"test-node") + field(6, b"wire")
        self.send(field(2, node) + b"".join(field(3, x.encode()) for x in names) + field(4, kind.encode())
                  + field(5, nonce.encode()) + (field(6, field(2, error.encode())) if error else b""))

    async def response(self):
        message = await asyncio.wait_for(self.responses.get(), LIMIT_S)
        if message is None:
            raise CallFailed(self.stream_end.result(), f"instead of a response. Error code of the reset: {self.reset_code}. "
                                                       f"The connection is closed: {self.lost.done()}")
        return message

    async def status(self):
        """None if the stream was reset, or the connection closed."""
        return await asyncio.wait_for(self.stream_end, LIMIT_S)


async def open_stream(port, path=AGGREGATED, **options):
    made = asyncio.get_running_loop().create_connection(Stream, "127.0.0.1", port, **options)
    _, stream = await asyncio.wait_for(made, LIMIT_S)
    stream.begin(path)
    return stream
