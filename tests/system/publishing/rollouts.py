"""`nacre rollouts` with listeners at several addresses. With `--wait 0s`, one good reading passes a step."""

import pathlib
import signal

from tests.harness.checks import check, check_equal, wait_for
from tests.harness.processes import memory_kib
from tests.system.publishing.command import (
    GROUP, NAMESPACE, PUBLISHED, REFUSED, STOPPED, Command, add_namespaces, await_addresses, await_end, named_addresses,
    open_rollout)
from tests.system.publishing.listeners import Connected, Polling

DATA_ID, OLD, NEW = "app.yaml", "release: 1\n", "release: 2\n"
ADDRESSES = [f"127.0.5.{x}" for x in range(1, 7)]
# Only the first check of these tests gets all addresses.
BEFORE_THE_START = f'test "$(echo $NACRE_ADDRESSES | wc -w)" = {len(ADDRESSES)}'
NOISE_BYTES = 64_000_000


def start_with_listeners(site):
    """@returns the node, and its listeners by their addresses"""
    node = site.start_open()
    add_namespaces(node, NAMESPACE)
    node.publish(DATA_ID, OLD, GROUP, NAMESPACE)
    listeners = {x: site.closing(kind(node, DATA_ID, x)) for x, kind in zip(ADDRESSES, [Connected, Polling] * 3)}

    def all_listen():
        clients = Command(node, "configs", "clients", DATA_ID).ends_with(0).output
        return all(x in clients for x in ADDRESSES)

    wait_for(all_listen, "all clients listen")
    return node, listeners


def start(node, script, *words):
    return Command(node, "rollouts", "start", DATA_ID, "--check", script, "--wait", "0s", *words, text=NEW)


def check_taken_back(node, command, listeners, reached):
    await_end(node, DATA_ID, command, "stopped")
    for address, listener in listeners.items():
        listener.await_contents(*((OLD, NEW, OLD) if address in reached else (OLD,)))


def has_ended(pid):
    """Its new parent may not have waited for it yet."""
    try:
        return pathlib.Path(f"/proc/{pid}/stat").read_text().rpartition(") ")[2].startswith("Z")
    except OSError:
        return True


def test_a_good_version_reaches_all_in_steps(site):
    node, listeners = start_with_listeners(site)
    command = start(node, 'echo "$NACRE_ADDRESSES" >>checked', "--message", "the second release").ends_with(PUBLISHED)
    for line in ("step 1 of 3: 1 of 6 addresses", "step 2 of 3: 2 of 6 addresses", "step 3 of 3: ", "published: "):
        check(line in command.output, f"{line!r} is missing: {command.output}")
    checked = [frozenset(x.split(" ")) for x in (node.folder / "checked").read_text().splitlines()]
    steps = [x for number, x in enumerate(checked) if not number or x != checked[number - 1]]
    check_equal([len(x) for x in steps], [6, 1, 2, 6], f"the numbers of addresses that the check got: {steps}")
    check(steps[1] < steps[2] < steps[3] == set(ADDRESSES), f"a step has lost an address: {steps}")
    await_end(node, DATA_ID, command, "finished")
    check_equal(Command(node, "configs", "get", DATA_ID).ends_with(0).output, NEW, "the formal version")
    check("the second release" in Command(node, "configs", "history", DATA_ID).ends_with(0).output, "the message")
    for listener in listeners.values():
        listener.await_contents(OLD, NEW)


def test_a_failing_check_that_prints_a_lot_takes_the_version_back(site):
    node, listeners = start_with_listeners(site)
    noise = f"head -c {NOISE_BYTES} /dev/zero"
    command = start(node, f"{BEFORE_THE_START} || {{ test -e ran || {{ {noise}; {noise} >&2; }}; echo >>ran; false; }}")
    [first] = await_addresses(node, DATA_ID)
    wait_for((node.folder / "ran").exists, "the check has printed everything")
    peak = memory_kib(command.process.pid, "VmHWM") * 1024
    check(peak < NOISE_BYTES or not node.judges_memory, f"the command needs {peak} bytes")
    command.ends_with(STOPPED)
    check("the check failed 3 times" in command.output, command.output[:2000])
    check_equal((node.folder / "ran").read_text(), "\n" * 3, "a line for each failed check")
    check(len(command.errors) < 100_000, f"the command prints {len(command.errors)} characters")
    check_equal(named_addresses(command.output), [first], "the addresses to look at")
    check_taken_back(node, command, listeners, [first])


def test_a_signal_stops_the_rollout_and_ends_a_hanging_check(site):
    node, listeners = start_with_listeners(site)
    hanging = node.folder / "hanging"
    command = start(node, BEFORE_THE_START + " || { sleep 600 & echo $! >hanging; wait; }")
    pid = wait_for(lambda: hanging.exists() and hanging.read_text().strip(), "the check hangs")
    [first] = await_addresses(node, DATA_ID)
    listeners[first].await_contents(OLD, NEW)
    check(first in Command(node, "rollouts", "list", "-o", "json").ends_with(0).output, "the list lacks the address")
    check(DATA_ID in Command(node, "rollouts", "list").ends_with(0).output, "the list lacks the rollout")
    start(node, "true").ends_with(REFUSED)
    command.process.send_signal(signal.SIGINT)
    command.ends_with(STOPPED)
    check_taken_back(node, command, listeners, [first])
    wait_for(lambda: has_ended(pid), "the child of the check ends")


def test_a_refused_start_changes_nothing(site):
    node, listeners = start_with_listeners(site)
    start(node, "false").ends_with(REFUSED)
    Command(node, "rollouts", "start", DATA_ID, text=NEW).ends_with(2)
    output = Command(node, "rollouts", "start", DATA_ID, "--no-check", text=OLD).ends_with(PUBLISHED).output
    check(output.startswith("unchanged"), output)
    node.publish("unused.yaml", OLD, GROUP, NAMESPACE)
    Command(node, "rollouts", "start", "unused.yaml", "--no-check", text=NEW).ends_with(REFUSED)
    for data_id in (DATA_ID, "unused.yaml"):
        check_equal(open_rollout(node, data_id), None, "the open rollout")
        changes = Command(node, "configs", "history", data_id).ends_with(0).output.splitlines()[1:]
        check_equal(len(changes), 1, f"changes of {data_id}: {changes}")
    for listener in listeners.values():
        listener.await_contents(OLD)


def test_a_broken_content_needs_force_and_the_status_counts_its_rollout(site):
    node, _ = start_with_listeners(site)
    words = ("rollouts", "start", DATA_ID, "--no-check")
    refusal = Command(node, *words, text=NEW + NEW).ends_with(REFUSED).errors
    check("duplicate key" in refusal and "--force" in refusal, refusal)
    check("rollout" not in Command(node, "status").ends_with(0).output, "the status has a rollout")
    command = Command(node, *words, "--force", text=NEW + NEW)
    wait_for(lambda: open_rollout(node, DATA_ID), "the rollout starts")
    command.process.kill()
    status = Command(node, "status").ends_with(0).output
    check("1 open rollout" in status and "gRPC connections on this node" in status, status)
