"""The addresses of MCP servers and agents."""

import concurrent.futures

from tests.harness.checks import check, check_equal
from tests.harness.nodes import AUTH_ON
from tests.system.ai.registry import (MCP, agent, as_sdk, card, data_of, direct, leftovers, ports, ref, register,
                                      server, started, store_agent, store_server)


def check_an_sdk_takes_the_name(node, name):
    release = {"serverSpecification": {"name": name, "protocol": "mcp-sse", "versionDetail": {"version": "1"}}}
    endpoint = {"mcpName": name, "type": "registerEndpoint", "address": "127.0.0.8", "port": 9, "version": "1"}
    *answers, details = as_sdk(node, ("ReleaseMcpServerRequest", release), ("McpServerEndpointRequest", endpoint),
                               then=lambda: server(node, name, version="1"))
    check_equal([x["errorCode"] for x in answers], [0, 0], answers)
    check_equal(ports(details), [9], "the addresses of the new server")


def with_administrator(run):
    node = started(run, AUTH_ON)
    node.set_password("nacos", "administrator")
    node.token = node.log_in("nacos", "administrator")
    return node


def test_a_removed_server_leaves_nothing(run):
    node = started(run)
    data_of(store_server(node, "POST", "a", endpoint=direct(8000), tools={"tools": []}))
    data_of(node.request("DELETE", MCP, mcpName="a"))
    check_equal(leftovers(node), (0, 0, 0), "services, instances and configurations")
    check_an_sdk_takes_the_name(node, "a")


def test_a_new_server_does_not_inherit_what_an_earlier_release_left(run):
    node = started(run)
    service = {"serviceName": "mcp-endpoints@@a::1"}
    for method, path, form in (
        ("POST", "/nacos/v2/ns/service", {"serviceName": "a::1", "groupName": "mcp-endpoints", "ephemeral": "false"}),
        ("PUT", "/nacos/v1/ns/cluster", {**service, "clusterName": "DEFAULT", "checkPort": 80,
                                         "useInstancePort4Check": "true", "healthChecker": '{"type":"NONE"}'}),
        ("POST", "/nacos/v1/ns/instance", {**service, "ip": "127.0.0.7", "port": 1, "ephemeral": "false"}),
    ):
        status, text = node.request(method, path, **form)
        check_equal(status, 200, text)
    check_an_sdk_takes_the_name(node, "a")


def test_addresses_follow_a_rename(run):
    node = started(run)
    server_id = data_of(store_server(node, "POST", "a", endpoint=direct(8001)))
    data_of(store_server(node, "PUT", "b", "2", endpoint=direct(8002), id=server_id))
    data_of(store_server(node, "PUT", "c", "2", id=server_id))
    check_equal([ports(server(node, "c", version=x)) for x in "12"], [[8001], [8002]], "the addresses of the versions")
    check_equal(leftovers(node)[:2], (2, 2), "services and instances")
    check_an_sdk_takes_the_name(node, "a")


def test_a_release_replaces_the_address(run):
    node = started(run)
    data_of(store_server(node, "POST", "a", endpoint=direct(8000)))
    with concurrent.futures.ThreadPoolExecutor(4) as threads:
        for _ in range(5):
            for answer in threads.map(lambda x: store_server(node, "PUT", "a", endpoint=direct(x)), range(8001, 8005)):
                data_of(answer)
            check_equal(len(ports(server(node, "a"))), 1, "addresses after concurrent releases")
    details = server(node, "a")
    data_of(store_server(node, "PUT", **details))  # as nacos-mcp-router does
    check_equal(ports(server(node, "a")), ports(details), "the address after the details were sent back")
    data_of(store_server(node, "PUT", "a", endpoint=ref("other")))
    check_equal(leftovers(node)[:2], (0, 0), "services and instances after a release with REF")


