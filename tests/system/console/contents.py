"""What the pages of the console show: services, configurations and users, and very many services."""

import json
import socket
import threading

from tests.harness.checks import check, eventually

# Everybody can choose such names and texts, so each page must show them as text.
STRANGE = """<img src=x onerror=alert(1)> "it's" 张伟"""
STRANGE_SERVICE = """<img/src=x/onerror=alert(1)>"it's\""""
BUSY = 503
LASTING = {"preserved.heart.beat.timeout": "86400000", "preserved.ip.delete.timeout": "86400000"}

PRODUCTION = """\
# The shop
server:
  port: 8080
routes:
  - path: /orders
    timeout: 2s
limits:
  anonymous: 20
"""
STAGING = PRODUCTION.replace("2s", "5s").replace("anonymous: 20", "anonymous: 500")


def send(node, method, path, headers=None, **form):
    """Tries again while the cluster has no leader, as on a machine that does many other things."""

    def answer():
        status, text = node.request(method, f"/nacos/{path}", headers, **form)
        check(status in (200, BUSY), f"{method} {path} {form}: {status} {text}")
        return status == 200

    eventually(answer, node.patience_s, f"{method} {path} is accepted")


def register(node, service, ip, metadata=None, **more):
    form = {"serviceName": service, "ip": ip, "port": 8080, "metadata": json.dumps({**LASTING, **(metadata or {})})}
    send(node, "POST", "v1/ns/instance", **form, **more)


def publish(node, namespace, name, content, headers=None, **more):
    form = {"namespaceId": namespace, "groupName": "DEFAULT_GROUP", "dataId": name, "content": content}
    send(node, "POST", "v3/console/cs/config", headers, **form, **more)


def release_ai(node, namespace):
    """An MCP server and an agent."""
    tools = [{"name": "forecast", "description": STRANGE, "inputSchema": {"type": "object"}}]
    server = {"name": "weather", "protocol": "mcp-streamable", "description": STRANGE, "version": "1.0.0"}
    endpoint = {"type": "DIRECT", "data": {"address": "10.20.5.1", "port": "8000"}}
    send(node, "POST", "v3/admin/ai/mcp", namespaceId=namespace, serverSpecification=json.dumps(server),
         toolSpecification=json.dumps({"tools": tools}), endpointSpecification=json.dumps(endpoint))
    card = {"name": "travel agent", "version": "2.0.0", "description": STRANGE, "protocolVersion": "0.3.0",
            "preferredTransport": "JSONRPC", "url": "http://10.20.5.2:9000/a2a",
            "skills": [{"id": "book", "name": "Book", "description": STRANGE}]}
    send(node, "POST", "v3/admin/ai/a2a", namespaceId=namespace, agentCard=json.dumps(card))


def fill(node):
    """Creates some of everything."""
    for name, description in (("production", STRANGE), ("staging", "")):
        form = {"customNamespaceId": name, "namespaceName": name, "namespaceDesc": description}
        send(node, "POST", "v3/console/core/namespace", **form)
    for namespace in ("public", "production"):
        for number in range(1, 5):
            metadata = {"version": f"1.{number % 2}", "zone": "a" if number < 3 else "b", "note": STRANGE}
            register(node, "orders", f"10.20.3.{number}", metadata, namespaceId=namespace)
        for number in (1, 2):
            register(node, "db", f"10.20.4.{number}", namespaceId=namespace, ephemeral="false")
        publish(node, namespace, "gateway.yaml", PRODUCTION, type="yaml")
        publish(node, namespace, "gateway.yaml", PRODUCTION.replace("8080", "8081"), type="yaml")
        release_ai(node, namespace)
        publish(node, namespace, "notes.txt", f"{STRANGE}\n", desc=STRANGE, type="text")
    register(node, STRANGE_SERVICE, "10.20.3.1", namespaceId="production")
    publish(node, "staging", "gateway.yaml", STAGING, type="yaml")
    publish(node, "staging", "only-here.properties", "a=1\n", type="properties")
    send(node, "POST", "v3/admin/ns/service", serviceName="empty", metadata=json.dumps({"note": STRANGE}))
    register(node, "payments", "10.20.3.9", enabled="false")
    change = {"service": "orders", "instance": "10.20.3.4:8080", "weight": 0.5, "reason": STRANGE, "for": "2h"}
    send(node, "PUT", "nacre/admin/overrides", **change)


