"""Contents of configurations reach every node intact. Snapshots don't have them, so nodes fetch them."""

import re
import time

from tests.harness.checks import TIMEOUT_S, check, check_equal, eventually, wait_for
from tests.harness.disks import MIB
from tests.harness.nodes import CONFIGS, list_together
from tests.system.durability import callers
from tests.system.durability.site import (
    GROUP,
    REFUSALS,
    SMALLEST_STOCK,
    UNHEALTHY,
    add_stock,
    await_answer,
    await_contents,
    await_leader,
    check_contents,
    outcomes,
    replace_in_turn,
    start,
)

MISSING = "nacre_config_contents_missing"
# A node that skips what it can't write needs less to get through the stock.
FULL_FOR_S = 5
# A stock that takes much longer than `FETCH_S` if requests to a dead node must time out.
LARGE_STOCK = 330
FETCH_S = 20


def cluster_without_one(site, count=SMALLEST_STOCK):
    """The first node is stopped, and has missed the stock. @returns the nodes and the stock"""
    a, b, c = site.cluster()
    start(a, b, c)
    a.stop()
    return a, b, c, add_stock(b, c, count=count)


def start_fetching_slowly(node, others, stock):
    for x in others:
        x.send_slowly()
    node.launch(same_data=False)
    node.await_snapshot(stock)


def check_names(answer, names, what):
    """A command must fail, and name these data IDs."""
    status, text = answer
    check(status != 0 and all(x in text for x in names), f"{what} must fail and name {names}: {status} {text}")


# --- nodes that catch up ---


def test_disk_fills_up_while_a_node_catches_up(site):
    a, b, c, stock = cluster_without_one(site)
    disk = site.add_disk(a)
    disk.fill(left_bytes=3 * MIB)
    a.launch()
    wait_for(lambda: a.has_logged("store-disk-failed"), "the disk is full")
    was_ready, end = False, time.monotonic() + FULL_FOR_S
    while time.monotonic() < end:
        was_ready |= a.is_ready()
        time.sleep(0.1)
    disk.make_room()
    await_leader(a, b, c)
    a.await_ready()
    check_contents([a], stock, "on a ready node whose disk was full")
    check(not was_ready, "the node was ready while it lacked contents")
    replace_in_turn(b, c)
    check_contents([a, b, c], stock, "after the other nodes were replaced")


def test_stalled_disk_does_not_make_an_incomplete_node_ready(site):
    a, b, c, stock = cluster_without_one(site, 2 * SMALLEST_STOCK)
    disk = site.add_disk(a)
    start_fetching_slowly(a, [b, c], stock)
    disk.freeze()
    b.publish("app", "1")
    wait_for(lambda: "disk" in a.store().get("problem", ""), "the node reports that its disk stalls")
    disk.thaw()
    a.await_ready()
    check_contents([a], stock, "on a ready node whose disk has stalled")


def test_dead_member_does_not_slow_down_fetching(site):
    a, b, c, stock = cluster_without_one(site, LARGE_STOCK)
    b.kill()
    a.launch()
    a.await_snapshot(stock)
    eventually(a.is_ready, FETCH_S, "the node has fetched the contents")
    check_contents([a], stock, "on a ready node")