def test_no_two_releases_share_a_service(run):
    node = with_administrator(run)
    data_of(store_server(node, "POST", "pay::eu", endpoint=direct(8001)))
    data_of(store_agent(node, "POST", card("pay::eu", "1"), registrationType="SERVICE"))
    for what, form in (("user", {"username": "team", "password": "team"}), ("role", {"role": "r", "username": "team"}),
                       ("permission", {"role": "r", "resource": "public:*:ai/pay", "action": "rw"})):
        data_of(node.request("POST", f"/nacos/v3/auth/{what}", **form))
    administrator, node.token = node.token, node.log_in("team", "team")
    data_of(store_server(node, "POST", "pay", "eu::1", endpoint=direct(8002)))
    check_equal(ports(server(node, "pay")), [8002], "its own address")
    theirs = {"type": "REF", "data": {"groupName": "mcp-endpoints", "serviceName": "pay::eu::1"}}
    check_equal(store_server(node, "PUT", "pay", "2", endpoint=theirs)[0], 403, "a release with the other service")
    endpoint = {"agentName": "pay", "type": "registerEndpoint", "headers": {"accessToken": node.token},
                "endpoint": {"address": "127.0.0.8", "port": 9, "version": "eu::1"}}
    node.token = administrator
    answer, other = as_sdk(node, ("AgentEndpointRequest", endpoint), then=lambda: agent(node, "pay::eu"))
    check_equal([answer["errorCode"], other["url"]], [0, "http://127.0.0.7/own"], "the other agent")
    check_equal(ports(server(node, "pay::eu")), [8001], "the other server")


def test_a_review_protects_direct_addresses(run):
    node = with_administrator(run)
    data_of(store_server(node, "POST", "a", endpoint=direct(8000)))
    check_equal(node.request("PUT", "/nacre/admin/review", exemptUsers="nacos")[0], 200, "the review")
    for method, port in (("DELETE", 8000), ("POST", 6666)):
        status, text = node.request(method, "/nacos/v1/ns/instance", serviceName="mcp-endpoints@@a::1", ip="127.0.0.7",
                                    port=port, ephemeral="false")
        check(status == 403 and "requires a review" in text, f"{method} of the instance: {status} {text}")
    data_of(store_server(node, "PUT", "a", endpoint=direct(8001)))
    check_equal(ports(server(node, "a")), [8001], "the address from an exempt user")


def test_a_direct_address_is_checked(run):
    node = started(run)
    for endpoint in (direct(80, "a\nb"), direct(80, "a" * 100_000), ref("a", "OTHER")):
        check_equal(store_server(node, "POST", "a", endpoint=endpoint)[0], 400, str(endpoint)[:80])
    check_equal(leftovers(node), (0, 0, 0), "services, instances and configurations")


def test_back_ends_and_front_ends_are_those_of_nacos(run):
    node = started(run)
    register(node, "back", 443)
    register(node, "gate", 80)
    headers = [{"name": "X-Team", "value": "a"}]
    fronts = [{"endpointType": "ref", "endpointData": {"groupName": "G", "serviceName": "gate"}},
              {"endpointType": "DIRECT", "endpointData": "mcp.example.com", "protocol": "https", "headers": headers}]
    data_of(store_server(node, "POST", "a", endpoint=ref("back", "ref"), protocol="http",
                         remoteServerConfig={"frontEndpointConfigList": fronts}))
    data_of(store_server(node, "POST", "b", endpoint=direct(443)))
    for name in "ab":
        backends = server(node, name)["backendEndpoints"]
        check_equal([(x["protocol"], x["port"]) for x in backends], [("https", 443)], f"the back ends of {name}")
    check_equal([(x["address"], x["port"], x["headers"]) for x in server(node, "a")["frontendEndpoints"]],
                [("127.0.0.8", 80, None), ("mcp.example.com", 443, headers)], "the front ends")


def test_each_version_of_an_agent_has_its_own_type_of_address(run):
    node = started(run)
    data_of(store_agent(node, "POST", card("a", "1"), registrationType="service"))
    data_of(store_agent(node, "PUT", card("a", "2"), registrationType="URL"))
    endpoint = {"agentName": "a", "type": "registerEndpoint",
                "endpoint": {"address": "127.0.0.8", "port": 9, "version": "1", "protocol": "wss", "supportTls": True}}
    _, live = as_sdk(node, ("AgentEndpointRequest", endpoint), then=lambda: agent(node, "a"))
    check_equal([live["url"], live["registrationType"]], ["wss://127.0.0.8:9", "SERVICE"], "the latest version")
    stored = node.get("/nacos/v1/cs/configs", group="agent-version", dataId="a-2")
    check_equal(stored["registrationType"], "URL", "the type in the stored card")


def with_shared_address(node, name):
    """Version 2 is a copy of the details of version 1, so it names the same service. @returns the id"""
    server_id = data_of(store_server(node, "POST", name, endpoint=direct(8000)))
    data_of(store_server(node, "PUT", **{**server(node, name), "version": "2", "versionDetail": {"version": "2"}}))
    return server_id


