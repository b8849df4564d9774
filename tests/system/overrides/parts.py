"""Offline entries, weight and metadata are independent of each other."""

import json

from tests.harness.checks import check, check_equal, wait_for
from tests.harness.commands import Command
from tests.system.inspector.site import SECOND, SERVICE, register
from tests.system.overrides.shop import ADDRESS, OVERRIDES, SOON_S, without

DISK, WEIGHT, METADATA = ("offline", "new disk"), ("weight", "slow"), ("metadata", "canary")
CONFLICT = 20005
REASONS_MAX = 16


def undo(site, report, status=200):
    steps = [{**step, "namespaceId": x["namespaceId"], "service": x["service"]}
             for x in report["services"] for step in x["undo"]]
    answer = site.nodes[-1].request("POST", f"{OVERRIDES}/undo", {"Content-Type": "application/json"},
                                    json.dumps(steps), service=SERVICE)
    check_equal(answer[0], status, f"status of the undo: {answer[1]}")


def values(parts):
    """Without what an undo sets anew."""
    return {key: without(x, "setAt", "setBy", "version") for key, x in parts.items()}


def test_a_weight_does_not_stop_an_application_from_disabling_itself(site):
    node = site.open(nodes=3)
    site.command("weight", 0.5)
    site.change(metadata='{"lane":"blue"}')
    site.await_second(0.5, "blue")
    register(node, SECOND, enabled="false")
    site.await_second(None)
    register(node, SECOND)
    site.await_second(0.5, "blue")


def test_a_weight_that_is_set_during_a_warm_up_keeps_nothing_offline(site):
    node = site.open()
    register(node, SECOND, enabled="false")
    site.await_second(None)
    site.command("weight", 0.5)
    register(node, SECOND)
    site.await_second(0.5)


def test_going_offline_pins_no_weight(site):
    node = site.open()
    site.command("offline")
    register(node, SECOND, weight=3)
    site.command("online")
    site.await_second(3)
    check_equal(site.override(), None, "the override")


def test_online_overrules_an_application_but_no_offline_entry(site):
    node = site.open()
    register(node, SECOND, enabled="false")
    site.await_second(None)
    site.command("online")
    site.await_second(1)
    site.command("offline", "--reason", "new disk")
    site.await_second(None)


def test_changing_one_part_never_changes_another(site):
    site.open(nodes=3)
    site.set_all_parts(**{"for": "1h"})
    before = site.parts()
    check_equal({key: bool(x["until"]) for key, x in before.items()}, {DISK: False, WEIGHT: True, METADATA: True},
                "which parts have an end")

    command = site.command("weight", 2, "--reason", "faster", node=site.nodes[2])
    check("stays offline" in command.output(), command)
    check_equal(without(site.parts(), ("weight", "faster")), without(before, WEIGHT), "after a weight")
    before = site.parts()
    site.command("offline", "--reason", "new disk", "--for", "2h", node=site.nodes[1])
    check_equal(without(site.parts(), DISK), without(before, DISK), "after an offline")
    check(site.parts()[DISK]["until"], "the same reason gets the new end")
    before = site.parts()
    site.change(metadata='{"lane":"green"}', reason="canary")
    check_equal(without(site.parts(), METADATA), without(before, METADATA), "after metadata")
    site.await_second(None)

    before = site.parts()
    site.command("online")
    check_equal(site.parts(), without(before, DISK), "after an online")
    site.await_second(2, "green")
    site.command("weight", 1)
    check_equal(site.parts(), {METADATA: before[METADATA]}, "after the registered weight")
    site.change(metadata="{}")
    check_equal(site.override(), None, "the override after empty metadata")


def test_each_part_ends_at_its_own_time(site):
    site.open(nodes=3)
    site.change(metadata='{"lane":"blue"}', reason="canary")
    site.command("offline", "--reason", "new disk", "--for", 2 * SOON_S)
    site.command("offline", "--reason", "restart", "--for", SOON_S)
    site.command("weight", 0.5, "--reason", "slow", "--for", SOON_S)
    wait_for(lambda: set(site.parts()) == {DISK, METADATA}, "the shorter parts have ended")
    check(SECOND not in site.consumers_get(), "the shorter entry has put the instance back")
    site.await_second(1, "blue")
    check_equal(set(site.parts()), {METADATA}, "the parts")


