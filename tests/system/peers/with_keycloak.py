"""OIDC of docs/operations/company-logins.md, with Keycloak."""

import base64
import json
import os
import re

from tests.clients.sdks import kits
from tests.clients.sdks.clients import Client
from tests.harness.checks import check, check_equal
from tests.harness.nodes import BACKUP
from tests.harness.peers import keycloak
from tests.harness.web import bearer
from tests.system.console import browser
from tests.system.peers.guide import Guide
from tests.system.peers.keycloak_logins import CALLBACK, application_tokens, console_token
from tests.system.peers.steps import allow_group, check_rights, command, start_with_logins

# Only addresses in redirects, which these tests don't follow.
CONSOLE, WIKI = f"https://nacre.example.org:8848{CALLBACK}", "https://wiki.example.org/callback"


class JavaWithOidc(kits.GrpcJava):
    """The first SDK that gets its token from a provider."""

    version = "3.2.1"
    name = f"java {version}"
    properties = ()

    def command(self, folder, address, namespace):
        (java, *rest), environment = super().command(folder, address, namespace)
        return [java, *(f"-D{x}" for x in self.properties), *rest], environment


def install(options):
    keycloak.install(options)
    JavaWithOidc(options.downloads / "sdks").install()
    browser.install(options)


def start_node(run, realm, *settings):
    """@returns a node that is the realm's client `nacre`, and the token of its local administrator"""
    return start_with_logins(run, [
        "nacos.core.auth.system.type=oidc",
        f"nacos.plugin.auth.oidc.issuer-uri={realm.issuer}",
        "nacos.plugin.auth.oidc.client-id=nacre",
        f"nacos.plugin.auth.oidc.client-secret={realm.secrets['nacre']}",
        "nacos.plugin.auth.oidc.admin-role=nacre-admin",
        *settings,
    ])


def claims_of(token):
    return json.loads(base64.urlsafe_b64decode(token.split(".")[1] + "=="))


def backup_refusal(node, token):
    """The reason why this token gets no backup, or None."""
    status, body, _ = node.send("GET", BACKUP, bearer(token))
    check(status in (200, 403), f"status of a backup: {status}")
    return json.loads(body)["message"] if status == 403 else None


def test_the_recipe_for_keycloak(run):
    provider = keycloak.start(run)
    realm = provider.add_realm("company")
    realm.add_user("alice")
    node = run.node()
    guide = Guide(run, {"https://login.example.org": provider.url,
                        "https://nacre.example.org:8848": f"http://{node.address}"})
    kcadm = {"PATH": f"{provider.folder}/bin:{os.environ['PATH']}", "KC_CLI_PASSWORD": provider.password,
             "KC_OPTS": f"-Duser.home={run.folder} -XX:TieredStopAtLevel=1"}
    for commands in guide.blocks("Keycloak"):
        guide.type(commands, environment=kcadm)
    realm.add_user("bob", roles=["developers"])
    admin = guide.start(node, guide.blocks("OIDC")[0])
    guide.type(guide.blocks("Give permissions")[0], node)

    plan = {"nodes": [node.address], "passwords": realm.passwords}
    check(browser.browse(run, ["keycloak"], plan), "tests in the browser")

    kit = JavaWithOidc(run.options.downloads / "sdks")
    kit.properties = guide.blocks("Programs")[0].split()
    for namespace, is_allowed in (("test", True), ("prod", False)):
        client = Client(run.log("java"))
        client.start(kit, node.address, namespace, run.new_folder("java") / "home")
        line = client.ask("publish", dataId="orders.service:prod.yaml", group="INTEROP", content="x")
        check_equal(line == {"answer": "ok"}, is_allowed, f"success of a publish in {namespace}: {line}")
        client.quit()
    [change] = node.get("/nacre/admin/changes", accessToken=admin)["changes"]
    check(re.fullmatch(r"oidc:service-account-shop#[\w-]+@127\.0\.0\.1", change["by"]), f"the author: {change}")


def test_a_token_of_keycloak_has_the_rights_of_its_roles(run):
    provider = keycloak.start(run)
    realm, other_realm = provider.add_realm("company"), provider.add_realm("other")
    for each in (realm, other_realm):
        each.add_client("nacre", directAccessGrantsEnabled=True)
        each.add_role("developers")
        each.add_group("shop-team", roles=["developers"])
        each.add_user("developer", groups=["shop-team"])
    realm.add_user("guest")
    node, admin = start_node(run, realm, "nacos.plugin.auth.oidc.username-claim=preferred_username")
    allow_group(node, admin, "developers", "test")

    check_rights(node, realm.user_token("nacre", "developer"), "oidc:developer", allowed=["test"], refused=["prod"])
    check_rights(node, realm.user_token("nacre", "guest"), "oidc:guest", allowed=[], refused=["test"])
    status, _ = node.request("GET", "/nacre/admin/namespaces", accessToken=other_realm.user_token("nacre", "developer"))
    check_equal(status, 403, "status with a token of another realm")


