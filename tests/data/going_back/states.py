"""Compares the states that two programs get from the same store, byte by byte.

`nacre restore` applies the log, and writes the result as a snapshot. It includes the latest request's outcome."""

import concurrent.futures
import json
import pathlib
import shutil
import subprocess
import tempfile
import typing

from tests.data.folders import contains
from tests.data.going_back.kinds import kinds_of
from tests.data.going_back.store_file import cut_after, history_in, requests_in, snapshot_in
from tests.harness.checks import TIMEOUT_S, check, check_equal
from tests.harness.nodes import command_environment

AT_A_TIME = 2


class Restored(typing.NamedTuple):
    file: pathlib.Path
    snapshot: bytes
    # A restore lets these fail, with the present time and a random session.
    had_scheduled_drafts: bool


def output_of(program, *words, folder):
    done = subprocess.run([program, *words], env=command_environment(folder), capture_output=True, text=True,
                          timeout=TIMEOUT_S)
    check_equal(done.returncode, 0, f"exit status of {program} {words[0]} after {done.stderr}")
    return done.stdout


def restore(program, file, folder):
    target = pathlib.Path(tempfile.mkdtemp(dir=folder))
    output = output_of(program, "restore", file, "--data-dir", target, folder=folder)
    return Restored(target / "store.db", snapshot_in(target / "store.db")[1], "scheduled drafts" in output)


def check_same_bytes(ours, theirs, what):
    at = next((i for i, (a, b) in enumerate(zip(ours, theirs)) if a != b), min(len(ours), len(theirs)))
    around = slice(max(at - 100, 0), at + 100)
    check(ours == theirs, f"{what} differs at byte {at}:\n  this build {ours[around]}\n  previous   {theirs[around]}")


def check_same_state(options, file, what, needs_bytes=False):
    with tempfile.TemporaryDirectory(dir=file.parent.parent) as folder:
        ours, theirs = (restore(x, file, folder) for x in (options.nacre, options.previous))
        check(history_in(ours.file) == history_in(theirs.file), f"the contents or the history differ {what}")
        if ours.had_scheduled_drafts:
            check(not needs_bytes, f"a scheduled draft prevents the comparison of the bytes {what}")
            shown = [json.loads(output_of(x, "store", "show", file, folder=folder))
                     for x in (options.nacre, options.previous)]
            return check(contains(*shown), f"nacre store show differs {what}: {shown}")
        if ours.snapshot[0] != theirs.snapshot[0]:  # 0.3.0 writes an older format until an entry needs the newest
            theirs = restore(options.nacre, theirs.file, folder)
        check_same_bytes(ours.snapshot, theirs.snapshot, f"the state {what}")


def check_snapshot_loads(options, file):
    """The previous release reads a snapshot of this build, and writes the same one."""
    with tempfile.TemporaryDirectory(dir=file.parent.parent) as folder:
        ours = restore(options.nacre, file, folder)
        check_same_bytes(ours.snapshot, restore(options.previous, ours.file, folder).snapshot, "a reloaded snapshot")


def check_each_entry(options, file):
    """A later entry could hide another result of an earlier one."""

    def check_entry(index, request):
        with tempfile.TemporaryDirectory(dir=file.parent.parent) as folder:
            copy = pathlib.Path(shutil.copy(file, folder))
            cut_after(copy, index)
            kinds = sorted(kinds_of(request))
            check_same_state(options, copy, f"after entry {index} {kinds}",
                             needs_bytes=any(x.startswith("change_review/publish_due") for x in kinds))

    requests = requests_in(file)
    check(requests, "the log is empty")
    with concurrent.futures.ThreadPoolExecutor(AT_A_TIME) as pool:
        list(pool.map(check_entry, requests, requests.values()))
