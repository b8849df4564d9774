"""Moves of the home lose nothing."""

import concurrent.futures
import contextlib
import itertools
import threading

from tests.harness.checks import check, check_equal, wait_for
from tests.harness.nodes import CONFIGS
from tests.system.sites.services import check_text, joined
from tests.system.sites.site import Site

# A mirror then lags for longer than the commands take.
SLOW = ["nacre.sites.interval-ms=3000"]


def home(site, target, *more, status=0):
    return site.type("sites", "home", target, "-n", "prod", "--yes", *more, status=status)


def following_each_other(run, *names, settings=(), previous=None):
    """`previous` names the site that runs the previous release."""
    sites = [Site(run, x, is_secure=False, settings=settings) for x in names or ("east", "west")]
    for x in sites:
        if x.name == previous:
            x.nodes[0].binary = run.options.previous
        x.start()
    for x, other in itertools.permutations(sites, 2):
        x.follow(other)
    return sites


def remove(site, data_id, group="DEFAULT_GROUP"):
    check_equal(site.nodes[0].request("DELETE", CONFIGS, dataId=data_id, group=group, tenant="prod"), (200, "true"),
                "the removal")


def check_contents(site, contents, **where):
    check_equal({x: site.content(x, **where) for x in contents}, contents, f"the contents at {site.name}")


@contextlib.contextmanager
def stopped(site):
    """A former home only accepts changes while it can't reach the new one."""
    site.kill()
    yield
    site.start(same_data=True)


@contextlib.contextmanager
def publishing_at(*sites, groups=("DEFAULT_GROUP",)):
    """Yields the group and data id of each acknowledged publish, which is also its content."""
    acknowledged, stop = [], threading.Event()

    def publish():
        for number, site, group in zip(itertools.count(), itertools.cycle(sites), itertools.cycle(groups)):
            if stop.wait(0.02):
                return
            if site.try_to_publish(f"n{number}", f"n{number}", group=group) == (200, "true"):
                acknowledged.append((group, f"n{number}"))

    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        author = pool.submit(publish)
        try:
            wait_for(lambda: len(acknowledged) > 3, "the first publishes")
            yield acknowledged
        finally:
            stop.set()
            author.result()


def test_planned_moves_under_publishes_lose_nothing(run):
    east, west, branch = following_each_other(run, "east", "west", "branch", settings=SLOW)
    east.publish("a", "1")
    for x in (west, branch):
        home(x, "east")
    with publishing_at(east, west) as acknowledged:
        for old, new in ((east, west), (west, east)):
            home(old, new.name)
            home(new, "here")
            home(branch, new.name)
    for group, data_id in acknowledged:
        check_equal(east.content(data_id, group=group), data_id, "a publish at the last home")
        for x in (west, branch):
            x.await_content(data_id, data_id)


def test_a_move_keeps_a_group_that_the_new_home_never_mirrored(run):
    east, west = following_each_other(run)
    east.publish("a", "1")
    east.publish("b", "1", group="new")
    home(west, "east")
    for groups in (["-g", "new"], ["-g", "DEFAULT_GROUP", "-g", "new"]):
        check_text(home(east, "west", *groups, status=1), "west lacks changes of this site")
    east.publish("b", "still at home", group="new")
    home(east, "west", "-g", "new", "--drop-changes")
    check_equal(east.nodes[0].request("GET", CONFIGS, dataId="b", group="new", tenant="prod")[0], 404, "after the drop")


def test_a_branch_keeps_a_group_that_the_standby_never_mirrored(run):
    east, west, branch = following_each_other(run, "east", "west", "branch")
    east.publish("a", "1")
    east.publish("b", "1", group="new")
    home(west, "east")
    home(branch, "east", "-g", "*")
    east.kill()
    home(west, "here", "-g", "*")
    check_text(home(branch, "west", "-g", "*", status=1), "west has never copied prod/new")
    home(branch, "here", "-g", "new")
    home(branch, "west", "-g", "*")
    check_equal(branch.content("b", group="new"), "1", "the content at the branch")


def test_a_caller_of_an_earlier_release_loses_nothing(run):
    east, west = following_each_other(run, settings=SLOW)
    east.publish("a", "1")
    home(west, "east")
    east.publish("a", "2")
    for site, target in ((east, "west"), (west, "here")):
        where = {"home": target, "namespaceId": "prod"}
        store = site.nodes[0].get("/nacre/admin/sites/home/preview", **where).get("store", "")
        check_equal(site.nodes[0].request("POST", "/nacre/admin/sites/home", **where, store=store)[0], 200, "the move")
    wait_for(lambda: west.content("a") == "2" or "lacks changes" in str(east.report()), "the publish, or a report")
    check_equal(east.content("a"), "2", "the content at the old home")


def test_the_new_home_goes_first(run):
    east, west = following_each_other(run, settings=SLOW)
    for data_id in ("a", "b", "c"):
        east.publish(data_id, "1")
    home(west, "east")
    east.publish("a", "before the move")
    check_text(home(west, "here"), "east still accepts changes too")
    check_equal(west.content("a"), "before the move", "a publish that was under way")
    with stopped(west):
        east.publish("a", "late", desc="with details")
        remove(east, "b")
    west.publish("c", "2")
    refusal = home(east, "west", status=1)
    check_text(refusal, "west lacks changes of this site (2): a, b.")
    check_text(refusal, "--drop-changes")
    check_text(home(west, "east", status=1), "east lacks changes of this site (1): c.")
    west.publish("a", "late")
    remove(west, "b")
    home(east, "west")
    check_contents(east, {"a": "late", "b": None, "c": "2"})


