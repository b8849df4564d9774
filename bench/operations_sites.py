"""The sites of `bench.operations`: nodes with data, clients and users."""

import http.client
import json
import sys
import time
import urllib.parse
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager
from typing import Any, NamedTuple

from bench.server import Server, running
from tests.harness import grpc_wire, sdk, web
from tests.harness.checks import check
from tests.harness.nodes import AUTH_ON, CONFIGS, INSTANCE, SHORT_WARM_UP, Node
from tests.harness.ports import PORTS
from tests.system.ai import registry, resources

USUAL = {"services": 1000, "configs": 2000, "namespaces": 20, "users": 100, "prompts": 200, "skills": 200,
         "servers": 100, "agents": 100, "persistent": 500, "clients": 100}
INSTANCES, SKILL_VERSIONS, WRITERS = 10, 5, 16
GROUP, PASSWORD = "DEFAULT_GROUP", "secret"
# Of PASSWORD, with the lowest cost of bcrypt. Hashing would take longer than everything else.
HASH = "$2a$04$0hXuzwMlRE8HdYxg3Zc7tuD1m1mSjoeIyyOQsrc/XqKRxrZcxfqeK"
CONTENT = "".join(f"key{x}: a value of the usual length\n" for x in range(30))
TEXT = "Does one thing, and describes it in a sentence of the usual length."
PATIENCE_S = 120

Fields = dict[str, Any]


class Request(NamedTuple):
    method: str
    path: str
    fields: Fields
    file: bytes = b""

    def send(self, connection: http.client.HTTPConnection, token: str) -> tuple[int, bytes]:
        form, headers = urllib.parse.urlencode(self.fields), {"accessToken": token}
        if self.file:
            headers["Content-Type"] = web.MULTIPART
            connection.request(self.method, f"{self.path}?{form}", web.multipart(file=self.file), headers)
        elif self.method in ("POST", "PUT"):
            headers["Content-Type"] = "application/x-www-form-urlencoded"
            connection.request(self.method, self.path, form.encode(), headers)
        else:
            connection.request(self.method, f"{self.path}?{form}", None, headers)
        answer = connection.getresponse()
        return answer.status, answer.read()


class ClientConnection(sdk.PlainConnection):
    """Its setup names its source address, under which the node then lists its listeners."""

    def write(self, kind: str, body: Fields) -> None:
        own = grpc_wire.field(8, self.transport.get_extra_info("sockname")[0].encode())
        self.send(self.stream, sdk.message(sdk.envelope(kind, body, more_headers=own)))


def name(kind: str, number: int) -> str:
    """No name contains another one, so a search for it has one result at each site."""
    return f"{kind}-{number:06}"


def address(service: int, instance: int = 0) -> str:
    return f"10.{instance}.{service // 250}.{service % 250 + 1}"


def client_address(number: int) -> str:
    return f"127.1.{number // 250}.{number % 250 + 1}"


def new_config(namespace: str, data_id: str, version: int = 0) -> Request:
    fields = {"tenant": namespace, "group": GROUP, "dataId": data_id, "type": "yaml"}
    return Request("POST", CONFIGS, fields | {"content": f"{CONTENT}version: {version}\n"})


def new_prompt(namespace: str, key: str, version: int = 1) -> Request:
    fields = {"namespaceId": namespace, "promptKey": key, "version": f"{version}.0.0"}
    return Request("POST", f"{resources.ADMIN}/prompt", fields | {"template": CONTENT, "description": TEXT})


def new_skill(namespace: str, key: str, version: int = 1) -> Request:
    archive = resources.packed(resources.skill(key, f"{version}.0.0", {"notes.md": CONTENT.encode()}))
    return Request("POST", f"{resources.ADMIN}/skills/upload", {"namespaceId": namespace}, archive)


def new_agent_spec(namespace: str, key: str) -> Request:
    archive = resources.packed(resources.agent_spec(key))
    return Request("POST", f"{resources.ADMIN}/agentspecs/upload", {"namespaceId": namespace}, archive)


def release(kind: str, namespace: str, key: str, version: str) -> Request:
    fields = {"namespaceId": namespace, resources.NAME[kind]: key, "version": version}
    return Request("POST", f"{resources.ADMIN}/{kind}/submit", fields)


def mcp_server(key: str) -> Fields:
    return {"name": key, "protocol": "stdio", "description": TEXT, "versionDetail": {"version": "1.0.0"}}


def new_server(namespace: str, key: str) -> Request:
    return Request("POST", registry.MCP, {"namespaceId": namespace, "serverSpecification": json.dumps(mcp_server(key))})


def new_agent(namespace: str, key: str) -> Request:
    card = registry.card(key, "1.0.0", description=TEXT)
    return Request("POST", registry.A2A, {"namespaceId": namespace, "agentCard": json.dumps(card)})


def new_persistent(namespace: str, service: str, ip: str) -> Request:
    fields = {"namespaceId": namespace, "serviceName": service, "ip": ip, "port": 8080, "ephemeral": "false"}
    return Request("POST", INSTANCE, fields)


