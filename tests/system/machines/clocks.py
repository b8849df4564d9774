"""One wrong wall clock."""

import json
import time

from tests.harness.checks import NeedsPlainBuild, Unavailable, check, check_equal, throughout, wait_for
from tests.harness.commands import run
from tests.harness.nodes import AUTH_ON, CONFIGS, start_all
from tests.harness.processes import is_emulated, is_sanitized
from tests.harness.users import create_admin
from tests.system.linearizable.clock import Clock, built_library

HOUR_S = 3600
# Overrides and drafts are checked several times meanwhile.
WATCH_S = 4


def start_with_clocks(nodes, *settings):
    """@returns the clock of each node"""
    if is_sanitized(nodes[0].binary) or is_emulated(nodes[0].binary):
        raise NeedsPlainBuild("this node can't preload a library")
    if not (library := built_library(nodes[0].folder)):
        raise Unavailable("needs cc")
    clocks = {}
    for node in nodes:
        of_cluster = node.environment
        clocks[node] = Clock(node, library)
        node.environment |= of_cluster
    start_all(nodes, settings=settings)
    for node in nodes:
        # Only then does each know the clocks of both others.
        wait_for(lambda: node.metric("nacre_store_voters") == 3 and node.metric("nacre_raft_has_leader"), "a leader")
    return clocks


def leader_of(nodes):
    return wait_for(lambda: next((x for x in nodes if x.runs() and x.metric("nacre_raft_is_leader")), None), "a leader")


def take_offline(node, span):
    for ip in ("10.0.0.1", "10.0.0.2"):
        node.register("shop", ip, ephemeral="false")
    run(node, "offline", "shop", "10.0.0.2:8080", "--for", span, "--yes")


def listed(node):
    return [x["ip"] for x in node.get("/nacos/v1/ns/instance/list", serviceName="shop")["hosts"]]


def check_stays_offline(node):
    wait_for(lambda: listed(node) == ["10.0.0.1"], "the instance is offline")
    throughout(lambda: check_equal(listed(node), ["10.0.0.1"], "instances"), WATCH_S)


def test_a_leader_whose_clock_jumps_ends_no_override(nodes):
    clocks = start_with_clocks(nodes)
    leader = leader_of(nodes)
    take_offline(leader, "30m")
    clocks[leader].step_to(HOUR_S)
    check_stays_offline(leader)
    check_equal(round(leader.metric("nacre_clock_offset_seconds") / 60), 60, "minutes in the metric")
    check_equal({x.metric("nacre_clock_offset_seconds") for x in nodes if x is not leader}, {0}, "the others' metric")
    for clock in clocks.values():
        clock.step_to(HOUR_S)
    wait_for(lambda: len(listed(leader)) == 2, "the override ends when most clocks say so")


def test_a_slow_follower_sets_the_right_end(nodes):
    clocks = start_with_clocks(nodes)
    follower = next(x for x in nodes if x is not leader_of(nodes))
    clocks[follower].step_to(-600)
    take_offline(follower, "5m")
    check_stays_offline(follower)


def test_a_wrong_clock_ends_no_override_before_the_third_node_starts(nodes):
    clocks = start_with_clocks(nodes)
    take_offline(nodes[0], "30m")
    check_stays_offline(nodes[1])
    for node in nodes:
        node.stop()
    wrong = nodes[0]
    clocks[wrong].step_to(8 * HOUR_S)
    start_all(nodes[:2], same_data=True)

    def leads():
        wrong.request("POST", "/nacre/admin/store/transfer", to=wrong.address)
        return leader_of(nodes) is wrong

    wait_for(leads, "the node with the wrong clock leads")
    check_stays_offline(wrong)


def test_overrides_end_while_a_single_node_waits_for_further_members(nodes):
    first = nodes[0]
    of_cluster, first.options = first.options, ["--mode", "standalone"]
    first.start()
    take_offline(first, "5s")
    first.stop()
    first.options = of_cluster
    first.start(same_data=True)
    wait_for(lambda: len(listed(first)) == 2, "the override has ended")


