"""What nodes say is true: that something doesn't exist, that the cluster is healthy, that a node can be stopped."""

import asyncio
import concurrent.futures
import time

from tests.harness.checks import check, check_equal, eventually, wait_for
from tests.harness.disks import MIB
from tests.harness.grpc_wire import connect_sdk
from tests.harness.nodes import CONFIGS
from tests.system.durability.callers import wrong_answers_about
from tests.system.durability.site import (
    GROUP,
    UNHEALTHY,
    await_answer,
    await_leader,
    content_of,
    publish_everywhere,
    start,
)

# Less than `preStop` allows, and far less than the limit of `nacre drain --wait`.
GIVES_UP_WITHIN_S = 60


def cluster_with_app(site):
    a, b, c = site.cluster()
    start(a, b, c)
    publish_everywhere([a, b, c], "app", "v1")
    return a, b, c


def check_serves_only_instances(node):
    instance = {"serviceName": "shop", "ip": "10.0.0.1", "port": 80}
    eventually(lambda: node.request("POST", "/nacos/v1/ns/instance", **instance)[0] == 200, 90, "it takes instances")
    check_equal(len(node.get("/nacos/v1/ns/instance/list", serviceName="shop")["hosts"]), 1, "instances")
    check_equal(node.read("app")[0], 503, "the answer about a configuration")
    check_equal(wrong_answers_about(node, "app", "v1"), [], "wrong answers")
    poll = node.send_form("POST", f"{CONFIGS}/listener", {"Long-Pulling-Timeout": "30000"},
                          **{"Listening-Configs": f"app\2{GROUP}\2md5\1"})
    check_equal(poll[0], 503, "the answer to a listener")


def test_empty_node_that_reaches_nobody_serves_no_configurations(site):
    a, b, c = cluster_with_app(site)
    a.kill()
    site.isolate(a, (b, c))
    a.start(same_data=False)
    check_serves_only_instances(a)
    status, text = a.command("backup", "file", "--server", a.address)
    check(status != 0 and "use another node" in text, f"a backup of it is refused: {text}")


def check_backup_is_written_but_fails(node, file, *way, reason=""):
    status, text = node.command("backup", file, *way)
    check(status == 1 and f"written: {file}" in text and "may lack the latest changes" in text and reason in text,
          f"{file}: {status} {text}")
    node.succeed("store", "check", file)


def test_backup_of_a_node_that_is_cut_off_is_written_but_fails(site):
    a, b, c = cluster_with_app(site)
    here = ("--port", a.port)
    ways = {"remote": ("--server", a.address), "port": here, "folder": ("--data-dir", a.data),
            "both": (*here, "--data-dir", a.data)}
    for name, way in ways.items():
        a.succeed("backup", f"connected-{name}", *way)
    site.isolate(a, (b, c))
    wait_for(lambda: a.store()["leader"] == "0", "the node has no leader")
    for name, way in ways.items():
        check_backup_is_written_but_fails(a, name, *way, reason="leader")
    await_leader(b, c)
    b.succeed("backup", "majority", "--data-dir", b.data)


def test_backup_of_a_stopped_member_is_written_but_fails(site):
    a, b, c = cluster_with_app(site)
    await_leader(a, b, c)
    a.stop()
    publish_everywhere([b, c], "app", "v2")
    check_backup_is_written_but_fails(a, "stopped", "--data-dir", a.data)
    check_backup_is_written_but_fails(b, "beside-a-current-node", "--data-dir", a.data, "--port", b.port)
    a.start()
    wait_for(lambda: a.read("app") == (200, "v2"), "it has caught up")
    a.succeed("backup", "returned", "--data-dir", a.data)


def test_backup_of_a_follower_with_a_full_disk_is_written_but_fails(site):
    a, b, c = site.cluster()
    disk = site.add_disk(a)
    start(a, b, c)
    await_leader(a, b, c)
    disk.fill()
    for i in range(100):
        b.publish(f"other-{i}", content_of("other"))
    wait_for(lambda: a.store()["state"] != "current", "it knows that it lacks changes")
    file = site.folder / "backup"
    check_backup_is_written_but_fails(a, file, "--port", a.port, reason="not current")
    file.unlink()
    disk.make_room()
    await_answer(lambda: a.read("other-99")[0], lambda x: x == 200, "it has caught up")
    a.succeed("backup", file, "--port", a.port)


def test_empty_node_without_a_leader_serves_no_configurations(site):
    a, b, c = cluster_with_app(site)
    a.kill()
    b.kill()
    wait_for(lambda: c.store()["leader"] == "0", "there is no leader")
    a.launch(same_data=False)
    check_serves_only_instances(a)
    b.launch(same_data=False)
    wait_for(lambda: not a.is_ready(), "a rolling restart stops before it erases the last copy")
    b.kill()
    b.starts -= 1  # its disk is back
    b.start()
    await_answer(lambda: a.read("app"), lambda x: x == (200, "v1"), "it has the configuration")


async def is_asked_to_move(node, make_it_fall_behind):
    sdk = await connect_sdk(node.port + 1000, host=node.host.address)
    listened = {"dataId": "app", "group": GROUP, "tenant": "", "md5": ""}
    await sdk.call("ConfigBatchListenRequest", {"listen": True, "configListenContexts": [listened]})
    await asyncio.to_thread(make_it_fall_behind)
    for _ in range(300):
        if "ConnectResetRequest" in str(sdk.requests):
            return True
        await asyncio.sleep(0.1)
    return False


