"""Providers and consumers arrive at a large service of one node, either mixed or the providers first.

Two thirds of the instances are there before. There are half as many consumers as new providers.
"""

import argparse
import time
from typing import Any

from bench.go_clients import LARGE, Client, Clients
from bench.http_load import Fleet
from bench.rounds import Figures, add_rounds, compare_builds
from bench.server import running
from tests.harness import program

# Each subscriber gets a push after the merge window.
AFTERMATH_S = 1


def provider(number: int) -> Client:
    return {"provides": LARGE, "ip": Fleet.ip(number)}


def arrive(run: Any, binary: str, is_mixed: bool) -> tuple[float, int]:
    """Returns the CPU time of the node in ms, and the calls that failed or were slow."""
    size = run.options.instances
    providers = [provider(x) for x in range(size - size // 3, size)]
    list_size = size if run.options.asks == "subscribe" else size - len(providers)
    consumers = [{"needs": LARGE, "asks": run.options.asks, "listSize": list_size}] * (len(providers) // 2)
    mixed = [x for i, consumer in enumerate(consumers) for x in (providers[2 * i], consumer, providers[2 * i + 1])]
    with running(binary) as node:
        clients = Clients(run)
        clients.settle([provider(x) for x in range(size - size // 3)], [node])
        clients.add(mixed + providers[2 * len(consumers):] if is_mixed else providers + consumers)
        before_ns = node.cpu_ns()
        clients.join([node], spreadMs=run.options.spread_ms)
        report = clients.await_full_lists()
        time.sleep(AFTERMATH_S)
        cpu_ms = (node.cpu_ns() - before_ns) / 1e6
        clients.close()
    return cpu_ms, report["failedCalls"] + report["slowCalls"]


def measure_build(run: Any, binary: str) -> Figures:
    (ordered_ms, _), (mixed_ms, bad_calls) = (arrive(run, binary, x) for x in (False, True))
    return {"providers first: CPU ms": ordered_ms, "mixed: CPU ms": mixed_ms,
            "mixed against providers first": mixed_ms / ordered_ms, "mixed: calls that failed or took over 3 s": bad_calls}


def add_options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--asks", choices=["subscribe", "grpc", "http"], default="subscribe",
                        help="consumers subscribe (the default), or send one query over gRPC or HTTP")
    add_rounds(parser, ("instances", 3_000, "instances at the end"), ("spread-ms", 3_000, "time within which all arrive"))


if __name__ == "__main__":
    program.main(lambda run: compare_builds(run, measure_build), __doc__, add_options)
