"""A slow link carries nothing twice, and costs the cluster neither its leader nor its small writes."""

import bisect
import concurrent.futures
import contextlib
import itertools
import json
import threading
import time

from tests.harness.checks import SLOWNESS, TIMEOUT_S, Failed, check, check_equal
from tests.harness.disks import MIB
from tests.harness.fair_clock import TICK_S, waits
from tests.harness.not_judged import not_judged
from tests.harness.sdk import NamingSdk
from tests.system.durability.site import GROUP, await_answer, await_leader, content_of, start

ALL_RATES_MBIT = (8, 20, 100)
# Each direction of a link may carry this multiple of the necessary bytes, and the spare ones.
RATIO_MAX, SPARE_BYTES = 1.3, MIB
# What a write may need besides its wait for the link: the disks, and the repetition of a lost packet.
SPARE_S = 1.5 * SLOWNESS
# A node that lacks a processor for this much of a second can cause an election on any link.
STALL_S, NEAR_ELECTION_S = 0.6, 2
POLL_S = 0.2
SHOWN_FROM_BYTES = 300_000

LONG_BYTES, LONGEST_BYTES, LONGEST_FROM_MBIT = 2_000_000, 9_000_000, 20
VERSION_BYTES = 250_000
# Metadata is limited in characters, so wide ones fill the log with fewer writes.
WIDE_TEXT = "宽" * 980
SERVICES, INSTANCES_EACH, METADATA_BYTES = 100, 50, 900
# With its address, its cluster and its flags.
INSTANCE_BYTES = METADATA_BYTES + 80


def rates_of(site, usual_mbit):
    return sorted({usual_mbit, *ALL_RATES_MBIT}) if site.run.options.full else [usual_mbit]


def seconds_for(size, rate_mbit):
    return size * 8 / (rate_mbit * 1e6)


def peers_of(node):
    return {x["address"]: x["peer"] for x in node.get("/nacre/admin/cluster")["members"] if "peer" in x}


def bytes_sent(nodes):
    """By sender and receiver. This includes what still waits in a queue."""
    peers = {x: peers_of(x) for x in nodes if x.runs()}
    return {(a, b): peers[a][b.address]["bytesSent"] for a in peers for b in nodes if b is not a}


def started_cluster(site):
    """@returns the leader, and the followers"""
    nodes = site.cluster()
    start(*nodes)
    leader = await_leader(*nodes)
    return leader, *(x for x in nodes if x is not leader)


@contextlib.contextmanager
def slow(nodes, rate_mbit, **queue):
    for node in nodes:
        node.send_slowly(f"{rate_mbit}mbit", **queue)
    yield
    for node in nodes:
        node.send_fast()


class ProcessorWaits:
    """`FairClock` ignores short waits. A thread that hashes a long content has so many that it can miss heartbeats."""

    def __init__(self, nodes):
        self.nodes = nodes
        self.times, self.samples = [], []
        self.sample()

    def sample(self):
        self.samples.append({thread: waited_s for x in self.nodes if x.process
                             for thread, (waited_s, _) in waits(x.process.pid).items()})
        self.times.append(time.monotonic())

    def watch_until(self, ended):
        while not ended.wait(TICK_S):
            self.sample()

    def between(self, begin, end):
        """How long the unluckiest thread of the nodes has waited for a processor."""
        before = self.samples[max(bisect.bisect(self.times, begin) - 1, 0)]
        after = self.samples[min(bisect.bisect(self.times, end), len(self.times) - 1)]
        return max((x - before.get(thread, 0) for thread, x in after.items()), default=0)


