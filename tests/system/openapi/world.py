"""A node with authentication, and the data that the examples of the document refer to."""

import json

from tests.harness.checks import check, wait_for
from tests.system.ai import resources
from tests.system.ai.registry import data_of
from tests.system.ai.resources import PROMPT, SKILLS, SPECS

ADMIN = "nacos"
PASSWORD = "Tour & admin+1"
RESOURCES = {PROMPT: "support", SKILLS: "pdf-tools", SPECS: "reviewer"}
ARCHIVES = {SKILLS: resources.packed(resources.skill("pdf-tools", files={"ref/a.md": b"a", "logo.png": b"\xff"})),
            SPECS: resources.packed(resources.agent_spec("reviewer", {"ref/a.md": b"a", "logo.png": b"\xff"}))}


def log_in(node):
    """@returns a token, or None"""
    status, text = node.send_form("POST", "/nacos/v3/auth/user/login", username=ADMIN, password=PASSWORD)
    return json.loads(text)["accessToken"] if status == 200 else None


def start_with_login(node):
    node.environment["NACRE_AUTH_ADMIN_PASSWORD"] = PASSWORD
    node.start(settings=["nacos.core.auth.enabled=true"])
    node.token = wait_for(lambda: log_in(node), "the administrator can log in")
    return node


def add_example_data(node):
    config = {"dataId": "app.yaml", "groupName": "DEFAULT_GROUP", "content": "timeout: 1s"}
    instance = {"serviceName": "shop", "ip": "10.0.0.1", "port": 8080}
    # The node probes it, so it has the node's own address.
    persistent = {"serviceName": "database", "ip": "127.0.0.1", "port": node.port, "ephemeral": "false"}
    for method, path, fields in (
        ("POST", "/nacos/v3/admin/cs/config", config),
        ("POST", "/nacos/v3/client/ns/instance", instance),
        ("POST", "/nacos/v3/admin/ns/instance", persistent),
        ("PUT", "/nacre/admin/overrides", {"service": "shop", "instance": "10.0.0.1:8080", "weight": 3}),
    ):
        status, text = node.send_form(method, path, **fields)
        check(status == 200, f"{method} {path}: {status} {text}")


def reset_resource(node, kind, state="online"):
    """Leaves it with one version in this state. None removes it."""
    name = RESOURCES[kind]
    data_of(resources.change(node, "DELETE", kind, "", name))
    if state and kind == PROMPT:
        data_of(resources.change(node, "POST", kind, "/draft", name, targetVersion="1.0.0", template="Hello {{name}}",
                                 variables='[{"name":"name"}]'))
    elif state:
        data_of(resources.upload(node, kind, ARCHIVES[kind]))
    if state == "online":
        data_of(resources.change(node, "POST", kind, "/submit", name))


def prepare_resource(node, method, path):
    """Lets a call about a prompt, a skill or an AgentSpec succeed. @returns its kind, or None for other calls"""
    kind, _, call = path.partition("/ai/")[2].partition("/")
    if kind not in RESOURCES:
        return None
    creates = method == "POST" and call in ("", "draft", "upload")
    needs_draft = call in ("draft", "submit", "force-publish")
    reset_resource(node, kind, None if creates else "draft" if needs_draft else "online")
    return kind
