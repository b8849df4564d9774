"""Empty nodes form no group that would answer "does not exist" for the data of another one."""

import signal
import time

from tests.harness.checks import TIMEOUT_S, check, check_equal, throughout, wait_for
from tests.harness.nodes import AUTH_ON, list_together, start_all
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

DATABASE = ["spring.sql.init.platform=mysql"]
# A node creates an administrator in less time.
LATE_CALL_S = 1.5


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
    keeper.succeed("restore", keeper.data, "--replace", "--data-dir", keeper.data)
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


def await_new_group(*nodes):
    await_leader(*nodes)
    for node in nodes:
        await_answer(lambda: node.read("app")[0], lambda x: x == 404, f"{node.name} is in a new group")


def test_waiting_nodes_found_a_group_with_an_emptied_member(site):
    a, b, c = stopped_nodes_that_have_seen_data(site)
    start(b, c)
    a.start(same_data=False)
    await_new_group(a, b, c)


def check_that_they_wait_for_the_silent(silent, *empty):
    def check_refusals():
        check_no_configurations(*empty)
        check(all(x.is_ready() for x in empty), "a waiting node is not ready")

    throughout(check_refusals, FOUNDING_S)
    check_equal(empty[0].try_to_publish("early", "1")[0], 503, "status of a publish")
    for node in empty:
        problem = node.await_problem("configs-unavailable", containing=f"waits for {silent.address},")
        check("remove them from the member lists" in problem["remedy"], problem["remedy"])


def test_new_nodes_wait_for_a_standalone_node_that_they_list(site):
    b, c, a = site.node(), site.node(), site.node()
    a.start()
    a.publish("app", "v1")
    list_together(a, b, c)
    start(b, c)
    check_that_they_wait_for_the_silent(a, b, c)
    a.stop()
    a.start()
    await_contents([a, b, c], {"app": "v1"})
    publish_everywhere([b, c, a], "app", "v2")
    a.await_healthy()


def test_nodes_that_lost_their_disks_while_all_were_down_wait_for_the_third(site):
    b, c, a = site.cluster()
    start(a, b, c)
    publish_everywhere([a, b, c], "app", "v1")
    for node in (a, b, c):
        node.kill()
    start_all([b, c], same_data=False)
    check_that_they_wait_for(a, b, c)


def test_new_nodes_found_a_group_when_the_silent_member_leaves_their_lists(site):
    a, b, absent = site.cluster_with_files()
    start(a, b)
    check_that_they_wait_for_the_silent(absent, a, b)
    for node in (a, b):
        node.write_member_file([a, b])
    await_new_group(a, b)


def settings_with_dump(site):
    dump = site.folder / "nacos.sql"
    dump.write_text("INSERT INTO config_info (data_id, group_id, content) VALUES ('app', 'DEFAULT_GROUP', 'v1');")
    return [*DATABASE, f"nacre.import.initial={dump}"]


def test_new_nodes_with_database_settings_found_no_group_until_they_have_a_dump(site):
    nodes = site.cluster()
    for _ in range(2):  # the folders of the first start must not count as data
        start(*nodes, settings=DATABASE)
        throughout(lambda: check_no_configurations(*nodes), FOUNDING_S)
        for node in nodes:
            problem = node.await_problem("configs-unavailable", containing="a database of Nacos")
            check("nacre.import.initial" in problem["remedy"], problem["remedy"])
        for node in nodes:
            node.stop()
    start(*nodes, settings=settings_with_dump(site))
    await_contents(nodes, {"app": "v1"})


def test_new_node_with_database_settings_joins(site):
    a, b, c = site.cluster()
    start(a, b, c)
    publish_everywhere([a, b, c], "app", "v1")
    a.stop()
    a.start(same_data=False, settings=DATABASE)
    await_contents([a], {"app": "v1"})
    await_leader(a, b, c)
    a.await_healthy()


def test_members_of_a_group_restart_with_database_settings(site):
    nodes = site.cluster()
    start(*nodes)
    await_leader(*nodes)
    for data_id in ("first", "second"):  # the first restart finds no data
        for node in nodes:
            node.stop()
        start_all(nodes, same_data=True, settings=DATABASE)
        publish_everywhere(nodes, data_id, "v1")
    await_contents(nodes, {"first": "v1", "second": "v1"})


def test_empty_node_that_has_run_alone_serves_no_configurations_as_a_member(site):
    a, b, c = site.node(), site.node(), site.node()
    a.start()
    check_equal(a.read("app")[0], 404, "the answer of a standalone node")
    a.stop()
    list_together(a, b, c)
    a.start()
    throughout(lambda: check_no_configurations(a), FOUNDING_S)
    start(b, c)
    await_new_group(a, b, c)


def test_empty_node_that_has_waited_as_a_member_runs_alone_again(site):
    a, b, c = site.node(), site.node(), site.node()
    a.start()
    a.stop()
    list_together(a, b, c)
    a.start()
    check(a.has_logged("store-group-left"), "it has kept its empty group")
    a.stop()
    a.options = []
    a.start()
    a.publish("app", "v1")
    a.stop()
    a.start()
    check_equal(a.read("app"), (200, "v1"), "the answer after a restart")


def test_node_without_a_group_recommends_neither_a_backup_nor_a_removal(site):
    a, b, absent = site.cluster()
    start(a, b)
    check_equal(a.await_problem("member-down", absent)["remedy"], "start it", "the remedy for the absent member")

    def check_problems():
        names = a.problem_names()
        check("configs-unavailable" in names and "no-leader" not in names, f"the problems: {names}")

    throughout(check_problems, FOUNDING_S)


def test_emptied_first_pod_that_lists_only_itself_joins_before_it_creates_an_administrator(site):
    first, *others = nodes = site.cluster()
    first.options = ["--mode", "cluster", "--members", first.address, "--server-ip", first.ip]
    settings = [AUTH_ON, "nacre.auth.admin-password=s3cret"]
    first.start(settings=settings)
    token = first.await_login("nacos", "s3cret")
    for node in nodes:
        node.token = token
    first.publish("app", "v1")
    start(*others, settings=settings)
    await_leader(*nodes)
    first.stop()
    await_leader(*others)
    for node in others:
        node.process.send_signal(signal.SIGSTOP)
    first.launch(same_data=False, settings=settings)
    time.sleep(LATE_CALL_S)
    for node in others:
        node.process.send_signal(signal.SIGCONT)
    first.await_ready()
    answer = await_answer(lambda: first.read("app"), lambda x: x[0] != 503, "the first pod serves configurations")
    check_equal(answer, (200, "v1"), "its answer")
    await_leader(*nodes)
    check_equal(first.log_text().count("admin-created"), 1, "administrators that it has created")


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
