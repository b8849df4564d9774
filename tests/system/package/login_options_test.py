"""The packages refuse an upgrade exactly if the new node lacks a value for company logins, and both name the same
lines. With these lines, the previous release starts too.

Runs a copy of `preinst` that reads its files from a temporary folder."""

import re
import subprocess
from dataclasses import dataclass, field

from tests.harness.checks import TIMEOUT_S, check, check_equal
from tests.harness.network import ROUTER, Network
from tests.harness.nodes import AUTH_OFF, AUTH_ON
from tests.harness.processes import PROCESSES
from tests.harness.program import ROOT, main
from tests.harness.releases import add_previous, install_previous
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
    # In `Environment=` of the unit, and in an `EnvironmentFile=`.
    unit: dict[str, str] = field(default_factory=dict)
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
    "the unit wins": Settings(older_ldap("nacos.plugin.auth.type=nacos"), [GROUPS, PLAIN],
                              {"NACOS_AUTH_SYSTEM_TYPE": "ldap"}),
    "values in the unit": Settings(ldap(REMOTE_LDAP), [], {"NACRE_AUTH_LDAP_GROUP_BASE_DN": BASE},
                                   {"NACRE_AUTH_LDAP_STARTTLS": "false"}),
    "variables with spaces": Settings(
        [AUTH_ON], ["nacre.auth.ldap.group-base-dn=o=My Shop", PLAIN], {"NACOS_CORE_AUTH_LDAP_BASEDC": "o=My Shop"},
        {"NACOS_CORE_AUTH_SYSTEM_TYPE": "ldap", "NACOS_PLUGIN_AUTH_LDAP_URL": f"ldap://localhost {REMOTE_LDAP}"}),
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


class Machine:
    def __init__(self, run, settings):
        self.node = run.node()
        root = self.node.folder
        drop_ins = root / "etc/systemd/system/nacre.service.d"
        for folder in (drop_ins, root / "etc/nacre", root / "usr/bin"):
            folder.mkdir(parents=True)
        self.script = root / "preinst"
        self.properties = root / "etc/nacre/application.properties"
        self.script.write_text(re.sub("/etc/|/usr/bin/", rf"{root}\g<0>", (ROOT / "packaging/debian/preinst").read_text()))
        (root / "usr/bin/nacre").symlink_to(run.options.previous)
        self.add(settings.lines)
        (root / "variables").write_text("".join(f"{name}={value}\n" for name, value in settings.variables.items()))
        (drop_ins / "override.conf").write_text(
            f"[Service]\nEnvironmentFile={root}/variables\n"
            + "".join(f'Environment="{name}={value}"\n' for name, value in settings.unit.items()))
        self.node.options = ["--config", str(self.properties)]
        self.node.environment = settings.unit | settings.variables

    def add(self, lines):
        with open(self.properties, "a", newline="") as file:
            file.writelines(f"{x}\n" for x in lines)

    def lines_of_the_package(self):
        done = subprocess.run(["sh", self.script, "upgrade"], capture_output=True, text=True, timeout=TIMEOUT_S, check=False)
        lines = re.findall(r"(?m)^nac\S+=.*", done.stderr)
        check_equal((done.returncode, bool(done.stderr)), (1, True) if lines else (0, False), f"the end of {done}")
        return lines

    def lines_of_the_node(self):
        self.node.launch()
        check(PROCESSES.wait(self.node.process, TIMEOUT_S) != 0, "the node has ended without an error")
        return re.findall(r"add this line: (.*)", self.node.log_text())

    def check_starts(self, program):
        self.node.binary = str(program)
        self.node.start()
        self.node.kill()


def as_read(line):
    return re.sub(r"\\u(\w{4})", lambda x: chr(int(x[1], 16)), line)


def play(run, settings):
    machine = Machine(run, settings)
    check_equal(machine.lines_of_the_package(), settings.missing, "the lines of the package")
    if settings.missing:
        check_equal(machine.lines_of_the_node(), [as_read(x) for x in settings.missing], "the lines of the node")
        machine.add(settings.missing)
        check_equal(machine.lines_of_the_package(), [], "the lines of the package after the remedy")
    for program in (run.options.previous, run.nacre):
        machine.check_starts(program)
    run.close_logs([machine.node.log])


def refuses_a_node_that_ignores_its_members(run):
    machine = Machine(run, Settings([AUTH_OFF, "nacos.member.list=127.0.0.1:8848,127.0.0.1:8858"], []))
    machine.node.binary = str(run.options.previous)
    machine.node.start()
    variables = {"PATH": f"{machine.script.parent}/usr/bin:/usr/bin:/bin", "SERVER_PORT": str(machine.node.port),
                 "NACRE_DATA_DIR": str(machine.node.data)}
    done = subprocess.run(["sh", machine.script, "upgrade"], capture_output=True, text=True, timeout=TIMEOUT_S,
                          check=False, env=variables)
    check(done.returncode == 1 and "members-ignored" in done.stderr, f"the end of {done}")
    machine.node.kill()


def test(run):
    Network(0)
    names = Names(run.folder)
    for name in (REMOTE, LIKE_LOCAL):
        names.give(name, ROUTER)
    refuses_a_node_that_ignores_its_members(run)
    for name, settings in CASES.items():
        print(name)
        play(run, settings)


if __name__ == "__main__":
    main(test, __doc__, add_previous, install_previous, own_network=False)