def test_a_failback_without_pauses_keeps_the_publishes_of_the_outage(run):
    east, west = following_each_other(run, settings=SLOW)
    east.publish("a", "1")
    east.publish("gone", "1")
    home(west, "east")
    for outage in "12":
        east.kill()
        home(west, "here")
        contents = {"a": f"outage {outage}", **{f"large{x}": f"{outage}{x}" * 500_000 for x in range(6)}}
        for data_id, content in contents.items():
            west.publish(data_id, content)
        remove(west, "gone")
        east.start(same_data=True)
        check_text(home(west, "east", status=1), "east lacks changes of this site")
        home(east, "west")
        home(west, "east")
        home(east, "here")
        home(west, "east")
        for x in (east, west):
            check(all(x.content(data_id) == content for data_id, content in contents.items()), f"contents at {x.name}")
            check_equal(x.content("gone"), None, "a removed configuration")


def test_what_a_lost_home_has_not_passed_on_needs_the_option(run):
    east, west = following_each_other(run)
    east.publish("a", "1")
    home(west, "east")
    west.await_content("a", "1")
    west.kill()
    east.publish("a", "not passed on")
    east.kill()
    west.start(same_data=True)
    home(west, "here")
    west.publish("b", "1")
    east.start(same_data=True)
    check_text(home(east, "west", status=1), "(1): a.")
    with stopped(west):
        east.publish("c", "the refusal has changed nothing")
    check_text(home(east, "west", "--drop-changes"), "Changes of this site that will be dropped (2): a, c")
    check_contents(east, {"a": "1", "b": "1", "c": None})


def test_a_rollback_at_the_new_home_is_a_change(run):
    east, west = following_each_other(run, settings=SLOW)
    east.publish("a", "1")
    home(west, "east")
    home(east, "west")
    home(west, "here")
    west.publish("a", "2")
    home(east, "west")
    home(east, "here")
    with stopped(east):
        west.publish("a", "1")
    check_text(home(west, "east", status=1), "(1): a.")


def test_two_operators_at_the_same_time(run):
    east, west = following_each_other(run, settings=SLOW)
    east.publish("a", "1")
    home(west, "east")
    with publishing_at(east, west) as acknowledged, concurrent.futures.ThreadPoolExecutor(2) as pool:
        for targets in (("west", "here"), ("here", "east"), ("here", "here"), ("west", "east")):
            list(pool.map(lambda site, to: site.attempt("sites", "home", to, "-n", "prod", "--yes"), (east, west), targets))
    home(east, "here")
    if west.attempt("sites", "home", "east", "-n", "prod", "--yes").returncode != 0:
        at_west = [data_id for _, data_id in acknowledged if west.content(data_id)]
        with stopped(west):
            for data_id in at_west:
                east.publish(data_id, data_id)
        home(west, "east")
    for x in (east, west):
        check_contents(x, {data_id: data_id for _, data_id in acknowledged})


def test_a_command_that_times_out_says_how_to_go_on(run):
    east = Site(run, "east", is_secure=False)
    west = Site(run, "west", is_secure=False, settings=["maxContent=1000"])
    for x in (east, west):
        x.start()
    west.follow(east)
    east.follow(west)
    east.publish("small", "1")
    east.publish("large", "x" * 2000)

    def fails(site, target):
        done = site.attempt("sites", "home", target, "-n", "prod", "--yes", patience_s=3)
        check_equal(done.returncode, 1, "the status")
        return done.stderr

    output = fails(west, "east")
    check_text(output, "large is refused here")
    check_text(output, "nacre sites home here to accept changes again")
    check_equal(west.report()["mirrors"][0]["state"], "loading", "the state")
    check_text(west.type("status", status=10), "the first copy from the site east is not complete for 1 group")
    check_equal(west.metric('nacre_site_mirrors_loading{site="east"}'), 1, "the metric")
    fails(east, "west")
    check_text(fails(west, "here"), "--drop-changes")
    home(west, "here", "--drop-changes")
    check_text(home(east, "west", status=1), "(1): large.")
    home(east, "here")
    check_equal(east.content("large"), "x" * 2000, "the content at the old home")
    east.publish("small", "2")


def test_the_command_returns_when_each_node_has_the_copy(run):
    east, west = joined(run, hosts=(None,) * 3)
    data_ids = [f"c{x}" for x in range(500)]
    for x in data_ids:
        east.publish(x, x)
    west.follow(east)
    west.type("sites", "home", "-g", "DEFAULT_GROUP", "east", "-n", "prod", "--yes")
    (mirror,) = west.report()["mirrors"]
    check_equal((mirror["state"], mirror["configurations"]), ("current", len(data_ids)), "the mirror")
    check_equal([west.content("c99", node) for node in range(3)], ["c99"] * 3, "the last copy on each node")
