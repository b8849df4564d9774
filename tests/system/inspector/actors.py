"""`nacre actors`: the actor in trouble comes first, and messages are counted exactly."""

import concurrent.futures
import itertools

from tests.harness.checks import check, check_equal, wait_for
from tests.harness.commands import Command
from tests.harness.disks import MIB
from tests.system.inspector.site import ACTORS, crash


def first_row(node):
    return Command(node, "actors").ends().output().splitlines()[1]


def test_a_stalled_disk_comes_first(site):
    node = site.node()
    disk = site.disks.add(node.folder, 256 * MIB)
    node.start()
    node.folder = site.run.new_folder("commands")  # their output must not wait for the disk

    def stuck():
        rows = node.get(ACTORS)["actors"]
        return any(x["kind"] == "store-writer" and "stuck" in x for x in rows) and rows

    with concurrent.futures.ThreadPoolExecutor() as pool:
        disk.freeze()
        try:
            pool.submit(node.request, "POST", "/nacos/v1/cs/configs", dataId="app", group="G", content="text")
            rows = wait_for(stuck, "the writer is stuck")
            line = first_row(node)
            page = node.get("/nacre/admin/live", part=["nacre/admin/changes", "nacre/admin/actors/tree"])
        finally:
            disk.thaw()
    check("stuck" in page["parts"][1]["answer"]["actors"][0], "a part that needs the disk blocks no other")
    # Other actors may wait for the disk too.
    leading = {x["kind"]: x for x in itertools.takewhile(lambda x: "stuck" in x, rows)}
    check("store-writer" in leading and leading["store-writer"]["state"] == "unresponsive", rows)
    check(leading["store-writer"]["stuck"]["forMs"] >= 1000, leading)
    check(any(kind in line and f"no response: stuck on {x['stuck']['message']} for " in line
              for kind, x in leading.items()) and "-" in line.split(), line)
    wait_for(lambda: all(x["state"] == "running" for x in node.get(ACTORS)["actors"]), "all actors run again")


def test_a_crashing_actor_comes_first(site):
    peer, _, node = site.cluster(last_binary=site.run.options.test_node)
    node.binary = site.run.nacre  # for commands
    restarts = itertools.count(1)

    def seen_while_down():
        failed = crash(node, "distro_sync", peer.address, next(restarts))
        line, tree = first_row(node), node.get(f"{ACTORS}/tree")["actors"]
        rows = node.get(ACTORS, kind="distro-sync", key=peer.address)["actors"]
        return [x["id"] for x in rows] == [failed["id"]] and (failed, line, tree)

    failed, line, tree = wait_for(seen_while_down, "the backoff outlasts the command")
    check("kill" in failed["lastFailure"], failed)
    check(all(x in line for x in ("distro-sync", peer.address, f"restarting after: {failed['lastFailure']}")), line)
    check_equal([x["state"] for x in tree if x["id"] == failed["id"]], ["restarting"], "the actor in the tree")
    wait_for(lambda: all(x["state"] == "running" for x in node.get(ACTORS)["actors"]), "the actor runs again")
    check("distro-sync" in (line := first_row(node)), f"a recent failure stays first: {line}")


def test_messages_are_counted_without_those_of_the_inspector(site):
    node = site.node()
    node.start()
    site.provide(*(f"127.0.7.{x}" for x in range(1, 8)))

    def registrations():
        return [x for x in node.get(f"{ACTORS}/messages")["messages"]
                if (x["kind"], x.get("event")) == ("service", "ClientRegisterServiceEvent") and x["count"] >= 7]

    [row] = wait_for(registrations, "the registrations are counted")
    check(row["count"] == 7 and 0 < row["slowestMicros"] <= row["busyMicros"], row)
    counts = {node.get(ACTORS, kind="ldap-keeper")["actors"][0]["messagesHandled"] for _ in range(3)}
    check_equal(len(counts), 1, f"different counts of an idle actor in {counts}")
    command = Command(node, "actors", "--messages", "--kind", "service").ends()
    check("7" in command.lines_with("ClientRegisterServiceEvent").split(), command)
    check_equal({x.split()[0] for x in command.output().splitlines()}, {"KIND", "service"}, command)


def test_the_delayed_sync_of_a_client_is_a_counted_message(site):
    node = site.cluster()[0]
    sdk, numbers = site.sdk(node), itertools.count()

    def counted():
        # The first change goes out at once. On a busy machine, the second one may be too late to be delayed.
        for _ in range(2):
            sdk.register("orders", f"127.0.7.{next(numbers) % 200 + 1}")
        return Command(node, "actors", "--messages").ends().lines_with("DistroDelayTask")

    line = wait_for(counted, "the command lists DistroDelayTask")
    check_equal(line.split()[0], "distro-sync", f"the kind in {line}")
    rows = [x for x in node.get(f"{ACTORS}/messages")["messages"] if x.get("event") == "DistroDelayTask"]
    check(rows and all(x["count"] > 0 for x in rows), rows)


def test_an_unknown_kind_names_the_kinds(site):
    node = site.node()
    node.start()
    site.sdk(node).register("orders", "127.0.7.1")
    for more in ([], ["--messages"]):
        command = Command(node, "actors", "--kind", "connection", *more).ends()
        check("connection-client" in command.errors(), command)
        command = Command(node, "actors", "--kind", "connection_client", *more).ends()
        check("connection-client" in command.output() and not command.errors(), command)
