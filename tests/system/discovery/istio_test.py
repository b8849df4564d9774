"""The entries that Istio gets. The cases check rules that were found with istiod 1.30 and a sidecar."""

import asyncio
import collections
import json
import sys
import time

from tests.harness import xds_wire as xds
from tests.harness.cases import add_names
from tests.harness.checks import check, check_equal, wait_for
from tests.harness.program import main
from tests.system.discovery import instances
from tests.system.discovery.guide import examples
from tests.system.discovery.lone_node import run_module, start
from tests.system.peers.steps import WITHOUT_HEARTBEATS, command

KIND = "networking.istio.io/v1/ServiceEntry"
SPRING = {"preserved.register.source": "SPRING_CLOUD"}

# `ports` has the `ip:port` of the endpoints for each `(port, protocol)`.
Entry = collections.namedtuple("Entry", "addresses ports")


def dubbo(**ports):
    return {"dubbo.endpoints": json.dumps([{"port": port, "protocol": protocol} for protocol, port in ports.items()])}


def register(node, service, port, metadata=None, ip="10.0.0.1", **more):
    instances.register(node, service, ip, port, metadata=json.dumps(json.loads(WITHOUT_HEARTBEATS) | (metadata or {})), **more)


def endpoints_of(entry, name):
    """Istio would call an endpoint that lacks the name on the port of the entry, where another server may be."""
    found = []
    for workload in xds.inside(entry, 6):
        ports = {xds.inside(x, 1)[0]: xds.inside(x, 2)[0] for x in xds.inside(workload, 2)}
        found.append(f"{xds.inside(workload, 1)[0].decode()}:{ports[name]}")
    return found


async def entries_of(node):
    """By host. Istio merges the entries of a host, but keeps only one with each name."""
    node.istio = await xds.open_stream(node.xds)
    node.istio.request(KIND)
    resources = xds.resources(await node.istio.response())
    names = [xds.inside(x, 1, 1)[0] for x in resources]
    check_equal(len(set(names)), len(names), "different names")
    found = {}
    for entry in (xds.inside(x, 2, 2)[0] for x in resources):
        merged = found.setdefault(xds.inside(entry, 1)[0].decode(), Entry([x.decode() for x in xds.inside(entry, 2)], {}))
        for port in xds.inside(entry, 3):
            number, protocol, name = (xds.inside(port, x)[0] for x in (1, 2, 3))
            merged.ports[number, protocol.decode()] = endpoints_of(entry, name)
    return found


async def protocols_of(node):
    return {host.split(".")[0]: sorted(x.ports) for host, x in (await entries_of(node)).items()}


async def test_istio_gets_an_answer_for_each_kind(node):
    start(node)
    register(node, "shop", 8080)
    kinds = [KIND, *(f"networking.istio.io/v1/{x}" for x in ("Gateway", "Sidecar", "VirtualService"))]
    stream = await xds.open_stream(node.xds)
    for kind in ("core/v1alpha1/MeshConfig", *kinds):
        stream.request(kind, nonce="2026-01-01 00:00:00 +0000 UTC")
    responses = [await stream.response() for _ in kinds]
    check_equal({xds.type_of(x): len(xds.resources(x)) for x in responses}, {x: int(x == KIND) for x in kinds}, "entries")


async def test_hosts_are_in_lower_case(node):
    start(node, "nacos.istio.domain.suffix=Example.org")
    register(node, "Order_Service", 8080, namespaceId="Dev")
    host = "order-service.default-group.dev.example.org"
    check_equal(await entries_of(node), {host: Entry([], {(8080, "HTTP"): ["10.0.0.1:8080"]})}, "entries")
    check(f"In Istio, it is {host}" in (why := command(node, "why", "Order_Service", "-n", "Dev")), why)


async def test_frameworks_and_metadata_decide_the_protocol(node):
    start(node)
    cases = {"spring": (9001, SPRING, "HTTP"), "secure": (8443, SPRING | {"secure": "true"}, "HTTPS"),
             "triple": (50051, dubbo(dubbo=20880, tri=50051), "GRPC"), "named": (8080, {"protocol": "gRPC"}, "GRPC"),
             "plain": (80, {}, "HTTP"), "rest": (8080, {"protocol": "rest"}, "HTTP"),
             "broken": (8080, {"dubbo.endpoints": "[{"}, "HTTP")}
    for service, (port, metadata, _) in cases.items():
        register(node, service, port, metadata)
    check_equal(await protocols_of(node), {service: [(x[0], x[2])] for service, x in cases.items()}, "ports")