class Transfer:
    """While its `with` block runs, a client publishes a few bytes at `writer`, again and again.
    At the end, it judges the bytes, the term and that client's longest wait.

    `necessary` has the bytes by sender and receiver. Other directions need none."""

    def __init__(self, what, nodes, rate_mbit, necessary, writer):
        self.what = f"{what} at {rate_mbit} Mbit/s"
        self.nodes, self.rate_mbit, self.necessary, self.writer = nodes, rate_mbit, necessary, writer
        self.one_copy_each_s = seconds_for(max(necessary.values()) * (len(nodes) - 1), rate_mbit)
        self.patience_s = TIMEOUT_S + 2 * self.one_copy_each_s
        self.ended = threading.Event()
        self.writes = []  # the times of the first attempt, and of the success

    def __enter__(self):
        self.term = self.newest_term()
        self.sent_before = bytes_sent(self.nodes)
        self.began = self.term_seen_at = time.monotonic()
        self.threads = concurrent.futures.ThreadPoolExecutor(2)
        self.waits = ProcessorWaits(self.nodes)
        self.threads.submit(self.waits.watch_until, self.ended)
        self.writing = self.threads.submit(self.keep_writing)
        return self

    def __exit__(self, kind, *_):
        took_s = time.monotonic() - self.began
        self.ended.set()
        self.threads.shutdown()
        self.waits.sample()
        sent = {way: count - self.sent_before.get(way, 0) for way, count in bytes_sent(self.nodes).items()}
        elections = self.newest_term() - self.term
        ways = ", ".join(f"{a.name} to {b.name} {count / 1e6:.1f} of {self.necessary.get((a, b), 0) / 1e6:.1f} MB"
                         for (a, b), count in sent.items() if count > SHOWN_FROM_BYTES)
        print(f"{self.what}: {took_s:.1f} s, {ways}, {elections} new terms, "
              f"the longest small write {max((b - a for a, b in self.writes), default=0):.2f} s")
        if kind in (None, Failed):  # the figures may explain why something hasn't arrived
            self.judge(sent, elections)

    def newest_term(self):
        return max(x.store()["term"] for x in self.nodes if x.runs())

    def keep_writing(self):
        for number in itertools.count():
            began = time.monotonic()
            self.writer.publish("small", f"{self.began}-{number}")
            self.writes.append((began, time.monotonic()))
            if self.writer.store()["term"] == self.term:
                self.term_seen_at = time.monotonic()
            if self.ended.wait(POLL_S):
                return

    def wait_for(self, ask, is_final, what):
        """With pauses, because the answers use the slow link too."""
        return await_answer(ask, is_final, f"{self.what}: {what}", self.patience_s, POLL_S)

    def await_empty_links(self, node):
        """A link keeps the order, so a new write at this node arrives after all copies of its earlier ones."""
        mark = str(time.monotonic())
        self.wait_for(lambda: node.try_to_publish("mark", mark), lambda x: x[0] == 200, "a later write succeeds")
        for x in filter(lambda x: x.runs(), self.nodes):
            self.wait_for(lambda: x.read("mark"), lambda y: y == (200, mark), f"{x.name} has the later write")

    def stalled_near_election(self):
        return any(self.waits.between(at - 1, at) > STALL_S
                   for at in self.waits.times if abs(at - self.term_seen_at) < NEAR_ELECTION_S)

    def judge(self, sent, elections):
        if elections and self.stalled_near_election():
            not_judged(f"{self.what}: an election on a busy machine")
            return
        faults = [f"{elections} new terms"] if elections else []
        for (a, b), count in sent.items():
            if count > RATIO_MAX * (size := self.necessary.get((a, b), 0)) + SPARE_BYTES:
                faults.append(f"{a.name} has sent {count:,} bytes to {b.name}, and {size:,} are necessary")
        longest_s = max((b - a - self.waits.between(a, b) for a, b in self.writes), default=0)
        if longest_s > self.one_copy_each_s + SPARE_S:
            faults.append(f"a small write took {longest_s:.1f} s, and a copy for each member "
                          f"takes {self.one_copy_each_s:.1f} s")
        check(not faults, f"{self.what}: {'; '.join(faults)}")
        self.writing.result()


# --- snapshots ---


def shorten_logs(nodes, write):
    """Calls `write(number)` until no log has its present entries, or the next one. @returns the number of calls"""
    last = max(x.store()["lastIndex"] for x in nodes)
    deadline = time.monotonic() + 3 * TIMEOUT_S
    for number in itertools.count():
        if all(x.store()["firstIndex"] > last + 1 for x in nodes):
            return number
        check(time.monotonic() < deadline, "the nodes don't shorten their logs")
        write(number)


def write_large_snapshot(nodes):
    """The settings of services have neither contents nor a history, so a node needs nothing but the snapshot."""
    metadata = json.dumps({"text": WIDE_TEXT, "since": str(nodes[0].store()["lastIndex"])}, ensure_ascii=False)
    at_once = 40

    def write(number):
        def put(method):
            return nodes[0].send_form(method, "/nacos/v1/ns/service", serviceName=f"service-{number}",
                                      metadata=metadata, protectThreshold=0)

        await_answer(lambda: put("POST")[0] == 200 or put("PUT")[0] == 200, bool, "the settings are stored")

    with concurrent.futures.ThreadPoolExecutor(8) as pool:
        shorten_logs(nodes, lambda x: list(pool.map(write, range(x * at_once, (x + 1) * at_once))))


def stored_bytes(node):
    store = node.store()
    return store["lastStateBytes"] + store["logBytes"]


def send_snapshot(nodes, rate_mbit, same_data):
    leader = await_leader(*nodes)
    other, late = (x for x in nodes if x is not leader)
    late.stop()
    if same_data or not leader.store()["lastStateBytes"]:
        write_large_snapshot([leader, other])
    what = f"a snapshot for a {'returning' if same_data else 'new'} node"
    with slow(nodes, rate_mbit), Transfer(what, nodes, rate_mbit, {(leader, late): stored_bytes(leader)}, other) as x:
        late.launch(same_data)
        late.await_port()
        x.await_empty_links(leader)
    check_equal(late.store()["holds"], leader.store()["holds"], f"the data of {late.name}")


def test_slow_link_carries_a_snapshot_once(site):
    nodes = started_cluster(site)
    for rate_mbit in rates_of(site, 20):
        for same_data in (True, False):
            send_snapshot(nodes, rate_mbit, same_data)


# --- long publishes ---


