"""What a deployment script relies on: `nacre offline` leaves a usable instance, and `--wait` also waits for subscribers
that are between two nodes."""

import contextlib
import json
import os
import signal
import time

from tests.harness.checks import SLOWNESS, TIMEOUT_S, check, check_equal, throughout, wait_for
from tests.harness.commands import UNHEALTHY, Command
from tests.harness.processes import PROCESSES
from tests.system.inspector.site import FIRST, SECOND, SERVICE, currency, listed, trace_path
from tests.system.process.udp_push import Subscriber

OVERRIDES = "/nacre/admin/overrides"
# How long a command waits for clients that move.
MOVE_S = 45
# A command polls several times within this time.
WATCHED_S = 2


def offline(node, ip=SECOND, *options):
    return Command(node, "offline", SERVICE, f"{ip}:8080", *options)


def overrides(node, **scope):
    fields = ("service", "instance", "enabled", "weight", "metadata", "reason", "until")
    return [{key: x[key] for key in fields} for x in node.get(OVERRIDES, **scope)["overrides"]]


def set_override(node, ip, **fields):
    status, text = node.request("PUT", OVERRIDES, instance=f"{ip}:8080", **{"service": SERVICE, **fields})
    check_equal(status, 200, text)


def protected_service(site):
    """With stored settings, consumers get unhealthy instances as healthy if no other one is left."""
    node = site.node()
    node.start()
    check_equal(node.request("POST", "/nacos/v2/ns/service", serviceName=SERVICE, ephemeral="true")[0], 200, "status")
    site.sdk(node).register(SERVICE, "127.0.7.9", healthy=False)
    return node


def test_unhealthy_instances_do_not_count_as_remaining(site):
    node = protected_service(site)
    site.provide(FIRST)
    for words in (["offline", SERVICE, FIRST], ["weight", SERVICE, FIRST, "0"]):
        command = Command(node, *words).ends(1)
        check("use --yes" in command.errors(), command)
    offline(node, "127.0.7.9").ends()


def test_the_last_unhealthy_instance_is_guarded_too(site):
    command = offline(protected_service(site), "127.0.7.9").ends(1)
    check("use --yes" in command.errors(), command)


def test_parallel_commands_leave_an_instance_and_its_earlier_override(site):
    nodes = site.cluster()
    site.provide(FIRST, SECOND)
    for _ in range(10):
        nodes[0].request("DELETE", OVERRIDES, service=SERVICE, instance=SECOND)
        set_override(nodes[0], FIRST, enabled="true", weight=2.5, metadata='{"a":"b"}', reason="new", **{"for": "1h"})
        before = overrides(nodes[0])
        wait_for(lambda: all(overrides(x) == before and len(listed(x)) == 2 for x in nodes), "both are online")
        commands = {FIRST: offline(nodes[1], FIRST), SECOND: offline(nodes[2], SECOND)}
        kept = [ip for ip, x in commands.items() if PROCESSES.wait(x.process, TIMEOUT_S) != 0]
        check(kept, f"both commands have succeeded: {commands[FIRST]}")
        after = {x["instance"].partition(":")[0]: x for x in overrides(nodes[0], consistency="linearizable")}
        for ip in kept:
            check_equal(after.get(ip), before[0] if ip == FIRST else None, f"the override after {commands[ip]}")


def lose_the_other_instance(site, node, before_that=lambda: None):
    """While a command waits for a subscriber that never confirms. @returns the command"""
    site.subscriber(node, "billing", acknowledges=False)
    command = Command(node, "offline", "--everywhere", SECOND, "--wait")
    wait_for(command.output, "the first check has passed")
    before_that()
    node.request("DELETE", "/nacos/v1/ns/instance", serviceName=SERVICE, ip=FIRST, port=8080)
    return command.ends(UNHEALTHY)


def test_a_change_is_undone_if_the_other_instance_goes_during_the_wait(site):
    node = protected_service(site)
    site.provide(FIRST, SECOND)
    site.provide(FIRST, SECOND, service="stock")
    set_override(node, SECOND, weight=0.5, reason="warming up", **{"for": "1h"})
    before = overrides(node)
    command = lose_the_other_instance(site, node)
    check("the change was undone" in command.errors(), command)
    check_equal(overrides(node), before, "the overrides")


