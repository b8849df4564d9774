"""What happens to the disks of the nodes. Each fault begins and ends itself. None destroys the last
good copies: the cluster is whole before a minority loses data, and repairs it before the next fault."""

import asyncio
import shutil
import signal

from tests.harness.bit_rot import flip_bits
from tests.harness.disks import MIB
from tests.system.linearizable.stock import HOT_KEYS, content_of

DOWN_S = (0.0, 4.0)
FULL_S = (1.0, 5.0)
STALLED_S = (1.0, 6.0)
FLIPPED_CONTENTS = 10
# Enough to start a node, but not to write for long.
LITTLE_ROOM_BYTES = 2 * MIB
# A leader takes a lost identity out of the group only after it led for 20 s.
VOTERS_AGAIN_S = 90.0
REPAIR_S = 90.0
WRITES_S = 60.0
WRITES_FAILED = "full disk with failed writes"


def minority_with(world, node):
    others = [x for x in world.nodes if x is not node]
    return [node, *world.rng.sample(others, world.rng.randrange((len(world.nodes) - 1) // 2))]


def names_of(nodes):
    return " and ".join(x.name for x in nodes)


async def await_sound_store(world, node):
    async def is_sound():
        await asyncio.sleep(0.5)
        return not await world.store_problem(node)

    await world.until(REPAIR_S, f"{node.name} has all contents on its disk", is_sound)


# --- power ---


async def cut_power(world, nodes):
    for node in nodes:
        node.pause()  # a machine without power doesn't see the errors of its disk
    await asyncio.gather(*(asyncio.to_thread(world.disks[x].cut_power) for x in nodes))
    for node in nodes:
        await world.end(node, signal.SIGKILL)
        await asyncio.to_thread(world.disks[node].power_on)


async def power_failure(world, node):
    down_s = world.rng.uniform(*DOWN_S)
    world.say(f"fault: {node.name} loses power, for {down_s:.1f} s")
    await cut_power(world, [node])
    await asyncio.sleep(down_s)
    world.start(node)


async def power_failure_of_all(world, _):
    world.say("fault: all nodes lose power")
    await cut_power(world, world.nodes)
    for node in world.rng.sample(world.nodes, len(world.nodes)):
        world.start(node)
        await asyncio.sleep(world.rng.choice((0, world.rng.uniform(*DOWN_S) / 2)))


# --- disks that can't write ---


async def stalled_disk(world, node):
    stalled_s = world.rng.uniform(*STALLED_S)
    world.say(f"fault: the disk of {node.name} stalls for {stalled_s:.1f} s")
    world.impaired.add(node)
    await asyncio.to_thread(world.disks[node].freeze)
    await asyncio.sleep(stalled_s)
    await asyncio.to_thread(world.disks[node].thaw)
    world.impaired.discard(node)


def failed_writes(node):
    return sum("store-disk-failed" in x and "full" in x for x in node.log_lines())


async def full_disk(world, node):
    """A running node may find enough room in its own files. One that has stopped has released some."""
    restarts = world.rng.random() < 0.5
    world.say(f"fault: the disk of {node.name} is full" + (", and the node restarts" if restarts else ""))
    if restarts:
        await world.end(node, signal.SIGTERM)
    await run_without_room(world, node)


async def run_without_room(world, node):
    disk, before, starts = world.disks[node], failed_writes(node), not node.runs()

    async def has_failed():
        await world.stock.publish_some()
        return failed_writes(node) > before

    world.impaired.add(node)
    await asyncio.to_thread(disk.fill, LITTLE_ROOM_BYTES if starts else 0)
    if starts:
        world.start(node)
        await world.until(WRITES_S, f"{node.name} reports its full disk", has_failed)
    await asyncio.sleep(world.rng.uniform(*FULL_S))
    world.count[WRITES_FAILED] += await has_failed()
    await asyncio.to_thread(disk.make_room)
    world.impaired.discard(node)


# --- disks that lose data ---


async def replaced_disk(world, node):
    """The others must be healthy until the nodes vote again: they may have had copies that made a majority."""
    await world.heal()
    nodes = minority_with(world, node)
    is_small = bool(world.disks) and world.rng.random() < 0.5
    world.say(f"fault: kill -9 of {names_of(nodes)}, with new disks" + (", one too small" if is_small else ""))
    for x in nodes:
        await world.end(x, signal.SIGKILL)
        if world.disks:
            await asyncio.to_thread(world.disks[x].replace)
        else:
            shutil.rmtree(x.folder / "data")
        if x is not node or not is_small:
            world.start(x)
    if is_small:
        await run_without_room(world, node)
    took = await world.until(VOTERS_AGAIN_S, "all nodes vote again", world.all_vote)
    world.say(f"all nodes voted again after {took:.1f} s")
    for x in nodes:
        await await_sound_store(world, x)


async def flipped_bits(world, node):
    """In the same contents on each node. Clients don't replace these, so only a repair ends the damage."""
    await world.heal()
    stock, nodes = world.stock, minority_with(world, node)
    keys = world.rng.sample(stock.keys[HOT_KEYS:], FLIPPED_CONTENTS)
    stock.resting.update(keys)
    world.say(f"fault: bits flip in {len(keys)} contents of {names_of(nodes)}")

    async def damage(x):
        await world.end(x, signal.SIGKILL)
        contents = [content_of(stock.acknowledged[key]) for key in keys]
        flipped = await asyncio.to_thread(flip_bits, x.folder / "data", contents, world.rng)
        world.count["contents with a flipped bit"] += len(flipped)
        world.start(x)

    async def are_readable():
        return all([await stock.value_at(x, key) for x in nodes for key in keys])

    for x in nodes:
        await damage(x)
    await world.until(REPAIR_S, "the damaged contents can be read again", are_readable)
    for x in nodes:
        await await_sound_store(world, x)
    stock.resting.clear()
