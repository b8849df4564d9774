"""Instances without heartbeats leave the lists in time, and those with heartbeats stay, whatever one node does."""

import itertools
import json
import time

from tests.harness.checks import check, wait_for
from tests.harness.nodes import INSTANCE
from tests.system.naming.site import MARGIN_S, POLL_S, await_none, await_state, check_none_for, other_lists, start_together

SERVICE = "shop"
UNHEALTHY_AFTER_S, GONE_AFTER_S = 15, 30
# For a verdict to reach the other nodes.
SPREAD_S = 10
# `nacos.naming.client.expired.time`, and what follows from it.
EXPIRED_S = 36
EXPIRED = f"nacos.naming.client.expired.time={EXPIRED_S * 1000}"
LONGEST_SILENCE_S = EXPIRED_S + max(0, GONE_AFTER_S - EXPIRED_S / 6)
# A node judges the clients of others only after it has run for so long.
LISTENING_S = GONE_AFTER_S + EXPIRED_S / 3
TOMBSTONE_S = 40


class Instances:
    """Some that send heartbeats to `nodes`, and some that send none. So many that each node is responsible
    for both kinds, and so few that no node suspects its own network."""

    def __init__(self, site, nodes, silent_count):
        self.living = [f"10.0.1.{i}" for i in range(1, 10)]
        self.silent = [f"10.0.2.{i}" for i in range(1, silent_count + 1)]
        site.heartbeats(SERVICE, dict(zip(self.living, itertools.cycle(nodes))))
        self.began = time.monotonic()
        for ip, node in zip(self.silent, itertools.cycle(nodes)):
            node.register(SERVICE, ip)
        self.registered = time.monotonic()
        everything = dict.fromkeys(self.living + self.silent, True)
        await_none(lambda: other_lists(nodes, [SERVICE], everything), "the nodes list all instances")

    def judge(self, node, unhealthy_after_s, gone_after_s):
        """A slow answer never counts against the node: it is late by the time of the question, and early by
        that of the answer."""
        asked_s = time.monotonic() - self.registered
        listed = node.listed(SERVICE)
        answered_s = time.monotonic() - self.began

        def forbid(ips, what):
            check(not ips, f"after {asked_s:.1f} s, {node.name} {what}: {ips}")

        forbid([x for x in self.living if x not in listed], "lacks instances with heartbeats")
        forbid([x for x in self.living if not listed[x]], "has unhealthy instances with heartbeats")
        if answered_s < UNHEALTHY_AFTER_S - 1:
            forbid([x for x in self.silent if not listed.get(x)], "has already judged silent instances")
        if answered_s < GONE_AFTER_S - 1:
            forbid([x for x in self.silent if x not in listed], "has already removed silent instances")
        if asked_s > unhealthy_after_s + SPREAD_S + MARGIN_S:
            forbid([x for x in self.silent if listed.get(x)], "lists silent instances as healthy")
        if asked_s > gone_after_s + SPREAD_S + MARGIN_S:
            forbid([x for x in self.silent if x in listed], "lists silent instances")

    def watch(self, nodes, unhealthy_after_s, gone_after_s, longer_s=5, meanwhile=lambda: None):
        """Until all deadlines have been over for `longer_s`."""
        end = self.registered + gone_after_s + SPREAD_S + MARGIN_S + longer_s
        while True:
            is_last = time.monotonic() > end
            meanwhile()
            for node in nodes:
                self.judge(node, unhealthy_after_s, gone_after_s)
            if is_last:
                return
            time.sleep(POLL_S)


def in_turn(steps):
    """Each step is an action, and the seconds until the next one. @returns a function that does what is due"""
    steps, due = iter(steps), 0

    def go_on():
        nonlocal due
        if time.monotonic() >= due and (step := next(steps, None)):
            action, seconds = step
            action()
            due = time.monotonic() + seconds

    return go_on


# --- instances that may be silent ---


def check_kept(nodes, wanted):
    def others():
        return other_lists(nodes, [SERVICE], wanted)

    await_none(others, f"the nodes list {wanted}")
    check_none_for(LONGEST_SILENCE_S + SPREAD_S + MARGIN_S, others, f"the nodes keep {wanted}")


def test_instances_with_their_own_terms_outlast_the_longest_silence(site):
    nodes = site.running_cluster(EXPIRED)
    long_terms = {"preserved.heart.beat.timeout": "600000", "preserved.ip.delete.timeout": "600000"}
    nodes[0].register(SERVICE, "10.0.2.1", metadata=json.dumps({"enableClientBeat": "true"}))
    nodes[0].register(SERVICE, "10.0.2.2", metadata=json.dumps(long_terms))
    check_kept(nodes, {"10.0.2.1": True, "10.0.2.2": True})


