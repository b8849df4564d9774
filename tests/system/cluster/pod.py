"""A pod of a StatefulSet: its name stays, its host and address are new at each start. Also what the
kubelet does: it asks how the node is, and restarts a container that ended."""

import asyncio
import shutil
import signal
import time

from tests.system.cluster.member import FAILURES, PORT, NodeProcess

DOMAIN = "nacre.test"
PROBE_EVERY_S = 0.2
PROBE_S = 3.0
SILENT_S = 10.0  # until a node that does not answer is taken for dead
GRACE_S = 30.0  # from SIGTERM to SIGKILL
BACK_OFF_S = 1.0
HEALTH = "/nacos/v1/console/health/"


def host_name(ordinal):
    return f"nacre-{ordinal}.{DOMAIN}"


class Pod(NodeProcess):
    def __init__(self, scene, ordinal):
        super().__init__(scene.run, f"nacre-{ordinal}")
        self.scene, self.ordinal = scene, ordinal
        self.host_name = host_name(ordinal)
        self.template = None  # (program, number of members, further variables), as it was started
        self.ready_since = None
        self.refusal = "not asked yet"  # why it was not ready, as it said last
        self.healthy_since = None
        self.answered = 0.0
        self.stopping = True
        self.naming = None

    def start(self, template, name_after_s=0):
        self.template = template
        program, members, variables = template
        self.program = str(program)
        self.move_to(self.scene.network.add_host())
        self.environment = {
            "MODE": "cluster", "NACOS_APPLICATION_PORT": str(PORT),
            "SERVICE_NAME": DOMAIN, "NACOS_REPLICAS": str(members),
            "CLUSTER_CONF": str(self.folder / "no-file"), "NACOS_AUTH_ENABLE": "false", **variables,
        }
        give = self.scene.names.give, self.host_name, self.host.address
        if name_after_s:
            self.naming = asyncio.get_running_loop().call_later(name_after_s, *give)
        else:
            give[0](*give[1:])
        self.run_container()

    def run_container(self):
        self.answered, self.stopping = time.monotonic(), False
        self.run([
            "--data-dir", str(self.folder / "data"),
            "--set", "nacre.health.denied-networks=0.0.0.0/0,::/0",
        ])

    def enter_host(self):
        self.host.enter_as(self.name)

    async def stop(self, keeps_volume):
        self.stopping, self.ready_since, self.healthy_since = True, None, None
        began = time.monotonic()
        self.scene.complaints.end(self.name)
        status = await self.end(signal.SIGTERM, GRACE_S)
        if status != 0:
            self.scene.complaints.add("bad end", self.name, "", f"ended with status {status}")
        if self.naming:
            self.naming.cancel()
        self.scene.names.take(self.host_name)
        self.scene.network.remove_host(self.host)
        if not keeps_volume:
            shutil.rmtree(self.folder / "data", ignore_errors=True)
        return time.monotonic() - began

    def is_up(self):
        return not self.stopping and self.ready_since is not None

    # --- the kubelet ---

    async def keep(self):
        while not self.scene.stopping:
            await asyncio.sleep(PROBE_EVERY_S)
            if self.stopping:
                continue
            if self.process.poll() is None:
                await self.probe()
                continue
            self.ready_since = self.healthy_since = None
            self.lives[-1][1] = self.lives[-1][1] or time.monotonic()
            last = (self.log_lines() or ["nothing"])[-1]
            text = f"status {self.process.returncode}, and said last: {last}"
            self.scene.complaints.add("ended by itself", "", self.name, text)
            await asyncio.sleep(BACK_OFF_S)
            if not self.stopping:
                self.run_container()

    async def probe(self):
        life = self.starts
        answers = [await self.ask_health(x) for x in ("readiness", "liveness")]
        now = time.monotonic()
        if self.stopping or life != self.starts:
            return
        (ready, why), (healthy, ill) = answers
        if ready is None or healthy is None:
            if self.scene.clock.between(self.answered, now) > SILENT_S and self.healthy_since:
                self.scene.complaints.add("does not answer", self.name, self.name)
            return
        self.answered = now
        self.scene.complaints.is_fine("does not answer", self.name, self.name)
        self.judge("healthy_since", healthy, "no longer healthy", ill)
        self.judge("ready_since", ready, "no longer ready", why)
        self.refusal = self.refusal if ready else why

    def judge(self, field, is_well, what, why):
        if is_well:
            setattr(self, field, getattr(self, field) or time.monotonic())
            self.scene.complaints.is_fine(what, self.name, self.name)
        elif getattr(self, field):
            self.scene.complaints.add(what, self.name, self.name, why)

    async def ask_health(self, what):
        """Whether it is well, None without an answer, and what it says."""
        try:
            status, body = await self.http.ask("GET", HEALTH + what, PROBE_S)
        except FAILURES as error:
            return None, repr(error)
        return status == 200, f"{status} {body.decode(errors='replace')}"
