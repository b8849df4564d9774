"""The AI registry of a node, over HTTP and gRPC."""

import asyncio
import json

from tests.harness import grpc_wire
from tests.harness.checks import check_equal
from tests.harness.processes import PROCESSES

MCP, A2A = "/nacos/v3/admin/ai/mcp", "/nacos/v3/admin/ai/a2a"


def play(run, case):
    first_log = len(run.logs)
    try:
        case(run)
        run.close_logs(run.logs[first_log:])
    finally:
        PROCESSES.kill_all()


def started(run, *settings):
    node = run.node()
    node.start(settings=settings)
    return node


def direct(port, address="127.0.0.7"):
    return {"type": "DIRECT", "data": {"address": address, "port": str(port)}}


def ref(service, kind="REF"):
    return {"type": kind, "data": {"groupName": "G", "serviceName": service}}


def card(name, version, **more):
    return {"name": name, "version": version, "protocolVersion": "0.3.0", "preferredTransport": "JSONRPC",
            "url": "http://127.0.0.7/own", **more}


def as_text(x):
    return x if isinstance(x, str) else json.dumps(x)


def store_server(node, method, name, version="1", endpoint=None, tools=None, form=(), **more):
    """@returns status and text"""
    fields = {"serverSpecification": {"name": name, "protocol": "mcp-sse", "version": version, **more},
              "endpointSpecification": endpoint, "toolSpecification": tools, **dict(form)}
    return node.send_form(method, MCP, **{key: as_text(x) for key, x in fields.items() if x})


def store_agent(node, method, content, **form):
    return node.send_form(method, A2A, agentCard=as_text(content), **form)


def data_of(answer):
    status, text = answer
    check_equal(status, 200, text[:300])
    return json.loads(text)["data"]


def server(node, name, **query):
    return node.get(MCP, mcpName=name, **query)["data"]


def agent(node, name, **query):
    return node.get(A2A, agentName=name, **query)["data"]


def listed(node, path):
    return node.get(f"{path}/list", search="blur", pageSize=500)["data"]["pageItems"]


def ports(details, side="backendEndpoints"):
    return [x["port"] for x in details[side]]


def register(node, service, port, group="G"):
    """An instance that stays without heartbeats."""
    terms = '{"preserved.heart.beat.timeout":"900000","preserved.ip.delete.timeout":"900000"}'
    node.register(service, "127.0.0.8", port, groupName=group, metadata=terms)


def leftovers(node):
    """The numbers of services, instances and configurations."""
    status = node.get("/nacre/admin/status")
    return status["services"], status["instances"], node.get("/nacre/admin/configs/list")["total"]


def as_sdk(node, *requests, then=lambda: None, **client):
    """Sends requests, each a type and a body, and calls `then` while it is connected. @returns all results"""

    async def run():
        sdk = await grpc_wire.connect_sdk(node.port + 1000, **client)
        answers = []
        for kind, body in requests:
            while (answer := (await sdk.call(kind, body))[1])["errorCode"] == 301:
                await asyncio.sleep(0.01)  # the setup of the connection is under way
            answers.append(answer)
        answers.append(then())
        sdk.close()
        return answers

    return asyncio.run(run())
