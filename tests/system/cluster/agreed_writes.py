"""Writes that the nodes have to agree on, one after the other: persistent instances, weights,
namespaces and configurations. What was acknowledged has to stay, and while most nodes are up writes
have to work."""

import asyncio
import collections
import hashlib
import json
import time

from tests.system.cluster.clients import Beating
from tests.system.cluster.continuity import VISIBLE_S
from tests.system.cluster.member import FAILURES

PAUSE_S = 0.2
ANSWER_S = 10.0
ELECTION_S = 6.0  # after a pod stopped, started or became ready
WITHOUT_S = 30.0  # at most without any write, whatever happens to single nodes
INSTANCES_MAX = 40
NAMESPACES_MAX = 20
SERVICES = 4
CHANGING_CONFIGS = 20
SMALL_BYTES, LARGE_BYTES = 200, 80_000
READABLE_S = 30.0  # until a node that still fetches contents has to answer
CONFIG = "/nacos/v1/cs/configs?group=agreed&dataId="
FORM = {"Content-Type": "application/x-www-form-urlencoded"}


def digest(content):
    return hashlib.sha256(content).hexdigest()


class Unreadable(Exception):
    """A node keeps answering with an error, or not at all."""


class Weight:
    """What lists may show: what was acknowledged last, and what may have been written since."""

    def __init__(self, value):
        self.possible, self.since = {value}, time.monotonic()

    def begin(self, value):
        self.possible.add(value)

    def acknowledge(self, value, doubtful):
        self.possible, self.since = {value, *doubtful}, time.monotonic()


class Config:
    """The digests of what nodes may return. A write that wasn't acknowledged may still take effect."""

    def __init__(self):
        self.acknowledged, self.doubtful = None, set()


class Persistent:
    """An instance that nobody keeps alive."""

    missing = "lost"

    def __init__(self, number):
        self.service = f"agreed-{number % SERVICES}"
        self.ip, self.port = f"14.0.0.{number + 1}", 80
        self.accepted = None

    def lives(self):
        return self.accepted is not None

    def accepted_after(self, _):
        return self.accepted  # also a complete shutdown leaves it

    def last_sign(self):
        return time.monotonic()

    def marks(self):
        return [self.ip]

    def describe(self, now):
        return f"persistent, acknowledged {now - self.accepted:.1f} s ago"


