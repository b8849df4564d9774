"""Runs inside Schemathesis: keeps the node usable, and judges its answers."""

import os
import zlib

import requests
import schemathesis
from schemathesis.specs.openapi.checks import content_type_conformance, response_schema_conformance

from tests.harness.checks import TIMEOUT_S
from tests.harness.openapi import MAY_BE_EMPTY
from tests.system.ai.resources import NAME
from tests.system.openapi import server_errors, world

NODE = os.environ["FUZZED_NODE"]
TOKEN = os.environ["FUZZED_TOKEN"]
# These parameters make the node send UDP packets to others.
PUSH_PORTS = {"/nacos/v1/ns/instance/list": "udpPort", "/nacos/v2/ns/instance/list": "port"}
VALID_NAMES = {"namespaceId": "public", "tenant": "", "group": "DEFAULT_GROUP", "groupName": "DEFAULT_GROUP",
               "dataId": "app.yaml", "serviceName": "shop", "service": "shop", "clusterName": "DEFAULT",
               "ip": "10.0.0.1", "port": 8080, **{NAME[kind]: x for kind, x in world.RESOURCES.items()}}
# As in Nacos, these answers are plain text with the content type of JSON.
TEXT_AS_JSON = (("listenToConfigsV1", 200), ("getConfigV1", 404))


@schemathesis.hook
def before_call(context, case, kwargs):
    for values in (x for x in (case.query, case.body) if isinstance(x, dict)):
        # Random names rarely reach a handler, so two of three requests get valid ones.
        if zlib.crc32(ascii(values).encode()) % 3:
            values.update({name: x for name, x in VALID_NAMES.items() if name in values})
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
def body_conforms(context, response, case):
    """The checks of Schemathesis, except for habits of Nacos that the document can only describe in words."""
    name, status = case.operation.definition.raw["operationId"], response.status_code
    if status == 400 and "content-type" not in response.headers and response.content.startswith(b"Param '"):
        return  # the check of names sends no content type
    content_type_conformance(context, response, case)
    if (name, status) not in TEXT_AS_JSON and (response.content or name not in MAY_BE_EMPTY):
        response_schema_conformance(context, response, case)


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
