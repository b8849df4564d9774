"""The results of health checks reach the lists, also if the node that made the checks can't write."""

import socket

from tests.harness.checks import wait_for
from tests.harness.network import ROUTER
from tests.harness.ports import PORTS
from tests.system.durability.site import await_leader, content_of
from tests.system.naming.site import await_none, settle, start_together

# Too few for a node to suspect its own network when all fail.
INSTANCES = 15
# Nodes may only connect to this program.
ALLOWED = f"nacre.health.allowed-networks={ROUTER}/32"
# Its network is denied, so it stays healthy. Without a healthy instance, a query shows all as healthy.
UNCHECKED = "10.0.0.1"


def add_targets(site, nodes, checker):
    """Persistent instances, of which `checker` checks some. @returns their listening sockets"""
    listeners = []

    def share():
        wait_for(lambda: checker.get("/nacre/admin/health")["targets"] == len(listeners), "it knows all instances")
        return checker.get("/nacre/admin/health")["ours"]

    while len(listeners) < INSTANCES or not share():
        port = PORTS.take()
        # The kernel completes the connections, so nobody has to accept them.
        listeners.append(site.at_end.enter_context(socket.create_server((ROUTER, port), backlog=socket.SOMAXCONN)))
        nodes[0].register("db", ROUTER, port=port, ephemeral="false")
    nodes[0].register("db", UNCHECKED, ephemeral="false")
    await_none(lambda: other_counts(nodes, healthy=len(listeners)), "all instances are healthy")
    return listeners


def other_counts(nodes, healthy):
    """How many checked instances are healthy, on the nodes that list another number."""
    counts = {x.name: sum(y["healthy"] for y in x.service("db")["hosts"] if y["ip"] == ROUTER) for x in nodes}
    return {name: count for name, count in counts.items() if count != healthy}


def check_failures_appear(listeners, sound):
    for listener in listeners:
        listener.close()
    settle(lambda: other_counts(sound, healthy=0), "no instance is healthy on the nodes that can write")


def test_checks_leave_a_node_with_a_full_disk(site):
    nodes = a, b, c = site.cluster()
    disk = site.add_disk(c)
    for node in nodes:
        node.settings.append(ALLOWED)
    start_together(*nodes)
    listeners = add_targets(site, nodes, c)
    disk.fill()
    for i in range(100):  # uses up the room in the files that it already has
        a.publish(f"other-{i}", content_of(f"other-{i}"))
    check_failures_appear(listeners, [a, b])
    disk.make_room()
    await_none(lambda: other_counts(nodes, healthy=0), "C has the results when it has room")


def test_checks_leave_a_node_that_lacks_the_leader(site):
    nodes = site.running_cluster(ALLOWED)
    leader = await_leader(*nodes)
    b, c = (x for x in nodes if x is not leader)
    listeners = add_targets(site, nodes, c)
    site.break_link(leader, c)
    check_failures_appear(listeners, [leader, b])
    site.heal()
    await_none(lambda: other_counts(nodes, healthy=0), "all nodes have the results when the link works")
