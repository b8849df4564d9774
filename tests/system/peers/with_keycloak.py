"""OIDC of docs/company-logins.md, with Keycloak."""

import os

from tests.clients.sdks import kits
from tests.clients.sdks.clients import Client
from tests.harness.checks import check, check_equal
from tests.harness.peers import keycloak
from tests.system.console import browser
from tests.system.peers.guide import Guide
from tests.system.peers.steps import allow_group, check_rights, start_with_logins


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
    check_equal(change["by"], "oidc:service-account-shop@127.0.0.1", "the author")


def test_a_token_of_keycloak_has_the_rights_of_its_roles(run):
    provider = keycloak.start(run)
    realm, other_realm = provider.add_realm("company"), provider.add_realm("other")
    for each in (realm, other_realm):
        each.add_client("nacre", directAccessGrantsEnabled=True)
        each.add_role("developers")
        each.add_group("shop-team", roles=["developers"])
        each.add_user("developer", groups=["shop-team"])
    realm.add_user("guest")
    node, admin = start_with_logins(run, [
        "nacos.core.auth.system.type=oidc",
        f"nacos.plugin.auth.oidc.issuer-uri={realm.issuer}",
        "nacos.plugin.auth.oidc.client-id=nacre",
        f"nacos.plugin.auth.oidc.client-secret={realm.secrets['nacre']}",
    ])
    allow_group(node, admin, "developers", "test")

    check_rights(node, realm.user_token("nacre", "developer"), "oidc:developer", allowed=["test"], refused=["prod"])
    check_rights(node, realm.user_token("nacre", "guest"), "oidc:guest", allowed=[], refused=["test"])
    status, _ = node.request("GET", "/nacre/admin/namespaces", accessToken=other_realm.user_token("nacre", "developer"))
    check_equal(status, 403, "status with a token of another realm")