def test_fetching_node_gives_callers_the_content_or_an_error(site):
    a, b, c, stock = cluster_without_one(site)
    callers.add_mcp_server(b)
    stock |= add_stock(b, c, first=len(stock))  # so that the server is no longer in the log
    start_fetching_slowly(a, [b, c], stock)
    names = list(stock)[::len(stock) // 3]

    def is_ready_after_all_calls():
        was_ready = a.is_ready()
        wrong = callers.wrong_answers_about_mcp(a)
        for name in names:
            wrong += callers.wrong_answers_about(a, name, stock[name])
        check(not wrong, "answers of a node that fetches contents:\n  " + "\n  ".join(wrong))
        return was_ready

    wait_for(is_ready_after_all_calls, "the node is ready")
    check_contents([a], stock, "on a ready node")


def test_status_and_drain_know_that_a_node_lacks_contents(site):
    a, b, c, stock = cluster_without_one(site, LARGE_STOCK)
    start_fetching_slowly(a, [b, c], stock)
    for node in (b, c, a):
        await_answer(node.status, lambda x: "content" in x[1], f"the status of {node.name} reports the contents")
    check(a.metric(MISSING) > 0, f"{MISSING} is 0")
    b.drain()
    check_contents([a], stock, "when another node may be stopped")
    wait_for(lambda: a.metric(MISSING) == 0, f"{MISSING} is 0")


# --- nodes that change their group ---


def test_standalone_node_moves_its_contents_to_a_new_cluster(site):
    a, b, c = site.node(), site.node(), site.node()
    a.start()
    stock = add_stock(a, count=LARGE_STOCK)
    a.stop()
    list_together(a, b, c)
    a.launch(same_data=False)
    start(b, c)
    await_leader(a, b, c)
    a.stop()
    a.starts -= 1  # its own data folder
    a.start()
    await_leader(a, b, c)
    for node in (b, c):
        node.await_ready()
    a.drain()
    a.stop()
    check_contents([b, c], stock, "after the first node was drained and stopped")


def test_node_forgets_the_contents_of_its_earlier_group(site):
    a, b, c = site.cluster()
    origin, backup = site.node(), site.folder / "backup"
    origin.start()
    origin.publish("db.yaml", "the real content")
    origin.succeed("backup", backup, "--data-dir", origin.data)
    origin.stop()

    start(a, b, c)
    a.publish("test", "only a test")
    for node in (b, c):
        wait_for(lambda: node.read("test") == (200, "only a test"), f"{node.name} has the test")
    check_equal(a.request("DELETE", CONFIGS, dataId="test", group=GROUP)[0], 200, "removal")
    for node in (b, c):
        wait_for(lambda: node.read("test")[0] == 404, f"{node.name} has removed the test")
    a.stop()
    a.succeed("restore", backup, "--data-dir", a.data, "--replace")
    a.start()
    for node in (b, c):
        answer = await_answer(lambda: node.read("db.yaml"), lambda x: x[0] == 200, f"{node.name} has joined")
        check_equal(answer[1], "the real content", f"db.yaml at {node.name}")


# --- damage ---


def cluster_with_damage(site):
    """The first node is stopped. @returns the nodes, the stock, and the damaged data IDs"""
    a, b, c = site.cluster()
    start(a, b, c)
    stock = add_stock(a, b, c)
    a.stop()
    damaged = list(stock)[:100:10]
    a.damage(stock, damaged)
    return a, b, c, stock, damaged


def test_flipped_bits_do_not_spread(site):
    a, b, c, stock, _ = cluster_with_damage(site)
    a.start()
    replace_in_turn(b, c)
    await_contents([a, b, c], stock)


def test_regular_check_repairs_contents_that_no_client_reads(site):
    a, b, c, stock, damaged = cluster_with_damage(site)
    check_names(a.command("store", "check", a.data), damaged, "store check")
    a.start()
    await_answer(lambda: a.command("store", "check", a.data), lambda x: x[0] == 0, "the store is repaired",
                 within_s=2 * TIMEOUT_S, pause_s=1)
    a.await_healthy()
    b.kill()
    c.kill()
    check_contents([a], stock, "after the repair")


def test_content_that_no_node_has_is_reported_and_can_be_published_again(site):
    nodes = site.cluster()
    start(*nodes)
    stock = add_stock(*nodes)
    lost = same, other = list(stock)[:2]
    for node in nodes:
        node.kill()
        node.damage(stock, lost)
    start(*nodes)
    for node in nodes:
        check_equal(outcomes([node], stock)[node.name]["intact"], len(stock) - len(lost), "intact contents")
        check_equal(callers.wrong_answers_about(node, same, stock[same]), [], "answers about a lost content")
        await_answer(node.status, lambda x: x[0] == UNHEALTHY and same in x[1] and other in x[1],
                     f"the status of {node.name} names the lost contents")
        check_equal(node.metric(MISSING), len(lost), MISSING)
    stock[other] = "another content"
    for name in lost:
        nodes[0].publish(name, stock[name])
    for node in nodes:
        wait_for(lambda: node.read(other) == (200, stock[other]), f"{node.name} has the new content")
        node.await_healthy()
    check_contents(nodes, stock, "after they were published again")


# --- backups ---


def check_incomplete_backup(site, node, stock, names):
    """The node's store lacks contents. The commands must name at least `names`."""
    backup, restored = site.folder / "backup", site.node()
    for source in (["--data-dir", node.data], ["--server", node.address]):
        check_names(node.command("backup", backup, *source), names, f"backup {source[0]}")
        check(not backup.exists(), "a backup that has failed has left a file")
    check_names(node.command("store", "check", node.data), names, "store check")

    check_names(node.command("backup", backup, "--data-dir", node.data, "--incomplete"), names, "backup --incomplete")
    check_names(node.command("store", "check", backup), names, "store check of the backup")
    check_names(node.command("restore", backup, "--data-dir", restored.data), names, "restore")
    check(not (restored.data / "store.db").exists(), "a restore that has failed has left a store")

    _, text = node.command("restore", backup, "--data-dir", restored.data, "--incomplete")
    check(all(x in text for x in names), f"restore --incomplete must name {names}: {text}")
    restored.start()
    for name in re.findall(r"stock-\d+", text):
        check(restored.read(name)[0] in REFUSALS, f"{name} is named, but its query doesn't fail")
    await_answer(restored.status, lambda x: x[0] == UNHEALTHY and "stock-" in x[1], "the status names a content")
    return outcomes([restored], stock)[restored.name]


def test_backup_of_a_node_that_catches_up_is_refused(site):
    a, b, c, stock = cluster_without_one(site, 2 * SMALLEST_STOCK)
    start_fetching_slowly(a, [b, c], stock)
    b.kill()
    c.kill()
    a.await_ready()
    check_incomplete_backup(site, a, stock, ["stock-"])


def test_backup_of_damaged_contents_names_them_and_keeps_the_rest(site):
    a = site.node()
    a.start()
    stock = add_stock(a)
    a.stop()
    damaged = list(stock)[:3]
    a.damage(stock, damaged)
    a.start()
    found = check_incomplete_backup(site, a, stock, damaged)
    check_equal(found["intact"], len(stock) - len(damaged), "intact contents after the restore")
