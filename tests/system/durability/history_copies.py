"""New members copy the newest history first, and say when it is missing, copied or lost."""

import concurrent.futures
import json

from tests.harness.checks import check, check_equal, wait_for
from tests.harness.nodes import list_together
from tests.system.durability.site import GROUP, await_leader, content_of, start

# Several times as many changes as a node asks for at once. A slow link needs a while for each part.
NAMES, CHANGES, CONTENT_BYTES = [f"app-{i:02}" for i in range(40)], 100, 4000
OLDEST, NEWEST = NAMES[0], NAMES[-1]


def version(name, number):
    return content_of(f"{name}-{number}", CONTENT_BYTES)


def change_often(node, name):
    for number in range(CHANGES):
        node.publish(name, version(name, number))


def changes_of(node, name):
    """The newest first."""
    status, text = node.request("GET", "/nacos/v3/admin/cs/history/list", dataId=name, groupName=GROUP,
                                pageNo=1, pageSize=CHANGES)
    return json.loads(text)["data"]["pageItems"] if status == 200 else []


def cluster_that_copies_its_history(site):
    """The first node has restored a backup, and sends slowly."""
    a, b, c = (site.node() for _ in range(3))
    a.start()
    change_often(a, OLDEST)
    with concurrent.futures.ThreadPoolExecutor(8) as pool:
        list(pool.map(lambda x: change_often(a, x), NAMES[1:-1]))
    change_often(a, NEWEST)
    a.stop()
    a.succeed("backup", "backup", "--data-dir", a.data)
    a.succeed("restore", "backup", "--replace", "--data-dir", a.data)
    a.send_slowly("48mbit")  # on a slower link, the copy delays Raft, and no leader lasts until it has ended
    start(*list_together(a, b, c))
    await_leader(a, b, c)
    return a, b, c


def test_status_warns_until_the_history_is_copied(site):
    a, b, c = cluster_that_copies_its_history(site)
    for node in (b, c):
        node.await_problem("history-missing")
    a.await_problem("history-missing", b)
    lacking = {x["node"] for x in a.get("/nacre/admin/status")["problems"] if x["name"] == "history-missing"}
    check(a.address not in lacking, "the source lacks history")
    a.send_fast()
    for node in (b, c):
        wait_for(lambda: node.has_logged("history-copied"), f"{node.name} logs the end of the copy")
        wait_for(lambda: not node.problem_names(), f"the warning of {node.name} ends")
        check_equal([len(changes_of(node, x)) for x in NAMES], [CHANGES] * len(NAMES), f"changes at {node.name}")
        check(not node.has_logged("history-lost"), f"{node.name} reports a loss")


def test_newest_history_survives_the_loss_of_its_source_and_the_log_reports_the_rest(site):
    a, b, c = cluster_that_copies_its_history(site)
    # Both share the slow link, so one may get all changes before the other gets any.
    first = wait_for(lambda: next((x for x in (b, c) if len(changes_of(x, NEWEST)) == CHANGES), None),
                     "a node has the newest changes")
    a.kill()
    check_equal([len(changes_of(x, OLDEST)) for x in (b, c)], [0, 0], "the oldest changes")
    a.send_fast()
    a.start(same_data=False)
    wait_for(lambda: any(x.has_logged("error history-lost") for x in (a, b, c)), "a node logs the loss")
    for node in (a, b, c):
        wait_for(lambda: not node.problem_names(), f"the warning of {node.name} ends")
    check_equal(len(changes_of(first, NEWEST)), CHANGES, "the newest changes")
    first.succeed("configs", "undo", NEWEST, changes_of(first, NEWEST)[0]["id"], "--server", first.address)
    check_equal(first.read(NEWEST), (200, version(NEWEST, CHANGES - 2)), "the content after an undo")
