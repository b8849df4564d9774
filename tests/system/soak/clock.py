"""`FairClock` for a program with threads."""

import asyncio
import threading
import time

from tests.harness.checks import check
from tests.harness.fair_clock import FairClock

POLL_S = 1


class Clock:
    def __init__(self, nodes):
        self.fair = FairClock(lambda: nodes)
        self.loop = asyncio.new_event_loop()
        threading.Thread(target=self.loop.run_until_complete, args=[self.fair.run(lambda: False)], daemon=True).start()

    def now(self):
        """Stands still while the test or a node waits for a processor."""
        return min(time.monotonic(), self.fair.measured_until) - self.fair.lost_s

    def in_loop(self, function, *arguments):
        async def call():
            function(*arguments)

        asyncio.run_coroutine_threadsafe(call(), self.loop).result()

    def await_none(self, find_problems, within_s):
        """Waits until `find_problems` returns an empty list, and fails with the last list otherwise."""
        deadline = self.now() + within_s
        while True:
            is_last_try = self.now() > deadline
            if not (problems := find_problems()):
                return
            check(not is_last_try, "\n  ".join([f"{len(problems)} left after {within_s} s:", *problems[:10]]))
            time.sleep(POLL_S)
