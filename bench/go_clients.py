"""Thousands of gRPC clients that behave like the Java SDK, and sites that consist of them."""

import json
import random
import subprocess
import time
from collections.abc import Sequence
from functools import partial
from typing import Any

from bench.http_load import METADATA, Fleet
from bench.server import ROOT, Server
from tests.harness import program
from tests.harness.checks import check, check_equal, eventually
from tests.harness.processes import PROCESSES
from tests.harness.users import manage

Client = dict[str, Any]  # the fields of `client` in go_clients.go
LARGE, SMALL_SIZE, PASSWORD = "large", 10, "secret"
LIMIT_S = 180


class Clients:
    """A process of go_clients.go, which describes the commands."""

    def __init__(self, run: Any) -> None:
        path = run.folder / "go_clients"
        if not path.exists():
            program.require("go")
            subprocess.run(["go", "build", "-o", path, ROOT / "bench/go_clients.go"], check=True)
        self.process = PROCESSES.start([path], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.last_join: dict[str, Any] = {}

    def ask(self, command: str, **arguments: Any) -> Any:
        print(json.dumps({"do": command, **arguments}), file=self.process.stdin, flush=True)
        answer = self.process.stdout.readline()
        check(answer, "the load generator has exited")
        return json.loads(answer)

    def add(self, clients: list[Client]) -> None:
        self.ask("add", clients=clients, metadata=METADATA)

    def settle(self, clients: list[Client], nodes: Sequence[Any], **how: Any) -> None:
        """Adds the clients, which join without overloading the nodes."""
        self.add(clients)
        self.join(nodes, atOnce=200, **how)

    def join(self, nodes: Sequence[Any], lost: Sequence[Any] = (), **how: Any) -> None:
        """Connects the new clients, and those of the lost nodes. Without `atOnce`, none waits for another."""
        how = {"atOnce": 1_000_000, "limitMs": 1000 * LIMIT_S, "ports": [x.port for x in nodes], **how}
        self.last_join = how | {"spreadMs": 0}
        joined = self.ask("join", lostPorts=[x.port for x in lost], **how)
        check_equal(joined["missing"], 0, f"clients that could not join ({self.ask('report')['lastFailure']})")

    def await_lists(self, limit_s: float) -> Any:
        """Until all are full, or for this time. Dropped clients connect again meanwhile. Returns the report."""
        deadline = time.monotonic() + limit_s
        while True:
            self.ask("join", **self.last_join, continues=True)
            if not (report := self.ask("report"))["waiting"] or time.monotonic() > deadline:
                return report
            time.sleep(0.05)

    def await_full_lists(self) -> Any:
        report = self.await_lists(LIMIT_S)
        check_equal(report["waiting"], 0, "subscribers without a full list")
        return report

    def close(self) -> None:
        PROCESSES.end(self.process)


def cpu_ms(*owners: Any) -> float:
    """Each owner has a running `process`."""
    return sum(Server("", x.process.pid, 0).cpu_ns() for x in owners) / 1e6


def add_users(nodes: Sequence[Any], admin: str, count: int) -> list[str]:
    """Works for Nacos too. Returns their names."""
    names = [f"app-{x}" for x in range(count)]
    first = nodes[0]

    def has_role(name: str) -> bool:  # Nacos may not know the user yet
        return bool(first.request("POST", "/nacos/v3/auth/role", accessToken=admin, username=name, role="apps")[0] == 200)

    for name in names:
        manage(first, admin, "POST", "user", username=name, password=PASSWORD)
        eventually(partial(has_role, name), LIMIT_S, f"{name} has its role")
    manage(first, admin, "POST", "permission", role="apps", resource="public:*:*", action="rw")
    return names


def small_service(number: int) -> str:
    return f"small-{number:05}"


def site(providers: int, subscribers: int, others: int, users: list[str]) -> list[Client]:
    """Each client provides one service and subscribes to one, in a random order.

    The large service has `providers` and `subscribers`. The latter and `others` provide the small services."""
    services = (subscribers + others) // SMALL_SIZE
    clients = []
    for number in range(providers + subscribers + others):
        rank = number - providers  # among the providers of small services
        needs, size = (LARGE, providers) if 0 <= rank < subscribers else (small_service((number + 1) % services), SMALL_SIZE)
        clients.append({"provides": LARGE if rank < 0 else small_service(rank % services), "ip": Fleet.ip(number),
                        "needs": needs, "asks": "subscribe", "listSize": size,
                        "user": users[number % len(users)], "password": PASSWORD})
    random.Random(1).shuffle(clients)
    return clients
