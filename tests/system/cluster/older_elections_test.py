"""A leader of this build beside members of the previous release, which has a shorter election timeout."""

import time

from tests.harness.checks import check_equal, wait_for
from tests.harness.nodes import start_all
from tests.harness.program import main
from tests.harness.releases import add_previous, install_previous

OBSERVED_S = 20


def store_of(node):
    return node.get("/nacre/admin/store")


def test(run):
    new, *old = nodes = run.cluster()
    for node in old:
        node.binary = str(run.options.previous)
    start_all(nodes)

    def is_led_by_the_new_node():
        for node in old:
            if store_of(node).get("role") == "leader":
                node.request("POST", "/nacre/admin/store/transfer", to=new.address)
        return store_of(new).get("role") == "leader"

    wait_for(is_led_by_the_new_node, "the new node leads")
    new.publish("app.yaml", "first")
    term = store_of(new)["term"]
    time.sleep(OBSERVED_S)
    check_equal([store_of(x)["term"] for x in nodes], [term] * 3, "terms after a time without writes")

    new.kill()
    old[0].publish("app.yaml", "second")


if __name__ == "__main__":
    main(test, __doc__, add_previous, install_previous)
