"""A name of an LDAP entry counts only if a login with it reaches this entry."""

from tests.harness.checks import check, check_equal
from tests.system.logins.ldap_logins import name_after_login, start_server
from tests.system.logins.ldap_server import BASE, READER, dn_of, password_of
from tests.system.logins.site_of_company import caller

PATTERN = [f"nacos.plugin.auth.ldap.user-dn=uid={{0}},ou=people,{BASE}", "nacos.plugin.auth.ldap.password="]
ANONYMOUS = ["nacos.plugin.auth.ldap.user-dn=", "nacos.plugin.auth.ldap.password="]


def values(action, user, *texts, attribute="uid"):
    lines = "".join(f"\n{attribute}: {x}" for x in texts)
    return f"dn: {dn_of(user)}\nchangetype: modify\n{action}: {attribute}{lines}"


def start(site, server, settings, *names):
    """Each name gets an entry, with a permission for the namespace of this name."""
    [node] = site.start([*server.settings(), "nacre.auth.ldap.required-group=", *settings])
    for name in names:
        site.command("users", "add", f"ldap:{name}")
        site.command("users", "allow", f"ldap:{name}", f"{name}:*:*", "rw")
    return node


def rights(site, name, owner=None):
    """@returns what nacre calls the user after a login, and the namespaces of the user's permissions"""
    token = site.nodes[0].log_in(name, password_of(owner or name))
    check(isinstance(token, str), f"the login of {name}: {token}")
    # Links are committed before this.
    site.manage("POST", "user", username="later", password="x")
    site.manage("DELETE", "user", username="later")
    me = caller(site.nodes[0], token)
    return me["user"], sorted(x["resource"].split(":")[0] for x in me["permissions"])


def test_a_second_name_does_not_give_the_permissions_of_another_person(site):
    server = start_server(site)
    server.change(values("add", "Bob", "alice"))
    start(site, server, PATTERN, "alice")
    check_equal(rights(site, "bob"), ("ldap:Bob", []), "Bob")
    check_equal(rights(site, "alice"), ("ldap:alice", ["alice"]), "Alice")


def test_only_names_of_one_entry_count(site):
    server = start_server(site)
    server.change(values("add", "Bob", "alice", "robert", "b*"))
    node = start(site, server, [], "alice", "robert")
    for name in ("bob", "robert", "b*"):
        check_equal(rights(site, name, "Bob"), ("ldap:robert", ["robert"]), f"Bob as {name}")
    check_equal(name_after_login(node, "alice", password_of("Bob")), 403, "Bob as alice")
    server.change(values("delete", "Bob", "alice"))
    check_equal(rights(site, "alice"), ("ldap:alice", ["alice"]), "Alice")


def test_a_shared_mail_address_counts_for_nobody(site):
    server = start_server(site)
    server.change(values("add", "alice", "alice@example.org", "team@example.org", attribute="mail"),
                  values("add", "Bob", "bob@example.org", "Team@example.org", attribute="mail"))
    start(site, server, ["nacos.plugin.auth.ldap.filter-prefix=mail", "nacos.core.auth.ldap.case.sensitive=false"],
          "team@example.org")
    for user in ("alice", "bob"):
        check_equal(rights(site, f"{user}@example.org", user), (f"ldap:{user}@example.org", []), user)


def test_a_second_name_does_not_give_the_groups_of_another_person(site):
    server = start_server(site)
    server.change(values("add", "guest", "Bob"), f"dn: cn=own,ou=groups,{BASE}\nchangetype: add\n"
                  "objectClass: posixGroup\ncn: own\ngidNumber: 2\nmemberUid: d.miller")
    for settings, of_alias in (([], True), (PATTERN, False)):
        node = start(site, server, [*settings, "nacre.auth.ldap.admin-group=posix"])
        guest, dora = (caller(node, node.log_in(x, password_of(x))) for x in ("guest", "dora"))
        check_equal([guest["admin"], guest["groups"]], [False, []], f"the guest with {settings}")
        check_equal("own" in dora["groups"], of_alias, f"the group of Dora's alias with {settings}")


def test_names_are_checked_by_the_user_for_searches(site):
    """Bob himself sees only his own entry."""
    rules = f'access to dn.one="ou=people,{BASE}" by self read by anonymous read by dn="{READER}" read\n'
    server = start_server(site, rules=rules + "access to * by * read")
    server.change(values("add", "Bob", "alice", "robert"))
    for settings in ([], ANONYMOUS):
        start(site, server, settings, "alice", "robert")
        check_equal(rights(site, "bob"), ("ldap:robert", ["robert"]), f"Bob with {settings}")


def test_a_search_that_the_server_cuts_short_proves_no_name(site):
    server = start_server(site, rules="sizelimit 1")
    server.change(values("add", "alice", "guest", "ally"))
    node = start(site, server, [], "guest", "ally")
    check_equal(rights(site, "alice"), ("ldap:ally", ["ally"]), "Alice, whose entry the server returns first")
    check_equal(name_after_login(node, "guest", password_of("alice")), 403, "Alice as guest")


def test_a_failed_check_of_a_name_fails_the_login_and_keeps_links(site):
    server = start_server(site, rules="sizelimit size.unchecked=1")
    node = start(site, server, ["nacre.auth.ldap.group-filter=(uid=nobody)"], "alice", "d.miller")
    check_equal(rights(site, "dora"), ("ldap:d.miller", ["d.miller"]), "Dora")
    server.change(values("add", "dora", "alice"))
    check_equal(name_after_login(node, "d.miller", password_of("dora")), 503, "a login that can't be checked")
    server.change(values("delete", "dora", "alice", "d.miller"))
    check_equal(rights(site, "Dora"), ("ldap:d.miller", ["d.miller"]), "Dora with her linked name")
    check_equal(rights(site, "alice"), ("ldap:alice", ["alice"]), "Alice")


def test_an_entry_can_have_many_names(site):
    server = start_server(site)
    server.change(values("add", "Bob", *(f"b{n:02}" for n in range(98)), "alice"))
    start(site, server, [], "alice", "b00")
    check_equal(rights(site, "b97", "Bob"), ("ldap:b00", ["b00"]), "Bob")


def test_a_linked_name_that_does_not_count_is_reported_and_can_be_released(site):
    server = start_server(site)
    server.change(values("add", "Bob", "carol"))
    start(site, server, [], "carol")
    check_equal(rights(site, "bob"), ("ldap:carol", ["carol"]), "Bob, while only he has the name")
    server.change(f"dn: {dn_of('carol')}\nchangetype: add\nobjectClass: inetOrgPerson\nuid: carol\ncn: x\nsn: x\n"
                  f"userPassword: {password_of('carol')}")
    site.restart(*PATTERN)
    check("name-kept-by-account" not in site.log_text(), "a name that counts is reported")
    check_equal(rights(site, "bob"), ("ldap:carol", ["carol"]), "Bob with the link")
    site.await_log("name-kept-by-account ldap:carol: this name stays linked to the account that logs in as ldap:Bob")
    site.command("users", "unlink", "ldap:carol")
    check_equal(rights(site, "BOB"), ("ldap:Bob", []), "Bob without the link")
    check_equal(rights(site, "carol"), ("ldap:carol", ["carol"]), "Carol")
