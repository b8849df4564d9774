"""Measures the CPU time of a DNS query for 20 addresses beside a bare echo loop and dnsmasq, and the time
until a change has reached all xDS streams."""

import argparse
import asyncio
import functools
import http.client
import os
import socket
import statistics
import time
import urllib.parse
from typing import Any

from bench.server import CORES, ROOT, Server, running
from tests.harness import dns_wire, program, xds_wire
from tests.harness.checks import TIMEOUT_S, wait_for
from tests.harness.processes import PROCESSES
from tests.system.peers.steps import WITHOUT_HEARTBEATS

ADDRESSES = [f"10.0.0.{x + 1}" for x in range(20)]
DNS_PORT, ECHO_PORT, DNSMASQ_PORT, XDS_PORT = 5353, 5354, 5355, 18848
SETTINGS = ["nacos.naming.dns.enabled=true", "nacos.istio.mcp.server.enabled=true"]


def register(node: Server, ip: str, weight: int = 1) -> None:
    connection = http.client.HTTPConnection("127.0.0.1", node.port)
    form = {"serviceName": "shop", "ip": ip, "port": 80, "weight": weight, "metadata": WITHOUT_HEARTBEATS}
    connection.request("POST", "/nacos/v1/ns/instance?" + urllib.parse.urlencode(form))
    if connection.getresponse().status != 200:
        raise SystemExit("a registration has failed")


def start(name: str, port: int, *command: object) -> Server:
    process = PROCESSES.start([str(x) for x in command], preexec_fn=lambda: os.sched_setaffinity(0, {CORES[0]}))
    wait_for(lambda: dns_wire.ask(("127.0.0.1", port), "shop.nacos"), f"{name} answers")
    return Server(name, process.pid, port)


def send_queries(port: int, count: int) -> int:
    """One at a time, so that no server can handle them in batches."""
    query = dns_wire.query("shop.nacos")
    with socket.socket(type=socket.SOCK_DGRAM) as client:
        client.settimeout(TIMEOUT_S)
        client.connect(("127.0.0.1", port))
        for _ in range(count):
            client.send(query)
            response = client.recv(512)
    if port != ECHO_PORT and len(dns_wire.Response(response).records) != len(ADDRESSES):
        raise SystemExit(f"port {port} has not returned all addresses")
    return count


def measure_dns(run: Any, node: Server) -> None:
    hosts = run.folder / "hosts"
    hosts.write_text("".join(f"{x} shop.nacos\n" for x in ADDRESSES))
    servers = [Server("nacre", node.pid, DNS_PORT), start("echo", ECHO_PORT, run.options.echo, ECHO_PORT),
               start("dnsmasq", DNSMASQ_PORT, "/usr/sbin/dnsmasq", "--no-daemon", "--conf-file=/dev/null", "--no-resolv",
                     "--no-hosts", f"--addn-hosts={hosts}", f"--port={DNSMASQ_PORT}", "--log-facility=/dev/null")]
    rounds = [[x.cost_of(functools.partial(send_queries, x.port, 10_000)).cpu_us for x in servers]
              for _ in range(run.options.rounds)]
    for i, server in enumerate(servers):
        cpu_us, ratio = statistics.median(x[i] for x in rounds), statistics.median(x[0] / x[i] for x in rounds)
        print(f"DNS, {server.name:8} {cpu_us:6.1f} CPU µs per query; nacre needs {ratio:.2f} times that")


async def measure_xds(run: Any, node: Server) -> None:
    streams = [await xds_wire.open_stream(XDS_PORT) for _ in range(run.options.streams)]
    for x in streams:
        x.request(xds_wire.ENDPOINTS, "shop")
        await x.response()
    times_ms = []
    for number in range(2 * run.options.rounds):
        await asyncio.sleep(0.2 + 0.037 * number % 0.1)  # any moment between two checks of the catalog
        began = time.monotonic()
        register(node, ADDRESSES[0], 2 + number)
        for x in streams:
            await x.responses.get()
        times_ms.append(1e3 * (time.monotonic() - began))
    print(f"xDS, until the last of {len(streams):,} streams has read a change: "
          f"median {statistics.median(times_ms):.0f} ms, at most {max(times_ms):.0f} ms")


def add_options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--echo", default=ROOT / "build/release/bench/udp_echo", help="the program of udp_echo.cpp")
    parser.add_argument("--streams", type=int, default=1_000, help="(default: 1000)")
    parser.add_argument("--rounds", type=int, default=7, help="(default: 7)")


def measure(run: Any) -> None:
    program.require("/usr/sbin/dnsmasq")
    with running(run.nacre, settings=SETTINGS) as node:
        for ip in ADDRESSES:
            register(node, ip)
        measure_dns(run, node)
        asyncio.run(measure_xds(run, node))


if __name__ == "__main__":
    program.main(measure, __doc__, add_options)
