"""Samba as a domain controller of Active Directory. Only its LDAP server runs, with all files in the test's folder."""

import itertools
import pathlib
import secrets
import socket
import ssl

from tests.harness.checks import Unavailable
from tests.harness.linux import write_text
from tests.harness.peers.peer import TIMEOUT_S, Peer
from tests.harness.program import require

PROGRAM = "/usr/sbin/samba"
# The interpreter for which Debian installs Samba's modules.
PYTHON = "/usr/bin/python3"
SCHEMA = pathlib.Path("/usr/share/samba/setup/ad-schema")
PROVISION = pathlib.Path(__file__).resolve().with_name("samba_provision.py")
DOMAIN, BASE_DN = "corp.test", "DC=corp,DC=test"
LDAP_PORT, LDAPS_PORT = 389, 636
# Its ports are fixed, so each server has an address of its own.
HOSTS = (f"127.0.38.{x}" for x in itertools.count(1))

CONFIG = """
[global]
server role = active directory domain controller
server services = ldap
realm = {domain}
workgroup = CORP
netbios name = DC1
interfaces = {host}/8
bind interfaces only = yes
tls certfile = {folder}/certificate.pem
tls keyfile = {folder}/key.pem
tls cafile =
private dir = {folder}/private
binddns dir = {folder}/dns
state directory = {folder}/state
cache directory = {folder}/cache
lock directory = {folder}/locks
pid directory = {folder}
ncalrpc dir = {folder}/rpc
winbindd socket directory = {folder}/winbind
ntp signd socket directory = {folder}/ntp
log file = {folder}/samba.log
{settings}
[sysvol]
path = {folder}/state/sysvol
[netlogon]
path = {folder}/state/sysvol/{domain}/scripts
"""


def start(run, settings=""):
    """`settings` are lines for smb.conf. By default, Samba only accepts passwords over TLS."""
    samba = Samba(run, settings)
    samba.start()
    return samba


class Samba(Peer):
    """`url` offers StartTLS. `trust_file` is the authority for it and for `tls_url`."""

    def __init__(self, run, settings):
        require(PROGRAM, PYTHON, "samba-tool", "openssl")
        if not SCHEMA.exists():
            raise Unavailable(f"not installed: {SCHEMA}")
        super().__init__(run, "samba")
        # This only affects the test's own network, and lets an ordinary user open the ports of LDAP.
        write_text("/proc/sys/net/ipv4/ip_unprivileged_port_start", "0")
        self.host = next(HOSTS)
        self.url, self.tls_url = f"ldap://{self.host}:{LDAP_PORT}", f"ldaps://{self.host}:{LDAPS_PORT}"
        self.passwords = {}
        self.trust_file = self.folder / "certificate.pem"
        self.run_tool("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "2",
                      "-subj", f"/CN=dc1.{DOMAIN}", "-addext", f"subjectAltName=IP:{self.host}",
                      "-keyout", "key.pem", "-out", self.trust_file)
        self.config = self.folder / "smb.conf"
        self.config.write_text(CONFIG.format(domain=DOMAIN, host=self.host, folder=self.folder, settings=settings))
        # Samba's libraries read the machine's files unless these variables name others.
        self.environment = {"SMB_CONF_PATH": str(self.config), "KRB5_CONFIG": str(self.folder / "private/krb5.conf")}
        # -P keeps this file from hiding the package of the same name.
        self.run_tool(PYTHON, "-P", PROVISION, self.config)

    def command(self):
        return [PROGRAM, "--foreground", "--no-process-group", "--debug-stdout", "--model=single",
                f"--configfile={self.config}"]

    def is_ready(self):
        """A handshake shows that it answers, and not only listens."""
        context = ssl.create_default_context(cafile=self.trust_file)
        with socket.create_connection((self.host, LDAPS_PORT), TIMEOUT_S) as connection:
            context.wrap_socket(connection, server_hostname=self.host).close()
        return True

    def tool(self, *words):
        """Runs samba-tool on this domain. A running server sees the change immediately."""
        self.run_tool("samba-tool", *words, f"--configfile={self.config}")

    def add_user(self, name):
        """@returns its distinguished name"""
        # The prefix fulfils the rules for passwords.
        self.passwords[name] = f"Aa1-{secrets.token_hex(16)}"
        self.tool("user", "add", name, self.passwords[name])
        return f"CN={name},CN=Users,{BASE_DN}"

    def add_group(self, name, members=()):
        """`members` are names of users or of other groups. @returns its distinguished name"""
        self.tool("group", "add", name)
        if members:
            self.tool("group", "addmembers", name, ",".join(members))
        return f"CN={name},CN=Users,{BASE_DN}"
