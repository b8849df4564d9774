"""Applications with real SDKs move from one cluster to another one by one, and back. A bridge connects
the two; the old one is a second nacre cluster, which speaks Nacos' protocols. No application may be
missing from the lists of either side, at any time.

usage: migration_test.py --nacre PATH [--from PATH] [--build FOLDER] [--only LANGUAGE,...]

Ends with exit status 1 if anything was wrong, 77 if no SDK can run here."""

import signal
import sys
import tempfile
import time
from pathlib import Path

from tests.clients.sdks.clients import Client
from tests.clients.sdks.upgrade_test import (
    GROUP,
    SERVICE,
    SKIPPED,
    Watch,
    make_members,
    parse_arguments,
    usable_kits,
)
from tests.harness.checks import Failed, check, eventually
from tests.harness.processes import PROCESSES

COPIED_WITHIN_S = 30
# The application is ready on the new side before the old process ends.
BOTH_FOR_S = 3
AFTER_MOVE_S = 5


class Application:
    """A service with an SDK. While it moves, it runs on both sides."""

    def __init__(self, kit, number, folder, logs):
        self.kit, self.ip, self.folder, self.logs = kit, f"10.1.1.{number}", folder, logs
        self.name = kit.name.replace(" ", "-")
        self.moves, self.client = 0, None

    def place(self):
        return {
            "service": SERVICE, "group": GROUP, "ip": self.ip, "port": 8080, "cluster": "DEFAULT",
            "weight": 1.0, "healthy": True, "metadata": {"app": self.name},
        }

    def call(self, client, do):
        line = client.ask(do, **self.place())
        check("answer" in line, f"{self.name} can't {do}: {line}")

    def move_to(self, members):
        self.moves += 1
        log = open(self.logs / f"migration-{self.name}-{self.moves}.log", "wb")
        client = Client(log)
        addresses = ",".join(x.address for x in members)
        client.start(self.kit, addresses, "public", self.folder / f"{self.name}-{self.moves}")
        self.call(client, "register")
        before, self.client = self.client, client
        if before:
            time.sleep(BOTH_FOR_S)
            self.call(before, "deregister")
            before.kill()


def state_of(node):
    """The state of the bridge on each node. None for a follower that doesn't have it yet."""
    nodes = node.get("/nacre/admin/bridges", node="all")["nodes"]
    return [next((y["services"] for y in x["answer"]["bridges"]), None) for x in nodes]


def is_settled(node):
    return all(
        x and x["connected"] and x["waitingLists"] + x["waitingPublications"] == 0
        for x in state_of(node)
    )


def connect(new, old):
    servers = ",".join(f"http://{x.address}" for x in old)
    status, text = new[0].request("POST", "/nacre/admin/bridges", servers=servers)
    check(status == 200, f"the bridge can't be added: {text}")
    eventually(lambda: is_settled(new[0]), COPIED_WITHIN_S, "the bridge copies")


def shows_all(members, applications):
    wanted = {x.ip for x in applications}
    for node in members:
        watch = Watch([node], [])
        watch.wanted = wanted
        watch.look_at(node)
        if watch.wrong:
            return False
    return True


def play(options, installed, folder):
    old = make_members(options.previous or options.nacre, folder, options.logs)
    (folder / "new").mkdir()
    new = make_members(options.nacre, folder / "new", options.logs, (4, 5, 6))
    for x in old + new:
        x.launch()
    for x in old + new:
        x.await_ready()
    applications = [
        Application(kit, n, folder, options.logs) for n, kit in enumerate(installed, 1)
    ]
    for x in applications:
        x.move_to(old)
    connect(new, old)
    eventually(
        lambda: shows_all(old + new, applications), COPIED_WITHIN_S, "both sides show all"
    )
    watch = Watch(old + new, applications)
    watch.start()
    wrong = []
    try:
        for side in (new, old):
            for x in applications:
                x.move_to(side)
                print(f"{x.name} has moved {'to nacre' if side is new else 'back'}", flush=True)
                time.sleep(AFTER_MOVE_S)
    except Failed as failure:
        wrong.append(str(failure))
    watch.stop()
    for x in applications:
        x.client.kill()
    print(f"{watch.lists} lists of nodes were read")
    return wrong + watch.wrong


def main():
    options = parse_arguments()
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, lambda *_: sys.exit(1))
    installed = usable_kits(options)
    if not installed:
        return SKIPPED
    try:
        with tempfile.TemporaryDirectory(prefix="nacre-migration-") as folder:
            wrong = play(options, installed, Path(folder))
            PROCESSES.kill_all()
    finally:
        PROCESSES.kill_all()
    for text in wrong[:50]:
        print(text[:1000])
    print(f"{len(wrong)} complaints; logs: {options.logs}")
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main())
