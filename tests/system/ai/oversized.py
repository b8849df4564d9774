"""Inputs within their limits whose product is too much: for the AI registry, live reads and searches."""

import concurrent.futures
import pathlib
import re
import urllib.parse

from tests.harness.checks import NeedsPlainBuild, check, check_equal
from tests.harness.nodes import CONFIGS
from tests.harness.processes import is_sanitized
from tests.system.ai.registry import A2A, MCP, as_sdk, card, data_of, ref, register, store_agent, store_server

RESIDENT_BYTES_MAX = 300_000_000


def limited_node(run):
    if is_sanitized(run.nacre):
        raise NeedsPlainBuild("sanitizers need more address space")
    node = run.node()
    node.runner = ["prlimit", f"--as={4 << 30}"]
    node.start()
    return node


def check_refused(node, ask, reason):
    """`ask` returns a status and a text."""
    before = node.cpu_s()
    status, text = ask()
    check(status == 400 and reason in text, f"{status} {text[:300]}")
    used_s = node.cpu_s() - before
    peak = int(re.search(r"VmHWM:\s*(\d+)", pathlib.Path(f"/proc/{node.process.pid}/status").read_text())[1]) * 1024
    print(f"  {reason}: {used_s:.2f} s of CPU time, at most {peak / 1e6:.0f} MB resident")
    check(used_s < 1 and peak < RESIDENT_BYTES_MAX, "the refusal needs too much")
    register(node, "still-served", 1)


def test_a_long_path_is_not_repeated_for_many_addresses(run):
    node = limited_node(run)
    for port in range(1, 101):
        register(node, "b", port)
    fronts = [{"endpointType": "BACKEND", "path": "p" * 1_000_000}] * 9
    for name, remote in (("1", {"exportPath": "/" + "p" * 1_000_000}), ("9", {"exportPath": "/" + "p" * 9_000_000}),
                         ("fronts", {"frontEndpointConfigList": fronts})):
        data_of(store_server(node, "POST", name, endpoint=ref("b"), remoteServerConfig=remote))
        check_refused(node, lambda: node.request("GET", MCP, mcpName=name), "the addresses of this version")

    def over_grpc():
        answer = as_sdk(node, ("QueryMcpServerRequest", {"mcpName": "9"}))[0]
        return answer["errorCode"], answer["message"]

    check_refused(node, over_grpc, "the addresses of this version")


def test_cards_and_lists_have_a_limit(run):
    node = limited_node(run)
    others = [{"url": str(x), "transport": "GRPC"} for x in range(1000)]
    data_of(store_agent(node, "POST", card("a", "1", protocolVersion="1" * 1_000_000, additionalInterfaces=others)))
    check_refused(node, lambda: node.request("GET", A2A, agentName="a"), "the interfaces of this card")
    server_id = data_of(store_server(node, "POST", "old", description="d" * 5_000_000))
    check_refused(node, lambda: store_server(node, "PUT", "new", "2", id=server_id), "a rename rewrites all versions")
    for name in range(20):
        data_of(store_server(node, "POST", str(name), description="d" * 1_000_000))
    check_refused(node, lambda: node.request("GET", f"{MCP}/list"), "smaller pageSize")
    everything = {"search": "blur", "dataId": "", "group": "", "pageNo": 1, "pageSize": 100}
    check_refused(node, lambda: node.request("GET", CONFIGS, **everything), "smaller pageSize")


def test_a_live_answer_does_not_repeat_a_long_part(run):
    node = limited_node(run)
    node.publish("long", "x" * 9_000_000)
    part = "part=" + urllib.parse.quote("v3/admin/cs/config?dataId=long&groupName=G")

    def follow(_=None):
        return node.request("GET", "/nacre/admin/live?" + "&".join([part] * 16) + "&ignored=")

    def six_at_once():
        with concurrent.futures.ThreadPoolExecutor(6) as threads:
            return min(threads.map(follow, range(6)))

    for ask in (follow, six_at_once):
        check_refused(node, ask, "request fewer of them")


def test_a_search_has_a_short_text(run):
    node = limited_node(run)
    node.publish("a", "a" * 9_000_000)
    searches = (lambda x: node.request("GET", "/nacre/admin/configs/list", inContent="true", text=x),
                lambda x: node.request("GET", "/nacos/v3/admin/cs/config/list", configDetail=f"*{x}*"))
    for search in searches:
        check_refused(node, lambda: search("a" * 10_000 + "ba"), "at most 256 bytes")
        before = node.cpu_s()
        check_equal(search("a" * 250 + "ba")[0], 200, "status of the longest search")
        check(node.cpu_s() - before < 1, "the longest search takes more than a second of CPU time")
