"""What an arrival, a health check and a push cost a server whose clients use grpc-go.

A client that arrives connects, registers, subscribes to a service of ten instances, and listens to a configuration.
By default, grpc-go follows each message that it receives with a PING, which measures the bandwidth.
"""

import argparse
import shutil
import subprocess
import time
from collections.abc import Sequence
from contextlib import ExitStack
from functools import partial
from pathlib import Path
from typing import Any

from bench.compare import running_server, show
from bench.rounds import add_rounds
from bench.server import ROOT, Cost, Server, running
from tests.harness import program
from tests.harness.checks import check
from tests.harness.downloads import fetch, installed
from tests.harness.processes import PROCESSES

SOURCES = [ROOT / "bench/grpc_go_clients" / x for x in ("go.mod", "clients.go")]
# The loads of a round. The first one connects new clients.
LOADS = ["arrival", *["health", "push"] * 3]
# Lets the servers remove the clients of the previous round.
DEPARTURE_S = 3


def install(options: argparse.Namespace) -> None:
    def build(folder: Path) -> None:
        for path in SOURCES:
            shutil.copy(path, folder)
        fetch(["go", "build", "-mod=mod", "-buildvcs=false", "-o", "clients", "."], folder)

    program.require("go")
    path = installed(options.downloads / "grpc-go-clients", SOURCES, build) / "clients"
    options.command = [path, f"-clients={options.clients}", f"-fixed-windows={options.fixed_windows}"]


def start_clients(command: Sequence[str | Path], server: Server) -> Any:
    return PROCESSES.start([*command, f"-address=127.0.0.1:{server.port + 1000}"],
                           stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)


def play(clients: Any, load: str) -> int:
    print(load, file=clients.stdin, flush=True)
    answer = clients.stdout.readline()
    check(answer, "the load generator has exited")
    return int(answer)


def compare(run: Any) -> None:
    options = run.options
    with ExitStack() as nodes:
        servers = [nodes.enter_context(running(str(path), name))
                   for name in ("nacre", "before") if (path := getattr(options, name))] + options.server
        costs: dict[str, list[list[Cost]]] = {load: [[] for _ in servers] for load in LOADS}
        for _ in range(options.rounds):
            crowds = [start_clients(options.command, x) for x in servers]
            for load in LOADS:
                for server, clients, of_server in zip(servers, crowds, costs[load]):
                    of_server.append(server.cost_of(partial(play, clients, load)))
            for clients in crowds:
                PROCESSES.end(clients)
            time.sleep(DEPARTURE_S)
    print(f"{'per client:':23} {'CPU µs':>8} {'waits':>8} {'interr.':>8} {'per second':>10}"
          "  CPU time of nacre / this server")
    for load, of_load in costs.items():
        for server, of_server in zip(servers, of_load):
            show(load, server.name, of_server, of_load[0])


def add_options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--server", action="append", default=[], type=running_server, metavar="NAME:PORT:PID",
                        help="a running registry to compare with")
    parser.add_argument("--fixed-windows", action="store_true",
                        help="use the windows of the Go SDK, with which grpc-go sends no such PINGs")
    add_rounds(parser, ("clients", 2_000, "clients of each server, at least 200"))


if __name__ == "__main__":
    program.main(compare, __doc__, add_options, install, own_network=lambda options: not options.server)
