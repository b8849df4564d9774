"""Measures the CPU time of all nodes together for a replicated change.

publish  a configuration of 200 bytes, with 32 writers, alone and on three nodes, beside a put in etcd
sparse   a registration over gRPC on three nodes, at 500 per second
"""

import argparse
import os
import re
import statistics
import subprocess
import time
from collections.abc import Callable, Sequence
from functools import partial
from typing import Any

from bench.grpc_load import Client, registration
from bench.http_load import Fleet
from bench.server import ROOT, SETTINGS, Server, on_first_core
from tests.harness import program
from tests.harness.nodes import Node, cluster, start_all
from tests.harness.peers import etcd
from tests.harness.processes import PROCESSES

WRITERS = 32
PER_SECOND = 500
FLEET = Fleet(100, 1_000)


class Group:
    """The nodes of one cluster, all on the first core, and the number of changes that they got."""

    def __init__(self, name: str, start: Callable[[], list[Any]]) -> None:
        with on_first_core():
            self.name, self.nodes, self.changes = name, start(), 0
        self.servers = [Server(name, x.process.pid, x.port) for x in self.nodes]
        self.clients: list[Client] = []

    def cost_of(self, load: Callable[["Group"], None]) -> tuple[float, float, float]:
        """Returns CPU µs and voluntary context switches per change, and changes per second."""

        def totals() -> tuple[float, ...]:
            return (sum(x.cpu_ns() for x in self.servers) / 1e3, sum(x.context_switches()[0] for x in self.servers),
                    self.changes, time.monotonic())

        before = totals()
        load(self)
        cpu_us, waits, changes, seconds = (x - y for x, y in zip(totals(), before))
        return cpu_us / changes, waits / changes, changes / seconds


def start_nacre(run: Any, binary: str, count: int, settings: Sequence[str] = ()) -> list[Node]:
    folder, logs = run.new_folder("nodes"), [run.log("node") for _ in range(count)]
    nodes = cluster(binary, folder, logs) if count > 1 else [Node(binary, folder, logs[0])]
    start_all(nodes, settings=[*SETTINGS, *settings])
    return list(nodes)


def nacre_groups(run: Any, count: int) -> list[Group]:
    programs = {"nacre": run.nacre, "before": run.options.before}
    return [Group(name, partial(start_nacre, run, os.path.abspath(x), count)) for name, x in programs.items() if x]


def write(seconds: int, group: Group) -> None:
    """The writers are spread over the nodes."""
    count = len(group.servers)
    writers = [subprocess.Popen(["wrk", "-t1", f"-c{(WRITERS + n) // count}", f"-d{seconds}", "--timeout", "30", "-s",
                                 ROOT / "bench/replication.lua", f"http://127.0.0.1:{x.port}", "--", group.name,
                                 str(group.changes * count + n * 10**9 + n * 333)], stdout=subprocess.PIPE, text=True)
               for n, x in enumerate(group.servers)]
    for output in [x.communicate()[0] for x in writers]:
        if not (found := re.search(r"answers=(\d+) errors=0\n", output)):
            raise SystemExit(f"{group.name}: errors:\n{output}")
        group.changes += int(found[1])
    time.sleep(0.5)  # work that follows the answers counts too


def register(seconds: int, group: Group) -> None:
    """Each pass over the instances has another weight, so that each registration is a change."""
    if not group.clients:
        group.clients = [Client(group.servers[n % 3].port + 1000) for n in range(FLEET.instances // FLEET.services)]
    began = time.monotonic()
    for n in range(seconds * PER_SECOND):
        time.sleep(max(0, began + n / PER_SECOND - time.monotonic()))
        weight, number = divmod(group.changes, FLEET.instances)
        copy, service = number % len(group.clients), number // len(group.clients)
        group.clients[copy].send([registration(FLEET, copy * FLEET.services + service, 1 + weight)])
        if b'"resultCode":200' not in (answer := group.clients[copy].finish()):
            raise SystemExit(f"{group.name}: a registration failed: {answer!r}")
        group.changes += 1


def compare(what: str, groups: list[Group], load: Callable[[Group], None], rounds: int) -> None:
    """The rounds alternate, so that other load on the machine disturbs all. The first one doesn't count."""
    costs = [[x.cost_of(load) for x in groups] for _ in range(1 + rounds)][1:]
    for n, group in enumerate(groups):
        cpu_us, waits, per_second = map(statistics.median, zip(*(x[n] for x in costs)))
        ratio = statistics.median(x[0][0] / x[n][0] for x in costs)
        print(f"{what:22} {group.name:7} {cpu_us:8.1f} {waits:7.2f} {per_second:11,.0f} {ratio:13.2f}")
        for node in group.nodes:
            PROCESSES.end(node.process)


def measure(run: Any) -> None:
    options = run.options
    print(f"{'':30} {'CPU µs':>8} {'waits':>7} {'per second':>11} {'nacre / this':>13}")
    if options.only != "sparse":
        for count in (1, 3):
            groups = [*nacre_groups(run, count), Group("etcd", partial(etcd.start, run, count))]
            compare("publish, " + ("alone" if count == 1 else "three nodes"), groups, partial(write, options.seconds), options.rounds)
    if options.only != "publish":
        compare("sparse registration", nacre_groups(run, 3), partial(register, options.seconds), options.rounds)


def add_options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--only", choices=("publish", "sparse"), help="one part (default: both)")
    parser.add_argument("--before", default=os.environ.get("BEFORE"), help="another build (default: $BEFORE)")
    parser.add_argument("--rounds", type=int, default=5, help="that count (default: 5)")
    parser.add_argument("--seconds", type=int, default=3, help="of each round (default: 3)")


if __name__ == "__main__":
    program.main(measure, __doc__, add_options)
