"""The ports for DNS and xDS of a real node: sockets, access, bad input and limits."""

import asyncio
import socket
import ssl
import struct
import sys

from tests.harness import dns_wire as dns
from tests.harness import xds_wire as xds
from tests.harness.cases import add_names
from tests.harness.certificates import Authority
from tests.harness.checks import TIMEOUT_S, Unavailable, check, check_equal, wait_for
from tests.harness.grpc_wire import field
from tests.harness.nodes import AUTH_OFF, AUTH_ON
from tests.harness.processes import is_sanitized, memory_kib
from tests.harness.program import main
from tests.system.discovery.instances import register
from tests.system.discovery.lone_node import run_module, start
from tests.system.peers.steps import attempt, command

INVALID_ARGUMENT, PERMISSION_DENIED, RESOURCE_EXHAUSTED, UNIMPLEMENTED, UNAVAILABLE = 3, 7, 8, 12, 14


def connect(node, source="127.0.0.1"):
    return socket.create_connection(node.dns, TIMEOUT_S, (source, 0))


def listens(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


def await_servfail(node, name, kind=dns.A):
    wait_for(lambda: dns.ask(node.dns, name, kind).code == dns.SERVFAIL, f"{name} gets SERVFAIL")


async def watch(node, *names, **options):
    stream = await xds.open_stream(node.xds, **options)
    stream.request(xds.ENDPOINTS, *names)
    return stream


async def next_endpoints(stream):
    (assignment,) = xds.resources(await stream.response())
    return xds.endpoints(assignment)


def await_next_check(node):
    """The catalog of xDS looks for changes at intervals."""

    def checks():
        rows = node.get("/nacre/admin/actors/messages")["messages"]
        return sum(x["count"] for x in rows if (x["kind"], x["message"]) == ("xds-catalog", "timer_fired"))

    before = checks()
    wait_for(lambda: checks() > before + 1, "the catalog checks the names")


async def test_both_ports_are_off_by_default(node):
    node.start(settings=[f"nacos.naming.dns.port={node.port + 1}", f"nacos.istio.mcp.server.port={node.port - 1000}"])
    for port in (node.port + 1, node.port - 1000):
        check(not listens(port), f"port {port} is open")


async def test_dns_responds_from_the_address_that_was_asked(node):
    start(node, AUTH_OFF, "nacos.naming.dns.bind-address=::")
    register(node, "shop", "10.0.0.1")
    for address in ("127.0.0.1", "127.0.0.5"):
        check_equal(dns.ask((address, node.dns[1]), "shop.nacos").addresses(), ["10.0.0.1"], f"the answer of {address}")
    try:
        socket.create_connection(("::1", node.port)).close()
    except OSError as error:
        raise Unavailable("no IPv6") from error
    check_equal(dns.ask(("::1", node.dns[1]), "shop.nacos").addresses(), ["10.0.0.1"], "the answer over IPv6")


async def test_dns_over_tcp_takes_many_queries_in_any_pieces(node):
    start(node)
    for number in range(200):
        register(node, "shop", f"10.0.0.{number}")
    check(dns.ask(node.dns, "shop.nacos").is_truncated, "the answer over UDP has the flag")
    with connect(node) as client, client.makefile("rb") as file:
        client.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        for byte in dns.framed(dns.query("shop.nacos")):
            client.send(bytes([byte]))
        check_equal(len(dns.read_framed(file).records), 200, "addresses")
        # More responses than the sockets can buffer, and then the end of the queries.
        client.sendall(b"".join(dns.framed(dns.query("shop.nacos", dns.SRV, x)) for x in range(1000)))
        client.shutdown(socket.SHUT_WR)
        seen = [(x.number, len(x.records), x.is_truncated) for x in iter(lambda: dns.read_framed(file), None)]
        check_equal(seen, [(x, 200, False) for x in range(1000)], "responses")
    check_equal(node.metric('nacre_dns_cut_responses_total{transport="udp"}'), 1, "cut responses")


async def test_dns_closes_connections_with_nonsense_or_without_queries(node):
    start(node)
    for data in (dns.framed(b"short"), dns.framed(struct.pack(">6H", 1, 0x8000, 0, 0, 0, 0)), b"\xff\xff unfinished"):
        with connect(node) as client:
            client.sendall(data)
            check_equal(client.recv(100), b"", f"the response to {data}")


async def test_one_address_cannot_take_all_connections_of_dns(node):
    start(node, "nacre.dns.connections-max=20")
    held = [connect(node, "127.0.0.9") for _ in range(25)]
    wait_for(lambda: "DNS connection limit reached" in node.log_text(), "the limit is logged")
    check("DNS connections" in (limits := command(node, "limits")), limits)
    with connect(node) as client, client.makefile("rb") as file:
        client.sendall(dns.framed(dns.query("shop.nacos")))
        check_equal(dns.read_framed(file).code, dns.NXDOMAIN, "the answer for another client")
    node.stop()
    for x in held:
        x.close()


async def test_a_node_starts_without_ports_that_are_taken(node):
    with socket.socket(type=socket.SOCK_DGRAM) as udp, socket.create_server(("0.0.0.0", node.port - 1000)):
        udp.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)  # as Avahi does
        udp.bind(("0.0.0.0", node.port + 1))
        start(node)
        status, output = attempt(node, "status")
        check_equal(node.problem_names(), ["discovery-port-failed"] * 2, "problems")
    check(status != 0 and "does not serve DNS" in output and "does not serve xDS" in output, output)
    register(node, "shop", "10.0.0.1")
    check("could not open the port" in (why := command(node, "why", "shop")), why)
    node.stop()


