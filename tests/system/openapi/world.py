"""A node with authentication, and the data that the examples of the document refer to."""

import json

from tests.harness.checks import check, wait_for

ADMIN = "nacos"
PASSWORD = "Tour & admin+1"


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
