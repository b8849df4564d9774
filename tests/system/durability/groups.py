"""Empty nodes form no group that would answer "does not exist" for the data of another one."""

from tests.harness.checks import TIMEOUT_S, check, check_equal, throughout, wait_for
from tests.harness.nodes import list_together
from tests.harness.processes import PROCESSES
from tests.system.durability.site import (
    FOUNDING_S,
    await_answer,
    await_contents,
    await_leader,
    check_no_configurations,
    publish_everywhere,
    start,
)


def lose_two_disks(a, b, c):
    """B and C return empty, and see the data of A."""
    b.kill()
    c.kill()
    wait_for(lambda: a.store()["leader"] == "0", "there is no leader")
    for node in (b, c):
        node.launch(same_data=False)
    for node in (a, b, c):
        node.await_problem("store-problem", a, "more than half of the voters have lost their disks")


def stopped_nodes_that_have_seen_data(site):
    """Only the first one has the data."""
    a, b, c = site.cluster()
    start(a, b, c)
    publish_everywhere([a, b, c], "app", "v1")
    lose_two_disks(a, b, c)
    a.kill()
    b.stop()
    c.stop()
    return a, b, c


def check_that_they_wait_for(keeper, *empty):
    throughout(lambda: check_no_configurations(*empty), FOUNDING_S)
    keeper.succeed("backup", "file", "--data-dir", keeper.data)
    keeper.succeed("restore", "file", "--replace", "--data-dir", keeper.data)
    keeper.start()
    await_contents([keeper, *empty], {"app": "v1"})


def test_empty_nodes_that_have_seen_data_still_wait_after_their_restart(site):
    a, b, c = stopped_nodes_that_have_seen_data(site)
    start(b, c)
    check_that_they_wait_for(a, b, c)


def test_waiting_node_lets_an_ordered_start_go_on_and_founds_no_group_with_a_new_node(site):
    a, b, c = stopped_nodes_that_have_seen_data(site)
    b.start()
    c.start(same_data=False)
    check_that_they_wait_for(a, b, c)


def test_empty_node_that_has_run_alone_serves_no_configurations_as_a_member(site):
    a, b, c = site.node(), site.node(), site.node()
    a.start()
    check_equal(a.read("app")[0], 404, "the answer of a standalone node")
    a.stop()
    list_together(a, b, c)
    a.start()
    throughout(lambda: check_no_configurations(a), FOUNDING_S)
    b.start()
    await_answer(lambda: a.read("app")[0], lambda x: x == 404, "two of three nodes found a group")


def test_only_the_last_voter_of_a_pair_starts_without_a_list(site):
    first, last = site.cluster(2)
    start(first, last)
    await_leader(first, last)
    publish_everywhere([first, last], "app", "v1")
    for node in (first, last):
        node.stop()
        node.options = []
    first.launch()
    check_equal(PROCESSES.wait(first.process, TIMEOUT_S), 1, "exit status of the node without a vote")
    check(first.has_logged("--members"), "it says how to start it")
    last.start()
    await_contents([last], {"app": "v1"})
