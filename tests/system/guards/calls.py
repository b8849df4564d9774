"""Each call of the tables, with parameters that reach its work, and with large bodies."""

import functools
import json
import urllib.parse

from tests.harness.grpc_wire import CallFailed
from tests.harness.sdk import PlainConnection, Sdk, envelope, message, on_loop
from tests.harness.web import MULTIPART, multipart
from tests.system.ai.registry import as_text, card, direct
from tests.system.ai.resources import agent_spec, packed, skill
from tests.system.guards import inputs
from tests.system.guards.crowd import LISTENERS_IP, reset, sent
from tests.system.guards.requests import JSON, KIB, MIB, Request, answer_on, has_answer
from tests.system.guards.rows import grpc_types, http_rows
from tests.system.logins.namespaces import GROUP, NAME, NAMED, SPACE, USUAL

# The missing configuration for which all listeners wait.
AWAITED = "awaited"
# An MCP server whose endpoints register themselves.
REFERRING = "referring"
INSTANCE = {"ip": LISTENERS_IP, "port": 1}
SERVER = {"name": NAME, "protocol": "mcp-sse", "version": "1", "versionDetail": {"version": "1"}}
# The largest skill or AgentSpec, in a short archive.
LARGE_FILES = {"zeros": bytes(7 * MIB)}
# Calls ignore the parameters of other calls. All addresses are on loopback.
ONE = {
    **{key: x for key, x in USUAL.items() if key != "search"}, **NAMED, **INSTANCE,
    "key": f"{GROUP}@@{NAME}", "name": NAME, "site": NAME, "home": NAME, "namespace": SPACE, "namespaceName": SPACE,
    "customNamespaceId": SPACE, "targetNamespaceId": SPACE, "content": "text", "ids": 1, "clusterName": "DEFAULT",
    "instance": f"{LISTENERS_IP}:1", "enabled": "true", "metadata": '{"a":"b"}', "weight": 2,
    "healthy": "true", "protectThreshold": 0, "username": "somebody", "password": "a-password", "reason": "test",
    "clientId": "unknown", "version": "1",
}
ALL = {**USUAL, "namespaceId": SPACE, "tenant": SPACE, "from": SPACE, "to": "public", "dataId": "", "group": "",
       "pageSize": 500, "limit": 500, "everywhere": "true", "instance": LISTENERS_IP, "weight": 2}
# Further parameters, for the paths that contain the key.
MORE = {
    "/ai/": {"serverSpecification": SERVER, "endpointSpecification": direct(1), "agentCard": card(NAME, "1")},
    **dict.fromkeys(("/ai/prompt", "/ai/skills", "/ai/agentspecs"),
                    {"version": "0.0.1", "template": "text", "labels": {"stable": "0.0.1"}, "label": "stable",
                     "scope": "PUBLIC", "overwrite": "true"}),
    "/service/list": {"groupName": GROUP},
    **dict.fromkeys(("/ns/cluster", "/service/cluster"),
                    {"checkPort": 1, "useInstancePort4Check": "true", "healthChecker": {"type": "NONE"}}),
    "/switches": {"entry": "defaultCacheMillis", "value": 3000},
    "/gray": {"grayName": "gray", "grayRuleExp": "a=b", "grayMatchRuleExp": "a=b", "grayVersion": "1.0.0"},
    "/configs/check": {"type": "yaml"},
    "/rollouts": {"addresses": LISTENERS_IP, "type": "yaml"},
    "/capacity": {"quota": 1_000_000},
    "/log": {"logName": "naming-main", "logLevel": "info", "level": "info"},
    "/loader/": {"count": 1000, "connectionId": "unknown"},
    "/sites": {"match": f"{SPACE}>>*>>*", "services": SPACE, "networks": "127.0.0.0/8", "min": 1},
    "/sites/configs": {"group": f"{SPACE}/{GROUP}"},
    "/beat": {"serviceName": f"{GROUP}@@{NAME}"},
    "/console/namespaces": {"namespaceShowName": SPACE},
    "/node/list": {"state": "UP"},
    "/store/remove": {"member": 9},
    "/bridges": {"paused": "false", "outdated": "0" * 32},
    "/audit": {"from": 0, "to": 1 << 50},
    "/live": {"part": "nacre/admin/configs/missing"},
    "/configs/listener": {"Listening-Configs": f"{NAME}\2{GROUP}\2\2{SPACE}\1"},
}
# Parameters that select other work in the same row.
SELECTORS = {"GET /v1/cs/configs": [{"exportV2": "true", "tenant": SPACE, "ids": ""}],
             f"GET /nacre/admin/services/{GROUP}@@{NAME}/trace":
                 [{"namespaceId": SPACE, "joined": "true", "limit": 200}]}
