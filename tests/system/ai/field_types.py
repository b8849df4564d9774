"""SDKs read answers into typed objects, so each field has the type that Nacos declares."""

import re

from tests.harness.checks import check, check_equal
from tests.harness.nodes import CONFIGS
from tests.system.ai import resources
from tests.system.ai.registry import (
    A2A,
    MCP,
    agent,
    as_sdk,
    card,
    data_of,
    listed,
    server,
    started,
    store_agent,
    store_server,
)
from tests.system.ai.resources import PROMPT, change, configs, edit_stored

SCHEMA = {"type": "object", "properties": {"days": {"description": 7, "default": 1.5}}}


def variables_of(node):
    """As clients get them over HTTP and gRPC."""
    [answer, _] = as_sdk(node, ("QueryPromptRequest", {"promptKey": "list"}))
    found = node.get(f"{resources.CLIENT}/prompt", promptKey="list")["data"]["variables"]
    check_equal(answer["promptInfo"]["variables"], found, "the variables over gRPC")
    return found


def cards_of(node):
    [answer, _] = as_sdk(node, ("QueryAgentCardRequest", {"agentName": "travel"}))
    return agent(node, "travel"), answer["agentCardDetailInfo"], listed(node, A2A)[0]


def servers_of(node):
    [answer, _] = as_sdk(node, ("QueryMcpServerRequest", {"mcpName": "weather"}))
    return server(node, "weather"), answer["mcpServerDetailInfo"]


def test_numbers_and_booleans_become_strings(run):
    node = started(run)
    resources.release_prompt(node, "list", "1.0.0", "{{n}}", variables='[{"name":"n","defaultValue":3,"description":true}]')
    wanted = [{"name": "n", "defaultValue": "3", "description": "true"}]
    check_equal(variables_of(node), wanted, "the variables")
    check_equal(node.get(CONFIGS, dataId="list.json", group="nacos-ai-prompt")["variables"], wanted, "for listeners")

    data_of(store_agent(node, "POST", card("travel", 1.0, skills=[{"id": 1, "tags": [2]}])))
    for x in cards_of(node):
        check_equal([x["version"], x["skills"][0]["id"], x["skills"][0]["tags"]], ["1.0", "1", ["2"]], "the card")

    data_of(store_server(node, "POST", "weather", protocol="stdio", description=5, repository={"id": 6},
                         packages=[{"version": 1.5}], localServerConfig={"port": 80},
                         tools={"tools": [{"name": 7, "inputSchema": SCHEMA}]}))
    for x in servers_of(node):
        [tool] = x["toolSpec"]["tools"]
        check_equal([x["description"], x["repository"]["id"], x["packages"][0]["version"], tool["name"]],
                    ["5", "6", "1.5", "7"], "the server")
        check_equal([x["localServerConfig"], tool["inputSchema"]], [{"port": 80}, SCHEMA], "what has no declared type")


def test_declared_fields_that_are_null_are_omitted(run):
    node = started(run)
    tool = {"name": "a", "inputSchema": {"type": "object", "default": None, "properties": {"days": {"const": None}}}}
    files = [{"uri": "file:///a", "annotations": None}]
    data_of(store_server(node, "POST", "weather", protocol="stdio",
                         tools={"tools": [tool], "toolsMeta": None, "securitySchemes": None},
                         form={"resourceSpecification": {"resources": files, "resourceTemplates": None}}))
    for x in servers_of(node):
        check_equal([x["toolSpec"], x["resourceSpec"]], [{"tools": [tool]}, {"resources": files}], "the parts")


def test_resources_that_are_not_lists_are_refused(run):
    node = started(run)
    for field, value in {"resources": {"uri": "file:///a"}, "resourceTemplates": "text"}.items():
        status, text = store_server(node, "POST", "weather", protocol="stdio",
                                    form={"resourceSpecification": {field: value}})
        check(status == 400 and f"`resourceSpecification.{field}` must be" in text, f"{field}: {status} {text}")
    check_equal(configs(node), {}, "what is stored")


def test_other_shapes_are_refused(run):
    node = started(run)
    for field, (status, text) in {
        "variables[].defaultValue": change(node, "POST", PROMPT, "", "list", version="1.0.0", template="{{n}}",
                                           variables='[{"name":"n","defaultValue":[1]}]'),
        "agentCard.skills[].examples": store_agent(node, "POST", card("travel", "1", skills=[{"examples": "one"}])),
        "serverSpecification.repository": store_server(node, "POST", "weather", protocol="stdio", repository="a-url"),
    }.items():
        check(status == 400 and f"`{field}` must be" in text, f"{field}: {status} {text}")
    check_equal(configs(node), {}, "what is stored")


def test_records_with_wrong_types_are_converted_for_readers(run):
    """Earlier releases have stored them as it got them."""
    node = started(run)
    resources.release_prompt(node, "list", "1.0.0", "{{n}}", variables='[{"name":"n","defaultValue":"NUMBER"}]')
    data_of(store_agent(node, "POST", card("travel", "1", skills=[{"id": "NUMBER", "examples": ["SHAPE"]}])))
    data_of(store_server(node, "POST", "weather", protocol="stdio", description="NUMBER", repository={"url": "SHAPE"},
                         tools={"tools": [{"name": "a", "description": "NUMBER"}]}))
    for group, data_id in configs(node):
        stored = node.request("GET", CONFIGS, dataId=data_id, group=group)[1]
        for old, new in (('"NUMBER"', "3"), (r'\["SHAPE"]|{"url":"SHAPE"}', '"text"'), (r',"md5":"\w*"', "")):
            if re.search(old, stored):
                edit_stored(node, group, data_id, old, new)

    check_equal(variables_of(node), [{"name": "n", "defaultValue": "3"}], "the variables")
    for x in cards_of(node):
        check_equal([x["skills"][0]["id"], x["skills"][0].get("examples")], ["3", None], "the card")
    for x in (*servers_of(node), listed(node, MCP)[0]):
        check_equal([x["description"], x.get("repository")], ["3", None], "the server")
    check_equal([x["toolSpec"]["tools"][0]["description"] for x in servers_of(node)], ["3", "3"], "the tool")
