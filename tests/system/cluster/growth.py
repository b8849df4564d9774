"""A standalone node becomes a member of a cluster."""

from tests.harness.checks import check_equal, wait_for
from tests.harness.nodes import CONFIGS, list_together, start_all

SERVICE = "/nacos/v1/ns/service"


def check_has(node, published):
    for data_id in published:
        wait_for(lambda: node.request("GET", CONFIGS, dataId=data_id, group="G") == (200, "text"),
                 f"{node.address} has {data_id}")
    check_equal(node.get(SERVICE, serviceName="shop")["protectThreshold"], 0.5, f"the service at {node.address}")


def grow_without_the_third(run, first, settings=()):
    """The running standalone node joins a list of three, whose third member never starts. With 0.2.0, the other two
    then record neither the move of a home nor the end of a bridge. @returns these two"""
    second = run.node("second")
    second.binary = first.binary
    first.stop()
    list_together(first, second, run.node("unreached"))
    start_all([first, second], same_data=True, settings=settings)
    return [first, second]


def publish_before_the_third_node_starts(run):
    """The first node has only a service, so its data doesn't show that the members know configurations."""
    first, second, third = nodes = [run.node(f"growing-{number}") for number in (1, 2, 3)]
    first.start()
    check_equal(first.request("POST", SERVICE, serviceName="shop", protectThreshold=0.5), (200, "ok"), "a new service")
    first.stop()
    list_together(*nodes)
    first.launch(same_data=True)
    second.start()
    first.await_ready()
    for data_id, node in (("first", first), ("second", second)):
        node.publish(data_id, "text")
    third.start()
    for node in nodes:
        check_has(node, ("first", "second"))
    for node in nodes:
        node.stop()
    run.close_logs(x.log for x in nodes)
