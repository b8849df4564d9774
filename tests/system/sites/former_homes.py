"""A home notices that another site has taken its groups over, and only then refuses changes."""

import signal

from tests.harness.checks import check_equal, throughout, wait_for
from tests.harness.nodes import CONFIGS
from tests.system.sites.homes import following_each_other, home
from tests.system.sites.services import check_text

TAKEN = "site-home-taken"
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
