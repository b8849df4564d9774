"""How much time the test and its nodes could really use. On a busy machine processes wait for a
processor; no deadline counts that time."""

import asyncio
import collections
import math
import os
import time
from pathlib import Path

TICK_S = 0.1
KEPT_S = 300.0
USUAL_WAIT_S = 0.05  # also on a machine that has twice as much to do as it can
# More than this within so many seconds, and the machine counts as busy.
BUSY_S, BUSY_WITHIN_S = 15.0, 30.0


def waits(pid):
    """Thread -> (seconds it waited for a processor, how often it got one)."""
    found = {}
    try:
        for thread in os.scandir(f"/proc/{pid}/task"):
            words = Path(thread.path, "schedstat").read_text(encoding="ascii").split()
            found[pid, thread.name] = int(words[1]) / 1e9, int(words[2])
    except OSError:
        pass  # It ended, or this kernel does not tell.
    return found


def longest(before, after):
    """Seconds that a thread waited at once, on average, if that is more than threads usually do."""
    found = 0.0
    for key, (waited, turns) in after.items():
        waited_before, turns_before = before.get(key, (0, 0))
        waited, turns = waited - waited_before, turns - turns_before
        if turns and waited / turns > USUAL_WAIT_S:
            found = max(found, waited)
    return found


class FairClock:
    def __init__(self, nodes):
        """`nodes` returns the nodes that count."""
        self.nodes = nodes
        self.lost = collections.deque()  # (when, seconds)
        self.lost_s = 0.0
        self.measured_until = math.inf  # the last tick, while it runs

    async def run(self, ended):
        before, last = waits(os.getpid()), time.monotonic()
        while not ended():
            self.measured_until = last
            await asyncio.sleep(TICK_S)
            now = time.monotonic()
            pids = [x.process.pid for x in self.nodes() if x.runs()]
            after = {k: v for pid in (*pids, os.getpid()) for k, v in waits(pid).items()}
            self.note(now, min(max(longest(before, after), now - last - 2 * TICK_S), now - last))
            before, last = after, now
        self.measured_until = math.inf

    def note(self, now, seconds):
        if seconds > 0:
            self.lost.append((now, seconds))
            self.lost_s += seconds
        while self.lost and now - self.lost[0][0] > KEPT_S:
            self.lost.popleft()

    def between(self, begin, end):
        """Seconds that all could use."""
        return end - begin - self.lost_between(begin, end)

    def lost_between(self, begin, end):
        return sum(x for at, x in self.lost if begin < at <= end + TICK_S)

    def since(self, begin):
        return self.between(begin, time.monotonic())

    def measured_since(self, begin):
        """Like `since`, up to the last tick. After a stall, the caller may run before the tick that notes it."""
        return self.between(begin, min(time.monotonic(), self.measured_until))

    async def sleep(self, seconds):
        """Returns when all could use so many seconds."""
        began = time.monotonic()
        while self.since(began) < seconds:
            await asyncio.sleep(TICK_S)

    async def wait_for(self, coroutine, seconds):
        """Like `asyncio.wait_for`, but counts only time that all could use."""
        task = asyncio.create_task(coroutine)
        began, left = time.monotonic(), seconds
        try:
            while left > 0:
                await asyncio.wait([task], timeout=max(left, TICK_S))
                if task.done():
                    return task.result()
                left = seconds - self.measured_since(began)
            raise TimeoutError
        finally:
            task.cancel()

    def is_busy(self):
        """Whether the machine has so much else to do that it may explain a delay."""
        now = time.monotonic()
        return BUSY_WITHIN_S - self.between(now - BUSY_WITHIN_S, now) > BUSY_S
