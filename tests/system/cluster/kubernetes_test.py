"""Nodes find each other in Kubernetes, through the names that a headless service gives them or
through the file that Nacos' peer-finder writes. No restart costs a node its vote or any data."""

import asyncio
import json
import shutil
import signal
import time

from tests.harness.checks import TIMEOUT_S, Failed, check, check_equal
from tests.harness.network import Network
from tests.harness.nodes import METRICS, local_credential
from tests.harness.program import main
from tests.harness.report import Report
from tests.system.cluster.member import FAILURES, PATIENCE_S, PORT, NodeProcess
from tests.system.cluster.name_server import RESOLVER, NameServer
from tests.system.cluster.names import replace_files
from tests.system.cluster.scene import some_of

GRACE_S = 60.0
SERVICE, NAMESPACE, DOMAIN = "nacre-headless", "registry", "cluster.test"
INSTANCES = "/nacos/v1/ns/instance?serviceName=db&port=1&ephemeral=false&ip="
LIST = "/nacos/v1/ns/instance/list?serviceName=db"
GROUP_CHANGED = "store-group-changed"
LOGINS = {"NACOS_AUTH_ENABLE": "true", "NACRE_AUTH_ADMIN_PASSWORD": "admin password"}


def dns_name(ordinal):
    return f"nacre-{ordinal}.{SERVICE}.{NAMESPACE}.svc.{DOMAIN}"


async def until(what, probe):
    deadline = time.monotonic() + TIMEOUT_S
    while not await probe():
        check(time.monotonic() < deadline, f"not within {TIMEOUT_S} s: {what}")
        await asyncio.sleep(0.2)


class Pod(NodeProcess):
    def __init__(self, run, ordinal):
        super().__init__(run, f"nacre-{ordinal}")
        self.ordinal = ordinal
        self.member_file = self.folder / "cluster.conf"

    def enter_host(self):
        self.host.enter_as(self.name)

    def start(self, host, environment):
        self.move_to(host)
        self.environment = {"MODE": "cluster", "NACRE_DATA_DIR": str(self.folder / "data"), **LOGINS, **environment}
        self.run([
            "--set", "nacre.health.denied-networks=0.0.0.0/0,::/0",
            "--set", "nacre.cluster.dead-clients-after-ms=5000",  # the test waits for it
        ])

    async def ask(self, method, target, patience_s):
        """As an administrator. @returns status and body"""
        return await self.http.ask(method, target, patience_s, local_credential(self.folder / "data"))

    async def get(self, target, timeout_s=PATIENCE_S):
        try:
            status, body = await self.ask("GET", target, timeout_s)
        except FAILURES:
            return b""
        return body if status == 200 else b""

    async def drain(self):
        """What Kubernetes runs before it stops the pod."""
        command = [self.program, "drain", "--wait"]
        process = await asyncio.create_subprocess_exec(*command, env=self.environment, preexec_fn=self.host.enter)
        if await asyncio.wait_for(process.wait(), TIMEOUT_S) != 0:
            raise Failed(f"{self.name} can't be drained")

    async def nodes_for_clients(self):
        """How many nodes are ready for clients. A node learns this from the others' heartbeats."""
        answer = json.loads(await self.get("/nacre/admin/connections") or "{}")
        return sum(x["takesClients"] for x in answer.get("nodes", []))

    async def has_seen_old_addresses(self):
        return any("returns an old address" in x for x in self.log_lines())

    async def store(self):
        return json.loads(await self.get("/nacre/admin/store") or "{}")


class StatefulSet:
    """Pods that find each other by DNS. With `has_peer_finder`, each has a file with the members."""

    def __init__(self, run, network, has_peer_finder):
        self.run, self.network, self.has_peer_finder = run, network, has_peer_finder
        self.names = NameServer()
        self.pods, self.all_pods, self.written = [], [], []

    def start(self, pod):
        host = self.network.add_host()
        self.names.addresses[dns_name(pod.ordinal)] = host.address
        environment = {"SERVICE_NAME": SERVICE, "POD_NAMESPACE": NAMESPACE, "DOMAIN_NAME": DOMAIN,
                       "NACOS_REPLICAS": "3"}
        if self.has_peer_finder:
            environment = {"CLUSTER_CONF": str(pod.member_file), "NACOS_REPLICAS": "3"}
        pod.start(host, environment)

    def add(self):
        pod = Pod(self.run, len(self.pods))
        self.pods.append(pod)
        self.all_pods.append(pod)
        return pod

    async def stop(self, pod):
        if await pod.end(signal.SIGTERM, GRACE_S) != 0:
            raise Failed(f"{pod.name} did not stop by itself")
        self.network.remove_host(pod.host)

    def list_members(self, pods):
        """What the peer-finder of each pod does."""
        text = "".join(f"{dns_name(x.ordinal)}:{PORT}\n" for x in pods)
        for pod in self.pods:
            pod.member_file.write_text(text, encoding="ascii")

    # --- what has to be true ---

    async def write(self):
        """Writes an instance that the nodes keep on their disks."""
        ip = f"10.9.0.{len(self.written) + 1}"
        pod = self.pods[len(self.written) % len(self.pods)]
        status, body = await pod.ask("POST", INSTANCES + ip, TIMEOUT_S)
        if status != 200:
            raise Failed(f"{pod.name} refused a write: {body.decode()}")
        self.written.append(ip)

    async def problem(self):
        """What is not as it should be yet, or nothing."""
        voters = set()
        for pod in self.pods:
            if not await pod.ready():
                return f"{pod.name} is not ready"
            if await pod.nodes_for_clients() < len(self.pods):
                return f"{pod.name} does not know that all others are ready"
            body = json.loads(await pod.get(LIST) or "{}")
            found = sorted(x["ip"] for x in body.get("hosts", []))
            if found != sorted(self.written):
                return f"{pod.name} has the instances {found} instead of {self.written}"
            members = (await pod.store()).get("members", [])
            voters.add(" ".join(sorted(x.get("address", "?") for x in members if x["votes"])))
        wanted = " ".join(sorted(f"{dns_name(x.ordinal)}:{PORT}" for x in self.pods))
        return "" if voters == {wanted} else f"the voters are {voters}"

    async def until_complete(self):
        """Waits until all nodes are ready, vote and have all data."""
        deadline = time.monotonic() + TIMEOUT_S
        while problem := await self.problem():
            if time.monotonic() > deadline:
                raise Failed(problem)
            await asyncio.sleep(0.2)
        await self.write()

    def group_changes(self):
        return sum(GROUP_CHANGED in line for x in self.all_pods for line in x.log_lines())


