"""What operators and applications do in these tests. A `server` is a node, Nacos or a proxy."""

import json
import secrets

from tests.harness.checks import TIMEOUT_S, Failed, check, check_equal, eventually
from tests.harness.nodes import AUTH_ON, CONFIGS, INSTANCE

# Heartbeats are not the subject, so instances stay without them.
WITHOUT_HEARTBEATS = json.dumps({"preserved.heart.beat.timeout": "3600000", "preserved.ip.delete.timeout": "3600000"})
# Over HTTP, the bridge marks its copies in their metadata, and gives them settings for heartbeats.
KEYS_OF_COPIES = ("nacre.", "preserved.")


def attempt(node, *words, typed=""):
    """Runs a command of nacre. @returns its exit status and all its output"""
    return node.attempt(*words, "--server", f"http://{node.address}", typed=typed, timeout_s=2 * TIMEOUT_S)


def command(node, *words, typed=""):
    """The same for a command that has to succeed. @returns its output"""
    status, output = attempt(node, *words, typed=typed)
    check(status == 0, f"nacre {' '.join(words)}: status {status}\n{output}")
    return output


def start_with_logins(run, settings):
    """A node with authentication. @returns it, and the token of its local administrator"""
    node = run.node()
    node.start(settings=[AUTH_ON, "nacre.log.level=info,auth=debug", *settings])
    password = secrets.token_hex(16)
    status, output = node.set_password("nacos", password)
    check_equal(status, 0, f"exit status of nacre password: {output}")
    return node, node.log_in("nacos", password)


def allow_group(node, admin_token, group, namespace):
    """Gives the group a role that may do everything in the namespace."""
    role = f"writers-of-{namespace}"
    for what, form in (
        ("user", {"username": f"group:{group}"}),
        ("role", {"role": role, "username": f"group:{group}"}),
        ("permission", {"role": role, "resource": f"{namespace}:*:*", "action": "rw"}),
    ):
        status, text = node.request("POST", f"/nacos/v3/auth/{what}", accessToken=admin_token, **form)
        check_equal(status, 200, f"status of a new {what}: {text}")


def check_rights(node, token, user, allowed, refused):
    """The token stands for this user, who may publish in one list of namespaces, and not in the other."""
    login = {"Authorization": f"Bearer {token}"}
    check_equal(node.get("/nacre/admin/me", headers=login)["user"], user, "the caller")
    for namespaces, wanted in ((allowed, 200), (refused, 403)):
        for namespace in namespaces:
            status, _ = node.request("POST", CONFIGS, login, tenant=namespace, dataId="a", group="g", content="x")
            check_equal(status, wanted, f"status of a publish by {user} in {namespace}")


def register(server, service, port, metadata=None, **values):
    answer = server.request("POST", INSTANCE, serviceName=service, ip="127.0.0.1", port=port,
                            metadata=json.dumps({**json.loads(WITHOUT_HEARTBEATS), **(metadata or {})}), **values)
    check_equal(answer, (200, "ok"), f"a registration at {server.address}")


def deregister(server, service, port):
    answer = server.request("DELETE", INSTANCE, serviceName=service, ip="127.0.0.1", port=port)
    check_equal(answer, (200, "ok"), f"a deregistration at {server.address}")


def healthy_hosts(server, service):
    status, text = server.request("GET", f"{INSTANCE}/list", serviceName=service)
    check_equal(status, 200, f"the list of {server.address}: {text}")
    return [x for x in json.loads(text)["hosts"] if x["healthy"]]


def ports_of(server, service):
    """The ports of the healthy instances."""
    return sorted(x["port"] for x in healthy_hosts(server, service))


def own_metadata(host):
    return {k: v for k, v in host["metadata"].items() if not k.startswith(KEYS_OF_COPIES)}


def values_of(server, service, port):
    """Weight and metadata of each entry that consumers get for this port."""
    return [(x["weight"], own_metadata(x)) for x in healthy_hosts(server, service) if x["port"] == port]


def await_values(servers, service, port, wanted, within_s=TIMEOUT_S):
    """Consumers get the instance with this weight and metadata. With None, they don't get it."""
    for server in servers:
        def has_them(server=server):
            found = values_of(server, service, port)
            # During a move, Nacos lists the instance and its copy.
            return found and all(x == wanted for x in found) if wanted else not found

        try:
            eventually(has_them, within_s, f"{server.address} lists port {port} of {service} with {wanted}")
        except Failed as error:
            raise Failed(f"{error}, but with {values_of(server, service, port)}") from None


def publish(server, data_id, content):
    answer = server.request("POST", CONFIGS, dataId=data_id, group="DEFAULT_GROUP", content=content)
    check_equal(answer, (200, "true"), f"a publish at {server.address}")


def content_of(server, data_id):
    status, text = server.request("GET", CONFIGS, dataId=data_id, group="DEFAULT_GROUP")
    return text if status == 200 else None