# What each user may do, besides the administrator.
EVERYTHING = "production:*:*"
PERMISSIONS = {
    STRANGE: [],
    "author": [("vault:*:*", "rw")],
    "reader": [(EVERYTHING, "r")],
    "editor": [
        (EVERYTHING, "r"),
        ("production:DEFAULT_GROUP:naming/orders", "rw"),
        ("production:DEFAULT_GROUP:config/gateway.yaml", "rw"),
    ],
}


def add_users(node, passwords):
    for user, permissions in PERMISSIONS.items():
        send(node, "POST", "v3/auth/user", username=user, password=passwords.setdefault(user, "secret"))
        if permissions:
            send(node, "POST", "v3/auth/role", username=user, role=user)
        for resource, action in permissions:
            send(node, "POST", "v3/auth/permission", role=user, resource=resource, action=action)


def add_drafts(node, passwords):
    """A namespace that requires a review, with drafts that the administrator can approve."""
    send(node, "POST", "v3/console/core/namespace", customNamespaceId="vault", namespaceName="vault")
    for name in ("gateway.yaml", "approved.yaml", "scheduled.yaml", "rejected.yaml"):
        publish(node, "vault", name, PRODUCTION, type="yaml")
    send(node, "PUT", "nacre/admin/review", namespaceId="vault", exemptGroups="mapping")
    # With the administrator's token, the login would return that one.
    answer = node.request("POST", "/nacos/v1/auth/login", {"accessToken": ""}, username="author",
                          password=passwords["author"])
    login = {"accessToken": json.loads(answer[1])["accessToken"]}
    for name in ("gateway.yaml", "approved.yaml", "scheduled.yaml", "rejected.yaml"):
        form = {"namespaceId": "vault", "groupName": "DEFAULT_GROUP", "dataId": name, "content": STAGING}
        send(node, "POST", "nacre/admin/drafts", login, message=STRANGE, desc="The shop", **form)


# --- very many services ---

REQUESTS_AT_ONCE = 50


def registration(number, token):
    ip = f"10.{number >> 16 & 255}.{number >> 8 & 255}.{number & 255}"
    body = f"serviceName=service-{number}&ip={ip}&port=8080&metadata={json.dumps(LASTING)}"
    return (
        f"POST /nacos/v1/ns/instance HTTP/1.1\r\nHost: nacre\r\nAuthorization: Bearer {token}\r\n"
        f"Content-Type: application/x-www-form-urlencoded\r\nContent-Length: {len(body)}\r\n\r\n{body}"
    ).encode()


def read_answer(stream):
    status, size = stream.readline(), 0
    while (line := stream.readline().lower()) not in (b"\r\n", b""):
        if line.startswith(b"content-length:"):
            size = int(line.split()[1])
    return status, stream.read(size)


def register_part(node, numbers, failures):
    """Sends many requests before it reads their answers, as HTTP/1.1 allows."""
    with socket.create_connection(("127.0.0.1", node.port), timeout=60) as connection:
        answers = connection.makefile("rb")
        for start in range(0, len(numbers), REQUESTS_AT_ONCE):
            part = numbers[start : start + REQUESTS_AT_ONCE]
            connection.sendall(b"".join(registration(x, node.token) for x in part))
            for _ in part:
                if (answer := read_answer(answers))[1] != b"ok":
                    failures.append(answer)
                    return


def register_many(nodes, count):
    """Registers as many services with one instance each, over all nodes."""
    failures, parts = [], 2 * len(nodes)
    threads = [
        threading.Thread(target=register_part, args=(nodes[i % len(nodes)], range(i, count, parts), failures))
        for i in range(parts)
    ]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    check(not failures, f"an answer to a registration: {failures[:1]}")
