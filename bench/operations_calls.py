"""The operations of `bench.operations`: reads and writes over HTTP, requests of SDKs, and commands."""

import itertools
import json
import urllib.parse
from collections.abc import Callable, Iterator
from functools import partial
from typing import Any, NamedTuple

from bench import operations_sites as sites
from bench.operations_sites import GROUP, Fields, Request, Site, address, name
from tests.harness import commands, openapi, sdk
from tests.harness.nodes import CONFIGS, INSTANCE
from tests.system.ai import registry

ADMIN = "/nacre/admin"
# Calls with GET that move clients to other nodes.
NO_READS = "/nacos/v2/core/loader/reload", "/nacos/v2/core/loader/smartReload"
# Optional parameters that each call gets.
ALWAYS = {"namespaceId", "pageNo", "pageSize", "limit"}
# Each of these optional parameters gives a call another row.
FILTERS = {"dataId", "service", "serviceNameParam", "instance", "text", "query", "config", "ids", "mcpName",
           "agentName", "promptKey", "skillName", "username", "user"}
# These calls need one of their filters.
NEED_FILTER = {f"{ADMIN}/why", registry.MCP, "/nacos/v3/console/ai/mcp", f"{ADMIN}/configs/listening",
               f"{ADMIN}/services/subscribers"}
# Names that mean something else in paths with this text: the parameter, and the one whose value it takes.
MEANINGS = {"/skills": {"name": "skillName"}, "/agentspecs": {"name": "agentSpecName", "version": "specVersion"},
            "/statuses": {"key": "groupedService"}, "/actors": {"id": "actorId"},
            "/cs/": {"ip": "clientIp"}, "/listened": {"ip": "clientIp"}, "/configs": {"text": "dataId"}}
# Other uses of a call, which its parameters don't show.
VARIANTS: list[tuple[str, Fields]] = [
    (CONFIGS, {"search": "blur", "dataId": "", "group": ""}),
    (CONFIGS, {"show": "all"}),
    ("/nacos/v1/ns/catalog/services", {"withInstances": "true"}),
    ("/nacos/v1/auth/permissions", {"search": "blur"}),
    (f"{ADMIN}/configs/list", {"text": "nowhere", "inContent": "true"}),
]


class Answer(NamedTuple):
    size: int
    error: str = ""


