"""A standalone node becomes a member of a cluster."""

from tests.harness import commands
from tests.harness.checks import check_equal, wait_for
from tests.harness.nodes import CONFIGS, INSTANCE, list_together, start_all
from tests.system.overrides.shop import current_overrides

SERVICE = "/nacos/v1/ns/service"


def check_has(node, published):
    for data_id in published:
        wait_for(lambda: node.request("GET", CONFIGS, dataId=data_id, group="G") == (200, "text"),
                 f"{node.address} has {data_id}")
    check_equal(node.get(SERVICE, serviceName="shop")["protectThreshold"], 0.5, f"the service at {node.address}")


def take_offline_before_the_third_node_starts(run):
    """A member that has never started holds back no feature."""
    first, second, _ = nodes = [run.node(f"incomplete-{number}") for number in (1, 2, 3)]
    first.start()
    for ip in ("10.0.0.1", "10.0.0.2"):
        first.register("shop", ip, ephemeral="false")
    first.stop()
    list_together(*nodes)
    start_all([first, second], same_data=True)
    for node, reason in ((first, "disk"), (second, "deployment")):
        node.get(f"{INSTANCE}/list", serviceName="shop", consistency="linearizable")
        commands.run(node, "offline", "shop", "10.0.0.1:8080", "--reason", reason)
    for node in (first, second):
        [override] = current_overrides(node)
        check_equal(sorted((x["part"], x["reason"]) for x in override["parts"]),
                    [("offline", "deployment"), ("offline", "disk")], f"the parts at {node.address}")
    for node in (first, second):
        node.stop()
    run.close_logs(x.log for x in nodes)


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
