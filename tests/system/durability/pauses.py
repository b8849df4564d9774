"""A write that has waited in a paused node never reverts a later one. A busy node doesn't count as paused."""

import asyncio
import contextlib
import http.client
import os
import pathlib
import select
import signal
import time
import urllib.parse

from tests.harness.checks import check, check_equal, wait_for
from tests.harness.grpc_wire import CallFailed, connect_sdk
from tests.harness.linux import held_thread
from tests.harness.nodes import CONFIGS, INSTANCE
from tests.system.durability.callers import SUCCESS
from tests.system.durability.site import GROUP, await_leader, publish_everywhere, start
from tests.system.publishing.command import ROLLOUTS

PAUSE_S = 7
# The gap that a node takes for a pause.
SHORTEST_PAUSE_S = 2
# Far below the timeout of a write.
BUSY_S = 0.3
# The node's threads race when it resumes, so each kind of request gets several chances.
CONNECTIONS = 4
# The actors of services race when a node catches up, so each kind of change gets several chances.
SERVICES = 4
SERVICE = "/nacos/v2/ns/service"


def send_over_http(connection, method, name):
    connection.request(method, f"{CONFIGS}?{urllib.parse.urlencode({'dataId': name, 'group': GROUP, 'content': 'v1'})}")


@contextlib.contextmanager
def paused(node):
    node.process.send_signal(signal.SIGSTOP)
    os.waitid(os.P_PID, node.process.pid, os.WSTOPPED)
    try:
        yield
        time.sleep(PAUSE_S)
    finally:
        node.process.send_signal(signal.SIGCONT)


def overwrite(others, names):
    await_leader(*others)
    for name in names:
        publish_everywhere(others, name, "v2")


def pause_with_http_requests(node, others):
    """@returns the data IDs, and the number of acknowledged requests"""
    kept = {(method, f"{method}-{i}"): http.client.HTTPConnection(node.address, timeout=node.patience_s)
            for method in ("POST", "DELETE") for i in range(CONNECTIONS)}
    for connection in kept.values():
        connection.request("GET", "/nacre/admin/store")
        connection.getresponse().read()
    names = ["abandoned", *(name for _, name in kept)]
    with paused(node):
        with contextlib.closing(http.client.HTTPConnection(node.address)) as abandoned:
            send_over_http(abandoned, "POST", "abandoned")
        for (method, name), connection in kept.items():
            send_over_http(connection, method, name)
        overwrite(others, names)
    acknowledged = 0
    for connection in kept.values():
        with contextlib.closing(connection), contextlib.suppress(ConnectionError):
            acknowledged += connection.getresponse().status == 200
    return names, acknowledged


async def pause_with_grpc_requests(node, others):
    """@returns the same"""
    sdks = {f"grpc-{i}": await connect_sdk(node.port + 1000, host=node.host.address) for i in range(CONNECTIONS)}
    for sdk in sdks.values():
        while (await sdk.call("HealthCheckRequest", {}))[1]["resultCode"] != SUCCESS:
            await asyncio.sleep(0.1)
    with paused(node):
        calls = [sdk.begin_call("ConfigPublishRequest", {"dataId": name, "group": GROUP, "tenant": "", "content": "v1"})
                 for name, sdk in sdks.items()]
        overwrite(others, sdks)
    acknowledged = 0
    for call in calls:
        with contextlib.suppress(CallFailed):
            acknowledged += (await asyncio.wait_for(call, node.patience_s))[1]["resultCode"] == SUCCESS
    for sdk in sdks.values():
        sdk.close()
    return list(sdks), acknowledged


def check_pause(site, at_leader, over_grpc):
    nodes = site.cluster()
    start(*nodes)
    leader = await_leader(*nodes)
    node = next(x for x in nodes if (x is leader) == at_leader)
    others = [x for x in nodes if x is not node]
    names, acknowledged = (asyncio.run(pause_with_grpc_requests(node, others)) if over_grpc
                           else pause_with_http_requests(node, others))
    publish_everywhere([node, *others], "later", "1")  # it follows all that the node has proposed
    for x in nodes:
        check_equal([name for name in names if x.read(name) != (200, "v2")], [], f"reverted writes at {x.name}")
    check_equal(acknowledged, 0, "acknowledged requests from the pause")


def test_paused_follower_refuses_old_writes_over_http(site):
    check_pause(site, at_leader=False, over_grpc=False)


def test_paused_leader_refuses_old_writes_over_http(site):
    check_pause(site, at_leader=True, over_grpc=False)


