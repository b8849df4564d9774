"""A node whose company login lacks a value doesn't start, and prints a line that makes it start.

It is skipped without slapd, or without a network of its own, in which the servers have an address that isn't local."""

import re
import sys

from tests.harness import program
from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.certificates import Authority
from tests.harness.checks import TIMEOUT_S, check, check_equal
from tests.harness.network import ROUTER, Network
from tests.harness.nodes import AUTH_ON
from tests.harness.ports import PORTS
from tests.harness.processes import PROCESSES
from tests.system.logins.ldap_server import BASE, SLAPD, LdapServer, password_of
from tests.system.logins.site_of_company import caller


def start_ldap(run, rules="", host=ROUTER):
    """@returns settings with its ldap:// URL, and without a value for start-tls"""
    folder = run.new_folder("ldap")
    authority = Authority(folder, "company")
    server = LdapServer(folder / "slapd", *authority.issue(f"IP:{host}"), rules, host)
    return [*server.settings(), f"nacos.core.auth.ldap.url={server.url}", f"nacre.auth.trust-file={authority.file}"]


def node_with_file(run, settings):
    """@returns a node that isn't started yet, and its file"""
    node = run.node()
    file = node.folder / "application.properties"
    last_values = dict(x.split("=", 1) for x in (AUTH_ON, *settings))
    file.write_text("".join(f"{key}={value}\n" for key, value in last_values.items()))
    node.options = ["--config", str(file)]
    return node, file


def follow_the_errors(run, settings, wanted, check_node):
    """Adds the printed lines to the file."""
    node, file = node_with_file(run, settings)
    node.launch()
    check_equal(PROCESSES.wait(node.process, TIMEOUT_S), 1, "exit status without the values")
    lines = re.findall(r"add this line: (.*)", node.log_text())
    check_equal(lines, wanted, "the printed lines")
    file.write_text(file.read_text() + "".join(f"{x}\n" for x in lines))
    node.start(same_data=True)
    check_equal(node.set_password("nacos", "administrator")[0], 0, "exit status of nacre password")
    check_equal(caller(node, node.log_in("nacos", "administrator"))["admin"], True, "the local administrator")
    check_node(node)
    node.stop()


def check_ldap_login(node):
    token = node.log_in("root", password_of("root"))
    check(isinstance(token, str), f"the login of root: {token}")
    check_equal(caller(node, token)["admin"], True, "the rights of the administrators' group")


def test_a_remote_ldap_url_needs_a_value_for_start_tls(run):
    follow_the_errors(run, start_ldap(run), ["nacre.auth.ldap.start-tls=false"], check_ldap_login)


def test_ldap_needs_the_base_of_its_groups(run):
    settings = [x for x in start_ldap(run, host="127.0.0.1") if "group-base-dn" not in x]
    follow_the_errors(run, settings, [f"nacre.auth.ldap.group-base-dn={BASE}"], check_ldap_login)


def test_start_tls_reaches_a_remote_server_that_refuses_plain_text(run):
    settings = start_ldap(run, "security tls=1")
    for value, wanted in (("true", True), ("false", False)):
        node, _ = node_with_file(run, [*settings, f"nacre.auth.ldap.start-tls={value}"])
        node.start()
        check_equal(node.set_password("nacos", "administrator")[0], 0, "exit status of nacre password")
        check_equal(isinstance(node.log_in("root", password_of("root")), str), wanted, f"a login with {value}")
        node.stop()


def test_oidc_needs_its_administrators_and_a_value_for_a_remote_http_issuer(run):
    key = "nacos.plugin.auth.oidc."
    settings = ["nacos.plugin.auth.type=oidc", f"{key}issuer-uri=http://{ROUTER}:{PORTS.take()}",
                f"{key}client-id=nacre"]
    follow_the_errors(run, settings, [f"{key}admin-role=nacos-admin,nacos_admin", f"{key}allow-http=true"],
                      lambda node: check_equal(caller(node, "")["companyLogin"], "oidc", "the kind of login"))


def install(_):
    program.require(SLAPD, "ip")


def test(run):
    Network(0)
    run_cases(cases_of(sys.modules[__name__], names=run.options.names), lambda case: case(run))


if __name__ == "__main__":
    program.main(test, __doc__, add_names, install, own_network=False)
