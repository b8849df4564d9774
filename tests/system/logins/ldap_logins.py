"""Users of a real OpenLDAP."""

import asyncio
import concurrent.futures

from tests.harness import grpc_wire
from tests.harness.certificates import Authority
from tests.harness.checks import check, check_equal
from tests.harness.ports import PORTS
from tests.harness.web import bearer
from tests.system.logins.ldap_server import BASE, ODD_NAME, READER_PASSWORD, LdapServer, dn_of, password_of
from tests.system.logins.permissions import check_permissions, error_of
from tests.system.logins.site_of_company import THIS_HOST, caller, refusal
from tests.system.process.programs import with_mounts


def start_server(site, identity=None, name="slapd", rules=""):
    return LdapServer(site.folder / name, *(identity or site.authority.issue(THIS_HOST)), rules)


def name_after_login(node, user, password=None):
    """Or the status, if the login fails."""
    token = node.log_in(user, password_of(user) if password is None else password)
    return caller(node, token)["user"] if isinstance(token, str) else token


def test_local_users_have_their_permissions_next_to_ldap(site):
    nodes = site.start(start_server(site).settings(), 3)
    site.manage("POST", "user", username="shop", password="local")
    check_permissions(site, nodes[0].log_in("shop", "local"), "shop", "shop")


def test_users_of_ldap_have_the_permissions_of_their_groups(site):
    nodes = site.start(start_server(site).settings(), 3)
    token = nodes[1].log_in("alice", password_of("alice"))
    check_equal(caller(nodes[1], token)["groups"], ["developers", "staff"], "groups")
    site.command("users", "add", "group:developers")
    check_permissions(site, token, "ldap:alice", "group:developers")
    root = nodes[2].log_in("root", password_of("root"))
    check_equal(nodes[0].request("GET", "/nacre/admin/audit", bearer(root), node=nodes[1].address)[0], 200,
                "a relayed request of a member of the administrators' group")
    site.check_hidden(READER_PASSWORD, password_of("alice"), token)


def test_a_user_of_ldap_without_any_permission_sees_only_that(site):
    [node] = site.start(start_server(site).settings())
    site.manage("POST", "user", username="shop", password="local")
    token = node.log_in("alice", password_of("alice"))

    def statuses(token):
        return [node.request("GET", f"/nacre/admin/{x}", bearer(token))[0]
                for x in ("status", "store", "limits", "actors")]

    check_equal(statuses(token), [403] * 4, "a new user")
    check_equal([caller(node, token)[x] for x in ("user", "permissions")], ["ldap:alice", []], "the caller")
    check_equal(statuses(node.log_in("shop", "local")), [200] * 4, "a local user without permissions")
    check_equal(statuses(node.log_in("root", password_of("root"))), [200] * 4, "an administrator without an entry")
    site.command("users", "add", "group:developers")
    check_equal(statuses(token), [403] * 4, "a user whose group has an entry without permissions")
    site.command("users", "allow", "group:developers", "test:*:*", "r")
    check_equal(statuses(token), [200] * 4, "a user with a permission")


def test_ldap_accepts_only_the_right_name_and_password(site):
    [node] = site.start(start_server(site).settings())
    for user, password, wanted in (
        ("BOB", None, "ldap:Bob"),
        (ODD_NAME, None, f"ldap:{ODD_NAME}"),
        ("émile", None, "ldap:Émile"),
        ("d.miller", password_of("dora"), "ldap:dora"),
        ("alice", "wrong", 403),
        ("alice", "", 403),
        ("unknown", None, 403),
        ("guest", None, 403),  # not in the required group
        ("twin", None, 403),  # two entries
        ("al*", password_of("alice"), 403),
        ("alice)(uid=*", password_of("alice"), 403),
        ("alice\n", password_of("alice"), 403),
    ):
        check_equal(name_after_login(node, user, password), wanted, f"the login of {user!r} with {password!r}")
    site.await_log("ldap-group-missing guest")