async def test_entries_that_would_affect_other_traffic_are_left_out_and_reported(node):
    start(node)
    for service, port, metadata in (("orders", 20880, {"protocol": "dubbo"}), ("cache", 6379, {"protocol": "redis"}),
                                    ("db", 3306, {}), ("liar", 3306, {"protocol": "http"}), ("users", 20880, dubbo(dubbo=20880)),
                                    ("vault", 15001, {"protocol": "https"})):
        register(node, service, port, metadata)
    check("is healthy" in (text := command(node, "status")), f"without Istio: {text}")
    check_equal(await entries_of(node), {}, "entries")
    wait_for(lambda: "db.DEFAULT-GROUP.public, liar." in command(node, "status"), "the status names the services")
    check_equal(node.problem_names(), ["istio-left-out"], "problems")
    check("3306. To include them, give the service an address in nacre.istio.addresses" in (why := command(node, "why", "db")), why)
    node.istio.close()
    await asyncio.sleep(0)
    wait_for(lambda: "is healthy" in command(node, "status"), "the warning ends")


async def test_the_options_of_the_guide_include_them(node):
    start(node, *examples("Istio")[1].split())
    for service, port in (("db", 3306), ("web", 9000), ("other", 9001)):
        register(node, service, port)
    check_equal(await entries_of(node), {
        "db.default-group.public.nacos": Entry(["240.1.0.3"], {(3306, "TCP"): ["10.0.0.1:3306"]}),
        "web.default-group.public.nacos": Entry([], {(9000, "HTTP"): ["10.0.0.1:9000"]})}, "entries")


async def test_an_option_keeps_the_earlier_entries(node):
    start(node, "nacre.istio.legacy-entries=true")
    register(node, "Orders", 20880, {"protocol": "dubbo"})
    register(node, "users", 20880, dubbo(dubbo=20880))  # as TCP, it would take over the port
    for port in (3306, 3307):
        register(node, "db", port)
    check_equal(await entries_of(node), {
        "Orders.DEFAULT-GROUP.public.nacos": Entry([], {(20880, "TCP"): ["10.0.0.1:20880"]}),
        "users.DEFAULT-GROUP.public.nacos": Entry([], {(20880, "HTTP"): ["10.0.0.1:20880"]}),
        "db.DEFAULT-GROUP.public.nacos": Entry([], {(3306, "HTTP"): ["10.0.0.1:3306", "10.0.0.1:3307"]})}, "entries")


async def test_offline_instances_take_no_port_away_and_change_no_protocol(node):
    start(node)
    register(node, "pay", 9090, SPRING, ip="10.0.0.2")
    register(node, "pay", 8081, SPRING, enabled="false")
    for ip in ("10.0.0.1", "10.0.0.3"):
        register(node, "pay", 9090, {"protocol": "dubbo"}, ip=ip, enabled="false")
    (entry,) = (await entries_of(node)).values()
    check_equal(entry.ports, {(8081, "HTTP"): ["10.0.0.2:9090"], (9090, "HTTP"): ["10.0.0.2:9090"]}, "ports")


async def test_one_instance_changes_no_protocol_of_others(node):
    start(node)
    for service, port, protocol in (("shop", 8080, "grpc"), ("cart", 9000, "dubbo")):
        for usual in {8080, port}:
            register(node, service, usual, ip="10.0.0.2")
        register(node, service, port, {"protocol": protocol})
    check_equal(await protocols_of(node), {"shop": [(8080, "HTTP")], "cart": [(8080, "HTTP"), (9000, "HTTP")]}, "ports")


async def test_entries_are_younger_than_those_of_operators(node):
    """Of two entries that conflict, Istio uses the older one."""
    start(node)
    register(node, "shop", 8080)
    stream = await xds.open_stream(node.xds)
    stream.request(KIND)
    (created,) = xds.inside(await stream.response(), 2, 2, 1, 2, 1)
    check(created > time.time() + 10 * 365 * 86_400, f"the entry was created at {created}")


async def test_a_port_leads_only_to_instances_with_its_protocol(node):
    """An application with Spring Cloud and Dubbo registers both under its name."""
    start(node)
    for port, metadata in ((9001, SPRING), (50051, dubbo(tri=50051)), (20880, dubbo(dubbo=20880))):
        register(node, "pay", port, metadata)
    register(node, "pay", 9002, ip="10.0.0.2")
    (entry,) = (await entries_of(node)).values()
    web = ["10.0.0.1:9001", "10.0.0.2:9002"]
    check_equal(entry.ports, {(9001, "HTTP"): web, (9002, "HTTP"): web, (50051, "GRPC"): ["10.0.0.1:50051"]}, "ports")


async def test_of_many_ports_those_of_callable_instances_stay(node):
    start(node)
    for port in range(9000, 9020):
        register(node, "pay", port, SPRING, enabled=str(port >= 9010).lower())
    check_equal([port for port, _ in (await protocols_of(node))["pay"]], [*range(9000, 9006), *range(9010, 9020)], "ports")
    check("only 16 of its ports" in (why := command(node, "why", "pay")), why)


def test(run):
    run_module(run, sys.modules[__name__])


if __name__ == "__main__":
    main(test, __doc__, add_names)
