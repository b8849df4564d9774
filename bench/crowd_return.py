"""Kills one of three nodes, whose gRPC clients then return to the two others, with TLS and logins.

Each client has one instance and one subscription. A tenth as many clients were on the other nodes before, and stay.
"""

import argparse
import asyncio
import gc
import http.client
import json
import multiprocessing
import os
import subprocess
import time
from collections.abc import Callable, Iterable
from functools import partial
from multiprocessing.connection import Connection as Pipe
from typing import Any

from bench.figures import say, say_waits
from bench.http_load import Fleet
from bench.server import CORES, Server
from bench.tls_transport import TlsTransport
from tests.harness import program
from tests.harness.checks import check, check_equal, eventually
from tests.harness.grpc_wire import SETUP, Connection, registration, subscription
from tests.harness.nodes import Node, cluster
from tests.harness.processes import PROCESSES

PER_SERVICE = 11  # instances: ten of the crowd, and one of a client that stays
CONNECT_TIMEOUT_S = 3  # of the Java SDK
JOINING_AT_ONCE = 2_000  # with more, this program would miss its own timeouts
OLD_INSTANCES_END_MS = 45_000  # the default
PASSWORD = "bench"


class Client:
    """Connects, registers and subscribes like the Java SDK."""

    def __init__(self, fleet: Fleet, number: int, token: str) -> None:
        self.fleet, self.number, self.token = fleet, number, token
        self.failed_attempts = 0
        self.was_complete = self.has_missed_an_instance = False

    async def join(self, ports: list[int]) -> None:
        while True:
            self.connection = Connection(on_request=self.on_request)
            port = ports[(self.number + self.failed_attempts) % len(ports)]
            if await TlsTransport(self.connection).open(port + 1000, CONNECT_TIMEOUT_S):
                break
            self.failed_attempts += 1
            await asyncio.sleep(0.1 * self.failed_attempts)
        await self.connection.call("ServerCheckRequest", {})
        self.connection.open_stream()
        self.connection.write("ConnectionSetupRequest", SETUP)
        await asyncio.sleep(0.1)
        await self.call("InstanceRequest", registration(self.fleet.service(self.number), self.fleet.ip(self.number)))
        await self.call("SubscribeServiceRequest", subscription(self.fleet.service(self.number)))

    async def call(self, kind: str, body: dict[str, Any]) -> None:
        _, answer = await self.connection.call(kind, {**body, "headers": {"accessToken": self.token}})
        check(answer["resultCode"] == 200, f"{kind}: {answer}")

    def on_request(self, kind: str, body: dict[str, Any]) -> None:
        if kind == "NotifySubscriberRequest":
            is_complete = len({x["ip"] for x in body["serviceInfo"]["hosts"] if x["healthy"]}) == PER_SERVICE
            self.has_missed_an_instance |= self.was_complete and not is_complete
            self.was_complete |= is_complete


def log_in(node: Node, fleet: Fleet, numbers: Iterable[int]) -> list[Client]:
    connection = http.client.HTTPConnection("127.0.0.1", node.port)

    def token() -> str:
        connection.request("POST", f"/nacos/v1/auth/login?username=nacos&password={PASSWORD}")
        return str(json.load(connection.getresponse())["accessToken"])

    return [Client(fleet, x, token()) for x in numbers]


async def join(clients: list[Client], nodes: list[Node]) -> None:
    waiting = iter(clients)

    async def join_one_by_one() -> None:
        for x in waiting:
            await x.join([node.port for node in nodes])

    await asyncio.gather(*(join_one_by_one() for _ in range(JOINING_AT_ONCE)))


async def until(is_true: Callable[[], bool]) -> None:
    async with asyncio.timeout(120):
        while not is_true():
            await asyncio.sleep(0.01)


async def stay(nodes: list[Node], fleet: Fleet, crowd: Pipe) -> None:
    """Sends a query every 5 ms while the crowd returns. Latency counts from when a query was due."""
    clients = log_in(nodes[0], fleet, range(fleet.instances - fleet.services, fleet.instances))
    await join(clients, nodes)
    await until(crowd.poll)
    crowd.recv()

    async def query(client: Client, due: float) -> float:
        await client.call("ServiceQueryRequest", {"serviceName": fleet.service(client.number)})
        return 1e3 * (time.monotonic() - due)

    began, queries = time.monotonic(), list[asyncio.Task[float]]()
    while not queries or not crowd.poll():
        due = began + len(queries) * 0.005
        await asyncio.sleep(due - time.monotonic())
        queries.append(asyncio.create_task(query(clients[len(queries) % len(clients)], due)))
    say_waits("queries of others", await asyncio.gather(*queries))
    check(all(x.was_complete and not x.has_missed_an_instance for x in clients), "no list ever lacks an instance")
    check(not any(x.connection.lost.done() for x in clients), "no other client loses its connection")


