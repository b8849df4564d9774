"""What the bridge can only learn from a real Nacos: deployments, users, and what `nacre bridge check` finds.

The tests share one Nacos server. Each has a node of its own, and removes what `check` would find later."""

import base64
import contextlib
import json
import secrets
import sys

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import Unavailable, check, check_equal, throughout, wait_for
from tests.harness.nodes import CONFIGS
from tests.harness.peers import nacos
from tests.harness.peers.nacos_api import NacosApi
from tests.harness.program import main
from tests.system.migration.admin import Admin, version_of
from tests.system.migration.commands import Operator, problems_in
from tests.system.migration.moving_site import BRIDGE_PERMISSIONS, await_permission, start_like
from tests.system.peers.steps import await_values, content_of, deregister, register, values_of

PORT = 8001
GROUP = "DEFAULT_GROUP"
PLAIN = (1, {})
# Much shorter than the time between two comparisons, which repair what the bridge has missed.
PUSHED_S = 10
# Longer than a copy needs to reach the other side, and to be read there.
COPIED_S = 3


class Sides:
    """Nacos and a node. The bridge is not called `nacos`, so that this word in an output means the user."""

    def __init__(self, run, old, user, cleanup):
        self.run, self.old, self.user, self.cleanup = run, old, user, cleanup
        self.admin = Admin(old, version_of(old))
        self.new = self.operator = None

    def start_nacre(self, token_key=None):
        self.new = self.run.node()
        start_like([self.new], self.old, token_key)
        self.cleanup.callback(self.new.stop)
        self.operator = Operator(self.run, self.new, self.old.user, self.old.password)

    def start_bridge(self):
        self.start_nacre()
        self.operator.type("bridge", "add", self.old.url, "--name", "old", "--user", self.user[0], typed=self.user[1])
        self.cleanup.callback(self.operator.type, "bridge", "remove", "old", "--yes")
        self.operator.await_output("status", "applications can move in either direction")
        self.operator.type("bridge", "accept", "old")  # removals wait after a new connection

    def check(self):
        return self.operator.attempt("bridge", "check", self.old.url, "--user", self.user[0], typed=self.user[1])

    def check_finds_nothing(self):
        status, output = self.check()
        check(status == 0 and "problem:" not in output, f"nacre bridge check: status {status}\n{output}")

    def copy_users(self, *options):
        return self.operator.attempt("bridge", "users", "old", *options, typed=self.old.password)

    def publish_in_nacos(self, data_id, content, tenant=""):
        """@returns whether Nacos accepts it"""
        key = {"dataId": data_id, "group": GROUP, "tenant": tenant}
        self.cleanup.callback(self.old.request, "DELETE", CONFIGS, **key)
        return self.old.request("POST", CONFIGS, content=content, **key)[0] == 200

    def stored_in_nacos(self, data_id, tenant=""):
        """All fields of a configuration, from the database."""
        if self.admin.is_v3:
            path, key = "/nacos/v3/admin/cs/config", {"groupName": GROUP, "namespaceId": tenant}
        else:
            path, key = CONFIGS, {"group": GROUP, "tenant": tenant, "show": "all"}
        status, text = self.old.request("GET", path, dataId=data_id, **key)
        found = json.loads(text) if status == 200 and text else {}
        return found.get("data", found)

    def deploy(self, server, service, values):
        """Registers the instance, and waits until both sides have settled on its values."""
        register(server, service, PORT, values[1], weight=values[0])
        await_values([self.new, self.old], service, PORT, values)
        throughout(lambda: check_equal(values_of(self.new, service, PORT), [values], "the list of nacre"), COPIED_S)
        await_values([self.old], service, PORT, values)

    def drain_and_stop(self, service):
        register(self.old, service, PORT, enabled="false")
        await_values([self.new], service, PORT, None)
        self.check_that_it_stays_away(service)
        deregister(self.old, service, PORT)
        self.check_that_it_stays_away(service)

    def check_that_it_stays_away(self, service):
        throughout(lambda: check_equal(values_of(self.new, service, PORT), [], "the list of nacre"), COPIED_S)


# --- deployments ---


def test_an_application_that_drains_itself_is_online_after_its_move(sides):
    sides.start_bridge()
    sides.deploy(sides.old, "moves", PLAIN)
    sides.drain_and_stop("moves")
    register(sides.new, "moves", PORT)
    await_values([sides.new, sides.old], "moves", PORT, PLAIN, PUSHED_S)
    sides.deploy(sides.new, "moves", PLAIN)


