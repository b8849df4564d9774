"""Large configurations, so that nodes take snapshots and fetch contents, and the gRPC clients that
publish, read and listen to them. Each content follows from its value, so any damage shows."""

import asyncio
import collections
import random
import time

from tests.harness.grpc_wire import connect_sdk
from tests.system.cluster.member import FAILURES
from tests.system.linearizable.load import PATIENCE_S, Configs

CONTENT_BYTES = 80_000
GROUP = "G"
CLIENTS = 5
PAUSE_S = 0.4  # of a client between two requests, on average
RETRY_S = 0.1
# Half of the requests are about this many configurations, so that their changes overlap.
HOT_KEYS = 20
SUCCESS, NOT_FOUND = 200, 300


def content_of(value):
    return f"{value}={random.Random(value).randbytes(CONTENT_BYTES // 2).hex()}"


def named(key):
    return {"dataId": key, "group": GROUP, "tenant": ""}


class Session:
    """A connection like that of an SDK: after a failure, or if the node asks for it, it moves."""

    def __init__(self, stock, client):
        self.stock, self.client = stock, client
        self.rng = random.Random(f"{stock.world.options.seed} session {client}")
        self.node = self.connection = None
        self.must_move = False

    def on_request(self, kind, body):
        if kind == "ConnectResetRequest":
            self.must_move = True

    def close(self):
        if self.connection:
            self.connection.reset()
        self.connection = None

    async def connect(self):
        self.close()
        self.must_move = False
        self.node = self.rng.choice([x for x in self.stock.world.nodes if x is not self.node])
        self.connection = await connect_sdk(self.node.sdk_port, host=self.node.host.address,
                                            on_request=self.on_request)

    async def call(self, kind, body):
        """The answer of the request's handler, or None."""
        try:
            if not self.connection or self.connection.lost.done() or self.must_move:
                await asyncio.wait_for(self.connect(), PATIENCE_S)
            answer_kind, answer = await asyncio.wait_for(self.connection.begin_call(kind, body), PATIENCE_S)
            if answer_kind != "ErrorResponse":
                return answer
        except FAILURES:
            pass
        self.close()
        await asyncio.sleep(RETRY_S)
        return None

    async def publish(self, key):
        """Whether it was acknowledged."""
        stock = self.stock
        value = stock.world.load.new_value(key)
        call = time.monotonic_ns()
        answer = await self.call("ConfigPublishRequest", {**named(key), "content": content_of(value)})
        is_acknowledged = answer is not None and answer["resultCode"] == SUCCESS
        stock.world.history.add("write", key, value, self.client, call,
                                time.monotonic_ns() if is_acknowledged else None)
        stock.count["publishes acknowledged" if is_acknowledged else "publishes unknown"] += 1
        if is_acknowledged:
            stock.acknowledged[key] = value
        elif answer:
            self.close()
            await asyncio.sleep(RETRY_S)
        return is_acknowledged

    async def query(self, key):
        """The value and the md5, or None. It may be an old one, so it is not part of the history."""
        answer = await self.call("ConfigQueryRequest", named(key))
        if answer and answer["errorCode"] == NOT_FOUND:
            self.stock.world.complain(f"{self.node.name} answers that {key} doesn't exist")
        if not answer or answer["resultCode"] != SUCCESS:
            self.stock.count["queries failed"] += 1
            return None
        self.stock.count["queries"] += 1
        return self.stock.value_in(self.node, key, answer["content"]), answer["md5"]


class Listener(Session):
    """It never polls: only a notification or a new connection makes it compare its versions."""

    def __init__(self, stock, client, keys):
        super().__init__(stock, client)
        self.values = dict.fromkeys(keys)
        self.md5s = dict.fromkeys(keys, "")
        self.doubted = set(keys)

    def on_request(self, kind, body):
        super().on_request(kind, body)
        if kind == "ConfigChangeNotifyRequest":
            self.stock.count["notifications"] += 1
            self.doubted.add(body["dataId"])

    async def connect(self):
        self.doubted.update(self.values)
        await super().connect()

    async def compare(self):
        keys, self.doubted = self.doubted, set()
        versions = [{**named(x), "md5": self.md5s[x]} for x in keys]
        answer = await self.call("ConfigBatchListenRequest", {"listen": True, "configListenContexts": versions})
        if not answer or answer["resultCode"] != SUCCESS:
            self.doubted |= keys
            return
        changed = [x["dataId"] for x in answer["changedConfigs"]]
        self.doubted.update(changed)  # the node must get the new versions too
        for key in changed:
            if found := await self.query(key):
                self.values[key], self.md5s[key] = found

    async def live(self):
        stock = self.stock
        while not stock.stopping:
            await asyncio.sleep(self.rng.expovariate(1 / PAUSE_S))
            if self.doubted:
                await self.compare()
            if stock.world.load.stopping:
                await self.call("HealthCheckRequest", {})
            elif self.rng.random() < 0.5:
                await self.query(stock.some_key(self.rng))
            else:
                stock.publishing += 1
                await self.publish(stock.some_key(self.rng))
                stock.publishing -= 1
        self.close()


class Stock:
    def __init__(self, world, first_client):
        self.world = world
        self.keys = [f"stock-{i}" for i in range(int(world.options.stock_mb * 1e6) // CONTENT_BYTES)]
        self.acknowledged = {}  # key -> the value of its last acknowledged publish
        self.resting = set()  # keys that clients leave alone
        self.listeners = [Listener(self, first_client + i, self.keys[i::CLIENTS]) for i in range(CLIENTS)]
        self.sessions = [Session(self, first_client + CLIENTS + i) for i in range(CLIENTS)]
        self.count = collections.Counter()
        self.publishing = 0
        self.stopping = False

    def some_key(self, rng):
        keys = self.keys[:HOT_KEYS] if rng.random() < 0.5 else self.keys
        return rng.choice([x for x in keys if x not in self.resting])

    def value_in(self, node, key, content):
        """None after a complaint."""
        start = content.partition("=")[0]
        value = int(start) if start.isascii() and start.isdigit() and len(start) < 20 else None
        if self.world.load.key_of.get(value) == key and content == content_of(value):
            return value
        self.world.complain(f"{node.name} has a content of {key} that no client has published: {content[:40]!r}")
        return None

    async def publish(self, keys):
        """Tries each of them once."""
        waiting = list(keys)

        async def work(session):
            while waiting:
                await session.publish(waiting.pop())

        await asyncio.gather(*(work(x) for x in self.sessions))

    async def is_filled(self):
        await self.publish([x for x in self.keys if x not in self.acknowledged][:10 * CLIENTS])
        return len(self.acknowledged) == len(self.keys)

    async def publish_some(self):
        await self.publish(self.some_key(self.sessions[0].rng) for _ in range(2 * CLIENTS))

    async def value_at(self, node, key):
        """None if the node can't answer now."""
        try:
            status, body = await node.http.ask("GET", Configs.read(key), PATIENCE_S)
        except FAILURES:
            return None
        if status == 200:
            return self.value_in(node, key, body.decode(errors="replace"))
        if status not in (409, 503):
            self.world.complain(f"{node.name} answers the query for {key} with {status} {body[:200]}")
        return None

    def outdated_listeners(self, last_values):
        return [f"{key} has {last_values[key]}, but its listener at {x.node.name} has {value}"
                for x in self.listeners for key, value in x.values.items() if value != last_values[key]]
