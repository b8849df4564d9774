"""Company logins and the removal of a bridge, during and after an upgrade from the previous release."""

import json
import sys

from tests.harness import commands
from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.certificates import Authority
from tests.harness.checks import check, check_equal, wait_for
from tests.harness.nodes import AUTH_ON, CONFIGS, start_all
from tests.harness.processes import PROCESSES
from tests.harness.program import main, require
from tests.harness.releases import add_previous, install_previous
from tests.harness.users import manage
from tests.system.bridge.tokens import SHARED_KEY, is_accepted, token_of_nacos
from tests.system.logins.ldap_server import SLAPD, LdapServer, password_of
from tests.system.logins.provider import Provider

PASSWORD = "of the administrator"
WARNING = "warning: the user's tokens stay valid"


class Cluster:
    """Starts with the previous release."""

    def __init__(self, run, settings):
        self.nodes = run.cluster()
        self.settings = [AUTH_ON, f"nacre.auth.admin-password={PASSWORD}", *settings]
        for node in self.nodes:
            node.binary = str(run.options.previous)
        start_all(self.nodes, settings=self.settings)
        for node in self.nodes:
            node.token = node.await_login("nacos", PASSWORD)

    def restart(self, nodes, binary):
        for node in nodes:
            node.stop()
            node.binary = str(binary)
            node.start(same_data=True, settings=self.settings)
        self.await_all(lambda x: "member-down" not in x.problem_names(), "reaches all members")

    def await_all(self, probe, what):
        for node in self.nodes:
            wait_for(lambda node=node: probe(node), f"{node.address} {what}")

    def allow(self, entry):
        """With Nacos' calls, because `nacre users allow` can close the way back."""
        node = self.nodes[0]
        commands.run(node, "users", "add", entry)
        manage(node, node.token, "POST", "role", username=entry, role=entry)
        manage(node, node.token, "POST", "permission", role=entry, resource="public:*:*", action="r")

    def remove(self, entry):
        """@returns all output"""
        status, output = self.nodes[0].attempt("users", "remove", entry, "--yes", "--server", self.nodes[0].port)
        check_equal(status, 0, f"exit status after {output}")
        return output


def has_entry(node, name):
    return name in commands.run(node, "users")


def add_bridge(run, node):
    nacos = run.node("nacos")
    nacos.start()
    commands.run(node, "bridge", "add", f"http://{nacos.address}")


def bridges(node):
    return node.get("/nacre/admin/bridges")["bridges"]


def test_removals_end_logins_only_after_the_last_upgrade(run):
    require(SLAPD, "openssl")
    authority = Authority(run.folder, "company")
    directory = LdapServer(run.folder / "ldap", *authority.issue("IP:127.0.0.1"))
    cluster = Cluster(run, [SHARED_KEY, *directory.settings(), f"nacre.auth.trust-file={authority.file}"])
    first, *_ = nodes = cluster.nodes
    add_bridge(run, first)
    cluster.allow("ldap:root")
    token = first.await_login("root", password_of("root"))  # an administrator by a group

    def check_removed():
        cluster.await_all(lambda x: not has_entry(x, "ldap:root") and bridges(x), "has only removed the user")
        tokens = token, token_of_nacos("nacos")
        check(all(is_accepted(x, y) for x in nodes for y in tokens), "a node has ended a login")

    cluster.restart(nodes[:2], run.nacre)
    output = cluster.remove("ldap:root")
    check("user removed: ldap:root" in output and WARNING in output and "logins ended" not in output, output)
    status, output = first.attempt("bridge", "remove", "--yes", "--server", first.port)
    check(status != 0 and "0.2.0 can't end the logins of Nacos" in output, f"{status} {output}")
    commands.run(first, "bridge", "pause")  # as the refusal suggests
    check_removed()
    cluster.restart(nodes[:2], run.options.previous)
    check_removed()

    cluster.restart(nodes, run.nacre)
    check_removed()
    output = cluster.remove("ldap:root")
    check("logins ended: ldap:root" in output and WARNING not in output, output)
    cluster.await_all(lambda x: not is_accepted(x, token), "refuses the token")
    commands.run(first, "bridge", "remove", "--yes")
    cluster.await_all(lambda x: not bridges(x), "has removed the bridge")
    later = token_of_nacos("nacos")
    check(not any(is_accepted(x, later) for x in nodes), "a node accepts a new login at Nacos")


