"""Runs an MCP server with nacos-mcp-wrapper, and finds and calls it with nacos-mcp-router.

usage: mcp_tools_driver.py ADDRESSES FOLDER
       mcp_tools_driver.py ADDRESSES --serve VERSION

Ends with exit status 1 if an answer is wrong. See ai_test.py."""

import asyncio
import json
import os
import socket
import subprocess
import sys

from ai_steps import ask, check, eventually
from mcp import ClientSession, StdioServerParameters, stdio_client
from nacos_mcp_router import router
from nacos_mcp_router.mcp_manager import McpUpdater
from nacos_mcp_router.nacos_http_client import NacosHttpClient
from nacos_mcp_wrapper.server.nacos_mcp import NacosMCP
from nacos_mcp_wrapper.server.nacos_settings import NacosSettings

NAME = "calculator"
USER, PASSWORD = os.environ["DRIVER_USER"], os.environ["DRIVER_PASSWORD"]


def wrapped_server(addresses, version):
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    settings = NacosSettings(SERVER_ADDR=addresses, SERVICE_IP="127.0.0.1", USERNAME=USER, PASSWORD=PASSWORD)
    server = NacosMCP(NAME, version, settings, instructions="Does arithmetic", port=port, log_level="ERROR",
                      stateless_http=True)  # the router opens no session

    @server.tool(structured_output=False)  # the router passes on only text
    def add(a: int, b: int) -> int:
        """Adds two numbers"""
        return a + b

    return server


def client_of(address):
    return NacosHttpClient(
        {"nacosAddr": address, "userName": USER, "password": PASSWORD, "namespaceId": "", "ak": "", "sk": ""})


async def is_found_by_keyword(address):
    """Uses the parts of the router without its vector database, which would download a model."""
    router.mcp_updater = McpUpdater(client_of(address), enable_vector_db=False)
    await router.mcp_updater.refresh()
    found = await router.mcp_updater.get_mcp_server_by_name(NAME)
    has_address = bool(found and found.mcp_config_detail.backend_endpoints)
    return has_address and NAME in await router.search_mcp_server("compute a sum", "arithmetic")


async def call_through_router(address, version):
    """As a proxy, the router passes calls to one server, and stores its tools in the registry."""
    config = (await client_of(address).get_mcp_server("", NAME)).agent_config()
    config["mcpServers"][NAME]["headers"] = {}  # the router needs them, but doesn't add them itself
    settings = {"MODE": "proxy", "PROXIED_MCP_NAME": NAME, "PROXIED_MCP_SERVER_CONFIG": json.dumps(config),
                "NACOS_ADDR": address, "NACOS_USERNAME": USER, "NACOS_PASSWORD": PASSWORD}
    program = StdioServerParameters(command=sys.executable, args=["-m", "nacos_mcp_router"], env=settings)
    async with stdio_client(program) as streams, ClientSession(*streams) as session:
        await session.initialize()
        tools = (await session.list_tools()).tools
        check([x.name for x in tools], ["add"], "the router has the tool")
        check(await client_of(address).update_mcp_tools(NAME, tools, version, ""), True, "and can store it")
        return (await session.call_tool("add", {"a": 2, "b": 40})).content[0].text


def deploy(addresses, version):
    """In a process of its own, because the wrapper can't be stopped."""
    return subprocess.Popen([sys.executable, "-B", __file__, addresses, "--serve", version], stdin=subprocess.PIPE)


async def serve(addresses, version):
    serving = asyncio.create_task(wrapped_server(addresses, version).run_streamable_http_async())
    await asyncio.wait([serving, asyncio.create_task(asyncio.to_thread(sys.stdin.read))],
                       return_when=asyncio.FIRST_COMPLETED)
    os._exit(0)


async def running_version(address):
    """@returns the default version, and the number of its addresses"""
    details = (await client_of(address).get_mcp_server("", NAME)).mcp_config_detail
    return details.version, len(details.backend_endpoints)


async def main():
    addresses = sys.argv[1]
    first = deploy(addresses, "1.0.0")
    for when in ("", " after all nodes have restarted"):
        if when:
            await ask("restart")
        for address in addresses.split(","):
            await eventually(lambda: is_found_by_keyword(address), True, f"the router finds the server{when}")
        check(await call_through_router(address, "1.0.0"), "42", f"a call reaches the server{when}")
    check(first.poll(), None, "the server still runs")
    second = deploy(addresses, "1.1.0")
    first.communicate()
    for address in addresses.split(","):
        await eventually(lambda: running_version(address), ("1.1.0", 1), "the router finds the new version")
    check(await call_through_router(address, "1.1.0"), "42", "a call reaches the new version")
    second.communicate()
    os._exit(0)


asyncio.run(serve(sys.argv[1], sys.argv[3]) if sys.argv[2] == "--serve" else main())
