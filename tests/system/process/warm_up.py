"""After a restart, a node withholds the empty lists of the services that it remembers, and only from known SDKs.
If it has lost their names, it withholds all empty lists."""

import asyncio
import json
import time

from tests.harness.checks import TIMEOUT_S, check, check_equal, wait_for
from tests.harness.commands import run
from tests.harness.grpc_wire import subscription
from tests.harness.nodes import SHORT_WARM_UP
from tests.harness.sdk_clients import connect_and_await_setup
from tests.system.discovery.instances import register

JAVA_1, GO, UNKNOWN = "Nacos-Java-Client:v1.4.6", "Nacos-Go-Client:v2.3.5", "Nacos-Wire:v1"
EMPTY, UNNAMED, OUTDATED = "Nacos' empty list", "a list without a name", "an outdated list"
# What each caller gets of a withheld list.
OVER_HTTP = {JAVA_1: 503, "curl/8.0": EMPTY, "Nacos-Go-Client:v1.0.1": EMPTY, "Nacos-Java-Client:v2.10.0": EMPTY}
OVER_GRPC = {"Nacos-Java-Client:v2.5.1": UNNAMED, GO: OUTDATED, "Nacos-Python-Client:v3.2.0": OUTDATED,
             "Nacos-Rust-Client:0.5.0": OUTDATED, "Nacre-CPP-Client:v1": OUTDATED, UNKNOWN: EMPTY}


def kind_of(found):
    if found["hosts"]:
        return found
    if "name" not in found:
        return UNNAMED
    return {(True, True): EMPTY, (False, False): OUTDATED}.get((found["valid"], found["lastRefTime"] > 0), found)


def over_http(node, service, agent=JAVA_1):
    status, text = node.request("GET", "/nacos/v1/ns/instance/list", {"User-Agent": agent}, serviceName=service)
    return kind_of(json.loads(text)) if status == 200 else status


async def over_grpc(node, service, agent):
    client = await connect_and_await_setup(node.port + 1000, version=agent)
    answers = [await client.call(x, subscription(service)) for x in ("ServiceQueryRequest", "SubscribeServiceRequest")]
    client.close()
    return [kind_of(body["serviceInfo"]) if body["success"] else body for _, body in answers]


def check_answers(node, service, is_withheld):
    for agent, wanted in OVER_HTTP.items():
        check_equal(over_http(node, service, agent), wanted if is_withheld else EMPTY, f"{service} for {agent} over HTTP")
    for agent, wanted in OVER_GRPC.items():
        check_equal(asyncio.run(over_grpc(node, service, agent)), [wanted if is_withheld else EMPTY] * 2,
                    f"{service} for {agent} over gRPC")


def targets(node, path=""):
    status, text = node.request("GET", f"/nacos/prometheus{path}")
    return json.loads(text) if status == 200 else status


def stop_with_a_service(node):
    node.start()
    register(node, "shop", "10.0.0.1")
    node.stop()


def await_log(node, event):
    wait_for(lambda: event in node.log_text(), f"the log has {event}")


async def subscribe(node, service, agent=UNKNOWN):
    """@returns the list in the response, and a function that waits for the next push"""
    pushes = asyncio.Queue()

    def on_request(kind, body):
        if kind == "NotifySubscriberRequest":
            pushes.put_nowait(body["serviceInfo"])

    client = await connect_and_await_setup(node.port + 1000, version=agent, on_request=on_request)
    _, body = await client.call("SubscribeServiceRequest", subscription(service))
    return body["serviceInfo"], lambda: asyncio.wait_for(pushes.get(), TIMEOUT_S)


def test_a_new_node_warms_up_with_the_answers_of_nacos(node):
    node.start()
    check_answers(node, "shop", is_withheld=False)
    check_equal(targets(node), [], "targets for Prometheus")
    first, *_, last = run(node, "status").splitlines()
    check("is healthy" in first and last.startswith("Warming up"), f"{first}\n{last}")


def test_lists_of_services_have_the_remembered_ones(node):
    async def names_over_grpc(page):
        client = await connect_and_await_setup(node.port + 1000)
        _, body = await client.call("ServiceListRequest", {"namespace": "public", "groupName": "DEFAULT_GROUP", **page})
        client.close()
        return body["serviceNames"]

    def lists():
        page = {"pageNo": 1, "pageSize": 10}
        return [node.get("/nacos/v1/ns/service/list", **page)["doms"],
                node.get("/nacos/v2/ns/service/list", **page)["data"]["services"], asyncio.run(names_over_grpc(page))]

    stop_with_a_service(node)
    node.start(same_data=True)
    check_equal(lists(), [["shop"]] * 3, "services after the restart")
    for name in ("shop", "cart"):
        register(node, name, "10.0.0.1")
    wait_for(lambda: lists() == [["cart", "shop"]] * 3, "each service is listed once")
    node.stop()
    node.start(same_data=True, settings=[SHORT_WARM_UP])
    wait_for(lambda: lists() == [[]] * 3, "services that don't return leave after the warm-up")