def test_each_caller_ends_only_its_own_entry(site):
    first = site.open(nodes=3)
    site.set_all_parts()
    before = site.parts()
    site.command("offline", "--reason", "deployment", "--for", "1h", node=site.nodes[1])
    check_equal(len(site.parts()), 4, "parts")
    rows = [x.split() for x in Command(first, "overrides").ends().output().splitlines()[1:]]
    check_equal(sorted((x[2], x[-1]) for x in rows),
                [("metadata", "canary"), ("offline", "deployment"), ("offline", "disk"), ("weight", "slow")], "rows")
    for reason in ("deployment", "deployment", "slow"):
        site.clear("--reason", reason, node=site.nodes[2])
        check_equal(site.parts(), before, f"after clearing {reason}")
    site.await_second(None)
    site.clear("--reason", "new disk")
    site.await_second(0.5, "blue")


def test_online_ends_all_entries_and_clear_all_parts(site):
    site.open()
    site.set_all_parts()
    site.command("offline", "--reason", "deployment")
    check_equal(len(site.parts()), 4, "parts")
    site.command("online")
    site.await_second(0.5, "blue")
    site.change("DELETE", part="weight")
    site.await_second(1, "blue")
    site.command("offline")
    site.clear()
    site.await_second(1)
    check_equal(site.override(), None, "the override")


def test_parallel_callers_all_get_their_entry(site):
    site.open(nodes=3)
    commands = [Command(x, "offline", SERVICE, ADDRESS, "--reason", x.port) for x in site.nodes]
    commands.append(Command(site.nodes[1], "weight", SERVICE, ADDRESS, 0.5, "--reason", "slow"))
    for x in commands:
        x.ends()
    check_equal(set(site.parts()), {WEIGHT, *(("offline", str(x.port)) for x in site.nodes)}, "the parts")


def test_the_number_of_reasons_is_limited(site):
    site.open()
    for number in range(REASONS_MAX):
        site.change(enabled="false", reason=number)
    before = site.parts()
    refusal = site.command("offline", "--reason", "one more", status=1)
    check(str(REASONS_MAX) in refusal.errors(), refusal)
    site.change(status=400, enabled="false", reason="one more")
    check_equal(site.parts(), before, "the parts")
    site.command("offline", "--reason", 0, "--for", "1h")


def test_a_change_replaces_no_part_that_its_caller_has_not_seen(site):
    site.open(nodes=3)
    other = site.nodes[1]
    site.change(weight=0.5, reason="slow")
    seen = site.parts()[WEIGHT]["version"]
    site.change(node=other, enabled="false", reason="new disk")
    before = site.parts()
    for method, fields in (("PUT", {"enabled": "true"}), ("DELETE", {})):
        check_equal(site.change(method, status=409, ifVersion=seen, **fields)["code"], CONFLICT, "the code")
    check_equal(site.parts(), before, "the parts after conflicts")
    site.change(weight=2, reason="slow", ifVersion=seen)
    site.change(node=other, status=409, weight=3, ifVersion=seen)
    check_equal((site.parts()[WEIGHT]["weight"], site.parts()[DISK]), (2, before[DISK]), "both changes")


def test_a_change_without_a_condition_returns_the_version_for_the_next_one(site):
    node = site.open(nodes=3)
    target = f"{OVERRIDES}?service={SERVICE}&instance={ADDRESS}&reason=slow"
    version = node.send("PUT", f"{target}&weight=0.5").headers["Nacre-Version"]
    check_equal(version, site.parts()[WEIGHT]["version"], "the version")
    site.change(node=site.nodes[1], weight=2, reason="slow", ifVersion=version)
    site.change(status=409, weight=3, reason="slow", ifVersion=version)
    check_equal(node.send("DELETE", target).headers["Nacre-Version"], "none", "the version after a removal")


def test_an_undo_restores_only_its_parts(site):
    site.open(nodes=3)
    site.set_all_parts(**{"for": "1h"})
    before = site.parts()
    undo(site, site.change("DELETE"))
    check_equal(values(site.parts()), values(before), "after undoing a removal")

    report = site.change(metadata='{"lane":"green"}')
    site.command("offline", "--reason", "deployment", node=site.nodes[1])
    undo(site, report)
    check_equal(values(without(site.parts(), ("offline", "deployment"))), values(before), "after undoing metadata")
    check(("offline", "deployment") in site.parts(), "the undo has removed another caller's entry")

    report = site.change(enabled="true", weight=2)
    site.command("weight", 3, node=site.nodes[1])
    before = site.parts()
    undo(site, report, status=409)
    check_equal(site.parts(), before, "after a conflict")