async def test_authentication_hides_all_namespaces_except_listed_ones(node):
    start(node, AUTH_ON)
    check_equal(dns.ask(node.dns, "shop.nacos").code, dns.REFUSED, "DNS")
    check_equal(await (await watch(node, "shop")).status(), PERMISSION_DENIED, "xDS")
    check("discovery-shows-nothing" in node.log_text(), "the log has a warning")
    node.set_password("nacos", "administrator")
    node.token = node.log_in("nacos", "administrator")
    check_equal(node.problem_names(), ["discovery-shows-nothing"], "problems")
    node.token = None
    node.stop()
    start(node, AUTH_ON, "nacre.discovery.namespaces=prod")
    node.set_password("nacos", "administrator")
    node.token = node.log_in("nacos", "administrator")
    node.await_warm_up()
    for namespace in ("public", "prod"):
        register(node, "shop", "10.0.0.1", namespaceId=namespace)
    check_equal(dns.ask(node.dns, "shop.default-group.prod.nacos").addresses(), ["10.0.0.1"], "a listed namespace")
    for name in ("shop.nacos", "shop.default-group.public.nacos", "public.nacos"):
        check_equal(dns.ask(node.dns, name).code, dns.NXDOMAIN, name)
    check_equal(await next_endpoints(await watch(node, "shop")), [], "endpoints of a hidden namespace")
    stream = await xds.open_stream(node.xds)
    stream.request(xds.CLUSTERS)
    check_equal(xds.inside(await stream.response(), 2, 2, 1), [b"shop.DEFAULT-GROUP.prod.nacos"], "all clusters")


async def test_other_networks_are_refused(node):
    start(node, "nacre.discovery.allowed-networks=127.0.0.2")
    check_equal(dns.ask(node.dns, "shop.nacos").code, dns.REFUSED, "DNS")
    check_equal(await (await watch(node, "shop")).status(), PERMISSION_DENIED, "xDS")
    check_equal(await next_endpoints(await watch(node, "shop", local_addr=("127.0.0.2", 0))), [], "an allowed client")


