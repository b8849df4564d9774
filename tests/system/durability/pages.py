"""Damage in the pages of the database, where SQLite can neither replace nor remove rows."""

from tests.harness import bit_rot
from tests.harness.checks import check, check_equal, wait_for
from tests.system.durability.site import GROUP, add_stock, await_answer, await_contents, check_contents, start

CHANGES_KEPT = 100


def test_backup_and_restore_keep_the_contents_after_a_damaged_row_id(site):
    a = site.node()
    a.start()
    stock = add_stock(a)
    a.stop()
    bit_rot.flip_row_id(a.data)
    status, text = a.command("store", "check", str(a.data))
    check(status == 1 and "damaged" in text, f"the check reports the damage: {status} {text}")
    a.succeed("backup", "file", "--data-dir", str(a.data))
    a.succeed("store", "check", "file")
    for source in (str(a.data), "file"):
        a.succeed("restore", source, "--replace", "--data-dir", str(a.data))
        a.start()
        check_contents([a], stock, f"after a restore from {source}")
        a.stop()


def test_standalone_node_with_a_damaged_page_keeps_writing_and_can_be_restored(site):
    a = site.node()
    a.start()
    stock = add_stock(a)
    a.stop()
    bit_rot.zero_page(a.data)
    a.start()
    [lost] = [name for name, content in stock.items() if a.outcome(name, content) != "intact"]
    a.publish(lost, stock[lost])
    await_answer(a.status, lambda x: "store.db is damaged" in x[1], "the status reports the file", pause_s=0.5)
    stock |= add_stock(a, first=len(stock))  # a snapshot replaces the publish in the log
    a.stop()
    a.start()
    check_contents([a], stock, "with the damaged page")
    check("store.db is damaged" in a.status()[1], "the status reports the file after a restart")
    for number in range(CHANGES_KEPT + 5):  # the damaged content is due for removal
        stock[lost] = str(number)
        a.publish(lost, stock[lost])
    a.stop()
    a.succeed("backup", "file", "--data-dir", str(a.data))
    a.succeed("restore", "file", "--replace", "--data-dir", str(a.data))
    a.start()
    check_contents([a], stock, "after the restore")
    last = a.get("/nacos/v1/cs/history", search="accurate", dataId="stock-0100", group=GROUP)
    check_equal(last["totalCount"], 1, "changes in the history behind the damaged page")
    a.await_healthy()


def test_member_with_a_damaged_page_keeps_voting(site):
    a, b, c = site.cluster()
    start(a, b, c)
    stock = add_stock(a, b, c)
    a.stop()
    bit_rot.zero_page(a.data)
    a.start()
    await_contents([a], stock)
    wait_for(lambda: a.has_logged("store-damaged"), "the node has tried the repair")
    b.drain()
    b.stop()
    a.publish("later", "1")
    check_equal(a.read("later"), (200, "1"), "a change that needs the damaged node")