def test_an_application_that_drains_itself_is_online_after_a_restart_in_nacos(sides):
    sides.start_bridge()
    sides.deploy(sides.old, "restarts", PLAIN)
    sides.drain_and_stop("restarts")
    register(sides.old, "restarts", PORT)
    await_values([sides.new], "restarts", PORT, PLAIN, PUSHED_S)


def test_an_instance_that_an_operator_sets_online_again_returns_with_the_push(sides):
    def set_enabled(value):
        sides.admin.change("PUT", "instance", **sides.admin.service_key("switched"), ip="127.0.0.1", port=PORT,
                           enabled=value)

    sides.start_bridge()
    sides.deploy(sides.old, "switched", PLAIN)
    set_enabled("false")
    await_values([sides.new], "switched", PORT, None, PUSHED_S)
    sides.check_that_it_stays_away("switched")
    set_enabled("true")
    await_values([sides.new], "switched", PORT, PLAIN, PUSHED_S)


def test_the_values_of_a_deployment_end_with_it(sides):
    sides.start_bridge()
    for service, overlaps in (("stops-first", False), ("starts-first", True)):
        sides.deploy(sides.old, service, (0.1, {"gray": "true"}))
        if overlaps:
            register(sides.new, service, PORT)
        deregister(sides.old, service, PORT)
        sides.deploy(sides.new, service, PLAIN)
        deregister(sides.new, service, PORT)
        sides.deploy(sides.new, service, (5, {"gray": "false"}))


# --- users ---


def log_in(node, user, password):
    """Without the administrator's token, which the node would accept instead of the password."""
    return NacosApi(node.address, user, password).log_in(user, password)


def may_publish(node, user, password):
    token = log_in(node, user, password)
    return bool(token) and node.request(
        "POST", CONFIGS, {"accessToken": token}, dataId=f"of-{user}", group=GROUP, content="a")[0] == 200


def check_users_are_copied(sides, *options):
    status, output = sides.copy_users(*options)
    check(status == 0, f"nacre bridge users: status {status}\n{output}")
    return output


def test_a_password_follows_nacos_unless_it_was_changed_in_nacre(sides):
    first, second = secrets.token_hex(16), secrets.token_hex(16)
    for name in ("leaked", "renewed"):
        sides.admin.add_user(name, first, [("*:*:*", "rw")])
    sides.start_bridge()
    # Generated Python clients spell it with a capital letter.
    status, text = sides.new.send_form("POST", "/nacre/admin/bridges/users", name="old", dryRun="True",
                                       username=sides.old.user, password=sides.old.password)
    check(status == 200 and not log_in(sides.new, "leaked", first), f"a dry run copies no user: {text}")
    check_users_are_copied(sides)
    Admin(sides.new, (3,)).change("PUT", "user", username="leaked", newPassword=second)
    # Nacos 3.1.0 only lets users change their own password.
    token = wait_for(lambda: sides.old.log_in("renewed", first), "a login in Nacos")
    sides.admin.change("PUT", "user", headers={"Authorization": f"Bearer {token}"}, username="renewed",
                       newPassword=second)
    check_users_are_copied(sides)
    for name in ("leaked", "renewed"):
        check_equal([may_publish(sides.new, name, x) for x in (first, second)], [False, True],
                    f"the first and the second password of {name}")


def test_an_administrator_that_is_not_copied_is_named(sides):
    sides.start_bridge()
    output = check_users_are_copied(sides)
    check(sides.old.user in output, f"nacre bridge users: {output}")


def test_what_nacos_has_withdrawn_from_users_is_removed_after_a_question(sides):
    admin, password = sides.admin, secrets.token_hex(16)
    withdrawn = ("has-left", "lost-role", "lost-permission")
    for name in (*withdrawn, "stays"):
        admin.add_user(name, password, [("*:*:*", "rw")])
    sides.start_bridge()
    Admin(sides.new, (3,)).add_user("of-nacre", password, [("*:*:*", "rw")])
    check_users_are_copied(sides)
    everybody = [*withdrawn, "stays", "of-nacre"]

    def publishers():
        return [x for x in everybody if may_publish(sides.new, x, password)]

    check_equal(publishers(), everybody, "who may publish in nacre")
    admin.change("DELETE", "user", username="has-left")
    admin.change("DELETE", "role", role="lost-role", username="lost-role")
    admin.change("DELETE", "permission", role="lost-permission", resource="*:*:*", action="rw")
    status, output = sides.copy_users()
    check(status != 0 and all(x in output for x in withdrawn), f"without --yes: status {status}\n{output}")
    check_equal(publishers(), everybody, "who may publish after the question")
    check_users_are_copied(sides, "--yes")
    check_equal(publishers(), ["stays", "of-nacre"], "who may publish at the end")
    check(not log_in(sides.new, "has-left", password), "a removed user can log in")


