"""Clients of a node that behave like SDKs, so that the pages have somebody to show."""

import asyncio
import itertools
import threading

from tests.harness.grpc_wire import CallFailed, connect, subscription
from tests.harness.sample import mall

HEALTH_CHECK_S = 3.0
CONFIG = {"dataId": mall.GATEWAY, "group": "DEFAULT_GROUP", "tenant": ""}


class Sdk:
    """Subscribes to a service, listens to a configuration, and moves to another node if asked to."""

    def __init__(self, moves, ports, app, headers):
        self.port, self.app, self.headers = ports[0], app, headers
        self.moves, self.ports = moves, ports
        self.md5 = ""

    async def live(self):
        while True:
            try:
                await self.use_node()
            except (OSError, CallFailed):
                await asyncio.sleep(1)

    async def use_node(self):
        self.news = asyncio.Event()
        self.is_leaving = False
        x = await connect(self.port + 1000, on_request=self.on_request)
        try:
            await x.call("ServerCheckRequest", {})
            x.open_stream()
            labels = {"source": "sdk", "module": "naming,config", "AppName": self.app}
            x.write("ConnectionSetupRequest", {"clientVersion": "Nacos-Java-Client:v2.5.1", "labels": labels})
            await x.call("SubscribeServiceRequest", {**subscription(mall.ORDERS), "headers": self.headers})
            while not self.is_leaving and not x.lost.done():
                await self.listen(x)
                try:
                    await asyncio.wait_for(self.news.wait(), HEALTH_CHECK_S)
                except TimeoutError:
                    await x.call("HealthCheckRequest", {})
        finally:
            x.close()

    async def listen(self, x):
        """Reports the version that it has, and reads another one if there is one."""
        self.news.clear()
        listened = {"listen": True, "headers": self.headers, "configListenContexts": [{**CONFIG, "md5": self.md5}]}
        _, answer = await x.call("ConfigBatchListenRequest", listened)
        if answer.get("changedConfigs"):
            _, answer = await x.call("ConfigQueryRequest", {**CONFIG, "headers": self.headers})
            self.md5 = answer.get("md5") or ""
            self.news.set()

    def on_request(self, kind, body):
        if kind == "ConnectResetRequest":
            # A node names another one only if it wants this client there.
            others = [x for x in self.ports if x != self.port] or self.ports
            self.port = int(body.get("serverPort") or others[next(self.moves) % len(others)])
            self.is_leaving = True
        if kind in ("ConnectResetRequest", "ConfigChangeNotifyRequest"):
            self.news.set()


async def live(all_of_them):
    await asyncio.gather(*(x.live() for x in all_of_them))


def connect_sdks(nodes, count, app):
    """Connects as many of them to the first node. They live in a thread of their own."""
    headers = {"accessToken": nodes[0].token} if nodes[0].token else {}
    moves = itertools.count()  # shared, so that those that move spread evenly
    sdks = [Sdk(moves, [x.port for x in nodes], app, headers) for _ in range(count)]
    threading.Thread(target=lambda: asyncio.run(live(sdks)), daemon=True).start()