# The router refuses some long names for all of Nacos' calls, so the texts have a request of their own.
NAMES = ("serviceName", "service", "dataId", "mcpName", "agentName", "key", "name", "username", "metadata", "clusters",
         "promptKey", "skillName")
TEXTS = ("content", "desc", "namespaceDesc", "reason", "message", "password", "text", "ids", "addresses", "template",
         "labels", "bizTags")
CALLS_PER_CONNECTION = 500


@functools.cache
def long_fields(names):
    return dict.fromkeys(names, "1234567," * (25 * KIB))


@functools.cache
def large_bodies():
    """The parameters that each replaces, its type and its bytes. They pass the limits that all calls share."""
    forms = [(x, Request.content_type, "&".join(map("=".join, long_fields(x).items())).encode()) for x in (NAMES, TEXTS)]
    return [*forms, ((), JSON, inputs.numbers(inputs.VALUES)), ((), MULTIPART, multipart(file=b"x" * (4 * MIB)))]


@functools.cache
def short_bodies():
    """The type and the bytes, for the paths that end with the key."""
    config = {"namespaceId": SPACE, "groupName": GROUP, "dataId": "imported", "content": "text"}
    return {"/config/import": (MULTIPART, multipart(file=inputs.archive({f"{GROUP}/imported": "text"}))),
            "/config/clone": (JSON, json.dumps([{"cfgId": 1, "configId": 1, "targetDataId": "copy"}]).encode()),
            "/skills/upload": (MULTIPART, multipart(file=packed(skill(NAME, files=LARGE_FILES)))),
            "/agentspecs/upload": (MULTIPART, multipart(file=packed(agent_spec(NAME, LARGE_FILES)))),
            "/ops/raft": (JSON, b'{"command":"doSnapshot"}'),
            "/core/ops/log": (JSON, json.dumps(MORE["/log"]).encode()),
            "/admin/import": (JSON, json.dumps({"configs": [config]}).encode())}


class HttpCaller:
    def __init__(self, sock):
        self.sock = sock

    def is_answered(self):
        return has_answer(self.sock)

    def answer(self):
        return answer_on(self.sock)

    def close(self):
        reset(self.sock)


