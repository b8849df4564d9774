"""Only what the operator has named gives rights, whatever users choose at their provider."""

import json

from tests.harness.checks import check, check_equal
from tests.harness.nodes import CONFIGS
from tests.harness.web import bearer
from tests.system.logins.accounts import require_review
from tests.system.logins.gitea import Gitea
from tests.system.logins.oidc_logins import console_token, full_name, start
from tests.system.logins.oidc_steps import await_links, backup_status, give_permission, line_to_add, may_read
from tests.system.logins.provider import ADMIN_ROLE, CLIENT, TRUSTED_NAMES
from tests.system.logins.site_of_company import caller, refusal


def start_with_gitea(site):
    gitea = Gitea()
    [node] = site.start([*gitea.client_settings(), f"{ADMIN_ROLE}=operators"])
    site.await_provider(True)
    return gitea, node


def test_an_organisation_makes_no_administrator_unless_it_is_named(site):
    gitea = Gitea()
    founder = gitea.sign_up("mallory", organisations=["nacos-admin", "nacos_admin"])
    operator = gitea.sign_up("olga", organisations=["operators"])
    check_equal(line_to_add(site, gitea.client_settings()), f"{ADMIN_ROLE}=nacos-admin,nacos_admin", "the line")
    [node] = site.start([*gitea.client_settings(), f"{ADMIN_ROLE}="])
    for roles, wanted in (("", [403, 403]), ("operators", [403, 200]), ("nacos-admin,nacos_admin", [200, 403])):
        site.restart(f"{ADMIN_ROLE}={roles}")
        site.await_provider(True)
        statuses = [backup_status(node, console_token(gitea, node, x)) for x in (founder, operator)]
        check_equal(statuses, wanted, f"backups with admin-role={roles}")
        check_equal(backup_status(node, site.log_in_admin(node)), 200, "a backup by the local administrator")


def test_a_new_account_at_a_provider_sees_only_itself(site):
    gitea, node = start_with_gitea(site)
    token = console_token(gitea, node, gitea.sign_up("nina", organisations=["developers"]))

    def statuses():
        return {node.request("GET", f"/nacre/admin/{x}", bearer(token))[0]
                for x in ("status", "store", "limits", "actors", "namespaces")}

    check_equal(statuses(), {403}, "calls without any permission")
    check_equal(caller(node, token)["permissions"], [], "the user's own permissions")
    give_permission(site, "group:developers")
    check_equal(statuses(), {200}, "calls with a permission")


def test_an_id_token_is_no_login_for_programs(site):
    gitea, node = start_with_gitea(site)
    operator = gitea.sign_up("olga", organisations=["operators"])
    for mark in ({"nonce": "of-a-login"}, {"at_hash": "x"}, {"typ": "ID"}, {"token_use": "id"}):
        check_equal(refusal(node, gitea.token(operator, **mark)), "token is an ID token, expected an access token",
                    f"the reason with {mark}")
    check_equal(backup_status(node, gitea.token(operator, typ="Bearer", nonce="of-a-login")), 200,
                "a backup with an access token that repeats the nonce")
    check_equal(backup_status(node, console_token(gitea, node, operator)), 200, "one after a login in the console")


def test_a_token_like_an_id_token_counts_only_for_a_listed_audience(site):
    """Dex issues no other access tokens."""
    provider, [node] = start(site, settings=["nacre.auth.oidc.audiences=api://nacre"])
    check_equal(backup_status(node, provider.token("root", aud="api://nacre", at_hash="x")), 200, "a backup")
    check_equal(refusal(node, provider.token("root", at_hash="x")), "token is an ID token, expected an access token",
                "the reason with only the client's audience")
    check_equal(refusal(node, provider.token("root", aud="api://nacre", typ="Refresh")),
                "token is a logout or refresh token, expected an access token", "the reason for a refresh token")


def test_a_login_at_another_client_counts_only_for_a_listed_audience(site):
    provider, [node] = start(site)
    logins = [provider.token("root", aud=[CLIENT, "api://nacre"], **x) for x in (
        {"azp": "wiki", "sid": "s"}, {"azp": "wiki", "session_state": "s"}, {"client_id": "wiki", "auth_time": 1})]
    why = "token belongs to a login at another application"
    check_equal([refusal(node, x) for x in logins], [why] * len(logins), "the reasons")
    for claims in ({"azp": "shop"}, {"azp": "shop", "sub": "shop", "auth_time": 1}, {"azp": CLIENT, "sid": "s"}):
        check_equal(backup_status(node, provider.token("root", **claims)), 200, f"a backup with {claims}")
    site.restart("nacre.auth.oidc.audiences=api://nacre")
    check_equal([backup_status(node, x) for x in logins], [200] * len(logins), "backups with a listed audience")
    check_equal(refusal(node, provider.token("root", azp="wiki", sid="s")), why, "the reason without that audience")


def test_the_first_account_with_a_name_gets_nothing(site):
    gitea, node = start_with_gitea(site)
    give_permission(site, "oidc:boss")
    give_permission(site, "oidc:boss@example.org")
    first = gitea.sign_up("boss")
    check(not may_read(node, console_token(gitea, node, first)), "the name gives permissions")
    site.await_log("name-is-a-label oidc:boss#")
    await_links(site)
    gitea.rename(first, "mallory")
    token = console_token(gitea, node, first)
    check(not may_read(node, token), "an earlier name gives permissions")
    full_name(node, token, "mallory")
    nameless = gitea.sign_up(None, email="boss@example.org")
    check(not may_read(node, console_token(gitea, node, nameless)), "the address gives permissions")


