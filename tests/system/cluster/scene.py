"""What tests with real nodes and clients share: who is there, what was said, and the verdict."""

import argparse
import asyncio
import collections
import random
import time

from tests.harness.checks import Failed


def add_seed(parser):
    parser.add_argument("--seed", type=int, default=random.getrandbits(32), metavar="N", help="default: a random one")


def some_of(names):
    """The type of an option that has some of these names, separated by commas."""

    def parse(text):
        if unknown := [x for x in text.split(",") if x not in names]:
            raise argparse.ArgumentTypeError(f"{unknown[0]} is none of {','.join(names)}")
        return text.split(",")

    return parse


class Scene:
    """Clients, which find nodes in `nodes` and tell of surprises to `watch`."""

    def __init__(self, seed):
        self.rng = random.Random(seed)
        self.began = time.monotonic()
        self.by_service = collections.defaultdict(dict)
        self.clients, self.tasks = [], []
        self.count = collections.Counter()
        self.stopping = False
        self.spread_s = 2.0

    def stop(self):
        """Ends all tasks by themselves: what cancels a task can get lost in `wait_for`."""
        self.stopping = True
        for x in self.clients:
            x.ended = x.ended or time.monotonic()

    # --- words ---

    @staticmethod
    def clock_of(ms):
        return time.strftime("%H:%M:%S", time.localtime(ms / 1000)) + f".{int(ms) % 1000:03}"

    def say(self, text):
        now = self.clock_of(time.time() * 1000)
        print(f"{time.monotonic() - self.began:6.1f} s {now} {text}", flush=True)

    # --- clients ---

    def add(self, kind, count):
        for _ in range(count):
            x = kind(sum(type(y) is kind for y in self.clients), self)
            self.clients.append(x)
            self.by_service[x.service][x.ip] = x
            self.tasks.append(asyncio.create_task(x.live()))

    def is_reachable(self, node):
        """Whether clients can expect an answer from it."""
        return node.runs()

    def living(self, kind, node=None):
        return [
            x for x in self.clients
            if type(x) is kind and x.lives() and (node is None or x.node() is node)
        ]


def play_to_end(coroutine):
    """Unlike `asyncio.run`, it doesn't wait for the other tasks after an exception or a signal.
    Their cancellation can get lost in `wait_for`."""
    return asyncio.new_event_loop().run_until_complete(coroutine)


def conclude(run, complaints):
    """A seed repeats the faults but not their timing, so the files of a failed run are kept."""
    if complaints:
        run.options.keep = True
        raise Failed(f"{complaints} complaints with seed {run.options.seed}")
