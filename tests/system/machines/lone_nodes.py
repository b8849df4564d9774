"""A replacement gets authentication and an administrator before it gets the member list."""

from tests.harness.checks import check, throughout, wait_for
from tests.harness.nodes import start_all
from tests.system.machines.replacements import check_gives_nothing, start_closed


def test_a_closed_node_with_an_administrator_stops_no_node_with_clients(nodes):
    start_all(nodes)
    *others, new = nodes
    wait_for(lambda: all(x.metric("nacre_store_voters") == 3 for x in nodes), "all nodes vote")
    others[0].register("stock", "10.0.0.1", metadata="preserved.ip.delete.timeout=600000")
    new.kill()
    of_cluster, new.options = new.options, ["--mode", "standalone"]
    start_closed([new])
    new.stop()
    new.options = of_cluster
    new.launch(same_data=True, settings=["nacos.core.auth.enabled=true"])

    def check_others():
        for node in others:
            check(node.is_ready(), "a node has stopped serving")
            check_gives_nothing(node)

    throughout(check_others, 8)
    for node in others:
        wait_for(lambda: any("has only run alone" in x["what"] and "empty data folder" in x["remedy"] and x["node"] == new.address
                             for x in node.get("/nacre/admin/status")["problems"]), "the status reports the node")
    check(not new.is_ready(), "the added node is ready, and refuses the applications")
    new.kill()
    new.start()
    wait_for(lambda: new.get("/nacos/v1/ns/instance/list", serviceName="stock")["hosts"], "the remedy works")