async def leave_and_return(nodes: list[Node], fleet: Fleet, others: Pipe, have_ended: Callable[[], bool]) -> None:
    clients = log_in(nodes[0], fleet, range(fleet.instances - fleet.services))
    await join(clients, nodes[:1])
    await until(lambda: all(x.was_complete for x in clients))
    await asyncio.sleep(2)
    servers = [Server("nacre", x.process.pid, x.port) for x in nodes[1:]]
    others.send("the node is killed")
    cpu, began = sum(x.cpu_ns() for x in servers), time.monotonic()
    nodes[0].kill()
    for x in clients:
        x.connection.close()
    await join(clients, nodes[1:])
    seconds = time.monotonic() - began
    await asyncio.sleep(2)  # pushes count too
    say("return", seconds=seconds, cpu_us=(sum(x.cpu_ns() for x in servers) - cpu) / 1e3 / len(clients),
        failed_attempts=sum(x.failed_attempts for x in clients))
    others.send("all have returned")
    check(1e3 * seconds < OLD_INSTANCES_END_MS, "all are registered again before their old instances end")
    await until(have_ended)  # they must not see the crowd leave
    for x in clients:
        x.connection.close()


def start_nodes(run: Any, binary: str) -> list[Node]:
    key, certificate = (run.folder / x for x in ("key.pem", "certificate.pem"))
    subprocess.run(["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=localhost", "-keyout", key,
                    "-out", certificate], check=True, capture_output=True)
    tls = "nacos.remote.server.rpc.tls"
    settings = [f"{tls}.enableTls=true", f"{tls}.certChainFile={certificate}", f"{tls}.certPrivateKey={key}",
                "nacos.core.auth.enabled=true", f"nacre.cluster.dead-clients-after-ms={OLD_INSTANCES_END_MS}"]
    nodes: list[Node] = cluster(binary, run.new_folder("nodes"), [run.log("node") for _ in range(3)])
    os.sched_setaffinity(0, {CORES[0]})  # the nodes inherit it
    for node in nodes:
        node.environment["OPENSSL_CONF"] = os.devnull
        node.launch(settings=settings)
    os.sched_setaffinity(0, {CORES[-1]})
    for node in nodes:
        node.await_ready()
    subprocess.run([binary, "password", "nacos", "--port", str(nodes[0].port), "--data-dir", nodes[0].folder / "node-data-1"],
                   input=PASSWORD.encode(), check=True, capture_output=True)
    for node in nodes:
        eventually(partial(accepts_logins, node), 60, "logins work")
    return nodes


def accepts_logins(node: Node) -> bool:
    return bool(node.request("POST", "/nacos/v1/auth/login", username="nacos", password=PASSWORD)[0] == 200)


def measure_program(run: Any, binary: str) -> None:
    services = run.options.clients // (PER_SERVICE - 1)
    fleet, nodes = Fleet(services, PER_SERVICE * services), start_nodes(run, binary)
    near, far = multiprocessing.Pipe()
    others = multiprocessing.get_context("fork").Process(target=lambda: asyncio.run(stay(nodes[1:], fleet, far)))
    others.start()
    asyncio.run(leave_and_return(nodes, fleet, near, lambda: not others.is_alive()))
    check_equal(others.exitcode, 0, "exit status of the clients that stay")
    for node in nodes[1:]:
        PROCESSES.end(node.process)


def measure(run: Any) -> None:
    gc.disable()  # its pauses would count as latency
    for name, binary in ("nacre", run.nacre), ("before", run.options.before):
        if binary:
            print(name)
            measure_program(run, os.path.abspath(binary))


def add_options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--before", default=os.environ.get("BEFORE"), help="another build (default: $BEFORE)")
    parser.add_argument("--clients", type=int, default=10_000, help="that return (default: 10000)")


if __name__ == "__main__":
    program.main(measure, __doc__, add_options)
