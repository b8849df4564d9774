"""The bridge of docs/migration.md, with a real Nacos."""

import contextlib
import secrets

from tests.harness.checks import TIMEOUT_S, check, eventually
from tests.harness.nodes import CONFIGS, INSTANCE
from tests.harness.peers import nacos
from tests.system.peers.steps import command, content_of, ports_of, publish, register

PORT_IN_NACOS, PORT_IN_NACRE = 8001, 8002


def test_a_bridge_copies_from_and_to_nacos_alone(run):
    check_copies(run, nacos.start(run))


def test_a_bridge_copies_from_and_to_a_nacos_cluster(run):
    check_copies(run, nacos.start_cluster(run)[0])


def check_copies(run, old):
    node = run.node()
    node.start()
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
