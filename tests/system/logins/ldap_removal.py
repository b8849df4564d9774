"""`nacre users remove` ends the logins of a person from LDAP."""

import json
import time

from tests.harness import commands
from tests.harness.checks import check, check_equal, wait_for
from tests.harness.grpc_wire import subscription
from tests.harness.nodes import INSTANCE, start_all
from tests.harness.sdk import Sdk
from tests.harness.web import bearer
from tests.system.logins.accounts import require_review, restart_from_a_snapshot
from tests.system.logins.ldap_logins import start_server
from tests.system.logins.ldap_server import dn_of, password_of
from tests.system.logins.site_of_company import caller, refusal

# After another client has got the push. A slow machine can only hide a fault.
QUIET_S = 2


def start(site, count):
    """Everybody has permissions by a group, which the removal of a person leaves as they are."""
    server = start_server(site)
    site.start(server.settings(), count)
    site.command("users", "add", "group:staff")
    site.command("users", "allow", "group:staff", "public:*:*", "rw")
    return server


def log_in(node, user):
    token = node.log_in(user, password_of(user))
    check(isinstance(token, str), f"the login of {user}: {token}")
    return token


def delete_account(server, user):
    server.change(f"dn: {dn_of(user)}\nchangetype: delete")


def remove(site, user):
    """@returns the output"""
    return commands.run(site.nodes[0], "users", "remove", f"ldap:{user}", "--yes")


def await_refusal(site, token):
    for node in site.nodes:
        wait_for(lambda node=node: refusal(node, token) == "token expired!", f"{node.address} refuses the token")


def check_removal(site, user, has_entry):
    server = start(site, 3)
    if has_entry:
        site.command("users", "add", f"ldap:{user}")
    other = log_in(site.nodes[0], "Bob")
    tokens = [log_in(x, user) for x in site.nodes]
    delete_account(server, user)
    tokens += [log_in(x, user) for x in site.nodes]  # from their caches
    output = remove(site, user)
    for token in tokens:
        await_refusal(site, token)
    check_equal([f"{x}: ldap:{user}" in output for x in ("user removed", "logins ended")], [has_entry, True], output)

    def check_nodes(when):
        for node in site.nodes:
            check_equal(node.log_in(user, password_of(user)), 403, f"a new login {when}")
            for token in tokens:
                answer = node.request("POST", "/nacos/v3/auth/user", bearer(token), username="kept", password="x")
                check_equal([answer[0], caller(node, token)["user"]], [403, None], f"a token of {user} {when}")
            check_equal([caller(node, x)["user"] for x in (other, site.admin)], ["ldap:Bob", "nacos"], f"others {when}")

    check_nodes("after the removal")
    for node in site.nodes:
        node.stop()
    start_all(site.nodes, same_data=True, settings=site.settings)
    check_nodes("after a restart")


def test_a_removed_administrator_of_ldap_without_an_entry_loses_access(site):
    check_removal(site, "root", has_entry=False)


def test_a_removed_user_of_ldap_with_an_entry_loses_access(site):
    check_removal(site, "alice", has_entry=True)


def test_the_removal_of_a_user_of_ldap_is_part_of_a_snapshot(site):
    start(site, 1)
    [node] = site.nodes
    require_review(site, "developers")
    removed, other = log_in(node, "root"), log_in(node, "alice")
    remove(site, "root")
    restart_from_a_snapshot(site, other)
    check_equal([caller(node, x)["user"] for x in (removed, other)], [None, "ldap:alice"], "the users of the tokens")


def test_any_name_of_a_user_of_ldap_ends_the_logins(site):
    start(site, 1)
    for user, typed in (("Bob", "bob"), ("dora", "d.miller")):
        token = log_in(site.nodes[0], user)
        remove(site, typed)
        await_refusal(site, token)


def test_a_removed_user_who_is_still_in_ldap_logs_in_again_at_once(site):
    start(site, 3)
    first = site.nodes[0]
    token = log_in(first, "root")
    for _ in range(3):  # usually within one second, which is the resolution of tokens
        remove(site, "root")
        old, token = token, log_in(first, "root")
        await_refusal(site, old)
        check_equal([caller(x, token)["admin"] for x in site.nodes], [True] * 3, "the new token")


def test_a_removed_user_of_ldap_gets_no_more_pushes(site):
    server = start(site, 3)
    first, _, last = site.nodes
    site.command("users", "add", "ldap:alice")

    def subscriber(login):
        sdk = Sdk(last)
        sdk.login = login
        wait_for(lambda: sdk.try_to_call("SubscribeServiceRequest", subscription("shop"))["resultCode"] == 200,
                 "the node knows the permission")
        return sdk

    def has(sdk, ip):
        return ip in json.dumps(sdk.received())

    def register(ip, receivers):
        answer = first.request("POST", INSTANCE, bearer(site.admin), serviceName="shop", ip=ip, port=80)
        check_equal(answer, (200, "ok"), "a registration")
        wait_for(lambda: all(has(x, ip) for x in receivers), f"a push of {ip}")

    tokens = {x: log_in(first, x) for x in ("alice", "root", "Bob")}
    *removed, witness = (subscriber(x) for x in ({"username": "root", "password": password_of("root")},
                                                 *({"accessToken": x} for x in tokens.values())))
    register("10.0.1.1", [*removed, witness])
    for user in ("alice", "root"):
        delete_account(server, user)
        remove(site, user)
    wait_for(lambda: not caller(last, tokens["root"])["user"], "the node knows of the removals")
    register("10.0.1.2", [witness])
    time.sleep(QUIET_S)
    check_equal([has(x, "10.0.1.2") for x in removed], [False] * 3, "pushes by password, with and without an entry")
    for sdk in (*removed, witness):
        sdk.close()
