"""A real Prometheus scrapes three nodes with the files of deploy/, and raises the right alert within
a minute for a full disk, a wrong cluster secret, a killed node and a missing leader. Also checks that
the panels of the dashboard find data."""

import contextlib
import os
import re

from tests.harness import program
from tests.harness.checks import check, check_equal, wait_for
from tests.harness.linux import system_call
from tests.harness.nodes import start_all
from tests.harness.sdk_clients import SdkClients
from tests.system.monitoring.prometheus import DEPLOY, RULES, Prometheus, panel_queries

DISK_BYTES = 48 << 20
# These panels are empty if nothing is wrong, or without TLS.
MAY_BE_EMPTY = {"Failed requests", "Refused at a limit", "Members that are not up", "Certificates"}
# Rates need several scrapes, and so do alerts that would fire without a reason.
SCRAPES = 3
MS_REC, MS_PRIVATE, MNT_DETACH = 0x4000, 0x40000, 2


@contextlib.contextmanager
def small_disk(folder):
    """Mounts a file system that only this program and its children see. An ordinary user may do that
    in the namespace of the test's own network."""
    system_call("unshare", os.CLONE_NEWNS)
    system_call("mount", None, b"/", None, MS_REC | MS_PRIVATE, None)
    system_call("mount", b"nacre-test", bytes(folder), b"tmpfs", 0, f"size={DISK_BYTES}".encode())
    try:
        yield folder
    finally:
        system_call("umount2", bytes(folder), MNT_DETACH)


def fill(disk):
    """Uses the whole file system. @returns the file that does"""
    file = disk / "filler"
    with contextlib.suppress(OSError), file.open("wb", buffering=0) as out:
        while True:
            out.write(bytes(4096))
    return file


def use(node):
    """A client gets a push after another one has registered an instance."""
    with SdkClients(node, "s", 2) as clients:
        wait_for(lambda: len(clients.pushed()[0] or ()) == 2, "a client gets a push")


def scrapes(prometheus):
    """How often the node with the fewest scrapes was scraped."""
    return min(int(x["value"][1]) for x in prometheus.query("count_over_time(nacre_ready[1h])"))


def check_dashboard(prometheus):
    for title, expression in panel_queries():
        wait_for(lambda: prometheus.query(expression) or title in MAY_BE_EMPTY, f"{title}: {expression}")


def check_label_values(prometheus):
    """A selector with a value that no node exports would match nothing, or everything."""
    text = RULES.read_text() + (DEPLOY / "grafana/nacre.json").read_text().replace('\\"', '"')
    selectors = {f"{metric}{{{label}={value}}}" for metric, matchers in re.findall(r"\b([a-z_]+){(.+?)}", text)
                 for label, value in re.findall(r'(\w+)!?=("[^"]*")', matchers)}
    check(selectors, "the files have selectors")
    check_equal([x for x in selectors if not prometheus.query(x)], [], "selectors without a series")


def play(prometheus, nodes, disk):
    first, second, third = nodes

    def scraped():
        return len(prometheus.query("nacre_raft_has_leader == 1")) == 3

    wait_for(scraped, "Prometheus has scraped all nodes")
    use(first)
    before = scrapes(prometheus)
    for count in range(before, before + SCRAPES):
        wait_for(lambda: scrapes(prometheus) > count, "the next scrape")
    prometheus.expect_calm()
    check_dashboard(prometheus)
    check_label_values(prometheus)

    filler = fill(disk)
    prometheus.expect("NacreDiskFull", instance=first.address)
    filler.unlink()

    third.kill()
    secret = third.environment["NACOS_AUTH_IDENTITY_VALUE"]
    third.environment["NACOS_AUTH_IDENTITY_VALUE"] = secret[::-1]
    third.launch(same_data=True)
    prometheus.expect("NacreClusterSecretDiffers", instance=first.address, member=third.address)
    third.kill()
    third.environment["NACOS_AUTH_IDENTITY_VALUE"] = secret
    third.start(same_data=True)
    prometheus.expect_calm()

    for node in nodes:
        node.stop()
        node.start(same_data=True, settings=["nacre.cluster.shrink-on-stop=true"])
    for node in (second, third):
        node.stop()
    prometheus.expect("NacreTooFewVoters", instance=first.address)
    for node in (second, third):
        node.start(same_data=True)
    prometheus.expect_calm()

    third.kill()
    prometheus.expect("NacreNodeDown", instance=third.address)
    names = {name for name, _ in prometheus.firing()}
    check_equal(names, {"NacreNodeDown"}, "alerts after one node was killed")

    second.kill()
    prometheus.expect("NacreNoLeader", instance=first.address)


def test(run):
    program.require("prometheus", "promtool")
    nodes = run.cluster()
    with small_disk(nodes[0].folder) as disk:
        start_all(nodes)
        play(Prometheus(run.new_folder("prometheus"), nodes, run.log("prometheus")), nodes, disk)


if __name__ == "__main__":
    program.main(test, __doc__)
