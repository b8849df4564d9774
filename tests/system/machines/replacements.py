"""A node of a cluster with authentication is replaced by one that lacks the option."""

import signal
import time

from tests.harness.checks import TIMEOUT_S, check, check_equal, throughout, wait_for
from tests.harness.nodes import AUTH_ON, CONFIGS, start_all

SECRET = "password: of-the-database"
LATE_S = 62


def start_closed(nodes):
    start_all(nodes, settings=[AUTH_ON])
    first = nodes[0]
    wait_for(lambda: first.set_password("nacos", "secret")[0] == 0, "the administrator is created")
    first.token = first.await_login("nacos", "secret")
    first.publish("db.yaml", SECRET)
    first.register("shop", "10.0.0.77", metadata="preserved.ip.delete.timeout=600000")


def check_gives_nothing(node):
    for target in (f"{CONFIGS}?dataId=db.yaml&group=G", "/nacos/v1/ns/instance/list?serviceName=shop",
                   "/nacre/admin/store/copy"):
        try:
            body = node.send("GET", target).body
        except OSError:
            continue
        check(SECRET.encode() not in body and b"10.0.0.77" not in body and b"$2" not in body, f"{target}: {body!r}")


def watch(node, duration_s):
    """Until it exits."""
    deadline = time.monotonic() + duration_s
    while node.runs() and time.monotonic() < deadline:
        check_gives_nothing(node)
        time.sleep(0.01)


def check_exits(node, peers):
    watch(node, TIMEOUT_S)
    check_equal(node.process.poll(), 1, "exit status")
    last = node.log_text().splitlines()[-1]
    check("auth-not-set" in last and any(x.address in last for x in peers), last)
    check(not any(SECRET.encode() in x.read_bytes() for x in node.data.rglob("*") if x.is_file()), "it stored data")


def test_a_new_node_exits_although_it_reaches_its_peers_late(nodes):
    start_closed(nodes)
    *peers, new = nodes
    new.kill()
    for peer in peers:
        peer.process.send_signal(signal.SIGSTOP)
    new.launch()
    watch(new, LATE_S)
    check(new.runs(), "it has exited without a peer")
    for peer in peers:
        peer.process.send_signal(signal.SIGCONT)
    check_exits(new, peers)


def test_new_nodes_exit_at_each_start(nodes):
    start_closed(nodes)
    old, *replaced = nodes
    for node in replaced:
        node.kill()
    for same_data in (False, True):
        for node in replaced:
            node.launch(same_data)
        for node in replaced:
            check_exits(node, [old])
    check(old.runs(), "the old node has exited")


def test_a_new_node_exits_although_it_has_run_alone(nodes):
    start_closed(nodes)
    *peers, new = nodes
    new.kill()
    of_cluster, new.options = new.options, ["--mode", "standalone"]
    new.start()
    new.stop()
    new.options = of_cluster
    new.launch(same_data=True)
    check_exits(new, peers)


def test_new_nodes_exit_although_they_have_formed_a_group(nodes):
    start_closed(nodes)
    old, *replaced = nodes
    wait_for(lambda: old.metric("nacre_store_voters") == 3, "all nodes vote")
    old.process.send_signal(signal.SIGSTOP)
    for node in replaced:
        node.kill()
    start_all(replaced)
    wait_for(lambda: all(x.metric("nacre_raft_has_leader") for x in replaced), "they have a leader")
    old.process.send_signal(signal.SIGCONT)
    for node in replaced:
        check_exits(node, [old])
    old.kill()
    for node in replaced:
        node.launch(same_data=True)
    old.launch(same_data=True, settings=[AUTH_ON])
    for node in replaced:
        check_exits(node, [old])


def test_new_nodes_exit_if_a_single_node_grows_into_a_cluster(nodes):
    old, *added = nodes
    of_cluster, old.options = old.options, ["--mode", "standalone"]
    start_closed([old])
    old.stop()
    start_all(added)
    wait_for(lambda: all(x.metric("nacre_raft_has_leader") for x in added), "they have a leader")
    old.options = of_cluster
    old.launch(same_data=True, settings=[AUTH_ON])
    for node in added:
        check_exits(node, [old])


def test_a_closed_node_that_has_run_alone_stops_no_open_cluster(nodes):
    start_all(nodes)
    *others, new = nodes
    wait_for(lambda: all(x.metric("nacre_store_voters") == 3 for x in nodes), "all nodes vote")
    new.kill()
    of_cluster, new.options = new.options, ["--mode", "standalone"]
    new.start(settings=[AUTH_ON])
    new.stop()
    new.options = of_cluster
    new.launch(same_data=True, settings=[AUTH_ON])
    wait_for(lambda: new.log_text().count("link-accepted") >= 2, "the nodes are linked")
    throughout(lambda: check(all(x.runs() for x in others), "a node has exited"), 3)


def test_a_new_node_joins_if_the_option_is_false(nodes):
    start_closed(nodes)
    new = nodes[2]
    new.kill()
    new.environment = {**new.environment, "NACOS_AUTH_ENABLE": "false"}
    new.start()
    wait_for(lambda: new.request("GET", CONFIGS, dataId="db.yaml", group="G") == (200, SECRET), "it has the data")


def test_nodes_without_data_switch_authentication_one_by_one(nodes):
    start_all(nodes)
    for node in nodes:
        wait_for(lambda: node.metric("nacre_raft_has_leader"), "the node has a leader")
    for settings in ([AUTH_ON], []):
        for node in nodes:
            node.stop()
            node.start(same_data=True, settings=settings)
            check(all(x.runs() for x in nodes), "a node has exited")
