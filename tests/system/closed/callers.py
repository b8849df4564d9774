"""Whom a node serves."""

import socket

from tests.harness import dns_wire, grpc_wire, web
from tests.harness.certificates import Authority
from tests.harness.checks import check, check_equal, wait_for
from tests.harness.network import Network
from tests.harness.nodes import AUTH_OFF, AUTH_ON, BACKUP, CONFIGS, METRICS, list_together
from tests.harness.ports import PORTS
from tests.harness.sdk import Sdk
from tests.harness.users import create_admin
from tests.system.closed.world import MACHINE, MACHINE_V6, READ, SECRET, STRANGER_V6, check_refused, check_remedy

FORM = {"Content-Type": "application/x-www-form-urlencoded"}
HTTP2_START = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + grpc_wire.frame(grpc_wire.SETTINGS, 0, 0, b"")
DNS_QUERY = dns_wire.query("shop.DEFAULT-GROUP.public.nacos")


def start_with_all_ports(world, *settings):
    """The only member of a cluster on loopback."""
    [node] = list_together(world.node())
    node.console, node.dns, node.xds = PORTS.take(), node.port + 1, node.port - 1000
    node.start(settings=[f"nacos.console.port={node.console}", "nacos.naming.dns.enabled=true",
                         f"nacos.naming.dns.port={node.dns}", "nacos.istio.mcp.server.enabled=true",
                         f"nacos.istio.mcp.server.port={node.xds}", *settings])
    if AUTH_ON in settings:
        node.token = create_admin(node)
    wait_for(lambda: node.send_form("POST", CONFIGS, dataId="db.yaml", group="G", content=SECRET)[0] == 200,
             "the node accepts a publish")
    return node


def other_ports_that_answer(stranger, node, ip=MACHINE):
    questions = {"gRPC": (node.port + 1000, HTTP2_START, socket.SOCK_STREAM),
                 "cluster": (node.port + 1001, HTTP2_START, socket.SOCK_STREAM),
                 "xDS": (node.xds, HTTP2_START, socket.SOCK_STREAM),
                 "DNS over TCP": (node.dns, dns_wire.framed(DNS_QUERY), socket.SOCK_STREAM),
                 "DNS over UDP": (node.dns, DNS_QUERY, socket.SOCK_DGRAM)}
    return {name for name, (port, data, kind) in questions.items() if stranger.gets_answer(port, data, ip=ip, kind=kind)}


def check_gives_nothing(stranger, node, ip):
    for port in (node.port, node.console):
        for target in ("/", "/nacos/", READ, METRICS, BACKUP, "/nacre/admin/status"):
            check_refused(stranger.send(port, "GET", target, ip=ip), f"the answer to {target}")
        check_refused(stranger.send(port, "GET", READ, {"Host": "localhost", **node.credential()}, ip=ip),
                      "the answer to a caller that claims to be local")
        for content in ("changed", "x" * 500_000):
            check_refused(stranger.send(port, "POST", CONFIGS, FORM, f"dataId=db.yaml&group=G&content={content}", ip=ip),
                          f"the answer to a publish of {len(content)} bytes")
    check_equal(other_ports_that_answer(stranger, node, ip), set(), "the ports that answer")
    check_equal(node.send("GET", READ).status_and_text(), (200, SECRET), "the content")


def check_names(node, caller):
    [problem] = [x for x in node.get("/nacre/admin/status")["problems"] if x["name"] == "remote-refused"]
    check(f"refused {caller} " in problem["what"] and problem["severity"] == "warning", problem)
    check_remedy(problem["remedy"], "the status")
    wait_for(lambda: f"remote-refused {caller}" in node.log_text(), "the log names the caller")


def test_another_host_gets_nothing_on_any_port(world):
    node = start_with_all_ports(world)
    check("remote-refused" not in node.problem_names(), "the status warns before any caller was refused")
    check_gives_nothing(world.stranger, node, MACHINE)
    check_names(node, world.stranger.address)


def test_another_host_gets_nothing_over_ipv6(world):
    world.stranger.add_ipv6()
    node = start_with_all_ports(world)
    check_gives_nothing(world.stranger, node, MACHINE_V6)
    check_names(node, STRANGER_V6)
    for ip in ("::1", MACHINE_V6):
        check_equal(web.send(f"[{ip}]:{node.port}", "GET", READ).status_and_text(), (200, SECRET), f"a read at {ip}")


def test_a_refused_sdk_is_named_too(world):
    node = world.start()
    check(not world.stranger.gets_answer(node.port + 1000, HTTP2_START), "the gRPC port answers")
    check_names(node, world.stranger.address)


