"""Measures three nodes. CPU time is that of all nodes together, and each round has new nodes.

rest      no requests, without data and with instances
failover  a write after the leader has frozen, and after it was killed. Not for other registries
bulk      registrations over HTTP, heartbeats, registrations over gRPC, and a restart
site      gRPC clients that provide one service and subscribe to ten, at rest and during a deployment
return    the clients of a killed node register again, in ten services or in one
"""

import argparse
import asyncio
from collections.abc import Callable
from contextlib import closing
from typing import Any

from bench.cluster_bulk import bulk
from bench.cluster_clients import return_after_kill, site
from bench.cluster_nodes import Cluster, OtherCluster
from bench.cluster_quiet import failover, rest
from bench.http_load import Fleet
from bench.rounds import Figures, add_rounds, report
from tests.harness import program

Load = Callable[[Cluster, argparse.Namespace], Figures]
LOADS: list[tuple[str, Load]] = [
    ("rest", rest),
    ("failover", failover),
    ("bulk", bulk),
    ("site", lambda nodes, options: asyncio.run(site(nodes, options))),
    ("return", lambda nodes, options: asyncio.run(return_after_kill(nodes, Fleet(10, options.returning)))),
    ("return", lambda nodes, options: asyncio.run(return_after_kill(nodes, Fleet(1, options.returning)))),
]


def run_load(run: Any, load: Load, server: str) -> Figures:
    kind = OtherCluster if server == "other" else Cluster
    with closing(kind(run, str(getattr(run.options, server)))) as nodes:
        figures = load(nodes, run.options)
    run.close_logs(run.logs)
    return figures


def measure(run: Any) -> None:
    """The servers alternate, so that other load on the machine disturbs all."""
    options = run.options
    servers = [x for x in ("nacre", "before", "other") if getattr(options, x)]
    loads = [x for name, x in LOADS if options.only in (None, name) and not (options.other and x is failover)]
    rounds: dict[str, list[Figures]] = {x: [{} for _ in range(options.rounds)] for x in servers}
    for number in range(options.rounds):
        for load in loads:
            for server in servers:
                rounds[server][number] |= run_load(run, load, server)
    report(rounds)


def add_options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--only", choices=dict(LOADS), help="one part (default: all)")
    parser.add_argument("--other", type=program.absolute, metavar="SCRIPT", help="starts a node of another registry")
    add_rounds(parser,
               ("seconds", 20, "length of a rest or deployment"),
               ("instances", 100_000, "instances that are registered over HTTP"),
               ("grpc-services", 1_000, "services of the gRPC load"),
               ("clients", 3_000, "clients of the site"),
               ("returning", 10_000, "clients of the killed node"))


if __name__ == "__main__":
    program.main(measure, __doc__, add_options)