def test_the_grace_period_is_guarded_too(site):
    node = site.node()
    node.start()
    site.provide(FIRST, SECOND)
    command = offline(node, SECOND, "--wait", "--grace", 600)
    wait_for(command.output, "the override is set")
    throughout(command.check_runs, WATCHED_S)
    node.request("DELETE", "/nacos/v1/ns/instance", serviceName=SERVICE, ip=FIRST, port=8080)
    check("the change was undone" in command.ends(UNHEALTHY).errors(), command)

    site.provide(FIRST)
    command = offline(node, SECOND, "--wait", "--grace", 10 * SLOWNESS)
    wait_for(command.output, "the override is set")
    node.request("DELETE", OVERRIDES, service=SERVICE, instance=SECOND)
    check("no longer offline" in command.ends(UNHEALTHY).errors(), command)
    offline(node, SECOND, "--wait", "--grace", 1).ends()


def test_an_instance_that_has_not_returned_after_a_restart_is_not_called_unknown(site):
    node = site.node()
    node.start()
    offline(node).ends(3)
    node.stop()
    node.start(same_data=True)
    check("has not registered again yet" in offline(node).ends(1).errors(), "the refusal")


def test_the_override_of_another_operator_is_not_undone(site):
    node = protected_service(site)
    site.provide(FIRST, SECOND)
    lose_the_other_instance(site, node, lambda: offline(node, SECOND, "--yes", "--reason", "broken").ends())
    check_equal([(x["enabled"], x["reason"]) for x in overrides(node)], [(False, "broken")], "the overrides")


def test_a_list_without_usable_instances_has_a_warning(site):
    node = site.node()
    node.start()
    site.provide(FIRST, weight=0)
    site.provide(SECOND)
    site.subscriber(node, "billing")
    commands = [offline(node, SECOND, "--wait", "--yes").ends()]
    commands += [Command(node, x, SERVICE).ends() for x in ("trace", "subscribers")]
    for command in commands:
        check("namingPushEmptyProtection" in command.lines_with("warning:"), command)


def test_a_group_or_namespace_limits_the_scope(site):
    node = site.node()
    node.start()
    for scope in ({"groupName": "pay"}, {}, {"namespaceId": "test"}):
        node.register(SERVICE, FIRST, ephemeral="false", **scope)
    Command(node, "offline", "--everywhere", FIRST, "-g", "pay", "--yes").ends()
    check_equal([x["service"] for x in overrides(node)], [f"pay@@{SERVICE}"], "with a group")
    Command(node, "offline", "--everywhere", FIRST, "--yes").ends()
    for path in (OVERRIDES, "/nacre/admin/health"):
        wait_for(lambda: node.get(path)["found"] == 3, f"{path} has all namespaces")
        check_equal(node.get(path, namespaceId="test")["found"], 1, f"{path} with a namespace")
    Command(node, "overrides", "--clear", FIRST, "-g", "pay").ends()
    check_equal([x["service"] for x in overrides(node)], [f"DEFAULT_GROUP@@{SERVICE}"] * 2, "cleared in a group")


def test_the_instances_of_a_silent_node_do_not_count_as_remaining(site):
    """Their providers may have run on its machine."""
    node, other, silent = site.cluster()
    site.provide(SECOND)
    site.sdk(silent).register(SERVICE, FIRST)
    wait_for(lambda: len(listed(node)) == 2, "the node has both instances")
    silent.process.send_signal(signal.SIGSTOP)
    wait_for(lambda: node.get(trace_path())["down"], "the node is down")
    check("use --yes" in offline(node, SECOND, "--wait", "--ignore-down").ends(1).errors(), "the refusal")
    preview = node.request("PUT", OVERRIDES, service=SERVICE, instance=SECOND, weight=2, preview="true")[1]
    check_equal(json.loads(preview)["services"][0]["availableAfter"], 2, "a change that takes nothing out")
    site.sdk(other).register(SERVICE, FIRST)
    wait_for(lambda: PROCESSES.wait(offline(node).process, TIMEOUT_S) == 0, "the provider has moved")


def test_a_service_that_the_instance_joins_during_the_wait_is_reported(site):
    node = site.node()
    node.start()
    site.provide(FIRST, SECOND)
    late = site.subscriber(node, "billing", acknowledges=False)
    command = Command(node, "offline", "--everywhere", SECOND, "--wait", "-o", "json")
    wait_for(lambda: listed(node) == [FIRST], "the override is set")
    site.provide(FIRST, SECOND, service="stock")
    late.connection.acknowledges = True
    check_equal(json.loads(command.ends(UNHEALTHY).output())["failure"]["reason"], "incomplete", command)
    Command(node, "offline", "--everywhere", SECOND, "--wait").ends()
    check_equal(listed(node, "stock"), [FIRST], "the list after the second run")


