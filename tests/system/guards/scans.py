"""Scans, imports and callers that leave don't hold up other clients."""

import itertools
import json
import socket

from tests.harness.checks import SLOWNESS, check, check_equal, wait_for
from tests.harness.grpc_wire import registration
from tests.harness.nodes import CONFIGS, INSTANCE
from tests.harness.sdk import PlainConnection, envelope, message, on_loop, outcome_of
from tests.harness.web import MULTIPART, multipart
from tests.system.ai.registry import card
from tests.system.guards import inputs
from tests.system.guards.busy_node import paused
from tests.system.guards.crowd import LISTENERS_IP, PROMPT_PUSHES, Watcher, add_listeners, call_all, sent
from tests.system.guards.requests import JSON, Request, answer_on, form, has_answer
from tests.system.guards.stopwatch import Stopwatch

STATUS = Request("GET", "/nacre/admin/status")
STRANGER = "127.0.4.1"
FLOOD = 2000
SERVICE_LISTS = ("/nacos/v1/ns/service/list?pageNo=1&pageSize=10", "/nacos/v1/ns/catalog/services?pageNo=1&pageSize=10",
                 "/nacos/v3/admin/ns/service/list", "/nacre/admin/services", "/nacos/prometheus")


def check_floods(site, targets, shown, resource=None):
    """@param shown is part of the answer that an administrator gets afterwards"""
    node = site.start(PROMPT_PUSHES)
    token = node.add_user("guest", resource, "r")
    add_listeners(site, node, "application-shared")
    watcher = Watcher(site, node)
    for request in (Request("GET", x) for x in targets):
        check_equal(request.send(node.port, token, STRANGER)[0], 200, request.target)
        for _ in range(FLOOD):
            sent(node.port, request.head(token), STRANGER).close()
        watcher.check_delay()
        wait_for(lambda: shown in request.send(node.port, node.token)[1], f"{request.target} is answered again")


def test_lists_of_missing_configurations_delay_no_notification(site):
    check_floods(site, ["/nacre/admin/configs/missing"], "application-")


def test_lists_of_listeners_by_configuration_delay_no_notification(site):
    targets = [f"{CONFIGS}/listener?dataId=application-shared&group=G", "/nacre/admin/configs?key=G@@application-shared"]
    check_floods(site, targets, LISTENERS_IP, "public:*:*")


def test_lists_of_listeners_by_address_delay_no_notification(site):
    targets = [f"{x}?ip={LISTENERS_IP}" for x in ("/nacre/admin/configs/listened", "/nacos/v1/cs/listener")]
    check_floods(site, targets, "application-", "public:*:*")


def test_a_slow_import_holds_up_no_backup_and_no_list(site):
    node = site.start()
    node.register("shop", "10.0.0.1")
    node.publish("app", "text")
    before = node.cpu_s()
    uploads = [site.closing(inputs.sql_upload(x).begin(node.port, node.token, STRANGER))
               for x in (inputs.sql_with_many_assignments(), inputs.sql_with_many_tenants())]
    wait_for(lambda: node.cpu_s() - before > 0.3 or all(map(has_answer, uploads)), "the node reads the files")
    for target in ("/nacre/admin/store/copy", *SERVICE_LISTS, "/nacre/admin/configs/list", f"{inputs.MCP}/list",
                   "/nacre/admin/audit", "/nacre/admin/limits"):
        with Request("GET", target).begin(node.port, node.token) as sock:
            check(Stopwatch(node).within(3 * SLOWNESS, lambda: has_answer(sock)), f"{target} waits for the import")
            check_equal(answer_on(sock)[0], 200, target)


def verdict_of(answer):
    status, text = answer
    if status != 200:
        return f"{status} {text}"
    report = json.loads(text)
    return "healthy" if report["healthy"] else " ".join(x["name"] for x in report["problems"])


def healthy_cluster(site):
    nodes = site.cluster(3)
    for node in nodes:
        wait_for(lambda: verdict_of(STATUS.send(node.port, nodes[0].token)) == "healthy", "the cluster is healthy")
    return nodes


def test_the_status_stays_healthy_while_a_guest_asks_on_many_connections(site):
    node = healthy_cluster(site)[0]
    token = node.add_user("guest")
    connections = [site.closing(STATUS.begin(node.port, token, STRANGER)) for _ in range(300)]
    verdicts, refused = [], 0
    for _ in range(10):
        answers = [answer_on(x) for x in connections]
        check({x for x, _ in answers} <= {200, 503}, f"the guest gets {set(map(verdict_of, answers))}")
        refused += sum(x == 503 for x, _ in answers)
        with paused(node):  # so that all requests arrive together
            for sock in connections:
                sock.sendall(STATUS.head(token))
            own = site.closing(STATUS.begin(node.port, node.token))
        verdicts.append(verdict_of(answer_on(own)))
    check_equal(verdicts, ["healthy"] * 10, "the checks of the administrator")
    refused += sum(answer_on(x)[0] == 503 for x in connections)
    limits = json.loads(Request("GET", "/nacre/admin/limits").send(node.port, node.token)[1])["limits"]
    queues = next(x for x in limits if x["name"] == "slow requests in queues")
    check(queues["refused"] == refused and queues["peak"] > 0, f"after {refused} refusals, the limits have {queues}")


