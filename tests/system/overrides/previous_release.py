"""Data, commands, scripts and members of 0.3.0. `previous/` has the script and the hook from its guide."""

import copy
import pathlib

from tests.harness.checks import check, check_equal, wait_for
from tests.harness.commands import Command
from tests.harness.nodes import list_together
from tests.harness.snapshots import write_snapshots
from tests.system.inspector.site import FIRST, SECOND, SERVICE, register
from tests.system.overrides.guide import script_of_the_page
from tests.system.overrides.jobs import deploy, run_hook
from tests.system.overrides.parts import DISK, METADATA, WEIGHT
from tests.system.overrides.shop import SHORT_EXPIRY, SOON_S, current_overrides

PREVIOUS = pathlib.Path(__file__).with_name("previous")


def restart(site, nodes, binary, settings=()):
    for node in nodes:
        node.stop()
        node.binary = str(binary)
        node.start(same_data=True, settings=settings)
        site.await_members()


def with_command(node, binary):
    """The same node, for commands of another release."""
    other = copy.copy(node)
    other.binary = str(binary)
    return other


def test_stored_overrides_keep_their_meaning(site):
    """0.3.0 stores them without parts while it has never reached a listed member."""
    node = site.open(binary=site.run.options.previous, ephemeral="false")
    node.stop()
    list_together(node, site.run.node("unreached"))
    node.start(same_data=True)
    offline, timed, updated = (f"127.0.7.{x}" for x in (3, 4, 5))
    site.provide(offline, timed, updated, ephemeral="false")
    site.command("weight", 0.5, "--reason", "slow")
    site.command("offline", "--reason", "new disk", ip=offline)
    write_snapshots([node])
    site.command("offline", "--reason", "move", "--for", "1h", ip=timed)
    site.nacos("PUT", ip=updated, weight=4, metadata='{"lane":"blue"}', ephemeral="false")
    before, hosts = current_overrides(node), site.consumers_get()

    node.options = []
    restart(site, [node], site.run.nacre, SHORT_EXPIRY)
    check_equal(current_overrides(node), before, "the overrides")
    check_equal(site.consumers_get(), hosts, "what consumers get")
    check_equal(set(site.parts()), {("online", "slow"), ("weight", "slow")}, "the parts of a weight")
    check_equal(set(site.parts(ip=offline)), {DISK, ("weight", "new disk")}, "the parts of an offline instance")

    register(node, SECOND, ephemeral="false", enabled="false")
    site.await_second(0.5)
    for ip in (timed, offline):
        site.stop(ip)
    wait_for(lambda: not site.override(ip=offline), "an override without an end goes with its instance")
    check(site.override(ip=timed), "an override with an end has gone with its instance")

    site.command("offline", "--reason", "new disk", ip=updated)
    site.clear()
    site.await_second(None)
    site.command("online", ip=updated)
    wait_for(lambda: updated in site.consumers_get(), "the instance is back")
    check_equal(site.consumers_get()[updated], hosts[updated], "what consumers get after offline and online")


def test_the_previous_command_works_with_new_nodes(site):
    old = with_command(site.open(nodes=3), site.run.options.previous)
    site.command("weight", 0.5, node=old)
    site.await_second(0.5)
    site.command("offline", "--reason", "new disk", "--for", "1h", "--wait", node=old)
    site.await_second(None)
    for words in (["overrides"], ["why", SECOND]):
        command = Command(old, *words).ends()
        check("offline" in command.output() and "new disk" in command.output(), command)
    check("use --yes" in site.command("offline", node=old, ip=FIRST, status=1).errors(), "the last instance")
    site.command("online", node=old)
    site.await_second(0.5)
    site.clear(node=old)
    site.await_second(1)


def test_the_previous_command_undoes_its_change_at_a_new_node(site):
    node = site.open()
    site.command("weight", 0.5, "--reason", "slow", "--for", "1h")
    before = site.parts()
    command = Command(with_command(node, site.run.options.previous), "offline", SERVICE, SECOND, "--wait",
                      "--grace", 600)
    wait_for(command.output, "the override is set")
    site.stop(FIRST)
    check("the change was undone" in command.ends(10).errors(), command)
    check_equal(site.parts(), before, "the parts")


def test_the_previous_script_and_hook_work_with_new_nodes(site):
    site.open(nodes=3)
    for binary in (site.run.options.previous, site.run.nacre):
        deploy(site, (PREVIOUS / "deploy.sh").read_text(), binary)
        site.await_second(1)
        check_equal(site.override(), None, "the override after the script")
        run_hook(site, (PREVIOUS / "hook.sh").read_text(), SOON_S, binary)
        check(SECOND not in site.consumers_get(), "the instance gets calls after the hook")
        site.await_second(1)
        check_equal(site.override(), None, "the override after the hook")


def test_parts_work_beside_an_older_member_and_after_going_back(site):
    site.open(nodes=3, binary=site.run.options.previous)
    nodes = site.nodes
    restart(site, nodes[:2], site.run.nacre)
    site.set_all_parts(**{"for": "1h"})
    site.command("offline", "--reason", "move", node=with_command(nodes[-1], site.run.nacre))
    check_equal(set(site.parts()), {DISK, WEIGHT, METADATA, ("offline", "move")}, "the parts")
    before = current_overrides(nodes[0])
    deploy(site, script_of_the_page())

    def check_all(when):
        for node in nodes:
            check_equal(current_overrides(node), before, f"the overrides at {node.address} {when}")
        site.await_second(None)

    check_all("after a deployment")
    restart(site, nodes[2:], site.run.nacre)
    write_snapshots(nodes)
    check_all("after the upgrade")
    restart(site, nodes, site.run.options.previous)
    check_all("after going back")
    site.command("online")
    site.await_second(0.5, "blue")