def test_node_with_a_full_disk_gives_up_its_listeners_and_gets_no_others(site):
    a, b, c = site.cluster()
    disk = site.add_disk(a)
    start(a, b, c)
    b.publish("app", "v1")

    def fall_behind():
        disk.fill()
        for i in range(100):
            b.publish(f"other-{i}", content_of("other"))
        b.publish("app", "v2")

    check(asyncio.run(is_asked_to_move(a, fall_behind)), "its listener is asked to move")
    check_equal((a.read("app")[0], a.is_ready()), (503, False), "its answer and its readiness")
    check_equal(wrong_answers_about(a, "app", "v2"), [], "wrong answers")
    takers = {x["address"]: x["takesClients"] for x in b.get("/nacre/admin/connections")["nodes"]}
    check_equal(takers, {a.address: False, b.address: True, c.address: True}, "nodes that take clients")
    b.kill()
    c.kill()
    await_answer(lambda: a.read("app"), lambda x: x == (200, "v1"), "the last node serves what it has")


def test_restarted_node_never_serves_the_state_from_before_its_stop(site):
    a, b, c = cluster_with_app(site)
    leader = await_leader(a, b, c)
    follower = a if leader is not a else b
    follower.stop()
    for i in range(60):
        leader.publish(f"other-{i}", content_of("other"))
    leader.publish("app", "v2")
    leader.send_slowly()
    follower.launch()
    eventually(lambda: follower.read("app")[0], 60, "it listens")
    answer = await_answer(lambda: follower.read("app"), lambda x: x[0] != 503, "it serves", pause_s=0.01)
    check_equal(answer, (200, "v2"), "its first answer")


def check_verdicts(node, problem, reason):
    await_answer(node.status, lambda x: x[0] == UNHEALTHY and problem in x[1], "the status has it", pause_s=0.5)
    began = time.monotonic()
    status, text = node.command("drain", "--wait", "--server", node.address)
    check(status != 0 and reason in text and "can be stopped" not in text, f"the drain says why: {text}")
    check(time.monotonic() - began < GIVES_UP_WITHIN_S, "the drain gives up in time")
    check(node.get("/nacre/admin/drain")["draining"], "it has moved its clients all the same")
    node.succeed("drain", "--wait", "--force", "--server", node.address)


def test_status_and_drain_see_a_broken_link_between_two_other_nodes(site):
    a, b, c = cluster_with_app(site)
    site.isolate(a, [b])
    check_verdicts(c, "(reported by ", "can't reach each other")


def test_drain_that_allows_no_stop_keeps_the_leadership(site):
    nodes = cluster_with_app(site)
    leader = await_leader(*nodes)
    b, c = (x for x in nodes if x is not leader)
    site.isolate(b, [c])
    await_answer(leader.status, lambda x: x[0] == UNHEALTHY, "the status has the broken link", pause_s=0.5)
    check(leader.command("drain", "--wait", "--server", leader.address)[0] != 0, "the drain allows a stop")
    check(not leader.has_logged("store-leadership-transfer"), "the leader has handed over")
    for node in nodes:
        node.publish("app", node.name)
    site.heal()
    wait_for(lambda: await_leader(*nodes) is not leader, "another node leads after the repair")


def test_drain_sees_a_link_that_broke_just_before_it(site):
    a, b, c = site.cluster()
    start(a, b, c, settings=["nacre.drain.notice-ms=0"])  # the usual wait for load balancers outlasts old reports
    a.drain()  # so it has reports that allow its stop
    a.succeed("drain", "--undo", "--server", a.address)
    site.isolate(b, [c])
    status, text = a.command("drain", "--wait", "--server", a.address)
    check(status != 0 and "can't reach each other" in text, f"the drain is refused: {status} {text}")


def test_status_and_drain_see_the_full_disk_of_another_node(site):
    a, b, c = site.cluster()
    disk = site.add_disk(a)
    start(a, b, c)
    disk.fill()
    check_verdicts(b, f"error: {a.address}: ", f"{a.address} can't write")


def drain_and_stop(node):
    """Like `preStop` and the packages. @returns the seconds that it took"""
    began = time.monotonic()
    node.command("drain", "--wait", "--server", node.address)
    node.stop()
    return time.monotonic() - began


def test_whole_cluster_stops_in_turn_or_at_once(site):
    nodes = cluster_with_app(site)
    in_turn = [drain_and_stop(x) for x in nodes]
    start(*nodes)
    with concurrent.futures.ThreadPoolExecutor() as pool:
        at_once = list(pool.map(drain_and_stop, nodes))
    check(max(in_turn + at_once) < GIVES_UP_WITHIN_S, f"seconds for each stop: {in_turn}, {at_once}")


def test_status_reports_a_filling_disk_before_a_write_fails(site):
    a = site.node()
    disk = site.add_disk(a, 128 * MIB)
    a.start()
    disk.fill(left_bytes=4 * MIB)
    check_equal(a.problem_names(), ["disk-almost-full"], "problems")
    disk.fill(left_bytes=MIB // 2)
    a.await_problem("disk-full")
    disk.make_room()
    wait_for(lambda: not a.problem_names(), "the problems end")
