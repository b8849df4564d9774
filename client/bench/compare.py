"""Compares the C++ client with Nacos' Go SDK: see README.md."""

import argparse
import os
import pathlib
import shutil
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager

from bench.grpc_load import Client, load, registration, registrations
from bench.http_load import Fleet
from bench.server import ROOT, SETTINGS, running, stop_on_signals
from tests.harness.checks import Failed, eventually
from tests.harness.nodes import Node, cluster, start_all
from tests.harness.processes import PROCESSES, memory_kib

HERE = pathlib.Path(__file__).resolve().parent
FLEET = Fleet(1_000, 10_000)
PUBLISHERS = 10  # each registers one instance of every service
Figures = dict[str, float]
Clients = dict[str, list[str]]  # the command of each, without the addresses of servers


class Process:
    """A program with one of the clients."""

    def __init__(self, command: list[str], servers: str, folder: str) -> None:
        program, *more = command
        self.process = PROCESSES.start([program, servers, *more], cwd=folder, text=True,
                                       stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self.answer()

    def answer(self) -> str:
        line = self.process.stdout.readline().strip()
        if not line:
            raise Failed(f"{self.process.args[0]} has ended")
        return line

    def run(self, command: str, number: int = 0) -> str:
        self.process.stdin.write(f"{command} {number}\n")
        self.process.stdin.flush()
        return self.answer()

    def memory(self) -> int:
        """In bytes. Go returns unused memory first, which takes minutes otherwise."""
        time.sleep(1)
        self.run("trim")
        return 1024 * memory_kib(self.process.pid)

    def cpu_us(self) -> float:
        return time.clock_gettime_ns(~self.process.pid << 3 | 2) / 1e3

    def server_ports(self) -> set[int]:
        """The ports that it is connected to."""
        links = pathlib.Path(f"/proc/{self.process.pid}/fd").iterdir()
        mine = {os.readlink(x).removeprefix("socket:[").rstrip("]") for x in links}
        rows = [x.split() for x in pathlib.Path("/proc/net/tcp").read_text().splitlines()[1:]]
        return {int(x[2].partition(":")[2], 16) for x in rows if x[9] in mine}


@contextmanager
def client(command: list[str], servers: str) -> Iterator[Process]:
    with tempfile.TemporaryDirectory() as folder:
        process = Process(command, servers, folder)
        try:
            yield process
        finally:
            PROCESSES.end(process.process)


def measure_lists(command: list[str], port: int, change: Callable[[], None]) -> Figures:
    """Memory, pushes and selections of a client that follows all services."""
    with client(command, f"127.0.0.1:{port}") as process:
        idle = process.memory()
        process.run("subscribe", FLEET.services)
        full = process.memory()
        calls, before = int(process.run("calls")), process.cpu_us()
        change()
        process.run("await", calls + FLEET.services)
        used_us = process.cpu_us() - before
        return {
            "idle memory, MB": idle / 1e6,
            "memory per known instance, bytes": (full - idle) / FLEET.instances,
            "CPU time per push, µs": used_us / FLEET.services,
            "selections per second, 1 thread": float(process.run("select", 1)),
            "selections per second, 4 threads": float(process.run("select", 4)),
        }


def compare_lists(program: str, clients: Clients, rounds: int) -> None:
    results: dict[str, list[Figures]] = {name: [] for name in clients}
    with running(program) as server:
        os.sched_setaffinity(0, range(os.cpu_count() or 1))  # selections use all cores
        publishers = [Client(server.port + 1000) for _ in range(PUBLISHERS)]
        load(server, publishers, [registrations(FLEET, i, PUBLISHERS) for i in range(PUBLISHERS)],
             seconds=600)
        time.sleep(6)  # a new node pushes empty lists only after 5 s
        weights = iter(range(3, 1_000_000))

        def change() -> None:
            """Changes an instance of each service, slowly enough for one push each."""
            weight = next(weights)
            for i in range(FLEET.services):
                publishers[-i % PUBLISHERS].send([registration(FLEET, i, weight)])
                time.sleep(0.002)
            for x in publishers:
                x.finish()

        for _ in range(rounds):
            for name, command in clients.items():
                results[name].append(measure_lists(command, server.port, change))
    show(results)


def await_takeover(nodes: list[Node], process: Process, port: int) -> float:
    """Kills the client's server. Returns after how many ms another one has its new registration.
    The old one stays until the connections of the killed server expire."""
    ports = process.server_ports()
    killed = next(x for x in nodes if x.port + 1000 in ports)
    others = [x for x in nodes if x is not killed]

    def count(node: Node) -> int:
        path = "/nacos/v2/ns/client/service/publisher/list"
        found = node.get(path, serviceName="provider", ip="127.0.0.1", port=port)
        return len(found["data"])

    eventually(lambda: all(count(x) == 1 for x in others), 10, "all servers know the instance")
    start = time.monotonic()
    killed.kill()
    eventually(lambda: any(count(x) == 2 for x in others), 60, "another server has the client")
    taken_ms = 1e3 * (time.monotonic() - start)
    killed.start(same_data=True)
    return taken_ms


def compare_failover(program: str, clients: Clients, rounds: int) -> None:
    clients = {name: clients[name] for name in ("C++", "Go")}
    results: dict[str, list[Figures]] = {name: [] for name in clients}
    with tempfile.TemporaryDirectory() as folder, ExitStack() as stack:
        nodes = cluster(program, folder, [sys.stderr] * 3)
        stack.callback(PROCESSES.kill_all)
        for node in nodes:
            node.options += ["--log-level", "error"]
        start_all(nodes, settings=SETTINGS[:1])
        port = 8000
        for _ in range(rounds):
            for name, command in clients.items():
                with client(command, ",".join(x.address for x in nodes)) as process:
                    port += 1
                    process.run("register", port)
                    taken_ms = await_takeover(nodes, process, port)
                results[name].append({"until another server has taken over, ms": taken_ms})
    show(results)


def show(results: dict[str, list[Figures]]) -> None:
    """Prints medians, and the ratios of neighbouring rounds to the first client."""
    first = next(iter(results.values()))
    for figure in first[0]:
        for name, rounds in results.items():
            values = [x[figure] for x in rounds]
            ratios = sorted(x / y[figure] for x, y in zip(values, first))
            ratio = f"{statistics.median(ratios):10.3g} ({ratios[0]:.3g} to {ratios[-1]:.3g})"
            print(f"{figure:42} {name:14} {statistics.median(values):14,.1f}"
                  f"{'' if rounds is first else ratio}", flush=True)


def build(folder: pathlib.Path) -> Clients:
    for name in ("cpp", "go"):
        (folder / name).mkdir(parents=True, exist_ok=True)
    for source in (HERE / "go").iterdir():
        shutil.copy(source, folder / "go")
    launcher = ["-D", "CMAKE_CXX_COMPILER_LAUNCHER=ccache"] if shutil.which("ccache") else []
    configure = ["cmake", "-S", str(HERE / "cpp"), "-B", ".", "-G", "Ninja", *launcher]
    compile_go = ["go", "build", "-mod=mod", "-buildvcs=false", "-o", "bench", "."]
    for name, command in (("cpp", configure), ("cpp", ["cmake", "--build", "."]), ("go", compile_go)):
        subprocess.run(command, cwd=folder / name, check=True, stdout=subprocess.DEVNULL)
    cpp, go = (str(folder / name / "bench") for name in ("cpp", "go"))
    # The Go SDK always keeps copies of lists on disk.
    return {"C++": [cpp], "C++ with files": [cpp, "cache"], "Go": [go]}


PARTS = {"lists": compare_lists, "failover": compare_failover}


def main() -> None:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--nacre", default=os.environ.get("NACRE", ROOT / "build/release/nacre"),
                        help="the server (default: $NACRE, or build/release/nacre)")
    parser.add_argument("--build", type=pathlib.Path, default=ROOT / "build/client-bench",
                        help="where the clients are built (default: build/client-bench)")
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--only", choices=PARTS)
    options = parser.parse_args()
    stop_on_signals()
    clients = build(options.build.resolve())
    for name, compare in PARTS.items():
        if options.only in (None, name):
            compare(os.path.abspath(options.nacre), clients, options.rounds)


if __name__ == "__main__":
    main()
