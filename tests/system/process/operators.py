"""Operators take instances out of service, and find out why one is missing."""

import json
import time

from tests.harness.checks import check, check_equal, wait_for
from tests.harness.commands import run
from tests.harness.nodes import cluster
from tests.system.process.commands import await_lines, is_healthy, register


def consumers_get(node, service):
    """The addresses of instances that consumers get."""
    return sorted(x["ip"] for x in node.get("/nacos/v1/ns/instance/list", serviceName=service)["hosts"])


def register_two(node, service):
    for ip in ("10.0.0.1", "10.0.0.2"):
        register(node, service, ip)


def test_an_instance_is_offline_for_a_while_even_if_the_node_restarts(node):
    node.start()
    register_two(node, "shop")
    done = run(node, "offline", "shop", "10.0.0.1:80", "--for", "1h", "--reason", "new disk")
    check("\nshop: 1 available (before: 2)\n" in done, done)
    check_equal(consumers_get(node, "shop"), ["10.0.0.2"], "instances")
    check("new disk" in run(node, "overrides"), "the reason is listed")
    node.kill()
    node.start(same_data=True)
    check_equal(consumers_get(node, "shop"), ["10.0.0.2"], "instances after a restart")
    end = time.time() + 6
    run(node, "offline", "shop", "10.0.0.1:80", "--for", "6s", "--reason", "new disk")
    node.kill()
    node.start(same_data=True)
    wait_for(lambda: len(consumers_get(node, "shop")) == 2, "the instance is back")
    check(time.time() >= end, "the instance is back too early")
    wait_for(lambda: "override ended" in run(node, "why", "10.0.0.1:80"), "the history says why")
    check_equal(len(run(node, "overrides").splitlines()), 1, "lines of an empty list")


def test_the_last_instance_is_taken_offline_only_on_request(node):
    node.start()
    register(node, "shop", "10.0.0.1")
    register_two(node, "cart")
    refusal = run(node, "offline", "--everywhere", "10.0.0.1", status=1)
    check("shop would have no available instance" in refusal, refusal)
    check_equal(consumers_get(node, "shop"), ["10.0.0.1"], "instances after a refusal")
    run(node, "offline", "--everywhere", "10.0.0.1", "--yes")
    check_equal((consumers_get(node, "shop"), consumers_get(node, "cart")), ([], ["10.0.0.2"]), "instances")
    run(node, "online", "--everywhere", "10.0.0.1")
    check_equal((len(consumers_get(node, "shop")), len(consumers_get(node, "cart"))), (1, 2), "instances")
    run(node, "weight", "cart", "10.0.0.2", "0")
    check("weight 0" in run(node, "why", "cart"), "the weight is explained")
    run(node, "overrides", "--clear", "10.0.0.2")
    run(node, "weight", "cart", "10.0.0.2", "heavy", status=1)
    run(node, "offline", "cart", status=2)
    run(node, "offline", "cart", "10.0.0.9", status=3)
    run(node, "why", "unknown", status=3)


def test_operators_find_what_is_where_and_who_changed_it(node):
    node.start()
    register_two(node, "shop")
    run(node, "configs", "publish", "shop.yaml", "-n", "test", text="a: 1\n")
    run(node, "offline", "shop", "10.0.0.1", "--reason", "new disk")
    found = run(node, "find", "SHOP")
    check("nacre instances shop\n" in found, found)
    check("nacre configs get -n test shop.yaml\n" in found, found)
    check_equal(run(node, "find", "10.0.0.", "-o", "name"), "10.0.0.1\n10.0.0.2\n", "addresses")
    check("no name contains 'cart'" in run(node, "find", "cart", status=3), "nothing is found")
    changes = await_lines(node, 3, "changes")  # a header and two changes
    check("offline" in changes[1] and "new disk" in changes[1], changes[1])
    check("test: shop.yaml" in changes[2], changes[2])
    check_equal(run(node, "changes", "10.0.0.1", "-o", "name"), "shop\n", "changes of an address")
    check("everyone has full access" in run(node, "whoami"), "no login is needed")


def test_each_node_explains_what_others_remember(node):
    nodes = cluster(node.binary, node.folder, [node.log] * 3)
    for member in nodes:
        member.launch()
    for member in nodes:
        wait_for(member.is_ready, "the node is ready")
    register_two(nodes[0], "shop")
    run(nodes[1], "offline", "shop", "10.0.0.1", "--for", "1h", "--reason", "new disk")
    nodes[2].stop()
    nodes[2].start(same_data=True)
    wait_for(lambda: consumers_get(nodes[2], "shop") == ["10.0.0.2"], "the restarted node has the override")

    def complete_answer():
        answer = json.loads(run(nodes[2], "why", "10.0.0.1", "-o", "json"))
        return not answer["missingNodes"] and answer

    answer = wait_for(complete_answer, "all nodes answer")
    check_equal([x["state"] for x in answer["instances"]], ["offline"], "state")
    check_equal([x["what"] for x in answer["history"]], ["registered", "offline"], "history")
    status = json.loads(wait_for(lambda: is_healthy(nodes[2], "-o", "json"), "the cluster is healthy"))
    check_equal((status["healthy"], len(status["members"])), (True, 3), "status")
    nodes[0].kill()
    wait_for(lambda: "member-down" in nodes[1].request("GET", "/nacre/admin/status")[1], "the lost node is reported")
    run(nodes[1], "status", status=10)
    for member in nodes[1:]:
        member.stop()