class Caller:
    """A user who works with the items of this number, which are in the namespace of this number."""

    def __init__(self, site: Site, user: str, number: int) -> None:
        self.site, self.node, self.connection = site, site.log_in(user), site.connect()
        self.sdk = sdk.Sdk(self.node, self.node.token, kind=sdk.PlainConnection)
        self.values = values_of(site, number)
        commands.run(self.node, "context", "add", "site", self.node.address, "--user", user,
                     text=f"{sites.PASSWORD}\n", server=False)

    def send(self, request: Request) -> Answer:
        try:
            status, body = request.send(self.connection, self.node.token)
        except ConnectionError:  # the node closes idle connections, and some after an error
            self.connection.close()
            status, body = request.send(self.connection, self.node.token)
        return Answer(len(body), "" if status // 100 == 2 else f"{status} {body[:200].decode(errors='replace')}")

    def call(self, kind: str, body: Fields) -> Answer:
        answer = self.sdk.try_to_call(kind, body)
        error = "" if answer["resultCode"] == 200 else f"{answer['errorCode']} {answer.get('message')}"
        return Answer(len(json.dumps(answer, separators=(",", ":"))), error)

    def execute(self, line: str) -> Answer:
        done = self.node.execute(*line.format(**self.values).split(), "--context", "site", timeout_s=sites.PATIENCE_S)
        failed = done.returncode not in (0, commands.UNHEALTHY)
        return Answer(len(done.stdout), f"exit {done.returncode} {done.stderr}" if failed else "")


Operation = Callable[[Caller], Answer]
Step = Request | tuple[str, Fields]  # over HTTP or gRPC


def values_of(site: Site, number: int) -> Fields:
    """The value for each name of a parameter."""
    namespace = f"ns{number}"
    service, config, user = (name(x, number) for x in ("service", "config", "user"))
    key = {"tenant": namespace, "group": GROUP, "dataId": config}
    config_id = site.admin.get(CONFIGS, show="all", **key)["id"]
    connection = site.admin.get(f"{ADMIN}/connections", ip=sites.client_address(number))["connections"][0]
    return key | {
        "namespaceId": namespace, "customNamespaceId": namespace, "groupName": GROUP, "from": namespace, "to": "public",
        "pageNo": 1, "pageSize": 10, "limit": 10, "part": "nacre/admin/status",
        "service": service, "serviceName": service, "serviceNameParam": service, "text": service,
        "groupedService": f"{namespace}##{GROUP}@@{service}", "clusterName": "DEFAULT",
        "ip": address(number), "port": 8080, "instance": f"{address(number)}:8080",
        "clientIp": sites.client_address(number), "clientId": connection["id"],
        "key": config, "config": f"{GROUP}@@{config}", "id": config_id, "ids": config_id,
        "nid": site.admin.get("/nacos/v1/cs/history", search="accurate", **key)["pageItems"][0]["id"],
        "actorId": site.admin.get(f"{ADMIN}/actors", kind="service", key=service)["actors"][0]["id"],
        "promptKey": name("prompt", number), "skillName": name("skill", number), "query": name("skill", number),
        "agentSpecName": name("spec", number), "mcpName": name("server", number), "agentName": name("agent", number),
        "version": "1.0.0", "specVersion": "0.0.1", "search": "blur",
        "username": user, "user": user, "role": user, "resource": f"{namespace}:*:*", "action": "rw",
    }


def read(path: str, names: list[str], given: Fields, caller: Caller) -> Answer:
    """A parameter without a known value gets its own name. If the call fails with it, the report shows that."""
    meanings = {x: y for part, names_there in MEANINGS.items() if part in path for x, y in names_there.items()}
    fields = {x: caller.values.get(meanings.get(x, x), x) for x in names} | given
    in_path = {x: urllib.parse.quote(str(fields.pop(x))) for x in names if f"{{{x}}}" in path}
    return caller.send(Request("GET", path.format(**in_path), fields))


def reads(binary: str) -> Iterator[tuple[str, Operation]]:
    document = openapi.Document(openapi.printed_document(binary))
    for (method, path), operation in document.operations.items():
        if method != "GET" or path.startswith(NO_READS):
            continue
        parameters = [document.resolve(x) for x in operation.get("parameters", [])]
        names = [x["name"] for x in parameters if x.get("required") or x["name"] in ALWAYS]
        if path not in NEED_FILTER:
            yield f"GET {path}", partial(read, path, names, {})
        for one in (x["name"] for x in parameters if x["name"] in FILTERS and x["name"] not in names):
            yield f"GET {path}?{one}", partial(read, path, [*names, one], {})
        for given in (x for its_path, x in VARIANTS if its_path == path):
            yield f"GET {path}?{urllib.parse.urlencode(given)}", partial(read, path, names, given)


def writes(values: Fields, turn: int) -> dict[str, list[Step]]:
    """Each turn changes something. Most steps that add something are followed by its removal."""
    namespace, new = values["namespaceId"], name("new", turn)
    here = {"namespaceId": namespace}
    config = here | {"groupName": GROUP, "dataId": new}
    instance = here | {"serviceName": "written", "ip": "10.99.0.1", "port": 8080}
    override = {"instance": values["instance"], "weight": 2 + turn % 2}
    role = {"role": new, "username": values["username"]}
    permission = {"role": values["role"], "resource": f"{new}:*:*", "action": "r"}

    def added_and_removed(path: str, fields: Fields) -> list[Step]:
        return [Request("POST", path, fields), Request("DELETE", path, fields)]

    def removed_again(request: Request, key: str) -> list[Step]:
        return [request, Request("DELETE", request.path.removesuffix("/upload"), here | {key: new})]

    return {
        "register an instance": [Request("POST", INSTANCE, instance | {"weight": 1 + turn % 2})],
        "beat": [Request("PUT", f"{INSTANCE}/beat", instance)],
        "add and remove an instance": added_and_removed(INSTANCE, instance | {"port": 1}),
        "add and remove a persistent instance":
            added_and_removed(INSTANCE, instance | {"serviceName": "stored", "ephemeral": "false"}),
        "add and remove a service": added_and_removed("/nacos/v1/ns/service", here | {"serviceName": new}),
        "override": [Request("PUT", f"{ADMIN}/overrides", here | override | {"service": values["service"]})],
        "override everywhere": [Request("PUT", f"{ADMIN}/overrides", here | override | {"everywhere": "true"})],
        "publish": [sites.new_config(namespace, "written", turn)],
        "publish in the console": [Request("POST", f"{ADMIN}/configs/publish",
                                           config | {"dataId": "written", "content": f"version: {turn}"})],
        "add and remove a configuration": added_and_removed("/nacos/v3/admin/cs/config", config | {"content": "a"}),
        "add and remove a prompt": removed_again(sites.new_prompt(namespace, new), "promptKey"),
        "add and remove a skill": removed_again(sites.new_skill(namespace, new), "skillName"),
        "add and remove an MCP server": removed_again(sites.new_server(namespace, new), "mcpName"),
        "add and remove an agent": removed_again(sites.new_agent(namespace, new), "agentName"),
        "add and remove a namespace":
            added_and_removed("/nacos/v3/admin/core/namespace", {"namespaceId": new, "namespaceName": new}),
        "add and remove a role": added_and_removed("/nacos/v3/auth/role", role),
        "add and remove a permission": added_and_removed("/nacos/v3/auth/permission", permission),
    }


def sdk_requests(values: Fields, turn: int) -> dict[str, list[Step]]:
    namespace, new = values["namespaceId"], name("new", turn)
    here = {"namespaceId": namespace}
    service = {"namespace": namespace, "groupName": GROUP, "serviceName": values["service"]}
    instance = {"ip": "10.99.0.2", "port": 8080, "weight": 1 + turn % 2}
    persistent = service | {"serviceName": "stored", "instance": instance | {"ephemeral": False}}
    config = {"tenant": namespace, "group": GROUP, "dataId": values["dataId"]}
    endpoint = {"address": "10.99.0.2", "port": 8080, "version": "1.0.0"}

    def both(kind: str, body: Fields, key: str, *choices: Any) -> list[Step]:
        return [(kind, body | {key: x}) for x in choices]

    def watch(kind: str) -> list[Step]:
        return both(kind, {"groupKeyPattern": f"{namespace}>>*>>none*"}, "watchType", "WATCH", "CANCEL_WATCH")

    return {
        "health check": [("HealthCheckRequest", {})],
        "query a service": [("ServiceQueryRequest", service)],
        "list services": [("ServiceListRequest", service | {"pageNo": 1, "pageSize": 10})],
        "subscribe and cancel": both("SubscribeServiceRequest", service, "subscribe", True, False),
        "watch services and cancel": watch("NamingFuzzyWatchRequest"),
        "query a configuration": [("ConfigQueryRequest", config)],
        "listen and cancel":
            both("ConfigBatchListenRequest", {"configListenContexts": [config | {"md5": ""}]}, "listen", True, False),
        "watch configurations and cancel": watch("ConfigFuzzyWatchRequest"),
        "query a prompt": [("QueryPromptRequest", here | {"promptKey": values["promptKey"]})],
        "query an MCP server": [("QueryMcpServerRequest", here | {"mcpName": values["mcpName"]})],
        "query an agent": [("QueryAgentCardRequest", here | {"agentName": values["agentName"]})],
        "register": [("InstanceRequest", service | {"type": "registerInstance", "instance": instance})],
        "register a batch": [("BatchInstanceRequest", service | {"type": "batchRegisterInstance",
                                                                 "instances": [instance, instance | {"port": 1}]})],
        "add and remove a persistent instance":
            both("PersistentInstanceRequest", persistent, "type", "registerInstance", "deregisterInstance"),
        "publish": [("ConfigPublishRequest", config | {"dataId": "written", "content": f"version: {turn}"})],
        "add and remove a configuration": [("ConfigPublishRequest", config | {"dataId": new, "content": "a"}),
                                           ("ConfigRemoveRequest", config | {"dataId": new})],
        "release an MCP server": [("ReleaseMcpServerRequest", here | {"serverSpecification": sites.mcp_server(new)})],
        "release an agent": [("ReleaseAgentCardRequest", here | {"agentCard": registry.card(new, "1.0.0")})],
        "add and remove an endpoint":
            both("AgentEndpointRequest", here | {"agentName": values["agentName"], "endpoint": endpoint},
                 "type", "registerEndpoint", "deregisterEndpoint"),
    }


COMMANDS = [
    "status", "store", "namespaces list", "review list", "connections", "limits", "actors", "whoami",
    "users list", "users permissions", "users callers", "audit", "bridge status", "sites list", "changes",
    "find {service}", "find {ip}", "why {ip}",
    *(f"{x} -n {{namespaceId}}" for x in (
        "services", "services {service}", "instances {service}", "subscribers {service}", "why {service}",
        "trace {service}", "overrides", "configs list", "configs list {dataId}", "configs get {dataId}",
        "configs history {dataId}", "configs clients {dataId}", "configs missing", "rollouts list", "drafts list",
        "ai list", "ai show skill/{skillName}")),
    "configs compare {from} {to}",
]
TURNS = itertools.count()


def play(table: Callable[[Fields, int], dict[str, list[Step]]], title: str, caller: Caller) -> Answer:
    answers = [caller.send(x) if isinstance(x, Request) else caller.call(*x)
               for x in table(caller.values, next(TURNS))[title]]
    return Answer(sum(x.size for x in answers), next((x.error for x in answers if x.error), ""))


def operations(binary: str, values: Fields) -> dict[str, Operation]:
    """Reads come first, so that they see the site as it was filled. `values` are those of any caller."""
    found = dict(reads(binary))
    found |= {f"nacre {x.removesuffix(' -n {namespaceId}')}": partial(Caller.execute, line=x) for x in COMMANDS}
    for protocol, table in (("gRPC", sdk_requests), ("HTTP", writes)):
        found |= {f"{protocol} {x}": partial(play, table, x) for x in table(values, 0)}
    return found
