"""What Kubernetes does with a StatefulSet: pods start in order, each when the one before is ready,
and are replaced from the last to the first at the same pace. The list of members is a variable of
the template, so a pod has the list that was right when it started."""

import asyncio
import json
import time

from tests.system.cluster.pod import Pod

READY_S = 60.0
TOLD_S = 3.0  # until the reason is of interest
# A new pod that old ones do not list yet may have to wait for them; Kubernetes would too.
UNLISTED_S = 10.0


class NeverReady(Exception):
    """Kubernetes would wait for this pod for ever."""


class Controller:
    def __init__(self, scene, keeps_volumes):
        self.scene, self.keeps_volumes = scene, keeps_volumes
        self.pods = []
        self.template = None  # (program, number of members, further variables)
        self.changed = time.monotonic()  # when the last pod stopped, started or became ready
        self.name_after_s = 0

    def majority_is_up(self):
        """By each list that a pod has."""
        up = [x.ordinal for x in self.pods if x.is_up()]
        lists = {x.template[1] for x in self.pods if x.template} | {self.template[1]}
        return all(2 * sum(i < members for i in up) > members for members in lists)

    async def apply(self, program, replicas, **variables):
        self.template = program, replicas, variables
        grows = bool(self.pods)
        while len(self.pods) < replicas:
            pod = Pod(self.scene, len(self.pods))
            self.pods.append(pod)
            self.scene.look_after(pod)
            self.start(pod)
            await self.until_ready(pod, UNLISTED_S if grows else None)
        while len(self.pods) > replicas:
            await self.stop(self.pods[-1])
            self.pods.pop()
        await self.replace(lambda pod: pod.template != self.template)
        for pod in self.pods:
            await self.until_ready(pod)

    async def replace(self, is_wanted=lambda _: True):
        for pod in reversed(self.pods):
            if is_wanted(pod):
                await self.stop(pod)
                self.start(pod)
                await self.until_ready(pod)

    async def shut_down(self):
        for pod in reversed(self.pods):
            await self.stop(pod)

    async def start_again(self):
        for pod in self.pods:
            self.start(pod)
            await self.until_ready(pod)

    def start(self, pod):
        pod.start(self.template, self.name_after_s)
        self.changed = time.monotonic()

    async def stop(self, pod):
        self.changed = time.monotonic()
        took = await pod.stop(self.keeps_volumes)
        self.changed = time.monotonic()
        self.scene.say(f"{pod.name} stopped in {took:.1f} s")

    async def until_ready(self, pod, patience_s=None):
        if pod.is_up():
            return
        began = time.monotonic()
        while not pod.is_up():
            await asyncio.sleep(0.02)
            waited = self.scene.clock.between(began, time.monotonic())
            if patience_s and waited > patience_s:
                self.scene.say(f"{pod.name} is not ready after {waited:.0f} s ({pod.refusal});"
                               " the pods that do not list it are replaced now")
                return
            if waited > READY_S:
                text = f"not ready after {waited:.0f} s: {pod.refusal}"
                self.scene.complaints.add("never ready", pod.name, pod.name, text)
                await self.show_stores()
                raise NeverReady(pod.name)
        self.changed = time.monotonic()
        took = time.monotonic() - began
        reason = f", till then {pod.refusal}" if took > TOLD_S else ""
        self.scene.say(f"{pod.name} at {pod.host.address} was ready after {took:.1f} s{reason}")

    async def show_stores(self):
        for pod in self.pods:
            if not pod.stopping:
                body = await pod.get("/nacre/admin/store")
                text = json.dumps(json.loads(body)) if body else "no answer"
                self.scene.say(f"  store of {pod.name}: {text[:1500]}")
