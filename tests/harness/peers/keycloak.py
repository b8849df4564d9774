"""Keycloak in development mode. Realms, clients and users keep Keycloak's defaults, because sites do."""

import json
import secrets
import shutil
import subprocess
import urllib.parse

from tests.harness import web
from tests.harness.checks import check
from tests.harness.downloads import installed
from tests.harness.peers import java
from tests.harness.peers.peer import TIMEOUT_S, Peer
from tests.harness.ports import PORTS
from tests.harness.program import require

ARTIFACT = "org.keycloak:keycloak-quarkus-dist:26.7.3:tar.gz"
ADMIN = "admin"


def install(options):
    """@returns the folder of the distribution"""
    require("java", "mvn")

    def unpack(folder):
        java.download(folder, "copy", f"-Dartifact={ARTIFACT}", f"-DoutputDirectory={folder}")
        (archive,) = folder.glob("*.tar.gz")
        command = ["tar", "--extract", "--no-same-owner", "--strip-components=1", "--file", archive]
        subprocess.run(command, cwd=folder, timeout=TIMEOUT_S, check=True)
        archive.unlink()

    return installed(options.downloads / "peers/keycloak", [ARTIFACT], unpack)


def start(run):
    keycloak = Keycloak(run)
    keycloak.start()
    return keycloak


class Keycloak(Peer):
    def __init__(self, run):
        super().__init__(run, "keycloak")
        self.port = PORTS.take()
        self.address = f"127.0.0.1:{self.port}"
        self.url = f"http://{self.address}"
        self.password = secrets.token_hex(16)
        # Keycloak rebuilds itself in place, and keeps its database there.
        shutil.copytree(install(run.options), self.folder, dirs_exist_ok=True)
        self.environment = {
            "JAVA_OPTS": " ".join(java.jvm_options(self.folder)),
            "KC_BOOTSTRAP_ADMIN_USERNAME": ADMIN,
            "KC_BOOTSTRAP_ADMIN_PASSWORD": self.password,
        }

    def command(self):
        return [self.folder / "bin/kc.sh", "start-dev", "--http-host=127.0.0.1", f"--http-port={self.port}"]

    def is_ready(self):
        return web.request(self.address, "GET", "/realms/master")[0] == 200

    def admin(self, method, path, body=None):
        """A call of the admin API below /admin/realms. @returns its JSON, or the id of what it has created"""
        # The administrator's tokens expire within a minute.
        login = Realm(self, "master").tokens("admin-cli", username=ADMIN, password=self.password)
        headers = {"Authorization": f"Bearer {login['access_token']}", "Content-Type": "application/json"}
        content = None if body is None else json.dumps(body)
        status, text, answer_headers = web.send(self.address, method, f"/admin/realms{path}", headers, content)
        check(status < 300, f"{method} {path}: {status} {text}")
        return json.loads(text) if text else answer_headers.get("Location", "").rpartition("/")[2]

    def add_realm(self, name):
        self.admin("POST", "", {"realm": name, "enabled": True})
        return Realm(self, name)


class Realm:
    """`fields` are those of Keycloak's admin API."""

    def __init__(self, keycloak, name):
        self.keycloak = keycloak
        self.name = name
        self.issuer = f"{keycloak.url}/realms/{name}"
        # By the names of clients, users and groups.
        self.secrets, self.passwords, self.group_ids = {}, {}, {}

    def admin(self, method, path, body=None):
        return self.keycloak.admin(method, f"/{self.name}{path}", body)

    def add_client(self, name, **fields):
        """A client with a secret. @returns its id"""
        self.secrets[name] = secrets.token_hex(16)
        return self.admin("POST", "/clients", {"clientId": name, "secret": self.secrets[name], **fields})

    def add_role(self, name):
        self.admin("POST", "/roles", {"name": name})

    def add_group(self, name, roles=()):
        """@returns its id"""
        self.group_ids[name] = self.admin("POST", "/groups", {"name": name})
        self.assign(f"/groups/{self.group_ids[name]}", roles)
        return self.group_ids[name]

    def add_user(self, name, roles=(), groups=(), **fields):
        """A user with a complete profile, without which Keycloak refuses the login. @returns its id"""
        self.passwords[name] = secrets.token_hex(16)
        profile = {"username": name, "firstName": name, "lastName": "Test", "email": f"{name}@example.org"}
        credentials = [{"type": "password", "value": self.passwords[name]}]
        user = self.admin("POST", "/users", {**profile, "enabled": True, "credentials": credentials, **fields})
        self.assign(f"/users/{user}", roles)
        for group in groups:
            self.admin("PUT", f"/users/{user}/groups/{self.group_ids[group]}")
        return user

    def assign(self, owner, roles):
        for name in roles:
            role = self.admin("GET", f"/roles/{urllib.parse.quote(name)}")
            self.admin("POST", f"{owner}/role-mappings/realm", [role])

    def user_token(self, client, user):
        """An access token. The client needs `directAccessGrantsEnabled`."""
        return self.tokens(client, username=user, password=self.passwords[user])["access_token"]

    def tokens(self, client, grant_type="password", **form):
        """The answer of the token endpoint."""
        if client in self.secrets:
            form["client_secret"] = self.secrets[client]
        path = f"/realms/{self.name}/protocol/openid-connect/token"
        status, text = web.request(self.keycloak.address, "POST", path, client_id=client, grant_type=grant_type, **form)
        check(status == 200, f"a token for {client}: {status} {text}")
        return json.loads(text)