def test_a_token_of_keycloak_for_another_application_is_no_login(run):
    realm = keycloak.start(run).add_realm("company")
    client = realm.add_client("nacre", redirectUris=[CONSOLE])
    realm.add_client("wiki", redirectUris=[WIKI])
    realm.add_role("nacre-admin")
    realm.admin("POST", f"/clients/{client}/roles", {"name": "viewer"})
    client_roles = realm.admin("GET", f"/clients/{client}/roles")
    alice = realm.add_user("alice", roles=["nacre-admin"])
    realm.admin("POST", f"/users/{alice}/role-mappings/clients/{client}", client_roles)
    node, _ = start_node(run, realm)

    of_wiki = application_tokens(realm, "wiki", WIKI, "alice")["access_token"]
    check("nacre" in claims_of(of_wiki)["aud"], "Keycloak hasn't added the audience")
    check_equal(backup_refusal(node, of_wiki), "token belongs to a login at another application", "the wiki's token")
    own = application_tokens(realm, "nacre", CONSOLE, "alice")
    check_equal(backup_refusal(node, own["id_token"]), "token is an ID token, expected an access token", "an ID token")
    check_equal(backup_refusal(node, own["access_token"]), None, "an access token of nacre's client")
    check_equal(backup_refusal(node, console_token(realm, node, CONSOLE, "alice")), None, "a login in the console")

    for name, has_session in (("shop", False), ("Billing", True)):
        attributes = {"client_credentials.use_refresh_token": json.dumps(has_session)}
        program = realm.add_client(name, serviceAccountsEnabled=True, attributes=attributes)
        account = realm.admin("GET", f"/clients/{program}/service-account-user")["id"]
        realm.assign(f"/users/{account}", ["nacre-admin"])
        realm.admin("POST", f"/users/{account}/role-mappings/clients/{client}", client_roles)
        tokens = realm.tokens(name, "client_credentials")
        check_equal("sid" in claims_of(tokens["access_token"]), has_session, f"whether {name} has a session")
        check_equal(backup_refusal(node, tokens["access_token"]), None, f"the service account of {name}")
        if has_session:
            renewed = realm.tokens(name, "refresh_token", refresh_token=tokens["refresh_token"])
            check_equal(backup_refusal(node, renewed["access_token"]), None, "its renewed token")

    trusting, _ = start_node(run, realm, "nacre.auth.oidc.audiences=nacre")
    check_equal(backup_refusal(trusting, of_wiki), None, "the wiki's token with a listed audience")
    check("realm_access" not in claims_of(own["id_token"]), "Keycloak's ID token has roles")
    check_equal(backup_refusal(trusting, own["id_token"]), "authorization failed!", "an ID token with a listed audience")
    check(trusting.get("/nacre/admin/me", accessToken=own["id_token"])["user"].startswith("oidc:alice"), "its user")


def test_a_name_at_keycloak_is_a_label_and_a_removal_ends_its_logins(run):
    realm = keycloak.start(run).add_realm("company")
    realm.admin("PUT", "", {"editUsernameAllowed": True})
    realm.add_client("nacre", redirectUris=[CONSOLE])
    realm.add_role("nacre-admin")
    realm.add_user("alice", roles=["nacre-admin"])
    mallory = realm.add_user("mallory")
    node, _ = start_node(run, realm)
    command(node, "users", "add", "oidc:boss")
    command(node, "users", "allow", "oidc:boss", "test:*:*", "rw")
    for name in ("boss", "mallory"):
        realm.admin("PUT", f"/users/{mallory}", {**realm.admin("GET", f"/users/{mallory}"), "username": name})
        realm.passwords[name] = realm.passwords["mallory"]
        token = console_token(realm, node, CONSOLE, name)
        seen = node.get("/nacre/admin/me", accessToken=token)
        check_equal(seen["permissions"], [], f"permissions as {name}")
        check(seen["user"].startswith(f"oidc:{name}#"), f"the user: {seen}")
    command(node, "users", "add", f"oidc:{mallory}")
    command(node, "users", "allow", f"oidc:{mallory}", "prod:*:*", "rw")
    check_rights(node, token, f"oidc:{mallory}", allowed=["prod"], refused=["test"])

    tokens = [console_token(realm, node, CONSOLE, "alice"),
              application_tokens(realm, "nacre", CONSOLE, "alice")["access_token"]]
    check_equal([backup_refusal(node, x) for x in tokens], [None, None], "an administrator's tokens")
    command(node, "users", "remove", "oidc:alice", "--yes")
    check_equal([backup_refusal(node, x) for x in tokens], ["token expired!"] * 2, "the tokens after the removal")
