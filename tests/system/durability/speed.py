"""How fast new nodes get the contents. This needs an idle machine."""

import time

from tests.harness.checks import check, eventually
from tests.harness.nodes import list_together
from tests.system.durability.site import CONTENT_BYTES, add_stock, check_contents

STOCK_BYTES = 200_000_000
PATIENCE_S = 900
RATIO_MAX = 2


def seconds_to_join(nodes, stock, what):
    start = time.monotonic()
    for node in nodes:
        node.launch()
    eventually(lambda: all(x.is_ready() for x in nodes), PATIENCE_S, "the new nodes are ready")
    took_s = time.monotonic() - start
    print(f"{STOCK_BYTES // 10**6} MB in {took_s:.1f} s: {what}")
    check_contents(nodes, stock, "on ready nodes")
    return took_s


def test_two_new_nodes_need_at_most_twice_as_long_as_one(site):
    a, b, c, d = (site.node() for _ in range(4))
    a.start()
    stock = add_stock(a, count=STOCK_BYTES // CONTENT_BYTES)
    a.stop()
    list_together(a, b, c, d)
    a.start()
    two_s = seconds_to_join([b, c], stock, "two new nodes with one source, while a member is down")
    one_s = seconds_to_join([d], stock, "one new node in a sound cluster")
    check(two_s <= RATIO_MAX * one_s, f"two nodes need {two_s / one_s:.1f} times as long as one")