def test_a_password_of_ldap_can_be_sent_with_each_request(site):
    [node] = site.start(start_server(site).settings())
    site.manage("POST", "user", username="ldap:alice")
    site.command("users", "allow", "ldap:alice", "public:*:*", "rw")
    for user, password, wanted in (("alice", password_of("alice"), 200), ("alice", "x", 403),
                                   ("Bob", password_of("Bob"), 403)):
        answer = node.request("GET", "/nacos/v1/ns/instance/list", serviceName="s", username=user, password=password)
        check_equal(answer[0], wanted, f"a query of {user}")

    async def register(password):
        sdk = await grpc_wire.connect_sdk(node.port + 1000)
        code = await error_of(sdk, "InstanceRequest", grpc_wire.registration("s", "10.0.0.1"),
                              {"username": "ALICE", "password": password})
        sdk.close()
        return code

    check_equal([asyncio.run(register(x)) for x in (password_of("alice"), "x")], [0, 403], "registrations over gRPC")


def test_a_user_of_ldap_cannot_take_over_a_local_user(site):
    [node] = site.start([*start_server(site).settings(), "nacre.auth.ldap.admin-group="])
    check_equal(name_after_login(node, "nacos"), 403, "the local name with the password of the server")
    token = node.log_in("ldap:nacos", password_of("nacos"))
    check_equal([caller(node, token)[x] for x in ("user", "admin")], ["ldap:nacos", False], "the user of the server")
    site.manage("POST", "user", username="group:staff")
    site.command("users", "allow", "group:staff", "test:*:*", "r")  # without one, both changes get 403
    for name, wanted in (("nacos", 403), ("ldap:nacos", 400)):
        answer = node.request("PUT", "/nacos/v3/auth/user", bearer(token), username=name, newPassword="x")
        check_equal(answer[0], wanted, f"a new password for {name}")
    check_equal(node.log_in("group:staff", "x"), 403, "the login of a group")
    site.restart("nacos.core.auth.system.type=nacos")
    check(refusal(node, token), "the token is valid without LDAP")


def test_local_users_log_in_while_ldap_hangs_or_is_down(site):
    server = start_server(site)
    [node] = site.start(server.settings())
    token = node.log_in("alice", password_of("alice"))
    site.manage("POST", "user", username="shop", password="local")
    server.pause()
    with concurrent.futures.ThreadPoolExecutor(12) as threads:
        logins = [threads.submit(node.log_in, f"user-{i}", "x") for i in range(12)]
        # Logins that wait for a free connection give up first.
        check_equal(next(concurrent.futures.as_completed(logins)).result(), 503, "a waiting login")
        check_equal(name_after_login(node, "shop", "local"), "shop", "a local user")
        check(not all(x.done() for x in logins), "the local user has waited for the server")
        server.kill()
        check_equal({x.result() for x in logins}, {503}, "the other logins")
    site.await_log("ldap-fails")
    site.await_provider(False)
    check_equal(name_after_login(node, "Bob"), 503, "a login without the server")
    check_equal(refusal(node, token), None, "an earlier token")
    server.start()
    site.await_provider(True)
    check_equal(name_after_login(node, "Bob"), "ldap:Bob", "a login with the server")
    site.await_log("ldap-works")
    server.pause()
    for url in (server.url, server.tls_url):
        site.restart("nacos.plugin.auth.ldap.timeout=300", f"nacos.plugin.auth.ldap.url={url}")
        check_equal(name_after_login(node, "alice"), 503, f"a login at {url}")
        check(isinstance(site.log_in_admin(node), str), "the administrator can log in")
        site.await_log(f"{url.split('/')[-1]}: no answer within 300 ms")


def test_the_certificate_of_ldap_is_checked(site):
    right = start_server(site)
    unknown = start_server(site, Authority(site.folder, "stranger").issue(THIS_HOST), "unknown")
    elsewhere = start_server(site, site.authority.issue("DNS:ldap.example.org"), "elsewhere")
    [node] = site.start([*right.settings(), "nacre.auth.ldap.start-tls=true"])
    node.environment = {"LDAPTLS_REQCERT": "never"}  # must have no effect
    wrong = " ".join(x for server in (unknown, elsewhere) for x in (server.tls_url, server.url))
    for urls, wanted in ((wrong, 503), (f"ldap://127.0.0.1:{PORTS.take()} {wrong} {right.url}", "ldap:alice")):
        site.restart(f"nacos.plugin.auth.ldap.url={urls}")
        check_equal(name_after_login(node, "alice"), wanted, f"a login at {urls}")
    site.await_log("the certificate is not trusted")
    site.restart("nacre.auth.trust-file=")
    check_equal(name_after_login(node, "alice"), 503, "a login without the company's authority")


