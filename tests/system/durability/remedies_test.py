"""Each remedy that the status gives for the store is safe if an operator follows it word for word, while
applications run and know all addresses."""

import contextlib
import shutil
import sys

from tests.clients.sdks import kits
from tests.harness import bit_rot
from tests.harness.cases import add_names, cases_of
from tests.harness.checks import Unavailable, check, check_equal, throughout, wait_for
from tests.harness.program import main
from tests.system.durability.applications import Applications
from tests.system.durability.groups import lose_two_disks
from tests.system.durability.remedy_steps import Operator
from tests.system.durability.site import (
    FOUNDING_S,
    SMALLEST_STOCK,
    add_stock,
    await_leader,
    check_no_configurations,
    content_of,
    outcomes,
    publish_everywhere,
    run_on_sites,
    start,
)

AT_A_TIME = 3
MAJORITY_LOST = "more than half of the voters have lost their disks or are not listed"
SEPARATE = "belongs to another cluster, and both clusters have data"
OUTDATED = "which has most nodes, and the cluster of this node has no leader"
# A node needs less to take itself for behind.
LAG_S = 8


def started(*nodes, settings=()):
    start(*nodes, settings=settings)
    if len(nodes) > 1:
        await_leader(*nodes)
    publish_everywhere(nodes, "app", "v1")
    publish_everywhere(nodes, "old", "1")
    return nodes


@contextlib.contextmanager
def operator_of(site, nodes, data=None):
    """Applications run inside the block. After it, the nodes must be healthy and have all acknowledged writes."""
    with Applications(site, nodes) as applications:
        operator = Operator(site, applications, {"old": "1", **(data or {})})
        yield operator
        operator.check_outcome()


def restore_in_place(node):
    """It becomes the only member of a new group."""
    node.succeed("restore", node.data, "--replace", "--data-dir", node.data)


def kill(*nodes):
    for node in nodes:
        node.kill()


# --- no majority ---


def test_majority_lost_with_its_disks(site):
    a, b, c = nodes = started(*site.cluster_with_files())
    with operator_of(site, nodes) as operator:
        lose_two_disks(a, b, c)
        operator.follow(a, "store-problem", MAJORITY_LOST, way="Otherwise")


def test_majority_lost_from_the_list(site):
    a, b, c = nodes = started(*site.cluster_with_files())
    with operator_of(site, nodes) as operator:
        kill(a, b, c)
        a.write_member_file([a])
        a.launch()
        operator.follow(a, "store-problem", MAJORITY_LOST, way="if they have their data", them=[b, c])


def test_no_leader_with_stopped_voters(site):
    a, b, c = nodes = started(*site.cluster_with_files())
    with operator_of(site, nodes) as operator:
        kill(b, c)
        operator.follow(a, "no-leader", "has no leader", them=[b, c])


def test_no_leader_with_lost_disks(site):
    a, b, c = nodes = started(*site.cluster_with_files())
    with operator_of(site, nodes) as operator:
        kill(b, c)
        operator.follow(a, "no-leader", "has no leader", way="If their disks are lost")


def test_no_leader_behind_a_broken_link(site):
    nodes = started(*site.cluster_with_files())
    with operator_of(site, nodes) as operator:
        leader = await_leader(*nodes)
        cut_off, asked = (x for x in nodes if x is not leader)
        site.isolate(cut_off, [leader])
        operator.follow(asked, "no-leader", "can't reach the Raft leader", about=cut_off)


def follow_too_few_voters(site, returns):
    a, b, c = nodes = started(*site.cluster_with_files(), settings=["nacre.cluster.shrink-on-stop=true"])
    with operator_of(site, nodes) as operator:
        b.stop()
        c.stop()
        if returns:
            operator.follow(a, "too-few-voters", them=[b, c])
        else:
            for node in (b, c):
                operator.follow(a, "member-down", about=node, way="If it will never return", them=[node])
        wait_for(lambda: "too-few-voters" not in str(a.get("/nacre/admin/status")), "the warning ends")


def test_too_few_voters_are_started(site):
    follow_too_few_voters(site, returns=True)


def test_too_few_voters_are_all_that_stay(site):
    follow_too_few_voters(site, returns=False)


# --- empty nodes that wait for a member with data ---


def lose_two_disks_and_the_last_node(a, b, c):
    lose_two_disks(a, b, c)
    a.kill()
    throughout(lambda: check_no_configurations(b, c), FOUNDING_S)


def test_waiting_nodes_get_their_member_back(site):
    a, b, c = nodes = started(*site.cluster_with_files())
    with operator_of(site, nodes) as operator:
        lose_two_disks_and_the_last_node(a, b, c)
        kill(b, c)
        start(b, c)
        operator.follow(b, "configs-unavailable", f"waits for {a.address}", them=[a])
        operator.follow(a, "store-problem", MAJORITY_LOST, way="Otherwise")


