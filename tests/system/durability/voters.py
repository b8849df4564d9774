"""Any majority of the listed nodes can write, and a minority can't."""

from tests.harness.checks import Failed, check, check_equal, wait_for
from tests.system.durability.site import await_answer, await_contents, await_leader, start

TRIES_MAX = 5


def test_two_nodes_can_write_after_all_were_stopped_in_turn(site):
    a, b, c = site.cluster()
    start(a, b, c)
    for node in (a, b, c):
        node.stop()
    start(a, b)
    await_leader(a, b)
    a.publish("app", "1")


def test_last_running_node_does_not_acknowledge_writes(site):
    a, b, c = site.cluster()
    start(a, b, c)
    c.publish("app", "1")
    a.stop()
    b.stop()
    check_equal(c.try_to_publish("lonely", "1")[0], 503, "status of a publish that only one disk gets")
    check_equal([c.metric("nacre_store_voters"), c.metric("nacre_store_voters_expected")], [3, 3], "voters")
    c.kill()
    c.launch(same_data=False)
    start(a, b)
    c.await_ready()
    c.publish("later", "2")
    wait_for(lambda: all(x.read("later")[0] == 200 for x in (a, b)), "all nodes have the later publish")
    await_contents([a, b, c], {"app": "1", "later": "2"})


def test_group_that_may_shrink_reports_it_and_grows_again(site):
    a, b, c = site.cluster()
    settings = ["nacre.cluster.shrink-on-stop=true"]
    start(a, b, c, settings=settings)
    a.stop()
    b.stop()
    c.publish("app", "1")
    check_equal([c.metric("nacre_store_voters"), c.metric("nacre_store_voters_expected")], [1, 3], "voters")
    await_answer(c.status, lambda x: "voter" in x[1], "the status reports the voters", pause_s=0.5)
    start(a, b, settings=settings)
    wait_for(lambda: c.metric("nacre_store_voters") == 3, "all nodes vote again")
    c.await_healthy()
    await_contents([a, b, c], {"app": "1"})


def test_two_of_three_nodes_of_a_new_cluster_can_publish(site):
    a, b, c = site.cluster()
    start(a, b, c)
    c.kill()
    a.publish("app", "1")


def test_last_write_before_a_crash_returns_with_a_leader(site):
    """Without a leader, a node can't know whether the end of its log was committed."""
    a, b, c = site.cluster()
    start(a, b, c)
    a.publish("app", "1")
    a.publish("app", "2")
    for node in (a, b, c):
        node.kill()
    a.launch(settings=["nacre.cluster.rejoin-patience-ms=1000"])
    wait_for(lambda: a.read("app"), "the node listens")
    await_answer(lambda: a.read("app"), lambda x: x in ((200, "1"), (200, "2")), "the node answers alone")
    start(b, c)
    await_contents([a, b, c], {"app": "2"})


def answer_to_a_write_that_is_stuck(site, pair, at_leader):
    """The leader appends the write to its log, but can't reach the only other node."""
    for _ in range(TRIES_MAX):
        pair[0].publish("app", "before")
        leader = await_leader(*pair)
        [follower] = [x for x in pair if x is not leader]
        before = leader.store()["lastIndex"]
        site.cut(leader, follower)
        answer = (leader if at_leader else follower).try_to_publish("app", "stuck")
        is_in_log = leader.store()["lastIndex"] > before
        site.heal()
        if is_in_log:  # otherwise the nodes have noticed the cut first
            return answer
    raise Failed("no write has reached the leader")


def test_failed_write_that_a_leader_got_may_still_take_effect(site):
    a, b, c = site.cluster()
    start(a, b, c)
    c.kill()
    for at_leader in (False, True):
        status, text = answer_to_a_write_that_is_stuck(site, (a, b), at_leader)
        check(status == 503 and "may still take effect" in text, f"answer to a write in the log: {status} {text}")
