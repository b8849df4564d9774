"""Times that don't depend on what else the machine does."""

import contextlib
import os
import pathlib
import time

from tests.harness.fair_clock import waits


def is_working(node):
    """Whether a thread runs, or waits for a processor or the disk."""
    for thread in pathlib.Path(f"/proc/{node.process.pid}/task").iterdir():
        with contextlib.suppress(OSError):  # it has ended
            if (thread / "stat").read_bytes().rpartition(b") ")[2][:1] in b"RD":
                return True
    return False


class Stopwatch:
    """Leaves out the longest time that a thread of the node or the test has waited for a processor."""

    def __init__(self, node):
        self.pids = node.process.pid, os.getpid()
        self.before, self.began = self.waited(), time.monotonic()
        self.lost_s = 0

    def waited(self):
        return {thread: x for pid in self.pids for thread, (x, _) in waits(pid).items()}

    def seconds(self):
        passed = time.monotonic() - self.began
        self.lost_s = max([self.lost_s, *(x - self.before.get(thread, 0) for thread, x in self.waited().items())])
        return max(0, passed - self.lost_s)

    def within(self, seconds, probe):
        """Whether `probe` returns a truth before the watch shows this time."""
        while not probe():
            passed = time.monotonic() - self.began
            if passed > seconds and self.seconds() > seconds:
                return False
            time.sleep(min(0.05, 0.001 + passed / 10))
        return True
