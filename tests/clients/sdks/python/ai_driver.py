"""Publishes and finds MCP servers and agents, and loads prompts and skills, with the Python SDK.

usage: ai_driver.py ADDRESSES FOLDER

Ends with exit status 1 if an answer is wrong. See ai_test.py."""

import asyncio
import io
import os
import sys
import zipfile

from a2a.types import AgentCapabilities, AgentCard, AgentSkill
from ai_steps import ask, check, eventually
from v2.nacos import ClientConfigBuilder, NacosException
from v2.nacos.ai.model.ai_param import (
    DeregisterAgentEndpointParam, DownloadSkillParam, GetAgentCardParam, GetMcpServerParam, GetPromptParam,
    RegisterAgentEndpointParam, RegisterMcpServerEndpointParam, ReleaseAgentCardParam, ReleaseMcpServerParam,
    SubscribeAgentCardParam, SubscribeMcpServerParam, SubscribePromptParam,
)
from v2.nacos.ai.model.mcp.mcp import (
    McpEndpointSpec, McpServerBasicInfo, McpServerRemoteServiceConfig, McpTool, McpToolSpecification,
)
from v2.nacos.ai.model.mcp.registry import ServerVersionDetail
from v2.nacos.ai.nacos_ai_service import NacosAIService


async def error_of(call):
    """The code of the error that a call ends with. 0 if it succeeds."""
    try:
        await call
    except NacosException as error:
        return error.error_code
    return 0


def server(version, protocol="mcp-streamable"):
    return McpServerBasicInfo(
        name="weather-tools", protocol=protocol, frontProtocol=protocol, description="Forecasts",
        versionDetail=ServerVersionDetail(version=version),
        remoteServerConfig=McpServerRemoteServiceConfig(exportPath="/mcp"),
    )


def tools(*names):
    schema = {"type": "object", "properties": {"city": {"type": "string"}}}
    return McpToolSpecification(tools=[McpTool(name=x, description=x, inputSchema=schema) for x in names])


async def use_mcp(service):
    await service.release_mcp_server(
        ReleaseMcpServerParam(server_spec=server("1.0.0"), tool_spec=tools("forecast")))
    found = await service.get_mcp_server(GetMcpServerParam(mcp_name="weather-tools"))
    check((found.versionDetail.version, found.description), ("1.0.0", "Forecasts"), "the server is found")
    check([x.name for x in found.toolSpec.tools], ["forecast"], "with its tools")
    changes = []

    async def on_change(_id, _namespace, _name, detail):
        changes.append(detail.versionDetail.version)

    await service.subscribe_mcp_server(
        SubscribeMcpServerParam(mcp_name="weather-tools", subscribe_callback=on_change))
    await service.register_mcp_server_endpoint(
        RegisterMcpServerEndpointParam(mcp_name="weather-tools", address="10.1.0.7", port=8000, version="1.0.0"))

    async def addresses():
        detail = await service.get_mcp_server(GetMcpServerParam(mcp_name="weather-tools"))
        return [(x.address, x.port, x.path) for x in detail.backendEndpoints]

    await eventually(addresses, [("10.1.0.7", 8000, "/mcp")], "its address is registered")
    await ask("restart")

    async def distinct_addresses():
        return set(await addresses())

    await eventually(distinct_addresses, {("10.1.0.7", 8000, "/mcp")}, "and still after all nodes have restarted")
    await service.release_mcp_server(
        ReleaseMcpServerParam(server_spec=server("1.1.0"), tool_spec=tools("forecast", "alerts")))

    async def last_change():
        return changes[-1] if changes else None

    await eventually(last_change, "1.1.0", "a listener gets the new version")
    old = await service.get_mcp_server(GetMcpServerParam(mcp_name="weather-tools", version="1.0.0"))
    check(len(old.toolSpec.tools), 1, "the old version is still there")
    await service.release_mcp_server(ReleaseMcpServerParam(
        server_spec=server("2.0.0"),
        mcp_endpoint_spec=McpEndpointSpec(type="DIRECT", data={"address": "10.1.0.8", "port": "80"})))
    direct = await service.get_mcp_server(GetMcpServerParam(mcp_name="weather-tools", version="2.0.0"))
    check([x.address for x in direct.backendEndpoints], ["10.1.0.8"], "a version has its own address")
    await ask("remove mcp mcpName=weather-tools")
    await eventually(lambda: error_of(service.get_mcp_server(GetMcpServerParam(mcp_name="weather-tools"))), 404,
                     "the server is removed")


