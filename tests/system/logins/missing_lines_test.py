"""A node names exactly the lines that its company login lacks, however its options are written, and starts with them."""

import re
from dataclasses import dataclass, field

from tests.harness.checks import TIMEOUT_S, check_equal
from tests.harness.network import ROUTER, Network
from tests.harness.nodes import AUTH_OFF, AUTH_ON
from tests.harness.processes import PROCESSES
from tests.harness.program import main
from tests.system.cluster.names import Names

BASE = "dc=example,dc=org"
GROUPS, PLAIN = f"nacre.auth.ldap.group-base-dn={BASE}", "nacre.auth.ldap.start-tls=false"
ROLE, HTTP = "nacos.plugin.auth.oidc.admin-role=nacos-admin,nacos_admin", "nacos.plugin.auth.oidc.allow-http=true"
# These names lead to the test's own address, which is not a loopback address.
REMOTE, LIKE_LOCAL = "login.test", "localhost.test"
REMOTE_LDAP, REMOTE_ISSUER = f"ldap://{REMOTE}", f"http://{REMOTE}/company"


@dataclass
class Settings:
    lines: list[str]
    missing: list[str]
    variables: dict[str, str] = field(default_factory=dict)


def ldap(url, *more):
    return [AUTH_ON, "nacos.plugin.auth.type=ldap", f"nacos.plugin.auth.ldap.url={url}",
            f"nacos.plugin.auth.ldap.base-dn={BASE}", *more]


def older_ldap(*more):
    return [AUTH_ON, f"nacos.core.auth.ldap.url={REMOTE_LDAP}:389", f"nacos.core.auth.ldap.basedc={BASE}", *more]


def oidc(issuer, *more):
    return [AUTH_ON, "nacos.plugin.auth.type=oidc", f"nacos.plugin.auth.oidc.issuer-uri={issuer}",
            "nacos.plugin.auth.oidc.client-id=nacre", *more]


