"""HTTP requests of any length, from any loopback address."""

import contextlib
import http.client
import select
import socket
import urllib.parse
from dataclasses import dataclass, field

from tests.harness.nodes import CONFIGS, text_of
from tests.harness.sdk import PATIENCE_S

KIB, MIB = 1 << 10, 1 << 20
FORM, JSON = "application/x-www-form-urlencoded", "application/json"


def form(**fields):
    return urllib.parse.urlencode(fields).encode()


@dataclass
class Request:
    method: str
    target: str
    body: bytes = b""
    content_type: str = FORM
    headers: dict = field(default_factory=dict)

    def head(self, token):
        headers = {"Host": "localhost", "Content-Type": self.content_type, "Content-Length": len(self.body),
                   **({"accessToken": token} if token else {}), **self.headers}
        lines = [f"{self.method} {self.target} HTTP/1.1", *(f"{name}: {x}" for name, x in headers.items()), "", ""]
        return "\r\n".join(lines).encode()

    def begin(self, port, token="", source="127.0.0.1", withheld=0):
        """Sends all but the last `withheld` bytes, or less if the node answers before. @returns the socket"""
        sock = socket.create_connection(("127.0.0.1", port), PATIENCE_S, (source, 0))
        sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        rest = memoryview(self.body)[:len(self.body) - withheld]
        with contextlib.suppress(ConnectionError):  # what the node has said can still be read
            sock.sendall(self.head(token))
            while rest and not has_answer(sock):
                rest = rest[sock.send(rest[:MIB]):]
        return sock

    def send(self, port, token="", source="127.0.0.1"):
        """@returns status and text"""
        with self.begin(port, token, source) as sock:
            return answer_on(sock)


def has_answer(sock):
    waiting = select.poll()
    waiting.register(sock, select.POLLIN)
    return bool(waiting.poll(0))


def answer_on(sock):
    """@returns status and text"""
    with http.client.HTTPResponse(sock) as answer:
        answer.begin()
        body = answer.read()
        return answer.status, text_of(body) if body.startswith(b"PK") else body.decode(errors="replace")


def long_poll(names, group="G", namespace=""):
    """It waits an hour for one of these configurations to be created."""
    tenant = f"\2{namespace}" if namespace else ""
    lines = "".join(f"{name}\2{group}\2{tenant}\1" for name in names)
    return Request("POST", f"{CONFIGS}/listener", form(**{"Listening-Configs": lines}),
                   headers={"Long-Pulling-Timeout": 3_600_000})
