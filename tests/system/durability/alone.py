"""A member that starts alone, is cut off or was paused takes nobody back in time, and shows all that it has
acknowledged."""

import concurrent.futures
import contextlib
import hashlib
import pathlib
import signal
import time

from tests.harness.checks import Unavailable, check, check_equal, throughout, wait_for
from tests.harness.nodes import CONFIGS
from tests.harness.processes import PROCESSES
from tests.harness.program import require
from tests.harness.sdk import Sdk
from tests.system.durability.callers import add_mcp_server, wrong_answers_about, wrong_answers_about_mcp
from tests.system.durability.site import GROUP, await_leader, publish_everywhere, start

WATCHED_S = 3
# Longer than the gap that a node takes for a pause.
PAUSE_S = 3
# The first node commits its write while its disk is still busy with the second one.
FLUSH_MS, SLOWER_FLUSH_MS, SECOND_WRITE_AFTER_S = 1500, 1700, 0.3


def md5(content):
    return hashlib.md5(content.encode()).hexdigest()


def member_that_missed_changes(site):
    """The first node runs alone. It has `v1` of `changed`, and lacks `created` and an MCP server."""
    a, b, c = site.cluster()
    start(a, b, c)
    publish_everywhere([a, b, c], "changed", "v1")
    a.stop()
    publish_everywhere([b, c], "changed", "v2")
    publish_everywhere([b, c], "created", "v1")
    add_mcp_server(b)
    b.stop()
    c.stop()
    a.start()
    return a, b, c


def poll(node, contents, timeout_ms):
    """@returns the data IDs that the node reports as changed"""
    lines = "".join(f"{name}\2{GROUP}\2{md5(content)}\1" for name, content in contents.items())
    status, text = node.send_form("POST", f"{CONFIGS}/listener", {"Long-Pulling-Timeout": str(timeout_ms)},
                                  **{"Listening-Configs": lines})
    check_equal(status, 200, f"the status of a long poll: {text}")
    return [x for x in contents if x in text]


def listen(sdk, contents):
    """@returns the same"""
    contexts = [{"dataId": name, "group": GROUP, "tenant": "", "md5": md5(x)} for name, x in contents.items()]
    answer = sdk.call("ConfigBatchListenRequest", {"listen": True, "configListenContexts": contexts})
    return [x["dataId"] for x in answer.get("changedConfigs", [])]


def notified(sdk):
    return {x["dataId"] for kind, x in sdk.received() if kind == "ConfigChangeNotifyRequest"}


def test_member_that_starts_alone_never_says_that_something_does_not_exist(site):
    a, b, _ = member_that_missed_changes(site)
    check_equal(a.read("changed"), (200, "v1"), "the answer for an application that starts")
    check_equal((a.read("created")[0], a.read("unknown")[0]), (503, 503), "the answers about what it lacks")
    # Lists and exports have what the node has.
    wrong = [*wrong_answers_about(a, "created", "v1"), *wrong_answers_about_mcp(a)]
    check_equal([x for x in wrong if not x.startswith(("search", "export", "MCP list"))], [], "wrong answers")

    b.start()
    wait_for(lambda: a.read("created") == (200, "v1"), "it has caught up")
    wait_for(lambda: a.read("unknown")[0] == 404, "it knows what doesn't exist")
    b.kill()
    wait_for(lambda: a.read("unknown")[0] == 503, "it doubts its data again without a leader")
    check_equal(a.read("created"), (200, "v1"), "the answer about what it has")


def test_member_that_starts_alone_reports_changes_only_after_it_has_caught_up(site):
    a, b, _ = member_that_missed_changes(site)
    newest, outdated = {"changed": "v2", "created": "v1"}, {"changed": "v0"}
    with contextlib.closing(Sdk(a)) as current, contextlib.closing(Sdk(a)) as behind:
        check_equal(listen(current, newest) + listen(behind, outdated), [], "changes in the answers over gRPC")
        check_equal(poll(a, newest, 10_000), [], "changes in the answer to a long poll")
        check_equal(notified(current) | notified(behind), set(), "notifications")

        b.start()
        wait_for(lambda: notified(behind) == {"changed"}, "a listener with an older content is notified")
        check_equal(poll(a, outdated, 10_000), ["changed"], "changes for such a long poll")
        throughout(lambda: check_equal(notified(current), set(), "notifications without a change"), WATCHED_S)
        b.publish("created", "v2")
        wait_for(lambda: notified(current) == {"created"}, "the other listener is notified of the next change")


def check_doubt(node, end_fault):
    """The node has `v1` of `changed`, and has missed `v2` and `created`."""
    newest = {"changed": "v2", "created": "v1"}
    with contextlib.closing(Sdk(node)) as current, contextlib.closing(Sdk(node)) as behind:
        check_equal(listen(current, newest) + listen(behind, {"changed": "v0"}), [], "changes in the answers over gRPC")
        throughout(lambda: check_equal(node.read("created")[0], 503, "the answer about what it lacks"), WATCHED_S)
        check_equal(node.read("changed"), (200, "v1"), "the answer for an application that starts")
        check_equal(notified(current) | notified(behind), set(), "notifications")

        end_fault()
        wait_for(lambda: node.read("unknown")[0] == 404, "it knows what doesn't exist")
        wait_for(lambda: notified(behind) == {"changed"}, "a listener with an older content is notified")
        check_equal(notified(current), set(), "notifications without a change")
        node.publish("created", "v2")
        wait_for(lambda: notified(current) == {"created"}, "the other listener is notified of the next change")


