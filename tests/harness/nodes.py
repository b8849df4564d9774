"""Real nacre nodes, alone or as a cluster."""

import io
import json
import os
import pathlib
import re
import secrets
import signal
import stat
import subprocess
import time
import urllib.parse
import zipfile

from tests.harness import web
from tests.harness.checks import TIMEOUT_S, check, check_equal, eventually, wait_for
from tests.harness.ports import PORTS
from tests.harness.processes import PROCESSES

CONFIGS, INSTANCE, METRICS = "/nacos/v1/cs/configs", "/nacos/v1/ns/instance", "/nacos/actuator/prometheus"
BACKUP = "/nacre/admin/store/copy"
ADMINISTRATION = re.compile(r"/nacre/admin/(ai|bridges|connections|drain|log|review|sites|store)(/.*)?")
AUTH_ON = "nacos.core.auth.enabled=true"
# Only for nodes that serve other hosts, or run in the image: without a value, a node serves its own machine.
AUTH_OFF = "nacos.core.auth.enabled=false"
# For tests of DNS, xDS and sites that wait for the end of the warm-up: see `Node.await_warm_up`.
SHORT_WARM_UP = "nacre.push.warm-up-ms=500"


def command_environment(home, **more):
    """Hides the user's contexts, and a nacre that is installed on this machine: commands would use its data."""
    return {**os.environ, "HOME": str(home), "XDG_CONFIG_HOME": "", "NACRE_CONFIG": os.devnull, **more}


def is_for_administrators(method, target):
    """Whether the call needs an administrator even without authentication."""
    path = target.partition("?")[0]
    return path == BACKUP or (method != "GET" and bool(ADMINISTRATION.fullmatch(path)))


def local_credential(data_folder):
    """The header that works like an administrator's token, until the node starts again."""
    name, value = (pathlib.Path(data_folder) / "local-credential").read_text().strip().split(": ")
    return {name: value}


def text_of(body):
    """Of an archive, the names and contents of its files, so that tests can search them too."""
    if not body.startswith((b"PK\x03\x04", b"PK\x05\x06")):
        return body.decode()
    with zipfile.ZipFile(io.BytesIO(body)) as archive:
        return "\n".join(f"{name}\n{archive.read(name).decode()}" for name in archive.namelist())