class Site:
    """Items with even numbers are in `ns0`. The others are spread over the other namespaces, starting with `ns1`.
    User n may read and write namespace n."""

    def __init__(self, run: Any, binary: str, server: Server, scale: float) -> None:
        self.run, self.binary, self.server = run, binary, server
        self.sizes = {kind: max(2, round(scale * x)) for kind, x in USUAL.items()}
        self.admin = self.log_in("nacos")

    def log_in(self, user: str) -> Node:
        """Returns the node as this user sees it, with a token and a home folder for commands."""
        node = Node(self.binary, self.run.new_folder(user), sys.stderr, port=self.server.port)
        node.patience_s = PATIENCE_S
        node.token = node.await_login(user, PASSWORD)
        return node

    def connect(self) -> http.client.HTTPConnection:
        return http.client.HTTPConnection("127.0.0.1", self.server.port, timeout=PATIENCE_S)

    def namespace(self, number: int) -> str:
        others = self.sizes["namespaces"] - 1
        return f"ns{1 + number // 2 % others}" if number % 2 else "ns0"

    def write(self, requests: Sequence[Request]) -> None:
        """Uses several connections, so that the node writes several changes to disk together."""

        def write_share(first: int) -> None:
            with closing(self.connect()) as connection:
                for x in requests[first::WRITERS]:
                    status, body = x.send(connection, self.admin.token)
                    check(status == 200, f"{x.method} {x.path}: {status} {body[:300]!r}")

        with ThreadPoolExecutor(WRITERS) as threads:
            list(threads.map(write_share, range(WRITERS)))

    def items(self, size: str, kind: str) -> list[tuple[str, str]]:
        return [(self.namespace(x), name(kind, x)) for x in range(self.sizes[size])]

    def add_users(self) -> None:
        rows = []
        for number in range(self.sizes["users"]):
            user, namespace = name("user", number), f"ns{number % self.sizes['namespaces']}"
            rows += [f"INSERT INTO users (username, password, enabled) VALUES ('{user}', '{HASH}', TRUE);",
                     f"INSERT INTO roles (username, role) VALUES ('{user}', '{user}');",
                     f"INSERT INTO permissions (role, resource, action) VALUES ('{user}', '{namespace}:*:*', 'rw');"]
        self.write([Request("POST", "/nacre/admin/import", {}, "\n".join(rows).encode())])

    def add_stored_data(self) -> None:
        self.write([Request("POST", "/nacos/v3/admin/core/namespace", {"namespaceId": x, "namespaceName": x})
                    for x in (f"ns{number}" for number in range(self.sizes["namespaces"]))])
        self.write([new_config(*x) for x in self.items("configs", "config")])
        self.write([new_config(*x, version=1) for x in self.items("configs", "config")[:2]])  # for their history
        self.write([new_prompt(*x) for x in self.items("prompts", "prompt")])
        for version in range(1, SKILL_VERSIONS + 1):
            self.write([new_skill(*x, version) for x in self.items("skills", "skill")])
            self.write([release(resources.SKILLS, *x, f"{version}.0.0") for x in self.items("skills", "skill")])
        self.write([new_agent_spec(self.namespace(x), name("spec", x)) for x in range(2)])
        self.write([release(resources.SPECS, self.namespace(x), name("spec", x), "0.0.1") for x in range(2)])
        self.write([new_server(*x) for x in self.items("servers", "server")])
        self.write([new_agent(*x) for x in self.items("agents", "agent")])
        self.write([new_persistent(self.namespace(x // INSTANCES), name("database", x // INSTANCES),
                                   address(x, INSTANCES)) for x in range(self.sizes["persistent"])])

    def add_client(self, number: int) -> None:
        """It provides and follows its share of the services. It listens to its share of the configurations, and to
        as many that don't exist, as Spring applications do."""
        client = sdk.Sdk(self.admin, self.admin.token, client_address(number), kind=ClientConnection,
                         app=name("app", number))
        calls: list[tuple[str, Fields]] = []
        for x in range(number, self.sizes["services"], self.sizes["clients"]):
            service = {"namespace": self.namespace(x), "groupName": GROUP, "serviceName": name("service", x)}
            instances = [{"ip": address(x, y), "port": 8080, "metadata": {"version": "1.0"}} for y in range(INSTANCES)]
            calls += [("BatchInstanceRequest", service | {"type": "batchRegisterInstance", "instances": instances}),
                      ("SubscribeServiceRequest", service | {"subscribe": True, "clusters": ""})]
        configs = [{"tenant": self.namespace(x), "group": GROUP, "dataId": name(kind, x), "md5": ""}
                   for x in range(number, self.sizes["configs"], self.sizes["clients"])
                   for kind in ("config", "absent")]
        calls.append(("ConfigBatchListenRequest", {"listen": True, "configListenContexts": configs}))
        for kind, body in calls:
            client.call(kind, body)

    def await_rest(self) -> None:
        """Pushes and snapshots continue after the last answer."""
        for _ in range(30):
            before = self.server.cpu_ns()
            time.sleep(0.6)
            if self.server.cpu_ns() - before < 30e6:
                return


@contextmanager
def filled(run: Any, binary: str, scale: float) -> Iterator[Site]:
    """`scale` is 1 for the usual site. The harness starts nodes that probe no address."""
    settings = [AUTH_ON, SHORT_WARM_UP, f"nacre.auth.admin-password={PASSWORD}", "nacre.discovery.namespaces=ns0",
                "nacos.naming.dns.enabled=true", f"nacos.naming.dns.port={PORTS.take()}"]
    with running(binary, settings=settings) as server:
        site = Site(run, binary, server, scale)
        site.add_users()
        site.add_stored_data()
        for number in range(site.sizes["clients"]):
            site.add_client(number)
        site.await_rest()
        yield site
