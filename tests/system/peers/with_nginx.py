"""A cluster behind nginx, whose clients know only the address of the proxy."""

import asyncio
import json
import re

from tests.harness import grpc_wire
from tests.harness.checks import TIMEOUT_S, check, check_equal, eventually
from tests.harness.nodes import AUTH_OFF, start_all
from tests.harness.peers import nginx
from tests.harness.program import ROOT
from tests.harness.sample.site import Site
from tests.system.console.visit import browse
from tests.system.peers.steps import content_of, ports_of, publish, register

SERVICE = "shop"


def test_http_and_grpc_clients_work_through_nginx(run):
    nodes = run.cluster()
    start_all(nodes, settings=[AUTH_OFF])
    proxy = nginx.start(run, nodes)

    publish(proxy, "app.yaml", "name: 订单")
    for node in nodes:
        eventually(lambda: content_of(node, "app.yaml") == "name: 订单", TIMEOUT_S, f"{node.address} has the content")
    for _ in nodes:
        check_equal(content_of(proxy, "app.yaml"), "name: 订单", "the content through the proxy")
    asyncio.run(check_instances(proxy, nodes))


def test_the_console_works_behind_nginx_as_in_its_guide(run):
    site = Site([run.node()], True)
    site.start()
    guide = (ROOT / "docs/operations/proxies.md").read_text(encoding="utf-8")
    example = re.search(r"^location /registry/ \{.*?^\}", guide, re.S | re.M)[0]
    example = example.replace("10.0.0.1:8848", site.nodes[0].address)
    without_host = re.sub(r".*proxy_set_header Host.*", "", example).replace("/registry/", "/plain/")
    proxy = nginx.start(run, site.nodes, f"{example}\n{without_host}")
    # Use a host name: browsers consider 127.0.0.1 secure and send an extra header, which would hide a wrong Host.
    url = f"http://console.test:{proxy.port}"
    check(browse(run, site, ["proxy"], documented=f"{url}/registry/", withoutHost=f"{url}/plain/"),
          "tests in the browser")


async def check_instances(proxy, nodes):
    """One gRPC client at each node, and an HTTP client. All of them see each other."""
    ports = [8000 + x for x in range(len(nodes) + 1)]
    pushed = [asyncio.Queue() for _ in nodes]
    clients = [await connect(proxy, queue) for queue in pushed]
    for client, port in zip(clients, ports):
        for kind, body in (("SubscribeServiceRequest", grpc_wire.subscription(SERVICE)),
                           ("InstanceRequest", grpc_wire.registration(SERVICE, "127.0.0.1", port))):
            _, answer = await client.call(kind, body)
            check_equal(answer["resultCode"], 200, f"{kind}: {json.dumps(answer)}")
    register(proxy, SERVICE, ports[-1])
    for queue in pushed:
        await asyncio.wait_for(await_push(queue, ports), TIMEOUT_S)
    for node in nodes:
        check_equal(len(node.get("/nacre/admin/connections")["connections"]), 1, f"gRPC clients of {node.address}")
        check_equal(ports_of(proxy, SERVICE), ports, "the list through the proxy")

    # The proxy has to pass on the end of a connection, or its instance would stay.
    clients[0].close()
    for queue in pushed[1:]:
        await asyncio.wait_for(await_push(queue, ports[1:]), TIMEOUT_S)


async def connect(proxy, pushed):
    def on_request(kind, body):
        if kind == "NotifySubscriberRequest":
            pushed.put_nowait(sorted(x["port"] for x in body["serviceInfo"]["hosts"]))

    return await grpc_wire.connect_sdk(proxy.grpc_port, on_request=on_request)


async def await_push(pushed, ports):
    while await pushed.get() != ports:
        pass
