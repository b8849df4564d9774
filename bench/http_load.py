"""Load over HTTP: runs wrk with the requests of http_load.lua."""

import json
import pathlib
import re
import subprocess
import urllib.parse
import urllib.request
from dataclasses import dataclass, field

from bench.server import Server

SCRIPT = str(pathlib.Path(__file__).with_suffix(".lua"))
LIST = "/nacos/v1/ns/instance/list?serviceName="
CONNECTIONS = 64
# Three entries are common. These keep instances alive while other servers are measured.
METADATA = {"version": "1.0.0", "preserved.heart.beat.timeout": "900000",
            "preserved.ip.delete.timeout": "900000"}


@dataclass
class Fleet:
    """The instances that a benchmark registers. Instance i belongs to service i % services. All names
    have the same length, and so do all addresses. Over gRPC, there can be a million of them."""

    services: int
    instances: int
    metadata: dict[str, str] = field(default_factory=METADATA.copy)

    def service(self, number: int) -> str:
        return f"bench-{number % self.services:06}"

    @staticmethod
    def ip(number: int) -> str:
        return f"127.{100 + number // 10_000}.{100 + number // 100 % 100}.{100 + number % 100}"


class HttpLoad:
    """Sends requests of one case to a server, as fast as it responds."""

    def __init__(self, server: Server, case: str, fleet: Fleet) -> None:
        self.server, self.case, self.fleet = server, case, fleet
        self.answers = 0  # of all runs, so that each run continues with the next instance

    def run(self, seconds: int, connections: int = CONNECTIONS, pause_ms: int = 0) -> int:
        """Returns the number of responses. Each connection pauses after a response."""
        metadata = urllib.parse.quote(json.dumps(self.fleet.metadata), safe="")
        numbers = self.fleet.services, self.fleet.instances, self.answers, pause_ms
        command = ["nice"] * (pause_ms > 0)  # so that others can measure latency
        command += ["wrk", "-t1", f"-c{connections}", f"-d{seconds}", "-s", SCRIPT,
                    f"http://127.0.0.1:{self.server.port}", "--", self.case, metadata,
                    *map(str, numbers)]
        output = subprocess.run(command, check=True, capture_output=True, text=True).stdout
        found = re.search(r"answers=(\d+) errors=0\n", output)
        if not found:
            raise SystemExit(f"{self.server.name}: errors in {self.case}:\n{output}")
        self.answers += int(found[1])
        return int(found[1])

    def run_all(self) -> int:
        """Sends a request for each instance, and some more."""
        while self.answers < self.fleet.instances + CONNECTIONS:
            self.run(1)
        return self.answers


def check_lists(server: Server, fleet: Fleet) -> None:
    """Checks that queries return all instances."""
    url = f"http://127.0.0.1:{server.port}{LIST}"
    hosts = sum(urllib.request.urlopen(url + fleet.service(i)).read().count(b'"healthy":true')
                for i in range(fleet.services))
    if hosts != fleet.instances:
        raise SystemExit(f"{server.name}: {hosts} healthy instances, not {fleet.instances}")
