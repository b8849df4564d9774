"""A site as its operators and clients use it: with logins and TLS, on this host or on hosts of its own."""

import json
import os
import subprocess

from tests.harness.certificates import make_certificate
from tests.harness.checks import TIMEOUT_S, check, check_equal, eventually, wait_for
from tests.harness.nodes import CONFIGS, INSTANCE, SHORT_WARM_UP, Node, list_together
from tests.harness.sample.frameworks import LASTING

PASSWORD = "a-long-password"
# Longer than it takes a site to become stale, and current again.
RECOVERY_S = 120


def on_host(host):
    """The words before a command that is to run on a host of `Network`."""
    return ["nsenter", f"--net=/proc/{os.getpid()}/fd/{host.namespace}"]


class SiteNode(Node):
    def __init__(self, run, name, host, certificate, port=None):
        super().__init__(run.nacre, run.new_folder(name), run.log(name), host.address if host else "127.0.0.1", port)
        self.runner = on_host(host) if host else []
        self.certificate = certificate


class Site:
    def __init__(self, run, name, hosts=(None,), is_secure=True, settings=(), nodes=None, port=None):
        """`hosts` has one entry per node. `nodes` are running ones instead. `port` is for hosts of their own."""
        self.run, self.name, self.is_secure = run, name, is_secure
        self.folder = run.new_folder(name)
        self.certificate = self.folder / "cert.pem" if is_secure else None
        self.nodes = nodes or [SiteNode(run, f"{name}-{i}", x, self.certificate, port) for i, x in enumerate(hosts, 1)]
        self.urls = [f"http{'s' * is_secure}://{x.address}" for x in self.nodes]
        self.servers = ",".join(self.urls)
        self.environment = {**os.environ, "XDG_CONFIG_HOME": str(self.folder)}
        # A site reports no removals during its warm-up, so `start` waits for the end of a short one.
        self.settings = [SHORT_WARM_UP, *settings]
        if is_secure:
            self.make_secure()
        if len(self.nodes) > 1:
            list_together(*self.nodes)
        if nodes:
            self.use_node(0)

    def make_secure(self):
        key = self.folder / "key.pem"
        names = ",".join(f"IP:{ip}" for ip in {x.ip for x in self.nodes})
        make_certificate(self.name, self.certificate, key, "-addext", f"subjectAltName={names}", days=90)
        grpc = "nacos.remote.server.rpc.tls"
        self.settings += ["nacos.core.auth.enabled=true", f"server.ssl.certificate={self.certificate}",
                          f"server.ssl.certificate-private-key={key}", f"{grpc}.enableTls=true",
                          f"{grpc}.certChainFile={self.certificate}", f"{grpc}.certPrivateKey={key}"]

    # --- nodes ---

    def start(self, same_data=False):
        """Starts all nodes. A new site also gets its administrator."""
        for x in self.nodes:
            x.launch(same_data, self.settings)
        for x in self.nodes:
            eventually(x.is_ready, RECOVERY_S, f"{x.address} is ready")
        if self.is_secure and not same_data:
            self.add_admin()
        if SHORT_WARM_UP in self.settings:
            for x in self.nodes:
                x.await_warm_up()
        self.use_node(0)

    def use_default_warm_up(self):
        self.settings.remove(SHORT_WARM_UP)

    def kill(self):
        for x in self.nodes:
            x.kill()

    def restart(self, node):
        node.stop()
        node.launch(same_data=True, settings=self.settings)
        eventually(node.is_ready, RECOVERY_S, f"{node.address} is ready")

    def add_admin(self):
        first = self.nodes[0]
        code = first.read_secret("first-admin-code")
        first.token = ""
        wait_for(lambda: first.send_form("POST", "/nacos/v1/auth/users/admin", code=code, password=PASSWORD)[0] == 200,
                 "the administrator is created")
        for x in self.nodes:
            x.token = x.await_login("nacos", PASSWORD)

    # --- operators ---

    def use_node(self, number):
        login = ["--user", "nacos", "--ca-file", str(self.certificate)] if self.is_secure else []
        self.attempt("context", "remove", self.name)
        self.type("context", "add", self.name, self.urls[number], *login, typed=PASSWORD)
        self.type("context", "use", self.name)

    def attempt(self, *words, typed="", patience_s=TIMEOUT_S):
        """@returns the finished process"""
        return subprocess.run([self.run.nacre, *words, "--timeout", str(patience_s)], input=f"{typed}\n", check=False,
                              env=self.environment, capture_output=True, text=True)

    def type(self, *words, typed="", status=0):
        """@returns all output"""
        done = self.attempt(*words, typed=typed)
        output = done.stderr + done.stdout
        check(done.returncode == status, f"nacre {' '.join(words)}: status {done.returncode}\n{output}")
        return output

    def login_for(self, follower, namespace="prod"):
        """Lets a site read everything in a namespace. @returns the options of `sites add`, and the password"""
        if not self.is_secure:
            return [], ""
        self.type("sites", "allow", follower.name, "-n", namespace, "--configs")
        done = self.attempt("sites", "allow", follower.name, "--new-password")
        check(done.returncode == 0, done.stderr)
        return ["--user", f"site-{follower.name}", "--ca-file", str(self.certificate)], done.stdout.strip()

    def follow(self, other, *options, namespace="prod"):
        login, password = other.login_for(self, namespace)
        # The user has to reach each node of a cluster first.
        wait_for(lambda: self.attempt("sites", "add", other.name, other.servers, *login, *options,
                                      typed=password).returncode == 0, f"{self.name} follows {other.name}")

    def report(self):
        return self.nodes[0].get("/nacre/admin/sites")

    def await_state(self, site, state, kind="sites"):
        def has_state():
            return next((x for x in self.report()[kind] if x["name"] == site and x["state"] == state), None)

        return eventually(has_state, RECOVERY_S, f"{site} is {state} at {self.name}")

    def problems(self):
        return set(self.nodes[0].problem_names())

    def metric(self, series, node=0):
        return self.nodes[node].metric(series)

    # --- clients ---

    def register(self, service, *ips, method="POST", namespace="prod", metadata=None):
        for ip in ips:
            answer = self.nodes[0].request(method, INSTANCE, serviceName=service, ip=ip, port=8080, namespaceId=namespace,
                                           metadata=json.dumps({**LASTING, **(metadata or {})}))
            check_equal(answer, (200, "ok"), f"{method} of {ip} in {service}")

    def hosts(self, service, node=0, namespace="prod"):
        return self.nodes[node].get(f"{INSTANCE}/list", serviceName=service, namespaceId=namespace)["hosts"]

    def ips(self, service, node=0, namespace="prod"):
        return sorted(x["ip"] for x in self.hosts(service, node, namespace))

    def lists(self, service):
        """Whether all nodes have instances of it. A node with incomplete data answers 503."""
        answers = [x.request("GET", f"{INSTANCE}/list", serviceName=service, namespaceId="prod") for x in self.nodes]
        check(all(status in (200, 503) for status, _ in answers), f"the lists of {service}: {answers}")
        return all(status == 200 and json.loads(text)["hosts"] for status, text in answers)

    def await_ips(self, service, *ips, namespace="prod"):
        for node in range(len(self.nodes)):
            eventually(lambda node=node: self.ips(service, node, namespace) == sorted(ips), RECOVERY_S,
                       f"{self.name} lists {ips} for {service}")

    def try_to_publish(self, data_id, content, namespace="prod", group="DEFAULT_GROUP", **more):
        return self.nodes[0].send_form("POST", CONFIGS, dataId=data_id, group=group, tenant=namespace, content=content,
                                       **more)

    def publish(self, data_id, content, **more):
        wait_for(lambda: self.try_to_publish(data_id, content, **more) == (200, "true"), f"{data_id} is published")

    def content(self, data_id, node=0, namespace="prod", group="DEFAULT_GROUP"):
        """None if there is no such configuration."""
        status, text = self.nodes[node].request("GET", CONFIGS, dataId=data_id, group=group, tenant=namespace)
        return text if status == 200 else None if status == 404 else (status, text)

    def await_content(self, data_id, content, **where):
        for node in range(len(self.nodes)):
            wait_for(lambda node=node: self.content(data_id, node, **where) == content, f"{data_id} at {self.name}")
