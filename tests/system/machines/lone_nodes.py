"""A replacement gets authentication and an administrator before it gets the member list."""

import signal

from tests.harness.checks import check, check_equal, throughout, wait_for
from tests.harness.nodes import AUTH_ON, CONFIGS, start_all
from tests.harness.sdk import Sdk
from tests.system.machines.replacements import SECRET, check_gives_nothing, start_closed


def start_open(nodes):
    start_all(nodes)
    wait_for(lambda: all(x.metric("nacre_store_voters") == 3 for x in nodes), "all nodes vote")


def replace_with_lone_node(new):
    new.kill()
    of_cluster, new.options = new.options, ["--mode", "standalone"]
    start_closed([new])
    new.stop()
    new.options = of_cluster
    new.launch(same_data=True, settings=[AUTH_ON])


def test_a_closed_node_stops_no_member_of_a_cluster_with_one_subscriber(nodes):
    start_open(nodes)
    *others, new = nodes
    sdk = Sdk(others[0])
    throughout(lambda: sdk.listen("app.yaml"), 3)  # until its node has told the others
    replace_with_lone_node(new)
    throughout(lambda: check(all(x.is_ready() for x in others), "a node has stopped serving"), 5)
    sdk.close()


def test_a_closed_node_with_an_administrator_stops_no_node_with_clients(nodes):
    start_open(nodes)
    *others, new = nodes
    others[0].register("stock", "10.0.0.1", metadata="preserved.ip.delete.timeout=600000")
    replace_with_lone_node(new)

    def check_others():
        for node in others:
            check(node.is_ready(), "a node has stopped serving")
            check_gives_nothing(node)

    throughout(check_others, 8)
    for node in others:
        wait_for(lambda: any("has only run alone" in x["what"] and "empty data folder" in x["remedy"] and x["node"] == new.address
                             for x in node.get("/nacre/admin/status")["problems"]), "the status reports the node")
    others[0].await_remembered("stock")
    others[0].stop()
    others[0].start(same_data=True)
    throughout(check_others, 2)
    check(not new.is_ready(), "the added node is ready, and refuses the applications")
    new.kill()
    new.start()
    wait_for(lambda: new.get("/nacos/v1/ns/instance/list", serviceName="stock")["hosts"], "the remedy works")


def test_a_single_node_keeps_serving_if_its_new_members_refuse_it(nodes):
    old, *added = nodes
    of_cluster, old.options = old.options, ["--mode", "standalone"]
    start_closed([old])
    old.stop()
    old.options = of_cluster
    old.start(same_data=True, settings=[AUTH_ON])
    old.process.send_signal(signal.SIGSTOP)
    start_all(added)
    for node in added:
        node.register("stock", "10.0.0.1", metadata="preserved.ip.delete.timeout=600000")
    old.process.send_signal(signal.SIGCONT)
    wait_for(lambda: old.problem_names().count("member-refuses") == 2, "both refuse it")
    old.await_ready()
    wait_for(lambda: added[0].send_form("POST", CONFIGS, dataId="a", group="G", content="1")[0] == 200, "a write")

    def check_apart():
        check_equal(old.request("GET", CONFIGS, dataId="db.yaml", group="G"), (200, SECRET), "its configuration")
        for node in added:
            check_gives_nothing(node)

    wait_for(lambda: added[1].request("GET", CONFIGS, dataId="a", group="G")[0] == 200, "both have the write")
    added[1].stop()
    added[1].start(same_data=True)
    throughout(check_apart, 3)
    for node in added:
        node.stop()
    start_all(added, settings=[AUTH_ON])
    for node in added:
        node.token = old.token
        wait_for(lambda: node.request("GET", CONFIGS, dataId="db.yaml", group="G") == (200, SECRET), "the remedy works")
