"""Replaces the three nodes of a cluster one after another, while real SDKs use it: first by another
program, as in an upgrade, then by the same one, and then by the first one again. No call of an SDK may fail,
and nothing that a client registered or published may be missing."""

import time

from tests.clients.sdks.used_cluster import User, Watch, check_published, install, make_members, words
from tests.harness.checks import Failed, check, wait_for
from tests.harness.network import become_a_host
from tests.harness.nodes import start_all
from tests.harness.program import main
from tests.harness.releases import add_previous, install_previous
from tests.harness.snapshots import write_snapshots

# How long the lists are watched after the last node has returned.
WATCHED_AFTER_S = 5


def replace(node, program, watch):
    """Stops a node, and starts it again as `program`."""
    watch.away.add(node)
    node.stop()
    node.binary = program
    node.launch(same_data=True)
    node.await_ready()
    watch.away.discard(node)


def drain_and_replace(node, program, watch):
    took_s = node.drain()
    check(node.get("/nacre/admin/connections")["found"] == 0, "it still has clients")
    replace(node, program, watch)
    print(f"drained in {took_s:.1f} s and replaced {node.address}", flush=True)


def run_steps(options, members, watch):
    if "upgrade" in options.steps:
        for node in members:
            drain_and_replace(node, options.nacre, watch)
    if "drain" in options.steps:
        for node in members:
            drain_and_replace(node, options.nacre, watch)
    if "back" in options.steps:
        write_snapshots(members)
        for node in members:
            drain_and_replace(node, options.previous, watch)
    time.sleep(WATCHED_AFTER_S)


def play(run):
    options = run.options
    first = options.previous if "upgrade" in options.steps else options.nacre
    members = make_members(run, first)
    start_all(members)
    users = [User(run, kit, n, members) for n, kit in enumerate(options.kits, 1)]
    for x in users:
        x.register()
    watch = Watch(members, users)
    wait_for(lambda: all(x.listed() >= watch.wanted for x in members), "all nodes list all instances")
    for x in (*users, watch):
        x.start()
    wrong = []
    try:
        run_steps(options, members, watch)
    except Failed as failure:
        wrong.append(str(failure))
    watch.stop()
    for x in users:
        x.stop()
    for x in members:
        wrong += check_published(x, users)
    for x in users:
        print(f"{x.kit.name}: {x.calls} calls, the longest took {x.longest_s:.1f} s", flush=True)
        wrong += [f"{x.kit.name}: {text}" for text in x.wrong[:10]]
    print(f"{watch.lists} lists of nodes were read")
    return wrong + watch.wrong


def add_options(parser):
    add_previous(parser)
    parser.add_argument("--only", type=words, metavar="LANGUAGE,...", help="the SDKs of these languages")
    parser.add_argument("--steps", type=words, default="upgrade,drain,back", help="some of upgrade,drain,back")


def install_all(options):
    install(options)
    if {"upgrade", "back"} & set(options.steps):
        install_previous(options)


def test(run):
    become_a_host()
    wrong = play(run)
    check(not wrong, "\n  ".join([f"{len(wrong)} complaints", *(x[:1000] for x in wrong[:50])]))


if __name__ == "__main__":
    main(test, __doc__, add_options, install_all, own_network=False)
