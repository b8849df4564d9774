"""Mirrors of whole namespaces, and commands for several groups."""

import signal
import time

from tests.harness.checks import check, check_equal, wait_for
from tests.system.sites.homes import (
    SLOW,
    check_contents,
    following_each_other,
    home,
    publishing_at,
    remove,
)
from tests.system.sites.services import check_text, joined

ALL = ("-g", "*")
OF_PROVIDERS = ("mapping", "dubbo", "mcp-server", "agent", "0123456789abcdef0123456789abcdef")


def homes_at(site):
    return {x["groupName"]: x["home"] for x in site.report()["mirrors"]}


def test_a_namespace_has_its_future_groups_but_not_those_of_providers(run):
    east, west = joined(run, is_secure=True)
    for group in ("A", "LOCAL", *OF_PROVIDERS):
        east.publish("a", "east", group=group)
    for group in ("A", "OLD", "LOCAL"):
        west.publish("a", "west", group=group)
    west.follow(east)
    home(west, "here", "-g", "LOCAL")
    check_text(home(west, "east", *ALL, status=1), "east lacks changes of this site (1): OLD/a")
    output = home(west, "east", *ALL, "--drop-changes")
    check_text(output, "To be removed here (1): OLD/a")
    check_text(output, "These groups keep their own home: LOCAL (here)")
    check_equal([west.content("a", group=x) for x in ("A", "OLD", "LOCAL")], ["east", None, "west"], "the contents")
    check_equal({x["state"] for x in west.report()["mirrors"]}, {"current"}, "the states")
    check_text(west.type("sites"), "The home of prod/LOCAL is here")
    check_text(west.try_to_publish("a", "west", group="FUTURE")[1], "prod/FUTURE is a copy; publish at east")
    east.publish("a", "east", group="FUTURE")
    west.await_content("a", "east", group="FUTURE")
    for group in OF_PROVIDERS:
        check_equal(west.content("a", group=group), None, f"the group {group}")
        west.publish("a", "west", group=group)
    home(west, "here", "-g", "A")
    home(west, "east", *ALL)
    west.restart(west.nodes[0])
    west.publish("a", "west", group="A")
    home(west, "east", "-g", "LOCAL")
    check_equal(west.content("a", group="LOCAL"), "east", "a group whose exception has ended")


def test_one_command_per_site_fails_over_groups_that_were_mirrored_one_by_one(run):
    east, west, branch = following_each_other(run, "east", "west", "branch")
    groups = [f"G{x}" for x in range(5)]
    for group in [*groups, "FORGOTTEN"]:
        east.publish("a", "1", group=group)
    for x in (west, branch):
        home(x, "east", *(word for group in groups for word in ("-g", group)))
        check_equal(homes_at(x), dict.fromkeys(groups, "east"), "the mirrors")
    east.nodes[0].process.send_signal(signal.SIGSTOP)
    began = time.monotonic()
    home(west, "here", *ALL)
    check(time.monotonic() - began < 9.5, "the command has waited twice for the silent home")
    home(west, "here", *ALL)
    for group in groups:
        west.publish("a", "2", group=group)
    home(branch, "west", *ALL)
    check_equal({branch.content("a", group=x) for x in groups}, {"2"}, "the contents at the third site")
    east.nodes[0].process.send_signal(signal.SIGCONT)
    east.publish("a", "1", group="FORGOTTEN")  # waits, because a node refuses writes right after a pause
    check_text(home(east, "west", *ALL, status=1), "(1): FORGOTTEN/a.")
    home(west, "east", "-g", "FORGOTTEN")
    home(east, "west", *ALL)
    home(west, "here", *ALL)
    home(east, "west", *ALL)
    check_equal([east.content("a", group=x) for x in ("G0", "FORGOTTEN")], ["2", "1"], "the contents at the old home")


def test_a_namespace_moves_and_returns_under_publishes(run):
    east, west = following_each_other(run, settings=SLOW)
    east.publish("a", "1", group="EMPTIED")
    home(west, "east", *ALL)
    with publishing_at(east, west, groups=[f"G{x}" for x in range(51)]) as acknowledged:
        remove(east, "a", group="EMPTIED")
        for old, new in ((east, west), (west, east)):
            home(old, new.name, *ALL)
            home(new, "here", *ALL)
    home(west, "east", *ALL)
    for x in (east, west):
        check_contents(x, {"a": None}, group="EMPTIED")
        for group, data_id in acknowledged:
            check_contents(x, {data_id: data_id}, group=group)
    wait_for(lambda: not east.problems() and not west.problems(), "both sites are healthy")


def test_a_group_of_a_third_site_keeps_its_home(run):
    east, west, north = following_each_other(run, "east", "west", "north")
    east.publish("a", "east", group="A")
    north.publish("a", "north", group="N")
    home(west, "north", "-g", "N")
    check_text(home(west, "east", *ALL), "N (north)")
    for _ in range(2):
        home(west, "here", *ALL)
        check_equal(homes_at(west), {"N": "north"}, "the mirrors")


def test_a_misspelled_name_is_no_success(run):
    east, west = following_each_other(run)
    east.publish("a", "1", group="SHOP")
    check_text(home(west, "east", "-g", "SOHP"), "warning: neither site has a configuration in SOHP")
    home(west, "east", "-g", "SHOP")
    for words in (("-g", "SHPO"), ("-g", "SHOP", "-g", "SHPO"), ("-n", "pord", "-g", "SHOP"), ("-n", "pord", *ALL)):
        home(west, "here", *words, status=3)
    home(west, "east", "-n", "pord", *ALL, status=3)
    check_equal(homes_at(west), {"SHOP": "east", "SOHP": "east"}, "the mirrors")
    for group in ("SHOP", "SOHP"):
        home(west, "here", "-g", group)
        check_text(home(west, "here", "-g", group), "already the home")


def test_the_groups_of_mcp_servers_get_a_warning(run):
    _, west = following_each_other(run)
    check_text(home(west, "east", "-g", "mcp-server"), "MCP servers write to the group mcp-server")
