"""What belongs to a version of an MCP server or an agent."""

import json

from tests.harness.checks import check, check_equal, wait_for
from tests.harness.nodes import CONFIGS
from tests.system.ai.registry import (A2A, MCP, agent, as_sdk, card, data_of, leftovers, listed, server, started,
                                      store_agent, store_server)


def test_tools_that_a_release_leaves_out_are_removed(run):
    node = started(run)
    server_id = data_of(store_server(node, "POST", "a", tools={"tools": [], "toolsMeta": {"t": {"templates": {}}}}))
    stored = node.get(CONFIGS, group="mcp-tools", dataId=f"{server_id}-1-mcp-tools.json")
    check_equal(stored["toolsMeta"]["t"]["enabled"], True, "the default that gateways need")
    data_of(store_server(node, "PUT", "a"))
    check_equal([server(node, "a")["toolSpec"], leftovers(node)[2]], [None, 2], "tools and configurations")


def test_lists_describe_the_latest_version(run):
    node = started(run)
    data_of(store_server(node, "POST", "a", description="live", frontProtocol="mcp-sse"))
    data_of(store_server(node, "PUT", "a", "2", form={"latest": "false"}, description="next", protocol="stdio",
                         enabled=False))
    data_of(store_agent(node, "POST", card("a", "1", description="live")))
    data_of(store_agent(node, "PUT", card("a", "2", description="next")))

    def shown(path, *fields):
        return [listed(node, path)[0].get(x) for x in ("description", "version", *fields)]

    check_equal(shown(MCP, "enabled", "frontProtocol", "namespaceId"), ["live", "1", True, "mcp-sse", "public"], "MCP")
    check_equal(listed(node, MCP)[0]["versionDetail"]["version"], "1", "versionDetail")
    check_equal(shown(A2A, "protocolVersion"), ["live", "1", "0.3.0"], "the agent")
    data_of(node.request("DELETE", MCP, mcpName="a", version="1"))
    data_of(node.request("DELETE", A2A, agentName="a", version="1"))
    check_equal([shown(MCP, "enabled"), shown(A2A)], [["next", "2", False], ["next", "2"]], "after a removal")


def test_a_release_by_an_sdk_becomes_the_latest_unless_it_declines(run):
    node = started(run)
    java, python = "Nacos-Java-Client:v3.1.1", "Nacos-Python-Client:v3.2.0"
    for sdk, detail, wanted in ((java, {"version": "1"}, "1"), (java, {"version": "2"}, "2"),
                                (java, {"version": "3", "is_latest": False}, "2"),
                                (python, {"version": "4", "is_latest": False}, "4")):  # its default
        specification = {"name": "a", "protocol": "mcp-sse", "versionDetail": detail}
        as_sdk(node, ("ReleaseMcpServerRequest", {"serverSpecification": specification}), version=sdk)
        check_equal(server(node, "a")["version"], wanted, f"the latest version after {detail} of {sdk}")


def test_the_highest_version_becomes_the_latest(run):
    node = started(run)
    for name, (lower, higher) in enumerate((("2.0.0-rc1", "2.0.0"), ("v9.0", "v10.0"), ("1-rc.2", "1-rc.10"))):
        for method, version in (("POST", higher), ("PUT", lower), ("PUT", "30.0.0")):
            data_of(store_server(node, method, str(name), version))
        data_of(node.request("DELETE", MCP, mcpName=name, version="30.0.0"))
        check_equal(server(node, name)["version"], higher, "the latest version")


def test_the_namespace_null_is_the_public_one(run):
    node = started(run)
    data_of(store_server(node, "POST", "a", form={"namespaceId": "null"}))
    answer, _ = as_sdk(node, ("QueryMcpServerRequest", {"namespaceId": "null", "mcpName": "a"}))
    check_equal([server(node, "a")["namespaceId"], answer["mcpServerDetailInfo"]["namespaceId"]], ["public"] * 2, "it")


def test_stored_json_keeps_its_numbers(run):
    node = started(run)
    numbers = "[1234567890123456789,9007199254740991,9223372036854775807,100000000000000000000,1.10,1e400]"
    data_of(store_server(node, "POST", "a", tools=f'{{"tools":[{{"inputSchema":{{"enum":{numbers}}}}}]}}'))
    data_of(store_agent(node, "POST", json.dumps(card("a", "1", limits="NUMBERS")).replace('"NUMBERS"', numbers)))
    for path, query in ((MCP, {"mcpName": "a"}), (A2A, {"agentName": "a"})):
        check(numbers in node.request("GET", path, **query)[1], f"{path} has changed a number")
    tools = {"tools": [{"inputSchema": {"enum": [1234567890123456789, 10**20]}}]}
    release = {"serverSpecification": {"name": "b", "protocol": "stdio", "version": "1"}, "toolSpecification": tools}
    _, answer, _ = as_sdk(node, ("ReleaseMcpServerRequest", release), ("QueryMcpServerRequest", {"mcpName": "b"}))
    check_equal(json.dumps(answer["mcpServerDetailInfo"]["toolSpec"]), json.dumps(tools), "the tools over gRPC")
    node.request("POST", "/nacos/v1/ns/instance", serviceName="s", ip="127.0.0.8", port=1, metadata='{"v":1.10}')
    [host] = node.get("/nacos/v1/ns/instance/list", serviceName="s")["hosts"]
    check_equal(host["metadata"], {"v": "1.10"}, "metadata")


