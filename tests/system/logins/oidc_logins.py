"""Users and machines of an OIDC provider."""

import base64
import contextlib
import hashlib
import hmac
import http.client
import http.server
import json
import re
import select
import socket
import threading
import time
import urllib.parse

from tests.harness.certificates import Authority
from tests.harness.checks import check, check_equal, eventually
from tests.harness.ports import PORTS
from tests.harness.web import bearer
from tests.system.console import browser
from tests.system.logins.oidc_steps import give_permission
from tests.system.logins.permissions import check_permissions
from tests.system.logins.provider import SECRET, TRUSTED_NAMES, Key, Provider, encoded, unsigned
from tests.system.logins.site_of_company import THIS_HOST, TIMEOUT_S, caller, refusal

CALLBACK = "/nacos/v1/auth/oidc/callback"


def start(site, count=1, settings=()):
    provider = Provider(site.authority.issue(THIS_HOST))
    nodes = site.start([*provider.settings(), *settings], count)
    for node in nodes:
        check_equal(refusal(node, provider.token("first")), None, "the first token")
    return provider, nodes


def log_in_at_provider(provider, node, user):
    """Does what the console and the browser do. @returns the form that finishes the login"""
    uri = f"http://{node.address}{CALLBACK}"
    provider.redirect_uris.add(uri)
    status, text = node.request("POST", "/nacos/v1/auth/oidc/login", redirectUri=uri)
    check_equal(status, 200, text)
    started = json.loads(text)
    back = provider.approve(dict(urllib.parse.parse_qsl(started["url"].split("?")[1])), user)
    return {"attempt": started["attempt"], "redirectUri": uri, **dict(urllib.parse.parse_qsl(back.split("?")[1]))}


def console_token(provider, node, user):
    status, text = node.request("POST", CALLBACK, **log_in_at_provider(provider, node, user))
    check_equal(status, 200, text)
    return json.loads(text)["accessToken"]


def await_new_token(node, get_token):
    """A removal also ends the tokens that the provider issues within the same second."""
    return eventually(lambda: refusal(node, token := get_token()) is None and token, TIMEOUT_S, "a new token works")


def full_name(node, token, label):
    """The name of a user for whom the node shows this label."""
    name = caller(node, token)["user"]
    check(re.fullmatch(rf"oidc:{re.escape(label)}#[\w-]+", name), f"{name} is not {label} with an account")
    return name


def test_machines_of_a_provider_have_the_permissions_of_their_roles(site):
    provider, nodes = start(site, 3)
    token = provider.machine_token(site.authority.file)
    site.command("users", "add", "group:developers")
    check_permissions(site, token, full_name(nodes[0], token, "machine"), "group:developers")
    check(provider.key_loads <= 6, f"{provider.key_loads} loads of keys by three nodes")


def test_people_of_a_provider_have_their_own_permissions(site):
    provider, nodes = start(site, 3)
    form = log_in_at_provider(provider, nodes[0], "carol")
    status, text = nodes[1].request("POST", CALLBACK, **form)  # any node can finish a login
    check_equal(status, 200, text)
    token = json.loads(text)["accessToken"]
    name = full_name(nodes[1], token, "carol")
    site.command("users", "add", name)
    check_permissions(site, token, name, name)
    site.check_hidden(SECRET, token, form["attempt"], form["code"])


def test_a_code_only_works_for_its_own_login(site):
    provider, [node] = start(site)

    def finish(form, **changes):
        return node.request("POST", CALLBACK, **{**form, **changes})

    own, other = (log_in_at_provider(provider, node, x) for x in ("carol", "root"))
    check_equal(finish(own, state=other["state"]), (403, "the login was started in another browser"), "another state")
    check_equal(finish(own, code=other["code"]), (403, "the provider sent no ID token: invalid_grant"), "another code")
    provider.keys = [Key()]
    check_equal(finish(own)[0], 200, "the login, with a new key")
    check_equal(finish(own)[0], 403, "the same code again")
    for provider.changes, why in (({"nonce": "other"}, "token belongs to another login"),
                                  ({"aud": "other"}, "token has another audience")):
        check_equal(finish(log_in_at_provider(provider, node, "carol")), (403, why), "a wrong ID token")
    check_equal(node.request("POST", "/nacos/v1/auth/oidc/login", redirectUri="javascript:x")[0], 400,
                "a wrong address")


