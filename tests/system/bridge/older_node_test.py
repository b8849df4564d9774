"""`nacre bridge finish` of this build, with nodes of the previous release. Another nacre plays Nacos."""

from tests.harness.checks import check, check_equal, wait_for
from tests.harness.nodes import CONFIGS
from tests.harness.program import main
from tests.harness.releases import add_previous, install_previous
from tests.system.cluster.growth import grow_without_the_third

WARNING = "warning: removals of configurations in Nacos still follow"


def bridge(run, node, *words):
    """Runs this build, whichever release the node has. @returns the output"""
    status, output = run.node("operator").attempt("bridge", *words, "--server", node.port)
    check_equal(status, 0, f"exit status of {words}: {output}")
    return output


def check_finish(run, node, is_recorded):
    output = bridge(run, node, "finish", "--yes")  # a member is missing
    check_equal(WARNING in output, not is_recorded, f"whether there is a warning in:\n{output}")
    check("Nacos can be stopped" in output, output)
    states = [x["finished"] for x in node.get("/nacre/admin/bridges")["bridges"]]
    check_equal(states, [is_recorded], "whether the node has recorded the end")


def test(run):
    nacos, first = run.node("nacos"), run.node("first")
    first.binary = str(run.options.previous)
    nacos.start()
    first.start()
    nacos.publish("a", "text")
    bridge(run, first, "add", f"http://{nacos.address}")
    wait_for(lambda: first.request("GET", CONFIGS, dataId="a", group="G") == (200, "text"), "nacre has the copy")
    nodes = grow_without_the_third(run, first)
    check_finish(run, first, is_recorded=False)

    # The remedy of the warning.
    for node in nodes:
        node.stop()
        node.binary = run.nacre
        node.start(same_data=True)
    check_finish(run, first, is_recorded=True)


if __name__ == "__main__":
    main(test, __doc__, add_previous, install_previous)
