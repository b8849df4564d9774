"""A real OpenLDAP on this machine, with a few users and groups."""

import signal
import socket
import subprocess

from tests.harness.checks import eventually
from tests.harness.ports import PORTS
from tests.harness.processes import PROCESSES

SLAPD = "slapd"
BASE = "dc=example,dc=org"
READER, READER_PASSWORD = f"cn=reader,{BASE}", "secret-of-the-reader"
# A name that needs escapes, and its form in a distinguished name.
ODD_NAME, ODD_RDN = "o*(d),d+", r"o*(d)\,d\+"
GROUPS = {
    "staff": ["alice", "Bob", "root", "nacos", "twin", ODD_NAME, "dora", "Émile"],
    "developers": ["alice"],
    "Reviewers": ["dora", "Bob"],
    "operators": ["root", "nacos"],
}
USERS = [*GROUPS["staff"], "guest"]

# `bind_anon_dn` accepts any name with an empty password, as Active Directory does.
CONFIG = """
include /etc/ldap/schema/core.schema
include /etc/ldap/schema/cosine.schema
include /etc/ldap/schema/inetorgperson.schema
include /etc/ldap/schema/nis.schema
modulepath /usr/lib/ldap
moduleload back_mdb
allow bind_anon_dn
TLSCertificateFile {certificate}
TLSCertificateKeyFile {key}
database mdb
dbnosync
suffix "{base}"
rootdn "cn=manager,{base}"
rootpw manager
directory {data}
access to attrs=userPassword by anonymous auth
index objectClass,uid eq
{rules}
access to * by users read
"""


def password_of(user):
    return f"directory-password-of-{user.lower()}"


def dn_of(user, unit="people"):
    return f"uid={ODD_RDN if user == ODD_NAME else user},ou={unit},{BASE}"


def entries():
    yield f"dn: {BASE}\nobjectClass: dcObject\nobjectClass: organization\ndc: example\no: example"
    yield f"dn: {READER}\nobjectClass: person\ncn: reader\nsn: reader\nuserPassword: {READER_PASSWORD}"
    for unit in ("people", "others", "groups"):
        yield f"dn: ou={unit},{BASE}\nobjectClass: organizationalUnit\nou: {unit}"
    for user, unit in [*((x, "people") for x in USERS), ("twin", "others")]:
        alias = "\nuid: d.miller" if user == "dora" else ""
        yield (f"dn: {dn_of(user, unit)}\nobjectClass: inetOrgPerson\nuid: {user}{alias}\ncn: x\nsn: x\n"
               f"userPassword: {password_of(user)}")
    for group, users in GROUPS.items():
        members = "".join(f"\nmember: {dn_of(x)}" for x in users)
        yield f"dn: cn={group},ou=groups,{BASE}\nobjectClass: groupOfNames\ncn: {group}{members}"
    yield f"dn: cn=posix,ou=groups,{BASE}\nobjectClass: posixGroup\ncn: posix\ngidNumber: 1\nmemberUid: Bob"


class LdapServer:
    def __init__(self, folder, certificate, key, rules="", host="127.0.0.1"):
        """@param rules more lines for the configuration"""
        folder.mkdir()
        self.config = folder / "slapd.conf"
        self.config.write_text(CONFIG.format(certificate=certificate, key=key, base=BASE, data=folder, rules=rules))
        self.ports = PORTS.take(), PORTS.take()
        self.host = host
        self.url, self.tls_url = f"ldap://{host}:{self.ports[0]}", f"ldaps://{host}:{self.ports[1]}"
        subprocess.run([SLAPD, "-T", "add", "-f", self.config], input="\n\n".join(entries()) + "\n", text=True,
                       check=True, timeout=120)
        self.start()

    def start(self):
        command = [SLAPD, "-d", "0", "-f", self.config, "-h", f"{self.url} {self.tls_url}"]
        self.process = PROCESSES.start(command, stdin=subprocess.DEVNULL)
        eventually(self.accepts_connections, 120, "slapd listens")

    def change(self, *changes, user=None):
        """@param changes in LDIF
        @param user who makes them, instead of the directory's manager"""
        dn, password = (dn_of(user), password_of(user)) if user else (f"cn=manager,{BASE}", "manager")
        subprocess.run(["ldapmodify", "-x", "-H", self.url, "-D", dn, "-w", password],
                       input="\n\n".join(changes) + "\n", text=True, stdout=subprocess.DEVNULL, check=True, timeout=120)

    def accepts_connections(self):
        for port in self.ports:
            socket.create_connection((self.host, port), 120).close()
        return True

    def pause(self):
        """The kernel still accepts connections, but nothing answers."""
        self.process.send_signal(signal.SIGSTOP)

    def kill(self):
        PROCESSES.end(self.process)

    def settings(self):
        return [
            "nacos.core.auth.system.type=ldap",
            f"nacos.core.auth.ldap.url={self.tls_url}",
            f"nacos.core.auth.ldap.basedc={BASE}",
            f"nacos.core.auth.ldap.userDn={READER}",
            f"nacos.core.auth.ldap.password={READER_PASSWORD}",
            "nacos.core.auth.ldap.timeout=60000",
            f"nacre.auth.ldap.group-base-dn=ou=groups,{BASE}",
            "nacre.auth.ldap.required-group=staff",
            "nacre.auth.ldap.admin-group=operators",
        ]
