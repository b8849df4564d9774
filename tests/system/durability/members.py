"""Operators remove nodes and move the leadership, with commands that any node accepts."""

from tests.harness.checks import check, check_equal, wait_for
from tests.system.durability.site import await_answer, await_contents, await_leader, publish_everywhere, start


def follower_of(nodes):
    """The leader if there is no other node."""
    leader = await_leader(*nodes)
    return next((x for x in nodes if x is not leader), leader)


def test_one_order_of_steps_shrinks_three_nodes_to_one(site):
    nodes = list(site.cluster_with_files())
    start(*nodes)
    written = {}

    def write(step):
        name = f"after-{step}-with-{len(nodes)}"
        written[name] = step
        publish_everywhere(nodes, name, step)

    while len(nodes) > 1:
        leaving = await_leader(*nodes)
        nodes.remove(leaving)
        status, text = nodes[0].command("store", "remove", leaving.address, "--yes", "--server", nodes[0].address)
        check(status != 0, f"a running member was removed: {text}")
        leaving.drain()
        write("drain")
        leaving.stop()
        write("stop")
        asked = follower_of(nodes)
        asked.succeed("store", "remove", leaving.address, "--yes", "--server", asked.address)
        write("removal")
        for node in nodes:
            node.write_member_file(nodes)
        for node in nodes:
            node.await_healthy()
            check_equal(len(node.store()["members"]), len(nodes), f"members of the group of {node.name}")
        write("edit")
    [last] = nodes
    last.stop()
    last.start()
    write("restart")
    await_contents(nodes, written)


def test_follower_accepts_a_transfer_of_the_leadership(site):
    nodes = site.cluster()
    start(*nodes)
    leader = await_leader(*nodes)
    asked, wanted = (x for x in nodes if x is not leader)
    asked.succeed("store", "transfer", wanted.address, "--server", asked.address)
    wait_for(lambda: await_leader(*nodes) is wanted, "the specified node leads")


def test_status_advises_to_stop_a_removed_node(site):
    a, b, removed = site.cluster_with_files()
    start(a, b, removed)
    await_leader(a, b, removed)
    for node in (a, b):
        node.write_member_file([a, b])
    for problem in (a.await_problem("link-refused", removed), removed.await_problem("member-refuses", a)):
        check_equal(problem["remedy"], "add the removed node to the member lists again. If nacre store remove has "
                                       "succeeded for it, stop it instead", problem["name"])


def test_remedy_for_a_lost_node_removes_its_vote_first(site):
    *rest, lost = nodes = site.cluster_with_files(4)
    start(*nodes)
    await_leader(*nodes)
    lost.kill()
    a = await_leader(*rest)

    def await_remedy(node, steps):
        restore = "" if steps else ("If you have restored a backup on another node, move the files store.db* out of the "
                                    "stopped node's data folder before you start it. ")
        await_answer(lambda: a.await_problem("member-down", node)["remedy"],
                     lambda x: x == f"start it. {restore}If it will never return, {steps}delete it from the member lists",
                     "remedy")

    def remove(node):
        await_remedy(node, f'run "nacre store remove {node.address}", and only when that has succeeded, ')
        return a.command("store", "remove", node.address, "--yes", "--server", a.address)[0]

    wait_for(lambda: remove(lost) == 0, "the removal succeeds")
    await_remedy(lost, "")
    for node in rest:
        node.write_member_file(rest)
    a.await_healthy()
    b, c = (x for x in rest if x is not a)
    b.kill()
    a.publish("app", "two of three are a majority")
    c.kill()
    check(remove(c) != 0, "the remedy goes on without a majority")