class AgreedWrites:
    def __init__(self, scene):
        self.scene, self.rng = scene, scene.rng
        self.instances, self.namespaces = [], []
        self.weights = {}  # of an instance -> Weight
        self.doubtful = {}  # of an instance -> values whose writes were not acknowledged
        self.configs = collections.defaultdict(Config)  # by data ID
        self.config_bytes = SMALL_BYTES
        self.writing = asyncio.Lock()
        self.written = 0
        self.last = time.monotonic()  # when one worked, or none had to
        self.longest_s = 0.0

    async def run(self):
        while not self.scene.stopping:
            await asyncio.sleep(PAUSE_S)
            async with self.writing:
                if pod := self.some_ready_pod():
                    await self.write(pod)
            if not self.scene.controller.majority_is_up():
                self.last = time.monotonic()
            self.judge_pause()

    def some_ready_pod(self):
        up = [x for x in self.scene.nodes if x.is_up()]
        return self.rng.choice(up) if up else None

    async def write(self, pod):
        kinds = [self.weigh, self.change_config]
        if len(self.instances) < INSTANCES_MAX:
            kinds.append(self.register)
        if len(self.namespaces) < NAMESPACES_MAX:
            kinds.append(self.create_namespace)
        await self.rng.choice(kinds)(pod)

    async def register(self, pod):
        x = Persistent(len(self.instances))
        self.instances.append(x)
        self.scene.by_service[x.service][x.ip] = x
        query = f"serviceName={x.service}&ip={x.ip}&port={x.port}&ephemeral=false"
        if await self.ask(pod, "POST", "/nacos/v1/ns/instance?" + query, b"ok"):
            x.accepted = time.monotonic()

    async def weigh(self, pod):
        """Of a persistent instance or one that beats."""
        beating = [x for x in self.scene.living(Beating) if x.accepted_after(0)]
        chosen = [x for x in self.instances if x.accepted] + beating[:5]
        if not chosen:
            return
        x, value = self.rng.choice(chosen), self.written + 2
        weight = self.weights.setdefault(x, Weight(1))
        weight.begin(value)
        query = f"serviceName={x.service}&ip={x.ip}&port={x.port}&weight={value}"
        query += f"&ephemeral={'true' if isinstance(x, Beating) else 'false'}"
        doubtful = self.doubtful.setdefault(x, set())
        if await self.ask(pod, "PUT", "/nacos/v1/ns/instance?" + query, b"ok"):
            weight.acknowledge(value, doubtful)
        else:
            doubtful.add(value)

    async def create_namespace(self, pod):
        name = f"space-{self.written}-{len(self.namespaces)}"
        query = f"customNamespaceId={name}&namespaceName={name}"
        if await self.ask(pod, "POST", "/nacos/v1/console/namespaces?" + query, b"true"):
            self.namespaces.append((name, time.monotonic()))

    async def change_config(self, pod):
        await self.publish(pod, f"changing-{self.rng.randrange(CHANGING_CONFIGS)}")

    async def publish(self, pod, name):
        x, content = self.configs[name], self.rng.randbytes(self.config_bytes // 2).hex().encode()
        if await self.ask(pod, "POST", CONFIG + name, b"true", b"content=" + content):
            x.acknowledged = digest(content)
            return True
        x.doubtful.add(digest(content))
        return False

    async def add_configs(self, count):
        """As fast as the nodes take them. They never change, so no later write can hide their loss."""
        last = time.monotonic()
        while count:
            pod = self.some_ready_pod()
            if pod and await self.publish(pod, f"fixed-{len(self.configs)}"):
                count, last = count - 1, time.monotonic()
            elif self.scene.clock.since(last) > WITHOUT_S:
                self.scene.complaints.add("never published", text=f"{count} configurations")
                return
            else:
                await asyncio.sleep(PAUSE_S)

    async def ask(self, pod, method, target, wanted, form=b""):
        began, changed = time.monotonic(), self.scene.controller.changed
        must_work = self.scene.controller.majority_is_up() and (
            self.scene.clock.between(changed, began) > ELECTION_S
        )
        self.written += 1
        try:
            status, body = await pod.http.ask(method, target, ANSWER_S, FORM if form else None, form)
        except FAILURES as error:
            status, body = 0, repr(error).encode()
        if (status, body) == (200, wanted):
            self.last = time.monotonic()
            self.scene.complaints.is_fine("write refused", pod.name, pod.name)
            return True
        self.scene.count["writes without success"] += 1
        if must_work and changed == self.scene.controller.changed:
            text = f"{method} {target}: {status} {body.decode(errors='replace')[:300]}"
            self.scene.complaints.add("write refused", pod.name, pod.name, text)
        return False

    def judge_pause(self):
        """Restarts that follow each other closely may not keep the nodes from agreeing."""
        pause = self.scene.clock.between(self.last, time.monotonic())
        self.longest_s = max(self.longest_s, pause)
        if pause > WITHOUT_S:
            self.scene.complaints.add("no write works", "anything", "all", f"for {pause:.0f} s")
        else:
            self.scene.complaints.is_fine("no write works", "anything", "all")

    # --- what every ready node has to show ---

    def wrong_weight(self, x, host, began, visible_s):
        weight = self.weights.get(x)
        if weight is None or host["weight"] in weight.possible:
            return None
        if self.scene.clock.between(weight.since, began) < visible_s:
            return None
        return f"weight {host['weight']:g} instead of {sorted(weight.possible)}"

    async def missing_namespaces(self, pod, visible_s):
        began = time.monotonic()
        body = await pod.get("/nacos/v1/console/namespaces")
        if not body:
            return None
        there = {x["namespace"] for x in json.loads(body)["data"]}
        between = self.scene.clock.between
        return [x for x, at in self.namespaces if between(at, began) > visible_s and x not in there]

    # --- what every node has to have, however busy the machine is ---

    async def check_all(self):
        """Pauses the writes, and reads all that were acknowledged from all nodes."""
        async with self.writing:
            await self.scene.clock.sleep(VISIBLE_S)
            await asyncio.gather(*(self.check_node(x) for x in self.scene.nodes))
            self.last = time.monotonic()

    async def check_node(self, pod):
        try:
            lost = [*await self.lost_namespaces(pod), *await self.lost_instances(pod), *await self.lost_configs(pod)]
        except Unreadable as error:
            self.scene.complaints.add("unreadable", place=pod.name, text=str(error))
            return
        if lost:
            self.scene.complaints.add("lost", place=pod.name, text=f"{len(lost)} writes, as {lost[:5]}")

    async def read(self, pod, target):
        """The body, or None if there is no such thing. Only errors are repeated, and never a wrong answer."""
        began = time.monotonic()
        while True:
            try:
                status, body = await pod.http.ask("GET", target, ANSWER_S)
            except FAILURES as error:
                status, body = 0, repr(error).encode()
            if status in (200, 404):
                self.scene.count["checking reads"] += 1
                return body if status == 200 else None
            if self.scene.clock.measured_since(began) > READABLE_S:
                raise Unreadable(f"{target}: {status} {body.decode(errors='replace')[:300]}")
            await asyncio.sleep(PAUSE_S)

    async def lost_namespaces(self, pod):
        there = {x["namespace"] for x in json.loads(await self.read(pod, "/nacos/v1/console/namespaces"))["data"]}
        return [f"namespace {x}" for x, _ in self.namespaces if x not in there]

    async def lost_instances(self, pod):
        """With their weights. `Continuity` judges whether an instance with heartbeats has to be there."""
        persistent, weights = [x for x in self.instances if x.accepted], {}
        for service in {x.service for x in (*persistent, *self.weights)}:
            body = await self.read(pod, f"/nacos/v1/ns/instance/list?serviceName={service}")
            weights |= {x["ip"]: x["weight"] for x in json.loads(body)["hosts"]}
        lost = [f"instance {x.ip}" for x in persistent if x.ip not in weights]
        listed = [(x.ip, weight.possible) for x, weight in self.weights.items() if x.ip in weights]
        return lost + [f"weight of {ip}" for ip, possible in listed if weights[ip] not in possible]

    async def lost_configs(self, pod):
        lost = []
        for name, x in self.configs.items():
            if x.acknowledged:
                content = await self.read(pod, CONFIG + name)
                if content is None:
                    lost.append(f"{name} is not found")
                elif digest(content) not in {x.acknowledged, *x.doubtful}:
                    lost.append(f"{name} has another content of {len(content)} bytes")
        return lost
