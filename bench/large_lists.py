"""Measures pushes of one large service to subscribers behind HAProxy, with default limits.

push     one change: bytes and CPU time per subscriber, and the time until the last one has the list
rollout  replaces 30 % of the instances in a minute: the node's memory, and whether all get the final list
"""

import argparse
import contextlib
import http.client
import json
import os
import statistics
import time
from collections.abc import Iterator
from typing import Any

from bench.beside_nacos import start_nacos
from bench.crowd import Crowd, Member, hosts_in
from bench.grpc_load import naming_request, registration
from bench.http_load import Fleet
from bench.server import Server, running
from tests.harness import program
from tests.harness.peers import nacos
from tests.harness.peers.haproxy import HaProxy

SPRING = {"preserved.register.source": "SPRING_CLOUD", "management.port": "8081", "version": "2.4.1"}
QUIET_S = 1.2  # longer than the time for which servers merge changes


class Site:
    """A service whose instances have one connection each, and its subscribers."""

    def __init__(self, server: Server, instances: int) -> None:
        self.server, self.fleet, self.crowd = server, Fleet(1, instances, SPRING), Crowd()
        self.providers = {i: self.provide(i) for i in range(instances)}
        self.subscribers: list[Member] = []

    def provide(self, number: int) -> Member:
        x = self.crowd.join(self.server.port + 1000)
        x.send([registration(self.fleet, number, 1)])
        return x

    def subscribe(self, port: int, count: int) -> None:
        """All at once, as after a restart of their node."""
        self.subscribers = [self.crowd.join(port) for _ in range(count)]
        request = naming_request("SubscribeServiceRequest", self.fleet.service(0), subscribe=True, clusters="")
        for x in self.subscribers:
            x.send([request])
        self.crowd.read_until(self.all_have_a_push)
        self.crowd.settle(QUIET_S)

    def all_have_a_push(self) -> bool:
        return all(x.pushes or x.was_dropped for x in self.subscribers)

    def change(self, weight: int) -> tuple[float, float, float]:
        """Returns bytes and CPU µs per subscriber, and the milliseconds until the last one has the list."""
        self.subscribers = [x for x in self.subscribers if not x.was_dropped]
        for x in self.subscribers:
            x.pushes = x.received_bytes = 0
        cpu, began = self.server.cpu_ns(), time.time_ns()
        self.providers[0].send([registration(self.fleet, 0, weight)])
        self.crowd.read_until(self.all_have_a_push, acknowledges=False)
        last_ms = (max(x.pushed_ns for x in self.subscribers) - began) / 1e6
        size = statistics.mean(x.received_bytes for x in self.subscribers)
        self.crowd.settle(QUIET_S)
        if max(x["weight"] for x in hosts_in(self.subscribers[-1].last_push)) != weight:
            raise SystemExit(f"{self.server.name}: the push lacks the change")
        return size, (self.server.cpu_ns() - cpu) / 1e3 / len(self.subscribers), last_ms


@contextlib.contextmanager
def site_of(run: Any, server: Server, subscribers: int) -> Iterator[Site]:
    proxy = HaProxy(run, [server.port + 1000], subscribers + 10)
    proxy.start()
    site = Site(server, run.options.instances)
    site.crowd.settle(QUIET_S)
    site.subscribe(proxy.port, subscribers)
    yield site
    site.crowd.close()
    proxy.kill()


def require_no_refusals(server: Server) -> None:
    connection = http.client.HTTPConnection("127.0.0.1", server.port)
    connection.request("GET", "/nacre/admin/limits")
    if refused := [x for x in json.load(connection.getresponse())["limits"] if x.get("refused")]:
        raise SystemExit(f"{server.name} has reached limits: {refused}")


def push_of(run: Any, server: Server, settings: str = "") -> None:
    rounds = run.options.rounds
    with site_of(run, server, run.options.subscribers) as site:
        # A JVM compiles during the first half.
        results = [site.change(2 + x) for x in range(2 * rounds)][rounds:]
        dropped = sum(x.was_dropped for x in site.crowd.members.values())
    if dropped and server.name != "Nacos":
        raise SystemExit(f"{server.name} has dropped {dropped} clients")
    size, cpu_us, last_ms = map(statistics.median, zip(*results))
    print(f"push, {server.name + settings:28} {size:9,.0f} bytes {cpu_us:9,.1f} CPU µs {last_ms:9,.0f} ms, {dropped} clients dropped")


def push(run: Any) -> None:
    with running(run.nacre) as server:
        push_of(run, server)
        require_no_refusals(server)
    with running(run.nacre, settings=["nacre.compression.enabled=false"]) as server:
        push_of(run, server, " without gzip")
        require_no_refusals(server)
    if run.options.before:
        with running(run.options.before, "before") as server:
            push_of(run, server)
    if run.options.with_nacos:
        push_of(run, start_nacos(run)[0])


def rollout(run: Any) -> None:
    options = run.options
    replaced = options.instances * 3 // 10
    with running(run.nacre) as server, site_of(run, server, 5 * options.subscribers) as site:
        began, cpu, peak = time.monotonic(), server.cpu_ns(), 0
        for i in range(replaced):
            site.providers[options.instances + i] = site.provide(options.instances + i)
            site.crowd.leave(site.providers.pop(i))
            while time.monotonic() < began + (i + 1) * options.seconds / replaced:
                site.crowd.read(0.01)
            peak = max(peak, server.memory())
        cores = (server.cpu_ns() - cpu) / 1e9 / (time.monotonic() - began)
        site.crowd.settle(QUIET_S)
        wanted = sorted(map(site.fleet.ip, site.providers))
        if outdated := sum(sorted(x["ip"] for x in hosts_in(y.last_push)) != wanted for y in site.subscribers):
            raise SystemExit(f"{outdated} subscribers lack the final list")
        if dropped := sum(x.was_dropped for x in site.crowd.members.values()):
            raise SystemExit(f"{server.name} has dropped {dropped} clients")
        require_no_refusals(server)
        print(f"rollout to {len(site.subscribers):,} subscribers: at most {peak / 1e6:.0f} MB, {cores:.2f} of a core")


PARTS = {"push": push, "rollout": rollout}


def add_options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--only", choices=PARTS, help="one part (default: both)")
    parser.add_argument("--before", default=os.environ.get("BEFORE"), help="another build (default: $BEFORE)")
    parser.add_argument("--with-nacos", action="store_true", help="also measure the push of a real Nacos")
    parser.add_argument("--instances", type=int, default=1_000, help="(default: 1000)")
    parser.add_argument("--subscribers", type=int, default=1_000,
                        help="of the push. The rollout has five times as many (default: 1000)")
    parser.add_argument("--rounds", type=int, default=5, help="changes that count (default: 5)")
    parser.add_argument("--seconds", type=int, default=60, help="of the rollout (default: 60)")
    parser.set_defaults(nacos=None, nacos_command=None)


def install(options: argparse.Namespace) -> None:
    if options.with_nacos:
        nacos.install(options)


def measure(run: Any) -> None:
    for name, part in PARTS.items():
        if run.options.only in (None, name):
            part(run)


if __name__ == "__main__":
    program.main(measure, __doc__, add_options, install)