def test_instances_outlast_the_longest_silence_if_expiry_is_off(site):
    nodes = site.running_cluster(EXPIRED, "nacos.naming.expireInstance=false")
    nodes[0].register(SERVICE, "10.0.2.1")
    check_kept(nodes, {"10.0.2.1": False})


# --- a sick node ---


def play_sick_node(site, cycle_of):
    a, b, c = site.running_cluster(EXPIRED)
    time.sleep(LISTENING_S)
    instances = Instances(site, [a, b], 18)
    instances.watch([a, b], LONGEST_SILENCE_S, LONGEST_SILENCE_S, meanwhile=in_turn(itertools.cycle(cycle_of(c))))


def test_silent_instances_go_while_a_node_keeps_crashing(site):
    play_sick_node(site, lambda node: [(node.kill, 2), (node.launch, 8)])


def test_silent_instances_go_while_a_node_keeps_stalling(site):
    play_sick_node(site, lambda node: [(node.pause, 3), (node.resume, 3)])


# --- a machine that is off ---


def play_silent_member(site, steps_of):
    a, b, c = site.running_cluster(EXPIRED)
    for node in (a, b):
        site.break_link(node, c)  # otherwise its host would refuse connections, which shows a crash
    c.kill()
    await_state([a, b], c, "DOWN")
    time.sleep(LISTENING_S)
    instances = Instances(site, [a], 18)
    disturb = in_turn(steps_of(b))

    def meanwhile():
        disturb()
        check(a.state_of(c) != "UP", "A shows the silent member as UP")

    instances.watch([a], LONGEST_SILENCE_S, LONGEST_SILENCE_S, meanwhile=meanwhile)
    b.await_ready()
    await_state([a, b], c, "DOWN")
    instances.judge(b, LONGEST_SILENCE_S, LONGEST_SILENCE_S)


def test_silent_member_stays_down_when_another_restarts(site):
    play_silent_member(site, lambda node: [(node.stop, 0), (node.launch, 0)])


def test_silent_member_stays_down_when_another_pauses(site):
    play_silent_member(site, lambda node: [(node.pause, 2.5), (node.resume, 0)])


def test_a_minority_keeps_serving_after_its_only_grpc_client_fell_silent(site):
    a, b = site.cluster(2)
    start_together(a, b)
    living = [f"10.0.1.{i}" for i in range(1, 5)]
    site.heartbeats(SERVICE, dict.fromkeys(living, a))
    sdk = site.sdk(a)
    sdk.register("other", "10.0.2.1")
    sdk.connection.acknowledges = False
    b.pause()
    wait_for(sdk.connection.stream_end.done, "A closes the silent connection")
    check_none_for(SPREAD_S, lambda: refuses(a) or other_lists([a], [SERVICE], dict.fromkeys(living, True)), "A serves")


# --- a node that refuses heartbeats ---


def refuses(node):
    return node.request("GET", f"{INSTANCE}/list", serviceName=SERVICE)[0] == 503


def test_heartbeat_timeouts_restart_when_a_node_serves_again(site):
    nodes = a, b, c = site.running_cluster()
    a.stop()
    # After its pause, A looks for members until the timeouts would be over.
    a.start(settings=[f"nacre.cluster.load-patience-ms={UNHEALTHY_AFTER_S * 1000}"])
    await_state(nodes, a, "UP")
    b.stop()
    c.stop()
    a.register(SERVICE, "10.0.1.1")
    a.pause()
    time.sleep(6)  # longer than a node may pause without loading the data again
    a.resume()
    wait_for(lambda: refuses(a), "A refuses requests")
    wait_for(lambda: not refuses(a), "A serves again")
    check_none_for(UNHEALTHY_AFTER_S - 2 * MARGIN_S, lambda: other_lists([a], [SERVICE], {"10.0.1.1": True}),
                   "the instance stays healthy")


# --- a broken link ---


def test_silent_instances_go_with_one_broken_link(site):
    nodes = a, b, c = site.running_cluster(f"nacre.cluster.tombstone-term-ms={TOMBSTONE_S * 1000}")
    site.break_link(a, c)
    instances = Instances(site, nodes, 12)
    # They must not return when the nodes have forgotten the removals.
    instances.watch(nodes, UNHEALTHY_AFTER_S, GONE_AFTER_S, longer_s=TOMBSTONE_S + SPREAD_S)
