"""The history of configurations leaves room on a small disk, and fits on it again in a restore."""

import re
import shutil

from tests.harness.checks import check, check_equal
from tests.harness.disks import MIB
from tests.harness.nodes import CONFIGS
from tests.system.durability.site import GROUP, await_answer, check_contents, content_of

DISK_BYTES = 128 * MIB
LARGE_BYTES = 4_000_000
# Their history doesn't fit on the disk.
ROUNDS = DISK_BYTES // LARGE_BYTES + 5
FULL = "disk is full"


def publish_and_remove(node, rounds):
    """@returns the answer that reports a full disk, or None"""
    for name in (f"large-{i}" for i in range(rounds)):
        content = content_of(name, LARGE_BYTES)
        for change in (lambda: node.try_to_publish(name, content),
                       lambda: node.request("DELETE", CONFIGS, dataId=name, group=GROUP)):
            status, text = await_answer(change, lambda x: x[0] == 200 or FULL in x[1], f"a change of {name}")
            if status != 200:
                return f"{name}: {status} {text}"
    return None


def test_history_does_not_fill_a_small_disk(site):
    a = site.node()
    site.add_disk(a, DISK_BYTES)
    a.start()
    refusal = publish_and_remove(a, ROUNDS)
    check(not refusal, f"the history has filled the disk: {refusal}")
    check(not a.has_logged(FULL), "the disk was full for a while")


def test_node_recovers_from_a_disk_that_is_full_of_history(site):
    a = site.node()
    site.add_disk(a, DISK_BYTES).fill(left_bytes=DISK_BYTES * 3 // 8)  # less than the history may take
    a.start()
    a.publish("app", "1")
    check(publish_and_remove(a, ROUNDS), "the history has not filled the disk")
    a.stop()
    a.start(settings=[f"nacre.configs.history-total-bytes={DISK_BYTES // 16}"])
    a.publish("later", "2")
    refusal = publish_and_remove(a, 5)
    check(not refusal, f"the disk is full again: {refusal}")
    check_contents([a], {"app": "1", "later": "2"}, "after the history was dropped")


def files_in(folder):
    return {x: x.is_file() and x.read_bytes() for x in folder.rglob("*")}


def test_restore_of_a_full_history_names_its_space_and_fits_on_the_emptied_disk(site):
    a, backup = site.node(), site.folder / "backup"
    site.add_disk(a, 100 * MIB)
    a.start()
    for number in range(70):  # the history may take half of the disk
        content = content_of(f"version-{number}", 1_000_000)
        a.publish(f"app-{number % 10}", content)
    a.stop()
    a.succeed("backup", backup, "--data-dir", a.data)
    check(backup.stat().st_size > shutil.disk_usage(a.data).total / 2, f"the backup is too small: {backup.stat()}")
    before = files_in(a.data)
    status, text = a.command("restore", backup, "--replace", "--data-dir", a.data)
    is_unchanged = files_in(a.data) == before

    shutil.rmtree(a.data)
    a.succeed("restore", backup, "--data-dir", a.data)
    a.start()
    check_contents([a], {"app-9": content}, "after the restore")

    check_equal(status, 1, f"exit status of a restore next to the old store: {text}")
    named = re.search(rf"needs (\d+) MiB of free space in {re.escape(str(a.data))}, which has (\d+) MiB", text)
    check(named and int(named[1]) >= backup.stat().st_size / MIB > int(named[2]), f"it names the space: {text}")
    check(is_unchanged, "the refused restore has changed the data folder")
