"""Killing any single actor, on a lone node and in a cluster, loses no registration and no connection
and heals within a second. Needs the test node, which has a hook that kills actors."""

import threading
import time

from tests.harness.checks import TIMEOUT_S, check, check_equal, eventually, wait_for
from tests.harness.nodes import cluster, start_all
from tests.harness.sdk_clients import SdkClients
from tests.system.process.timed import timed

SERVICES = 40
INSTANCES = 5
CLIENTS = 10
HEAL_S = 1.0
VERIFY_S = 5.0
MANY = 4
# Of a node with gRPC clients: `tests/simulation/actor_tree_test.cpp` compares the kinds with the sources.
KINDS_ALONE = 26
KINDS_IN_CLUSTER = 32


def actors(node, **wanted):
    return node.get("/nacre/admin/actors", limit=10_000, **wanted)["actors"]


def listed(node, service):
    hosts = node.get("/nacos/v1/ns/instance/list", serviceName=service)["hosts"]
    return sorted((host["ip"], host["healthy"]) for host in hosts)


def hosts_of(node, number):
    return listed(node, f"s{number}")


def beat(node, number, last):
    text = node.request(
        "PUT", "/nacos/v1/ns/instance/beat", serviceName=f"s{number}", ip=f"10.0.{number}.{last}",
        port=80,
    )
    return '"code":10200' in text[1]


def register(node, service, ip):
    # Nobody beats here, so terms are longer than any test.
    terms = '{"preserved.heart.beat.timeout":"200000","preserved.ip.delete.timeout":"300000"}'
    answer = node.request(
        "POST", "/nacos/v1/ns/instance", serviceName=service, ip=ip, port=80, metadata=terms
    )
    return answer == (200, "ok")


def fill(node):
    for number in range(SERVICES):
        for last in range(INSTANCES):
            check(register(node, f"s{number}", f"10.0.{number}.{last}"), "register")


def expected(number):
    return [(f"10.0.{number}.{last}", True) for last in range(INSTANCES)]


def check_all(node, clients, after):
    for number in range(SERVICES):
        check_equal(hosts_of(node, number), expected(number), f"s{number} after {after}")
    check_equal(listed(node, clients.service), clients.addresses(), f"gRPC clients after {after}")
    check_equal(clients.lost(), 0, f"connections lost after {after}")


def kill_and_heal(node, clients, victim, serial, within_s):
    what = f"the kill of {victim['kind']} {victim['key']}"
    node.request("POST", f"/nacre/test/actors/{victim['id']}/kill")
    # Reads never go through an actor: nothing may be missing at any moment.
    check_all(node, clients, what)
    began = time.monotonic()
    eventually(lambda: register(node, f"new{serial}", "10.9.0.1"), within_s, f"writes after {what}")
    eventually(lambda: successor(node, victim), within_s, f"a successor after {what}")
    check(time.monotonic() - began < within_s, f"healing of {what} took too long")
    check_all(node, clients, what)
    for number in range(0, SERVICES, 7):
        check(beat(node, number, 0), f"a beat is known after {what}")


def successor(node, victim):
    return any(
        row["kind"] == victim["kind"] and row["key"] == victim["key"] and row["id"] != victim["id"]
        and row["state"] == "running"
        for row in actors(node, kind=victim["kind"])
    )


def victims_of(node, kinds):
    """Actors of every kind: all but for kinds of which there are many."""
    by_kind = {}
    for row in actors(node):
        by_kind.setdefault(row["kind"], []).append(row)
    check_equal(len(by_kind), kinds, f"kinds of actors: {sorted(by_kind)}")
    return [row for rows in by_kind.values() for row in rows[:MANY]]


def kill_actors_of_a_lone_node(node, heal_s):
    node.start()
    fill(node)
    with SdkClients(node, "grpc", CLIENTS) as clients:
        for serial, victim in enumerate(victims_of(node, KINDS_ALONE)):
            kill_and_heal(node, clients, victim, serial, heal_s)
    node.stop()


def kill_actors_of_a_cluster(node, heal_s, repair_s):
    nodes = cluster(node.binary, node.folder, [node.log] * 3)
    start_all(nodes)
    first = nodes[0]
    fill(first)
    with SdkClients(first, "grpc", CLIENTS) as clients:
        victims = victims_of(first, KINDS_IN_CLUSTER)
        for serial, victim in enumerate(victims):
            kill_and_heal(first, clients, victim, serial, heal_s)
        # What a killed actor was about to tell peers is found by the next verify.
        for each in nodes[1:]:
            eventually(
                lambda: all(
                    listed(each, f"new{serial}") == [("10.9.0.1", True)]
                    for serial in range(len(victims))
                ),
                repair_s,
                "the other nodes show what was registered",
            )
            check_all(each, clients, "all kills")
    for each in nodes:
        each.stop()


def test_killing_any_actor_loses_nothing(node):
    kill_actors_of_a_lone_node(node, TIMEOUT_S)


def test_killing_any_actor_of_a_cluster_loses_nothing(node):
    kill_actors_of_a_cluster(node, TIMEOUT_S, TIMEOUT_S)


@timed
def test_any_killed_actor_is_back_within_a_second(node):
    kill_actors_of_a_lone_node(node, HEAL_S)


@timed
def test_any_killed_actor_of_a_cluster_is_back_within_a_second(node):
    kill_actors_of_a_cluster(node, HEAL_S, 2 * VERIFY_S)


def test_a_node_whose_root_was_killed_ends(node):
    """Also when the signal comes before another root took its place."""
    for _ in range(3):
        node.start()
        (root,) = actors(node, kind="node")
        node.request("POST", f"/nacre/test/actors/{root['id']}/kill")
        node.stop()


def test_writes_go_on_while_actors_are_killed(node):
    """Clients that try again, as SDKs do, end up with all they registered."""
    node.start()
    stop = threading.Event()

    def kill_some():
        while not stop.is_set():
            for row in actors(node)[:60:3]:
                node.request("POST", f"/nacre/test/actors/{row['id']}/kill")
                if stop.wait(0.05):
                    return

    killer = threading.Thread(target=kill_some)
    killer.start()
    try:
        for number in range(SERVICES):
            for last in range(INSTANCES):
                wait_for(lambda: register(node, f"s{number}", f"10.0.{number}.{last}"), "register")
    finally:
        stop.set()
        killer.join()
    wait_for(
        lambda: all(hosts_of(node, number) == expected(number) for number in range(SERVICES)),
        "all registrations are there",
    )
    for number in range(SERVICES):
        for last in range(INSTANCES):
            check(beat(node, number, last), f"beat of s{number} {last}")
    node.stop()
