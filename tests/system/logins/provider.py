"""A small OIDC provider: discovery, keys, the code flow with PKCE, and client credentials."""

import base64
import hashlib
import http.server
import json
import secrets
import ssl
import threading
import time
import urllib.parse
import urllib.request

from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec, padding, rsa, utils

CLIENT, SECRET = "registry", "secret of+the:client"
GROUPS = {"carol": ["developers"], "root": ["nacos-admin"], "nacos": []}
ADMIN_ROLE = "nacos.plugin.auth.oidc.admin-role"
# The operator's word that users can't choose their names.
TRUSTED_NAMES = "nacos.plugin.auth.oidc.username-claim=preferred_username"


def encoded(data):
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


def number(x, size=0):
    return x.to_bytes(size or (x.bit_length() + 7) // 8, "big")


def unsigned(header, claims):
    return ".".join(encoded(json.dumps(x).encode()) for x in (header, claims))


class Key:
    def __init__(self, algorithm="RS256", bits=2048):
        self.id, self.algorithm = secrets.token_hex(4), algorithm
        self.digest = getattr(hashes, f"SHA{algorithm[2:]}")()
        self.curve = {"ES256": ec.SECP256R1(), "ES384": ec.SECP384R1(), "ES512": ec.SECP521R1()}.get(algorithm)
        self.key = ec.generate_private_key(self.curve) if self.curve else rsa.generate_private_key(65537, bits)
        self.size = (self.key.key_size + 7) // 8

    def public(self):
        x = self.key.public_key().public_numbers()
        if self.curve:
            return {"kid": self.id, "kty": "EC", "crv": f"P-{self.curve.key_size}",
                    "x": encoded(number(x.x, self.size)), "y": encoded(number(x.y, self.size))}
        return {"kid": self.id, "kty": "RSA", "use": "sig", "n": encoded(number(x.n)), "e": encoded(number(x.e))}

    def sign(self, claims):
        text = unsigned({"alg": self.algorithm, "kid": self.id, "typ": "JWT"}, claims)
        if self.curve:
            pair = utils.decode_dss_signature(self.key.sign(text.encode(), ec.ECDSA(self.digest)))
            signature = b"".join(number(x, self.size) for x in pair)
        else:
            salted = padding.PSS(padding.MGF1(self.digest), self.digest.digest_size)
            signature = self.key.sign(text.encode(), salted if "PS" in self.algorithm else padding.PKCS1v15(),
                                      self.digest)
        return f"{text}.{encoded(signature)}"


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        path, _, query = self.path.partition("?")
        self.respond(path, query)

    def do_POST(self):
        self.respond(self.path, self.rfile.read(int(self.headers["Content-Length"])).decode())

    def respond(self, path, form):
        status, body, *location = self.server.answer(self.command, path, dict(urllib.parse.parse_qsl(form)),
                                                     self.headers["Authorization"])
        self.send_response(status)
        self.send_header("Content-Type", "text/html" if isinstance(body, str) else "application/json")
        for x in location:
            self.send_header("Location", x)
        data = (body if isinstance(body, str) else json.dumps(body)).encode()
        self.send_header("Content-Length", str(len(data)))
        self.end_headers()
        self.wfile.write(data)

    def log_message(self, *_):
        pass


class Provider(http.server.ThreadingHTTPServer):
    """@param identity the files of a certificate and its key, for HTTPS"""

    def __init__(self, identity=None, ip="127.0.0.1"):
        super().__init__((ip, 0), Handler)
        if identity:
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(*identity)
            self.socket = context.wrap_socket(self.socket, server_side=True)
        self.issuer = f"{'https' if identity else 'http'}://{ip}:{self.server_port}/company"
        # The first one signs.
        self.keys = [Key()]
        self.key_loads = 0
        self.requested_paths = []
        # Replaces endpoints in the discovery document.
        self.endpoints = {}
        self.redirect_uris = set()
        self.codes = {}
        # Replaces claims of ID tokens.
        self.changes = {}
        # The answer of `userinfo`, or its status.
        self.userinfo = {}
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def stop(self):
        self.shutdown()
        self.server_close()

    def settings(self):
        return [*self.client_settings(), f"{ADMIN_ROLE}=nacos-admin"]

    def client_settings(self):
        return [
            "nacos.plugin.auth.type=oidc",
            f"nacos.plugin.auth.oidc.issuer-uri={self.issuer}/",
            f"nacos.plugin.auth.oidc.client-id={CLIENT}",
            f"nacos.core.auth.plugin.oidc.client-secret={SECRET}",
            "nacre.auth.oidc.timeout-ms=60000",
        ]

    def claims(self, user, **changes):
        now = int(time.time())
        return {"iss": self.issuer, "aud": CLIENT, "sub": f"id-of-{user}", "preferred_username": user, "iat": now,
                "exp": now + 3600, "groups": GROUPS.get(user, []), **changes}

    def token(self, user, **changes):
        return self.keys[0].sign(self.claims(user, **changes))

    def answer(self, method, path, form, authorization):
        """@returns status, body and maybe a location"""
        self.requested_paths.append(path)
        match method, path.removeprefix("/company"):
            case "GET", "/.well-known/openid-configuration":
                return 200, {"issuer": self.issuer, "jwks_uri": f"{self.issuer}/keys",
                             "userinfo_endpoint": f"{self.issuer}/userinfo",
                             "authorization_endpoint": f"{self.issuer}/login", "token_endpoint": f"{self.issuer}/token",
                             **self.endpoints}
            case "GET", "/keys":
                self.key_loads += 1
                return 200, {"keys": [x.public() for x in self.keys]}
            case "GET", "/userinfo" if authorization == "Bearer opaque":
                return (self.userinfo, {}) if isinstance(self.userinfo, int) else (200, self.userinfo)
            case "GET", "/login":
                buttons = "".join(f'<button name="user" value="{x}">{x}</button>' for x in [*GROUPS, "cancel"])
                return 200, (f'<link rel="icon" href="data:,"><form method="post" action="login">{buttons}'
                             f'<input type="hidden" name="request" value="{urllib.parse.urlencode(form)}"></form>')
            case "POST", "/login":
                return 302, "", self.approve(dict(urllib.parse.parse_qsl(form["request"])), form["user"])
            case "POST", "/token":
                return self.issue(form, authorization or "")
        return 404, {}

    def approve(self, request, user):
        """The user logs in. @returns where the browser goes next"""
        assert request["redirect_uri"] in self.redirect_uris and "openid" in request["scope"].split(), request
        assert [request[x] for x in ("client_id", "response_type", "code_challenge_method")] == [CLIENT, "code", "S256"]
        code = secrets.token_urlsafe()
        self.codes[code] = request, user
        result = {"error": "access_denied"} if user == "cancel" else {"code": code}
        return f"{request['redirect_uri']}?{urllib.parse.urlencode({**result, 'state': request['state']})}"

    def issue(self, form, authorization):
        client = base64.b64decode(authorization.removeprefix("Basic ")).decode().split(":")
        if [urllib.parse.unquote_plus(x) for x in client] != [CLIENT, SECRET]:
            return 401, {"error": "invalid_client", "error_description": "The secret has expired."}
        if form["grant_type"] == "client_credentials":
            token = self.token("machine", aud="account", azp=CLIENT, realm_access={"roles": ["developers"]})
            return 200, {"access_token": token, "token_type": "Bearer", "expires_in": 3600}
        request, user = self.codes.pop(form["code"], ({}, ""))
        proof = encoded(hashlib.sha256(form["code_verifier"].encode()).digest())
        if (request.get("code_challenge"), request.get("redirect_uri")) != (proof, form["redirect_uri"]):
            return 400, {"error": "invalid_grant"}
        return 200, {"access_token": "opaque", "token_type": "Bearer",
                     "id_token": self.token(user, **{"nonce": request["nonce"], **self.changes})}

    def machine_token(self, trust_file):
        """Logs in as a program does."""
        login = base64.b64encode(f"{CLIENT}:{urllib.parse.quote_plus(SECRET)}".encode()).decode()
        request = urllib.request.Request(f"{self.issuer}/token", b"grant_type=client_credentials",
                                         {"Authorization": f"Basic {login}"})
        context = ssl.create_default_context(cafile=trust_file)
        context.verify_flags &= ~ssl.VERIFY_X509_STRICT
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}),
                                             urllib.request.HTTPSHandler(context=context))
        with opener.open(request, timeout=120) as answer:
            return json.load(answer)["access_token"]
