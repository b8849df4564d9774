"""`lastRefTime` follows the correct clocks, and never falls: SDKs ignore a list that seems older than theirs."""

import time

from tests.harness.checks import check, wait_for
from tests.system.durability.site import await_answer
from tests.system.naming.site import POLL_S, await_none, other_lists, start_together

WRONG_BY_S = 600
TOLERANCE_S = 1
# Nodes round their clocks to milliseconds.
ROUNDING_MS = 3
# A client that changes the node sooner than this may see a lower time.
TURN_S = 0.1
# Nodes have exchanged several heartbeats after this.
WATCHED_S = 5


def lead_ms(node):
    """How far `lastRefTime` is ahead of the machine's clock: at least, and at most. A slow answer only widens that."""
    before = time.time()
    shown = node.service("unknown")["lastRefTime"]
    return shown - time.time() * 1000, shown + 1 - before * 1000


def close_lead_ms(nodes):
    """The same for the node that is furthest ahead, from many queries."""
    samples = {x: [] for x in nodes}
    for _ in range(30):
        for node in nodes:
            samples[node].append(lead_ms(node))
            time.sleep(0.02)
    return (max(least for x in samples.values() for least, _ in x),
            max(min(most for _, most in x) for x in samples.values()))


class Reader:
    """A client that asks the nodes in turn, and never gets a lower time than before."""

    def __init__(self, nodes):
        self.nodes = nodes
        self.last = 0

    def read(self, when, seconds=WATCHED_S, lead_s=None):
        """With `lead_s`, the time must also be this far ahead of the machine's clock."""
        end = time.monotonic() + seconds
        while True:
            for node in self.nodes:
                time.sleep(TURN_S)
                before = time.time()
                shown = node.service("unknown")["lastRefTime"]
                check(shown >= self.last, f"{when}, lastRefTime falls by {self.last - shown} ms at {node.name}")
                self.last = shown
                if lead_s is not None:
                    check(before - TOLERANCE_S <= shown / 1000 - lead_s <= time.time() + TOLERANCE_S,
                          f"{when}, lastRefTime of {node.name} is {shown / 1000 - before:.1f} s ahead")
            if time.monotonic() > end:
                return


def test_time_does_not_gain_with_monotonic_clocks_of_different_phases(site):
    nodes = site.cluster()
    for node, phase_us in zip(nodes, (0, 333, 666)):
        node.phase_us = phase_us
        node.settings.append("nacre.cluster.heartbeat-interval-ms=250")  # each one is a chance to gain
    start_together(*nodes)
    reader = Reader(nodes)
    reader.read("after the start", lead_s=0)
    first = close_lead_ms(nodes)
    time.sleep(site.run.options.drift_seconds)
    last = close_lead_ms(nodes)
    least, most = last[0] - first[1], last[1] - first[0]
    gain = f"lastRefTime has gained between {least:.1f} and {most:.1f} ms in {site.run.options.drift_seconds:g} s"
    print(gain)
    check(least <= ROUNDING_MS, gain)
    reader.read("in the end", lead_s=0)


# --- one wrong clock ---


def await_blamed(nodes, wanted):
    def blamed():
        return {x.name: [y["node"] for y in x.problems("clock-differs")] for x in nodes}

    await_answer(blamed, lambda x: all(y == wanted for y in x.values()), f"clock-differs names {wanted}",
                 pause_s=POLL_S)


def play_one_wrong_clock(site, ahead_s):
    nodes = a, b, c = site.cluster()
    clock = site.wall_clock(c)
    start_together(*nodes)
    reader = Reader(nodes)
    reader.read("with correct clocks", 1, lead_s=0)
    clock.step_to(ahead_s)
    reader.read("after a step of C's clock", lead_s=0)
    await_blamed(nodes, [c.address])
    c.stop()
    c.start()
    reader.read("after a start of C with a wrong clock", lead_s=0)
    await_blamed(nodes, [c.address])
    clock.step_to(0)
    reader.read("after the correction", lead_s=0)
    await_blamed(nodes, [])
    check(not a.problems("time-ahead"), "the status reports a lead")


def test_one_clock_that_is_ahead_is_reported_and_ignored(site):
    play_one_wrong_clock(site, WRONG_BY_S)


def test_one_clock_that_is_behind_is_reported_and_ignored(site):
    play_one_wrong_clock(site, -WRONG_BY_S)


def test_subscriber_takes_new_lists_after_a_wrong_clock_and_a_restart_of_all(site):
    nodes = a, b, c = site.cluster()
    clock = site.wall_clock(c, WRONG_BY_S)
    start_together(*nodes)
    time.sleep(WATCHED_S)
    clock.step_to(0)
    site.sdk(a).register("shop", "10.0.0.1")
    await_none(lambda: other_lists(nodes, ["shop"], {"10.0.0.1": True}), "all nodes list the instance")
    known = site.sdk(b).subscribe("shop")["lastRefTime"]
    for node in nodes:
        node.stop()
    start_together(*nodes)
    subscriber = site.sdk(b)
    subscriber.subscribe("shop")
    site.sdk(a).register("shop", "10.0.0.2")
    push = wait_for(lambda: next((x for x in subscriber.pushes() if x["hosts"]), None), "the new list is pushed")
    check(push["lastRefTime"] > known, f"the new list seems {known - push['lastRefTime']} ms older than the last one")
    Reader(nodes).read("after the restart", 1, lead_s=0)


# --- a time that is ahead ---


def await_lead_reported(nodes):
    for node in nodes:
        await_answer(lambda: [x["severity"] for x in node.problems("time-ahead")], lambda x: set(x) == {"warning"},
                     f"the status of {node.name} warns of time-ahead", pause_s=POLL_S)


def restart_all(nodes, reader):
    """The time is ahead of the clocks, and survives both a stop and a crash."""
    for end in ("stop", "kill"):
        for node in nodes:
            getattr(node, end)()
        start_together(*nodes)
        reader.read(f"after a {end} of all nodes")
        await_lead_reported(nodes)


def play_all_clocks_ahead(site, nodes):
    clocks = [site.wall_clock(x, WRONG_BY_S) for x in nodes]
    start_together(*nodes)
    reader = Reader(nodes)
    reader.read("with all clocks ahead", lead_s=WRONG_BY_S)
    for clock in clocks:
        clock.step_to(0)
    reader.read("after the correction")
    restart_all(nodes, reader)


def test_time_that_is_ahead_survives_restarts_of_a_cluster(site):
    play_all_clocks_ahead(site, site.cluster())


def test_time_that_is_ahead_survives_restarts_of_a_standalone_node(site):
    play_all_clocks_ahead(site, [site.node()])


def test_time_survives_a_crash_after_which_all_clocks_are_earlier(site):
    nodes = site.cluster()
    clocks = [site.wall_clock(x, WRONG_BY_S) for x in nodes]
    start_together(*nodes)
    reader = Reader(nodes)
    reader.read("with all clocks ahead", lead_s=WRONG_BY_S)
    for node in nodes:
        node.kill()
    for clock in clocks:
        clock.step_to(0)
    start_together(*nodes)
    reader.read("after the crash")
    await_lead_reported(nodes)