def test_a_bridge_is_removed_at_any_time_without_a_configured_key(run):
    cluster = Cluster(run, [])
    first, *_ = nodes = cluster.nodes
    for upgraded in (nodes[:2], nodes):
        add_bridge(run, first)
        cluster.restart(upgraded, run.nacre)
        commands.run(first, "bridge", "remove", "--yes")
        cluster.await_all(lambda x: not bridges(x), "has removed the bridge")
        cluster.restart(upgraded, run.options.previous)
        cluster.await_all(lambda x: not bridges(x), "has no bridge after going back")


def test_a_removal_for_the_other_kind_of_login_ends_no_logins(run):
    cluster = Cluster(run, Provider().settings())
    cluster.allow("ldap:root")
    cluster.restart(cluster.nodes, run.nacre)
    output = cluster.remove("ldap:root")
    check("user removed: ldap:root" in output and WARNING in output and "logins ended" not in output, output)
    cluster.await_all(lambda x: not has_entry(x, "ldap:root"), "has the removal")


def test_a_member_that_has_gone_back_counts_while_it_is_stopped(run):
    cluster = Cluster(run, Provider().settings())
    first, _, last = cluster.nodes
    cluster.restart(cluster.nodes, run.nacre)
    cluster.allow("oidc:root")
    cluster.restart([last], run.options.previous)
    cluster.allow("oidc:ann")
    last.stop()
    first.stop()
    first.start(same_data=True, settings=cluster.settings)
    output = cluster.remove("oidc:root")
    check("user removed: oidc:root" in output and WARNING in output and "logins ended" not in output, output)
    last.start(same_data=True, settings=cluster.settings)
    cluster.await_all(lambda x: not has_entry(x, "oidc:root"), "has the removal")


def test_a_linked_account_keeps_its_name_and_permissions(run):
    provider = Provider()
    cluster = Cluster(run, [SHARED_KEY, *provider.settings()])
    cluster.nodes[0].publish("a", "text")
    for entry in ("oidc:ann", "oidc:ben"):
        cluster.allow(entry)

    def seen(node, token):
        login = {"accessToken": token}
        name = json.loads(node.request("GET", "/nacre/admin/me", login)[1])["user"]
        return name, node.request("GET", CONFIGS, login, dataId="a", group="G")[0]

    ann, renamed = provider.token("ann"), provider.token("ann", preferred_username="anna")
    cluster.await_all(lambda x: seen(x, ann) == ("oidc:ann", 200), "admits ann")
    cluster.await_all(lambda x: seen(x, renamed) == ("oidc:ann", 200), "has the link")
    namesake = provider.token("ann", sub="another")
    for node in cluster.nodes:
        cluster.restart([node], run.nacre)
        for x in cluster.nodes:
            check_equal([seen(x, ann), seen(x, renamed)], [("oidc:ann", 200)] * 2, f"the linked account at {x.address}")
            check_equal(seen(x, namesake)[1], 403, f"a read of another account with that name at {x.address}")
    name, status = seen(cluster.nodes[0], provider.token("ben"))
    check(name.startswith("oidc:ben#") and status == 403, f"an account without a link is {name}, and gets {status}")


def test(run):
    def play(case):
        try:
            case(run)
            run.close_logs(run.logs)
        finally:
            PROCESSES.kill_all()

    run_cases(cases_of(sys.modules[__name__], names=run.options.names), play)


def add_options(parser):
    add_previous(parser)
    add_names(parser)


if __name__ == "__main__":
    main(test, __doc__, add_options, install_previous)