def test_only_remembered_services_are_withheld_also_after_more_restarts(node):
    stop_with_a_service(node)
    node.start(same_data=True)
    check_answers(node, "shop", is_withheld=True)
    check_answers(node, "cart", is_withheld=False)
    register(node, "cart", "10.0.0.2")
    node.await_remembered("cart")
    node.kill()
    node.start(same_data=True)
    check_equal([over_http(node, x) for x in ("shop", "cart", "pay")], [503, 503, EMPTY], "lists after a kill")


def test_known_sdks_get_no_push_until_the_provider_of_a_remembered_service_returns(node):
    async def play():
        _, known_push = await subscribe(node, "shop", GO)
        _, other_push = await subscribe(node, "shop")
        check_equal(kind_of(await other_push()), EMPTY, "the push for another client")
        register(node, "shop", "10.0.0.1")
        check_equal(len((await known_push())["hosts"]), 1, "instances in the first push")

    stop_with_a_service(node)
    node.start(same_data=True)
    asyncio.run(play())


def test_prometheus_waits_only_for_remembered_services(node):
    stop_with_a_service(node)
    node.start(same_data=True)
    public = "/namespaceId/public"
    wanted = {"": 503, public: 503, f"{public}/service/shop": 503, f"{public}/service/cart": [], "/namespaceId/dev": []}
    check_equal({x: targets(node, x) for x in wanted}, wanted, "targets")
    register(node, "shop", "10.0.0.1")
    check_equal(len(targets(node)), 1, "targets after the return")


def test_remembered_services_that_do_not_return_are_forgotten(node):
    stop_with_a_service(node)
    check(node.remembers("shop"), "the name is saved")
    node.start(same_data=True, settings=[SHORT_WARM_UP])  # the test waits for its end
    node.await_warm_up()
    check_equal(over_http(node, "shop"), EMPTY, "the list after the warm-up")
    check("Warming up" not in (text := run(node, "status")), text)
    node.stop()
    node.start(same_data=True)
    check_equal(over_http(node, "shop"), EMPTY, "the list after the next restart")


def test_a_node_that_has_lost_its_remembered_services_awaits_all(node):
    stop_with_a_service(node)
    file = node.data / "services"
    saved = file.read_bytes()
    for content in (None, b"", saved[:-1], saved.replace(b"shop", b"cart"), b"garbage" * 100):
        file.unlink() if content is None else file.write_bytes(content)
        node.log.truncate(0)
        node.start(same_data=True)
        check_equal([over_http(node, x) for x in ("shop", "cart")], [503] * 2, f"lists with the file {content}")
        if content is not None:
            await_log(node, "services-unreadable")
        node.stop()


def test_a_restore_into_a_new_folder_awaits_all_services_also_after_more_restarts(node):
    stop_with_a_service(node)
    run(node, "backup", "file", "--data-dir", node.data, server=False)
    node.starts += 1
    run(node, "restore", "file", "--data-dir", node.data, server=False)
    for end in (node.stop, node.kill, node.stop):
        node.start(same_data=True)
        check_answers(node, "shop", is_withheld=True)
        check_equal(targets(node), 503, "targets for Prometheus")
        register(node, "cart", "10.0.0.2")
        check_equal(len(over_http(node, "cart")["hosts"]), 1, "instances of a service that has returned")
        end()
    node.start(same_data=True, settings=[SHORT_WARM_UP])  # the test waits for its end
    node.await_warm_up()
    check_answers(node, "shop", is_withheld=False)
    node.stop()
    node.start(same_data=True)
    check_answers(node, "shop", is_withheld=False)


def test_a_node_remembers_that_it_had_no_services(node):
    node.start()
    wait_for((node.data / "services").exists, "the node has saved that it has no services")
    node.kill()
    node.start(same_data=True)
    check_answers(node, "shop", is_withheld=False)


def test_a_restore_into_a_folder_that_had_no_services_awaits_all(node):
    stop_with_a_service(node)
    run(node, "backup", "file", "--data-dir", node.data, server=False)
    node.start()  # as a replacement machine does after the installation
    wait_for((node.data / "services").exists, "the node has saved that it has no services")
    node.stop()
    run(node, "restore", "file", "--replace", "--data-dir", node.data, server=False)
    node.start(same_data=True)
    check_answers(node, "shop", is_withheld=True)


def test_a_node_serves_while_it_cannot_save_remembered_services(node):
    stop_with_a_service(node)
    obstacle = node.data / "services.new"
    obstacle.mkdir()
    node.start(same_data=True)
    register(node, "cart", "10.0.0.2")
    await_log(node, "services-not-saved")
    check_equal((over_http(node, "shop"), len(over_http(node, "cart")["hosts"])), (503, 1), "lists")
    obstacle.rmdir()
    node.await_remembered("cart")


def test_a_new_subscriber_gets_a_current_time_and_then_a_newer_push(node):
    """SDKs ignore a list that is not newer than theirs, which may be from another server."""

    async def play():
        before_ms = time.time_ns() // 1_000_000
        response, push = await subscribe(node, "shop", GO)
        check(response["lastRefTime"] >= before_ms, f"the response is older than {before_ms}: {response}")
        pushed = await push()
        check(pushed["lastRefTime"] > response["lastRefTime"] and pushed["hosts"] == response["hosts"], f"{pushed}")

    node.start()
    register(node, "shop", "10.0.0.1")
    time.sleep(0.1)  # the time of the change is then in the past
    asyncio.run(play())
