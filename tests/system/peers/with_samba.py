"""LDAP of docs/operations/company-logins.md, with Samba as Active Directory."""

import json

from tests.harness.checks import check_equal
from tests.harness.peers import samba
from tests.system.peers.guide import Guide
from tests.system.peers.steps import allow_group, check_rights, start_with_logins

NESTED_GROUPS = "(member:1.2.840.113556.1.4.1941:={dn})"


def test_a_user_of_samba_has_the_rights_of_its_groups(run):
    directory = samba.start(run)
    reader = directory.add_user("reader")
    directory.add_user("developer")
    directory.add_group("shop-team", ["developer"])
    directory.add_group("developers", ["shop-team"])
    for url, start_tls in ((directory.tls_url, "false"), (directory.url, "true")):
        node, admin = start_with_logins(run, [
            "nacos.core.auth.system.type=ldap",
            f"nacos.plugin.auth.ldap.url={url}",
            f"nacos.plugin.auth.ldap.base-dn={samba.BASE_DN}",
            f"nacos.plugin.auth.ldap.user-dn={reader}",
            f"nacos.plugin.auth.ldap.password={directory.passwords['reader']}",
            "nacos.plugin.auth.ldap.filter-prefix=sAMAccountName",
            # The time that a login takes is not the subject.
            "nacos.plugin.auth.ldap.timeout=60000",
            f"nacre.auth.ldap.start-tls={start_tls}",
            f"nacre.auth.ldap.group-base-dn={samba.BASE_DN}",
            f"nacre.auth.ldap.group-filter={NESTED_GROUPS}",
            f"nacre.auth.trust-file={directory.trust_file}",
        ])
        allow_group(node, admin, "shop-team", "shop")
        allow_group(node, admin, "developers", "test")

        status, text = log_in(node, "developer", directory.passwords["developer"])
        check_equal(status, 200, f"status of a login over {url}: {text}")
        check_rights(node, json.loads(text)["accessToken"], "ldap:developer", ["shop", "test"], refused=["prod"])
        check_equal(log_in(node, "developer", directory.passwords["reader"])[0], 403, "status with a wrong password")
        node.stop()


def start_for_the_recipe(run):
    """@returns a directory with the units and groups of the guide, and the guide for it"""
    directory = samba.start(run)
    for user in ("reader", "alice", "olga", "branch"):
        directory.add_user(user)
    for unit in ("Groups", "Branch"):
        directory.tool("ou", "add", f"OU={unit}")
    directory.add_group("shop-team", ["alice"])
    # The second group called Operators gets another account name, as these are unique.
    for group, unit, member in (("Operators", "Branch", "branch"), ("Operators", "Groups", "olga"),
                                ("Developers", "Groups", "shop-team")):
        directory.tool("group", "add", group, f"--groupou=OU={unit}")
        directory.tool("group", "addmembers", group, member)
        directory.tool("group", "rename", group, f"--samaccountname={group}-{unit}", f"--force-new-cn={group}")
    return directory, Guide(run, {
        "ldaps://dc1.corp.example.org": directory.tls_url, "corp.example.org": samba.DOMAIN,
        "DC=corp,DC=example,DC=org": samba.BASE_DN, "secret-of-the-reader": directory.passwords["reader"],
        "/etc/nacre/corp-ca.pem": str(directory.trust_file)})


def test_the_recipe_for_samba_as_active_directory(run):
    directory, guide = start_for_the_recipe(run)
    properties, commands = guide.blocks("Active Directory")
    without_reader = "nacos.plugin.auth.ldap.password=\nnacos.plugin.auth.ldap.user-dn="
    for more, suffix in (("", ""), ("nacos.plugin.auth.ldap.filter-prefix=userPrincipalName", f"@{samba.DOMAIN}"),
                         (f"{without_reader}{{0}}@{samba.DOMAIN}", ""), (rf"{without_reader}CORP\\{{0}}", "")):
        node = run.node()
        guide.start(node, properties + more)
        guide.type(commands, node)
        for user, allowed in (("alice", ["test"]), ("olga", ["test", "prod"]), ("branch", [])):
            status, text = log_in(node, user.upper() + suffix, directory.passwords[user])
            check_equal(status, 200, f"status of a login with '{more}': {text}")
            check_rights(node, json.loads(text)["accessToken"], f"ldap:{user}{suffix}", allowed,
                         refused={"test", "prod"} - set(allowed))
        check_equal(log_in(node, "alice" + suffix, directory.passwords["olga"])[0], 403, "status with a wrong password")
        node.stop()


def log_in(node, user, password):
    return node.request("POST", "/nacos/v1/auth/login", username=user, password=password)
