"""A home notices that another site has taken its groups over, and only then refuses changes."""

import json
import signal

from tests.harness.checks import check, check_equal, throughout, wait_for
from tests.harness.nodes import CONFIGS
from tests.system.sites.homes import check_contents, following_each_other, home
from tests.system.sites.services import check_text, joined

TAKEN = "site-home-taken"
ROLLOUTS = "/nacre/admin/rollouts"
ALL = ("-g", "*")
# A home asks the other site every second.
SOME_QUESTIONS_S = 3


def mirrored(run, *groups):
    east, west = following_each_other(run)
    east.publish("a", "1")
    home(west, "east", *groups)
    return east, west


def fail_over(lost, standby, *groups):
    lost.kill()
    home(standby, "here", *groups)
    standby.publish("a", "after the failover")
    lost.start(same_data=True)
    wait_for(lambda: TAKEN in lost.problems(), f"{lost.name} reports the take-over")


def move_there_and_back(east, west):
    for old, new in ((east, west), (west, east)):
        home(old, new.name)
        home(new, "here")
        check_stay_writable(new)


def check_stay_writable(*sites, **where):
    def probe():
        for x in sites:
            check_equal(x.try_to_publish("probe", x.name, **where), (200, "true"), f"a publish at {x.name}")

    for x in sites:
        x.publish("probe", x.name, **where)
    throughout(probe, SOME_QUESTIONS_S)


def check_refuses(site, new_home):
    removal = site.nodes[0].request("DELETE", CONFIGS, dataId="a", group="DEFAULT_GROUP", tenant="prod")
    for status, text in (site.try_to_publish("a", "lost"), site.try_to_publish("new", "lost"), removal):
        check_equal(status, 403, text)
        check_text(text, f"publish at {new_home.name}, which has taken it over")


def test_a_former_home_refuses_changes_until_it_is_a_mirror(run):
    east, west = mirrored(run, *ALL)
    east.publish("a", "1", group="dubbo")
    fail_over(east, west, *ALL)
    check_refuses(east, west)
    check_text(east.type("status", status=10), "nacre sites home west")
    check_equal(east.try_to_publish("a", "2", group="dubbo"), (200, "true"), "the publish of a provider")
    check_stay_writable(west)
    home(east, "west", *ALL)
    check_equal(east.content("a"), "after the failover", "the content at the former home")
    wait_for(lambda: not east.problems() and not west.problems(), "both sites are healthy")


def test_a_former_home_can_end_its_gray_versions_and_then_follow(run):
    east, west = mirrored(run)
    node, where = east.nodes[0], {"group": "DEFAULT_GROUP", "tenant": "prod"}
    east.publish("b", "1")
    west.await_content("b", "1")
    east.publish("b", "gray", tag="canary")
    status, text = node.send_form("POST", ROLLOUTS, dataId="a", content="2", **where)
    check_equal(status, 200, text)
    rollout = json.loads(text)["id"]
    fail_over(east, west)
    check_text(home(east, "west", status=1), "has a gray version here")
    finish = node.send_form("POST", f"{ROLLOUTS}/finish", dataId="a", id=rollout, **where)
    for status, text in (finish, east.try_to_publish("b", "lost", tag="canary")):
        check(status != 200 and "which has taken it over" in text, f"a change of a gray version: {status} {text}")

    east.type("rollouts", "stop", "a", "-n", "prod")
    check_text(home(east, "west", status=1), "b has a gray version here")
    for _ in range(2):  # the second removal finds no gray version, and must leave the published one
        check_equal(node.request("DELETE", CONFIGS, dataId="b", tag="canary", **where), (200, "true"), "the removal")
    check_contents(east, {"a": "1", "b": "1"})
    check_refuses(east, west)
    home(east, "west")
    check_contents(east, {"a": "after the failover", "b": "1"})


def check_both_homes_can_be_kept(run, *groups):
    east, west = mirrored(run, *groups)
    fail_over(east, west, *groups)
    home(east, "here", *groups)
    wait_for(lambda: TAKEN not in east.problems(), "the error ends")
    east.restart(east.nodes[0])
    check_stay_writable(east, west)
    check_equal((east.content("a"), west.content("a")), ("1", "after the failover"), "the contents")
    check_text(home(east, "west", *groups, status=1), "west lacks changes of this site")