def leader_and_followers(site):
    nodes = site.cluster()
    start(*nodes)
    publish_everywhere(nodes, "changed", "v1")
    leader = await_leader(*nodes)
    return leader, *(x for x in nodes if x is not leader)


def change_both(nodes):
    await_leader(*nodes)
    publish_everywhere(nodes, "changed", "v2")
    publish_everywhere(nodes, "created", "v1")


def test_member_that_is_cut_off_doubts_its_data_until_it_has_caught_up(site):
    leader, *others = leader_and_followers(site)
    site.isolate(leader, others)
    change_both(others)
    wait_for(lambda: leader.read("unknown")[0] == 503, "it doubts its data")
    check_doubt(leader, site.heal)


def test_member_that_was_paused_doubts_its_data_until_it_has_caught_up(site):
    leader, paused, other = leader_and_followers(site)
    paused.process.send_signal(signal.SIGSTOP)
    site.isolate(paused, [leader, other])
    change_both([leader, other])
    time.sleep(PAUSE_S)
    leader.kill()
    other.kill()
    paused.process.send_signal(signal.SIGCONT)
    check_equal(paused.read("created")[0], 503, "its first answer about what it lacks")

    def end_fault():
        site.heal()  # no sooner, because the sockets of the killed leader still deliver its entries
        other.start()

    check_doubt(paused, end_fault)


def test_paused_member_notifies_its_listeners_again_after_a_change_of_the_leader(site):
    leader, paused, other = leader_and_followers(site)
    leader.succeed("store", "transfer", other.address, "--server", leader.address)
    await_leader(leader, paused, other)
    with contextlib.closing(Sdk(paused)) as sdk:
        check_equal(listen(sdk, {"changed": "v1"}), [], "changes before the pause")
        paused.process.send_signal(signal.SIGSTOP)
        other.publish("changed", "v2")
        time.sleep(PAUSE_S)
        paused.process.send_signal(signal.SIGCONT)
        wait_for(lambda: notified(sdk) == {"changed"}, "the listener is notified")
    check_equal(paused.read("unknown")[0], 404, "the answer about what doesn't exist")


def test_members_that_start_together_know_what_does_not_exist_as_soon_as_they_are_ready(site):
    nodes = site.cluster()
    for _ in range(2):
        for node in nodes:
            node.launch()
        for node in nodes:
            node.await_ready()
            check_equal(node.read("unknown")[0], 404, f"the first answer of {node.name}")
        publish_everywhere(nodes, "app", "v1")
        for node in nodes:
            node.stop()


def delay_flushes(site, node, delay_ms):
    """Until the node ends."""
    calls = "fsync,fdatasync"
    log = site.run.log(f"{site.name}-strace")
    tracer = PROCESSES.start(["strace", "-f", "-p", str(node.process.pid), "-o", "/dev/null", "-e", f"trace={calls}",
                              "-e", f"inject={calls}:delay_enter={delay_ms * 1000}"], stderr=log)
    output = pathlib.Path(log.name)
    wait_for(lambda: "attached" in output.read_text() or tracer.poll() is not None, "strace has started")
    if tracer.poll() is not None:
        raise Unavailable(f"no slow disks: {output.read_text().strip()}")
    site.run.close_logs([log])


def check_slow_disk(site, at_leader):
    require("strace")
    nodes = site.cluster()
    for x in nodes:
        x.environment["LSAN_OPTIONS"] = "detect_leaks=0"  # the leak check can't run under strace
    start(*nodes)
    leader = await_leader(*nodes)
    node = next(x for x in nodes if (x is leader) == at_leader)
    other = next(x for x in nodes if x is not node)
    publish_everywhere(nodes, "app", "v1")
    for x in nodes:
        delay_flushes(site, x, FLUSH_MS if x is node else SLOWER_FLUSH_MS)
    with concurrent.futures.ThreadPoolExecutor() as pool:
        first = pool.submit(node.publish, "app", "v2")
        time.sleep(SECOND_WRITE_AFTER_S)
        check(not first.done(), "the disks are not slow")
        pool.submit(other.try_to_publish, "second", "1")
        first.result()
        for x in nodes:
            x.process.send_signal(signal.SIGTERM)
    for x in nodes:
        check_equal(PROCESSES.wait(x.process, x.patience_s), 0, f"exit status of {x.name}")
    node.start()
    check_equal(node.read("app"), (200, "v2"), "the acknowledged write")


def test_leader_that_stops_on_a_slow_disk_shows_its_last_write(site):
    check_slow_disk(site, at_leader=True)


def test_follower_that_stops_on_a_slow_disk_shows_its_last_write(site):
    check_slow_disk(site, at_leader=False)