ODD_BASE = r"ou=Sales\\, East,o=\u516c\u53f8"
CASES = {
    "local users": Settings(older_ldap("nacos.core.auth.system.type=nacos"), []),
    "LDAP without authentication": Settings(ldap(REMOTE_LDAP, AUTH_OFF), []),
    "OIDC without authentication": Settings(oidc(REMOTE_ISSUER, AUTH_OFF), []),
    "only the admin API": Settings(ldap(REMOTE_LDAP, AUTH_OFF, "nacos.core.auth.admin.enabled=on"), [GROUPS, PLAIN]),
    "only the console": Settings(oidc(REMOTE_ISSUER, AUTH_OFF), [ROLE, HTTP], {"NACOS_AUTH_CONSOLE_ENABLE": "true"}),
    "ldaps": Settings(ldap(f"ldaps://{REMOTE}"), [GROUPS]),
    "local servers": Settings(ldap("ldap://LocalHost/ ldap://127.0.0.2:389,ldap://[::1]", GROUPS), []),
    "a remote server among others": Settings(ldap(f"ldap://localhost,ldap://{ROUTER} ldaps://{REMOTE}", GROUPS), [PLAIN]),
    "a name that starts like a local one": Settings(ldap(f"ldap://{LIKE_LOCAL}", GROUPS), [PLAIN]),
    "a continued line": Settings(ldap(f"ldaps://{REMOTE} \\\r\n  {REMOTE_LDAP}\r", GROUPS), [PLAIN]),
    "escaped colons": Settings(ldap(rf"ldap\://{REMOTE}\:389", GROUPS), [PLAIN]),
    "keys without dashes": Settings(ldap(REMOTE_LDAP, f"nacre.auth.ldap.groupBaseDn : {BASE}",
                                         "nacre.auth.ldap.start_tls=true"), []),
    "empty values and comments": Settings(ldap(REMOTE_LDAP, "nacre.auth.ldap.group-base-dn=", f"#{PLAIN}"), [GROUPS, PLAIN]),
    "a pattern without base-dn": Settings(
        [AUTH_ON, "nacos.plugin.auth.type=ldap", f"nacos.plugin.auth.ldap.user-dn=uid={{0}},{BASE}"], []),
    "a DN with escapes": Settings(ldap("ldap://localhost", f"nacos.plugin.auth.ldap.baseDn={ODD_BASE}"),
                                  [f"nacre.auth.ldap.group-base-dn={ODD_BASE}"]),
    "older keys": Settings(older_ldap("nacos.core.auth.system.type=LDAP"), [GROUPS, PLAIN]),
    "newer keys win": Settings(ldap(f"ldaps://{REMOTE}", f"nacos.core.auth.ldap.url={REMOTE_LDAP}",
                                    "nacos.core.auth.ldap.basedc=dc=older", "nacos.core.auth.system.type=nacos"), [GROUPS]),
    "a variable wins": Settings(older_ldap("nacos.plugin.auth.type=nacos"), [GROUPS, PLAIN],
                              {"NACOS_AUTH_SYSTEM_TYPE": "ldap"}),
    "values in variables": Settings(ldap(REMOTE_LDAP), [], {"NACRE_AUTH_LDAP_GROUP_BASE_DN": BASE,
                                                            "NACRE_AUTH_LDAP_STARTTLS": "false"}),
    "variables with spaces": Settings(
        [AUTH_ON], ["nacre.auth.ldap.group-base-dn=o=My Shop", PLAIN],
        {"NACOS_CORE_AUTH_LDAP_BASEDC": "o=My Shop", "NACOS_CORE_AUTH_SYSTEM_TYPE": "ldap",
         "NACOS_PLUGIN_AUTH_LDAP_URL": f"ldap://localhost {REMOTE_LDAP}"}),
    "placeholders": Settings(ldap("${DIRECTORY:ldap://localhost}", "nacos.plugin.auth.type=${LOGINS:ldap}"),
                             [GROUPS, PLAIN], {"DIRECTORY": REMOTE_LDAP}),
    "https": Settings(oidc(f"https://{REMOTE}/company"), [ROLE]),
    "a local issuer and an empty role": Settings(oidc("http://127.0.0.1:1/company",
                                                      "nacos.plugin.auth.oidc.admin-role="), []),
    "an empty variable": Settings(oidc(REMOTE_ISSUER, HTTP), [ROLE], {"NACOS_PLUGIN_AUTH_OIDC_ADMIN_ROLE": ""}),
    "a role in a variable": Settings(oidc(REMOTE_ISSUER), [HTTP], {"NACOS_CORE_AUTH_PLUGIN_OIDC_ADMINROLE": "operators"}),
    "http is forbidden": Settings(oidc(REMOTE_ISSUER, ROLE, "nacos.plugin.auth.oidc.allow-http=false"), [HTTP]),
    "older keys for OIDC": Settings(
        [AUTH_ON, "nacos.core.auth.system.type=oidc", f"nacos.core.auth.plugin.oidc.issuerUri={REMOTE_ISSUER}",
         "nacos.core.auth.plugin.oidc.client-id=nacre", "nacos.core.auth.plugin.oidc.admin-role=operators"], [HTTP]),
}


def as_read(line):
    return re.sub(r"\\u(\w{4})", lambda x: chr(int(x[1], 16)), line)


def write_lines(file, lines):
    file.write_text("".join(f"{x}\n" for x in lines), newline="")


def play(run, settings):
    node = run.node()
    file = node.folder / "application.properties"
    node.options = ["--config", str(file)]
    node.environment = settings.variables
    if settings.missing:
        write_lines(file, settings.lines)
        node.launch()
        check_equal(PROCESSES.wait(node.process, TIMEOUT_S), 1, "exit status without the lines")
        check_equal(re.findall(r"add this line: (.*)", node.log_text()), [as_read(x) for x in settings.missing],
                    "the printed lines")
    write_lines(file, settings.lines + settings.missing)
    node.start()
    node.kill()
    run.close_logs([node.log])


def test(run):
    Network(0)
    names = Names(run.folder)
    for name in (REMOTE, LIKE_LOCAL):
        names.give(name, ROUTER)
    for name, settings in CASES.items():
        print(name)
        play(run, settings)


if __name__ == "__main__":
    main(test, __doc__, own_network=False)
