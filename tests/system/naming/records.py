"""Only a client ends its registration: not a node that can't list it yet, and not an earlier request."""

import json
import time

from tests.harness.checks import check_equal
from tests.system.durability.site import await_leader
from tests.system.naming.site import await_none, await_state, other_lists, settle

OLD, NEW = "10.0.0.1", "10.0.0.2"
SERVICES_LIMIT = 100
# Long enough for the node to load the data of the others again.
PAUSE_S = 8
MERGE_WINDOW_S = 1


def names(count):
    return [f"service-{i}" for i in range(count)]


# --- a service that is still persistent on one node ---


def add_persistent(nodes, services):
    for name in services:
        nodes[0].register(name, OLD, ephemeral="false")
    await_none(lambda: other_lists(nodes, services, {OLD: True}), "all nodes list the persistent instances")


def make_ephemeral(node, sdk, services):
    for name in services:
        node.deregister(name, OLD, ephemeral="false")
        sdk.register(name, NEW)


def leader_first(nodes):
    leader = await_leader(*nodes)
    return leader, *(x for x in nodes if x is not leader)


def test_ephemeral_instance_right_after_the_last_persistent_one(site):
    nodes = leader_first(site.running_cluster())
    services = names(100)
    add_persistent(nodes, services)
    make_ephemeral(nodes[0], site.sdk(nodes[0]), services)
    settle(lambda: other_lists(nodes, services, {NEW: True}), "all nodes list the ephemeral instances")


def test_ephemeral_instance_while_a_node_is_paused(site):
    nodes = a, b, c = leader_first(site.running_cluster())
    services = names(20)
    add_persistent(nodes, services)
    sdk = site.sdk(a)
    c.pause()
    paused = time.monotonic()
    for name in services:
        a.deregister(name, OLD, ephemeral="false")
        check_equal(a.request("DELETE", "/nacos/v1/ns/service", serviceName=name), (200, "ok"), f"removal of {name}")
    await_none(lambda: other_lists([b], services, {}), "B has the removals")
    for name in services:
        sdk.register(name, NEW)
    time.sleep(max(paused + PAUSE_S - time.monotonic(), 0))
    c.resume()
    settle(lambda: other_lists(nodes, services, {NEW: True}), "all nodes list the ephemeral instances")


def test_ephemeral_instance_while_a_node_lacks_the_leader(site):
    """The cases above are races. Here, the record always arrives before the commit."""
    nodes = leader, b, c = leader_first(site.running_cluster())
    services = names(5)
    add_persistent(nodes, services)
    site.break_link(leader, c)
    make_ephemeral(b, site.sdk(b), services)
    settle(lambda: other_lists([leader, b], services, {NEW: True}), "the nodes with the commit list the instances")
    site.heal()
    await_state(nodes, c, "UP")
    settle(lambda: other_lists(nodes, services, {NEW: True}), "all nodes list the ephemeral instances")


# --- a node that has reached its limit of services ---


def play_full_node(site, register):
    nodes = a, b, c = site.running_cluster(f"nacre.limits.services={SERVICES_LIMIT}",
                                           "nacos.naming.clean.empty-service.expired-time=1000")
    subscriber = site.sdk(c)
    for name in names(SERVICES_LIMIT):
        subscriber.subscribe(name)
    await_none(lambda: not c.problems("limit-reached"), "C has reached its limit")
    register(a)
    settle(lambda: other_lists([a, b], ["shop"], {NEW: True}), "the nodes with room list the instance")
    subscriber.close()
    settle(lambda: other_lists(nodes, ["shop"], {NEW: True}), "all nodes list the instance when C has room")


def test_grpc_instance_survives_the_limit_of_another_node(site):
    play_full_node(site, lambda node: site.sdk(node).register("shop", NEW))


def test_http_instance_survives_the_limit_of_another_node(site):
    play_full_node(site, lambda node: site.heartbeats("shop", {NEW: node}))


def test_persistent_instance_survives_the_limit_of_another_node(site):
    play_full_node(site, lambda node: node.register("shop", NEW, ephemeral="false"))


# --- requests at different nodes ---


def test_registration_at_another_node_wins_over_the_removal_before_it(site):
    nodes = a, b, c = site.running_cluster()
    services = names(20)
    # Heartbeats would hide a loss, so the instances have terms that outlast the case.
    terms = json.dumps({"preserved.heart.beat.timeout": "600000", "preserved.ip.delete.timeout": "600000"})
    ips = {name: f"10.0.1.{i}" for i, name in enumerate(services, 1)}
    for name, ip in ips.items():
        a.register(name, ip, metadata=terms)
        time.sleep(MERGE_WINDOW_S / 10)  # B has the instance, and A holds back the next change
        a.deregister(name, ip)
        b.register(name, ip, metadata=terms)

    def missing():
        return [f"{x.name} {name}" for x in nodes for name, ip in ips.items() if x.listed(name) != {ip: True}]

    settle(missing, "all nodes list the instances")
