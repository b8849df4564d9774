"""One machine that wants to stop a node: each attack beside a client that lives from it. None may
make the node grow by more than 64 MB, keep that client waiting, or be felt 10 s later."""

import asyncio
import json
import multiprocessing
import socket
import time
from urllib.parse import quote

from tests.harness import program
from tests.harness.checks import check
from tests.harness.wire import ask, request
from tests.system.hostile.bounds_attacks import (
    ATTACKS,
    BIG,
    MIDDLE,
    NS,
    fill,
    idle_connections,
    instances_without_end,
)
from tests.system.hostile.node import Node

GROWTH_KIB_MAX = 64 * 1024
P99_MS_MAX = 50
CALM_S = 10
# What an attack is tried on, unlike the others.
SETTINGS = {instances_without_end: ["nacre.limits.memory-bytes=80000000"]}


def live(port, stop, answer):
    """A client with one instance: beats and asks, one after the other, and times each."""
    times, failures = [], 0
    sock = socket.create_connection(("127.0.0.1", port))
    beat = quote(json.dumps({"ip": "10.0.0.1", "port": 80, "cluster": "DEFAULT"}))
    messages = [
        request("GET", f"{NS}/instance/list?serviceName=bystander"),
        request("PUT", f"{NS}/instance/beat?serviceName=bystander&beat={beat}"),
    ]
    turn = 0
    while not stop.is_set():
        began = time.monotonic()
        try:
            sock.sendall(messages[turn % 2])
            sock.settimeout(30)
            data = sock.recv(65536)
            if not data:
                raise ConnectionError
            failures += not data.startswith(b"HTTP/1.1 200")
        except OSError:
            failures += 1
            sock.close()
            sock = socket.create_connection(("127.0.0.1", port))
        times.append(time.monotonic() - began)
        turn += 1
        time.sleep(0.002)
    answer.send((times, failures))


class Bystander:
    def __init__(self, port):
        self.stop = multiprocessing.Event()
        self.ours, theirs = multiprocessing.Pipe()
        self.process = multiprocessing.Process(target=live, args=(port, self.stop, theirs))
        self.process.start()

    def end(self):
        """@returns the 99th percentile in ms, and how many of its requests failed"""
        self.stop.set()
        times, failures = self.ours.recv()
        self.process.join()
        times.sort()
        return times[int(len(times) * 0.99)] * 1000, failures


async def watched(node, attack):
    """The attack's verdict and the most memory while it ran, in KiB."""
    task = asyncio.create_task(attack(node))
    peak = 0
    while not task.done():
        peak = max(peak, node.memory_kib())
        await asyncio.sleep(0.05)
    return task.result(), peak


def play(node, attack):
    before = node.memory_kib()
    bystander = Bystander(node.port)
    time.sleep(0.5)
    trouble, peak = asyncio.run(watched(node, attack))
    p99, failures = bystander.end()
    time.sleep(CALM_S if peak - before > 8 * 1024 else 0.5)
    after = node.memory_kib()
    complaints = [trouble] if trouble else []
    if not node.is_sanitized():
        if peak - before > GROWTH_KIB_MAX:
            complaints.append(f"grew by {(peak - before) / 1024:.0f} MB")
        if p99 > P99_MS_MAX:
            complaints.append(f"p99 of another client {p99:.0f} ms")
    if failures:
        complaints.append(f"{failures} requests of another client failed")
    print(
        f"{'FAILED' if complaints else 'passed'} {attack.__name__}: grew by "
        f"{(peak - before) / 1024:.1f} MB, {(after - before) / 1024:.1f} MB {CALM_S} s later, p99 of "
        f"another client {p99:.1f} ms {'; '.join(complaints)}",
        flush=True,
    )
    return not complaints


def add_options(parser):
    parser.add_argument("--attacks", default="", metavar="NAME,...", help="default: all")


def test(run):
    wanted = run.options.attacks.split(",") if run.options.attacks else None
    attacks = [x for x in ATTACKS if not wanted or x.__name__ in wanted]
    check(attacks, "no attack has such a name")
    failed = []
    for attack in attacks:
        files_max = 1024 if attack is idle_connections else None
        node = Node(run, SETTINGS.get(attack, []), files_max, attack.__name__)
        asyncio.run(ask(node.port, "POST", f"{NS}/instance?serviceName=bystander&ip=10.0.0.1&port=80"))
        fill(node, "big", BIG)
        fill(node, "middle", MIDDLE)
        if play(node, attack):
            run.logs.remove(node.log)
        else:
            failed.append(attack.__name__)
        node.kill()
    check(not failed, ", ".join(failed))


if __name__ == "__main__":
    program.main(test, __doc__, add_options)