def test_waiting_nodes_start_anew_without_the_member(site):
    """The only remedy that gives up the configurations, so "does not exist" is true after it."""
    a, b, c = nodes = started(*site.cluster_with_files())
    with operator_of(site, nodes) as operator:
        lose_two_disks_and_the_last_node(a, b, c)
        operator.applications.check_no_denial()
        operator.data.clear()
        operator.follow(b, "configs-unavailable", f"waits for {a.address}", way="To form a new", them=[a])
        wait_for(lambda: b.read("old")[0] == 404, "there is a new cluster")
        # This also shows that the other cases would notice it.
        wait_for(lambda: operator.applications.denied_callers() >= {"the SDK's listener", "the SDK's query"},
                 "the SDK gives up its copy")


# --- nodes with other data ---


def test_separate_cluster_of_two_gives_way_to_one_node(site):
    a, b, c = nodes = started(*site.cluster_with_files())
    with operator_of(site, nodes, {"at-one": "1", "at-two": "2"}) as operator:
        a.stop()
        restore_in_place(a)
        a.start()
        a.publish("at-one", "1")
        b.publish("at-two", "2")
        operator.follow(a, "store-problem", SEPARATE, them=[b, c])


def test_other_nodes_are_started_during_a_restore(site):
    a, b, c = nodes = started(*site.cluster_with_files())
    with operator_of(site, nodes) as operator:
        kill(a, b, c)
        restore_in_place(a)
        a.start()
        for node in (b, c):
            operator.follow(a, "member-down", about=node, way="If you have restored")


def test_a_restored_node_is_not_emptied_before_its_start(site):
    a, b, c = started(*site.cluster_with_files())
    kill(a, b, c)
    restore_in_place(a)
    b.launch(same_data=False)
    remedy = b.await_problem("member-down", a)["remedy"]
    check("store.db" not in remedy, remedy)


def test_outdated_node_returns_after_a_recovery(site):
    a, b, c = nodes = started(*site.cluster_with_files())
    with operator_of(site, nodes, {"new": "2"}) as operator:
        kill(a, b, c)
        restore_in_place(a)
        a.start()
        b.start(same_data=False)
        await_leader(a, b)
        publish_everywhere([a, b], "new", "2")
        c.launch()
        c.await_problem("store-problem")

        def check_out_of_service():
            takers = [x["address"] for x in a.get("/nacre/admin/connections")["nodes"] if x["takesClients"]]
            check_equal((c.read("new")[0], c.is_ready(), c.address in takers), (503, False, False),
                        "the answer of the node with old data, its readiness, and whether it gets clients")

        throughout(check_out_of_service, LAG_S)
        operator.follow(a, "store-problem", OUTDATED, about=c)


def test_stray_node_leaves_an_ordered_start_in_service(site):
    a, b, c = nodes = started(*site.cluster_with_files())
    with operator_of(site, nodes) as operator:
        kill(a, b, c)
        restore_in_place(c)
        for node in (a, c):
            node.launch()
        a.await_ready()
        throughout(lambda: check_equal((a.is_ready(), a.read("app")[0]), (True, 200), "the node without a leader"),
                   LAG_S)
        b.start()
        operator.follow(a, "store-problem", SEPARATE, them=[c])


def test_diverged_node_leaves_the_others_in_service(site):
    a, b, c = nodes = started(*site.cluster_with_files())
    later = {f"later-{i}": str(i) for i in range(20)}
    with operator_of(site, nodes, later) as operator:
        kill(a, b, c)
        for node in (a, b):
            shutil.copytree(node.data, node.folder / "copy")
        start(a, b, c)
        for name, content in later.items():
            c.publish(name, content)
        lost_term = c.store()["term"]
        kill(a, b, c)
        for node in (a, b):
            shutil.rmtree(node.data)
            (node.folder / "copy").rename(node.data)
        start(a, b)
        while (leader := await_leader(a, b)).store()["term"] <= lost_term:  # Raft only sees conflicts of terms
            leader.command("store", "transfer", "--server", leader.address)
        c.launch()
        c.await_problem("store-problem", containing="the leader lacks changes")
        throughout(lambda: check_equal([(x.is_ready(), x.read("app")[0]) for x in (a, b)], [(True, 200)] * 2,
                                       "readiness and answers of the nodes with a leader"), LAG_S)
        check_no_configurations(c)
        check(not c.is_ready(), "the diverged node is ready")
        operator.follow(a, "store-problem", "the leader lacks changes", about=c)


