"""Loads for a cluster from few connections, as fast as its first node responds."""

import argparse
import statistics
import time
from collections.abc import Callable

from bench import grpc_load
from bench.cluster_nodes import Cluster
from bench.http_load import METADATA, Fleet, HttpLoad

CONNECTIONS = 32
IN_PROGRESS = 4  # requests per connection
PER_SERVICE = 10  # instances that are registered over HTTP
AFTER_STEP_S = 1 / 3  # so that the three steps of the gRPC load include as much rest as other loads


def cpu_us_of(nodes: Cluster, load: Callable[[], object], after_s: float = 1) -> float:
    before = nodes.cpu_us()
    load()
    time.sleep(after_s)  # replication counts too
    return nodes.cpu_us() - before


def spread_ms(nodes: Cluster, service: str) -> float:
    """The time from a registration until all nodes list it."""
    began = time.monotonic()
    nodes.nodes[0].send_form("POST", "/nacos/v1/ns/instance", serviceName=service, ip=Fleet.ip(0), port=80)
    nodes.await_list(service, 1, pause_s=0)
    return 1e3 * (time.monotonic() - began)


def grpc_figures(nodes: Cluster, services: int) -> dict[str, float]:
    """Each connection registers in all services, changes a quarter of its instances, and closes."""
    server = nodes.servers()[0]
    clients = [grpc_load.Client(server.port + 1000, Fleet.ip(n)) for n in range(CONNECTIONS)]
    names = [f"grpc-{x:06}" for x in range(services)]
    changed = names[: services // 4]

    def register(wanted: list[str], version: str) -> float:
        requests = [iter([grpc_load.registration_in(x, Fleet.ip(n), 1, METADATA | {"version": f"{version}-{n}-{x}"})
                          for x in wanted]) for n in range(CONNECTIONS)]

        def send() -> None:
            grpc_load.load(server, clients, requests, 600, IN_PROGRESS)
            nodes.await_list(wanted[-1], CONNECTIONS, version)

        return cpu_us_of(nodes, send, AFTER_STEP_S) / CONNECTIONS

    def close() -> None:
        for x in clients:
            x.socket.close()
        for name in names[::50]:
            nodes.await_list(name, 0)

    first, change = register(names, "first"), register(changed, "second")
    end = cpu_us_of(nodes, close, AFTER_STEP_S) / CONNECTIONS
    return {"gRPC registration, µs": first / services, "its change, µs": change / len(changed),
            "its removal when the connection ends, µs": end / services,
            "these three together, µs per request": (first + change + end) / (services + len(changed))}


def bulk(nodes: Cluster, options: argparse.Namespace) -> dict[str, float]:
    fleet = Fleet(options.instances // PER_SERVICE, options.instances)
    last_service = fleet.service(fleet.services - 1)
    registrations, beats = (HttpLoad(nodes.servers()[0], x, fleet) for x in ("register", "beat"))
    figures = {"HTTP registration, µs": cpu_us_of(nodes, registrations.run_all) / registrations.answers}
    nodes.await_list(last_service, PER_SERVICE)
    figures["memory of the largest node, MB"] = nodes.memory_mb()
    figures["until all nodes list an instance, ms"] = statistics.median(spread_ms(nodes, f"new-{x}") for x in range(100))
    figures["heartbeat, µs"] = cpu_us_of(nodes, beats.run_all) / beats.answers
    figures |= grpc_figures(nodes, options.grpc_services)
    nodes.nodes[-1].kill()
    began = time.monotonic()
    nodes.start(nodes.nodes[-1:])
    for number in range(fleet.services)[::-500]:
        nodes.await_list(fleet.service(number), PER_SERVICE)
    return figures | {"until a killed node has its data again, s": time.monotonic() - began}
