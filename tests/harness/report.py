"""Programs whose checks are no test functions, and that continue after one has failed."""

import threading
import time
import traceback

from tests.harness.checks import Failed, Unavailable, check
from tests.harness.not_judged import record


class Report:
    """Prints a line for each check. Any thread may use it."""

    def __init__(self):
        self.lock = threading.Lock()
        self.counts = {"passed": 0, "failed": 0, "skipped": 0}

    def line(self, outcome, text):
        with self.lock:
            self.counts[outcome] += 1
            print(f"{outcome} {text}")
            if outcome == "skipped":
                record(f"skipped {text}")

    def attempt(self, text, function, *arguments):
        """The function fails by raising an exception, and may return a note. @returns whether it passed"""
        start = time.monotonic()
        try:
            note = function(*arguments)
        except Exception as error:
            self.line("failed", f"{text}: {error if isinstance(error, Failed) else traceback.format_exc()}")
            return False
        self.line("passed", f"{text} ({time.monotonic() - start:.1f} s{f'; {note}' if note else ''})")
        return True

    def conclude(self):
        summary = ", ".join(f"{count} {outcome}" for outcome, count in self.counts.items())
        check(not self.counts["failed"], summary)
        if not self.counts["passed"]:
            raise Unavailable(summary)
        print(summary)