def test_wrong_tokens_of_a_provider_are_refused(site):
    provider, [node] = start(site, settings=[TRUSTED_NAMES])
    claims = provider.claims("root")
    public = json.dumps(provider.keys[0].public()).encode()

    def with_shared_secret(header):
        text = unsigned(header, claims)
        return f"{text}.{encoded(hmac.digest(public, text.encode(), hashlib.sha256))}"

    stranger, weak = Key(), Key(bits=1024)
    stranger.id = provider.keys[0].id
    provider.keys.append(weak)
    head, _, signature = provider.token("carol").split(".")
    for token, why in (
        (provider.token("root", exp=int(time.time()) - 5), "token expired!"),
        (provider.token("root", aud="other"), "token has another audience"),
        (provider.token("root", iss="https://127.0.0.1/other"), "token has another issuer"),
        (unsigned({"alg": "none"}, claims) + ".", "unsupported signature algorithm"),
        (with_shared_secret({"alg": "HS256", "kid": stranger.id}), "unsupported signature algorithm"),
        (stranger.sign(claims), "Invalid signature"),
        (weak.sign(claims), "Invalid signature"),
        (f"{head}.{provider.token('root').split('.')[1]}.{signature}", "Invalid signature"),
    ):
        check_equal(refusal(node, token), why, "the reason")
    check(caller(node, provider.token("root"))["admin"], "the administrators' role has no effect")
    same_name = caller(node, provider.token("nacos", groups=["ROLE_ADMIN"]))
    check_equal((same_name["user"], same_name["admin"]), ("oidc:nacos", False), "a user with the administrator's name")

    def accepted_token():
        token = provider.token("carol", exp=int(time.time()) + 2)
        return token if refusal(node, token) is None else None

    token = eventually(accepted_token, TIMEOUT_S, "a token with a short life is accepted")
    eventually(lambda: refusal(node, token) == "token expired!", TIMEOUT_S, "the token expires")


def test_a_provider_changes_its_keys(site):
    provider, [node] = start(site)
    old = provider.token("carol")
    check_equal(refusal(node, old), None, "the first key")
    provider.keys = [Key(x) for x in ("RS512", "PS256", "ES256", "ES384", "ES512")]
    for key in provider.keys:
        check_equal(refusal(node, key.sign(provider.claims("carol"))), None, f"a new key for {key.algorithm}")
    check_equal(refusal(node, old), "Invalid signature", "the withdrawn key")
    site.restart("nacos.core.auth.plugin.oidc.jwks-cache-ttl-seconds=1")
    token = provider.token("carol")
    check_equal(refusal(node, token), None, "a key that is still valid")
    provider.keys = [Key("ES256")]
    eventually(lambda: refusal(node, token), TIMEOUT_S, "the key expires without a token of a new one")
    token = provider.token("carol")
    provider.stop()
    site.await_log("oidc-fails")
    check_equal(refusal(node, token), None, "a known key without the provider")
    unknown = bearer(Key("ES256").sign(provider.claims("carol")))
    check_equal(node.request("GET", "/nacre/admin/namespaces", unknown)[0], 503, "an unknown key without the provider")
    site.restart()
    check(isinstance(site.log_in_admin(node), str), "the administrator can log in")


def test_the_certificate_of_a_provider_is_checked(site):
    for identity in (Authority(site.folder, "stranger").issue(THIS_HOST), site.authority.issue("DNS:id.example.org")):
        provider = Provider(identity)
        [node] = site.start(provider.settings())
        check_equal(node.request("GET", "/nacre/admin/namespaces", bearer(provider.token("root")))[0], 503, "status")
        site.await_log(f"{provider.issuer}/.well-known/openid-configuration: certificate verify failed")


def test_a_login_reads_userinfo(site):
    provider, [node] = start(site)
    carol = full_name(node, provider.token("carol"), "carol")
    provider.changes = {"preferred_username": None, "groups": []}

    def finish():
        status, text = node.request("POST", CALLBACK, **log_in_at_provider(provider, node, "carol"))
        if status != 200:
            return status
        return [caller(node, json.loads(text)["accessToken"])[x] for x in ("user", "groups")]

    about = {"preferred_username": "carol", "groups": ["testers"]}
    for provider.userinfo, wanted in (({**about, "sub": "id-of-carol"}, [carol, ["testers"]]),
                                      ({**about, "sub": "another"}, ["oidc:id-of-carol", []]), (500, 503)):
        check_equal(finish(), wanted, f"the login with {provider.userinfo}")
    provider.changes = {}
    check_equal(finish(), [carol, ["developers"]], "a complete ID token without userinfo")
    site.await_log("login-without-groups oidc:id-of-carol")


