"""Compares the CPU time and the context switches per request of two builds of nacre.

Both run on the first core, and the load generator on the last one. Short rounds of both alternate,
so that other programs on this machine disturb both.
"""

import argparse
import os
import statistics
import time
from collections.abc import Callable
from contextlib import ExitStack
from functools import partial
from itertools import count, cycle

from bench.grpc_load import Client, load, query, registration, registrations, subscription
from bench.http_load import CONNECTIONS, Fleet, HttpLoad, check_lists
from bench.pages import Pages
from bench.server import ROOT, Cost, Server, running, stop_on_signals
from tests.harness.grpc_wire import payload
from tests.harness.program import raise_file_limit

Loads = dict[str, Callable[[], int]]  # by case. Each returns the number of responses
PUSHED_SERVICES = 10
MERGE_WINDOW_S = 0.5


def http_loads(server: Server, fleet: Fleet, seconds: int) -> Loads:
    loads = {case: HttpLoad(server, case, fleet) for case in ("register", "beat", "query")}
    loads["register"].run_all()
    return {case: partial(load.run, seconds) for case, load in loads.items()}


def providers_of(server: Server, fleet: Fleet) -> list[Client]:
    """Registers all instances over gRPC. The first instance of each client has the client's number."""
    clients = [Client(server.port + 1000) for _ in range(CONNECTIONS)]
    load(server, clients, [registrations(fleet, i, CONNECTIONS) for i in range(CONNECTIONS)], seconds=600)
    return clients


def grpc_loads(server: Server, fleet: Fleet, seconds: int) -> Loads:
    run = partial(load, server, providers_of(server, fleet), seconds=seconds)
    changes = [cycle(registrations(fleet, i, CONNECTIONS, (3, 2))) for i in range(CONNECTIONS)]
    queries = [cycle([query(fleet, i) for i in range(fleet.services)])] * CONNECTIONS
    checks = [cycle([payload("HealthCheckRequest", {})])] * CONNECTIONS
    return {"register": partial(run, changes), "query": partial(run, queries),
            "query x4": partial(run, queries, in_progress=4), "health": partial(run, checks)}


def push_loads(server: Server, fleet: Fleet, seconds: int) -> Loads:
    """There are as many subscribers as services. Each of them subscribes to one of a few services."""
    providers = providers_of(server, fleet)
    subscribers = [Client(server.port + 1000) for _ in range(fleet.services)]
    for i, client in enumerate(subscribers):
        client.send([subscription(fleet, i % PUSHED_SERVICES)])
        client.acknowledge(client.finish())
    weights = count(1000)

    def push() -> int:
        changes = int(seconds / MERGE_WINDOW_S)
        for _ in range(changes):
            weight = next(weights)
            load(server, providers, [iter([registration(fleet, i, weight)]) for i in range(PUSHED_SERVICES)], 600)
            for client in subscribers:
                client.await_push(b'"weight":%d' % weight)
            time.sleep(MERGE_WINDOW_S)
        return changes * len(subscribers)

    push()  # also receives the pushes that follow the subscriptions
    return {"list": push}


PARTS = {"http": http_loads, "grpc": grpc_loads, "push": push_loads}


def compare(part: str, programs: dict[str, str], others: list[Server], fleet: Fleet,
            options: argparse.Namespace) -> None:
    with ExitStack() as nodes:
        servers = [nodes.enter_context(running(path, name)) for name, path in programs.items()]
        servers += others
        loads = [PARTS[part](server, fleet, options.seconds) for server in servers]
        nodes.enter_context(Pages(servers[0], [({}, "public")] * options.pages))
        costs: dict[str, list[list[Cost]]] = {case: [[] for _ in servers] for case in loads[0]}
        for _ in range(options.rounds):
            for case, of_case in costs.items():
                for server, run, of_server in zip(servers, loads, of_case):
                    of_server.append(server.cost_of(run[case]))
        for server in servers:
            check_lists(server, fleet)
    for case, of_case in costs.items():
        for server, of_server in zip(servers, of_case):
            show(f"{part} {case}", server.name, of_server, of_case[0])


def show(case: str, name: str, costs: list[Cost], first: list[Cost]) -> None:
    """Prints a row. Ratios are those of neighbouring rounds."""
    cpu_us, waits, interruptions, rate = map(statistics.median, zip(*costs))
    ratios = sorted(x.cpu_us / y.cpu_us for x, y in zip(first, costs))
    ratio = f"{statistics.median(ratios):.3f} ({ratios[0]:.2f} to {ratios[-1]:.2f})"
    print(f"{case:14} {name:8} {cpu_us:8.2f} {waits:8.3f} {interruptions:8.3f} {rate:10,.0f}"
          f"  {'' if costs is first else ratio}", flush=True)


def running_server(text: str) -> Server:
    name, port, pid = text.split(":")
    return Server(name, int(pid), int(port))


def main() -> None:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("parts", nargs="*", metavar="part", help="http, grpc or push (default: all)")
    parser.add_argument("--nacre", default=os.environ.get("NACRE", ROOT / "build/release/nacre"),
                        help="the program (default: $NACRE, or the release build)")
    parser.add_argument("--before", default=os.environ.get("BEFORE"),
                        help="another build to compare with (default: $BEFORE)")
    parser.add_argument("--server", action="append", default=[], type=running_server,
                        metavar="NAME:PORT:PID", help="a running registry to compare with")
    parser.add_argument("--rounds", type=int, default=9, help="per case and server (default: 9)")
    parser.add_argument("--seconds", type=int, default=1, help="of each round (default: 1)")
    parser.add_argument("--pages", type=int, default=0, metavar="COUNT",
                        help="open pages of the web console that follow the first program")
    parser.add_argument("--services", type=int, default=1_000,
                        help="each has ten instances (default: 1000)")
    options = parser.parse_args()
    if unknown := set(options.parts) - set(PARTS):
        parser.error(f"no such part: {', '.join(unknown)}")
    stop_on_signals()
    raise_file_limit()
    programs = {"nacre": options.nacre} | ({"before": options.before} if options.before else {})
    print(f"{'per request:':23} {'CPU µs':>8} {'waits':>8} {'interr.':>8} {'per second':>10}"
          "  CPU time of nacre / this server")
    for part in options.parts or PARTS:
        compare(part, programs, options.server, Fleet(options.services, 10 * options.services),
                options)


if __name__ == "__main__":
    main()
