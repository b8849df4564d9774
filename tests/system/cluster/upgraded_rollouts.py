"""A rollout that the previous release starts, and this one finishes."""

import asyncio
import json
import time

from tests.harness.checks import TIMEOUT_S
from tests.system.cluster.agreed_writes import ANSWER_S, PAUSE_S
from tests.system.cluster.member import FAILURES

KEY = "namespaceId=public&groupName=agreed&dataId=rolled-out"
ROLLOUTS = "/nacre/admin/rollouts"
CONFIG = "/nacos/v1/cs/configs?group=agreed&dataId=rolled-out"


class UpgradedRollouts:
    def __init__(self, scene):
        self.scene = scene
        self.id = None

    async def expect(self, pod, method, target, status, text=b""):
        """Repeats the request while the node is unavailable, or a read is outdated. @returns the body, or None"""
        began = time.monotonic()
        while True:
            try:
                seen, body = await pod.http.ask(method, target, ANSWER_S)
            except FAILURES as error:
                seen, body = 0, repr(error).encode()
            if seen == status and text in body:
                return body
            if method != "GET" and seen not in (0, 503) or self.scene.clock.measured_since(began) > TIMEOUT_S:
                self.scene.complaints.add("rollout", place=pod.name, text=f"{method} {target}: {seen} {body[:300]!r}")
                return None
            await asyncio.sleep(PAUSE_S)

    async def start(self):
        first, second, _ = self.scene.nodes
        await self.expect(first, "POST", f"{CONFIG}&content=old", 200)
        if body := await self.expect(first, "POST", f"{ROLLOUTS}?{KEY}&content=new", 200):
            self.id = json.loads(body)["id"]
            await self.expect(second, "POST", f"{ROLLOUTS}/widen?{KEY}&id={self.id}&addresses=14.1.0.1", 200)

    async def check_running(self):
        for pod in self.scene.nodes:
            await self.expect(pod, "GET", f"{ROLLOUTS}?{KEY}", 200, b'"addresses":["14.1.0.1"]')
            await self.expect(pod, "GET", CONFIG, 200, b"old")

    async def finish(self):
        await self.check_running()
        await self.expect(self.scene.nodes[-1], "POST", f"{ROLLOUTS}/finish?{KEY}&id={self.id}", 200)
        for pod in self.scene.nodes:
            await self.expect(pod, "GET", CONFIG, 200, b"new")
