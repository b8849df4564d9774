"""Measures what followers cost a site, and the memory of a foreign instance beside that of an own one."""

import argparse
import contextlib
import http.client
import json
import time
import urllib.parse
from typing import Any

from bench.server import ROOT, Server, running
from tests.harness import program
from tests.harness.checks import eventually
from tests.harness.nodes import SHORT_WARM_UP, is_for_administrators
from tests.harness.sample.frameworks import LASTING

# Followers wait for the end of the warm-up.
SETTINGS = [SHORT_WARM_UP, "nacre.limits.services=1000000"]
CHANGES_PER_S = 100
LOAD_S = 600


class Client:
    def __init__(self, node: Server):
        self.connection = http.client.HTTPConnection("127.0.0.1", node.port)
        self.credential = node.credential

    def ask(self, method: str, path: str, **parameters: object) -> bytes:
        login = self.credential if is_for_administrators(method, path) else {}
        self.connection.request(method, f"{path}?{urllib.parse.urlencode(parameters)}", headers=login)
        response = self.connection.getresponse()
        body = response.read()
        if response.status != 200:
            raise SystemExit(f"{path}: {response.status} {body!r}")
        return body

    def register(self, service: int, number: int, weight: int = 1) -> None:
        self.ask("POST", "/nacos/v1/ns/instance", serviceName=f"service-{service}", port=8080, weight=weight,
                 ip=f"10.{number >> 16}.{number >> 8 & 255}.{number & 255}", metadata=json.dumps(LASTING))

    def site(self) -> dict[str, Any]:
        return dict(json.loads(self.ask("GET", "/nacre/admin/sites"))["sites"][0])


def follow(source: Server, follower: Server, instances: int) -> None:
    client = Client(follower)
    client.ask("POST", "/nacre/admin/sites", name="east", servers=f"127.0.0.1:{source.port}", services="public",
               networks="10.0.0.0/8")
    eventually(lambda: client.site()["instances"] == instances and client.site()["state"] == "current", LOAD_S,
               "the follower has all instances")


def cores_during_changes(source: Server, services: int, seconds: float) -> float:
    client, began, cpu = Client(source), time.monotonic(), source.cpu_ns()
    for change in range(int(seconds * CHANGES_PER_S)):
        time.sleep(max(0.0, began + change / CHANGES_PER_S - time.monotonic()))
        number = change * 7919 % services
        client.register(number, number, weight=2 + time.monotonic_ns() % 9000)
    return (source.cpu_ns() - cpu) / 1e9 / (time.monotonic() - began)


def measure_feed(options: argparse.Namespace, services: int, count: int) -> None:
    """Each service has one instance, and each follower is a node."""
    with contextlib.ExitStack() as stack:
        source = stack.enter_context(running(options.nacre, settings=SETTINGS))
        client = Client(source)
        for number in range(services):
            client.register(number, number)
        alone = cores_during_changes(source, services, options.seconds)
        followers = [stack.enter_context(running(options.nacre, settings=SETTINGS)) for _ in range(count)]
        cpu = source.cpu_ns()
        for x in followers:
            follow(source, x, services)
        load_ms = (source.cpu_ns() - cpu) / 1e6 / count
        followed = cores_during_changes(source, services, options.seconds)
        oldest = max(Client(x).site()["ageMs"] for x in followers)
        print(f"{services} services, {CHANGES_PER_S} changes per second: {alone:.3f} cores alone, {followed:.3f} with "
              f"{count} followers. A first load takes {load_ms:.0f} ms. The oldest copy has {oldest} ms")


def measure_memory(options: argparse.Namespace) -> None:
    """Ten instances per service."""
    with running(options.nacre, settings=SETTINGS) as source, running(options.nacre, settings=SETTINGS) as follower:
        empty, client = source.memory(), Client(source)
        for number in range(options.services):
            client.register(number // 10, number)
        time.sleep(options.seconds)  # the allocator returns what was only needed for a moment
        own, empty_follower = source.memory() - empty, follower.memory()
        follow(source, follower, options.services)
        time.sleep(options.seconds)
        foreign = follower.memory() - empty_follower
        print(f"bytes per instance: own {own / options.services:.0f}, foreign {foreign / options.services:.0f}")


def measure(run: Any) -> None:
    measure_memory(run.options)
    measure_feed(run.options, run.options.services, run.options.followers)
    measure_feed(run.options, 100, run.options.branches)


def add_options(parser: argparse.ArgumentParser) -> None:
    parser.set_defaults(nacre=ROOT / "build/release/nacre")
    parser.add_argument("--services", type=int, default=100_000, help="default: 100000")
    parser.add_argument("--followers", type=int, default=10, help="of these services (default: 10)")
    parser.add_argument("--branches", type=int, default=200, help="followers of 100 services (default: 200)")
    parser.add_argument("--seconds", type=float, default=20, help="of each measurement (default: 20)")


if __name__ == "__main__":
    program.main(measure, __doc__, add_options)
