"""The nodes of one case, each on a host of its own, and what operators and clients do with them."""

import collections
import random
import subprocess
import threading
import time

from tests.harness.bit_rot import flip_bits
from tests.harness.cases import run_cases
from tests.harness.checks import TIMEOUT_S, Failed, Unavailable, check, check_equal, wait_for
from tests.harness.disks import MIB, Disks
from tests.harness.network import Network
from tests.harness.nodes import AUTH_OFF, CONFIGS, Node, list_together, start_all
from tests.harness.program import require

GROUP = "DEFAULT_GROUP"
CONTENT_BYTES = 80_000
# With this many contents, the log has been replaced by a snapshot, so that a new node must fetch them.
SMALLEST_STOCK = 120
# The answers of a node that lacks a content.
REFUSALS = (409, 503)
UNHEALTHY = 10
# Empty nodes that may found a group need less, after their last contact with any other member.
FOUNDING_S = 15
# `nacre drain --wait` gives up before this.
COMMAND_PATIENCE_S = 200


def content_of(name, size=CONTENT_BYTES):
    return f"{name}={random.Random(name).randbytes(size // 2).hex()}"


def await_answer(ask, is_final, what, within_s=TIMEOUT_S, pause_s=0.1):
    """Like `wait_for`, but a failure shows the last answer. @returns the final one"""
    deadline = time.monotonic() + within_s
    while not is_final(answer := ask()):
        check(time.monotonic() < deadline, f"not within {within_s} s: {what}: {answer}")
        time.sleep(pause_s)
    return answer


class Machine(Node):
    def __init__(self, run, name, host):
        super().__init__(run.nacre, run.new_folder(name), run.log(name), host.address)
        self.name, self.host = name[-1], host
        self.starts = 1

    def launch(self, same_data=True, settings=()):
        super().launch(same_data, [AUTH_OFF, *settings], preexec_fn=self.host.enter)

    def start(self, same_data=True, settings=()):
        super().start(same_data, settings)

    def has_logged(self, text):
        return text in self.log_text()

    def store(self):
        return self.get("/nacre/admin/store")

    def await_problem(self, name, about=None, containing=""):
        """@returns this problem of the node `about` (default: this one), as the status of this node has it"""

        def fitting(problems):
            return [x for x in problems
                    if x["name"] == name and x["node"] == (about or self).address and containing in x["what"]]

        self.await_port()
        return fitting(await_answer(lambda: self.get("/nacre/admin/status")["problems"], fitting,
                                    f"the status of {self.name} has {name} {containing}", pause_s=0.5))[0]

    def await_port(self):
        wait_for(lambda: self.request("GET", "/nacre/admin/store")[0] == 200, f"{self.name} answers")

    def write_member_file(self, nodes):
        """The node reads it again while it runs."""
        draft = self.folder / "cluster.conf.new"
        draft.write_text("".join(f"{x.address}\n" for x in nodes))
        draft.rename(self.folder / "cluster.conf")

    # --- commands ---

    def command(self, *words):
        """Runs on its host, where commands have the local credential. @returns the exit status and all output"""
        return self.attempt(*words, timeout_s=COMMAND_PATIENCE_S, preexec_fn=self.host.enter)

    def succeed(self, *words):
        status, text = self.command(*words)
        check_equal(status, 0, f"exit status of {words}: {text}")

    def status(self):
        return self.command("status", "--server", self.address)

    def await_healthy(self):
        await_answer(self.status, lambda x: x[0] == 0, f"the status of {self.name} is healthy", pause_s=0.5)

    def drain(self):
        self.succeed("drain", "--wait", "--server", self.address)

    # --- configurations ---

    def try_to_publish(self, name, content):
        return self.send_form("POST", CONFIGS, dataId=name, group=GROUP, content=content)

    def publish(self, name, content):
        answer = await_answer(lambda: self.try_to_publish(name, content), lambda x: x[0] != 503,
                              f"{self.name} accepts a publish")
        check_equal(answer, (200, "true"), f"publish of {name}")

    def read(self, name, **more):
        return self.request("GET", CONFIGS, dataId=name, group=GROUP, **more)

    def outcome(self, name, content):
        """`intact`, or what the node answers instead."""
        status, text = self.read(name)
        return status if status != 200 else "intact" if text == content else "other content"

    def await_snapshot(self, stock):
        wait_for(lambda: self.request("GET", "/nacre/admin/store")[0] == 200
                 and self.store()["holds"]["configurations"] >= len(stock), f"{self.name} has the snapshot")

    # --- faults ---

    def damage(self, stock, names):
        flipped = flip_bits(self.data, [stock[x] for x in names], random.Random(self.name))
        check_equal(len(flipped), len(names), f"damaged contents of {self.name}")

    def shape(self, *words):
        try:
            subprocess.run(["tc", "qdisc", *words], preexec_fn=self.host.enter, capture_output=True, check=True)
        except (OSError, subprocess.CalledProcessError) as error:
            raise Unavailable(f"no slow links: {error}") from error

    def send_slowly(self, rate="8mbit", burst="64kb", latency="50ms"):
        self.shape("add", "dev", "eth0", "root", "tbf", "rate", rate, "burst", burst, "latency", latency)

    def send_fast(self):
        self.shape("delete", "dev", "eth0", "root")


