"""Long lists and configurations: who gets them compressed, and crowds of clients with one address."""

import asyncio
import gzip
import json

from tests.harness.checks import TIMEOUT_S, check, check_equal
from tests.harness.grpc_wire import subscription
from tests.harness.nodes import CONFIGS
from tests.harness.sdk_clients import connect_and_await_setup

CONTENT = "".join(f'键{n}: "a\\b"\r\n' for n in range(20_000))
QUERIES = (
    "/nacos/v1/ns/instance/list?serviceName=shop",
    "/nacos/v2/ns/instance/list?serviceName=shop",
    "/nacos/v3/client/ns/instance/list?serviceName=shop",
    f"{CONFIGS}?dataId=large&group=G",
    "/nacos/v2/cs/config?dataId=large&group=G",
    "/nacos/v3/client/cs/config?dataId=large&groupName=G",
)
LIST_QUERY = ("ServiceQueryRequest", {"serviceName": "shop"})
CONFIG_QUERY = ("ConfigQueryRequest", {"dataId": "large", "group": "G", "tenant": ""})


def fill(node, instances=200, service="shop"):
    metadata = json.dumps({"preserved.heart.beat.timeout": "600000", "preserved.ip.delete.timeout": "600000"})
    for n in range(instances):
        node.request("POST", "/nacos/v1/ns/instance", serviceName=service, ip="10.0.0.1", port=1 + n, metadata=metadata)
    check_equal(node.send_form("POST", CONFIGS, dataId="large", group="G", content=CONTENT), (200, "true"), "a publish")


def load(node, target, **headers):
    """@returns the content encoding and the body"""
    answer = node.send("GET", target, {key.replace("_", "-"): x for key, x in headers.items()})
    check_equal(answer.status, 200, target)
    return answer.headers["Content-Encoding"], answer.body


def refusals(node):
    return {x["name"]: x["refused"] for x in node.get("/nacre/admin/limits")["limits"] if x.get("refused")}


def batch(service, count, weight=1):
    """Its instances have about a kilobyte each."""
    instances = [{"ip": "10.0.0.1", "port": 1 + n, "weight": weight, "metadata": {"text": f"{n:0700}"}}
                 for n in range(count)]
    return "BatchInstanceRequest", {"serviceName": service, "type": "batchRegisterInstance", "instances": instances}


async def until(is_true):
    async with asyncio.timeout(TIMEOUT_S):
        while not is_true():
            await asyncio.sleep(0.02)


def test_long_answers_over_http_are_compressed(node):
    node.start()
    fill(node)
    for target in QUERIES:
        encoding, packed = load(node, target, Accept_Encoding="deflate, gzip")
        check_equal(encoding, "gzip", f"the encoding of {target}")
        check(load(node, target) == (None, gzip.decompress(packed)), f"both answers to {target} have the same text")
        check(len(packed) < len(gzip.decompress(packed)) / 4, f"{len(packed)} bytes for {target}")
    check(load(node, QUERIES[3])[1].decode() == CONTENT, "the content in v1")
    check(json.loads(load(node, QUERIES[4])[1])["data"] == CONTENT, "the content in v2")
    check(json.loads(load(node, QUERIES[5])[1])["data"]["content"] == CONTENT, "the content in v3")


def test_sdks_that_only_announce_gzip_get_plain_text(node):
    node.start()
    fill(node)
    for wanted, headers in (("gzip", {"User_Agent": "Nacos-Java-Client:v1.4.0", "Client_Version": "1.4.0"}),
                            (None, {"User_Agent": "Nacos-Java-Client:v1.3.2"}),
                            (None, {"User_Agent": "Java/1.8.0", "Client_Version": "1.3.2"}),
                            (None, {"User_Agent": "Nacos-CSharp-Client:v1.3.8"}),
                            (None, {"User_Agent": "nacos-go-sdk:v1.0.0"})):
        check_equal(load(node, QUERIES[0], Accept_Encoding="gzip,deflate,sdch", **headers)[0], wanted, headers)


