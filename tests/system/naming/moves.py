"""gRPC clients that change their connection: where they are sent, and a deregistration as their first request."""

import contextlib
import time

from tests.harness.checks import check, check_equal, throughout, wait_for
from tests.harness.sdk import PlainConnection, Sdk
from tests.system.naming.connections import IP, WITNESS, cluster_with_client
from tests.system.naming.proxies import PROMPTLY_S, Front, await_listed, check_stay, provide
from tests.system.naming.site import MARGIN_S, TWO_COMPARISONS_S, check_none_for, other_lists

JAVA, CPP, GO = "Nacos-Java-Client:v2.5.1", "Nacre-CPP-Client:v1", "Nacos-Go-Client:v2.3.5"
PYTHON, UNKNOWN = "Nacos-Python-Client:v3.2.0", "Nacos-Wire:v1"
# A node asks no client to move that has been connected for less.
ARRIVAL_S = 5
# Within this time, a node that hands its clients over has asked a new one.
ASKED_WITHIN_S = ARRIVAL_S + 3


def requests_to_move(sdk):
    return [body for kind, body in sdk.received() if kind == "ConnectResetRequest"]


def await_asked(sdk):
    return wait_for(lambda: requests_to_move(sdk), "the client is asked to move")[0]


def begin_drain(node):
    node.succeed("drain", "--server", node.address)


# --- a deregistration before the client has registered again ---


def check_deregistration_ends_it(site, node, nodes):
    site.sdk(node).deregister("shop", IP)
    await_listed(nodes, [WITNESS], PROMPTLY_S)
    check_none_for(TWO_COMPARISONS_S, lambda: other_lists(nodes, ["shop"], {WITNESS: True}), "it stays away")
    check_equal(other_lists(nodes, ["cart"], {IP: True, WITNESS: True}), {}, "its instance in another service")


def test_deregistration_after_a_drain(site):
    (a, b, c), client = cluster_with_client(site, ["shop", "cart"])
    begin_drain(a)
    await_asked(client)
    client.close()
    check_deregistration_ends_it(site, b, [a, b, c])


def test_deregistration_after_a_drain_while_the_old_connection_is_open(site):
    (a, b, c), client = cluster_with_client(site, ["shop", "cart"])
    begin_drain(a)
    await_asked(client)
    check_deregistration_ends_it(site, b, [a, b, c])


def test_deregistration_after_a_crash(site):
    (a, b, c), _ = cluster_with_client(site, ["shop", "cart"])
    a.kill()
    check_deregistration_ends_it(site, b, [b, c])


def test_deregistration_after_a_stop(site):
    (a, b, c), _ = cluster_with_client(site, ["shop", "cart"])
    a.stop()
    check_deregistration_ends_it(site, b, [b, c])


def test_deregistration_after_the_restart_of_a_proxy(site):
    nodes = a, b, _ = site.running_cluster()
    front, ips = Front(a), [IP, WITNESS, "10.0.0.3"]
    for ip in ips:
        provide(site, front, ip)
    await_listed(nodes, ips, MARGIN_S)
    returned = [site.sdk(x) for x in (a, b)]
    front.proxy.cut()
    check_stay(nodes, lambda x: x == ips)
    for sdk, ip in zip(returned, ips):
        sdk.deregister("shop", ip)
    await_listed(nodes, ips[2:], PROMPTLY_S)


def test_deregistration_leaves_the_instance_of_a_connected_client(site):
    """As when a pod deregisters late, and its successor has the same address."""
    nodes, client = cluster_with_client(site, ["shop"])
    consumer = site.sdk(nodes[1])
    consumer.subscribe("shop")
    for node in nodes:
        site.sdk(node).deregister("shop", IP)

    def wrong_lists():
        client.call("HealthCheckRequest", {})
        return other_lists(nodes, ["shop"], {IP: True, WITNESS: True})

    check_none_for(TWO_COMPARISONS_S, wrong_lists, "the instance stays")
    check_equal({len(x["hosts"]) for x in consumer.pushes()}, {2}, "instances in the pushes")


# --- where clients are sent ---


def client_of(site, node, version, listens=False):
    sdk = site.at_end.enter_context(contextlib.closing(Sdk(node, version=version, kind=PlainConnection)))
    if listens:
        sdk.listen("app")
    return sdk


def test_a_drain_names_a_target_only_to_sdks_that_would_give_it_up(site):
    a, b, c = site.running_cluster()
    clients = {x: client_of(site, a, x, listens=True) for x in (JAVA, CPP, GO, PYTHON, UNKNOWN)}
    begin_drain(a)
    for version, sdk in clients.items():
        request = await_asked(sdk)
        wanted = [(x.ip, str(x.port)) for x in (b, c)] if version in (JAVA, CPP) else [(None, None)]
        check((request.get("serverIp"), request.get("serverPort")) in wanted, f"the request for {version}: {request}")


def test_a_rebalance_leaves_the_listeners_of_the_go_sdk(site):
    a, _, _ = site.running_cluster()
    # They connect first, so they would be the first to move.
    staying = [client_of(site, a, GO, listens=True) for _ in range(4)]
    moving = [client_of(site, a, GO), client_of(site, a, JAVA, listens=True)]
    time.sleep(ARRIVAL_S + 1)
    check_equal(a.request("POST", "/nacre/admin/connections/rebalance")[0], 200, "status of the rebalance")
    wait_for(lambda: any(map(requests_to_move, staying + moving)), "the rebalance begins")
    throughout(lambda: check(not any(map(requests_to_move, staying)), "a listener of the Go SDK is asked to move"), 2)
    for sdk in moving:
        await_asked(sdk)


def test_deregistration_ends_an_earlier_batch(site):
    """As on one connection, it removes all that the client has registered in the service."""
    a, b, c = site.running_cluster()
    batch = [{"ip": IP, "port": x} for x in (8080, 8081)]
    site.sdk(c).register("shop", WITNESS)
    site.sdk(a).call("BatchInstanceRequest", {"serviceName": "shop", "type": "batchRegisterInstance", "instances": batch})
    await_listed([b, c], [IP, WITNESS], MARGIN_S)
    a.stop()
    site.sdk(b).deregister("shop", IP)
    await_listed([b, c], [WITNESS], PROMPTLY_S)
