"""Applications with real SDKs move from one cluster to another one by one, and back. A bridge connects
the two; the old one is a second nacre cluster, which speaks Nacos' protocols. No application may be
missing from the lists of either side, at any time."""

import os
import time

from tests.clients.sdks.clients import Client
from tests.clients.sdks.used_cluster import GROUP, SERVICE, Watch, install, words
from tests.harness.checks import check, wait_for
from tests.harness.network import become_a_host
from tests.harness.nodes import start_all
from tests.harness.program import absolute, main

# How long the lists are watched after each move.
WATCHED_AFTER_S = 5


class Application:
    """A service with an SDK. While it moves, it runs on both sides."""

    def __init__(self, run, kit, number):
        self.run, self.kit, self.ip = run, kit, f"10.1.1.{number}"
        self.name = kit.folder.name
        self.client, self.side = None, None

    def call(self, client, do):
        client.call(
            do, service=SERVICE, group=GROUP, ip=self.ip, port=8080, cluster="DEFAULT",
            weight=1.0, healthy=True, metadata={"app": self.name},
        )

    def publishers(self, node):
        """The ids of the clients that have registered its address: its own, and those of the bridge."""
        path = "/nacos/v3/admin/ns/client/service/publisher/list"
        found = node.get(path, serviceName=SERVICE, groupName=GROUP, ip=self.ip, port=8080)["data"]
        return {x["clientId"] for x in found}

    def start_on(self, side):
        copies = set().union(*map(self.publishers, side))
        self.client, self.side = Client(self.run.log(self.name)), side
        addresses = ",".join(x.address for x in side)
        self.client.start(self.kit, addresses, "public", self.run.new_folder(self.name) / "home")
        self.call(self.client, "register")
        wait_for(lambda: all(self.publishers(x) - copies for x in side), f"all nodes know of {self.name}")

    def move_to(self, side):
        old_client, old_side = self.client, self.side
        self.start_on(side)
        wait_for(lambda: all(len(self.publishers(x)) > 1 for x in old_side), f"{self.name} has a copy")
        self.call(old_client, "deregister")
        old_client.kill()


def connect(new, old, applications):
    servers = ",".join(f"http://{x.address}" for x in old)
    status, text = new[0].request("POST", "/nacre/admin/bridges", servers=servers)
    check(status == 200, f"the bridge can't be added: {text}")
    wait_for(lambda: all(x.publishers(node) for x in applications for node in new), "the bridge has copied all")


def test(run):
    become_a_host()
    old, new = run.cluster(name="old"), run.cluster(name="new")
    for x in old:
        x.binary = run.options.previous or x.binary
    start_all(old + new)
    applications = [Application(run, kit, n) for n, kit in enumerate(run.options.kits, 1)]
    for x in applications:
        x.start_on(old)
    connect(new, old, applications)
    watch = Watch(old + new, applications)
    watch.start()
    for side in (new, old):
        for x in applications:
            x.move_to(side)
            print(f"{x.name} has moved {'to nacre' if side is new else 'back'}")
            time.sleep(WATCHED_AFTER_S)
    check(watch.is_alive(), "the watch has ended early")
    watch.stop()
    print(f"{watch.lists} lists of nodes were read")
    check(not watch.wrong, "\n  ".join([f"{len(watch.wrong)} complaints", *(x[:1000] for x in watch.wrong[:50])]))


def add_options(parser):
    parser.add_argument(
        "--from", dest="previous", type=absolute, default=os.environ.get("NACRE_PREVIOUS") or None, metavar="PROGRAM",
        help="the program of the old cluster (default: $NACRE_PREVIOUS, or the same as that of the new one)",
    )
    parser.add_argument("--only", type=words, metavar="LANGUAGE,...", help="the SDKs of these languages")


if __name__ == "__main__":
    main(test, __doc__, add_options, install, own_network=False)
