"""DNS queries and responses, byte by byte."""

import socket
import struct

from tests.harness.checks import TIMEOUT_S

A, AAAA, SRV = 1, 28, 33
NOERROR, SERVFAIL, NXDOMAIN, REFUSED = 0, 2, 3, 5
ANSWER, NAME_OF_QUESTION, TTL_S = 0x8580, 0xC00C, 5


def query(name, kind=A, number=1):
    labels = b"".join(bytes([len(x)]) + x for x in name.encode().split(b"."))
    return struct.pack(">6H", number, 0x0100, 1, 0, 0, 0) + labels + struct.pack(">BHH", 0, kind, 1)


def answer(message, address_of):
    """What a name server returns for a query. `address_of(name)` is an IPv4 address, or None."""
    labels, at = [], 12
    while size := message[at]:
        labels.append(message[at + 1:at + 1 + size].decode().lower())
        at += 1 + size
    address, record = address_of(".".join(labels)), b""
    if address and int.from_bytes(message[at + 1:at + 3]) == A:
        record = struct.pack(">HHHIH", NAME_OF_QUESTION, A, 1, TTL_S, 4) + socket.inet_aton(address)
    head = struct.pack(">5H", ANSWER | (NOERROR if address else NXDOMAIN), 1, bool(record), 0, 0)
    return message[:2] + head + message[12:at + 5] + record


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
