"""Each fault of the proxy, in front of a real node."""

import asyncio
import http.client
import select
import socket
import time
import urllib.parse

from tests.harness import grpc_wire, wire
from tests.harness.checks import TIMEOUT_S, Failed, check, check_equal, eventually
from tests.harness.nodes import CONFIGS
from tests.harness.proxy import GRPC_OFFSET, Proxy

# A busy machine can only make a silence longer, so this short wait never fails a test wrongly.
SILENCE_S = 0.2
FOR_EVER_S = 3600
KEY = {"dataId": "app", "group": "G"}
CONFIG = f"{CONFIGS}?{urllib.parse.urlencode(KEY)}"


class Client(http.client.HTTPConnection):
    """One connection, which never opens again."""

    auto_open = False

    def __init__(self, proxy):
        super().__init__("127.0.0.1", proxy.port, timeout=TIMEOUT_S)
        self.connect()

    def answer(self):
        answer = self.getresponse()
        return answer.status, answer.read().decode()

    def get(self, target=wire.LIVENESS):
        self.request("GET", target)
        return self.answer()

    def start_publish(self, content, chunked=False):
        body = urllib.parse.urlencode({**KEY, "content": content}).encode()
        form = {"Content-Type": "application/x-www-form-urlencoded"}
        self.request("POST", CONFIGS, [body[:9], body[9:]] if chunked else body, form)

    def publish(self, content, chunked=False):
        self.start_publish(content, chunked)
        return self.answer()

    def is_silent(self):
        return not select.select([self.sock], [], [], SILENCE_S)[0]


def start(run):
    node = run.node()
    node.start()
    return node, Proxy(node.port, grpc=True)


def content_in(node):
    status, text = node.request("GET", CONFIGS, **KEY)
    return text if status == 200 else None


async def connect_grpc(proxy):
    return await grpc_wire.connect_sdk(proxy.port + GRPC_OFFSET)


def start_call(connection):
    return asyncio.ensure_future(connection.call("HealthCheckRequest", {}))


async def is_held(call):
    return not (await asyncio.wait([call], timeout=SILENCE_S))[0]


async def check_answered(call):
    check_equal((await call)[0], "HealthCheckResponse", "the answer over gRPC")


async def test_the_proxy_forwards_http_and_grpc(run):
    _, proxy = start(run)
    client = Client(proxy)
    for content, chunked in (("x" * 2_000_000, False), ("in chunks", True)):
        check_equal(client.publish(content, chunked), (200, "true"), "a publish")
        check(client.get(CONFIG) == (200, content), "the content has changed on its way")
    await check_answered(start_call(await connect_grpc(proxy)))
    closed = await wire.exchange(proxy.port, wire.LAST_REQUEST)
    check_equal((wire.all_answers(closed.data)[0].status, closed.end), (200, "end"), "a last request")


def test_the_proxy_leaves_the_grpc_port_alone_unless_it_is_wanted(run):
    node = run.node()
    node.start()
    proxy = Proxy(node.port)
    check_equal(Client(proxy).get()[0], 200, "status")
    with socket.socket() as probe:
        check(probe.connect_ex(("127.0.0.1", proxy.port + GRPC_OFFSET)) != 0, "the gRPC port is open")


async def test_a_delay_applies_to_http_and_grpc(run):
    _, proxy = start(run)
    client, connection = Client(proxy), await connect_grpc(proxy)
    proxy.delay(SILENCE_S)
    began = time.monotonic()
    check_equal(client.get()[0], 200, "status")
    check(time.monotonic() - began >= SILENCE_S, "HTTP is not delayed")
    began = time.monotonic()
    await check_answered(start_call(connection))
    check(time.monotonic() - began >= SILENCE_S, "gRPC is not delayed")


async def test_a_delay_for_a_path_holds_only_its_answers(run):
    node, proxy = start(run)
    client = Client(proxy)
    proxy.delay(FOR_EVER_S, path="/cs/")
    check_equal(client.get()[0], 200, "another path")
    client.start_publish("late")
    eventually(lambda: content_in(node) == "late", TIMEOUT_S, "the request arrives")
    check(client.is_silent(), "the answer is not delayed")
    check_equal(Client(proxy).get()[0], 200, "another connection")
    await check_answered(start_call(await connect_grpc(proxy)))
    check_equal(proxy.hits, [CONFIGS], "delayed requests")
    proxy.restore()
    check_equal(client.answer(), (200, "true"), "the late answer")


async def test_a_frozen_proxy_passes_nothing_and_loses_nothing(run):
    node, proxy = start(run)
    old, connection = Client(proxy), await connect_grpc(proxy)
    check_equal(old.get()[0], 200, "status")
    proxy.freeze()
    old.start_publish("held")
    new = Client(proxy)
    new.request("GET", wire.LIVENESS)
    call = start_call(connection)
    check(await is_held(call) and old.is_silent() and new.is_silent(), "an answer has passed")
    check_equal(content_in(node), None, "the content in the node")
    proxy.restore()
    check_equal((old.answer(), new.answer()[0]), ((200, "true"), 200), "the answers")
    check_equal(content_in(node), "held", "the content in the node")
    await check_answered(call)


def test_a_frozen_proxy_hides_that_the_server_has_ended(run):
    node, proxy = start(run)
    client = Client(proxy)
    check_equal(client.get()[0], 200, "status")
    proxy.freeze()
    node.kill()
    check(client.is_silent(), "the connection has closed")
    proxy.restore()
    check_equal(client.sock.recv(1), b"", "the end of the connection")


async def test_a_cut_closes_old_and_new_connections(run):
    _, proxy = start(run)
    old, connection = Client(proxy), await connect_grpc(proxy)
    check_equal(old.get()[0], 200, "status")
    proxy.cut()
    await asyncio.wait_for(connection.lost, TIMEOUT_S)
    for client in (old, Client(proxy)):
        try:
            answer = client.get()
        except ConnectionError:
            continue
        raise Failed(f"an answer has passed: {answer}")
    proxy.restore()
    check_equal(Client(proxy).get()[0], 200, "status")
    await check_answered(start_call(await connect_grpc(proxy)))


async def test_refusals_reach_open_connections_and_leave_grpc_alone(run):
    node, proxy = start(run)
    client = Client(proxy)
    check_equal(client.publish("first"), (200, "true"), "a publish")
    proxy.refuse(503)
    for chunked in (False, True):
        check_equal(client.publish("second", chunked), (503, ""), "a publish")
    check_equal(Client(proxy).get(), (503, ""), "a new connection")
    check_equal((await wire.ask(proxy.port, "GET", wire.LIVENESS)).status, 503, "a last request")
    check_equal(content_in(node), "first", "the content in the node")
    await check_answered(start_call(await connect_grpc(proxy)))
    proxy.restore()
    check_equal(client.get(CONFIG), (200, "first"), "the same connection afterwards")


def test_refusals_can_be_limited_to_paths(run):
    _, proxy = start(run)
    client = Client(proxy)
    proxy.refuse(404, path=r"/configs\?.*dataId=app")
    check_equal(client.publish("first"), (200, "true"), "a request without this query")
    check_equal(client.get(CONFIG), (404, ""), "a request with it")
    check_equal(client.get()[0], 200, "another path")
    check_equal(proxy.hits, [CONFIG], "refused requests")
