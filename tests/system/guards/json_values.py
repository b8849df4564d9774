"""The limit of JSON values covers stored contents, but not the answers of nodes, sites and Nacos."""

import json
import time

from tests.harness.checks import NeedsPlainBuild, check, check_equal, eventually
from tests.harness.nodes import CONFIGS, INSTANCE, SHORT_WARM_UP
from tests.harness.sdk import PATIENCE_S
from tests.system.ai.registry import A2A, MCP, agent, card, data_of, direct, listed, server, store_agent, store_server
from tests.system.guards import inputs
from tests.system.guards.requests import MIB

VALUES_MAX = 600_000
INSTANCES = 100_000
WHY = "/nacre/admin/why"


def check_stored(site, store, path, targets, kind):
    node = site.start()
    data_of(store_agent(node, "POST", card("other", "1")))
    data_of(store_server(node, "POST", "other", endpoint=direct(1)))
    content = inputs.versions(inputs.MOST_VERSIONS)
    key = store(node, content)
    sdk = site.sdk(node, node.token)
    node.forget_peak()
    most = node.peak() + 100 * MIB
    for target in targets:
        status, text = node.request("GET", target, **inputs.STORED)
        check(status in (400, 404) and json.loads(text)["message"], f"{target}: {status} {text[:200]}")
        node.check_peak(most, target)
    answer = sdk.try_to_call(kind, inputs.STORED)
    check(answer["errorCode"] in (400, 404) and answer["message"], f"{kind}: {str(answer)[:200]}")
    node.check_peak(most, kind)
    check("other" in [x["name"] for x in listed(node, path)], "the list lacks the other entry")
    node.check_peak(most, "the list")
    check_equal([x(node, "other")["name"] for x in (agent, server)], ["other"] * 2, "the other entries")
    check(node.request("GET", CONFIGS, **key) == (200, content), "the configuration is not served over HTTP")
    check(sdk.call("ConfigQueryRequest", {**key, "tenant": ""})["content"] == content, "nor over gRPC")


def test_a_stored_agent_with_too_many_values_is_not_parsed(site):
    check_stored(site, inputs.store_as_agent, A2A, [A2A, f"{A2A}/version/list"], "QueryAgentCardRequest")


def test_a_stored_mcp_server_with_too_many_values_is_not_parsed(site):
    check_stored(site, inputs.store_as_server, MCP, [MCP], "QueryMcpServerRequest")


def values_in(x):
    return 1 + sum(map(values_in, x.values() if isinstance(x, dict) else x if isinstance(x, list) else ()))


def check_is_long(answer, what):
    check(values_in(answer) > VALUES_MAX, f"{what} has only {values_in(answer)} values: {str(answer)[:300]}")


def add_large_service(site, node, count=INSTANCES, keys=3):
    if not node.judges_memory:
        raise NeedsPlainBuild("such lists take too long with sanitizers")
    metadata = {f"{x:x}": "" for x in range(keys)}
    each = count // 10
    for client in range(10):
        instances = [{"ip": f"127.9.0.{1 + client}", "port": 1 + x, "metadata": metadata} for x in range(each)]
        site.sdk(node, node.token).call(
            "BatchInstanceRequest", {"serviceName": "large", "type": "batchRegisterInstance", "instances": instances})


def await_large_service(node, count=INSTANCES):
    def is_complete():
        time.sleep(1)  # each look is expensive
        return node.request("GET", f"{INSTANCE}/list", serviceName="large")[1].count('"ip":') == count

    eventually(is_complete, PATIENCE_S, f"{node.address} lists all instances")


def answers_of_all(node, path, **query):
    nodes = node.get(path, node="all", **query)["nodes"]
    check_equal([x.get("status", x.get("error")) for x in nodes], [200] * 2, path)
    return [x["answer"] for x in nodes]


def test_the_command_line_shows_a_large_service(site):
    node = site.start_open()
    add_large_service(site, node)
    check_equal(node.command("instances", "large").count("127.9.0."), INSTANCES, "rows")
    check_is_long(json.loads(node.command("instances", "large", "-o", "json")), "the output")
    check("large" in node.command("why", "large"), "no explanation")


def test_other_nodes_report_a_large_service(site):
    first, other = site.cluster(2)
    add_large_service(site, first)
    other.token = first.token
    await_large_service(other)
    answers = answers_of_all(first, "/nacre/admin/services")
    check_equal([x["totals"]["instances"] for x in answers], [INSTANCES] * 2, "instances")
    check(all(x["equal"] for x in answers_of_all(first, "/nacre/admin/cluster/diff", service="large")), "a difference")
    check(first.get(WHY, service="large", node=other.address)["instances"], "the other node explains nothing")


def test_relayed_and_live_answers_may_have_many_values(site):
    """They have a limit of bytes, so the values are short metadata of fewer instances."""
    first, other = site.cluster(2)
    add_large_service(site, first, count=1000, keys=350)
    other.token = first.token
    await_large_service(other, count=1000)
    check_is_long(first.get(WHY, service="large", node=other.address), "the answer of the other node")
    for answer in answers_of_all(first, WHY, service="large"):
        check_is_long(answer, "an answer for node=all")
    [part] = first.get("/nacre/admin/live", part=f"{WHY[1:]}?service=large")["parts"]
    check_is_long(part["answer"], "a live answer")


def test_a_joined_site_gets_a_large_service(site):
    east, west = (site.start_open(SHORT_WARM_UP) for _ in range(2))
    add_large_service(site, east)
    check_is_long(east.get("/nacre/sites/services", match="public>>*>>*"), "the feed")
    preview = west.command("sites", "add", "east", f"http://{east.address}", "--services", "public",
                           "--networks", "127.9.0.0/16")
    check(f"{INSTANCES} instances" in preview, preview)
    await_large_service(west)
    check_equal(west.command("instances", "large").count("127.9.0."), INSTANCES, "rows")


def test_a_bridge_copies_a_large_service(site):
    nacos, node = (site.start_open(SHORT_WARM_UP) for _ in range(2))
    add_large_service(site, nacos)
    preview = node.command("bridge", "check", f"http://{nacos.address}")
    check(f"{INSTANCES} instances" in preview, preview)
    node.command("bridge", "add", f"http://{nacos.address}")
    await_large_service(node)
    check("large" not in node.command("bridge", "diff"), "the comparison finds a difference")
