"""LDAP of docs/company-logins.md, with Samba as Active Directory."""

import json

from tests.harness.checks import check_equal
from tests.harness.peers import samba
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


def log_in(node, user, password):
    return node.request("POST", "/nacos/v1/auth/login", username=user, password=password)
