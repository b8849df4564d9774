"""A cluster of five real processes, each with a host and a disk of its own. Nodes are killed, frozen
and restarted, their wall clocks are stepped, and the network between them is cut. Disks lose power,
fill up, stall, flip bits and are replaced. Clients write, delete and read keys at all nodes; porcupine
judges whether all that they were answered is linearizable. Other clients publish large configurations
over gRPC, and listen to them.

With `--reads local` reads while faults happen are load only; only the last ones of all keys at all
nodes, after everything healed, are judged."""

import asyncio
import collections
import itertools
import json
import random
import signal
import subprocess
import time
import traceback

from tests.clients.sdks.kits import install_usable
from tests.harness.checks import Unavailable, check
from tests.harness.disks import MIB, Disks
from tests.harness.fair_clock import FairClock
from tests.harness.network import Network
from tests.harness.not_judged import not_judged
from tests.harness.processes import is_sanitized
from tests.harness.program import main
from tests.system.cluster.member import Member
from tests.system.cluster.scene import add_seed, conclude, play_to_end, some_of
from tests.system.linearizable.clock import Clock, built_library
from tests.system.linearizable.disk_faults import WRITES_FAILED
from tests.system.linearizable.faults import FAULTS, cause, full_disk, name_of, plans, possible_faults
from tests.system.linearizable.history import Checker, History, with_a_stale_read, wrong_verdicts
from tests.system.linearizable.load import SUBJECTS, Load
from tests.system.linearizable.stock import Stock

NODES = 5
DISK_BYTES = 256 * MIB
# The history reaches this limit in a long run, and leaves room on the disk.
SETTINGS = [f"nacre.configs.history-total-bytes={32 * MIB}"]
# A run of this length fails unless each kind of fault has occurred.
LONG_RUN_S = 900
FILL_S = 120.0
LISTENERS_S = 20.0
READY_S = 20.0
AGREE_S = 10.0
LAST_READ_S = 10.0
STUCK_S = 60.0
# Without any acknowledged write while more than half of the nodes are well.
SILENCE_MAX_S = 10.0
PULSE_S = 0.02
# With local reads the last write of a key is all that is looked at: they have few.
KEYS = {"linearizable": 10, "local": 100}
SHOWN_MAX = 10


class Stuck(Exception):
    """The cluster does not heal: nothing that follows would tell more."""