class HttpCall:
    def __init__(self, row, unused_port):
        self.row, self.name, self.topic = row, str(row), row.topic
        self.is_read = row.method == "GET"
        self.more = {key: as_text(x) for part, some in MORE.items() if part in row.path for key, x in some.items()}
        self.more["servers"] = f"http://127.0.0.1:{unused_port}"

    def request(self, query, content_type, body, without=()):
        query = {key: x for key, x in {**query, **self.more}.items() if key not in without}
        return Request(self.row.method, f"{self.row.target()}?{urllib.parse.urlencode(query)}", body, content_type)

    def short_requests(self, client_id):
        queries = [{**ONE, "clientId": client_id}, ALL, *SELECTORS.get(self.name, [])]
        if self.topic.startswith("Listeners"):
            queries[0] = {**ONE, "dataId": AWAITED, "key": f"{GROUP}@@{AWAITED}"}
        body = next((x for end, x in short_bodies().items() if self.name.endswith(end)), (Request.content_type, b""))
        return [self.request(x, *body) for x in queries]

    def large_requests(self):
        requests = [self.request(ONE, content_type, body, names) for names, content_type, body in large_bodies()]
        if self.is_read:  # the node ignores its form
            for request, names in zip(requests, (NAMES, TEXTS)):
                request.target += "".join(f"&{key}={x[:40 * KIB]}" for key, x in long_fields(names).items())
        return requests

    @staticmethod
    def begin(node, token, request, source):
        return HttpCaller(request.begin(node.port, token, source))

    @staticmethod
    def flood(node, token, requests, count, source):
        """Every other caller leaves immediately. @returns the others"""
        callers = []
        for data in [x.head(token) + x.body for x in requests] * (count // 2 // len(requests)):
            sent(node.port, data, source).close()
            callers.append(HttpCaller(sent(node.port, data, source)))
        return callers


class ImportCall(HttpCall):
    """A short file that stands for much work."""

    def __init__(self, name, request):
        self.name, self.topic, self.is_read = name, name, True
        self.file = request

    def short_requests(self, _):
        return []

    def large_requests(self):
        return [self.file]


class GrpcCaller:
    def __init__(self, node, source):
        self.sdk = Sdk(node, source=source, kind=PlainConnection)
        self.calls = []

    def send(self, data, count):
        self.calls = on_loop(lambda: [self.sdk.connection.open_call(data) for _ in range(count)])

    def is_answered(self):
        return self.calls[-1].done()

    def answer(self):
        try:
            body = self.calls[-1].result()[1]
        except CallFailed as failure:
            if failure.status is None:
                raise
            return f"status {failure.status}", ""
        return body["errorCode"] or 200, body.get("message", "")

    def close(self):
        self.sdk.close()


class GrpcCall:
    topic, is_read = "gRPC", False

    def __init__(self, kind):
        self.kind, self.name = kind, f"gRPC {kind}"
        endpoint = {"address": LISTENERS_IP, "port": 1, "version": "1"}
        action = ("batchRegister" if "Batch" in kind else "register") + ("Endpoint" if "Endpoint" in kind else "Instance")
        self.body = {**NAMED, **endpoint, "namespace": SPACE, "type": action, "pageNo": 1, "pageSize": 500,
                     "subscribe": True, "listen": True, "watchType": "WATCH", "initializing": True, "content": "text",
                     "groupKeyPattern": f"{SPACE}>>*>>*-77*", "instance": INSTANCE, "instances": [INSTANCE],
                     "endpoint": endpoint, "endpoints": [endpoint], **MORE["/ai/"],
                     "configListenContexts": [{"tenant": SPACE, "group": GROUP, "dataId": NAME, "md5": ""}]}
        if "Persistent" in kind:
            self.body["serviceName"] = "persistent"
        if "Prompt" in kind:
            self.body["version"] = NAMED["version"]
        if "McpServerEndpoint" in kind:
            self.body["mcpName"] = REFERRING

    def short_requests(self, _):
        return [self.body]

    def large_requests(self):
        many = range(1, 9000)
        lists = {key: [{**self.body[key][0], "port": x, "dataId": str(x)} for x in many]
                 for key in ("instances", "endpoints", "configListenContexts")}
        lists["receivedGroupKeys"] = [f"{SPACE}@@{GROUP}@@{x}" for x in many]
        return [json.dumps({**self.body, **x}).encode() for x in (long_fields(NAMES), long_fields(TEXTS), lists)]

    def message(self, token, body):
        return message(envelope(self.kind, body, {"accessToken": token} if token else {}))

    def begin(self, node, token, request, source):
        caller = GrpcCaller(node, source)
        caller.send(self.message(token, request), 1)
        return caller

    def flood(self, node, token, requests, count, source):
        """Every other caller leaves immediately. @returns the others"""
        callers = [GrpcCaller(node, source) for _ in range(max(2, count // CALLS_PER_CONNECTION))]
        [request] = requests
        for caller in callers:
            caller.send(self.message(token, request), count // len(callers))
        for caller in callers[::2]:
            on_loop(caller.sdk.connection.close)
        return callers[1::2]


def all_calls(unused_port):
    """@param unused_port stands for Nacos and for other sites"""
    return [*(HttpCall(x, unused_port) for x in http_rows()), *map(GrpcCall, ["ServerCheckRequest", *grpc_types()]),
            *(ImportCall(*x) for x in inputs.imports())]