# --- what the check finds ---


def test_the_check_finds_another_key_for_tokens(sides):
    sides.start_nacre()
    sides.check_finds_nothing()
    sides.start_nacre(base64.b64encode(secrets.token_bytes(64)).decode())
    check("token" in problems_in(*sides.check()), "the key for tokens is not named")


def test_the_check_finds_a_beta_version(sides):
    sides.start_nacre()
    for data_id in ("in-beta.yaml", "released.yaml"):
        sides.publish_in_nacos(data_id, "a: 1")
    with contextlib.ExitStack() as beta:
        if sides.admin.is_v3:
            beta.callback(sides.admin.send, "DELETE", "/nacos/v3/admin/cs/config/beta", dataId="in-beta.yaml",
                          groupName=GROUP, namespaceId="public")
        else:
            beta.callback(sides.admin.send, "DELETE", CONFIGS, beta="true", dataId="in-beta.yaml", group=GROUP)
        sides.admin.send("POST", CONFIGS, headers={"betaIps": "127.0.0.9"}, dataId="in-beta.yaml", group=GROUP,
                         content="a: 2")
        problems = problems_in(*sides.check())
        check("in-beta.yaml" in problems and "released.yaml" not in problems, problems)
    sides.check_finds_nothing()


def test_the_check_finds_names_and_metadata_that_nacre_refuses(sides):
    if not sides.publish_in_nacos("订单.yaml", "a: 1"):
        raise Unavailable("this Nacos refuses the same names as nacre")
    register(sides.old, "long-methods", PORT, {"methods": ",".join(f"findOrdersOfCustomer{x:020}" for x in range(30))})
    sides.cleanup.callback(deregister, sides.old, "long-methods", PORT)
    wait_for(lambda: values_of(sides.old, "long-methods", PORT), "Nacos lists the instance")
    sides.start_nacre()
    problems = problems_in(*sides.check())
    for text in ("订单.yaml", "long-methods", "nacos.core.param.check.enabled=false"):
        check(text in problems, f"{text} is missing in: {problems}")


# --- configurations ---


def test_the_tenant_public_is_copied_and_names_in_both_tenants_are_found(sides):
    sides.publish_in_nacos("only-public.yaml", "of public", "public")
    is_one_tenant = sides.stored_in_nacos("only-public.yaml")
    sides.start_bridge()
    wait_for(lambda: content_of(sides.new, "only-public.yaml") == "of public", "nacre has what is only in public")
    sides.check_finds_nothing()
    for tenant in ("", "public"):
        sides.publish_in_nacos("in-both.yaml", f"of '{tenant}'", tenant)
    if is_one_tenant:
        wait_for(lambda: content_of(sides.new, "in-both.yaml") == "of 'public'", "nacre has the later content")
        sides.check_finds_nothing()
    else:
        problems = problems_in(*sides.check())
        check("in-both.yaml" in problems and "only-public.yaml" not in problems, problems)


def test_an_encrypted_configuration_reaches_nacos_with_its_new_key(sides):
    """Nacos 2.2 ignores the key in an update that names the previous version."""
    sides.start_bridge()
    key = {"dataId": "cipher-aes-db.yaml", "group": GROUP}
    sides.cleanup.callback(sides.old.request, "DELETE", CONFIGS, **key)
    for number in (1, 2):
        wanted = {"content": f"secret-{number}", "encryptedDataKey": f"key-{number}"}
        check_equal(sides.new.request("POST", CONFIGS, **key, **wanted), (200, "true"), "a publish in nacre")
        wait_for(lambda: wanted.items() <= sides.stored_in_nacos(key["dataId"]).items(), f"Nacos has {wanted}")


def add_options(parser):
    nacos.add_options(parser)
    add_names(parser)


def install(options):
    if options.nacos:
        raise Unavailable("needs a Nacos of its own")
    nacos.install(options)


def test(run):
    # Like the releases before 2.3, which have no limits for parameters.
    old = nacos.start(run, auth=True, properties={"nacos.core.param.check.enabled": "false"})
    user = ("nacre-bridge", secrets.token_hex(16))
    Admin(old, version_of(old)).add_user(*user, BRIDGE_PERMISSIONS)
    await_permission(old, user)

    def play(case):
        with contextlib.ExitStack() as cleanup:
            case(Sides(run, old, user, cleanup))

    run_cases(cases_of(sys.modules[__name__], names=run.options.names), play)


if __name__ == "__main__":
    main(test, __doc__, add_options, install)