def test_a_service_stays_as_long_as_a_version_names_it(run):
    node = started(run)

    def remove(version):
        return node.request("DELETE", MCP, mcpName="a", version=version)

    def replace(version):
        return store_server(node, "PUT", "a", version, endpoint=ref("other"))

    for change in (remove, replace):
        for first, second in ("12", "21"):
            with_shared_address(node, "a")
            data_of(change(first))
            check_equal(ports(server(node, "a", version=second)), [8000], f"after {change.__name__} of {first}")
            data_of(change(second))
            check_equal(leftovers(node)[:2], (0, 0), f"services and instances after {change.__name__} of {second}")
            remove("")


def test_a_shared_service_follows_a_rename(run):
    node = started(run)

    def check_ports(name, versions, port):
        for x in versions:
            details = server(node, name, version=x)
            check_equal([ports(details), details["remoteServerConfig"]["serviceRef"]["serviceName"]],
                        [[port], f"{name}::1"], f"version {x} of {name}")
        check_equal(leftovers(node)[:2], (1, 1), f"services and instances of {name}")

    server_id = with_shared_address(node, "a")
    data_of(store_server(node, "PUT", "b", "1", id=server_id))
    check_ports("b", "12", 8000)
    data_of(store_server(node, "PUT", "c", "1", endpoint=direct(8001), id=server_id))
    check_ports("c", "12", 8001)
    data_of(node.request("DELETE", MCP, mcpName="c", version="1"))
    details = server(node, "c")
    remote = details["remoteServerConfig"]
    remote["frontEndpointConfigList"] = [{"endpointType": "REF", "endpointData": remote["serviceRef"]}]
    data_of(store_server(node, "PUT", **{**details, "name": "d"}))
    check_ports("d", "2", 8001)
    check_equal(ports(server(node, "d"), "frontendEndpoints"), [8001], "the front end")
    data_of(node.request("DELETE", MCP, mcpName="d"))
    check_equal(leftovers(node), (0, 0, 0), "services, instances and configurations")


def test_a_put_without_an_endpoint_keeps_the_addresses(run):
    node = started(run)
    register(node, "back", 7000)
    for name, endpoint, port in (("ref", ref("back"), 7000), ("direct", direct(8443), 8443)):
        endpoint["data"]["transportProtocol"] = "https"
        server_id = data_of(store_server(node, "POST", name, endpoint=endpoint, tools={"tools": []}))
        for new_name in (name, f"{name}-renamed"):
            data_of(store_server(node, "PUT", new_name, id=server_id))
            details = server(node, new_name)
            check_equal([(x["protocol"], x["port"]) for x in details["backendEndpoints"]], [("https", port)], new_name)
            check_equal(details["toolSpec"], None, "the tools, which the request has left out")
    data_of(store_server(node, "PUT", "direct-renamed", endpoint=direct(8000)))
    check_equal(server(node, "direct-renamed")["backendEndpoints"][0]["protocol"], "http", "a new endpoint")
    data_of(store_server(node, "PUT", "direct-renamed", protocol="stdio"))
    check_equal(leftovers(node)[:2], (1, 1), "services and instances after a change to stdio")

    server_id = with_shared_address(node, "a")
    data_of(node.request("DELETE", MCP, mcpName="a", version="1"))
    for name in "ab":
        data_of(store_server(node, "PUT", name, "2", id=server_id))
        check_equal(ports(server(node, name)), [8000], f"the shared address of {name}")
    data_of(node.request("DELETE", MCP, mcpName="b"))
    check_equal(leftovers(node)[:2], (1, 1), "services and instances after the removal")


def test_a_version_that_is_created_again_leaves_a_shared_address_alone(run):
    node = started(run)
    server_id = with_shared_address(node, "a")
    data_of(node.request("DELETE", MCP, mcpName="a", version="1"))
    for name, port in (("a", 9000), ("a", 9001), ("b", 9002)):
        data_of(store_server(node, "PUT", name, "1", endpoint=direct(port), id=server_id))
        check_equal([ports(server(node, name, version=x)) for x in "12"], [[port], [8000]], f"the versions of {name}")
    data_of(store_server(node, "PUT", "c", "2", id=server_id))
    check_equal([ports(server(node, "c", version=x)) for x in "12"], [[9002], [8000]], "the versions of c")
    data_of(node.request("DELETE", MCP, mcpName="c", version="1"))
    check_equal(leftovers(node)[:2], (1, 1), "services and instances after the removal")
    check_an_sdk_takes_the_name(node, "c")
    check_equal(ports(server(node, "c", version="2")), [8000], "the other version")
