"""Three nodes that list each other by name."""

import signal
import time

from tests.harness.checks import check, check_equal, throughout, wait_for
from tests.harness.nodes import CONFIGS, start_all
from tests.system.names.zones import list_as

LASTING = "preserved.heart.beat.timeout=600000,preserved.ip.delete.timeout=600000"
# A stop that waited for a lookup would take longer.
STOP_S = 8


def cluster_in(run, zone):
    nodes = run.cluster(name=zone)
    list_as(nodes, [f"n{x}.{zone}.test" for x in (1, 2, 3)])
    start_all(nodes)
    await_health(nodes)
    return nodes


def await_health(nodes):
    wait_for(lambda: all(x.get("/nacre/admin/status")["healthy"] for x in nodes), "the cluster is healthy")


def content(node):
    return node.request("GET", CONFIGS, dataId="app.yaml", group="G")


def survives_restarts(nodes):
    nodes[0].register("shop", "10.0.0.77", metadata=LASTING)
    for number, node in enumerate(nodes):
        other = nodes[number - 1]
        node.stop()
        other.publish("app.yaml", f"a: {number}")
        node.start(same_data=node is not nodes[-1])
        check_equal(content(node), (200, f"a: {number}"), "the content when the node gets ready")
        check_equal([x["ip"] for x in node.get("/nacos/v1/ns/instance/list", serviceName="shop")["hosts"]],
                    ["10.0.0.77"], "the instances when the node gets ready")
        await_health(nodes)
    for node in nodes:
        node.kill()
    start_all(nodes, same_data=True)
    await_health(nodes)
    nodes[0].publish("app.yaml", "a: 3")


def test_a_cluster_survives_restarts_while_lookups_are_slow(run, _):
    survives_restarts(cluster_in(run, "slow"))


def test_a_cluster_survives_restarts_with_a_silent_first_address(run, _):
    survives_restarts(cluster_in(run, "dual"))


def test_a_refused_address_beside_a_silent_one_is_no_crash(run, _):
    survivor, _, killed = cluster_in(run, "dual")
    killed.kill()
    wait_for(lambda: "member-DOWN" in survivor.log_text(), "the node is down")
    check("(port closed)" not in survivor.log_text(), "it counts as crashed")
    what = wait_for(lambda: [x["what"] for x in survivor.get("/nacre/admin/status")["problems"] if " at " in x["what"]],
                    "the status names the addresses")[0]
    check("no connection within 2000 ms at 2001:db8::99, Connection refused at 127.0.0.1" in what, what)


def test_a_cluster_outlasts_its_name_servers(run, zones):
    first, second, restarted = nodes = cluster_in(run, "frail")
    first.publish("app.yaml", "a: 1")
    zones.frail.send_signal(signal.SIGSTOP)
    throughout(lambda: check(all(x.get("/nacre/admin/status")["healthy"] for x in nodes), "a link has closed"), 5)
    restarted.kill()
    restarted.start(same_data=True)
    check_equal(content(restarted), (200, "a: 1"), "the content of a node that reaches nobody")
    for node in nodes:
        wait_for(lambda: any("DNS" in x["what"] and "DNS" in x["remedy"]
                             for x in node.get("/nacre/admin/status")["problems"]), "the status names DNS")
    second.publish("app.yaml", "a: 2")
    began = time.monotonic()
    restarted.stop()
    check(time.monotonic() - began < STOP_S, "the stop has waited for a lookup")
    zones.frail.send_signal(signal.SIGCONT)
    restarted.start(same_data=True)
    await_health(nodes)
