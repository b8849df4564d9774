"""Many gRPC clients that subscribe to one service, with the headers of the Java SDK."""

import gzip
import re
import select
import socket
import struct
import time
import zlib
from collections.abc import Callable
from typing import Any

from bench.grpc_load import Client
from tests.harness.grpc_wire import DATA, END_STREAM, HEADERS, read_payload

SO_TIMESTAMPNS = 35
TIMEOUT_S = 120
HEAD_BYTES = 600  # of a message: contains its type, its id, and its result


class Member(Client):
    """Reads only the beginning of each message, so that thousands of them cost less than the server."""

    def __init__(self, port: int) -> None:
        super().__init__(port)
        self.socket.setsockopt(socket.SOL_SOCKET, SO_TIMESTAMPNS, 1)
        self.unread = bytearray(self.rest)
        self.messages: dict[int, bytearray] = {}  # incomplete ones, by stream
        self.received_bytes = self.pushes = 0
        self.was_dropped = False  # by the server. Nacos does this to some clients while it is overloaded
        self.last_push = b""
        self.pushed_ns = 0  # when the kernel received the end of `last_push`
        self.requests: list[tuple[str, str]] = []  # type and id of those without an answer

    def read(self) -> None:
        data, control, _, _ = self.socket.recvmsg(1 << 19, 64)
        if not data:
            raise ConnectionError("the server closed a gRPC connection")
        self.received_bytes += len(data)
        unread, at, pushes = self.unread, 0, self.pushes
        unread += data
        while len(unread) - at >= 9 and len(unread) >= (end := at + 9 + int.from_bytes(unread[at:at + 3], "big")):
            stream = int.from_bytes(unread[at + 5:at + 9], "big")
            if unread[at + 3] == DATA:
                self.on_data(stream, unread[at + 9:end])
            elif unread[at + 3] == HEADERS and unread[at + 4] & END_STREAM:
                if stream == self.stream:
                    self.was_dropped = True
                else:
                    self.in_progress -= 1
            at = end
        del unread[:at]
        if self.pushes > pushes and control:
            seconds, ns = struct.unpack("qq", control[0][2])
            self.pushed_ns = seconds * 1_000_000_000 + ns

    def on_data(self, stream: int, data: bytearray) -> None:
        pending = self.messages.pop(stream, bytearray())
        pending += data
        while len(pending) >= 5 and len(pending) >= (end := 5 + int.from_bytes(pending[1:5], "big")):
            self.on_message(stream, bytes(pending[:end]))
            del pending[:end]
        if pending:
            self.messages[stream] = pending

    def on_message(self, stream: int, message: bytes) -> None:
        head = message[5:5 + 4 * HEAD_BYTES]
        head = zlib.decompressobj(31).decompress(head, HEAD_BYTES) if message[0] else head[:HEAD_BYTES]
        if stream != self.stream:
            if b'"resultCode":200' not in head:
                raise SystemExit(f"a gRPC call failed: {head!r}")
            return
        # Nacos writes the id after the list.
        kind, number = re.search(rb"([A-Z]\w+)Request", head), re.search(rb'"requestId":"(\d+)"', head + message[-99:])
        if kind and number:
            self.requests.append((kind[1].decode(), number[1].decode()))
        if b"NotifySubscriberRequest" in head:
            self.pushes += 1
            self.last_push = message

    def acknowledge(self) -> None:
        for kind, number in self.requests:
            self.answer(f"{kind}Response", {"resultCode": 200, "requestId": number})
        self.requests.clear()


def hosts_in(push: bytes) -> list[dict[str, Any]]:
    return list(read_payload(gzip.decompress(push[5:]) if push[0] else push[5:])[1]["serviceInfo"]["hosts"])


class Crowd:
    """Connections that one thread reads."""

    def __init__(self) -> None:
        self.poll = select.epoll()
        self.members: dict[int, Member] = {}

    def join(self, port: int) -> Member:
        x = Member(port)
        self.members[x.socket.fileno()] = x
        self.poll.register(x.socket, select.EPOLLIN)
        self.read()
        return x

    def leave(self, x: Member) -> None:
        del self.members[x.socket.fileno()]
        x.socket.close()

    def read(self, timeout_s: float = 0, acknowledges: bool = True) -> bool:
        """Returns whether anything has arrived."""
        events = self.poll.poll(timeout_s)
        for number, _ in events:
            self.members[number].read()
            if acknowledges:
                self.members[number].acknowledge()
        return bool(events)

    def read_until(self, is_done: Callable[[], bool], acknowledges: bool = True) -> None:
        end = time.monotonic() + TIMEOUT_S
        while not is_done():
            if time.monotonic() > end:
                raise SystemExit(f"the clients have waited for {TIMEOUT_S} s")
            self.read(0.01, acknowledges)

    def settle(self, quiet_s: float) -> None:
        """Reads until all calls are answered, and nothing has arrived for some time."""
        for x in self.members.values():
            x.acknowledge()
        self.read_until(lambda: not any(x.in_progress for x in self.members.values()))
        self.read_until(lambda: not self.read(quiet_s))

    def close(self) -> None:
        for x in list(self.members.values()):
            self.leave(x)
