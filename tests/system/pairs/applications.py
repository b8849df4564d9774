"""Providers and subscribers that move to another node as SDKs do. They live on the loop of the harness."""

import asyncio
import contextlib
import itertools
import time

from tests.harness import grpc_wire
from tests.harness.checks import SLOWNESS
from tests.harness.sdk import LOOP, PlainConnection, awaited, envelope, message

JAVA, GO = "Nacos-Java-Client:v3.0.3", "Nacos-Go-Client:v2.3.5"
RETRY_S, HEALTH_CHECK_S = 0.2, 1
# An application leaves a node that answers nothing for this long.
SILENCE_S = 10 * SLOWNESS


class Application:
    """Starts at `nodes[first]`. After each connect, it repeats its requests until they succeed."""

    def __init__(self, nodes, first, name, agent, requests):
        self.nodes, self.name, self.agent, self.requests = nodes[first:] + nodes[:first], name, agent, requests
        # A test clears these to make it slow.
        self.connects = self.acknowledges = True
        # The process of the node that has accepted all its requests.
        self.served_by = None
        self.task = awaited(self.start())

    def is_served(self):
        if self.task.done():
            self.task.result()  # raises what has ended it
        return self.served_by is not None and self.served_by.poll() is None

    def close(self):
        """It doesn't deregister."""
        awaited(self.stop())

    def on_list(self, _):
        pass

    async def start(self):
        return asyncio.create_task(self.live())

    async def stop(self):
        self.task.cancel()
        await asyncio.wait([self.task])

    async def live(self):
        for node in itertools.cycle(self.nodes):
            if self.connects:
                with contextlib.suppress(OSError, grpc_wire.CallFailed):
                    await self.use(node)
            await asyncio.sleep(RETRY_S)

    async def use(self, node):
        _, link = await LOOP.create_connection(lambda: Link(self, node), node.ip, node.port + 1000)
        try:
            if not await link.succeeds("ServerCheckRequest", {}):
                return
            link.open_stream()
            link.write("ConnectionSetupRequest", grpc_wire.setup(self.agent, self.name))
            left = self.requests
            while not link.stream_end.done():
                if await link.succeeds("HealthCheckRequest", {}):
                    done = await asyncio.gather(*(link.succeeds(*x) for x in left))
                    left = [x for x, is_done in zip(left, done) if not is_done]
                    self.served_by = None if left else link.process
                await asyncio.wait([link.stream_end], timeout=RETRY_S if left else HEALTH_CHECK_S)
        finally:
            self.served_by = None
            link.close()


class Link(PlainConnection):
    """Gives the application all lists in the order of their arrival."""

    def __init__(self, application, node):
        super().__init__()
        self.application, self.process = application, node.process
        self.login = {"accessToken": node.token} if node.token else {}
        self.heard_at = time.monotonic()

    def on_message(self, stream, data):
        self.heard_at, self.acknowledges = time.monotonic(), self.application.acknowledges
        super().on_message(stream, data)
        kind, body = grpc_wire.read_payload(data)
        if kind == "ConnectResetRequest":
            self.close()
        elif body.get("serviceInfo"):
            self.application.on_list(body["serviceInfo"])

    async def succeeds(self, kind, body):
        answer = self.open_call(message(envelope(kind, body, self.login)))
        while not (await asyncio.wait([answer], timeout=SILENCE_S))[0]:
            if time.monotonic() - self.heard_at >= SILENCE_S:
                raise TimeoutError
        return answer.result()[1]["resultCode"] == 200


class Provider(Application):
    def __init__(self, nodes, first, ip, services):
        requests = [("InstanceRequest", grpc_wire.registration(x, ip)) for x in services]
        super().__init__(nodes, first, f"provider-{ip}", JAVA, requests)


class Subscriber(Application):
    """Judges each list that its SDK would store. It accepts empty lists, which is an option in Go."""

    def __init__(self, nodes, first, agent, services):
        self.lists, self.faults = {}, []
        # The addresses for which `offline --wait` has succeeded.
        self.offline = set()
        requests = [("SubscribeServiceRequest", grpc_wire.subscription(x)) for x in services]
        super().__init__(nodes, first, f"{agent.split('-')[1].lower()}-{first + 1}", agent, requests)

    def usable(self, service):
        hosts = self.lists[service]["hosts"] if service in self.lists else []
        return sorted({x["ip"] for x in hosts if x["enabled"] and x["healthy"] and x["weight"] > 0})

    def on_list(self, new):
        if not (service := new.get("name")):
            return
        if self.agent == GO and service in self.lists and new["lastRefTime"] < self.lists[service]["lastRefTime"]:
            return
        before = self.usable(service)
        self.lists[service] = new
        if before and not self.usable(service):
            self.note(f"lost its usable list of {service}: {before} became {[x['ip'] for x in new['hosts']]}")
        self.look_for_offline(service)

    def expect_offline(self, ip):
        """Only for the thread of the loop."""
        self.offline.add(ip)
        for service in self.lists:
            self.look_for_offline(service)

    def look_for_offline(self, service):
        for ip in self.offline & {x["ip"] for x in self.lists[service]["hosts"]}:
            self.note(f"has {ip} in {service}, although offline --wait has succeeded")

    def note(self, fault):
        self.faults.append(f"{time.strftime('%T')} {self.name} {fault}")