class SharedNetwork(Network):
    """Cases add their hosts from several threads."""

    def __init__(self):
        self.lock = threading.Lock()
        super().__init__(0)

    def add_host(self):
        with self.lock:
            return super().add_host()


class Site:
    """What a case gets."""

    def __init__(self, run, network, disks, name):
        self.run, self.network, self.name = run, network, name
        self.all_disks = disks
        self.folder = run.new_folder(name)
        self.nodes, self.disks = [], []

    def node(self):
        """A standalone node that isn't started yet."""
        host = self.network.add_host()
        self.nodes.append(Machine(self.run, f"{self.name}-{'ABCDEF'[len(self.nodes)]}", host))
        return self.nodes[-1]

    def cluster(self, count=3):
        """Nodes that aren't started yet."""
        return list_together(*(self.node() for _ in range(count)))

    def cluster_with_files(self, count=3):
        """The same, but each node has its member list in a file."""
        nodes = self.cluster(count)
        for node in nodes:
            node.options = ["--mode", "cluster", "--server-ip", node.host.address,
                            "--set", f"nacre.cluster.file={node.folder / 'cluster.conf'}"]
            node.write_member_file(nodes)
        return nodes

    def add_disk(self, node, size_bytes=128 * MIB):
        """An empty one. The node must not run."""
        self.disks.append(self.all_disks.add(node.folder, size_bytes))
        return self.disks[-1]

    def cut(self, sender, receiver):
        self.network.cut(*(self.network.hosts.index(x.host) for x in (sender, receiver)))

    def isolate(self, node, others):
        for x in others:
            self.cut(node, x)
            self.cut(x, node)

    def heal(self):
        """Other cases have cuts in the same network."""
        self.network.heal([x.host for x in self.nodes])

    def close(self):
        for disk in self.disks:
            disk.remove()
        for node in self.nodes:
            if node.process:
                node.kill()


def run_on_sites(run, cases, at_a_time):
    """Gives each case a site of its own. `main` needs `own_network=False`."""
    require("ip")
    network = SharedNetwork()

    def play(case):
        site = Site(run, network, disks, case.__name__.removeprefix("test_"))
        try:
            case(site)
        finally:
            site.close()
        run.close_logs(x.log for x in site.nodes)

    with Disks(run.folder) as disks:
        run_cases(cases, play, at_a_time)


def start(*nodes, settings=()):
    start_all(nodes, settings=settings)


def await_leader(*nodes):
    """Returns when these nodes vote and follow the same one of them. @returns it"""

    def leader():
        stores = {x: x.store() for x in nodes}
        ids = {x.get("leader") for x in stores.values()}
        if len(ids) != 1 or not all(x["votesHere"] for x in stores.values()):
            return None
        return next((node for node, x in stores.items() if x["self"] in ids), None)

    return wait_for(leader, "the nodes vote and have one leader")


def publish_everywhere(nodes, name, content):
    nodes[0].publish(name, content)
    for node in nodes:
        wait_for(lambda: node.read(name) == (200, content), f"{node.name} has {name}")


def check_no_configurations(*nodes):
    for node in nodes:
        check_equal(node.read("app")[0], 503, f"the answer of {node.name} about a configuration")


def add_stock(*nodes, count=SMALLEST_STOCK, first=0):
    """Publishes so much that the logs of these nodes no longer have the first contents.
    @returns the contents by data ID"""
    stock = {name: content_of(name) for name in (f"stock-{i:04}" for i in range(first, first + count))}
    for name, content in stock.items():
        nodes[0].publish(name, content)
    for node in nodes:
        wait_for(lambda: node.store()["firstIndex"] > first + SMALLEST_STOCK // 2, f"{node.name} has shortened its log")
        node.await_snapshot(stock)
    return stock


def outcomes(nodes, stock):
    """For each node, how often it gives which answer. The newest contents, which may arrive last, are read first."""
    found = {x.name: dict(collections.Counter(x.outcome(*y) for y in reversed(stock.items()))) for x in nodes}
    if any(x not in ("intact", *REFUSALS) for counts in found.values() for x in counts):
        raise Failed(f"answers that are neither the content nor 409 or 503: {found}")
    return found


def is_intact(found):
    return all(list(x) == ["intact"] for x in found.values())


def check_contents(nodes, stock, when):
    """A node whose disk stalls falls behind, and answers 503 until it has caught up. A missing content gives 409."""

    def settled():
        found = outcomes(nodes, stock)
        is_delayed = any(set(found[x.name]) - {"intact"} == {503} and x.has_logged("a write has been running")
                         for x in nodes)
        return None if is_delayed else found

    found = wait_for(settled, f"the nodes serve configurations {when}")
    check(is_intact(found), f"contents are missing {when}: {found}")


def await_contents(nodes, stock):
    await_answer(lambda: outcomes(nodes, stock), is_intact, "the nodes have all contents", pause_s=0.5)


def replace_in_turn(*nodes):
    """A rolling restart of nodes that lose their disks."""
    for node in nodes:
        node.drain()
        node.stop()
        node.start(same_data=False)
