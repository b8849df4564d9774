"""OIDC of docs/company-logins.md, with Keycloak."""

from tests.harness.checks import check_equal
from tests.harness.peers import keycloak
from tests.system.peers.steps import allow_group, check_rights, start_with_logins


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
