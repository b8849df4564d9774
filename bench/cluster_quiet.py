"""A cluster without load: what it costs, and how long a write waits after the leader has failed."""

import argparse
import signal
import time
from collections.abc import Callable

from bench.cluster_bulk import PER_SERVICE
from bench.cluster_nodes import Cluster
from bench.http_load import Fleet, HttpLoad
from tests.harness.checks import eventually
from tests.harness.nodes import Node

SETTLING_S = 12  # two comparisons of the records, and the time in which jemalloc returns memory


def at_rest(nodes: Cluster, seconds: int, what: str) -> dict[str, float]:
    def wakeups() -> int:
        return sum(x.context_switches()[0] for x in nodes.servers())

    time.sleep(min(SETTLING_S, seconds))
    woken, cpu_us = wakeups(), nodes.cpu_us()
    time.sleep(seconds)
    return {f"{what}, millicores": (nodes.cpu_us() - cpu_us) / seconds / 1e3,
            f"{what}, wakeups per second": (wakeups() - woken) / seconds}


def rest(nodes: Cluster, options: argparse.Namespace) -> dict[str, float]:
    figures = at_rest(nodes, options.seconds, "at rest and empty")
    fleet = Fleet(options.instances // PER_SERVICE, options.instances)
    HttpLoad(nodes.servers()[0], "register", fleet).run_all()
    nodes.await_list(fleet.service(fleet.services - 1), PER_SERVICE)
    return figures | at_rest(nodes, options.seconds, "at rest with instances")


def write_ms_after(nodes: Cluster, failure: Callable[[Node], None]) -> tuple[Node, float]:
    """Returns the former leader, and how long a publish at another node has taken."""

    def leaders() -> list[Node]:
        return [x for x in nodes.nodes if x.get("/nacre/admin/store").get("role") == "leader"]

    eventually(lambda: len(leaders()) == 1, 10, "there is one leader")
    (leader,) = leaders()
    other = next(x for x in nodes.nodes if x is not leader)
    other.publish("failover", "before")
    time.sleep(2)
    began = time.monotonic()
    failure(leader)
    other.publish("failover", "after")
    return leader, 1e3 * (time.monotonic() - began)


def failover(nodes: Cluster, _: argparse.Namespace) -> dict[str, float]:
    frozen, after_silence = write_ms_after(nodes, lambda x: x.process.send_signal(signal.SIGSTOP))
    frozen.process.send_signal(signal.SIGCONT)
    time.sleep(3)  # it refuses writes for a while if it has noticed the pause
    after_kill = write_ms_after(nodes, Node.kill)[1]
    return {"a write after the leader was killed, ms": after_kill, "a write after it froze, ms": after_silence}
