"""Plays recorded scenarios with logins. Compares responses like replay.py. Steps can contain more:

${name}   in requests and responses: a value from an earlier response (`take` has its path), or from
          the scenario: `run` (unique, so that names are free), `admin_password`, `basic` (name and
          password for HTTP Basic), or a token that `make` describes
headers   in a response: headers that it must have
refuse    any 4xx is right, because the recorded server let the request pass
accept    other statuses that are right, whatever the body
"""

import base64
import hashlib
import hmac
import json
import re
import secrets
import time
import urllib.parse

from tests.harness import web
from tests.system.recorded import answers
from tests.system.recorded.replay import check

TOKEN_KEY = b"only-for-the-recorded-scenarios-0"
ADMIN_PASSWORD = "Vector-admin-1"
HASHES = {"HS256": hashlib.sha256, "HS384": hashlib.sha384, "HS512": hashlib.sha512}


def base64url(data):
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


def make_token(how):
    """A token with the node's key, or one with a fault: `raw`, `alg`, `header`, `key`, `cut`, or
    `exp`, which is in seconds from now."""
    if "raw" in how:
        return how["raw"]
    algorithm = how.get("alg", "HS256")
    header = how.get("header", {"alg": algorithm})
    claims = {"sub": how.get("sub", "nacos"), "exp": int(time.time()) + how.get("exp", 600)}
    text = ".".join(
        base64url(json.dumps(x, separators=(",", ":")).encode()) for x in (header, claims)
    )
    if how.get("cut"):
        return text
    key = how["key"].encode() if "key" in how else TOKEN_KEY
    known = algorithm in HASHES
    signature = hmac.new(key, text.encode(), HASHES[algorithm]).digest() if known else b""
    return f"{text}.{base64url(signature)}"


def fill(x, values):
    """Replaces each ${name} in a text, object or list."""
    if isinstance(x, str):
        return re.sub(r"\$\{(\w+)\}", lambda found: str(values.get(found[1], found[0])), x)
    if isinstance(x, dict):
        return {fill(key, values): fill(value, values) for key, value in x.items()}
    if isinstance(x, list):
        return [fill(value, values) for value in x]
    return x


def call(address, request):
    """Sends the path as it is, which urllib doesn't.
    @returns status, content type, body and headers"""
    path, data, headers = request["path"], None, dict(request.get("headers", {}))
    parameters = urllib.parse.urlencode(request.get("params", {}))
    if request.get("body", "form" if request["method"] == "POST" else "query") == "form":
        data = parameters
        headers["Content-Type"] = "application/x-www-form-urlencoded"
    elif parameters:
        path += f"?{parameters}"
    answer = web.send(address, request["method"], path, headers, data, timeout_s=30)
    kind, body = answer.headers["Content-Type"], answer.body.decode(errors="replace")
    answers.keep(request, answer.status, kind, body)
    return answer.status, kind, body, answer.headers


def value_at(body, path):
    value = json.loads(body)
    for key in path.split("."):
        value = value[key]
    return value


class Scenario:
    def __init__(self, path, code):
        """`code` creates the first administrator."""
        self.path = path
        self.content = json.loads(path.read_text())
        self.code = code
        self.cut = None
        self.complaints = []
        self.values = {
            "run": secrets.token_hex(3),
            "admin_password": ADMIN_PASSWORD,
            "basic": base64.b64encode(f"nacos:{ADMIN_PASSWORD}".encode()).decode(),
        }
        for name, how in self.content.get("make", {}).items():
            self.values[name] = make_token(fill(how, self.values))

    def play(self, address):
        for number, step in enumerate(self.content["steps"], 1):
            request = fill(step["request"], self.values)
            if request["path"].endswith("/admin"):
                request["params"]["code"] = self.code
            found = self.differences(step, *call(address, request))
            where = f"  step {number} {request['method']} {request['path']}"
            self.complaints += [f"{where}: {x}" for x in found]

    def differences(self, step, status, content_type, body, headers):
        if step.get("refuse"):
            return [] if 400 <= status < 500 else [f"want a refusal, got {status}"]
        if status in step.get("accept", ()):
            return []
        if status == 200:
            for name, path in step.get("take", {}).items():
                self.values[name] = value_at(body, path)
        wanted = fill(step, self.values)
        found = check(wanted, status, content_type, body)
        for name, value in wanted["response"].get("headers", {}).items():
            if headers.get(name) != value:
                found.append(f"header {name}: want {value!r}, got {headers.get(name)!r}")
        return found