async def test_operators_see_xds_clients_and_host_names(node):
    start(node)
    register(node, "shop", "10.0.0.1")
    register(node, "shop", "db.example.org")
    register(node, "providers:a.B::", "10.0.0.1")
    stream = await watch(node, "shop", "shpo")
    await stream.response()
    stream.request(xds.ENDPOINTS, "shop", "shpo", error="I don't\nlike it")
    await asyncio.sleep(0)
    wait_for(lambda: "I don't like it" in node.log_text(), "the rejection is logged")
    check_equal(node.metric("nacre_xds_rejections_total"), 1, "rejections")
    check("xDS wire" in (text := command(node, "subscribers", "shop")) and "test-node" in text, text)
    check("test-node" in (text := command(node, "actors", "--kind", "xds-stream")), text)
    (actor,) = node.get("/nacre/admin/actors", kind="xds-stream")["actors"]
    check('"namesWithoutService":["shpo"]' in (text := node.request("GET", f"/nacre/admin/actors/{actor['id']}")[1]), text)
    why = command(node, "why", "shop")
    check("shop is shop.DEFAULT-GROUP.public.nacos" in why and "only SRV records contain it" in why, why)
    check("is not valid in a host name" in (why := command(node, "why", "providers:a.B::")), why)
    stream.close()
    await asyncio.sleep(0)
    wait_for(lambda: not node.get("/nacre/admin/actors", kind="xds-stream")["actors"], "the actor stops")
    check_equal(node.get("/nacos/v1/ns/service/subscribers", serviceName="shop")["count"], 0, "subscribers")


async def test_status_warns_while_two_services_have_the_same_name(node):
    start(node)
    for name in ("shop", "Shop"):
        register(node, name, "10.0.0.1")
    check("the same host name" in (text := attempt(node, "status")[1]), text)
    check_equal(node.problem_names(), ["host-name-shared"], "problems")
    node.request("DELETE", "/nacos/v1/ns/instance", serviceName="Shop", ip="10.0.0.1", port=8080)
    wait_for(lambda: "the same host name" not in attempt(node, "status")[1], "the warning ends")


async def test_a_new_service_never_takes_the_name_of_a_running_one(node):
    start(node)
    register(node, "shop", "10.0.0.1")
    stream = await watch(node, "shop")
    check_equal(await next_endpoints(stream), ["10.0.0.1:8080"], "endpoints")
    register(node, "Shop", "10.0.0.2")
    for name in ("shop.nacos", "shop.default-group.public.nacos"):
        await_servfail(node, name)
    for own, other in (("shop", "Shop"), ("Shop", "shop")):
        why = command(node, "why", own)
        check(f"{own} is missing: another service has the same host name: DEFAULT_GROUP@@{other}" in why, why)
    check("answer for neither public@@DEFAULT_GROUP@@Shop nor" in node.log_text(), "the log names both")
    await_next_check(node)  # until then, a new stream gets what the earlier one has
    register(node, "shop", "10.0.0.3")
    newcomer = await watch(node, "shop")
    await asyncio.sleep(1)  # for responses that must not come
    check(stream.responses.empty() and newcomer.responses.empty(), "xDS sends no change")
    node.request("DELETE", "/nacos/v1/ns/instance", serviceName="Shop", ip="10.0.0.2", port=8080)
    for x in (stream, newcomer):
        check_equal(await next_endpoints(x), ["10.0.0.1:8080", "10.0.0.3:8080"], "endpoints afterwards")
    check_equal(dns.ask(node.dns, "shop.nacos").addresses(), ["10.0.0.1", "10.0.0.3"], "addresses afterwards")


async def test_a_new_service_never_takes_a_short_name(node):
    start(node)
    for name, kind, running in (("shop.sales.nacos", dns.A, "shop.sales"), ("_shop._tcp.it.nacos", dns.SRV, "it")):
        group = name.split(".")[-2]
        register(node, running, "10.0.0.1")
        created = node.request("POST", "/nacos/v2/ns/service", serviceName="shop", groupName=group, ephemeral="true")
        check_equal(created[0], 200, created[1])
        check_equal(len(dns.ask(node.dns, name, kind).records), 1, f"{name} beside a service without instances")
        register(node, "shop", "10.0.0.2", groupName=group)
        await_servfail(node, name, kind)
        for words in (["status"], ["why", f"{group}@@shop"]):
            check(f"{name} gets no answer" in (text := command(node, *words)), text)
        for full, ip in ((f"{running}.default-group", "10.0.0.1"), (f"shop.{group}", "10.0.0.2")):
            check_equal(dns.ask(node.dns, f"{full}.public.nacos").addresses(), [ip], full)


