"""MCP servers and agents from Nacos, whose archives and data folders have no tags."""

import json

from tests.harness.checks import check_equal
from tests.harness.nodes import AUTH_ON
from tests.system.ai.registry import A2A, MCP, agent, as_sdk, listed, ports, register, server, started
from tests.system.imports.sql_files import has, nacre, write

ID = "143c91b4-dea6-40ce-962c-cf15d4a5cc29"
BASIC = {"id": ID, "name": "weather", "protocol": "mcp-streamable", "description": "Forecasts", "enabled": True,
         "status": "active", "capabilities": []}
CARD = {"protocolVersion": "0.3.0", "name": "travel agent", "version": "1.0.0", "registrationType": "URL"}


def stored_version(version):
    ref = {"namespaceId": "public", "groupName": "G", "serviceName": f"weather-{version}"}
    return {**BASIC, "versionDetail": {"version": version}, "remoteServerConfig": {"serviceRef": ref, "exportPath": "/mcp"}}


# As Nacos 3.1.0 stores them. It has not published 1.1.0, but answers queries with it.
CONFIGS_OF_NACOS = {
    f"mcp-server-versions/{ID}-mcp-versions.json": {
        **BASIC, "latestPublishedVersion": "1.0.0",
        "versionDetails": [{"version": "1.0.0", "release_date": "2026-01-04T11:39:53Z"}, {"version": "1.1.0"}]},
    **{f"mcp-server/{ID}-{x}-mcp-server.json": stored_version(x) for x in ("1.0.0", "1.1.0")},
    "agent/____:travel_032agent": {**CARD, "latestPublishedVersion": "1.0.0", "versionDetails": [{"version": "1.0.0"}]},
    "agent-version/____:travel_032agent-1.0.0": {**CARD, "url": "http://127.0.0.7/a", "preferredTransport": "JSONRPC"},
}


def write_volume(folder):
    return write(folder, {f"tenant-config-data/public/{path}": json.dumps(x) for path, x in CONFIGS_OF_NACOS.items()})


def release(version):
    specification = {"name": "weather", "protocol": "mcp-streamable", "versionDetail": {"version": version}}
    return "ReleaseMcpServerRequest", {"serverSpecification": specification}


def found(node, path, **query):
    return [x["name"] for x in node.get(f"{path}/list", **query)["data"]["pageItems"]]


def test_servers_and_agents_of_a_kept_volume_are_found_by_name(run):
    node = run.node()
    write_volume(node.folder / "node-data-1")
    node.start()
    node.stop()
    node.start(True)  # no content is in memory now
    register(node, "weather-1.1.0", 8001)
    [answer, _] = as_sdk(node, ("QueryMcpServerRequest", {"mcpName": "weather"}))
    for details in (answer["mcpServerDetailInfo"], server(node, "weather")):
        check_equal([details["id"], details["version"], ports(details)], [ID, "1.1.0", [8001]], "the server")
    check_equal(agent(node, "travel agent")["version"], "1.0.0", "the agent")
    check_equal([found(node, MCP, mcpName="weather", search="accurate"), found(node, MCP, mcpName="eat", search="blur"),
                 found(node, A2A, agentName="travel", search="blur"), found(node, MCP, mcpName="x", search="blur")],
                [["weather"], ["weather"], ["travel agent"], []], "the searches")
    check_equal(listed(node, MCP)[0]["version"], "1.1.0", "the version in the list")
    as_sdk(node, release("1.2.0"))
    check_equal([(x["id"], x["version"], len(x["versionDetails"])) for x in listed(node, MCP)], [(ID, "1.2.0", 3)],
                "the servers after a release")


def test_a_second_server_with_the_name_of_an_imported_one_stays_in_use(run):
    node = started(run)
    [created, _] = as_sdk(node, release("2.0.0"))
    has(nacre(node, "import", write_volume(node.folder / "volume"), "--yes"), "DIRECT addresses")
    check_equal(server(node, "weather")["id"], created["mcpId"], "the server with this name")
    check_equal(node.request("DELETE", MCP, mcpId=created["mcpId"])[0], 200, "the removal")
    check_equal(server(node, "weather")["id"], ID, "the server afterwards")


def test_the_permission_for_an_imported_server_also_applies_to_its_id(run):
    node = run.node()
    write_volume(node.folder / "node-data-1")
    node.start(settings=[AUTH_ON])
    node.set_password("nacos", "first")
    for user, wanted in (("weather", 200), ("other", 403)):
        nacre(node, "users", "add", user, stdin=b"second\n")
        nacre(node, "users", "allow", user, f"public:*:ai/{user}", "r")
        node.token = node.log_in(user, "second")
        check_equal(node.request("GET", MCP, mcpId=ID)[0], wanted, f"the status for {user}")
