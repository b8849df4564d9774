"""A name server like that of a Kubernetes cluster. Only this program and the processes it starts ask
it."""

import asyncio

from tests.harness import dns_wire
from tests.harness.network import ROUTER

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
        self.transport.sendto(dns_wire.answer(data, self.addresses.get), addr)