def test_the_full_name_and_the_subject_are_entries(site):
    gitea, node = start_with_gitea(site)
    ann, bob = gitea.sign_up("ann"), gitea.sign_up("bob")
    name = full_name(node, console_token(gitea, node, ann), "ann")
    give_permission(site, name)
    give_permission(site, f"oidc:{bob}")

    def readers(*users):
        return [may_read(node, console_token(gitea, node, x)) for x in users]

    imitators = [gitea.sign_up(x) for x in (name.removeprefix("oidc:"), bob)]
    check_equal(readers(*imitators), [False, False], "accounts that have an entry as their name")
    check_equal(readers(ann, bob), [True, True], "the owners of the entries")
    await_links(site)
    gitea.rename(ann, "ann.lee")
    gitea.rename(bob, "robert")
    check_equal(readers(ann, bob), [True, True], "the owners with new names")
    check_equal(readers(gitea.sign_up("ann"), gitea.sign_up("bob")), [False, False], "accounts with the old names")


def test_a_chosen_name_is_not_exempt_from_reviews(site):
    gitea, node = start_with_gitea(site)
    require_review(site, "developers")
    users = [gitea.sign_up(x, organisations=["developers"]) for x in ("deployer", "ann", "bob")]
    tokens = [console_token(gitea, node, x) for x in users]

    def publishes():
        return [node.request("POST", CONFIGS, bearer(x), dataId="a", group="G", content="x")[0] for x in tokens]

    site.command("review", "on", "--yes", "--exempt-users", "oidc:deployer")
    check_equal(publishes(), [403, 403, 403], "direct publishes with an exemption for a label")
    exempt = full_name(node, tokens[1], "ann"), f"oidc:{users[2]}"
    site.command("review", "on", "--yes", "--exempt-users", ",".join(exempt))
    tokens = [console_token(gitea, node, x) for x in users]
    await_links(site)
    check_equal(publishes(), [403, 200, 200], "those with exemptions for a full name and a subject")


def test_a_name_counts_if_the_operator_trusts_its_claim(site):
    gitea, node = start_with_gitea(site)
    give_permission(site, "oidc:ann")
    give_permission(site, "oidc:bob")
    ann, bob = gitea.sign_up("ann"), gitea.sign_up("bob")
    check(not may_read(node, console_token(gitea, node, ann)), "the name counts by default")
    site.restart(TRUSTED_NAMES)
    site.await_provider(True)
    token = console_token(gitea, node, ann)
    check_equal((caller(node, token)["user"], may_read(node, token)), ("oidc:ann", True), "with username-claim")
    await_links(site)
    site.restart()
    site.await_provider(True)
    token = console_token(gitea, node, ann)
    check_equal((caller(node, token)["user"], may_read(node, token)), ("oidc:ann", True), "a link without the option")
    check(not may_read(node, console_token(gitea, node, bob)), "a name without a link still counts")


def test_the_status_names_an_entry_that_applies_to_nobody(site):
    gitea, node = start_with_gitea(site)
    ann, bob = gitea.sign_up("ann"), gitea.sign_up("bob")

    def warnings():
        status = node.get("/nacre/admin/status", accessToken=site.admin)
        check(status["healthy"], f"the status: {status}")
        return [str(x) for x in status["problems"] if x["name"] == "oidc-entry-unused"]

    give_permission(site, full_name(node, console_token(gitea, node, ann), "ann"))
    give_permission(site, "group:developers")
    check_equal(warnings(), [], "warnings about a full name and a group")
    give_permission(site, f"oidc:{bob}")
    check_equal([f"oidc:{bob} " in x for x in warnings()], [True], "warnings about a subject before its login")
    check(may_read(node, console_token(gitea, node, bob)), "the subject gives no permissions")
    await_links(site)
    check_equal(warnings(), [], "warnings after that login")

    give_permission(site, "oidc:carol")
    check(not may_read(node, console_token(gitea, node, gitea.sign_up("carol"))), "the label gives permissions")
    check_equal(["oidc:carol " in x for x in warnings()], [True], "warnings about a label")
    site.restart(TRUSTED_NAMES)
    site.await_provider(True)
    check_equal(warnings(), [], "warnings with username-claim")
    site.restart()
    site.await_provider(True)
    site.command("users", "remove", "oidc:carol", "--yes")
    check_equal(warnings(), [], "warnings without the entry")


def test_an_exemption_for_a_label_gets_a_warning(site):
    provider, [node] = start(site)

    def warnings(name):
        status, text = node.request("PUT", "/nacre/admin/review", bearer(site.admin), exemptUsers=name)
        check_equal(status, 200, text)
        return json.loads(text).get("warnings", [])

    check_equal(warnings("oidc:carol"),
                ["oidc:carol has no effect unless it is a sub. Use the user's full name, with its #"], "for a label")
    check_equal(warnings(full_name(node, provider.token("carol"), "carol")), [], "for a full name")
    site.restart(TRUSTED_NAMES)
    check_equal(warnings("oidc:carol"), [], "with username-claim")
