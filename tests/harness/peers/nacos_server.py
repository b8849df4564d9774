"""A Nacos server that the test starts: its installation, its settings and its process."""

import base64
import json
import pathlib
import secrets
import shlex
import shutil
import subprocess

from tests.harness import web
from tests.harness.downloads import installed
from tests.harness.peers import java
from tests.harness.peers.nacos_api import NacosApi
from tests.harness.peers.peer import TIMEOUT_S, Peer
from tests.harness.ports import PORTS
from tests.harness.program import require

SOURCES = pathlib.Path(__file__).resolve().parent / "nacos_build"
ADMIN = "nacos"
OPENED_PACKAGES = ("java.lang", "java.lang.reflect", "java.util")
# By default, Nacos gives up its start if its database or the election of a leader takes a few seconds.
SLOW_START = {
    "db.pool.config.connectionTimeout": TIMEOUT_S * 1000,
    "nacos.namespace.migrate.retry.times": TIMEOUT_S,
}


def install(downloads):
    """@returns the command that starts Nacos 3.1.0"""
    require("java", "javac", "mvn")
    pom, main_class = SOURCES / "pom.xml", SOURCES / "NacosServer.java"

    def build(folder):
        shutil.copy(pom, folder)
        java.download(folder, "copy-dependencies", "-DincludeScope=runtime", "-DoutputDirectory=lib")
        command = ["javac", "-proc:none", "-cp", "lib/*", "-d", "classes", main_class]
        subprocess.run(command, cwd=folder, timeout=TIMEOUT_S, check=True)

    folder = installed(downloads / "peers/nacos", [pom, main_class], build)
    # JRaft brings an older Hessian with classes of the same names.
    class_path = [folder / "classes", *folder.glob("lib/hessian-4*.jar"), *sorted(folder.glob("lib/*.jar"))]
    return ["java", "-cp", ":".join(map(str, class_path)), "NacosServer"]


def auth_properties(enabled):
    """The same for all members of a cluster. Each version ignores the keys of the others."""
    token_key = base64.b64encode(secrets.token_hex(32).encode()).decode()
    switch = "true" if enabled else "false"
    return {
        "nacos.core.auth.enabled": switch,
        "nacos.core.auth.admin.enabled": switch,
        "nacos.core.auth.system.type": "nacos",
        "nacos.core.auth.server.identity.key": "nacos-peer",
        "nacos.core.auth.server.identity.value": secrets.token_hex(16),
        "nacos.core.auth.plugin.nacos.token.secret.key": token_key,
        "nacos.core.auth.default.token.secret.key": token_key,
    }


class Nacos(NacosApi, Peer):
    """`properties` are written to its application.properties at each start."""

    def __init__(self, run, name, command, password, properties):
        Peer.__init__(self, run, name)
        NacosApi.__init__(self, f"127.0.0.1:{PORTS.take()}", ADMIN, password)
        self.words = command
        self.properties = dict(properties)
        # Without a logging configuration, Nacos writes its detailed logs to nacos/logs in the user's folder.
        self.home = self.folder / "nacos"
        (self.home / "conf").mkdir(parents=True)
        self.store = "first"

    def command(self):
        return self.words

    def launch(self):
        is_alone = len(self.members) == 1
        properties = {"server.port": self.port, "nacos.server.main.port": self.port, **SLOW_START, **self.properties}
        (self.home / "conf/application.properties").write_text("".join(f"{k}={v}\n" for k, v in properties.items()))
        if not is_alone:
            (self.home / "conf/cluster.conf").write_text("".join(f"{x.address}\n" for x in self.members))
        options = [
            *java.jvm_options(self.folder),
            f"-Dnacos.home={self.home}",
            f"-Dspring.config.additional-location=file:{self.home}/conf/",
            "-Dnacos.standalone=true" if is_alone else "-DembeddedStorage=true",
            "-Dnacos.deployment.type=server",
            "-Dnacos.inetutils.ip-address=127.0.0.1",
        ]
        # The JVM reads both variables itself, so they also reach the one of --nacos-command.
        # Java 8 ignores the second one, whose options it would refuse.
        self.environment = {
            "JAVA_TOOL_OPTIONS": shlex.join(options),
            "JDK_JAVA_OPTIONS": " ".join(f"--add-opens=java.base/{x}=ALL-UNNAMED" for x in OPENED_PACKAGES),
            "NACOS_HOME": str(self.home),
            "NACOS_PORT": str(self.port),
        }
        super().launch()

    def use_store(self, name):
        """Puts the data of the stopped server aside. It continues with that of this name, which is empty at first."""
        (self.home / "data").rename(self.folder / f"data-{self.store}")
        self.store = name
        if (kept := self.folder / f"data-{name}").exists():
            kept.rename(self.home / "data")

    def is_ready(self):
        paths = ("/nacos/v3/admin/core/state/readiness", "/nacos/v1/console/health/readiness")
        return any(self.request("GET", x)[0] == 200 for x in paths)

    def create_admin(self):
        self.await_while_running(self.try_to_create_admin, f"{self.name} has an administrator")

    def try_to_create_admin(self):
        for path in ("/nacos/v3/auth/user/admin", "/nacos/v1/auth/users/admin"):
            self.request("POST", path, password=self.password)
            if self.log_in(ADMIN, self.password):
                return True
        self.replace_default_password()
        return False

    def replace_default_password(self):
        """Versions before 2.4 come with an administrator whose password is its name."""
        login = f"/nacos/v1/auth/users/login?username={ADMIN}&password={ADMIN}"
        status, text, headers = web.send(self.address, "POST", login)
        if status != 200:
            return
        # Nacos 1.4.8 looks for the user in the session of the login, and ignores the change without it.
        session = {"Cookie": headers.get("Set-Cookie", "").partition(";")[0]}
        token = json.loads(text)["accessToken"]
        self.request("PUT", "/nacos/v1/auth/users", session, accessToken=token, username=ADMIN,
                     newPassword=self.password)

    def await_login(self):
        self.token = self.await_while_running(lambda: self.log_in(ADMIN, self.password), f"a login at {self.name}")
