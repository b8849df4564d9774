"""A DNS server on loopback, for a test with a network of its own."""

import socket
import struct
import threading

TYPE_A = 1
ANSWER, NO_SUCH_NAME = 0x8180, 0x8183
NAME_OF_QUESTION = 0xC00C


def answer(query, domain):
    end = query.index(0, 12)
    question = query[12:end + 5]
    is_known = query[12:end].endswith(domain)
    records = b""
    if is_known and int.from_bytes(query[end + 1:end + 3]) == TYPE_A:
        records = struct.pack("!HHHIH", NAME_OF_QUESTION, TYPE_A, 1, 60, 4) + socket.inet_aton("127.0.0.1")
    head = struct.pack("!5H", ANSWER if is_known else NO_SUCH_NAME, 1, bool(records), 0, 0)
    return query[:2] + head + question + records


def serve_names(domain):
    """All names that end with this label have the address 127.0.0.1. Queries for names that contain
    `silent` get no answer. @returns a list that gets each of those"""
    ignored = []
    server = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    server.bind(("127.0.0.1", 53))

    def serve():
        while True:
            query, client = server.recvfrom(512)
            if b"silent" in query:
                ignored.append(query)
            else:
                server.sendto(answer(query, domain.encode()), client)

    threading.Thread(target=serve, daemon=True).start()
    return ignored
