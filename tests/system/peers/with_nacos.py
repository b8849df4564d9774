"""The bridge of docs/migration/bridge.md, with a real Nacos."""

import contextlib
import secrets

from tests.harness.checks import TIMEOUT_S, check, check_equal, eventually
from tests.harness.nodes import AUTH_ON, CONFIGS, INSTANCE
from tests.harness.peers import nacos
from tests.harness.peers.nacos_api import NacosApi
from tests.system.peers.steps import attempt, command, content_of, ports_of, publish, register

PORT_IN_NACOS, PORT_IN_NACRE = 8001, 8002


def test_a_bridge_copies_from_and_to_nacos_alone(run):
    check_copies(run, nacos.start(run))


def test_a_bridge_copies_from_and_to_a_nacos_cluster(run):
    check_copies(run, nacos.start_cluster(run)[0])


def test_a_nacos_with_open_clients_and_a_closed_admin_api_moves_to_a_node_with_the_same_switches(run):
    old = nacos.start(run, auth=True, properties={"nacos.core.auth.enabled": "false"})
    switches = ("nacos.core.auth.admin.enabled", "nacos.core.auth.console.enabled")
    check_refused(run, old, " and ".join(switches))
    check_copies(run, old, [f"{x}=true" for x in switches])


def test_a_nacos_with_logins_gets_no_bridge_from_an_open_node(run):
    check_refused(run, nacos.start(run, auth=True), AUTH_ON)


def check_refused(run, old, remedy):
    node = run.node()
    node.start()
    for name, wanted in (("check", 10), ("add", 1)):
        status, output = attempt(node, "bridge", name, old.url, "--user", old.user, typed=old.password)
        check(status == wanted and "Nacos needs a login" in output and remedy in output, f"status {status}: {output}")
    check_equal(node.get("/nacre/admin/bridges")["bridges"], [], "the bridges")


def check_copies(run, old, switches=()):
    is_closed = NacosApi(old.address, None, None).request("GET", f"{INSTANCE}/list", serviceName="any")[0] == 403
    node = run.node()
    node.start(settings=[AUTH_ON] if is_closed else switches)
    if is_closed or switches:
        node.set_password("nacos", password := secrets.token_hex(16))
        node.token = node.await_login("nacos", password)
    service = f"nacre-test-{secrets.token_hex(8)}"
    contents = {f"{service}-of-nacos.yaml": "name: 订单\r\n", f"{service}-of-nacre.yaml": "name: 库存\n"}
    of_nacos, of_nacre = contents
    with contextlib.ExitStack() as cleanup:
        cleanup.callback(remove, old, service, contents)
        register(old, service, PORT_IN_NACOS)
        publish(old, of_nacos, contents[of_nacos])
        register(node, service, PORT_IN_NACRE)
        publish(node, of_nacre, contents[of_nacre])
        await_all(old.members, service, [PORT_IN_NACOS], {of_nacos: contents[of_nacos]})

        login = ["--user", old.user] if old.password else []
        output = command(node, "bridge", "add", old.urls, *login, typed=f"{old.password or ''}\n")
        cleanup.callback(command, node, "bridge", "remove", "--yes")
        check("is running" in output, output)
        await_all([node, *old.members], service, [PORT_IN_NACOS, PORT_IN_NACRE], contents)
        check_equal(node.problem_names(), [], "the problems of nacre")
        if is_closed:
            stranger = NacosApi(node.address, None, None)
            for method in ("GET", "POST"):
                answer = stranger.request(method, CONFIGS, dataId=of_nacos, group="DEFAULT_GROUP", content="x")
                check_equal(answer[0], 403, f"a stranger's {method}")


def await_all(servers, service, ports, contents):
    for server in servers:
        eventually(lambda: ports_of(server, service) == ports, TIMEOUT_S, f"{server.address} lists {ports}")
        for data_id, content in contents.items():
            eventually(lambda: content_of(server, data_id) == content, TIMEOUT_S, f"{server.address} has {data_id}")


def remove(old, service, data_ids):
    """Nacos removes the empty service by itself."""
    old.request("DELETE", INSTANCE, serviceName=service, ip="127.0.0.1", port=PORT_IN_NACOS)
    for data_id in data_ids:
        old.request("DELETE", CONFIGS, dataId=data_id, group="DEFAULT_GROUP")