class Node:
    """A nacre on a free port."""

    # For its start, its stop, and each request.
    patience_s = TIMEOUT_S

    def __init__(self, binary, folder, log, ip="127.0.0.1", port=None):
        self.binary = binary
        self.folder = pathlib.Path(folder)
        self.log = log
        self.ip, self.port = ip, port or PORTS.take()
        self.starts = 0
        self.process = None
        # A command that runs the program, such as a profiler.
        self.runner = []
        # What makes it a member of a cluster.
        self.options = []
        # Addresses in most tests are made up: whether anybody listens there is no matter of theirs.
        self.unprobed = "0.0.0.0/0, ::/0"
        self.environment = {}
        # Sent with each request if the node has authentication.
        self.token = ""
        # Without a token, backups and an administrator's changes get the local credential, as in commands.
        self.sends_credential = True
        # Requests trust it if the node has TLS.
        self.certificate = None

    @property
    def address(self):
        return f"{self.ip}:{self.port}"

    @property
    def data(self):
        """The data folder of its latest start."""
        return self.folder / f"node-data-{self.starts}"

    def start(self, same_data=False, settings=()):
        """Starts it, without any data of an earlier run unless told; returns when it is ready.
        `settings` are texts `key=value`."""
        self.launch(same_data, settings)
        self.await_ready()

    def launch(self, same_data=False, settings=(), **process):
        self.starts += not same_data
        command = [*self.runner, self.binary, "--port", str(self.port), "--data-dir", str(self.data), *self.options]
        command += ["--set", f"nacre.health.denied-networks={self.unprobed}"]
        for setting in settings:
            command += ["--set", setting]
        self.process = PROCESSES.start(
            command,
            cwd=self.folder,
            env={**os.environ, **self.environment},
            stdin=subprocess.DEVNULL,
            stdout=self.log,
            stderr=self.log,
            **process,
        )

    def await_ready(self):
        eventually(self.is_ready, self.patience_s, "the node is ready")

    def await_warm_up(self):
        eventually(lambda: "warmUp" not in self.get("/nacre/admin/status"), self.patience_s, "the warm-up ends")

    def is_ready(self):
        check(self.process.poll() is None, f"the node ended with status {self.process.returncode}")
        return self.request("GET", "/nacos/v1/console/health/readiness")[0] == 200

    def runs(self):
        return self.process is not None and self.process.poll() is None

    def kill(self):
        PROCESSES.end(self.process, signal.SIGKILL)

    def stop(self):
        check_equal(PROCESSES.end(self.process, signal.SIGTERM, self.patience_s), 0, "exit status of the node")

    def log_text(self):
        return pathlib.Path(self.log.name).read_text(errors="replace")

    def cpu_s(self):
        # The id that clock_getcpuclockid returns. /proc only has whole ticks.
        return time.clock_gettime(~self.process.pid << 3 | 2)

    def remembers(self, service):
        file = self.data / "services"
        return file.exists() and service.encode() in file.read_bytes()

    def await_remembered(self, service):
        wait_for(lambda: self.remembers(service), f"the node has saved the name {service}")

    # --- requests ---

    def send(self, method, target, headers=None, body=None):
        login = {"accessToken": self.token} if self.token else {}
        has_login = login or {"accessToken", "Authorization"} & set(headers or {}) or "accessToken=" in target
        if self.sends_credential and not has_login and is_for_administrators(method, target):
            login = self.credential()
        return web.send(self.address, method, target, login | (headers or {}), body, self.patience_s, self.certificate)

    def credential(self):
        return local_credential(self.data)

    def request(self, method, path, headers=None, body=None, **parameters):
        """@returns status and text"""
        answer = self.send(method, f"{path}?{urllib.parse.urlencode(parameters, doseq=True)}", headers, body)
        return answer.status, text_of(answer.body)

    def send_form(self, method, path, headers=None, **fields):
        """Like `request`, with the parameters in the body. @returns status and text"""
        form = {"Content-Type": "application/x-www-form-urlencoded", **(headers or {})}
        return self.request(method, path, form, body=urllib.parse.urlencode(fields))

    def import_archive(self, archive, **parameters):
        """@returns status and text"""
        return self.request("POST", CONFIGS, {"Content-Type": web.MULTIPART}, web.multipart(file=archive),
                            **parameters, **{"import": "true"})

    def get(self, path, **parameters):
        status, text = self.request("GET", path, **parameters)
        check(status == 200, f"GET {path} {parameters}: {status} {text}")
        return json.loads(text)

    def problem_names(self):
        return [x["name"] for x in self.get("/nacre/admin/status")["problems"]]

    def metric(self, series):
        """A name without labels stands for its first series."""
        found = re.search(rf"^{re.escape(series)}(?:{{.*}})? (\S+)$", self.request("GET", METRICS)[1], re.MULTILINE)
        check(found, f"{self.address} has no metric {series}")
        return float(found[1])

    def publish(self, data_id, content, group="G", namespace="", **more):
        answer = self.send_form("POST", CONFIGS, dataId=data_id, group=group, tenant=namespace, content=content, **more)
        check_equal(answer, (200, "true"), f"the publish of {data_id}")

    def register(self, service, ip, port=8080, **more):
        answer = self.request("POST", INSTANCE, serviceName=service, ip=ip, port=port, **more)
        check_equal(answer, (200, "ok"), f"the registration of {ip} in {service}")

    def write(self, method, x, **changes):
        """POST, PUT or DELETE of an instance."""
        form = {**x.form(), **changes}
        answer = self.request(method, INSTANCE, **form)
        check_equal(answer, (200, "ok"), f"{method} {form}")

    def hosts(self, x, namespace="public"):
        """What everybody sees of the service of `x`."""
        return self.get(
            "/nacos/v1/ns/instance/list",
            serviceName=x.service,
            groupName=x.group,
            namespaceId=namespace,
        )["hosts"]

    def subscribers(self, x):
        path = "/nacos/v1/ns/service/subscribers"
        return self.get(path, serviceName=x.service, groupName=x.group)["subscribers"]

    def history(self, x):
        """What the node says it did and why: for the log of a test that failed."""
        return self.request("GET", f"/nacre/admin/services/{x.grouped_name()}/history")[1]

    # --- commands ---

    def execute(self, *words, typed="", timeout_s=TIMEOUT_S, **process):
        """Runs its program with its folder as the home folder. @returns the finished process"""
        environment = command_environment(self.folder, TZ="UTC")
        return subprocess.run([self.binary, *map(str, words)], input=typed, env=environment, cwd=self.folder,
                              capture_output=True, text=True, errors="replace", timeout=timeout_s, **process)

    def attempt(self, *words, **how):
        """Like `execute`. @returns the exit status and all output"""
        done = self.execute(*words, **how)
        return done.returncode, done.stdout + done.stderr

    # --- logins ---

    def read_secret(self, name):
        """The text of a file in its data folder that only the owner may read."""
        file = self.data / name
        wait_for(lambda: file.exists() and file.read_text(), f"there is a file {name}")
        check_equal(stat.S_IMODE(file.stat().st_mode), 0o600, f"permissions of {name}")
        return file.read_text().strip()

    def set_password(self, user, password):
        """The first user becomes the administrator. @returns the exit status and all output"""
        return self.attempt("password", user, "--port", self.port, "--data-dir", self.data, typed=f"{password}\n")

    def log_in(self, user, password):
        """Sends no token, because its user would count instead. @returns a token, or the status of a refusal"""
        # In the query, where a password could most easily reach a log.
        target = f"/nacos/v1/auth/login?{urllib.parse.urlencode({'username': user, 'password': password})}"
        answer = web.send(self.address, "POST", target, timeout_s=self.patience_s, certificate=self.certificate)
        return json.loads(answer.body)["accessToken"] if answer.status == 200 else answer.status

    def await_login(self, user, password):
        """A new user may not have reached this node yet. @returns a token"""
        return wait_for(lambda: isinstance(x := self.log_in(user, password), str) and x, f"{user} logs in")


def cluster(binary, folder, logs):
    """Nodes that know each other, one for each log; none is started."""
    nodes = []
    for number, log in enumerate(logs, 1):
        home = pathlib.Path(folder) / f"node-{number}"
        home.mkdir()
        nodes.append(Node(binary, home, log))
    return list_together(*nodes)


def list_together(*nodes):
    """Makes them members of one cluster from their next start on."""
    members = ",".join(x.address for x in nodes)
    secret = secrets.token_hex(16)
    for node in nodes:
        node.options = ["--mode", "cluster", "--members", members, "--server-ip", node.ip]
        node.environment = {"NACOS_AUTH_IDENTITY_KEY": "nacre-peer", "NACOS_AUTH_IDENTITY_VALUE": secret}
    return list(nodes)


def start_all(nodes, **how):
    """Like `Node.start`. A member of a cluster only gets ready together with others."""
    for node in nodes:
        node.launch(**how)
    for node in nodes:
        node.await_ready()
