"""Costs that can grow with the data of a node: a publish with a full history, and a search by name."""

import argparse
import http.client
import json
import time
from typing import Any

from bench.go_clients import Clients
from bench.rounds import Figures, add_rounds, compare_builds
from bench.server import Server, running
from tests.harness import program
from tests.harness.checks import check_equal

WRITERS = 32
KEPT_VERSIONS = 100  # the default limit of the history
SEARCHES = 50


def publish_costs(run: Any, binary: str) -> Figures:
    with running(binary) as node:
        writers = Clients(run)
        writers.settle([{}] * WRITERS, [node])
        writers.ask("publish", rounds=10)
        first_us = node.cost_of(lambda: writers.ask("publish", rounds=KEPT_VERSIONS - 10)).cpu_us
        writers.ask("publish", rounds=10)
        later_us = node.cost_of(lambda: writers.ask("publish", rounds=KEPT_VERSIONS - 10)).cpu_us
        writers.close()
    return {"publish, first versions: CPU µs": first_us, "publish, full history: CPU µs": later_us,
            "full history against first versions": later_us / first_us}


def search_cost_us(node: Server) -> float:
    connection = http.client.HTTPConnection("127.0.0.1", node.port)

    def search() -> int:
        for _ in range(SEARCHES):
            connection.request("GET", "/nacos/v1/cs/configs?search=blur&dataId=*-000007-*&group=&pageNo=1&pageSize=10")
            check_equal(json.load(connection.getresponse())["totalCount"], 1, "configurations that were found")
        return SEARCHES

    time.sleep(1)  # the node may be writing a snapshot
    return node.cost_of(search).cpu_us


def search_costs(run: Any, binary: str) -> Figures:
    step, costs = run.options.configs // 10, []
    with running(binary) as node:
        writers = Clients(run)
        writers.settle([{}] * WRITERS, [node])
        for count in (step, 9 * step):
            writers.ask("create", rounds=count // WRITERS)
            costs.append(search_cost_us(node))
        writers.close()
    return {f"search in {step:,}: CPU µs": costs[0], f"search in {10 * step:,}: CPU µs": costs[1],
            "ten times the configurations": costs[1] / costs[0]}


def add_options(parser: argparse.ArgumentParser) -> None:
    add_rounds(parser, ("configs", 100_000, "configurations at the end"))


if __name__ == "__main__":
    program.main(lambda run: compare_builds(run, lambda *x: publish_costs(*x) | search_costs(*x)), __doc__, add_options)