def test_caches_learn_which_headers_decide_about_compression(node):
    node.start()
    fill(node)
    for headers in ({}, {"Accept-Encoding": "gzip"}, {"Accept-Encoding": "gzip", "Client-Version": "1.0"}):
        answer = node.send("GET", QUERIES[0], headers)
        check_equal(answer.headers["Vary"], "Accept-Encoding, User-Agent, Client-Version", headers)


async def read_all(node, takes_gzip):
    """@returns the list as a query, a subscription and a push have it, the content, and the bytes of all that"""
    client = await connect_and_await_setup(node.port + 1000, takes_gzip=takes_gzip)
    answers = [await client.call(*LIST_QUERY), await client.call("SubscribeServiceRequest", subscription("shop"))]
    content = (await client.call(*CONFIG_QUERY))[1]["content"]
    await until(lambda: client.requests)
    client.close()
    # Each subscription gets new times.
    return [x["serviceInfo"] | {"lastRefTime": 0} for _, x in (*answers, client.requests[0])], content, client.received_bytes


def test_long_answers_and_pushes_over_grpc_are_compressed(node):
    node.start()
    fill(node)
    (*packed, packed_bytes), (*plain, plain_bytes) = (asyncio.run(read_all(node, x)) for x in (True, False))
    check(packed == plain and plain[1] == CONTENT, "both clients get the same")
    check_equal([len(x["hosts"]) for x in plain[0]], [200] * 3, "instances")
    check(packed_bytes < plain_bytes / 5, f"{packed_bytes} of {plain_bytes} bytes")


def test_compression_can_be_switched_off(node):
    node.start(settings=["nacre.compression.enabled=false"])
    fill(node)
    check_equal({load(node, x, Accept_Encoding="gzip")[0] for x in QUERIES}, {None}, "encodings")
    check(asyncio.run(read_all(node, True))[2] > len(CONTENT), "gRPC is not compressed")


def test_a_crowd_with_one_address_gets_all_it_asks_for(node):
    """Together, the answers are many times the limit. After the restart, the content comes from the disk."""

    async def ask():
        writer, *crowd = [await connect_and_await_setup(node.port + 1000) for _ in range(61)]
        await writer.call(*batch("shop", 200))
        for request in (CONFIG_QUERY, LIST_QUERY, ("SubscribeServiceRequest", subscription("shop"))):
            answers = await asyncio.gather(*(x.call(*request) for x in crowd))
            check_equal({(x["resultCode"], x.get("message", "success")) for _, x in answers}, {(200, "success")},
                        request[0])
        await until(lambda: all(x.requests for x in crowd))

    node.start()
    fill(node, 0)
    node.stop()
    node.start(same_data=True, settings=["nacre.limits.answer-bytes-per-address=1500000"])
    asyncio.run(ask())
    check_equal(refusals(node), {}, "refusals")


def test_a_push_without_room_is_sent_as_soon_as_there_is_some(node):
    """No timer can help, and the client that has the room is another one."""

    async def play():
        writer, stuck, waiting = [await connect_and_await_setup(node.port + 1000) for _ in range(3)]
        for service, client in (("first", stuck), ("second", waiting)):
            await writer.call(*batch(service, 1))
            await client.call("SubscribeServiceRequest", subscription(service))
            await until(lambda client=client: client.requests)
        await stuck.close_window()
        await writer.call(*batch("first", 100))
        await until(lambda: any(x["name"] == "bytes of unsent responses" and x["use"]
                                for x in node.get("/nacre/admin/limits")["limits"]))
        await writer.call(*batch("second", 100))
        await until(lambda: refusals(node))
        check_equal(len(waiting.requests), 1, "pushes while there is no room")
        stuck.reset()
        await until(lambda: len(waiting.requests) == 2)
        check_equal(len(waiting.requests[1][1]["serviceInfo"]["hosts"]), 100, "instances in the push")

    # With these times, only the freed room can cause the push.
    node.start(settings=["nacre.limits.answer-bytes-per-address=150000", "nacre.grpc.detect-after-ms=600000",
                         "nacos.naming.push.pushTaskRetryDelay=600000", "nacos.naming.push.pushTaskTimeout=600000"])
    asyncio.run(play())
