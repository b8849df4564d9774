"""Compares very large nodes with small ones. Each service has ten instances with shared metadata.

alone    ten million instances: memory, CPU time per request, and latency during 1,000 changes per second
cluster  two million on each of three nodes, with the same changes
"""

import argparse
import os
import statistics
import time
from functools import partial
from typing import Any

from bench.figures import instances_of, query_under_load, say
from bench.http_load import Fleet, HttpLoad
from bench.replication import Group, start_nacre
from bench.server import Server, running
from tests.harness import program
from tests.harness.checks import eventually
from tests.harness.processes import PROCESSES

LIMITS = ["nacre.limits.instances=20000000", "nacre.limits.services=2000000", "nacre.limits.memory-bytes=16000000000"]
METADATA = {"version": "1.0.0", "preserved.heart.beat.timeout": "3600000", "preserved.ip.delete.timeout": "3600000"}


def fleet_of(instances: int) -> Fleet:
    return Fleet(instances // 10, instances, METADATA)


def fill(servers: list[Server], fleet: Fleet) -> None:
    empty, began = servers[0].memory(), time.monotonic()
    query_under_load("the fill", servers[0], fleet, HttpLoad(servers[0], "fill", fleet).run_all, every_ms=20)
    for x in servers:
        eventually(lambda: instances_of(x.port) == fleet.instances, 300, "all instances")
    seconds = time.monotonic() - began
    time.sleep(3)  # until the allocator has returned unused memory
    say(f"{fleet.instances:,} instances", seconds=seconds, bytes=(servers[0].memory() - empty) / fleet.instances)


def change(servers: list[Server], fleet: Fleet, seconds: int) -> None:
    """Each of ten connections pauses for 10 ms after a change."""
    load = HttpLoad(servers[0], "register", fleet)
    load.answers = first = fleet.instances  # the second pass has another weight
    cpu = sum(x.cpu_ns() for x in servers)
    query_under_load("changes", servers[-1], fleet, partial(load.run, seconds, connections=10, pause_ms=10))
    say("changes", per_second=(load.answers - first) / seconds, cores=(sum(x.cpu_ns() for x in servers) - cpu) / 1e9 / seconds)


def compare(case: str, nodes: list[tuple[Server, Fleet]], rounds: int) -> None:
    """The rounds alternate, so that other load on the machine disturbs both."""
    loads = [HttpLoad(server, case, fleet) for server, fleet in nodes]
    costs = [[x.server.cost_of(partial(x.run, 2)).cpu_us for x in loads] for _ in range(rounds)]
    say(case, small_cpu_us=statistics.median(x for x, _ in costs), large_cpu_us=statistics.median(y for _, y in costs),
        ratio=statistics.median(y / x for x, y in costs))


def alone(run: Any) -> None:
    options = run.options
    with running(run.nacre, settings=LIMITS) as small, running(run.nacre, settings=LIMITS) as large:
        nodes = [(small, fleet_of(options.instances // 100)), (large, fleet_of(options.instances))]
        for server, fleet in nodes:
            fill([server], fleet)
            HttpLoad(server, "query", Fleet(fleet.services, fleet.services)).run_all()
            say("after all queries", mb=server.memory() / 1e6)
            change([server], fleet, options.seconds)
        for case in "beat", "query":
            compare(case, nodes, options.rounds)


def cluster(run: Any) -> None:
    for instances in run.options.instances // 100, run.options.instances // 5:
        group = Group("nacre", partial(start_nacre, run, os.path.abspath(run.nacre), 3, LIMITS))
        fill(group.servers, fleet_of(instances))
        change(group.servers, fleet_of(instances), run.options.seconds)
        for node in group.nodes:
            PROCESSES.end(node.process)


PARTS = {"alone": alone, "cluster": cluster}


def add_options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--only", choices=PARTS, help="one part (default: both)")
    parser.add_argument("--instances", type=int, default=10_000_000,
                        help="of the large node. A cluster gets a fifth, and small nodes a hundredth (default: 10000000)")
    parser.add_argument("--seconds", type=int, default=30, help="of the changes (default: 30)")
    parser.add_argument("--rounds", type=int, default=5, help="of heartbeats and of queries (default: 5)")


def measure(run: Any) -> None:
    for name, part in PARTS.items():
        if run.options.only in (None, name):
            print(name)
            part(run)


if __name__ == "__main__":
    program.main(measure, __doc__, add_options)