async def test_no_names_mean_all_only_until_a_client_has_named_some(node):
    start(node)
    register(node, "shop", "10.0.0.1")
    stream = await xds.open_stream(node.xds)
    stream.request(xds.CLUSTERS, "cart")
    check_equal(xds.inside(await stream.response(), 2, 2, 1), [b"cart"], "named clusters")
    stream.request(xds.CLUSTERS)
    stream.request(xds.CLUSTERS, "*", "cart", "shop.DEFAULT-GROUP.public.nacos")
    check_equal(xds.inside(await stream.response(), 2, 2, 1), [b"cart", b"shop.DEFAULT-GROUP.public.nacos"], "all")
    stream.request(xds.CLUSTERS)
    await asyncio.sleep(0)
    (catalog,) = node.get("/nacre/admin/actors", kind="xds-catalog")["actors"]
    wait_for(lambda: '"streamsWithAllClusters":0' in node.request("GET", f"/nacre/admin/actors/{catalog['id']}")[1],
             "the stream wants no clusters")


async def test_bad_requests_and_limits_of_xds(node):
    # With few descriptors, the node would lower all limits of connections.
    start(node, "nacre.xds.names-max=3", "nacre.xds.streams-max=2", "nacre.http.connections-max=50",
          "nacre.grpc.connections-max=50")
    good = await xds.open_stream(node.xds, b"/envoy.service.endpoint.v3.EndpointDiscoveryService/StreamEndpoints")
    good.request("", "shop")
    check_equal(await next_endpoints(good), [], "endpoints of an unknown service")
    for what, send, wanted in (
        ("nonsense", lambda x: x.send(b"\xff\xff\xff"), INVALID_ARGUMENT),
        ("no type", lambda x: x.request("", "shop"), INVALID_ARGUMENT),
        ("a long name", lambda x: x.request(xds.ENDPOINTS, "x" * 256), RESOURCE_EXHAUSTED),
        ("many names", lambda x: [x.request(kind, "a", "b") for kind in (xds.CLUSTERS, xds.ENDPOINTS)], RESOURCE_EXHAUSTED),
        ("many types", lambda x: [x.request(f"type{n}") for n in range(65)], RESOURCE_EXHAUSTED),
        ("a long request", lambda x: x.transport.write(xds.frame(xds.DATA, 0, x.stream, b"\0\0\x40\0\1")), RESOURCE_EXHAUSTED),
    ):
        stream = await xds.open_stream(node.xds)
        send(stream)
        check_equal(await stream.status(), wanted, f"the status after {what}")
        wait_for(lambda: node.metric("nacre_xds_streams") == 1, "the stream is removed")
    delta = await xds.open_stream(node.xds, xds.AGGREGATED.replace(b"Stream", b"Delta"))
    check_equal(await delta.status(), UNIMPLEMENTED, "delta xDS")
    await (await watch(node, "shop")).response()
    check_equal(await (await watch(node, "shop")).status(), RESOURCE_EXHAUSTED, "a third stream")
    register(node, "shop", "10.0.0.1")
    check_equal(await next_endpoints(good), ["10.0.0.1:8080"], "the first stream")


async def test_a_request_with_millions_of_fields_is_not_parsed(node):
    start(node)
    before = memory_kib(node.process.pid, "VmHWM")
    kind = field(4, xds.ENDPOINTS.encode())
    many = 2_000_000
    for what, fields in (("names", field(3, b"") * many), ("nodes", field(2, b"") * many), ("numbers", b"\x38\0" * many),
                         ("fields of the node", field(2, field(1, b"") * many)), ("groups", b"\x3b\x3c" * many),
                         ("fields of the error", field(6, field(3, b"") * many))):
        stream = await xds.open_stream(node.xds)
        stream.send(kind + fields)
        check_equal(await stream.status(), RESOURCE_EXHAUSTED, f"the status after two million {what}")
    growth = memory_kib(node.process.pid, "VmHWM") - before
    print(f"  growth: {growth // 1024} MiB", flush=True)
    check(growth < 64 * 1024 or is_sanitized(node.binary), f"the node has grown by {growth} KiB")


