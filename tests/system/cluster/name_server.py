"""A name server like that of a Kubernetes cluster. Only this program and the processes it starts ask
it."""

import asyncio
import socket
import struct

from tests.harness.network import ROUTER

TYPE_A, CLASS_IN = 1, 1
ANSWER, NOT_FOUND = 0x8580, 3
TTL_S = 5
RESOLVER = f"nameserver {ROUTER}\noptions timeout:1 attempts:2 ndots:5\n"


class NameServer(asyncio.DatagramProtocol):
    def __init__(self):
        self.addresses = {}
        self.transport = None

    async def start(self):
        loop = asyncio.get_running_loop()
        await loop.create_datagram_endpoint(lambda: self, local_addr=(ROUTER, 53))

    def connection_made(self, transport):
        self.transport = transport

    def datagram_received(self, data, addr):
        """Answers a query, which has one question."""
        labels, place = [], 12
        while size := data[place]:
            labels.append(data[place + 1 : place + 1 + size].decode().lower())
            place += 1 + size
        question = data[12 : place + 5]
        kind = struct.unpack(">H", question[-4:-2])[0]
        address = self.addresses.get(".".join(labels))
        records = b""
        if address and kind == TYPE_A:
            records = struct.pack(">HHHIH", 0xC00C, TYPE_A, CLASS_IN, TTL_S, 4)
            records += socket.inet_aton(address)
        flags = ANSWER | (0 if address else NOT_FOUND)
        header = data[:2] + struct.pack(">HHHHH", flags, 1, 1 if records else 0, 0, 0)
        self.transport.sendto(header + question + records, addr)
