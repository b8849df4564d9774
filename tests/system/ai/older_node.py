"""A cluster with a node of the previous release, which only knows the resources as configurations."""

from tests.harness.checks import check_equal, wait_for
from tests.harness.nodes import start_all
from tests.system.ai import resources
from tests.system.ai.concurrent_changes import catch_up
from tests.system.ai.kept_resources import check_has, everything, fill, leader_of, restored
from tests.system.ai.registry import started


def lead(node, nodes):
    def leads():
        if (leader := leader_of(nodes)) is not node:
            leader.attempt("store", "transfer", node.address, "--server", leader.port)
        return leader is node

    wait_for(leads, f"{node.address} leads")


def test_an_older_node_loses_and_damages_nothing(run):
    first, second, older = nodes = run.cluster()
    older.binary = str(run.options.previous)
    start_all(nodes)
    for leader, suffix in ((first, "-1"), (older, "-2")):
        lead(leader, nodes)
        fill(second, suffix)
    # While the second node is away, the older one is part of each majority.
    second.kill()
    catch_up(first)
    fill(first, "-3")
    wanted = everything(first)
    alone = started(run)
    for suffix in ("-1", "-2", "-3"):
        fill(alone, suffix)
    contents = [{key: md5 for key, md5 in resources.configs(x).items() if "version" in key[0]} for x in (first, alone)]
    check_equal(*contents, "the versions, compared with those of a single node")
    older.kill()
    older.start(same_data=True)
    catch_up(older)
    check_has(restored(run, older), wanted, "in a backup of the older node")
    # Only the older node can give the second one what it has missed.
    first.kill()
    second.start(same_data=True)
    catch_up(second)
    check_has(second, wanted, "on the node that was away")
    first.start(same_data=True)
    older.stop()
    older.binary = run.nacre
    older.start(same_data=True)
    for node in nodes:
        catch_up(node)
        check_has(node, wanted, f"on {node.address} after the upgrade")