def test_twin(site):
    a, b, c = nodes = started(*site.cluster_with_files())
    with operator_of(site, nodes) as operator:
        kill(b, c)
        shutil.rmtree(c.data)
        shutil.copytree(b.data, c.data)
        for node in (b, c):
            node.launch()
        operator.follow(b, "store-problem", "has a copy of this node's data folder", them=[c])


# --- disks ---


def fill_until_writes_fail(disk, node, writer):
    """@returns the acknowledged contents"""
    disk.fill()
    written = {}

    def has_failed():
        name = f"filler-{len(written)}"
        if writer.try_to_publish(name, content_of(name))[0] == 200:
            written[name] = content_of(name)
        return node.has_logged("store-disk-failed")

    wait_for(has_failed, "the disk is full")
    return written


def test_full_disk_of_a_node_that_is_behind_gets_space(site):
    a, b, c = nodes = site.cluster()
    disk = site.add_disk(a)
    with operator_of(site, started(*nodes), {"missed": "1"}) as operator:
        operator.data |= fill_until_writes_fail(disk, a, b)
        b.publish("missed", "1")
        operator.follow(a, "configs-unavailable", "is older than", disk=disk)


def follow_full_disk(site, nodes, name, way):
    disk = site.add_disk(nodes[0])
    with operator_of(site, started(*nodes)) as operator:
        operator.data |= fill_until_writes_fail(disk, nodes[0], nodes[-1])
        operator.follow(nodes[0], name, way=way, disk=disk)


def test_full_disk_of_a_member_is_replaced(site):
    follow_full_disk(site, site.cluster(), "disk-fails", "stop it, move")


def test_full_disk_of_a_standalone_node_is_replaced(site):
    follow_full_disk(site, [site.node()], "disk-fails", "stop it, move")


def test_full_disk_of_a_standalone_node_gets_space(site):
    follow_full_disk(site, [site.node()], "disk-fails", "free space")


# --- damage ---


def follow_damaged_page(site, nodes):
    a = started(*nodes)[0]
    stock = add_stock(*nodes)
    with operator_of(site, nodes, stock) as operator:
        a.stop()
        bit_rot.zero_page(a.data)
        a.start()
        outcomes([a], stock)  # the regular check would find it later
        if len(nodes) == 1:
            operator.follow(a, "contents-lost", way="publish these configurations again")
        operator.follow(a, "store-damaged", "store.db is damaged")


def test_damaged_page_of_a_member(site):
    follow_damaged_page(site, site.cluster_with_files())


def test_damaged_page_of_a_standalone_node(site):
    follow_damaged_page(site, [site.node()])


def follow_deleted_store(site, nodes):
    a = started(*nodes)[0]
    with operator_of(site, nodes, {"unsaved": "1"}) as operator:
        for file in a.data.glob("store.db*"):
            file.unlink()
        a.publish("unsaved", "1")
        operator.follow(a, "store-damaged", "store.db is missing")


def test_deleted_store_of_a_member(site):
    follow_deleted_store(site, site.cluster_with_files())


def test_deleted_store_of_a_standalone_node(site):
    follow_deleted_store(site, [site.node()])


def follow_lost_contents(site, nodes, way):
    """The third node, if any, stays down with intact contents."""
    stock = add_stock(*started(*nodes))
    lost = list(stock)[:2]
    with operator_of(site, nodes, stock) as operator:
        nodes[0].succeed("backup", operator.new_backup(), "--data-dir", nodes[0].data)
        kill(*nodes)
        for node in nodes[:2]:
            node.damage(stock, lost)
        start(*nodes[:2])
        for name in lost:
            nodes[0].read(name)  # the regular check would find it later
        operator.follow(nodes[0], "contents-lost", "2 configurations", way=way, them=nodes[2:])


def test_lost_contents_are_on_a_node_that_is_down(site):
    follow_lost_contents(site, site.cluster_with_files(), "start the nodes that are down")


def test_lost_contents_are_in_a_backup(site):
    follow_lost_contents(site, [site.node()], 'stop it, run "nacre restore')


def test_missing_contents_arrive(site):
    a, b, c = nodes = started(*site.cluster_with_files())
    with operator_of(site, nodes) as operator:
        a.stop()
        operator.data |= add_stock(b, c, count=2 * SMALLEST_STOCK)
        for node in (b, c):
            node.send_slowly()
        a.launch(same_data=False)
        operator.follow(b, "contents-missing", about=a)
        for node in (b, c):
            node.send_fast()


def install(options):
    if not (usable := kits.install_usable([kits.Java25], options)):
        raise Unavailable("the Java SDK can't run here")
    [options.kit] = usable


def test(run):
    run_on_sites(run, cases_of(sys.modules[__name__], names=run.options.names), AT_A_TIME)


if __name__ == "__main__":
    main(test, __doc__, add_names, install, own_network=False)
