"""Going back from a rollout during an upgrade: the previous release can't end one for an unchanged content."""

from tests.harness import commands
from tests.harness.checks import check, check_equal, wait_for
from tests.harness.nodes import CONFIGS, start_all
from tests.harness.program import main
from tests.harness.releases import add_previous, install_previous
from tests.system.publishing.command import GROUP, NAMESPACE, ROLLOUTS, Command, add_namespaces, history, key

DATA_ID, OLD, NEW = "app.yaml", "release: 1\n", "release: 2\n"


def restart(cluster, nodes, binary):
    for node in nodes:
        node.stop()
        node.binary = str(binary)
        node.start(same_data=True)
    for node in cluster:
        wait_for(lambda: "member-down" not in node.problem_names(), f"{node.address} reaches all members")


def start_rollout(node):
    """It reaches the address of this program."""
    check_equal(node.send_form("POST", ROLLOUTS, **key(DATA_ID), content=NEW)[0], 200, "the start of a rollout")
    number = node.get(ROLLOUTS)["rollouts"][0]["id"]
    answer = node.send_form("POST", f"{ROLLOUTS}/widen", **key(DATA_ID), id=number, addresses="127.0.0.1")
    check_equal(answer[0], 200, f"its first step: {answer}")


def check_everywhere(nodes, content, when):
    """Once each node has applied all earlier changes."""

    def read(node, data_id):
        return node.request("GET", CONFIGS, dataId=data_id, group=GROUP, tenant=NAMESPACE)

    nodes[0].publish("later", when, GROUP, NAMESPACE)
    for node in nodes:
        wait_for(lambda: read(node, "later") == (200, when), f"{node.address} has caught up")
        check_equal(read(node, DATA_ID), (200, content), f"the content at {node.address} {when}")
        check_equal(len(node.get(ROLLOUTS)["rollouts"]), int(content == NEW), f"rollouts at {node.address} {when}")


def publish_old(node):
    """@returns the warning"""
    return Command(node, "configs", "publish", DATA_ID, text=OLD).ends_with(0).errors


def test(run):
    first, _, last = nodes = run.cluster()
    for node in nodes:
        node.binary = str(run.options.previous)
    start_all(nodes)
    add_namespaces(first, NAMESPACE)
    first.publish(DATA_ID, OLD, GROUP, NAMESPACE)
    created = wait_for(lambda: history(first, DATA_ID), "the history has the change")[0]["id"]
    start_rollout(first)

    restart(nodes, nodes[:2], run.nacre)
    for node in (first, last):
        warning = publish_old(node)
        check("stays open" in warning and "nacre rollouts stop" in warning, f"the warning: {warning}")
    refusal = commands.run(first, "configs", "restore", DATA_ID, created, "-n", NAMESPACE, status=1)
    check("stays open" in refusal and "nacre rollouts stop" in refusal, f"the refusal of a restore: {refusal}")
    check_everywhere(nodes, NEW, "beside the previous release")
    commands.run(first, "rollouts", "stop", DATA_ID, "-n", NAMESPACE)
    check_everywhere(nodes, OLD, "after a stop")
    start_rollout(first)

    restart(nodes, [last], run.nacre)
    check_everywhere(nodes, NEW, "after the upgrade")
    check("has ended rollout" in publish_old(first), "the warning after the upgrade")
    check_everywhere(nodes, OLD, "after a publish")

    first.stop()
    first.binary = str(run.options.previous)
    first.launch(same_data=True)
    wait_for(lambda: not first.runs(), "the previous release refuses the data folder")
    check(first.process.returncode == 1, f"its exit status: {first.process.returncode}")


if __name__ == "__main__":
    main(test, __doc__, add_previous, install_previous)
