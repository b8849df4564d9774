"""Reads all lists from all ready nodes all the time: no instance that lives may be missing, nor
anything that the nodes agreed on, and no subscriber may hear that one is gone."""

import asyncio
import json
import time

from tests.system.cluster.member import FAILURES
from tests.system.cluster.watch import ask_history

ROUND_S = 0.5
VISIBLE_S = 2.0  # from the moment a node accepts an instance until all show it
SIGN_S = 12.0  # beats come every 5 s; whoever sends none is not judged
# The error of a node that can't be sure that a service has no instances.
WITHHELD = b"this node knows no instances"


class Continuity:
    def __init__(self, scene):
        self.scene = scene
        self.dark_until = 0.0  # the last moment without any ready node
        self.reads = 0
        self.questions = []
        self.asked = set()  # about which kinds of complaints, in which step

    async def watch(self, pod):
        while not self.scene.stopping:
            due = time.monotonic() + ROUND_S
            if not any(x.is_up() for x in self.scene.nodes):
                self.dark_until = time.monotonic()
            for service in list(self.scene.by_service):
                life, began = pod.ready_since, time.monotonic()
                if not pod.is_up():
                    break
                hosts = await self.read(pod, service)
                if hosts is None or pod.ready_since != life:
                    break
                self.reads += 1
                self.judge(pod, service, hosts, began)
            if pod.is_up():
                await self.watch_namespaces(pod)
            await asyncio.sleep(max(due - time.monotonic(), ROUND_S / 5))

    async def read(self, pod, service):
        """(ip -> host), or None."""
        target = f"/nacos/v1/ns/instance/list?serviceName={service}"
        try:
            status, body = await pod.http.ask("GET", target)
        except FAILURES:
            return None
        if WITHHELD in body:
            status, body = 200, b'{"hosts": []}'  # judged like any other empty list
        if status != 200:
            if pod.is_up():
                text = f"{status} {body.decode(errors='replace')}"
                self.scene.complaints.add("list refused", service, pod.name, text)
            return None
        self.scene.complaints.is_fine("list refused", service, pod.name)
        return {x["ip"]: x for x in json.loads(body)["hosts"]}

    async def watch_namespaces(self, pod):
        life = pod.ready_since
        missing = await self.scene.writes.missing_namespaces(pod, VISIBLE_S)
        if pod.ready_since != life or missing is None:
            return
        if missing:
            self.scene.complaints.add("lost", "namespaces", pod.name, str(missing))
        else:
            self.scene.complaints.is_fine("lost", "namespaces", pod.name)

    def is_due(self, x, now):
        """Whether every ready node has to show it."""
        accepted = x.accepted_after(self.dark_until) if x.lives() else None
        if accepted is None or self.scene.clock.between(accepted, now) < VISIBLE_S:
            return False
        return now - x.last_sign() < SIGN_S

    def judge(self, pod, service, hosts, began):
        for x in list(self.scene.by_service[service].values()):
            if not self.is_due(x, began):
                continue
            if x.ip not in hosts:
                self.complain(x.missing, x, pod.name)
                continue
            self.scene.complaints.is_fine(x.missing, x.ip, pod.name)
            host = hosts[x.ip]
            self.judge_state("unhealthy", x, pod, not host["healthy"], "")
            weight = self.scene.writes.wrong_weight(x, host, began, VISIBLE_S)
            self.judge_state("lost weight", x, pod, weight, weight)

    def judge_state(self, what, x, pod, is_wrong, text):
        if is_wrong:
            self.complain(what, x, pod.name, text)
        else:
            self.scene.complaints.is_fine(what, x.ip, pod.name)

    async def until_complete(self, within_s):
        """Waits until all nodes show all clients, which register again by themselves."""
        began = time.monotonic()
        while absent := await self.absent():
            if self.scene.clock.between(began, time.monotonic()) > within_s:
                self.scene.complaints.add("never back", text=f"{len(absent)}, as {absent[:5]}")
                return
            await asyncio.sleep(ROUND_S)
        self.scene.say(f"everybody was back after {time.monotonic() - began:.1f} s")

    async def absent(self):
        found = []
        for pod in self.scene.nodes:
            for service, clients in self.scene.by_service.items():
                hosts = await self.read(pod, service) or {}
                wanted = [x for x in clients.values() if x.ip and x.lives()]
                found += [f"{x.ip} at {pod.name}" for x in wanted if x.ip not in hosts]
        return found

    def judge_missing(self, x, pod, now, where):
        """`pod` does not know the instance when it beats."""
        if pod.is_up() and self.is_due(x, now):
            self.complain("missing", x, pod.name, where)

    def judge_told(self, subscriber, service, hosts, place):
        """What a subscriber hears, also from a node that is not ready."""
        now, told = time.monotonic(), {x["ip"] for x in hosts}
        for x in list(self.scene.by_service[service].values()):
            if x.ip in told:
                self.scene.complaints.is_fine("told to be gone", x.ip, subscriber)
            elif self.is_due(x, now):
                self.complain("told to be gone", x, subscriber, f"by {place}")

    def complain(self, what, x, place, text=""):
        text = f"{text}; {x.service}, {x.describe(time.monotonic())}".lstrip("; ")
        key = self.scene.complaints.step, what
        if self.scene.complaints.add(what, x.ip, place, text) and key not in self.asked:
            self.asked.add(key)
            self.questions.append(asyncio.create_task(ask_history(self.scene, x.ip)))
