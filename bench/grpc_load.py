"""Load over gRPC. Clients connect like an SDK. Under load, they send prepared requests and only
count the responses, so that they cost less than the server.
"""

import itertools
import re
import select
import socket
import struct
import time
from collections.abc import Iterator, Mapping

from bench.http_load import Fleet
from bench.server import Server
from tests.harness.grpc_wire import (
    ACK,
    CALL_PATH,
    DATA,
    END_HEADERS,
    END_STREAM,
    HEADERS,
    PREFACE,
    SETTINGS,
    SETUP,
    STREAM_PATH,
    WINDOW,
    WINDOW_UPDATE,
    frame,
    payload,
)


def text(value: bytes) -> bytes:
    return bytes([len(value)]) + value


TIMEOUT_S = 10
OPENING = (PREFACE + frame(SETTINGS, 0, 0, struct.pack(">HI", 4, WINDOW))
           + frame(WINDOW_UPDATE, 0, 0, struct.pack(">I", WINDOW - 65535)))
# The headers of the Java client. The first call adds them to HPACK's table, and others refer to it.
FIRST_HEADERS = (
    b"\x83\x86\x44" + text(CALL_PATH) + b"\x41" + text(b"127.0.0.1") + b"\x5f"
    + text(b"application/grpc") + b"\x40" + text(b"te") + text(b"trailers") + b"\x7a"
    + text(b"grpc-java-netty/1.50.2") + b"\x40" + text(b"grpc-accept-encoding") + text(b"gzip"))
CALL_HEADERS = b"\x83\x86\xc3\xc2\xc1\xc0\xbf\xbe"
STREAM_HEADERS = b"\x83\x86\x04" + text(STREAM_PATH) + CALL_HEADERS[3:]
CALL_START = frame(HEADERS, END_HEADERS, 0, CALL_HEADERS)[:5]
LAST_DATA = bytes((DATA, END_STREAM))


class Client:
    def __init__(self, port: int, source: str = "") -> None:
        self.succeeded = 0  # calls with code 200 in their response
        self.rest = b""  # an incomplete frame
        self.socket = socket.create_connection(("127.0.0.1", port), TIMEOUT_S, (source, 0) if source else None)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.socket.sendall(OPENING + frame(HEADERS, END_HEADERS, 1, FIRST_HEADERS)
                            + frame(DATA, END_STREAM, 1, payload("ServerCheckRequest", {})))
        self.calls = self.in_progress = 1
        self.finish()
        self.stream, self.next_stream = 3, 5
        self.socket.sendall(frame(SETTINGS, ACK, 0)
                            + frame(HEADERS, END_HEADERS, self.stream, STREAM_HEADERS))
        self.answer("ConnectionSetupRequest", SETUP)
        while b"HealthCheckResponse" not in self.ask("HealthCheckRequest", {}):
            time.sleep(0.01)  # the server is still processing the setup

    def answer(self, kind: str, body: Mapping[str, object]) -> None:
        """Sends a message on the connection's stream."""
        self.socket.sendall(frame(DATA, 0, self.stream, payload(kind, body)))

    def acknowledge(self, data: bytes) -> None:
        """Answers the pushes in these frames."""
        for number in re.findall(rb'"requestId":"(\d+)"', data):
            self.answer("NotifySubscriberResponse", {"resultCode": 200, "requestId": number.decode()})

    def await_push(self, text: bytes) -> None:
        """Answers all pushes, until one of them contains this text."""
        data = b""
        while text not in data:
            data = self.receive()
            self.acknowledge(data)

    def ask(self, kind: str, body: dict[str, object]) -> bytes:
        """Returns what arrives until the call is complete."""
        self.send([payload(kind, body)])
        return self.finish()

    def finish(self) -> bytes:
        """Waits until no call is in progress, and returns what arrives until then."""
        data = b""
        while self.in_progress:
            data += self.receive()
        return data

    def send(self, messages: list[bytes]) -> None:
        """Starts a call for each message."""
        parts = []
        for message in messages:
            stream = struct.pack(">I", self.next_stream)
            size = len(message).to_bytes(3, "big")
            parts += [CALL_START, stream, CALL_HEADERS, size, LAST_DATA, stream, message]
            self.next_stream += 2
        self.calls += len(messages)
        self.in_progress += len(messages)
        self.socket.sendall(b"".join(parts))

    def receive(self) -> bytes:
        """Waits for data, and returns the complete frames."""
        data = self.rest + self.socket.recv(1 << 16)
        if data == self.rest:
            raise ConnectionError("the server closed a gRPC connection")
        at = 0
        while len(data) - at >= 9:
            size = data[at] << 16 | data[at + 1] << 8 | data[at + 2]
            if len(data) - at - 9 < size:
                break
            if data[at + 3] == HEADERS and data[at + 4] & END_STREAM:
                self.in_progress -= 1
            at += 9 + size
        self.rest = data[at:]
        self.succeeded += data.count(b'"resultCode":200', 0, at)
        return data[:at]


