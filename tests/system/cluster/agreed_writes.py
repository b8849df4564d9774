"""Writes that the nodes have to agree on, one after the other: persistent instances, weights and
namespaces. What was acknowledged has to stay, and while most nodes are up writes have to work."""

import asyncio
import json
import time

from tests.system.cluster.clients import Beating
from tests.system.cluster.member import FAILURES

PAUSE_S = 0.2
ANSWER_S = 10.0
ELECTION_S = 6.0  # after a pod stopped, started or became ready
WITHOUT_S = 30.0  # at most without any write, whatever happens to single nodes
INSTANCES_MAX = 40
NAMESPACES_MAX = 20
SERVICES = 4


class Weight:
    """What lists may show: what was acknowledged last, and what may have been written since."""

    def __init__(self, value):
        self.possible, self.since = {value}, time.monotonic()

    def begin(self, value):
        self.possible.add(value)

    def acknowledge(self, value, doubtful):
        self.possible, self.since = {value, *doubtful}, time.monotonic()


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
        self.written = 0
        self.last = time.monotonic()  # when one worked, or none had to
        self.longest_s = 0.0

    async def run(self):
        while not self.scene.stopping:
            await asyncio.sleep(PAUSE_S)
            up = [x for x in self.scene.nodes if x.is_up()]
            if up:
                await self.write(self.rng.choice(up))
            if not self.scene.controller.majority_is_up():
                self.last = time.monotonic()
            self.judge_pause()

    async def write(self, pod):
        kinds = [self.weigh]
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

    async def ask(self, pod, method, target, wanted):
        began, changed = time.monotonic(), self.scene.controller.changed
        must_work = self.scene.controller.majority_is_up() and (
            self.scene.clock.between(changed, began) > ELECTION_S
        )
        self.written += 1
        try:
            status, body = await pod.http.ask(method, target, ANSWER_S)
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
