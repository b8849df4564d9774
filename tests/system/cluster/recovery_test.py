"""Nodes of a cluster return after failures, as docs/operations/backup.md describes them."""

import shutil
import subprocess
import sys

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import TIMEOUT_S, check, check_equal, eventually, wait_for
from tests.harness.commands import Command
from tests.harness.nodes import CONFIGS, list_together, start_all
from tests.harness.program import main
from tests.system.inspector.site import trace_path
from tests.system.process.warm_up import check_answers

READINESS = "/nacos/v1/console/health/readiness"
# More than the log entries that the elections of the other nodes add.
CHANGES = 30


def start(nodes, same_data=True):
    # Nodes wait this long for absent ones.
    start_all(nodes, same_data=same_data, settings=["nacre.cluster.rejoin-patience-ms=1000"])


def kill(nodes):
    for x in nodes:
        x.kill()


def term_of(node):
    return node.get("/nacre/admin/store")["term"]


def publish(node, content):
    """Tries again, because the nodes may be electing a leader."""
    eventually(lambda: node.request("POST", CONFIGS, dataId="a", group="G", content=content) == (200, "true"),
               TIMEOUT_S, f"{content} is published")


def await_content(node, content):
    eventually(lambda: node.request("GET", CONFIGS, dataId="a", group="G") == (200, content),
               TIMEOUT_S, f"{node.address} has {content}")


def test_two_nodes_publish_after_a_power_failure_that_the_third_has_not_survived(run):
    nodes = run.cluster()
    start(nodes, same_data=False)
    publish(nodes[0], "before")
    kill(nodes)
    start(nodes[:2])
    publish(nodes[0], "after")
    await_content(nodes[1], "after")


def test_a_node_keeps_changes_that_the_others_lost_to_an_old_copy(run):
    rolled_back, absent, current = nodes = run.cluster()
    data, copy = rolled_back.folder / "node-data-1", run.new_folder("copy") / "data"
    start(nodes, same_data=False)
    publish(current, "first")
    for x in nodes:
        await_content(x, "first")
    kill(nodes)
    shutil.copytree(data, copy)
    start([rolled_back, current])
    for number in range(CHANGES):
        publish(current, f"confirmed {number}")
    lost_term = term_of(current)
    kill([rolled_back, current])
    shutil.rmtree(data)
    copy.rename(data)
    start([rolled_back, absent])
    while term_of(absent) <= lost_term:  # Raft only detects a conflict if the terms differ
        kill([rolled_back, absent])
        start([rolled_back, absent])
    publish(absent, "other")

    current.launch(same_data=True)
    eventually(lambda: "the leader lacks changes" in current.request("GET", READINESS)[1],
               TIMEOUT_S, "the node says why it doesn't take part")
    publish(absent, "last")
    current.stop()
    backup = [run.nacre, "backup", copy, "--data-dir", current.folder / "node-data-1"]
    check_equal(subprocess.run(backup, timeout=TIMEOUT_S, check=False).returncode, 1, "exit status of the backup")
    check(b"confirmed" in copy.read_bytes(), "the backup has the confirmed change")
    current.start()
    await_content(current, "last")


def test_only_a_new_cluster_answers_that_a_service_is_empty_while_it_warms_up(run):
    *keepers, lost = nodes = run.cluster()
    start(nodes, same_data=False)
    for node in nodes:
        check_answers(node, "shop", is_withheld=False)
    publish(lost, "before")
    lost.register("shop", "10.0.0.1")
    for node in nodes:
        node.await_remembered("shop")
    lost.starts += 1  # a new disk
    for _ in range(2):
        kill(nodes)
        start(nodes)
        for node in nodes:
            check_answers(node, "shop", is_withheld=True)
        for node in keepers:
            check_answers(node, "cart", is_withheld=False)


def test_a_member_that_had_no_services_awaits_those_of_the_others(run):
    *keepers, absent = nodes = run.cluster()
    start_all(nodes)
    wait_for((absent.data / "services").exists, "the node has saved that it has no services")
    absent.stop()
    keepers[0].register("shop", "10.0.0.1")
    for node in keepers:
        node.await_remembered("shop")
    kill(keepers)
    start_all(nodes, same_data=True)
    check(not absent.remembers("shop"), "the node has learned of the service")
    check_answers(absent, "shop", is_withheld=True)


def grown_cluster(run, name):
    """A standalone node with a service has become the first of three. The others have new disks."""
    nodes = [run.node(f"{name}-{number}") for number in (1, 2, 3)]
    nodes[0].start()
    publish(nodes[0], "before")
    nodes[0].register("shop", "10.0.0.1")
    nodes[0].stop()
    start(list_together(*nodes))
    return nodes


def test_the_new_members_of_a_standalone_node_await_its_services(run):
    for node in grown_cluster(run, "growing"):
        check_answers(node, "shop", is_withheld=True)


def test_offline_at_a_member_with_a_new_disk_expects_clients_to_return(run):
    node = grown_cluster(run, "offline")[-1]
    departures = node.get(trace_path("shop"))["departures"]
    check((node.address, "restarted") in [(x["node"], x["cause"]) for x in departures],
          f"offline --wait would not wait for the subscribers of this node: {departures}")
    # With status 3, the hook of the guide would let the provider stop.
    command = Command(node, "offline", "shop", "10.0.0.1:8080").ends(1)
    check("has not registered again yet" in command.errors(), command)


def test(run):
    run_cases(cases_of(sys.modules[__name__], names=run.options.names), lambda case: case(run), at_a_time=2)


if __name__ == "__main__":
    main(test, __doc__, add_names)
