"""`nacre users remove` ends the logins of a person of an OIDC provider."""

from tests.harness.checks import check, check_equal
from tests.system.logins.oidc_logins import await_new_token, console_token, start
from tests.system.logins.oidc_steps import await_links, backup_status, give_permission, may_read
from tests.system.logins.provider import TRUSTED_NAMES
from tests.system.logins.site_of_company import caller, refusal

ENDED = "token expired!"


def log_in_twice(provider, node, user, **claims):
    """@returns a token of the console and one of the provider, which the node has accepted"""
    provider.changes = claims
    tokens = [console_token(provider, node, user), provider.token(user, **claims)]
    check_equal([refusal(node, x) for x in tokens], [None, None], f"new tokens of {user}")
    return tokens


def remove(node, name):
    """@returns the output and the warnings"""
    done = node.execute("users", "remove", name, "--yes", "--server", node.port)
    check_equal(done.returncode, 0, f"exit status after {done.stderr}")
    return done.stdout, done.stderr


def check_ended(node, tokens, what):
    check_equal([refusal(node, x) for x in tokens], [ENDED] * len(tokens), what)


def test_a_removal_by_label_ends_the_logins_of_all_its_accounts(site):
    provider, [node] = start(site)
    tokens = [*log_in_twice(provider, node, "root"), *log_in_twice(provider, node, "root", sub="another")]
    others = log_in_twice(provider, node, "carol")
    check_equal({backup_status(node, x) for x in tokens}, {200}, "backups by administrators without an entry")
    site.command("users", "remove", "oidc:root", "--yes")
    check_ended(node, tokens, "tokens after the removal")
    site.restart()
    check_ended(node, tokens, "tokens after a restart")
    check_equal([refusal(node, x) for x in [*others, site.admin]], [None] * 3, "tokens of other users")
    check_equal(backup_status(node, await_new_token(node, lambda: provider.token("root"))), 200, "a later token")


def test_a_removal_by_full_name_or_subject_ends_the_logins_of_one_account(site):
    provider, [node] = start(site)
    first, second, third = (log_in_twice(provider, node, "root", sub=x) for x in ("one", "two", "three"))
    site.command("users", "remove", caller(node, first[0])["user"], "--yes")
    check_ended(node, first, "tokens of the full name")
    check_equal([refusal(node, x) for x in second], [None, None], "tokens of a namesake")
    site.command("users", "remove", "oidc:two", "--yes")
    check_ended(node, second, "tokens of the subject")
    check_equal([refusal(node, x) for x in third], [None, None], "tokens of a namesake")


def test_a_login_in_the_console_works_right_after_a_removal(site):
    provider, [node] = start(site)
    old = console_token(provider, node, "root")
    site.command("users", "remove", "oidc:root", "--yes")
    new = console_token(provider, node, "root")
    check_equal([backup_status(node, x) for x in (old, new)], [403, 200], "backups with the old and the new token")
    site.command("users", "remove", "oidc:root", "--yes")
    check_ended(node, [new], "the new token after another removal")


def test_a_removal_of_an_entry_ends_the_logins_after_a_rename(site):
    for settings in ([], [TRUSTED_NAMES]):
        provider, [node] = start(site, settings=settings)
        entry = caller(node, provider.token("carol"))["user"]
        give_permission(site, entry)
        tokens = log_in_twice(provider, node, "carol")
        await_links(site)
        tokens += log_in_twice(provider, node, "carol", preferred_username="carol.lee")
        check(all(may_read(node, x) for x in tokens), "the entry applies under both names")
        site.command("users", "remove", entry, "--yes")
        check_ended(node, tokens, f"tokens after the removal of {entry}")


def test_a_removal_by_full_name_ends_the_logins_of_a_renamed_administrator(site):
    provider, [node] = start(site)
    tokens = [*log_in_twice(provider, node, "root"), *log_in_twice(provider, node, "root", preferred_username="other")]
    site.command("users", "remove", caller(node, tokens[0])["user"], "--yes")
    check_ended(node, tokens, "tokens under both labels")


def test_a_user_with_a_long_label_gets_an_entry_and_is_removed(site):
    provider, [node] = start(site)
    for account, label in (("one", "a" * 190), ("two", "a" + "名" * 63)):
        tokens = log_in_twice(provider, node, "carol", sub=account, preferred_username=label)
        name = caller(node, tokens[0])["user"]
        check(name.startswith(f"oidc:{label[:40]}") and "…#" in name, f"the user is {name}")
        give_permission(site, name)
        check(all(may_read(node, x) for x in tokens), "the entry doesn't apply")
        check(not may_read(node, provider.token("carol", sub="namesake", preferred_username=label)), "a namesake reads")
        site.command("users", "remove", name, "--yes")
        check_ended(node, tokens, "tokens after the removal")


def test_a_removal_warns_of_a_name_that_may_be_wrong(site):
    provider, [node] = start(site)
    tokens = log_in_twice(provider, node, "root")
    _, warnings = remove(node, "oidc:rot")
    check("there is no entry" in warnings and "oidc:rot" in warnings, f"warnings about a typo: {warnings}")
    output, warnings = remove(node, "ldap:root")
    check_equal(output, "", "the output for the other kind of login")
    check("the user's tokens stay valid" in warnings, f"warnings about the other kind of login: {warnings}")
    site.command("users", "add", "ldap:root")
    output, warnings = remove(node, "ldap:root")
    check_equal(output, "user removed: ldap:root\n", "the output for an entry of the other kind")
    check("the user's tokens stay valid" in warnings, f"warnings about an entry of the other kind: {warnings}")
    check_equal([backup_status(node, x) for x in tokens], [200, 200], "backups after these removals")

    name = caller(node, tokens[0])["user"]
    site.command("users", "add", name)
    check_equal(remove(node, name), (f"user removed: {name}\nlogins ended: {name}\n", ""), "the removal of an entry")
    check_ended(node, tokens, "tokens after that")
