"""Runs inside Schemathesis: keeps the node usable, and judges server errors and the login."""

import os

import requests
import schemathesis

from tests.harness.checks import TIMEOUT_S
from tests.system.openapi import server_errors, world

NODE = os.environ["FUZZED_NODE"]
TOKEN = os.environ["FUZZED_TOKEN"]
# These parameters make the node send UDP packets to others.
PUSH_PORTS = {"/nacos/v1/ns/instance/list": "udpPort", "/nacos/v2/ns/instance/list": "port"}


@schemathesis.hook
def before_call(context, case, kwargs):
    for values in (x for x in (case.query, case.body) if isinstance(x, dict)):
        if case.path in PUSH_PORTS:
            values.pop(PUSH_PORTS[case.path], None)
        if "overriddenServerStatus" in str(values.get("entry")):
            values["value"] = "UP"  # any other drains the node
        if case.method in ("PUT", "DELETE") and values.get("username") == world.ADMIN:
            values["username"] = "another"
    if (case.method, case.path) == ("POST", "/nacos/v1/cs/configs/listener"):
        # Even the shortest timeout would wait for 10 s.
        case.headers["Long-Pulling-Timeout-No-Hangup"] = "true"


@schemathesis.check
def no_fault_of_the_server(context, response, case):
    text = response.content.decode(errors="replace")
    assert not server_errors.is_fault(case.method, case.path, response.status_code, text), "a server error"


@schemathesis.check
def still_logged_in(context, response, case):
    """Some calls refuse an administrator too, so another call tells whether the token still works."""
    if response.status_code in (401, 403):
        assert response.request.headers.get("Authorization") == f"Bearer {TOKEN}", "the token was not sent"
        caller = requests.get(f"{NODE}/nacre/admin/me", headers={"accessToken": TOKEN}, timeout=TIMEOUT_S).json()
        assert caller["admin"], "the login is lost"
