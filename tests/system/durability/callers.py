"""All ways in which callers get the content of a configuration."""

import asyncio

from tests.harness.checks import check_equal
from tests.harness.grpc_wire import CallFailed, connect_sdk
from tests.harness.nodes import CONFIGS
from tests.system.durability.site import GROUP, REFUSALS

MCP = "/nacos/v3/admin/ai/mcp"
MCP_NAME, MCP_DESCRIPTION = "weather", "Forecasts"
SUCCESS, NOT_FOUND = 200, 300  # of gRPC


def add_mcp_server(node):
    """The AI registry keeps its objects as configurations."""
    server = f'{{"name":"{MCP_NAME}","protocol":"stdio","description":"{MCP_DESCRIPTION}","version":"1.0.0"}}'
    status, text = node.send_form("POST", MCP, mcpName=MCP_NAME, serverSpecification=server)
    check_equal(status, 200, f"new MCP server: {text}")


def wrong_answers(node, calls, wanted):
    answers = {name: node.request("GET", path, **parameters) for name, (path, parameters) in calls.items()}
    return [f"{name}: {status} {text[:200]!r}" for name, (status, text) in answers.items()
            if status not in REFUSALS and (status != 200 or wanted not in text)]


def wrong_answers_about_mcp(node):
    calls = {
        "MCP server": (MCP, {"mcpName": MCP_NAME}),
        "MCP list": (f"{MCP}/list", {"pageNo": 1, "pageSize": 10}),
    }
    return wrong_answers(node, calls, MCP_DESCRIPTION)


async def query_as_sdk(node, name):
    """None if the node refuses SDKs."""
    try:
        sdk = await connect_sdk(node.port + 1000, host=node.host.address)
        try:
            kind, answer = await sdk.call("ConfigQueryRequest", {"dataId": name, "group": GROUP, "tenant": ""})
            return None if kind == "ErrorResponse" else answer
        finally:
            sdk.close()
    except (ConnectionError, CallFailed):
        return None


def wrong_answers_about(node, name, content):
    """The calls that neither return this content nor fail with an error that callers retry."""
    v1, v3 = {"dataId": name, "group": GROUP}, {"dataId": name, "groupName": GROUP}
    page = {"pageNo": 1, "pageSize": 10}
    wrong = wrong_answers(node, {
        "query": (CONFIGS, v1),
        "show=all": (CONFIGS, {**v1, "show": "all"}),
        "search": (CONFIGS, {**v1, **page, "search": "accurate"}),
        "admin API": ("/nacos/v3/admin/cs/config", v3),
        "console API": ("/nacos/v3/console/cs/config", v3),
        "export": (CONFIGS, {**v1, "exportV2": "true", "ids": ""}),
        "export by content": (CONFIGS, {**v1, "exportV2": "true", "ids": "", "config_detail": f"*{name}*"}),
    }, content)
    status, text = node.command("configs", "get", name, "--server", node.address)
    if status in (0, 3) and text != content:
        wrong.append(f"nacre configs get: {status} {text[:200]!r}")
    answer = asyncio.run(query_as_sdk(node, name)) or {}
    if answer.get("errorCode") == NOT_FOUND or (answer.get("resultCode") == SUCCESS and answer["content"] != content):
        wrong.append(f"gRPC: {str(answer)[:200]}")
    return wrong
