"""Nodes to measure. They run on the first core, and everything else on the last one."""

import os
import pathlib
import signal
import sys
import tempfile
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from typing import NamedTuple

from tests.harness.nodes import Node
from tests.harness.processes import PROCESSES, memory_kib

ROOT = pathlib.Path(__file__).resolve().parents[1]
CORES = sorted(os.sched_getaffinity(0))
# Clients don't prove that they are alive while another server is measured.
SETTINGS = ["nacre.http.address=127.0.0.1", "nacre.grpc.detect-after-ms=900000"]


class Cost(NamedTuple):
    """What a server needed for a response."""

    cpu_us: float
    waits: float  # voluntary context switches
    interruptions: float  # involuntary context switches
    per_second: float


@dataclass
class Server:
    name: str
    pid: int
    port: int  # of HTTP. gRPC is 1000 higher
    ready_ms: float = 0  # from start until readiness
    credential: dict[str, str] = field(default_factory=dict)  # the header for an administrator's changes

    def memory(self) -> int:
        return 1024 * memory_kib(self.pid)

    def cpu_ns(self) -> int:
        return time.clock_gettime_ns(~self.pid << 3 | 2)  # the number from clock_getcpuclockid

    def context_switches(self) -> tuple[int, int]:
        """Returns the voluntary and the involuntary ones of all threads."""
        counts = [[int(line.split()[1]) for line in path.read_text().splitlines()[-2:]]
                  for path in pathlib.Path(f"/proc/{self.pid}/task").glob("*/status")]
        return sum(x[0] for x in counts), sum(x[1] for x in counts)

    def cost_of(self, load: Callable[[], int]) -> Cost:
        """Runs `load`, which returns the number of responses."""
        cpu, switches, began = self.cpu_ns(), self.context_switches(), time.monotonic()
        answers = load()
        seconds, cpu_us = time.monotonic() - began, (self.cpu_ns() - cpu) / 1e3
        waits, interruptions = (x - y for x, y in zip(self.context_switches(), switches))
        return Cost(cpu_us / answers, waits / answers, interruptions / answers, answers / seconds)


@contextmanager
def on_first_core() -> Iterator[None]:
    """Processes that start in this block inherit the first core. The caller continues on the last one."""
    os.sched_setaffinity(0, {CORES[0]})
    yield
    os.sched_setaffinity(0, {CORES[-1]})


@contextmanager
def running(program: str, name: str = "nacre", settings: Sequence[str] = ()) -> Iterator[Server]:
    """Runs a standalone node without data."""
    with tempfile.TemporaryDirectory() as folder:
        node = Node(os.path.abspath(program), folder, sys.stderr)
        node.options = ["--mode", "standalone", "--server-ip", "127.0.0.1", "--log-level", "error"]
        with on_first_core():
            node.launch(settings=[*SETTINGS, *settings])
        try:
            ready_ms = await_ready(node)
            yield Server(name, node.process.pid, node.port, ready_ms, node.credential())
        finally:
            PROCESSES.end(node.process)


def await_ready(node: Node) -> float:
    """Returns how many milliseconds it takes."""
    began = time.monotonic()
    while True:
        try:
            if node.is_ready():
                return 1e3 * (time.monotonic() - began)
        except OSError:
            pass  # the node does not listen yet
        if time.monotonic() > began + 120:
            raise SystemExit("a node is not ready after 120 s")
        time.sleep(0.001)


def stop_on_signals() -> None:
    """Turns SIGTERM into an exception, so that nodes are stopped too."""
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