def naming_request(kind: str, service: str, token: str = "", **more: object) -> bytes:
    common: dict[str, object] = {"headers": {}, "module": "naming", "namespace": "public",
                                 "groupName": "DEFAULT_GROUP", "serviceName": service}
    return payload(kind, common | more, token)


def registration(fleet: Fleet, number: int, weight: int, token: str = "") -> bytes:
    return registration_in(fleet.service(number), fleet.ip(number), weight, fleet.metadata, token)


def registration_in(service: str, ip: str, weight: int, metadata: Mapping[str, str], token: str = "") -> bytes:
    instance = {
        "ip": ip, "port": 8080, "weight": weight, "metadata": metadata,
        "healthy": True, "enabled": True, "ephemeral": True, "clusterName": "DEFAULT",
        "instanceHeartBeatInterval": 5000, "instanceHeartBeatTimeOut": 15000,
        "ipDeleteTimeout": 30000, "instanceIdGenerator": "simple"}
    return naming_request("InstanceRequest", service, token, type="registerInstance", instance=instance)


def registrations(fleet: Fleet, client: int, clients: int, weights: tuple[int, ...] = (2,)
                  ) -> Iterator[bytes]:
    """Returns the requests of one client, which registers its share of the instances with each
    weight in turn. It has at most one instance of a service, as Nacos requires."""
    for weight in weights:
        first = registration(fleet, 0, weight)
        for copy in range(fleet.instances // fleet.services):
            for service in range((client - copy) % clients, fleet.services, clients):
                i = copy * fleet.services + service
                yield (first.replace(fleet.service(0).encode(), fleet.service(i).encode())
                       .replace(fleet.ip(0).encode(), fleet.ip(i).encode()))


def query(fleet: Fleet, number: int, token: str = "") -> bytes:
    return naming_request("ServiceQueryRequest", fleet.service(number), token, cluster="",
                          healthyOnly=False, udpPort=0)


def subscription(fleet: Fleet, number: int) -> bytes:
    return naming_request("SubscribeServiceRequest", fleet.service(number), subscribe=True, clusters="")


def load(server: Server, clients: list[Client], requests: list[Iterator[bytes]], seconds: int,
         in_progress: int = 1) -> int:
    """Keeps some requests of each client in progress, until the time is over or none is left.
    Returns the number of responses."""
    calls, succeeded = sum(x.calls for x in clients), sum(x.succeeded for x in clients)
    poll, active = select.epoll(), {}
    for client, mine in zip(clients, requests):
        client.send(list(itertools.islice(mine, in_progress)))
        if client.in_progress:
            active[client.socket.fileno()] = client, mine
            poll.register(client.socket, select.EPOLLIN)
    end = time.monotonic() + seconds
    while active and time.monotonic() < end:
        for number, _ in poll.poll(TIMEOUT_S):
            client, mine = active[number]
            client.receive()
            if client.in_progress < in_progress:
                client.send(list(itertools.islice(mine, in_progress - client.in_progress)))
            if not client.in_progress:
                del active[number]
                poll.unregister(number)
    for client in clients:
        client.finish()
    answers = sum(x.calls for x in clients) - calls
    if failed := answers - sum(x.succeeded for x in clients) + succeeded:
        raise SystemExit(f"{server.name}: {failed} of {answers} gRPC calls failed")
    return answers