async def test_a_request_can_have_all_names_twice_and_unknown_fields(node):
    start(node)
    register(node, "shop", "10.0.0.1")
    extensions = field(9, field(1, b"envoy.filters.http.router") + field(2, b"envoy.filters.http")) * 2000
    unknown = b"\x38\xff\x01" + b"\x39" + bytes(8) + b"\x3d" + bytes(4) + b"\x3b\x38\0\x3c"
    names = b"".join(field(3, x.encode()) for x in ["shop", *(f"s{n}" for n in range(9999))])
    stream = await xds.open_stream(node.xds)
    stream.send(field(2, field(1, b"envoy") + extensions) + names * 2 + field(4, xds.ENDPOINTS.encode()) + unknown)
    await stream.response()


async def test_xds_clients_leave_a_node_that_is_drained_or_stops(node):
    start(node)
    stream = await watch(node, "shop")
    await stream.response()
    check_equal(node.request("POST", "/nacre/admin/drain", force="true")[0], 200, "status of the drain")
    check(not listens(node.xds), "a drained node accepts connections, so Istio would never try the next one")
    check_equal(await stream.status(), UNAVAILABLE, "the status of a drained node")
    await asyncio.wait_for(stream.lost, TIMEOUT_S)
    node.request("DELETE", "/nacre/admin/drain")
    stream = await watch(node, "shop")
    await stream.response()
    stopped = asyncio.create_task(asyncio.to_thread(node.stop))
    check_equal(await stream.status(), UNAVAILABLE, "the status of a node that stops")
    await stopped


async def test_a_port_that_was_taken_during_a_drain_is_reported_until_it_is_free(node):
    start(node)
    node.request("POST", "/nacre/admin/drain", force="true")
    with socket.create_server(("0.0.0.0", node.xds)):
        node.request("DELETE", "/nacre/admin/drain")
        check("does not serve xDS" in (text := attempt(node, "status")[1]), text)
    wait_for(lambda: "does not serve xDS" not in attempt(node, "status")[1], "the error ends")
    check_equal(await next_endpoints(await watch(node, "shop")), [], "endpoints")


async def test_short_srv_names_with_one_meaning_keep_working(node):
    start(node)
    names = {("shop", "DEFAULT_GROUP"): ("_shop._tcp", "_web._tcp.shop", "_http._tcp.shop"),
             ("http", "DEFAULT_GROUP"): ("_http._tcp",),
             ("http", "sales"): ("_http._tcp.sales",),
             ("com.example.Pay", "DEFAULT_GROUP"): ("_com._tcp.example.pay", "_com._tcp.example.pay.default-group.public")}
    for number, (service, group) in enumerate(names, 1):
        register(node, service, f"10.0.0.{number}", groupName=group)
    for number, short_names in enumerate(names.values(), 1):
        for name in short_names:
            records = dns.ask(node.dns, f"{name}.nacos", dns.SRV).records
            check(len(records) == 1 and f"10-0-0-{number}-".encode() in records[0], f"{name}: {records}")


async def test_a_truncated_answer_starts_anywhere_in_the_same_part(node):
    start(node)
    for number in range(40):
        register(node, "shop", f"10.0.0.{number}")
    answers = [dns.ask(node.dns, "shop.nacos").records for _ in range(50)]
    check_equal(len({frozenset(x) for x in answers}), 1, "different parts")
    check(len({x[0] for x in answers}) > 5, "the answers start with the same few addresses")


async def test_xds_can_require_certificates(node):
    authority = Authority(node.folder, "authority")
    certificate, key = authority.issue("IP:127.0.0.1")
    start(node, *(f"nacre.xds.tls.{x}" for x in ("enableTls=true", f"certChainFile={certificate}", f"certPrivateKey={key}",
                                                 "mutualAuthEnable=true", f"trustCollectionCertFile={authority.file}")))
    context = ssl.create_default_context(cafile=authority.file)
    check_equal(await (await watch(node, "shop", ssl=context)).status(), None, "a client without a certificate")
    context.load_cert_chain(certificate, key)
    check_equal(await next_endpoints(await watch(node, "shop", ssl=context)), [], "a client with one")


def test(run):
    run_module(run, sys.modules[__name__])


if __name__ == "__main__":
    main(test, __doc__, add_names)