def send_long_publish(nodes, rate_mbit, size, at_leader):
    leader = await_leader(*nodes)
    follower, writer = (x for x in nodes if x is not leader)
    origin = leader if at_leader else follower
    necessary = {(leader, follower): size, (leader, writer): size} | ({} if at_leader else {(follower, leader): size})
    what = f"a publish of {size // 10**6} MB at {'the leader' if at_leader else 'a follower'}"
    name = f"long-{rate_mbit}-{size}-{origin.name}"
    content = content_of(name, size)
    with slow(nodes, rate_mbit), Transfer(what, nodes, rate_mbit, necessary, writer) as x:
        # It may need longer than a node waits for a write. The outcome is then open, but the same everywhere.
        status, text = origin.try_to_publish(name, content)
        check(status in (200, 503), f"{what}: {status} {text}")
        x.what += f" (status {status})"
        x.await_empty_links(origin)
    found = {node.outcome(name, content) for node in nodes}
    check(found == {"intact"} or (status, found) == (503, {404}), f"{x.what}: the nodes have {found}")


def test_slow_link_carries_a_long_publish_once(site):
    nodes = started_cluster(site)
    for rate_mbit in rates_of(site, 20):
        for size in [LONG_BYTES, LONGEST_BYTES] if rate_mbit >= LONGEST_FROM_MBIT else [LONG_BYTES]:
            for at_leader in (True, False):
                send_long_publish(nodes, rate_mbit, size, at_leader)


# --- the history ---


def copy_history(nodes, rate_mbit):
    leader = await_leader(*nodes)
    other, new = (x for x in nodes if x is not leader)
    count = shorten_logs(nodes, lambda x: leader.publish("app", content_of(f"app-{x}", VERSION_BYTES)))
    new.stop()
    size = (count + 1) * VERSION_BYTES + stored_bytes(leader)
    # Heartbeats wait behind whatever fills this long queue.
    with (slow(nodes, rate_mbit, burst="32kb", latency="400ms"),
          Transfer("the history", nodes, rate_mbit, {(leader, new): size, (other, new): size}, leader) as x):
        new.launch(same_data=False)
        new.await_port()
        x.wait_for(lambda: (new.is_ready(), new.store()["votesHere"], [y["votes"] for y in leader.store()["members"]]),
                   lambda y: y == (True, True, [True] * len(nodes)), f"{new.name} has replaced its predecessor")
        other.kill()
        check(not new.has_logged("history-copied"), "the history was complete before a node went down")
        x.wait_for(lambda: new.has_logged("history-copied"), bool, f"{new.name} has the history")
        x.await_empty_links(leader)
    page = new.get("/nacos/v3/admin/cs/history/list", dataId="app", groupName=GROUP, pageNo=1, pageSize=1)
    check_equal(page["data"]["totalCount"], count, f"changes at {new.name}")


def test_slow_link_carries_the_history_without_an_election(site):
    copy_history(started_cluster(site), 4)


# --- ephemeral instances ---


def register_in_all_services(sdk, count):
    """A batch replaces the client's earlier instances of its service."""
    for service in (f"shop-{x}" for x in range(SERVICES)):
        metadata = ({"text": content_of(f"{service}-{x}", METADATA_BYTES)} for x in range(count))
        instances = [{"ip": "10.0.0.1", "port": port, "metadata": x} for port, x in enumerate(metadata, 1)]
        sdk.call("BatchInstanceRequest", {"serviceName": service, "type": "batchRegisterInstance",
                                          "instances": instances})


def instances_at(node):
    status, text = node.request("GET", "/nacos/v1/ns/operator/metrics", onlyStatus="false")
    return json.loads(text)["instanceCount"] if status == 200 else status


def await_instances(transfer, count):
    def pending():
        return sum(y["pendingTasks"] + y["differingBuckets"] for x in transfer.nodes for y in peers_of(x).values())

    for node in transfer.nodes:
        transfer.wait_for(lambda: instances_at(node), lambda x: x == count, f"{node.name} has {count} instances")
    transfer.wait_for(pending, lambda x: x == 0, "the nodes have nothing left to send")
    for node in transfer.nodes:
        transfer.await_empty_links(node)


def send_instances(nodes, rate_mbit):
    """The leader owns them, so they share the link with its heartbeats."""
    leader = await_leader(*nodes)
    other, late = (x for x in nodes if x is not leader)
    count = SERVICES * INSTANCES_EACH
    size = count * INSTANCE_BYTES
    with contextlib.closing(NamingSdk(leader)) as sdk, slow(nodes, rate_mbit):
        burst = {(leader, other): size, (leader, late): size}
        with Transfer("a burst of registrations", nodes, rate_mbit, burst, other) as x:
            register_in_all_services(sdk, INSTANCES_EACH)
            await_instances(x, count)
        late.stop()
        load = {(leader, late): size, (other, late): size}
        with Transfer("the instances for a starting node", nodes, rate_mbit, load, other) as x:
            late.launch()
            late.await_port()
            x.wait_for(late.is_ready, bool, f"{late.name} is ready")
            await_instances(x, count)
        register_in_all_services(sdk, 0)
        await_instances(x, 0)


def test_slow_link_carries_ephemeral_instances_once(site):
    nodes = started_cluster(site)
    for rate_mbit in rates_of(site, 6):
        send_instances(nodes, rate_mbit)