def test_an_operator_can_keep_both_homes_of_a_group(run):
    check_both_homes_can_be_kept(run)


def test_an_operator_can_keep_both_homes_of_a_namespace(run):
    check_both_homes_can_be_kept(run, *ALL)


def test_a_former_home_accepts_changes_while_the_new_one_is_unreachable(run):
    east, west = mirrored(run)
    fail_over(east, west)
    west.nodes[0].process.send_signal(signal.SIGSTOP)
    east.publish("a", "while west is silent")
    west.nodes[0].process.send_signal(signal.SIGCONT)
    wait_for(lambda: TAKEN in east.problems(), "the error returns")
    check_refuses(east, west)


def test_after_planned_moves_only_a_failover_makes_the_former_home_read_only(run):
    east, west = mirrored(run)
    move_there_and_back(east, west)
    wait_for(lambda: not east.problems() and not west.problems(), "both sites are healthy")
    west.await_content("probe", "east")
    fail_over(east, west)
    check_stay_writable(west)
    check_refuses(east, west)


def test_groups_that_each_site_has_for_itself_stay_writable(run):
    east, west = following_each_other(run)
    for x in (east, west):
        x.publish("a", x.name, group="LOCAL")
    east.publish("a", "1")
    home(west, "here", "-g", "LOCAL")
    home(west, "east", *ALL)
    check_stay_writable(east, west, group="LOCAL")
    fail_over(east, west, *ALL)
    check_stay_writable(east, west, group="LOCAL")


def test_a_site_that_took_the_group_from_a_third_one_leaves_the_first_home_writable(run):
    east, west, branch = following_each_other(run, "east", "west", "branch")
    east.publish("a", "1")
    for x in (west, branch):
        home(x, "east")
    home(branch, "west", "--drop-changes")
    home(branch, "here")
    check_stay_writable(east)
    check(TAKEN not in east.problems(), "east reports a take-over")


def test_sites_that_were_separated_stay_writable_when_they_meet_again(run):
    east, west = joined(run)
    east.publish("a", "1")
    west.follow(east)
    home(west, "east")
    home(west, "here")
    west.type("sites", "remove", "east", "--yes")
    east.follow(west)
    west.follow(east)
    check_stay_writable(east, west)
    check_equal(east.problems(), set(), "the problems of east")

    home(west, "east", "--drop-changes")
    fail_over(east, west)
    check_refuses(east, west)


def test_a_group_with_a_home_of_its_own_is_not_taken_with_its_namespace(run):
    east, west = mirrored(run, *ALL)
    west.kill()  # so it never copies the group
    east.publish("a", "1", group="LOCAL")
    home(east, "here", "-g", "LOCAL")
    east.kill()
    west.start(same_data=True)
    home(west, "here", *ALL)
    east.start(same_data=True)
    wait_for(lambda: TAKEN in east.problems(), "east reports the take-over")
    check_stay_writable(east, group="LOCAL")
    east.publish("a", "1", group="NEW")
    wait_for(lambda: east.try_to_publish("a", "1", group="NEW")[0] == 403, "a new group is taken with its namespace")
    check_refuses(east, west)


def test_a_group_with_a_home_of_its_own_can_be_taken_over(run):
    east, west = following_each_other(run)
    east.publish("a", "1")
    west.publish("b", "1", group="WEST")
    home(east, "here")
    home(east, "west", *ALL)
    home(west, "east")
    check_stay_writable(east)
    fail_over(east, west)
    check_refuses(east, west)


def test_questions_about_roles_are_no_needs_of_a_site(run):
    east, west = joined(run, is_secure=True)
    east.publish("a", "1", namespace="internal")
    east.publish("a", "1")
    west.publish("a", "1", group="SHARED")
    east.follow(west)
    home(east, "west", "-g", "SHARED")

    def needs():
        return west.attempt("users", "callers", "site-east").stdout

    throughout(lambda: check("internal" not in needs(), needs()), SOME_QUESTIONS_S)
    west.type("users", "forbid", "site-east", "prod:*:config/*", "r")
    wait_for(lambda: "prod:SHARED:config/" in needs(), "the mirror's need is listed")
    check("DEFAULT_GROUP" not in needs(), needs())