class World:
    def __init__(self, run, network, library, disks):
        self.network, self.options = network, run.options
        self.rng = random.Random(run.options.seed)
        self.nodes = [Member(run, network.hosts, i) for i in range(NODES)]
        self.disks = {} if disks.hindrance else {x: disks.add(x.folder / "data", DISK_BYTES) for x in self.nodes}
        self.fair_clock = FairClock(lambda: self.nodes)
        self.clocks = {x: Clock(x, library) for x in self.nodes} if library else {}
        self.began = time.monotonic()
        self.history = History()
        self.load = Load(self)
        self.stock = Stock(self, first_client=run.options.clients + 1 + NODES)
        self.well = set()  # nodes that were ready since they started
        self.impaired = set()  # nodes whose disk is full or stalls
        self.count = collections.Counter()  # of faults
        self.complaints = 0
        self.silence_s, self.silent_at = 0.0, 0.0
        self.last_stores = []
        self.tasks = []

    # --- words ---

    def say(self, text):
        clock = time.strftime("%H:%M:%S")
        print(f"{time.monotonic() - self.began:6.1f} s {clock} {text}", flush=True)

    def complain(self, text):
        self.complaints += 1
        if self.complaints <= SHOWN_MAX:
            self.say(f"FAILED {text}")

    async def show_stores(self):
        for node in self.nodes:
            body = await node.get("/nacre/admin/store")
            self.say(f"  {node.name}: {body.decode() or 'no answer'}")

    # --- nodes ---

    def start(self, node):
        node.start(SETTINGS)
        self.tasks.append(asyncio.create_task(self.watch_start(node, node.starts)))

    async def watch_start(self, node, starts):
        while node.starts == starts and not await node.ready():
            await asyncio.sleep(0.05)
        if node.starts == starts and node.process.poll() is None:
            self.well.add(node)

    async def end(self, node, number):
        self.well.discard(node)
        status = await node.end(number)
        if status != (0 if number == signal.SIGTERM else -number):
            self.complain(f"{node.name} ended with status {status}")

    async def until(self, within_s, what, probe):
        """Seconds it took; complains once if it is late, and gives up much later."""
        began, is_late = time.monotonic(), False
        while not await probe():
            took = self.fair_clock.since(began)
            if took > within_s and not is_late:
                is_late = True
                self.complain(f"late, not within {within_s} s: {what}")
                await self.show_stores()
            if took > within_s + STUCK_S:
                raise Stuck(what)
            await asyncio.sleep(0.02)
        return time.monotonic() - began

    async def all_ready(self):
        return all(await asyncio.gather(*(x.ready() for x in self.nodes)))

    async def stores(self):
        """What each node says of its store; None for those that do not answer."""
        bodies = await asyncio.gather(*(x.get("/nacre/admin/store") for x in self.nodes))
        return [json.loads(x) if x else None for x in bodies]

    async def store_problem(self, node):
        """What `nacre store check` finds in its data folder; empty if the store is sound."""
        command = [node.program, "store", "check", node.folder / "data"]
        done = await asyncio.to_thread(subprocess.run, command, capture_output=True, text=True, check=False)
        return f"status {done.returncode}: {done.stdout}{done.stderr}" if done.returncode else ""

    async def leader(self):
        """The node that leads, None if there is none or it does not answer."""
        found = [
            (store["term"], node.i)
            for store, node in zip(await self.stores(), self.nodes)
            if store and store.get("role") == "leader"
        ]
        return self.nodes[max(found)[1]] if found else None

    async def leading_store(self):
        """That of the leader if all follow it and all vote."""
        stores = await self.stores()
        if any(x is None or "role" not in x for x in stores):
            return None
        leading = [x for x in stores if x["role"] == "leader"]
        if len(leading) != 1 or any(x["leader"] != leading[0]["self"] for x in stores):
            return None
        voters = {x["id"] for x in leading[0]["members"] if x["votes"]}
        is_whole = voters == {x["self"] for x in stores} and len(leading[0]["members"]) == NODES
        return leading[0] if is_whole else None

    async def all_vote(self):
        return await self.leading_store() is not None

    async def all_caught_up(self):
        leading = await self.leading_store()
        stores = await self.stores()
        return leading is not None and all(x and x["seenIndex"] == leading["lastIndex"]
                                           for x in stores)

    async def heal(self):
        """No fault is there any more."""
        ready = await self.until(READY_S, "all nodes are ready", self.all_ready)
        agreed = await self.until(AGREE_S, "one leads and all vote", self.all_vote)
        self.say(f"all nodes were ready after {ready:.2f} s, had one leader {agreed:.2f} s later")

    def majority_is_well(self):
        now = time.monotonic()
        able = [x for x in self.well - self.impaired if x.runs()]
        return any(
            all(self.network.passes(a.i, b.i, now, now) for a, b in itertools.combinations(majority, 2))
            for majority in itertools.combinations(able, NODES // 2 + 1)
        )

    async def feel_pulse(self):
        """How long nobody's writes are acknowledged though they could; who died by himself."""
        dead, well_since = set(), None
        while not self.load.stopping:
            await asyncio.sleep(PULSE_S)
            now = time.monotonic()
            for node in self.nodes:
                if node.runs() and node.process.poll() is not None and node.process not in dead:
                    dead.add(node.process)
                    self.well.discard(node)
                    self.complain(f"{node.name} died with status {node.process.returncode}")
            well_since = (well_since or now) if self.majority_is_well() else None
            if well_since is not None:
                silence_s = self.fair_clock.between(max(well_since, self.load.last_acknowledged), now)
                if silence_s > SILENCE_MAX_S >= self.silence_s:
                    self.complain("nothing is acknowledged though a majority is well")
                    await self.show_stores()
                if silence_s > self.silence_s:
                    self.silence_s, self.silent_at = silence_s, now - self.began


# --- all together ---


async def play(world):
    for node in world.nodes:
        world.start(node)
    await world.heal()
    stock = world.stock
    await world.until(FILL_S, "the large configurations are published", stock.is_filled)
    await world.until(AGREE_S, "all nodes show the large configurations", world.all_caught_up)
    world.say(f"{len(stock.keys)} large configurations are published")
    listeners = [asyncio.create_task(x.live()) for x in stock.listeners]
    world.load.began = world.load.last_acknowledged = time.monotonic()
    pulse = asyncio.create_task(world.feel_pulse())
    clients = [asyncio.create_task(world.load.live(i)) for i in range(world.options.clients)]
    clients.append(asyncio.create_task(world.load.knock(len(clients))))
    end = time.monotonic() + world.options.seconds
    try:
        await asyncio.sleep(1)
        for faults in plans(world.rng, possible_faults(world)):
            if time.monotonic() >= end:
                break
            await cause(world, faults)
    finally:
        world.load.stopping = True
        await asyncio.gather(pulse, *clients)
    await world.heal()
    while stock.publishing and not any(x.done() for x in listeners):
        await asyncio.sleep(PULSE_S)
    await world.until(AGREE_S, "all nodes show all that was agreed on", world.all_caught_up)
    await await_listeners(world, await read_last(world))
    stock.stopping = True
    await asyncio.gather(*listeners)
    for node in world.nodes:
        if problem := await world.store_problem(node):
            world.complain(f"the store of {node.name} is not sound: {problem}")


async def await_listeners(world, last_values):
    began = time.monotonic()
    while outdated := world.stock.outdated_listeners(last_values):
        if world.fair_clock.since(began) > LISTENERS_S:
            return world.complain(f"{len(outdated)} listeners lack the last content: {outdated[:3]}")
        await asyncio.sleep(PULSE_S)
    world.say("all listeners have the last contents")


async def read_last(world):
    """All keys at all nodes; nothing changes any more. @returns their values"""
    large = set(world.stock.keys)

    async def read_once(client, node, key):
        if key not in large:
            return await world.load.read_last(client, node, key)
        call = time.monotonic_ns()
        value = await world.stock.value_at(node, key)
        if value is not None:
            world.history.add("read", key, value, client, call, time.monotonic_ns())
        return value

    async def read(node, key):
        began = time.monotonic()
        while True:
            value = await read_once(world.options.clients + 1 + node.i, node, key)
            if value is not None:
                return value
            if world.fair_clock.since(began) > LAST_READ_S:
                raise Stuck(f"{node.name} does not answer what {key} has")

    async def read_all(node, keys):
        return [await read(node, key) for key in keys]

    keys = world.history.keys()
    values = await asyncio.gather(*(read_all(x, keys) for x in world.nodes))
    for key, *of_key in zip(keys, *values):
        if len(set(of_key)) != 1:
            world.complain(f"the nodes end with different values of {key}: {of_key}")
    world.say(f"{len(keys)} keys were read at all nodes")
    return dict(zip(keys, values[0]))


async def play_and_stop(world):
    world.tasks.append(asyncio.create_task(world.fair_clock.run(lambda: False)))
    try:
        await play(world)
    except Stuck as error:
        world.complain(f"given up: {error}")
    world.last_stores = await world.stores()
    for node in world.nodes:
        if node.runs():
            await world.end(node, signal.SIGTERM)
        if bad := node.bad_log_lines():
            world.complain(f"{node.name} has {len(bad)} bad lines, such as {bad[:3]}")


def judge(world, checker, folder):
    found = checker.judge(world.history, folder)
    print(
        f"verdict about {found['operations']} operations of {found['keys']} keys, the slowest"
        f" took {found['slowestMs']} ms: " + ("linearizable" if is_fine(found) else "FAILED")
    )
    if found["illegal"]:
        some = ", ".join(found["illegal"][:SHOWN_MAX])
        world.complain(f"{len(found['illegal'])} keys are not linearizable, such as {some}")
    if found["undecided"]:
        world.complain(f"porcupine did not come to an end: {found['undecided']}")
    return is_fine(found)


def is_fine(found):
    return not found["illegal"] and not found["undecided"]


def judge_doctored(world, checker, folder):
    """What was played has to be refused if only one read is another."""
    key, doctored = with_a_stale_read(world.history) or (None, None)
    if key is None:
        return world.complain("no read saw an acknowledged write")
    if checker.judge(doctored, folder)["illegal"] != [key]:
        return world.complain(f"a stale read of {key} that was put in was not found")
    print(f"the same with a stale read of {key} put in is refused")


def show_sums(world):
    def listed(count):
        return ", ".join(f"{n} {x}" for x, n in sorted(count.items())) or "none"

    print(f"operations: {listed(world.load.count)}")
    print(f"large configurations: {listed(world.stock.count)}")
    print(f"faults: {listed(world.count)}")
    print(
        f"no write was acknowledged for {world.silence_s:.2f} s at most, until"
        f" {world.silent_at:.1f} s, while a majority was well; processes waited"
        f" {world.fair_clock.lost_s:.1f} s for a processor"
    )


def judge_faults(world):
    """A long run is evidence only for the faults that it had."""
    wanted = [FAULTS[x] for x in world.options.faults]
    kinds = [name_of(x) for x in wanted] + ([WRITES_FAILED] if full_disk in wanted else [])
    missing = [x for x in kinds if not world.count[x]]
    if missing and world.options.seconds >= LONG_RUN_S:
        world.complain(f"these faults never occurred: {', '.join(missing)}")


def add_options(parser):
    parser.add_argument("--seconds", type=float, default=45,
                        help=f"of faults. From {LONG_RUN_S} on, each kind must occur")
    parser.add_argument("--faults", type=some_of(FAULTS), default=list(FAULTS), help=f"some of {','.join(FAULTS)}")
    parser.add_argument("--stock-mb", type=float, default=40, help="size of all large configurations, at least 3")
    parser.add_argument("--clients", type=int, default=12)
    parser.add_argument("--keys", type=int, help="at a time")
    parser.add_argument("--subject", choices=SUBJECTS, default="instances", help="what a key is")
    parser.add_argument("--reads", choices=("linearizable", "local"), default="linearizable")
    add_seed(parser)


def install(options):
    options.kits = install_usable([Checker], options)
    if not options.kits:
        raise Unavailable("porcupine can't be built")


def clock_library(options, folder):
    """None if clocks can't be stepped."""
    # A sanitizer wants to be what is loaded first.
    library = None if is_sanitized(options.nacre) else built_library(folder)
    if library is None:
        not_judged("steps of the clock: there is no C compiler here, or the node is sanitized")
    return library


def test(run):
    network = Network(NODES)
    with Disks(run.folder) as disks:
        if disks.hindrance:
            not_judged(f"power failures, and disks that fill up or stall: {disks.hindrance}")
        play_and_judge(run, network, disks)


def play_and_judge(run, network, disks):
    options, [checker] = run.options, run.options.kits
    options.keys = options.keys or KEYS[options.reads]
    print(f"seed {options.seed}")
    wrong = wrong_verdicts(checker, run.new_folder("known-histories"))
    check(not wrong, f"the checker is wrong about: {', '.join(wrong)}")
    world = World(run, network, clock_library(options, run.folder), disks)
    if not possible_faults(world):
        raise Unavailable("this machine can cause none of these faults")
    try:
        play_to_end(play_and_stop(world))
    except Exception:  # the history until then may show the reason
        world.complain(f"the test itself: {traceback.format_exc()}")
    (run.folder / "stores.json").write_text(json.dumps(world.last_stores, indent=1))
    if judge(world, checker, run.folder) and not world.complaints:
        judge_doctored(world, checker, run.new_folder("stale-read"))
    judge_faults(world)
    show_sums(world)
    conclude(run, world.complaints)


if __name__ == "__main__":
    main(test, __doc__, add_options, install, own_network=False)
