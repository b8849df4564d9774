"""gRPC clients that do what some SDKs do and `clients.Connected` does not."""

import asyncio
import collections
import time

from tests.harness.grpc_wire import CallFailed, subscription
from tests.system.cluster.clients import HEARD_MAX, Connected
from tests.system.cluster.member import FAILURES

REGISTER_CHECK_S = 30.0


class Unhurried(Connected):
    """As the Python SDK: it finds another node at once, but looks only every 30 s whether there is
    anything to register again."""

    def __init__(self, number, world):
        super().__init__(number, world)
        self.ip = self.ip.replace("12.", "13.", 1)
        self.registered = collections.deque(maxlen=HEARD_MAX)
        self.registered_on = None
        self.next_check = 0.0

    async def introduce(self):
        if self.born is None:
            await self.register()
            self.next_check = time.monotonic() + REGISTER_CHECK_S

    async def register(self):
        connection = self.connection
        await super().introduce()
        self.registered_on = connection
        self.registered.append(time.monotonic())

    async def until_lost(self, node):
        again = asyncio.create_task(self.register_at_next_check(self.connection))
        await super().until_lost(node)
        again.cancel()

    async def register_at_next_check(self, connection):
        """Needed on each new connection but the first."""
        while self.registered_on is not connection and not connection.lost.done():
            while time.monotonic() > self.next_check:
                self.next_check += REGISTER_CHECK_S
            await asyncio.sleep(self.next_check - time.monotonic())
            try:
                await self.register()
            except FAILURES:
                pass

    def acceptances(self):
        return self.registered


class Subscriber(Connected):
    """Hears of all services."""

    def __init__(self, number, world):
        super().__init__(number, world)
        self.name = f"subscriber {number + 1}"
        self.ip = ""

    def acceptances(self):
        return []  # no list has to show it

    async def introduce(self):
        services = list(self.world.by_service)
        calls = [
            self.connection.call("SubscribeServiceRequest", subscription(x)) for x in services
        ]
        for kind, body in await asyncio.gather(*calls):
            if kind != "SubscribeServiceResponse" or not body["success"]:
                raise CallFailed(0, f"{kind} {body}")
            self.hear(body["serviceInfo"])

    def on_request(self, kind, body):
        super().on_request(kind, body)
        if kind == "NotifySubscriberRequest":
            self.world.count["pushes"] += 1
            self.hear(body["serviceInfo"])

    def hear(self, info):
        service = info["name"].rpartition("@@")[2]
        place = self.connection.transport.get_extra_info("peername")
        self.world.watch.judge_told(self.name, service, info["hosts"], place and place[0])
