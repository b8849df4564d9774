"""Data, commands, scripts and members of 0.2.0. `previous/` has the script and the hook from its guide."""

import copy
import pathlib

from tests.harness.checks import check, check_equal, wait_for
from tests.harness.commands import Command
from tests.system.inspector.site import FIRST, SECOND, SERVICE, register
from tests.system.overrides.guide import hook_of_the_page, script_of_the_page
from tests.system.overrides.jobs import begin_deployment, deploy, finish_deployment, run_hook
from tests.system.overrides.parts import DISK
from tests.system.overrides.shop import SHORT_EXPIRY, SOON_S, current_overrides, without

PREVIOUS = pathlib.Path(__file__).with_name("previous")
# The refusal of a change that 0.2.0 can't store.
WAITS = "upgraded"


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


def summaries(node):
    """What both releases show."""
    return [without(x, "parts", "holdsUntil") for x in current_overrides(node)]


def mixed_cluster(site, **instance):
    """Only the last node runs 0.2.0."""
    site.open(nodes=3, binary=site.run.options.previous, **instance)
    restart(site, site.nodes[:2], site.run.nacre)
    site.provide(FIRST, SECOND, **instance)
    return site.nodes


def test_stored_overrides_keep_their_meaning(site):
    node = site.open(binary=site.run.options.previous, ephemeral="false")
    offline, timed, updated = (f"127.0.7.{x}" for x in (3, 4, 5))
    site.provide(offline, timed, updated, ephemeral="false")
    site.command("weight", 0.5, "--reason", "slow")
    site.command("offline", "--reason", "new disk", ip=offline)
    site.write_snapshots([node])
    site.command("offline", "--reason", "move", "--for", "1h", ip=timed)
    site.nacos("PUT", ip=updated, weight=4, metadata='{"lane":"blue"}', ephemeral="false")
    before, hosts = summaries(node), site.consumers_get()

    restart(site, [node], site.run.nacre, SHORT_EXPIRY)
    check_equal(summaries(node), before, "the overrides")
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


def test_beside_an_older_member_nothing_is_lost_and_going_back_works(site):
    new, _, old = nodes = mixed_cluster(site, ephemeral="false")
    site.command("weight", 0.5, "--reason", "new disk")
    site.command("offline", "--reason", "new disk")
    site.command("weight", 3, "--for", "1h", ip=FIRST, node=old)
    before = summaries(old)
    check_equal([(x["enabled"], x["weight"]) for x in before], [(True, 3), (False, 0.5)], "the overrides")

    for words in (["offline", "--reason", "deployment"], ["weight", 2, "--for", "1h"]):
        refusal = site.command(*words, status=1)
        check(WAITS in refusal.errors(), refusal)
    site.clear("--reason", "deployment")
    for node in nodes:
        check_equal(summaries(node), before, f"the overrides at {node.address}")
    listing = Command(with_command(old, site.run.nacre), "overrides").ends()
    check("offline" in listing.lines_with("new disk"), listing)

    site.write_snapshots(nodes)
    restart(site, nodes[:2], site.run.options.previous)
    for node in nodes:
        check_equal(summaries(node), before, f"the overrides at {node.address} after going back")
    site.command("online", node=new)
    site.await_second(0.5)


def test_the_script_and_the_hook_work_beside_an_older_member(site):
    mixed_cluster(site)
    deploy(site, script_of_the_page())
    site.await_second(1)
    check_equal(site.override(), None, "the override after the script")
    site.command("offline", "--reason", "new disk")
    run_hook(site, hook_of_the_page(), SOON_S)
    site.await_second(1)
    restart(site, site.nodes[:1], site.run.options.previous)


def test_the_deployment_of_an_instance_in_maintenance_waits_for_the_last_upgrade(site):
    first, _, last = mixed_cluster(site)
    site.command("offline", "--reason", "new disk")
    job = begin_deployment(site, script_of_the_page())
    job.await_output(WAITS)
    restart(site, [last], site.run.nacre)
    finish_deployment(site, job)
    check_equal([x for x in site.parts() if x[0] == "offline"], [DISK], "the offline entries")
    site.await_second(None)

    first.stop()
    first.binary = str(site.run.options.previous)
    first.launch(same_data=True)
    wait_for(lambda: not first.runs(), "the previous release refuses the data folder")
    check_equal(first.process.returncode, 1, "its exit status")


def test_a_new_command_takes_over_no_entry_at_an_older_member(site):
    old = with_command(mixed_cluster(site, ephemeral="false")[-1], site.run.nacre)
    site.command("offline", "--reason", "new disk")
    before = summaries(old)
    for words in (["offline", SERVICE, SECOND], ["overrides", "--clear", SECOND]):
        command = Command(old, *words, "--reason", "deployment")
        wait_for(lambda: command.process.poll() is not None, "the command ends")
        check_equal(summaries(old), before, f"the overrides after {command}")


def test_the_previous_command_gets_no_weight_without_its_end_beside_an_older_member(site):
    new = mixed_cluster(site)[0]
    site.command("offline", "--reason", "new disk")
    old = with_command(new, site.run.options.previous)
    refusal = site.command("weight", 3, "--for", "5m", node=old, status=1)
    check(WAITS in refusal.errors(), refusal)
