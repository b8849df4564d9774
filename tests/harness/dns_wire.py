"""DNS queries and responses, byte by byte."""

import socket
import struct

from tests.harness.checks import TIMEOUT_S

A, AAAA, SRV = 1, 28, 33
NOERROR, SERVFAIL, NXDOMAIN, REFUSED = 0, 2, 3, 5


def query(name, kind=A, number=1):
    labels = b"".join(bytes([len(x)]) + x for x in name.encode().split(b"."))
    return struct.pack(">6H", number, 0x0100, 1, 0, 0, 0) + labels + struct.pack(">BHH", 0, kind, 1)


class Response:
    def __init__(self, message):
        self.number, flags, _, count = struct.unpack_from(">4H", message)
        self.code, self.is_truncated = flags & 0xF, bool(flags & 0x0200)
        self.records = []  # the data of the answers
        at = message.index(0, 12) + 5
        for _ in range(count):
            (size,) = struct.unpack_from(">H", message, at + 10)
            self.records.append(message[at + 12:at + 12 + size])
            at += 12 + size

    def addresses(self):
        return sorted(socket.inet_ntop(socket.AF_INET if len(x) == 4 else socket.AF_INET6, x) for x in self.records)


def ask(server, name, kind=A):
    """Over UDP. Like resolvers, it only accepts a response from the address that it has asked."""
    with socket.socket(socket.AF_INET6 if ":" in server[0] else socket.AF_INET, socket.SOCK_DGRAM) as client:
        client.settimeout(TIMEOUT_S)
        client.connect(server)
        client.send(query(name, kind))
        return Response(client.recv(65535))


def framed(message):
    """A message for TCP."""
    return struct.pack(">H", len(message)) + message


def read_framed(file):
    """@returns None at the end of the connection"""
    size = file.read(2)
    return Response(file.read(int.from_bytes(size, "big"))) if size else None
