"""Measures nacre and a real Nacos in one run: start, memory, and CPU time per request.

standalone  one node without authentication on the first core. The load comes from the last one
cluster     three nodes with authentication. They share all cores with the load
"""

import argparse
import os
import statistics
import time
from typing import Any

from bench.beside_nacos_cluster import cluster_of_nacos, cluster_of_nacre
from bench.compare import PARTS, Loads
from bench.http_load import Fleet, check_lists
from bench.server import CORES, Server, running
from tests.harness import program
from tests.harness.peers import nacos, nacos_server

# The options of Nacos' start script for a standalone server. The last one undoes that of the tests,
# which start faster and run slower.
JVM = ["-Xms512m", "-Xmx512m", "-Xmn256m", "-XX:TieredStopAtLevel=4"]


def start_nacos(run: Any) -> tuple[Server, nacos_server.Nacos]:
    java, *arguments = nacos.command_of(run.options)
    properties = nacos_server.auth_properties(False)
    peer = nacos_server.Nacos(run, "nacos", [java, *JVM, *arguments], None, properties)
    os.sched_setaffinity(0, {CORES[0]})  # the server inherits it
    began = time.monotonic()
    peer.launch()
    os.sched_setaffinity(0, {CORES[-1]})
    peer.await_ready()
    return Server("Nacos", peer.process.pid, peer.port, 1e3 * (time.monotonic() - began)), peer


def show(what: str, values: list[float], digits: int = 0) -> None:
    ours, theirs = values
    print(f"{what:42} {ours:10,.{digits}f} {theirs:10,.{digits}f} " + (f"{theirs / ours:8.1f}" if ours else ""))


def show_costs(part: str, servers: list[Server], loads: list[Loads], rounds: int) -> None:
    """The JVM compiles during the first half of the rounds, so only the second half counts."""
    for case in loads[0]:
        costs = [[server.cost_of(x[case]).cpu_us for server, x in zip(servers, loads)] for _ in range(2 * rounds)]
        show(f"CPU µs: {part} {case}", [statistics.median(x) for x in zip(*costs[rounds:])], 1)


def compare_standalone(run: Any) -> None:
    options = run.options
    fleet = Fleet(options.services, 10 * options.services)
    with running(run.nacre) as ours:
        theirs, peer = start_nacos(run)
        servers = [ours, theirs]
        show("ms until ready", [x.ready_ms for x in servers])
        show("MB resident, idle", [x.memory() / 1e6 for x in servers])
        loads = [PARTS["grpc"](x, fleet, options.seconds) for x in servers]
        for server in servers:
            check_lists(server, fleet)
        show(f"MB resident, {fleet.instances:,} instances", [x.memory() / 1e6 for x in servers])
        show_costs("grpc", servers, loads, options.rounds)
        peer.kill()
    os.sched_setaffinity(0, CORES)


def measure(run: Any) -> None:
    print(f"{'':42} {'nacre':>10} {'Nacos':>10} {'ratio':>8}")
    if run.options.only != "cluster":
        compare_standalone(run)
    if run.options.only != "standalone":
        ours, theirs = cluster_of_nacre(run), cluster_of_nacos(run)
        for what, figure in ours.items():
            show(what, [figure, theirs[what]], 1)


def add_options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--rounds", type=int, default=10, help="that count, per case and server (default: 10)")
    parser.add_argument("--seconds", type=int, default=1, help="of each round (default: 1)")
    parser.add_argument("--services", type=int, default=1_000, help="each has ten instances (default: 1000)")
    parser.add_argument("--providers", type=int, default=300, help="of the cluster's large service (default: 300)")
    parser.add_argument("--only", choices=["standalone", "cluster"], help="one part (default: both)")
    parser.set_defaults(nacos=None, nacos_command=None)


if __name__ == "__main__":
    program.main(measure, __doc__, add_options, nacos.install)
