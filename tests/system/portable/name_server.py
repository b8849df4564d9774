"""A DNS server on loopback, for a test with a network of its own."""

import socket
import threading

from tests.harness import dns_wire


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
                server.sendto(dns_wire.answer(query, lambda x: "127.0.0.1" if x.endswith(domain) else None), client)

    threading.Thread(target=serve, daemon=True).start()
    return ignored
