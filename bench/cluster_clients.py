"""Loads for a cluster from many gRPC clients, each with one instance."""

import argparse
import asyncio
import time
from collections.abc import Awaitable, Callable, Sequence
from typing import Any

from bench.cluster_nodes import Cluster
from bench.http_load import Fleet
from tests.harness.checks import check, check_equal
from tests.harness.grpc_wire import Connection, connect_sdk, registration, subscription
from tests.harness.nodes import Node

PER_SERVICE = SUBSCRIPTIONS = 10
HEALTH_CHECK_INTERVAL_S = 5
JOINING_AT_ONCE = 100
EXPIRY_S = 45  # how long nacre keeps the instances of a killed node


async def call(client: Connection, kind: str, body: dict[str, Any]) -> None:
    _, answer = await client.call(kind, {"namespace": "public", "groupName": "DEFAULT_GROUP", **body})
    check_equal(answer["resultCode"], 200, f"{kind}: {answer}")


async def join(node: Node, fleet: Fleet, number: int, subscribed: Sequence[str] = ()) -> Connection:
    client: Connection = await connect_sdk(node.port + 1000, source=fleet.ip(number), on_request=lambda *_: None)
    while (await client.call("HealthCheckRequest", {}))[0] != "HealthCheckResponse":
        await asyncio.sleep(0.01)  # the server is still processing the setup
    await call(client, "InstanceRequest", registration(fleet.service(number), fleet.ip(number)))
    for service in subscribed:
        await call(client, "SubscribeServiceRequest", subscription(service))
    return client


async def join_all(count: int, join_one: Callable[[int], Awaitable[Connection]]) -> list[Connection]:
    clients: list[Connection] = []
    for first in range(0, count, JOINING_AT_ONCE):
        clients += await asyncio.gather(*map(join_one, range(count)[first : first + JOINING_AT_ONCE]))
    return clients


async def finish(nodes: Cluster, fleet: Fleet, clients: list[Connection]) -> None:
    """Lists show an address only once, so a registration that was not replaced appears only at the end."""
    check(not any(x.lost.done() for x in clients), "a client has lost its connection")
    services = [fleet.service(x) for x in range(fleet.services)]
    for service in services:
        nodes.await_list(service, fleet.instances // fleet.services)
    for x in clients:
        x.reset()
    await asyncio.gather(*(x.lost for x in clients))
    for service in services:
        nodes.await_list(service, 0)


async def send_health_checks(clients: list[Connection]) -> None:
    due = time.monotonic()
    while True:
        for number in range(len(clients)):
            due += HEALTH_CHECK_INTERVAL_S / len(clients)
            await asyncio.sleep(due - time.monotonic())
            clients[number].begin_call("HealthCheckRequest", {})


async def site(nodes: Cluster, options: argparse.Namespace) -> dict[str, float]:
    """Clients on all nodes rest. Then a deployment replaces one instance of each service."""
    fleet = Fleet(options.clients // PER_SERVICE, options.clients)

    def join_one(number: int) -> Awaitable[Connection]:
        subscribed = [fleet.service(number + 1 + x) for x in range(SUBSCRIPTIONS)]
        return join(nodes.nodes[(number + number // fleet.services) % 3], fleet, number, subscribed)

    clients = await join_all(fleet.instances, join_one)
    health_checks = asyncio.create_task(send_health_checks(clients))
    await asyncio.sleep(4)  # for the first pushes and their timers
    at_start = nodes.cpu_us()
    await asyncio.sleep(options.seconds)
    after_rest, began = nodes.cpu_us(), time.monotonic()
    for number in range(fleet.services):
        await asyncio.sleep(began + options.seconds * number / fleet.services - time.monotonic())
        old, clients[number] = clients[number], await join_one(fleet.instances + number)
        old.close()
    await asyncio.sleep(1)
    figures = {"site at rest, millicores": (after_rest - at_start) / options.seconds / 1e3,
               "site in a deployment, millicores": (nodes.cpu_us() - after_rest) / (time.monotonic() - began) / 1e3,
               "site: memory of the largest node, MB": nodes.memory_mb()}
    health_checks.cancel()
    await finish(nodes, fleet, clients)
    return figures


async def return_after_kill(nodes: Cluster, fleet: Fleet) -> dict[str, float]:
    """All clients are on one node, which is killed. They register again at the two others."""
    killed, *others = nodes.nodes
    await join_all(fleet.instances, lambda x: join(killed, fleet, x))
    await asyncio.sleep(1)
    killed.kill()
    before, killed_at = nodes.cpu_us(), time.monotonic()
    clients = await join_all(fleet.instances, lambda x: join(others[x // fleet.services % 2], fleet, x))
    await asyncio.sleep(1)
    cpu_us = (nodes.cpu_us() - before) / fleet.instances
    await finish(nodes, fleet, clients)
    if time.monotonic() - killed_at > EXPIRY_S:
        print(f"{killed.binary}: so slow that old registrations may have expired instead of being replaced")
    return {f"client that returns to a service of {fleet.instances // fleet.services:,}, µs": cpu_us}
