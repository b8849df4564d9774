"""The previous release started with the settings of Nacos' database. They stop none of its nodes after an upgrade."""

import sys

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import check_equal, wait_for
from tests.harness.nodes import CONFIGS, start_all
from tests.harness.program import main
from tests.harness.releases import add_previous, install_previous

DATABASE = ["spring.sql.init.platform=mysql"]


def restart(nodes, binary):
    for node in nodes:
        if node.runs():
            node.stop()
        node.binary = str(binary)
    start_all(nodes, same_data=True, settings=DATABASE)


def publish(nodes, name):
    wait_for(lambda: nodes[0].request("POST", CONFIGS, dataId=name, group="G", content="1") == (200, "true"), "a write")
    for node in nodes:
        wait_for(lambda: node.request("GET", CONFIGS, dataId=name, group="G") == (200, "1"), f"{name} arrives")


def check_upgrade(run, nodes, names):
    restart(nodes, run.options.previous)
    for name in names:
        publish(nodes, name)
    restart(nodes, run.nacre)
    publish(nodes, "new")
    for node in nodes:
        for name in names:
            check_equal(node.request("GET", CONFIGS, dataId=name, group="G"), (200, "1"), f"{name} at {node.address}")
        node.stop()


def test_a_standalone_node_with_data(run):
    check_upgrade(run, [run.node()], ["old"])


def test_a_standalone_node_without_data(run):
    check_upgrade(run, [run.node()], [])


def test_a_cluster_with_data(run):
    check_upgrade(run, run.cluster(), ["old"])


def test_a_cluster_without_data(run):
    check_upgrade(run, run.cluster(), [])


def add_options(parser):
    add_names(parser)
    add_previous(parser)


def test(run):
    run_cases(cases_of(sys.modules[__name__], names=run.options.names), lambda case: case(run))


if __name__ == "__main__":
    main(test, __doc__, add_options, install_previous)
