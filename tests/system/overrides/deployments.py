"""The script and the hook of the guide, beside what an operator has set."""

from tests.harness.checks import check, check_equal
from tests.system.inspector.site import SECOND, register
from tests.system.overrides.guide import hook_of_the_page, script_of_the_page
from tests.system.overrides.jobs import deploy, run_hook
from tests.system.overrides.parts import DISK
from tests.system.overrides.shop import SOON_S, without


def test_the_script_puts_its_instance_back(site):
    site.open()
    deploy(site, script_of_the_page())
    site.await_second(1)
    check_equal(site.override(), None, "the override")


def test_the_script_leaves_an_instance_in_maintenance_offline(site):
    site.open(nodes=3)
    site.set_all_parts()
    before = site.parts()
    deploy(site, script_of_the_page())
    check_equal(site.parts(), before, "the parts")
    site.await_second(None)
    site.command("online")
    site.await_second(0.5, "blue")


def test_a_second_offline_does_not_shorten_the_first(site):
    site.open()
    site.command("offline", "--reason", "new disk")
    site.command("offline", "--for", "1h")
    check_equal(site.override()["until"], None, "the end")
    check_equal(site.override()["reason"], "new disk", "the reason")


def test_the_hook_gives_the_address_up(site):
    node = site.open(nodes=3)
    site.set_all_parts(**{"for": "1h"})
    before = site.parts()
    run_hook(site, hook_of_the_page(), SOON_S)
    check_equal(without(site.parts(), ("offline", "pod stops")), before, "the operator's parts until the end")
    site.stop(SECOND)
    register(node, SECOND)
    check(SECOND not in site.consumers_get(), "the address gets calls before the end")
    site.await_second(1)
    check_equal(site.override(), None, "the override")


def test_giving_an_address_up_needs_an_end(site):
    site.open()
    site.command("offline", "--reason", "new disk")
    refusal = site.command("offline", "--release", status=2)
    check("--for" in refusal.errors(), refusal)
    site.change(status=400, enabled="false", release="true")
    site.change(status=400, weight=2, release="true", **{"for": "1h"})
    check_equal(set(site.parts()), {DISK}, "the parts")
