"""Measures the figures of docs/reference/performance.md that compare.py does not measure.

start        how soon a node is ready, and its memory
memory       memory per instance, also after queries
push         how soon a change reaches one and 1,000 gRPC subscribers
million      a million instances over HTTP, and the latency of queries under load
connections  10,000 gRPC connections, and a million instances over them
restart      one of three nodes with half a million instances is killed and restarts
polls        1,000 gRPC clients ask for 10 MCP servers every 10 s, as SDKs do
bridge       copies 100,000 instances and 10,000 configurations from another node, then rests
"""

import argparse
import http.client
import json
import os
import socket
import statistics
import struct
import subprocess
import sys
import tempfile
import time
import urllib.request
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from itertools import cycle

from bench.grpc_load import Client, load, registration, registrations, subscription
from bench.http_load import LIST, METADATA, Fleet, HttpLoad
from bench.server import CORES, ROOT, SETTINGS, Server, await_ready, running, stop_on_signals
from tests.harness.checks import check, check_equal, eventually
from tests.harness.grpc_wire import payload
from tests.harness.nodes import cluster
from tests.harness.processes import PROCESSES
from tests.harness.program import raise_file_limit

# The pages for operators that read most.
PAGES = ("/nacos/v1/ns/catalog/services?pageNo=1&pageSize=10&hasIpCount=true",
         "/nacos/v3/admin/ns/service/list?pageNo=1&pageSize=10000&withInstances=true",
         "/nacos/v2/ns/client/list")
SO_TIMESTAMPNS = 35


def say(part: str, **figures: float) -> None:
    print(f"{part:18}", *(f"{name}={value:,.5g}" for name, value in figures.items()), flush=True)


def say_waits(part: str, waits_ms: list[float], **more: float) -> None:
    """Prints the median, the 99th and 99.9th percentile, and the longest latency."""
    waits_ms.sort()
    p50, p99, p999 = (waits_ms[int(len(waits_ms) * x)] for x in (0.5, 0.99, 0.999))
    say(part, p50_ms=p50, p99_ms=p99, p999_ms=p999, slowest_ms=waits_ms[-1], **more)


def instances_of(port: int) -> int:
    url = f"http://127.0.0.1:{port}/nacos/v1/ns/operator/metrics?onlyStatus=false"
    return json.load(urllib.request.urlopen(url))["instanceCount"]


def start(program: str, _: int) -> None:
    ready_ms = []
    for _ in range(9):
        with running(program) as server:
            ready_ms.append(server.ready_ms)
            time.sleep(1)
            used = server.memory()
    say("start", ready_ms=statistics.median(ready_ms), mb=used / 1e6)