def test_users_of_ldap_log_in_without_an_account_for_searches(site):
    server = start_server(site)
    [node] = site.start([
        *server.settings(), f"nacos.plugin.auth.ldap.url={server.url}", "nacos.plugin.auth.ldap.password=",
        f"nacos.plugin.auth.ldap.user-dn=uid={{0}},ou=people,{BASE}", "nacos.core.auth.ldap.case.sensitive=false"])
    for user, password, wanted in (("Bob", None, "ldap:bob"), (ODD_NAME, None, f"ldap:{ODD_NAME}"),
                                   ("guest", None, 403), ("alice", "", 403), ("alice", "wrong", 403)):
        check_equal(name_after_login(node, user, password), wanted, f"the login of {user!r} with {password!r}")


def test_groups_of_ldap_are_compared_as_the_directory_does(site):
    [node] = site.start([*start_server(site).settings(), "nacre.auth.ldap.required-group=reviewers",
                         f"nacre.auth.ldap.admin-group=CN=posix, OU=Groups,{BASE}",
                         "nacos.core.auth.ldap.case.sensitive=false"])
    check_equal([name_after_login(node, x) for x in ("dora", "alice")], ["ldap:dora", 403], "the required group")
    check_equal([caller(node, node.log_in(x, password_of(x)))["admin"] for x in ("bob", "dora")], [True, False],
                "administrators by the DN of a POSIX group")


def test_tls_of_ldap_works_on_localhost_and_says_why_it_fails(site):
    server = start_server(site, site.authority.issue("DNS:localhost"))
    [node] = site.start([*server.settings(), f"nacos.plugin.auth.ldap.url=ldaps://localhost:{server.ports[1]}"])
    check_equal(name_after_login(node, "alice"), "ldap:alice", "a login at localhost")
    for port, why in ((server.ports[1], "is not valid for 127.0.0.1"), (server.ports[0], "the port may not use TLS")):
        site.restart(f"nacos.plugin.auth.ldap.url=ldaps://127.0.0.1:{port}")
        site.await_log(why)


def test_a_certificate_of_ldap_may_have_the_host_as_its_common_name(site):
    limited = Authority(site.folder, "limited", "-addext", "nameConstraints=permitted;DNS:example.org")
    with site.authority.file.open("a") as trusted:
        trusted.write(limited.file.read_text())
    [node] = site.start([])
    for number, (authority, common_name, other_name, wanted) in enumerate((
        (site.authority, "127.0.0.1", "DNS:ldap.example.org", "ldap:alice"),
        (site.authority, "127.0.0.2", "DNS:ldap.example.org", 503),
        (limited, "127.0.0.1", "DNS:ldap.example.org", 503),
        (limited, "ldap.example.com", f"DNS:ldap.example.org,{THIS_HOST}", "ldap:alice"),
    )):
        server = start_server(site, authority.issue(other_name, common_name), f"slapd-{number}")
        site.restart(*server.settings())
        check_equal(name_after_login(node, "alice"), wanted, f"a login at {common_name} of {authority.file.stem}")


def test_letter_case_is_ignored_without_the_locales_of_the_system(site):
    server = start_server(site)
    server.change(f"dn: cn=Équipe,ou=groups,{BASE}\nchangetype: add\nobjectClass: groupOfNames\ncn: Équipe\n"
                  f"member: {dn_of('alice')}")
    [node] = site.start(server.settings())
    site.command("users", "add", "group:équipe")
    site.command("users", "allow", "group:équipe", "own:*:*", "r")
    node.binary = with_mounts(site.folder / "nacre", node.binary, "mount -t tmpfs none /usr/lib/locale")
    site.restart()
    token = node.log_in("alice", password_of("alice"))
    check_equal([len(caller(node, token)["permissions"]), name_after_login(node, "émile")], [1, "ldap:Émile"],
                "the permissions of Équipe, and the login of émile")