# --- subscribers that move ---


def check_awaits_a_late_subscriber(site, node, cause):
    """It subscribes only after the start of the command."""
    command = offline(node, SECOND, "--wait")
    wait_for(command.output, "the override is set")
    throughout(command.check_runs, WATCHED_S)
    subscriber = site.subscriber(node, "billing")
    check("The only subscriber has" in command.ends().errors() and cause in command.lines_with("Waiting:"), command)
    check_equal(subscriber.pushed(), [FIRST], "its list")


def cluster_with_subscriber(site):
    """@returns a node, and the one of the subscriber"""
    first, _, last = site.cluster()
    site.provide(FIRST, SECOND)
    site.subscriber(last, "billing")
    return first, last


def test_the_clients_of_a_restarted_node_are_awaited_even_if_it_lost_its_disk(site):
    node, restarted = cluster_with_subscriber(site)
    restarted.stop()
    restarted.start()
    check_awaits_a_late_subscriber(site, node, f"{restarted.address} has restarted")


def test_the_clients_of_a_restarted_single_node_are_awaited(site):
    node = site.node()
    node.start()
    node.stop()
    node.start(same_data=True)
    site.provide(FIRST, SECOND)
    check_awaits_a_late_subscriber(site, node, "has restarted")


def test_clients_that_were_sent_away_are_awaited(site):
    node, drained = cluster_with_subscriber(site)
    wait_for(lambda: drained.request("POST", "/nacre/admin/drain")[0] == 200, "the drain starts")
    wait_for(lambda: not currency(node), "the subscriber is on no node")
    check_awaits_a_late_subscriber(site, node, f"{drained.address} has sent clients")


def test_a_stopped_node_counts_only_while_its_clients_move(site):
    """They stay while it is only silent."""
    node, stopped = cluster_with_subscriber(site)
    stopped.process.send_signal(signal.SIGSTOP)
    time.sleep(MOVE_S)
    stopped.kill()
    wait_for(lambda: any(x["cause"] == "stopped" for x in node.get(trace_path())["departures"]), "the stop is noticed")
    wait_for(lambda: node.request("DELETE", OVERRIDES, service=SERVICE, instance=SECOND)[0] == 200, "writes work")
    check_awaits_a_late_subscriber(site, node, f"{stopped.address} has stopped")
    command = offline(node, SECOND, "--wait").ends()
    check(not command.lines_with("Waiting:"), command)


def test_a_new_cluster_does_not_wait(site):
    node = site.cluster()[0]
    site.provide(FIRST, SECOND)
    command = offline(node, SECOND, "--wait").ends()
    check(not command.lines_with("Waiting:"), command)


# --- a paused node ---


def test_a_node_that_wakes_up_pushes_no_list_of_replaced_instances(site):
    # Long enough for a new load, and for the others to close their links.
    pause_s = 12
    paused, other, _ = site.cluster()
    old, new = ([f"127.0.{part}.{x}" for x in (1, 2, 3)] for part in (7, 8))
    providers = {ip: site.sdk(other) for ip in old + new}
    for ip in old:
        providers[ip].register(SERVICE, ip)
    wait_for(lambda: listed(paused) == old, "the node has the instances")
    subscriber = Subscriber(paused, SERVICE, acknowledges=True)
    with contextlib.closing(subscriber.socket):
        check(subscriber.receive(TIMEOUT_S), "the first push")
        time.sleep(1)  # for its acknowledgement, and the end of the merge window
        paused.process.send_signal(signal.SIGSTOP)
        # The signal takes effect later. Wait for the stop, or the node could still push the next change.
        os.waitid(os.P_PID, paused.process.pid, os.WSTOPPED | os.WNOWAIT)
        for gone, ip in zip(old, new):
            providers[ip].register(SERVICE, ip)
            providers[gone].close()
            time.sleep(pause_s / len(old))
        paused.process.send_signal(signal.SIGCONT)
        pushed = subscriber.receive(TIMEOUT_S)
    check(pushed, "a push after the pause")
    check_equal([x for x in old + new if f'"{x}"' in pushed[2]["data"]], new, "the first list after the pause")
