"""A person is an account, whatever its name is."""

import json

from tests.harness.checks import check, check_equal, wait_for
from tests.harness.web import bearer
from tests.system.logins import ldap_logins, oidc_logins
from tests.system.logins.ldap_server import password_of
from tests.system.logins.provider import TRUSTED_NAMES
from tests.system.logins.site_of_company import caller, refusal

DRAFTS = "/nacre/admin/drafts"


def require_review(site, group):
    site.command("users", "add", f"group:{group}")
    site.command("users", "allow", f"group:{group}", "public:*:*", "rw")
    site.command("review", "on", "--yes")


def submit(node, token, content):
    """@returns the parameters with which users decide about the draft"""
    status, text = node.send_form("POST", DRAFTS, bearer(token), dataId="a", groupName="G", content=content)
    check_equal(status, 200, text)
    number = json.loads(text)["id"]
    return {"id": number, "digest": node.get(f"{DRAFTS}/comparison", id=number, accessToken=token)["digest"]}


def decide(node, token, action, draft):
    return node.request("POST", f"{DRAFTS}/{action}", bearer(token), **draft)[0]


def restart_from_a_snapshot(site, token):
    """A long log is replaced by a snapshot."""
    node = site.nodes[0]
    for letter in "ab":
        check_equal(decide(node, token, "withdraw", submit(node, token, letter * 5_000_000)), 200, "a withdrawal")
    wait_for(lambda: node.get("/nacre/admin/store", accessToken=site.admin)["firstIndex"] > 1, "a snapshot")
    site.restart()


def test_an_entry_of_ldap_with_two_names_is_one_author(site):
    [node] = site.start(ldap_logins.start_server(site).settings())
    require_review(site, "reviewers")
    site.command("users", "add", "ldap:d.miller")
    site.command("users", "allow", "ldap:d.miller", "own:*:*", "r")
    first, second = (node.log_in(x, password_of("dora")) for x in ("dora", "d.miller"))
    check_equal([len(caller(node, x)["permissions"]) for x in (first, second)], [2, 2], "permissions of both names")
    draft = submit(node, first, "x")
    check_equal(decide(node, second, "approve", draft), 403, "an approval under the other name")
    check_equal(decide(node, node.log_in("Bob", password_of("Bob")), "approve", draft), 200, "one by another user")


def test_a_renamed_account_stays_the_author(site):
    provider, [node] = oidc_logins.start(site)
    require_review(site, "developers")
    draft = submit(node, provider.token("carol"), "x")
    restart_from_a_snapshot(site, provider.token("carol"))
    renamed = provider.token("carol", preferred_username="carol.lee")
    unnamed = provider.token("carol", preferred_username=None, email="carol@example.org", email_verified=True)
    okta = provider.token("carol", preferred_username=None, sub="carol@example.org", cid="app", uid="00u1")
    for token in (renamed, unnamed):
        check_equal(decide(node, token, "approve", draft), 403, "an approval under another name")
    check_equal(decide(node, okta, "approve", submit(node, provider.token("carol", sub="00u1"), "y")), 403, "with Okta")
    check_equal(decide(node, provider.token("carol", sub="another"), "withdraw", draft), 403, "the old name")
    check_equal(decide(node, renamed, "withdraw", draft), 200, "a withdrawal by the author")


def test_permissions_and_exemptions_stay_with_their_account(site):
    provider, [node] = oidc_logins.start(site, settings=[TRUSTED_NAMES])
    require_review(site, "developers")
    site.command("users", "add", "oidc:boss")
    site.command("users", "allow", "oidc:boss", "own:*:*", "r")
    _, text = node.request("PUT", "/nacre/admin/review", bearer(site.admin), exemptUsers="oidc:carol,ann,group:a")
    check_equal(json.loads(text).get("warnings"), ["there is no user ann, did you mean oidc:ann?",
                                                   "group:a has no effect: only single users can be exempt"], "hints")

    def rights(token):
        published = node.request("POST", "/nacos/v1/cs/configs", bearer(token), dataId="a", group="G", content="x")
        return len(caller(node, token)["permissions"]), published[0]

    for user, own, left in (("boss", (1, 403), (0, 403)), ("carol", (1, 200), (1, 403))):
        check_equal(rights(provider.token(user)), own, f"the rights of {user}")
        site.manage("POST", "user", username=f"after-{user}", password="x")  # the link is committed before this
        check_equal(rights(provider.token(user, preferred_username="renamed")), own, f"{user} with a new name")
        check_equal(rights(provider.token(user, sub="another")), left, f"another account called {user}")
    restart_from_a_snapshot(site, provider.token("carol"))
    successor = provider.token("boss", sub="another")
    check_equal(rights(successor)[0], 0, "permissions of the other account after a restart")
    site.await_log("name-of-another-account oidc:boss")
    site.command("users", "unlink", "oidc:boss")
    check_equal(rights(successor)[0], 1, "its permissions after the name was released")


def test_a_new_account_with_the_authors_name_is_no_second_person(site):
    provider, [node] = oidc_logins.start(site, settings=[TRUSTED_NAMES])
    require_review(site, "developers")
    site.command("users", "add", "oidc:carol")
    draft = submit(node, provider.token("carol"), "x")
    successor = provider.token("carol", sub="imported again")
    check_equal(decide(node, successor, "approve", draft), 403, "an approval by the new account")
    name = caller(node, successor)["user"]
    site.command("users", "add", name)
    site.command("users", "allow", name, "own:*:*", "r")
    check_equal(len(caller(node, successor)["permissions"]), 2, f"permissions of {name}")


def test_a_link_lasts_as_long_as_an_entry_or_an_exemption(site):
    provider, [node] = oidc_logins.start(site, settings=[TRUSTED_NAMES])
    require_review(site, "developers")
    site.command("users", "add", "oidc:carol")
    site.command("review", "on", "--yes", "--exempt-users", "oidc:carol")
    caller(node, provider.token("carol"))
    site.command("users", "remove", "oidc:carol", "--yes")
    successor = oidc_logins.await_new_token(node, lambda: provider.token("carol", sub="another"))
    published = node.request("POST", "/nacos/v1/cs/configs", bearer(successor), dataId="a", group="G", content="x")
    check_equal(published[0], 403, "a direct publish by another account")
    site.command("review", "off", "--yes")
    check_equal(caller(node, successor)["user"], "oidc:carol", "its name after the exemption has ended")


def test_an_old_token_does_not_undo_an_unlink(site):
    provider, [node] = oidc_logins.start(site, settings=[TRUSTED_NAMES])
    site.command("users", "add", "oidc:carol")
    old = provider.token("carol")
    caller(node, old)
    site.manage("POST", "user", username="first", password="x")  # the link is committed before this
    site.command("users", "unlink", "oidc:carol")
    for number in range(20):
        caller(node, old)
        site.manage("POST", "user", username=f"next-{number}", password="x")
    check_equal(caller(node, provider.token("carol", sub="another"))["user"], "oidc:carol", "the new account")


def test_a_chosen_claim_has_no_substitute(site):
    provider, [node] = oidc_logins.start(site)
    site.restart("nacos.plugin.auth.oidc.username-claim=upn")
    check_equal(refusal(node, provider.token("boss", upn="boss@example.org")), None, "a token with the claim")
    why = refusal(node, provider.token("other", email="boss@example.org"))
    check(why and "username-claim" in why, f"a token without it: {why}")
