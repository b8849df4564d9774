"""Providers whose connections come from another address than their instances have, as behind a proxy or NAT."""

import contextlib
import time

from tests.harness.checks import check, check_equal, wait_for
from tests.harness.network import ROUTER
from tests.harness.nodes import Node
from tests.harness.proxy import Proxy
from tests.system.naming.site import MARGIN_S, await_none, other_lists, start_together

IPS = FIRST, SECOND, THIRD = "10.0.0.1", "10.0.0.2", "10.0.0.3"
# How long instances may outlast their connections.
GRACE_S = 8
# Enough for a busy machine, and clearly less than `GRACE_S`.
PROMPTLY_S = 2
# The Java SDK has registered again after this.
RETURN_S = 3.5


class Front(Node):
    """A proxy in front of a node, for clients to connect to."""

    def __init__(self, node):
        self.proxy = Proxy(node.port, grpc=True, host=node.ip)
        super().__init__(node.binary, node.folder, node.log, port=self.proxy.port)


def lone_node(site):
    start_together(node := site.node())
    return node


def provide(site, node, ip, service="shop", **fields):
    sdk = site.sdk(node)
    sdk.register(service, ip, **fields)
    return sdk


def await_listed(nodes, ips, within_s, service="shop"):
    await_none(lambda: other_lists(nodes, [service], dict.fromkeys(ips, True)), f"{service} has {ips}", within_s)


def consumer_of(site, node, ips):
    consumer = site.sdk(node)
    consumer.subscribe("shop")
    wait_for(lambda: consumer.pushed() == list(ips), "the first push has arrived")
    return consumer


def check_stay(nodes, is_right, consumer=None):
    """From a close until SDKs have returned. On a busy machine, the first instance may be missing for a moment."""
    closed = time.monotonic()
    while time.monotonic() < closed + RETURN_S:
        time.sleep(0.5)
        lists = {x.name: sorted(x.listed("shop")) for x in nodes}
        passed_s = time.monotonic() - closed
        check(all(map(is_right, lists.values())) or passed_s > GRACE_S - 1, f"lists after {passed_s:.1f} s: {lists}")
    if consumer:
        check(all(x["hosts"] for x in consumer.pushes()), f"an empty list was pushed: {consumer.pushes()}")


def test_instances_outlast_a_proxy_until_they_return_or_their_time_ends(site):
    nodes = a, b, c = site.running_cluster()
    front = Front(a)
    for ip in IPS:
        provide(site, front, ip)
    await_listed(nodes, IPS, MARGIN_S)
    consumer = consumer_of(site, b, IPS)
    front.proxy.cut()
    closed = time.monotonic()
    check_stay(nodes, lambda x: x == list(IPS), consumer)
    front.proxy.restore()
    provide(site, front, FIRST)
    provide(site, c, SECOND)
    await_listed(nodes, [FIRST, SECOND], closed + GRACE_S + PROMPTLY_S - time.monotonic())
    wait_for(lambda: consumer.pushed() == [FIRST, SECOND], "the consumer loses the provider that has not returned")
    time.sleep(max(0, closed + GRACE_S + PROMPTLY_S - time.monotonic()))
    check_equal(other_lists(nodes, ["shop"], {FIRST: True, SECOND: True}), {}, "lists without the old connections")


def test_a_list_stays_usable_if_a_proxy_closes_one_provider_at_each_node(site):
    nodes = site.running_cluster()
    fronts = [Front(x) for x in nodes]
    for front, ip in zip(fronts, IPS):
        provide(site, front, ip)
    await_listed(nodes, IPS, MARGIN_S)
    consumer = consumer_of(site, nodes[0], IPS)
    for front in fronts:
        front.proxy.cut()
    check_stay(nodes, bool, consumer)
    await_listed(nodes, [], GRACE_S - RETURN_S + PROMPTLY_S)


def test_a_single_provider_behind_a_proxy_leaves_promptly(site):
    """Also if it has a connection for each of its ports, or if only another cluster can replace it."""
    node = lone_node(site)
    provide(site, node, FIRST, clusterName="other")
    for ports in ([8080], [8080, 8081]):
        connections = [provide(site, node, SECOND, port=x) for x in ports]
        for sdk in connections:
            sdk.close()
        await_listed([node], [FIRST], PROMPTLY_S)
        time.sleep(1)  # closes that are this far apart have different causes


def test_the_last_provider_behind_a_proxy_stays_until_another_is_usable(site):
    node = lone_node(site)
    provide(site, node, SECOND, enabled=False)
    provide(site, node, FIRST).close()
    check_stay([node], lambda x: x == [FIRST])
    provide(site, node, THIRD)
    await_listed([node], [THIRD], PROMPTLY_S)


def test_the_last_provider_behind_a_proxy_leaves_in_time(site):
    node = lone_node(site)
    provide(site, node, FIRST).close()
    check_stay([node], lambda x: x == [FIRST])
    await_listed([node], [], GRACE_S - RETURN_S + PROMPTLY_S)


def test_the_last_provider_leaves_promptly_if_it_deregisters_or_has_no_proxy(site):
    node = lone_node(site)
    with contextlib.closing(provide(site, node, FIRST)) as sdk:
        sdk.deregister("shop", FIRST)
    await_listed([node], [], PROMPTLY_S)
    # One of its instances has the address of the connection, so the other one is its own too.
    with contextlib.closing(provide(site, node, ROUTER)) as sdk:
        sdk.register("cart", SECOND)
    for service in ("shop", "cart"):
        await_listed([node], [], PROMPTLY_S, service)


def test_a_provider_returns_only_to_the_service_that_needs_it(site):
    node = lone_node(site)
    killed, other = provide(site, node, FIRST), provide(site, node, SECOND)
    for sdk, ip in ((killed, FIRST), (other, SECOND)):
        sdk.register("cart", ip)
    killed.close()
    await_listed([node], [SECOND], PROMPTLY_S)
    other.register("shop", SECOND, enabled=False)
    time.sleep(PROMPTLY_S)
    check_equal(sorted(node.listed("cart")), [SECOND], "the other service")