def test_paused_follower_refuses_old_writes_over_grpc(site):
    check_pause(site, at_leader=False, over_grpc=True)


def test_paused_leader_refuses_old_writes_over_grpc(site):
    check_pause(site, at_leader=True, over_grpc=True)


def actor_thread_of(node):
    threads = pathlib.Path(f"/proc/{node.process.pid}/task").iterdir()
    return next(int(x.name) for x in threads if (x / "comm").read_text() == "nacre-actors\n")


def leader_and_follower_with_one_actor_thread(site):
    nodes = site.cluster()
    start(*nodes, settings=["nacre.actor-threads=1"])
    leader = await_leader(*nodes)
    node = next(x for x in nodes if x is not leader)
    publish_everywhere([node], "app", "v1")
    return leader, node


def test_write_waits_for_busy_actors(site):
    leader, node = leader_and_follower_with_one_actor_thread(site)
    with contextlib.closing(http.client.HTTPConnection(node.address, timeout=node.patience_s)) as connection:
        with held_thread(actor_thread_of(node)):
            send_over_http(connection, "POST", "waiting")
            check(not select.select([connection.sock], [], [], BUSY_S)[0], "an answer while the actors are held")
        answer = connection.getresponse()
        check_equal((answer.status, answer.read()), (200, b"true"), "the answer after the wait")
    wait_for(lambda: leader.read("waiting") == (200, "v1"), "the leader has the write")


def test_node_whose_actors_are_busy_takes_writes(site):
    leader, node = leader_and_follower_with_one_actor_thread(site)
    with held_thread(actor_thread_of(node)):  # as a long task would
        began = time.monotonic()
        status, text = node.try_to_publish("early", "1")  # no actor passes it to the leader
        check(status == 503 and time.monotonic() - began > SHORTEST_PAUSE_S, f"no timeout: {status} {text}")
    check("may be outdated" not in text, f"the node takes itself for paused: {text}")
    check_equal(node.try_to_publish("late", "1"), (200, "true"), "the answer as soon as the actors run again")
    wait_for(lambda: leader.read("late") == (200, "1"), "the leader has the write")


def test_follower_that_lacks_a_rollout_ends_it_with_the_formal_content(site):
    nodes = site.cluster()
    start(*nodes)
    publish_everywhere(nodes, "app", "v1")
    leader = await_leader(*nodes)
    follower = next(x for x in nodes if x is not leader)
    key = {"namespaceId": "public", "groupName": GROUP, "dataId": "app"}
    # The request races with the rollout when the follower resumes.
    for _ in range(CONNECTIONS):
        with contextlib.closing(http.client.HTTPConnection(follower.address, timeout=follower.patience_s)) as caller:
            follower.process.send_signal(signal.SIGSTOP)
            check_equal(leader.send_form("POST", ROLLOUTS, **key, content="bad")[0], 200, "the start of a rollout")
            send_over_http(caller, "POST", "app")
            time.sleep(BUSY_S)
            follower.process.send_signal(signal.SIGCONT)
            check_equal(caller.getresponse().read(), b"true", "the answer to the publish")
        wait_for(lambda: not any(x.get(ROLLOUTS)["rollouts"] for x in nodes), "the rollout has ended")


def test_follower_applies_missed_changes_of_a_service_in_their_order(site):
    nodes = site.cluster()
    start(*nodes)
    leader = await_leader(*nodes)
    follower = next(x for x in nodes if x is not leader)
    deleted, renewed = ([f"{kind}-{i}" for i in range(SERVICES)] for kind in ("deleted", "renewed"))
    persistent = {"ip": "127.0.0.7", "port": 1, "ephemeral": "false"}
    with paused(follower):
        for name in deleted + renewed:
            leader.register(name, **persistent)
            check_equal(leader.request("DELETE", INSTANCE, serviceName=name, **persistent)[0], 200, "the removal")
            check_equal(leader.request("DELETE", SERVICE, serviceName=name)[0], 200, "the deletion")
        for name in renewed:
            check_equal(leader.request("POST", SERVICE, serviceName=name, ephemeral="true")[0], 200, "the creation")
    publish_everywhere([leader, follower], "later", "1")
    follower.get(f"{INSTANCE}/list", serviceName="any", consistency="linearizable")  # waits for all changes
    check_equal(sorted(follower.get(f"{SERVICE}/list")["data"]["services"]), renewed, "the services of the follower")
    for name in renewed:
        leader.register(name, "127.0.0.8")
        wait_for(lambda: follower.get(f"{INSTANCE}/list", serviceName=name)["hosts"], f"the follower lists {name}")