def test_services_are_remembered_while_their_providers_may_be_refused(world):
    settings = ["nacre.push.warm-up-ms=5000"]

    def refusing_node():
        """@returns None if the provider came only after the warm-up"""
        node = world.start(AUTH_OFF)
        node.register("orders", "127.0.7.1")
        node.await_remembered("orders")
        node.kill()
        node.start(True, settings)
        check_refused(world.stranger.send(node.port, "GET", READ), "the provider")
        if "warmUp" in node.get("/nacre/admin/status"):
            return node
        node.stop()
        return None

    node = wait_for(refusing_node, "a refusal during the warm-up")
    node.await_warm_up()
    node.stop()
    check(node.remembers("orders"), "the service is forgotten after a refusal")
    node.start(True, settings)
    wait_for(lambda: not node.remembers("orders"), "the service is forgotten without a refusal")


def test_another_host_can_read_the_remedy_over_tls(world):
    node = world.node()
    authority = Authority(node.folder, "company")
    file, key = authority.issue(f"IP:127.0.0.1,IP:{MACHINE}")
    node.certificate = authority.file
    node.start(settings=[f"server.ssl.certificate={file}", f"server.ssl.certificate-private-key={key}"])
    for method, body in (("GET", None), ("POST", "content=" + "x" * 500_000)):
        check_refused(world.stranger.send(node.port, method, READ, FORM, body, certificate=authority.file), method)


def test_an_empty_value_counts_as_none(world):
    with_variable = world.node()
    with_variable.environment = {"NACOS_AUTH_ENABLE": ""}
    with_variable.start()
    for node in (with_variable, world.start("nacos.core.auth.enabled=")):
        check_refused(world.stranger.send(node.port, "GET", READ), "the answer")


def test_its_own_machine_is_served_at_each_address(world):
    node = world.start()
    primary, secondary = "10.232.0.1", "10.232.0.5"
    for ip in (primary, secondary):
        Network.ip("address", "add", f"{ip}/24", "dev", world.stranger.host.device)
    for ip in ("127.0.0.1", "127.0.0.2", MACHINE, secondary):
        node.ip = ip
        check_equal(node.send("GET", READ).status_and_text(), (200, SECRET), f"a read at {ip}")
        sdk = Sdk(node)
        check_equal(sdk.call("ConfigQueryRequest", {"dataId": "db.yaml", "group": "G"})["content"], SECRET, ip)
        sdk.close()
        status, text = node.attempt("backup", f"backup-{ip}", "--server", node.address)
        check_equal(status, 0, f"a backup at {ip}: {text}")
    check_equal(node.problem_names(), [], "the problems")


def test_another_host_is_served_once_the_option_is_set(world):
    for choice in (AUTH_OFF, AUTH_ON):
        node = start_with_all_ports(world, choice, "nacos.naming.dns.bind-address=0.0.0.0")
        headers = {"accessToken": node.token, "Host": "nacre.example.org", "X-Forwarded-For": "10.0.0.7"}
        check_equal(world.stranger.send(node.port, "GET", READ, headers).status_and_text(), (200, SECRET), choice)
        check_equal(world.stranger.send(node.console, "GET", "/nacre/admin/status", headers).status, 200, choice)
        check_equal(other_ports_that_answer(world.stranger, node),
                    {"gRPC", "cluster", "xDS", "DNS over TCP", "DNS over UDP"}, f"the ports that answer with {choice}")
        check_equal(world.stranger.send(node.port, "GET", BACKUP).status, 403, f"a backup with {choice}")
        check("remote-refused" not in node.problem_names(), f"a caller was refused with {choice}")


# --- callers that come through the node's machine ---


def publish_from_page(node, host):
    page = {"Host": f"{host}:{node.port}", "Origin": f"http://{host}:{node.port}", **FORM}
    return node.send("POST", CONFIGS, page, f"dataId=db.yaml&group=G&content={host}")


def test_a_page_of_a_foreign_domain_gets_nothing(world):
    node = world.start("nacre.http.allowed-origins=https://tools.example.org")
    for host in ("pages.example.org", "localhost.example.org", "127.0.0.1.example.org", "a.tools.example.org", "pages."):
        check_refused(publish_from_page(node, host), f"a publish from {host}")
        check_refused(node.send("GET", READ, {"Host": host}), f"a read from {host}")
    check_equal(node.send("GET", READ).status_and_text(), (200, SECRET), "the content")
    check_names(node, "127.0.0.1")
    for host in ("localhost", "shop-register", "nacre.localhost", "tools.example.org", MACHINE, "[::1]"):
        check_equal(publish_from_page(node, host).status_and_text(), (200, "true"), f"a publish from {host}")


def test_the_headers_of_a_proxy_are_refused(world):
    node = world.start()
    for name, value in (("Forwarded", "for=10.0.0.7"), ("X-Forwarded-For", "127.0.0.1"), ("X-Real-IP", "10.0.0.7"),
                        ("X-Forwarded-Host", "localhost"), ("x-forwarded-proto", "https")):
        check_refused(node.send("GET", READ, {name: value}), f"the answer with {name}")
