"""Instances that stop and return, and nodes that restart."""

import time

from tests.harness.checks import check, check_equal, throughout, wait_for
from tests.harness.commands import Command
from tests.harness.nodes import start_all
from tests.harness.snapshots import write_snapshots
from tests.system.inspector.site import FIRST, SECOND, register
from tests.system.overrides.parts import DISK, METADATA, WEIGHT
from tests.system.overrides.shop import FREQUENT_CHECKS, SHORT_EXPIRY

THIRD = "127.0.7.3"
WARNING = "returned-offline"
HOUR_MS = 3_600_000
# The nodes look for expired overrides several times meanwhile.
WATCHED_S = 2


def stay_away(site):
    """Stops the second instance for as long as the weight of another one needs to expire."""
    site.provide(THIRD)
    site.command("weight", 2, ip=THIRD)
    site.stop(SECOND)
    site.stop(THIRD)
    wait_for(lambda: not site.override(ip=THIRD), "the override of a stopped instance expires")
    time.sleep(WATCHED_S)


def come_back(site):
    register(site.nodes[0], SECOND)
    site.await_registered()


def await_warning(site, is_wanted):
    for node in site.nodes:
        wait_for(lambda: (WARNING in node.problem_names()) == is_wanted, f"{node.address} warns: {is_wanted}")


def test_an_instance_in_maintenance_returns_offline_with_a_warning(site):
    node = site.open(*SHORT_EXPIRY, nodes=3)
    site.set_all_parts()
    throughout(lambda: check(WARNING not in node.problem_names(), "a warning before it has left"), WATCHED_S)
    stay_away(site)
    check(site.override(), "the override has gone with its instance")
    check_equal(set(site.parts()), {DISK, WEIGHT, METADATA}, "the parts of the stopped instance")
    check_equal(round((site.override()["holdsUntil"] - time.time() * 1000) / HOUR_MS), 24, "hours until it goes")
    check(WARNING not in node.problem_names(), "a warning while it is away")

    come_back(site)
    site.await_second(None)
    await_warning(site, True)
    status = Command(node, "status").ends()
    check("still offline" in status.output() and "nacre online" in status.output(), status)
    site.command("online")
    site.await_second(0.5, "blue")
    await_warning(site, False)


def test_a_short_restart_in_maintenance_has_no_warning(site):
    node = site.open(*FREQUENT_CHECKS)
    site.set_all_parts()
    before = site.parts()
    site.stop(SECOND)
    wait_for(lambda: site.override()["holdsUntil"], "the node has noticed the stop")
    come_back(site)
    wait_for(lambda: not site.override()["holdsUntil"], "the node has noticed the return")
    throughout(lambda: check(WARNING not in node.problem_names(), "a warning"), WATCHED_S)
    check_equal(site.parts(), before, "the parts")


def test_an_entry_with_an_end_outlasts_its_instance_without_a_warning(site):
    node = site.open(*SHORT_EXPIRY)
    site.command("offline", "--for", "2h")
    stay_away(site)
    come_back(site)
    site.await_second(None)
    throughout(lambda: check(WARNING not in node.problem_names(), "a warning"), WATCHED_S)


def test_what_nacos_calls_have_set_goes_with_its_instance(site):
    site.open(*SHORT_EXPIRY)
    for method in ("PUT", "PATCH"):
        site.nacos(method, enabled="false", weight=2)
        site.await_second(None)
        site.stop(SECOND)
        wait_for(lambda: not site.override(), f"the override of {method} has gone")
        come_back(site)
        site.await_second(1)


def test_an_entry_outlasts_a_restart_of_the_node_while_its_instance_is_away(site):
    node = site.open(*SHORT_EXPIRY, ephemeral="false")
    site.command("offline", "--reason", "new disk")
    site.stop(SECOND)
    node.kill()
    node.start(same_data=True, settings=SHORT_EXPIRY)
    wait_for(lambda: site.override()["holdsUntil"], "the node misses the instance")
    time.sleep(2 * WATCHED_S)
    register(node, SECOND, ephemeral="false")
    site.await_registered()
    site.await_second(None)
    await_warning(site, True)


def test_parts_survive_restarts_from_the_log_and_from_snapshots(site):
    site.open(nodes=3, ephemeral="false")
    *others, emptied = site.nodes
    site.set_all_parts(**{"for": "1h"})
    site.command("offline", "--reason", "pod stops", "--for", "2h", "--release")
    site.command("weight", 3, ip=FIRST)
    before = [site.parts(ip=x) for x in (FIRST, SECOND)]
    check_equal(set(before[1]), {DISK, WEIGHT, METADATA, ("offline", "pod stops")}, "the parts")

    def check_all(when):
        site.await_members()
        for node in site.nodes:
            check_equal([site.parts(node, x) for x in (FIRST, SECOND)], before, f"at {node.address} {when}")
        site.await_second(None)

    def restart():
        for node in site.nodes:
            node.kill()
        start_all(site.nodes, same_data=True)

    restart()
    check_all("from the log")
    write_snapshots(site.nodes)
    restart()
    check_all("from its snapshot")
    emptied.kill()
    emptied.start()
    check_all("from the leader's snapshot")
    site.command("online", node=others[1])
    site.await_second(0.5, "blue")