def memory(program: str, services: int) -> None:
    for name, metadata in ("common", METADATA), ("distinct", {"id": "x" * 194 + "NUMBER"}):
        fleet = Fleet(services // 10, services, metadata)
        with running(program) as server:
            for case in "register", "query":  # the first requests load code into memory
                HttpLoad(server, case, Fleet(1, 1, metadata)).run(1)
            used = []
            for case in "query", "fill", "query":
                HttpLoad(server, case, fleet).run_all()
                time.sleep(3)  # until the allocator has returned unused memory
                used.append(server.memory())
            left = instances_of(server.port)
            check_equal(left, fleet.instances, "instances, which expire after 30 s")
            empty, filled, queried = (x / fleet.instances for x in used)
            say(f"memory, {name}", bytes=filled - empty, after_query=queried - empty)


def await_push(client: Client, text: bytes) -> tuple[int, bytes]:
    """Returns all data until a push with this text, and when the kernel received that, in ns.
    Reading a thousand pushes takes longer than sending them."""
    data = b""
    while text not in data:
        part, control, _, _ = client.socket.recvmsg(1 << 16, 64)
        data += part
    seconds, ns = struct.unpack("qq", control[0][2])
    return seconds * 1_000_000_000 + ns, data


def push(program: str, services: int) -> None:
    for count, changes in (1, 400), (services // 100, 25):
        fleet = Fleet(changes, changes)  # each change has its own service, so that none are merged
        subscriptions = [subscription(fleet, i) for i in range(changes)]
        with running(program) as server:
            publisher, *subscribers = (Client(server.port + 1000) for _ in range(1 + count))
            for client in subscribers:
                client.socket.setsockopt(socket.SOL_SOCKET, SO_TIMESTAMPNS, 1)
                client.send(subscriptions)
                client.acknowledge(client.finish())
            time.sleep(6)  # until the pushes that follow the subscriptions are over
            waits_ms, cpu_us = [], []
            for i in range(changes):
                time.sleep(0.05)
                request = registration(fleet, i, 2)
                cpu, sent = server.cpu_ns(), time.time_ns()
                publisher.send([request])
                pushes = [await_push(client, fleet.ip(i).encode()) for client in subscribers]
                cpu_us.append((server.cpu_ns() - cpu) / 1e3 / count)
                waits_ms.append((max(at for at, _ in pushes) - sent) / 1e6)
                for client, (_, data) in zip(subscribers, pushes):
                    client.acknowledge(data)
        say_waits(f"push to {count:,}", waits_ms, cpu_us=statistics.median(cpu_us))


def query_under_load(name: str, server: Server, fleet: Fleet, run: Callable[[], object],
                     every_ms: int = 1) -> None:
    """Sends queries while `run` runs. Latency counts from when a query was due,
    so that a pause of the node affects all queries that fall into it."""
    connection = http.client.HTTPConnection("127.0.0.1", server.port)
    waits_ms: list[float] = []
    with ThreadPoolExecutor() as threads:
        under_load, began = threads.submit(run), time.monotonic()
        while not under_load.done():
            due = began + len(waits_ms) * every_ms / 1e3
            time.sleep(max(0, due - time.monotonic()))
            connection.request("GET", LIST + fleet.service(7919 * len(waits_ms)))
            connection.getresponse().read()
            waits_ms.append(1e3 * (time.monotonic() - due))
        under_load.result()
    say_waits(f"query during {name}", waits_ms)


def million(program: str, services: int) -> None:
    fleet = Fleet(services, 10 * services)
    with running(program) as server:
        empty = server.memory()
        fill, beat = (HttpLoad(server, case, fleet) for case in ("fill", "beat"))
        cost = server.cost_of(fill.run_all)
        say("fill", seconds=fill.answers / cost.per_second, cpu_us=cost.cpu_us,
            mb=(server.memory() - empty) / 1e6)
        cost = server.cost_of(partial(beat.run, 10))
        say("heartbeats", per_second=cost.per_second, cpu_us=cost.cpu_us)
        # Each connection sends about 100 per second, as it pauses for 10 ms.
        few = server.cost_of(partial(beat.run, 10, connections=200, pause_ms=10))
        say("fewer heartbeats", per_second=few.per_second, cpu_us=few.cpu_us)
        query_under_load("heartbeats", server, fleet, partial(
            beat.run, 10, connections=1 + int(cost.per_second / 2 / 100), pause_ms=10))
        query_under_load("pages", server, fleet, partial(get_pages, server))


def get_pages(server: Server) -> None:
    urls = [f"http://127.0.0.1:{server.port}{page}" for page in PAGES]
    subprocess.run(["nice", "curl", "-sSf", *urls], check=True, stdout=subprocess.DEVNULL)


def connections(program: str, services: int) -> None:
    fleet, count = Fleet(services, 10 * services), services // 10
    with running(program) as server:
        empty, cpu, began = server.memory(), server.cpu_ns(), time.monotonic()
        clients = [Client(server.port + 1000) for _ in range(count)]
        cpu, seconds = server.cpu_ns() - cpu, time.monotonic() - began
        for i, client in enumerate(clients):
            client.send([registration(Fleet(services // 100, count), i, 2)])
            client.finish()
        time.sleep(2)
        say("connections", per_second=count / seconds, cpu_us=cpu / 1e3 / count,
            bytes_with_instance=(server.memory() - empty) / count)
        requests = [registrations(fleet, i, count) for i in range(count)]
        cost = server.cost_of(partial(load, server, clients, requests, seconds=600))
        say("fill over gRPC", cpu_us=cost.cpu_us, mb=(server.memory() - empty) / 1e6)
        cost = server.cost_of(lambda: sum(bool(x.ask("HealthCheckRequest", {})) for x in clients))
        say("health checks", cpu_us=cost.cpu_us)


def restart(program: str, services: int) -> None:
    fleet = Fleet(services // 2, 5 * services)
    os.sched_setaffinity(0, CORES)
    with tempfile.TemporaryDirectory() as folder:
        nodes = cluster(os.path.abspath(program), folder, [sys.stderr] * 3)
        try:
            for node in nodes:
                node.options += ["--log-level", "error"]
                node.launch(settings=SETTINGS)
            for node in nodes:
                await_ready(node)
            HttpLoad(Server("nacre", nodes[0].process.pid, nodes[0].port), "fill", fleet).run_all()
            for node in nodes:
                eventually(lambda: instances_of(node.port) == fleet.instances, 120, "all instances")
            nodes[1].kill()
            time.sleep(2)
            nodes[1].launch(same_data=True, settings=SETTINGS)
            ready_ms = await_ready(nodes[1])
            seen = instances_of(nodes[1].port)
            say("restart", ready_s=2 + ready_ms / 1e3, instances=seen)
        finally:
            PROCESSES.kill_all()


def release_mcp_servers(client: Client, names: list[str]) -> None:
    schema = {"type": "object", "properties": {"city": {"type": "string", "description": "x" * 100}}}
    tools = [{"name": f"tool-{i}", "description": "x" * 200, "inputSchema": schema} for i in range(10)]
    for name in names:
        server = {"name": name, "protocol": "mcp-sse", "versionDetail": {"version": "1.0.0"}}
        client.ask("ReleaseMcpServerRequest",
                   {"serverSpecification": server, "toolSpecification": {"tools": tools}})
        client.ask("McpServerEndpointRequest",
                   {"mcpName": name, "type": "registerEndpoint", "address": "10.0.0.1", "port": 80})


def poll_in_turns(turns: list[tuple[Client, list[bytes]]], seconds: int) -> int:
    """Spreads the turns evenly over this time. Returns the number of responses."""
    began = time.monotonic()
    for number, (client, requests) in enumerate(turns):
        time.sleep(max(0, began + number * seconds / len(turns) - time.monotonic()))
        for request in requests:
            client.send([request])
            check(b'"resultCode":200' in client.finish(), "a poll succeeds")
    return sum(len(requests) for _, requests in turns)


def polls(program: str, services: int) -> None:
    names, interval_s = [f"server-{i}" for i in range(10)], 10
    queries = [payload("QueryMcpServerRequest", {"mcpName": name}) for name in names]
    with running(program) as server:
        owner, *clients = (Client(server.port + 1000) for _ in range(1 + services // 100))
        release_mcp_servers(owner, names)
        # A client that subscribes to all servers at its start also polls them one after another.
        for name, turns in (
            ("polls, per client", [(x, queries) for x in clients]),
            ("polls, each alone", [(x, [query]) for query in queries for x in clients]),
            ("empty, each alone", [(x, [payload("HealthCheckRequest", {})]) for x in clients] * len(names)),
        ):
            cost = server.cost_of(partial(poll_in_turns, turns, interval_s))
            say(name, cpu_us=cost.cpu_us, percent_of_a_core=cost.cpu_us * cost.per_second / 1e4)
        # If a thread has other work too, polls don't have to wake it.
        cost = server.cost_of(partial(load, server, clients, [cycle(queries) for _ in clients], 5))
        say("polls, busy core", cpu_us=cost.cpu_us,
            percent_of_a_core=cost.cpu_us * len(clients) * len(queries) / interval_s / 1e4)


def publish_configs(port: int, count: int) -> None:
    connection = http.client.HTTPConnection("127.0.0.1", port)
    for i in range(count):
        connection.request("POST", f"/nacos/v1/cs/configs?dataId={i}.yaml&group=bench&content=a:{i}")
        check_equal(connection.getresponse().read(), b"true", "a configuration is published")


def bridge(program: str, services: int) -> None:
    timeouts = ("preserved.heart.beat.timeout", "preserved.ip.delete.timeout")
    fleet, configs = Fleet(services // 10, services, dict.fromkeys(timeouts, "86400000")), services // 10
    with running(program, "the other side") as other, running(program) as server:
        HttpLoad(other, "fill", fleet).run_all()
        publish_configs(other.port, configs)
        instances = instances_of(other.port)
        empty, cpu, began = server.memory(), server.cpu_ns(), time.monotonic()
        url = f"http://127.0.0.1:{server.port}/nacre/admin/bridges"
        form = f"servers=http://127.0.0.1:{other.port}".encode()
        urllib.request.urlopen(urllib.request.Request(url, form, server.credential)).close()

        def is_copied() -> bool:
            links = json.load(urllib.request.urlopen(url))["bridges"]
            return any(x["services"]["fromNacos"] == instances
                       and x["configurations"]["equal"] == configs
                       for x in links if x["services"] and x["configurations"])

        eventually(is_copied, 600, "both sides are equal")
        say("bridge", seconds=time.monotonic() - began, cpu_s=(server.cpu_ns() - cpu) / 1e9,
            mb=(server.memory() - empty) / 1e6)
        seconds = 60 * min(1, services / 100_000)  # smaller sizes only test the benchmark
        time.sleep(seconds)  # until both sides were compared
        cpu = server.cpu_ns()
        time.sleep(seconds)
        say("bridge at rest", percent_of_a_core=(server.cpu_ns() - cpu) / seconds / 1e7)


PARTS = {x.__name__: x for x in (start, memory, push, million, connections, restart, polls, bridge)}


def main() -> None:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("parts", nargs="*", metavar="part", help="default: all")
    parser.add_argument("--nacre", default=os.environ.get("NACRE", ROOT / "build/release/nacre"),
                        help="the program (default: $NACRE, or the release build)")
    parser.add_argument("--services", type=int, default=100_000,
                        help="for a million instances; other parts use less (default: 100000)")
    options = parser.parse_args()
    if unknown := set(options.parts) - set(PARTS):
        parser.error(f"no such part: {', '.join(unknown)}")
    stop_on_signals()
    raise_file_limit()  # nodes inherit it
    for part in options.parts or PARTS:
        PARTS[part](options.nacre, options.services)


if __name__ == "__main__":
    main()
