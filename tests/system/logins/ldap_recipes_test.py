"""The recipes of docs/operations/company-logins.md for OpenLDAP and Active Directory, with the console and the Java SDK."""

import sys

from tests.clients.sdks import kits
from tests.clients.sdks.clients import Client
from tests.harness import program
from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.certificates import Authority
from tests.harness.checks import check, check_equal
from tests.harness.processes import kill_descendants
from tests.system.console import browser
from tests.system.logins.ldap_server import SLAPD, LdapServer, password_of
from tests.system.logins.site_of_company import THIS_HOST
from tests.system.peers.guide import Guide
from tests.system.peers.with_samba import start_for_the_recipe


def java(options):
    return kits.Java31(options.downloads / "sdks")


def check_recipe(run, guide, properties, commands, operator, passwords):
    """`alice` is a developer."""
    node = run.node()
    admin = guide.start(node, properties)
    guide.type(commands, node)
    plan = {"nodes": [node.address], "passwords": passwords, "operator": operator}
    check(browser.browse(run, ["ldap"], plan), "tests in the browser")
    for namespace, is_allowed in (("test", True), ("prod", False)):
        client = Client(run.log("java"))
        client.start(java(run.options), node.address, namespace, run.new_folder("java") / "home",
                     user=("alice", passwords["alice"]))
        line = client.ask("publish", dataId="orders.yaml", group="INTEROP", content="x")
        check_equal(line == {"answer": "ok"}, is_allowed, f"success of a publish in {namespace}: {line}")
        client.quit()
    [change] = node.get("/nacre/admin/changes", accessToken=admin)["changes"]
    check_equal(change["by"], "ldap:alice@127.0.0.1", "the author")
    node.stop()


def test_the_recipe_for_openldap(run):
    program.require(SLAPD)
    authority = Authority(run.folder, "company")
    servers = [LdapServer(run.folder / x, *authority.issue(THIS_HOST)) for x in ("ldap1", "ldap2")]
    guide = Guide(run, {f"ldaps://ldap{number}.example.org": x.tls_url for number, x in enumerate(servers, 1)})
    # What the section Certificates adds for a private CA.
    properties = f"{guide.blocks('LDAP')[0]}nacre.auth.trust-file={authority.file}\n"
    check_recipe(run, guide, properties, guide.blocks("Give permissions")[0], "root",
                 {x: password_of(x) for x in ("alice", "root")})


def test_the_recipe_for_active_directory(run):
    directory, guide = start_for_the_recipe(run)
    check_recipe(run, guide, *guide.blocks("Active Directory"), "olga", directory.passwords)


def add_options(parser):
    browser.add_options(parser)
    add_names(parser)


def install(options):
    program.require(*java(options).tools)
    java(options).install()
    browser.install(options)


def test(run):
    def play(case):
        try:
            case(run)
        finally:
            kill_descendants()

    run_cases(cases_of(sys.modules[__name__], names=run.options.names), play)


if __name__ == "__main__":
    program.main(test, __doc__, add_options, install)
