"""Tokens as Nacos issues them: they don't say when."""

import base64
import hmac
import json
import time

from tests.harness.checks import check

SECRET = b"a key that nacre shares with it."
SHARED_KEY = f"nacos.plugin.auth.nacos.token.secret.key={base64.b64encode(SECRET).decode()}"
LIFETIME_S = 18_000


def encoded(data):
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


def token_of_nacos(user):
    """Logs in at the start of the next second, because tokens can't tell smaller times apart."""
    time.sleep(1.1 - time.time() % 1)
    parts = {"alg": "HS256"}, {"sub": user, "exp": int(time.time()) + LIFETIME_S}
    text = ".".join(encoded(json.dumps(x, separators=(",", ":")).encode()) for x in parts)
    return f"{text}.{encoded(hmac.digest(SECRET, text.encode(), 'sha256'))}"


def is_accepted(node, token):
    status, text = node.request("GET", "/nacre/admin/namespaces", {"accessToken": token})
    check(status in (200, 403), f"{status} {text}")
    return status == 200