async def use_agents(service):
    card = AgentCard(
        name="travel agent", version="2.0.0", description="Books trips", protocol_version="0.3.0",
        url="http://10.1.0.9:9000/a2a", preferred_transport="JSONRPC", capabilities=AgentCapabilities(),
        skills=[AgentSkill(id="book", name="Book", description="Books a trip", tags=["travel"])],
        default_input_modes=["text"], default_output_modes=["text"],
    )
    await service.release_agent_card(ReleaseAgentCardParam(agent_card=card))
    await service.release_agent_card(ReleaseAgentCardParam(agent_card=card))
    query = GetAgentCardParam(agent_name="travel agent")
    check((await service.get_agent_card(query)).url, "http://10.1.0.9:9000/a2a", "the agent is found")
    endpoint = {"agent_name": "travel agent", "version": "2.0.0", "address": "10.1.0.10", "port": 9001}
    await service.register_agent_endpoint(RegisterAgentEndpointParam(**endpoint, path="/a2a"))

    async def url():
        return (await service.get_agent_card(query)).url

    await eventually(url, "http://10.1.0.10:9001/a2a", "the registered address replaces that of the card")
    await service.deregister_agent_endpoint(DeregisterAgentEndpointParam(**endpoint))
    await eventually(url, "http://10.1.0.9:9000/a2a", "without an address, the card has its own")
    versions = []

    async def on_change(_name, changed):
        versions.append(changed.version)

    async def has_new_version():
        return "2.1.0" in versions

    await service.subscribe_agent_card(
        SubscribeAgentCardParam(agent_name="travel agent", subscribe_callback=on_change))
    card.version = "2.1.0"
    await service.release_agent_card(ReleaseAgentCardParam(agent_card=card, set_as_latest=True))
    await eventually(has_new_version, True, "a listener gets the new card")
    await ask("remove a2a agentName=travel agent")
    await eventually(lambda: error_of(service.get_agent_card(query)), 404, "the agent is removed")


async def use_prompts(service):
    await ask("release prompt 0.0.1")
    found = await service.get_prompt(GetPromptParam(prompt_key="support"))
    check((found.version, found.template), ("0.0.1", "你好 {{name}}, from 0.0.1"), "the prompt is found")
    versions = []

    async def on_change(_key, changed):
        versions.append(changed.version)

    async def has_new_version():
        return "0.0.2" in versions

    await service.subscribe_prompt(SubscribePromptParam(prompt_key="support", subscribe_callback=on_change))
    await ask("release prompt 0.0.2")
    await eventually(has_new_version, True, "a listener gets the new prompt")
    found = await service.get_prompt(GetPromptParam(prompt_key="support", label="stable"))
    check(found.version, "0.0.1", "the label has the old prompt")


async def use_skills(service):
    await ask("release skills 0.0.1")
    await ask("release skills 0.0.2")
    for choice, wanted in (({}, b"0.0.2"), ({"version": "0.0.1"}, b"0.0.1"), ({"label": "stable"}, b"0.0.1")):
        archive = await service.download_skill_zip(DownloadSkillParam(skill_name="pdf-tools", **choice))
        check(zipfile.ZipFile(io.BytesIO(archive)).read("pdf-tools/ref/version.txt"), wanted, f"the skill {choice}")


async def main():
    addresses, folder = sys.argv[1:]
    config = ClientConfigBuilder().server_address(addresses).log_dir(folder).cache_dir(folder)
    config.username(os.environ["DRIVER_USER"]).password(os.environ["DRIVER_PASSWORD"])
    service = await NacosAIService.create_ai_service(config.build())
    await use_mcp(service)
    await use_agents(service)
    await use_prompts(service)
    await use_skills(service)
    await service.shutdown()


asyncio.run(main())