def test_fifty_monitors_at_once_see_a_healthy_status(site):
    nodes = healthy_cluster(site)
    for sources in ([STRANGER] * 50, [f"127.0.5.{x}" for x in range(1, 51)]):
        for asked in (nodes[:1], nodes):
            with paused(nodes[0]):
                checks = [site.closing(STATUS.begin(node.port, nodes[0].token, source))
                          for node, source in zip(itertools.cycle(asked), sources)]
            check_equal({verdict_of(answer_on(x)) for x in checks}, {"healthy"}, "the verdicts")


def test_a_frozen_member_holds_up_no_local_report_and_no_batch(site):
    nodes = healthy_cluster(site)
    node = nodes[0]
    node.register("shop", "10.0.0.1")
    leader = node.get("/nacre/admin/status")["leader"]
    with paused(next(x for x in nodes[1:] if x.address != leader)):
        for _ in range(10):
            site.closing(Request("GET", "/nacos/v1/ns/service/subscribers?serviceName=shop").begin(node.port, node.token))
        for request in (Request("GET", "/nacre/admin/configs/missing"),
                        Request("PUT", f"{INSTANCE}/metadata/batch", form(serviceName="shop", metadata="a=b"))):
            with request.begin(node.port, node.token) as sock:
                check(Stopwatch(node).within(3 * SLOWNESS, lambda: has_answer(sock)), f"{request.target} waits")
                check_equal(answer_on(sock)[0], 200, request.target)


def test_a_crowd_behind_one_address_can_start_its_fuzzy_watches_together(site):
    node = site.start()
    call_all(site.sdk(node, node.token), "InstanceRequest", (registration(f"shop-{x}", "10.0.0.1") for x in range(1000)))
    sdks = [site.sdk(node, node.token, kind=PlainConnection) for _ in range(150)]
    watches = [{"groupKeyPattern": f"public>>*>>*other-{x}*", "watchType": "WATCH", "namespace": "public"} for x in range(10)]
    with paused(node):
        calls = [sdk.begin(message(envelope("NamingFuzzyWatchRequest", x, sdk.login))) for sdk in sdks for x in watches]
    check_equal({outcome_of(x) for x in calls}, {("error", 0)}, "the answers")


def test_a_client_that_half_closes_gets_its_list(site):
    """As `nc -N` does."""
    node = site.start()
    call_all(site.sdk(node, node.token), "InstanceRequest", (registration(f"shop-{x}", "10.0.0.1") for x in range(2000)))
    for target in SERVICE_LISTS * 5:
        with paused(node):  # so that the end arrives with the request
            sock = site.closing(Request("GET", target).begin(node.port, node.token))
            sock.shutdown(socket.SHUT_WR)
        status, text = answer_on(sock)
        check(status == 200 and "shop-" in text, f"{target}: {status} {text[:200]}")


def test_a_write_is_carried_out_if_its_caller_leaves_immediately(site):
    node = site.start()
    node.publish("deleted", "text")
    node.publish("original", "text")
    original = node.get("/nacos/v3/admin/cs/config", dataId="original", groupName="G")["data"]["id"]
    imported = {"namespaceId": "public", "groupName": "G", "dataId": "imported", "content": "text"}
    writes = [
        Request("POST", CONFIGS, form(dataId="published", group="G", content="text")),
        Request("DELETE", f"{CONFIGS}?dataId=deleted&group=G"),
        Request("POST", INSTANCE, form(serviceName="ephemeral", ip="127.0.0.9", port=1)),
        Request("POST", INSTANCE, form(serviceName="persistent", ip="127.0.0.9", port=1, ephemeral="false")),
        Request("POST", inputs.A2A, form(agentCard=json.dumps(card("agent", "1")))),
        Request("POST", f"{inputs.IMPORT}?namespaceId=public", multipart(file=inputs.archive({"G/unpacked": "text"})),
                MULTIPART),
        Request("POST", f"{inputs.CLONE}?namespaceId=public",
                json.dumps([{"configId": original, "targetDataId": "cloned"}]).encode(), JSON),
        Request("POST", "/nacre/admin/import", json.dumps({"configs": [imported]}).encode(), JSON),
    ]
    sdk = site.sdk(node, node.token, kind=PlainConnection)
    with paused(node):  # so that the end arrives with the request
        for request in writes:
            request.begin(node.port, node.token).close()
        sdk.begin(message(envelope("ConfigPublishRequest", {"dataId": "grpc", "group": "G", "content": "text"}, sdk.login)))
        on_loop(sdk.connection.close)
    for service in ("ephemeral", "persistent"):
        wait_for(lambda: "127.0.0.9" in node.request("GET", f"{INSTANCE}/list", serviceName=service)[1],
                 f"the {service} instance is registered")
    for name in ("published", "unpacked", "cloned", "imported", "grpc"):
        wait_for(lambda: node.request("GET", CONFIGS, dataId=name, group="G") == (200, "text"), f"`{name}` exists")
    wait_for(lambda: node.request("GET", CONFIGS, dataId="deleted", group="G")[0] == 404, "the deletion")
    wait_for(lambda: node.request("GET", inputs.A2A, agentName="agent")[0] == 200, "the agent exists")