def test_a_release_can_have_several_long_parts(run):
    node = started(run)
    tools, resources = ({"description": x * 6_000_000} for x in "tr")
    data_of(store_server(node, "POST", "a", tools=tools, form={"resourceSpecification": resources}))
    node.stop()
    node.start(same_data=True)
    details = server(node, "a")
    check([details["toolSpec"], details["resourceSpec"]] == [tools, resources], "the parts have changed")


def test_cards_keep_all_their_interfaces(run):
    node = started(run)
    second = {"url": "http://127.0.0.7/own", "transport": "GRPC"}
    data_of(store_agent(node, "POST", card("a", "1", additionalInterfaces=[second], description=None,
                                           supportsAuthenticatedExtendedCard=True)))
    check_equal(node.request("GET", A2A, agentName="a")[1].count('"description"'), 1, "keys for the description")
    shown = agent(node, "a")
    check_equal([x["transport"] for x in shown["supportedInterfaces"]], ["JSONRPC", "GRPC"], "the transports")
    check_equal(shown["capabilities"], {"extendedAgentCard": True}, "the capabilities")
    check_equal(store_agent(node, "POST", {"name": "b", "version": "1", "supportedInterfaces": [{}]})[0], 400, "status")


def test_names_are_stored_as_in_nacos(run):
    node = started(run)
    for name, data_id in (("a—b", "____:a_8212b"), ("助手（新）", "____:助手_65288新_65289"),
                          ("助手", "助手")):
        data_of(store_agent(node, "POST", card(name, "1")))
        check_equal(agent(node, name)["name"], name, "the name")
        found = node.get("/nacre/admin/configs/list", text=f"agent@@{data_id}")["configs"]
        check(data_id in [x["dataId"] for x in found], f"the dataId of {name}")
    name = "io.example/" + "n" * 189
    data_of(store_server(node, "POST", name))
    check_equal(server(node, name)["name"], name, "the longest name of server.json")


def test_too_deep_json_is_refused_with_the_reason(run):
    tools = json.loads('{"a":' * 70 + "1" + "}" * 70)
    answer, _ = as_sdk(started(run), ("ReleaseMcpServerRequest", {"toolSpecification": tools}))
    check("too many levels" in answer["message"], answer)


def test_fields_that_sdks_could_not_read_are_refused(run):
    node = started(run)
    for status, text in (store_server(node, "POST", "a", tools={"tools": [{"name": "t", "inputSchema": "{}"}]}),
                         store_server(node, "POST", "a", description={"en": "x"}),
                         store_server(node, "POST", "a "),
                         store_agent(node, "POST", card("a", "1", skills=["translate"]))):
        check_equal(status, 400, text)


def test_an_agent_does_not_replace_an_ordinary_configuration(run):
    node = started(run)
    key = {"dataId": "c.json", "group": "agent"}
    check_equal(node.request("POST", CONFIGS, content='{"a":1}', **key)[0], 200, "a publish")
    check_equal(store_agent(node, "POST", card("c.json", "1"))[0], 409, "an agent with its name")
    node.request("DELETE", A2A, agentName="c.json")
    check_equal(node.get(CONFIGS, **key), {"a": 1}, "the configuration")


def test_the_audit_log_names_releases(run):
    node = started(run)
    data_of(store_server(node, "POST", "weather", "1.2", description="secret"))
    wait_for(lambda: "weather 1.2" in node.request("GET", "/nacre/admin/audit")[1], "the entry")
    check("secret" not in node.request("GET", "/nacre/admin/audit")[1], "the log has more than the name")


def test_a_server_with_many_long_versions_can_be_renamed(run):
    node = started(run)
    text = "d" * 265_000
    server_id = data_of(store_server(node, "POST", "a", "0", description=text))
    for version in range(1, 16):
        data_of(store_server(node, "PUT", "a", str(version), description=text))
    tools = {"tools": [{"name": "t", "description": "t" * 5_000_000}]}
    data_of(store_server(node, "PUT", "b", "15", tools=tools, description=text, id=server_id))
    check(all(server(node, "b", version=x)["description"] == text for x in (0, 14, 15)), "the descriptions")
    check(server(node, "b")["toolSpec"]["tools"] == tools["tools"], "the tools")


def test_the_removal_of_a_server_or_an_agent_with_a_long_name_can_be_undone(run):
    node = started(run)
    name = "n" * 250
    data_of(store_server(node, "POST", name, tools={"tools": []}, form={"resourceSpecification": "{}"}))
    data_of(store_agent(node, "POST", card(name, "1")))
    parts = node.get("/nacos/v3/admin/cs/config/list")["data"]["pageItems"]
    data_of(node.request("DELETE", MCP, mcpName=name))
    data_of(node.request("DELETE", A2A, agentName=name))
    for part in parts:
        key = {"dataId": part["dataId"], "group": part["groupName"]}
        changes = wait_for(lambda x=key: (found := node.get("/nacos/v2/cs/history/list", **x)["data"]["pageItems"])[1:]
                           and found, "the history has the removal")
        status, text = node.request("POST", "/nacre/admin/configs/rollback", nid=changes[0]["id"], **key)
        check_equal(status, 200, text)
    check_equal([len(parts), server(node, name)["name"], agent(node, name)["name"]], [6, name, name], "what is back")