# --- scenarios ---


async def start_all(cluster):
    for _ in range(3):
        cluster.add()
    cluster.list_members(cluster.pods)
    for pod in cluster.pods:
        cluster.start(pod)
    await cluster.until_complete()
    await cluster.until_complete()


async def restart(cluster):
    """Each pod gets a new address, which the name server knows later than the pods."""
    await start_all(cluster)
    before = cluster.group_changes()
    for pod in reversed(cluster.pods):
        old = pod.host.address
        await pod.drain()
        await cluster.stop(pod)
        cluster.start(pod)
        cluster.names.addresses[dns_name(pod.ordinal)] = old
        await asyncio.sleep(2)
        cluster.names.addresses[dns_name(pod.ordinal)] = pod.host.address
        await cluster.until_complete()
    if cluster.group_changes() != before:
        raise Failed("a restart has changed the voters")


async def logins(cluster):
    """Only probes and Prometheus get along without one."""
    await start_all(cluster)
    calls = [("GET", "/nacos/v1/console/health/liveness"), ("GET", METRICS), ("GET", LIST),
             ("POST", "/nacos/v1/auth/login?username=nacos&password=admin+password")]
    for pod in cluster.pods:
        statuses = [(await pod.http.ask(*x, TIMEOUT_S))[0] for x in calls]
        check_equal(statuses, [200, 200, 403, 200], f"the answers of {pod.name} to {calls}")


async def reused_address(cluster):
    """For a while, the names of two pods lead to the third one."""
    await start_all(cluster)
    first, *others = cluster.pods
    await cluster.stop(first)
    cluster.start(first)
    for pod in others:
        cluster.names.addresses[dns_name(pod.ordinal)] = first.host.address
    await asyncio.gather(asyncio.sleep(3), until(f"{first.name} notices it", first.has_seen_old_addresses))
    for pod in others:
        cluster.names.addresses[dns_name(pod.ordinal)] = pod.host.address
    await cluster.until_complete()
    for pod in cluster.pods:
        await until(f"{pod.name} sees all nodes", lambda: pod.sees_all_up(3))


async def peer_finder(cluster):
    """The other pods' files don't contain a pod while it restarts."""
    await start_all(cluster)
    before = cluster.group_changes()
    for pod in reversed(cluster.pods):
        others = [x for x in cluster.pods if x is not pod]
        await cluster.stop(pod)
        cluster.list_members(others)
        await asyncio.sleep(6)  # longer than a moving node keeps its vote
        cluster.list_members(cluster.pods)
        cluster.start(pod)
        await cluster.until_complete()
    if cluster.group_changes() != before:
        raise Failed("a restart has changed the voters")


async def scale(cluster):
    """Like `kubectl scale`, which doesn't change NACOS_REPLICAS."""
    await start_all(cluster)
    for _ in range(2):
        cluster.start(cluster.add())
    await cluster.until_complete()
    while len(cluster.pods) > 3:
        await cluster.stop(cluster.pods.pop())
    await cluster.until_complete()


async def lost_disk(cluster):
    await start_all(cluster)
    pod = cluster.pods[1]
    pod.kill()
    cluster.network.remove_host(pod.host)
    shutil.rmtree(pod.folder / "data")
    cluster.start(pod)
    await cluster.until_complete()


SCENARIOS = {x.__name__: x for x in (restart, logins, reused_address, peer_finder, scale, lost_disk)}


async def play(run, network, scenario):
    cluster = StatefulSet(run, network, scenario is peer_finder)
    await cluster.names.start()
    try:
        await scenario(cluster)
    finally:
        # The next scenario has the same names.
        cluster.names.transport.close()
        for pod in cluster.all_pods:
            pod.kill()
    run.close_logs(x.log for x in cluster.all_pods)


def use_own_names(folder):
    """All names come from the name server of the test."""
    files = {"hosts": "127.0.0.1 localhost\n", "resolv.conf": RESOLVER,
             "nsswitch.conf": "passwd: files\ngroup: files\nhosts: files dns\n"}
    for name, text in files.items():
        (folder / name).write_text(text, encoding="ascii")
    replace_files({f"/etc/{name}": folder / name for name in files})


def add_options(parser):
    parser.add_argument("--scenarios", type=some_of(SCENARIOS), default=list(SCENARIOS), metavar="NAME,...",
                        help=f"some of {','.join(SCENARIOS)}")


def test(run):
    network = Network(0)
    use_own_names(run.new_folder("names"))
    report = Report()
    for name in run.options.scenarios:
        report.attempt(name, asyncio.run, play(run, network, SCENARIOS[name]))
    report.conclude()


if __name__ == "__main__":
    main(test, __doc__, add_options, own_network=False)
