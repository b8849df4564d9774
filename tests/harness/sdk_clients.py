"""gRPC clients of a node, each with one instance, that live until told to end."""

import asyncio

from tests.harness.checks import TIMEOUT_S
from tests.harness.grpc_wire import connect_sdk
from tests.harness.sdk import LOOP, NamingSdk

HEALTH_CHECK_S = 5.0


async def connect_and_await_setup(port, **options):
    """A node refuses requests if it is slow to process the setup. SDKs repeat them."""
    client = await connect_sdk(port, **options)

    async def ask_until_known():
        while (await client.call("HealthCheckRequest", {}))[0] != "HealthCheckResponse":
            await asyncio.sleep(0.02)

    await asyncio.wait_for(ask_until_known(), TIMEOUT_S)
    return client


class SdkClients:
    """`count` connections to a node. Client i subscribes to `service`, and registers 10.8.0.i:8080 in it
    unless `registers` is false. Use it with `with`."""

    def __init__(self, node, service, count, registers=True):
        self.service, self.count = service, count
        self.clients = []
        for number in range(count):
            self.clients.append(client := NamingSdk(node))
            if registers:
                client.register(service, f"10.8.0.{number}")
            client.subscribe(service)

    def __enter__(self):
        self.checks = asyncio.run_coroutine_threadsafe(self.keep_alive(), LOOP)
        return self

    def __exit__(self, *_):
        self.checks.cancel()
        for client in self.clients:
            client.close()

    async def keep_alive(self):
        while True:
            await asyncio.sleep(HEALTH_CHECK_S)
            for client in self.clients:
                client.connection.begin_call("HealthCheckRequest", {})

    def lost(self):
        """How many connections the node has ended."""
        return sum(x.connection.lost.done() or x.has_ended() for x in self.clients)

    def pushed(self):
        """By client: the hosts of the list it was pushed last, None if it was pushed none."""
        return [lists[-1]["hosts"] if (lists := x.pushes()) else None for x in self.clients]

    def addresses(self):
        return sorted((f"10.8.0.{number}", True) for number in range(self.count))