def test_a_node_restarts_with_a_wrong_clock_while_another_is_down(nodes):
    clocks = start_with_clocks(nodes, AUTH_ON)
    wrong, right, down = nodes
    wrong.token = right.token = create_admin(right)
    for ip in ("10.0.0.1", "10.0.0.2"):
        right.register("shop", ip, ephemeral="false")
    down.stop()
    for ahead_s in (8 * HOUR_S, -8 * HOUR_S):
        wrong.stop()
        clocks[wrong].step_to(ahead_s)
        wrong.start(same_data=True, settings=[AUTH_ON])
        wait_for(lambda: wrong.metric("nacre_raft_has_leader") and wrong.metric("nacre_clock_offset_seconds"),
                 "it knows the other clock")
        wait_for(lambda: wrong.request("GET", "/nacre/admin/namespaces")[0] == 200, "it accepts the earlier token")
    right.token = wrong.await_login("nacos", "secret")
    check_equal(len(listed(right)), 2, "instances, with a token from the slow node")
    run(wrong, "offline", "shop", "10.0.0.2:8080", "--for", "5m", "--yes")
    check_stays_offline(right)


def test_a_node_that_starts_alone_with_a_wrong_clock_keeps_its_history(nodes):
    clocks = start_with_clocks(nodes)
    wrong = nodes[0]
    for number in range(4):
        wrong.publish("app.yaml", f"a: {number}")

    def versions():
        return wrong.get("/nacos/v1/cs/history", search="accurate", dataId="app.yaml", group="G")["totalCount"]

    before = versions()
    for node in nodes:
        node.stop()
    clocks[wrong].step_to(40 * 24 * HOUR_S)
    wrong.launch(same_data=True)
    time.sleep(WATCH_S)
    start_all(nodes[1:], same_data=True)
    wrong.await_ready()
    throughout(lambda: check_equal(versions(), before, "versions"), WATCH_S)


def test_one_clock_spoils_no_token_and_publishes_no_draft(nodes):
    clocks = start_with_clocks(nodes, AUTH_ON)
    leader = leader_of(nodes)
    other = next(x for x in nodes if x is not leader)
    check_equal(leader.set_password("nacos", "secret")[0], 0, "exit status of nacre password")
    admin = other.await_login("nacos", "secret")

    def succeeds(method, path, token=admin, **form):
        status, text = other.request(method, path, accessToken=token, **form)
        check_equal(status, 200, f"{method} {path}: {text}")
        return text

    succeeds("POST", "/nacos/v3/auth/user", username="ann", password="secret")
    succeeds("POST", "/nacos/v3/auth/role", username="ann", role="ann")
    succeeds("POST", "/nacos/v3/auth/permission", role="ann", resource="*:*:*", action="rw")
    succeeds("PUT", "/nacre/admin/review", namespaceId="public")
    # As from a command on a machine whose clock is slow.
    draft = json.loads(succeeds("POST", "/nacre/admin/drafts", other.await_login("ann", "secret"), dataId="app.yaml",
                                groupName="G", content="a: 1", publishIn="45m",
                                publishAt=round(time.time() + 60) * 1000))
    check_equal(round((draft["publishAt"] / 1000 - time.time()) / 60), 45, "minutes until the draft is due")
    digest = json.loads(succeeds("GET", "/nacre/admin/drafts/comparison", id=draft["id"]))["digest"]
    succeeds("POST", "/nacre/admin/drafts/approve", id=draft["id"], digest=digest)

    def check_unpublished():
        status, text = leader.request("GET", CONFIGS, dataId="app.yaml", group="G", accessToken=admin)
        check_equal(status, 404, f"the configuration, with an earlier token: {text}")

    for ahead_s in (8 * HOUR_S, -8 * HOUR_S):
        clocks[leader].step_to(ahead_s)
        throughout(check_unpublished, WATCH_S)
        token = leader.await_login("ann", "secret")
        succeeds("GET", "/nacre/admin/namespaces", token)
        renewed = json.loads(leader.request("POST", "/nacos/v1/auth/login", accessToken=token)[1])
        check(4 * HOUR_S < renewed["tokenTtl"] <= 5 * HOUR_S + 5, renewed)