def test_the_log_explains_refusals_and_missing_groups(site):
    provider, [node] = start(site, settings=["nacos.plugin.auth.oidc.client-secret=an-old-one"])
    check_equal(node.request("POST", CALLBACK, **log_in_at_provider(provider, node, "carol"))[0], 403, "a wrong secret")
    site.await_log("invalid_client, The secret has expired.")
    many = provider.token("many", groups=[f"{x:036}" for x in range(200)])
    name = node.get("/nacre/admin/me", headers={"Authorization": f"bearer {many}"})["user"]
    check_equal(name, full_name(node, many, "many"), "the user of a scheme in lower case")
    site.await_log(f"groups-left-out {name}: 145 of 200")
    check_equal(refusal(node, provider.token("more", _claim_names={"groups": "src1"})), None, "a token of Entra ID")
    site.await_log("groups-left-out oidc:more")


def test_the_status_shows_a_provider_that_is_down(site):
    provider, [node] = start(site)
    site.await_provider(True)
    provider.stop()
    site.await_provider(False)


class Tunnel(http.server.BaseHTTPRequestHandler):
    """A forward proxy that needs a login."""

    def do_CONNECT(self):
        self.server.logins.append(self.headers["Proxy-Authorization"])
        host, port = self.path.split(":")
        with socket.create_connection((host, int(port))) as server:
            self.send_response(200)
            self.end_headers()
            other = {server: self.connection, self.connection: server}
            with contextlib.suppress(ConnectionError):
                while data := (ready := select.select(list(other), [], [])[0][0]).recv(65536):
                    other[ready].sendall(data)

    def log_message(self, *_):
        pass


def test_a_provider_is_reached_through_a_proxy(site):
    proxy = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Tunnel)
    proxy.logins = []
    threading.Thread(target=proxy.serve_forever, daemon=True).start()
    start(site, settings=[f"nacre.auth.oidc.proxy=http://node:pass%40word+1@127.0.0.1:{proxy.server_port}"])
    check_equal(set(proxy.logins), {"Basic " + base64.b64encode(b"node:pass@word+1").decode()}, "logins at the proxy")
    site.check_hidden("pass%40word", "pass@word")


class Prefix(http.server.BaseHTTPRequestHandler):
    """A reverse proxy that shows a node below /tools."""

    def do_GET(self):
        connection = http.client.HTTPConnection("127.0.0.1", self.server.node.port, timeout=TIMEOUT_S)
        body = self.rfile.read(int(self.headers["Content-Length"] or 0))
        if not self.path.startswith("/tools/"):
            return self.send_error(404)
        try:
            connection.request(self.command, self.path.removeprefix("/tools"), body, dict(self.headers))
            answer = connection.getresponse()
            self.send_response_only(answer.status)
            for name, value in answer.getheaders():
                if name.lower() != "connection":
                    self.send_header(name, value)
            self.end_headers()
            self.wfile.write(answer.read())
        except ConnectionError:
            pass  # the page has been closed
        finally:
            connection.close()

    do_POST = do_GET


def test_chromium_logs_in_at_a_provider(site):
    browser.require_programs()
    provider, console_port = Provider(), PORTS.take()
    [node] = site.start([*provider.settings(), f"nacos.console.port={console_port}"])
    check_equal(refusal(node, provider.token("first")), None, "the first token")
    give_permission(site, "group:developers")
    proxy = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Prefix)
    proxy.node = node
    threading.Thread(target=proxy.serve_forever, daemon=True).start()
    addresses = {"on the main port": f"http://{node.address}/nacos/",
                 "on the console port": f"http://127.0.0.1:{console_port}/",
                 "behind a prefix": f"http://127.0.0.1:{proxy.server_port}/tools/nacos/"}
    provider.redirect_uris = {f"{x}v1/auth/oidc/callback" for x in addresses.values()}
    plan = {"nodes": [node.address], "addresses": addresses}
    check(browser.browse(site.run, ["provider"], plan), "tests in the browser")
