"""nacre and Nacos with a proxy between them, and what the tests of a bridge do with both."""

import base64
import secrets
import time

from tests.harness.checks import Failed, check, eventually, wait_for
from tests.harness.nodes import AUTH_ON
from tests.harness.proxy import Proxy

SETTLED_S = 30
HEALED_S = 150
UNHEALTHY = 10
READY = "applications can move in either direction"
# Heartbeats are not the subject, so instances stay without them.
TERMS = '{"preserved.heart.beat.timeout":"3600000","preserved.ip.delete.timeout":"7200000"}'


def shown(server, service="shop"):
    hosts = server.get("/nacos/v1/ns/instance/list", serviceName=service)["hosts"]
    return sorted(host["ip"] for host in hosts if host["healthy"])


class Site:
    """Three nodes of nacre, and Nacos. Without `nacos_port`, another nacre with authentication plays Nacos."""

    def __init__(self, run, nacos_port=None):
        self.nodes = run.cluster()
        self.has_login = not nacos_port
        self.nacos = run.node("nacos")
        self.nacos.port = nacos_port or self.nacos.port
        self.link = Proxy(self.nacos.port, grpc=True)
        self.last = 0

    def start(self, is_open=False):
        """With `is_open`, the nodes need no login, and accept that the bridge opens Nacos."""
        is_closed = self.has_login and not is_open
        key = {"NACOS_AUTH_TOKEN": base64.b64encode(secrets.token_bytes(32)).decode()}
        for node in self.nodes:
            access = {**key, "NACOS_AUTH_ENABLE": "true"} if is_closed else {"NACRE_AUTH_ALLOW_OPEN_BRIDGES": "true"}
            node.environment = {**node.environment, **access}
            node.launch()
        if self.has_login:
            self.nacos.environment = key
            self.nacos.start(settings=[AUTH_ON])
            check(self.nacos.set_password("nacos", "first")[0] == 0, "the administrator of Nacos")
            self.nacos.token = self.nacos.log_in("nacos", "first")
        for node in self.nodes:
            node.await_ready()
        if is_closed:
            wait_for(lambda: self.nodes[0].set_password("nacos", "third")[0] == 0, "the administrator of nacre")
            for node in self.nodes:
                node.token = node.await_login("nacos", "third")

    # --- the operator ---

    def command(self, *words, node=0, text=""):
        """@returns exit status and output"""
        return self.nodes[node].attempt(*words, "--server", f"http://{self.nodes[node].address}", typed=text)

    def add_bridge(self):
        words = ["bridge", "add", self.link.url]
        if self.has_login:
            for path, form in (
                ("users", {"username": "bridge", "password": "second"}),
                ("roles", {"role": "bridge", "username": "bridge"}),
                ("permissions", {"role": "bridge", "resource": "*:*:*", "action": "rw"}),
                ("permissions", {"role": "bridge", "resource": "*", "action": "r"}),
            ):
                self.change_access("POST", path, **form)
            words += ["--user", "bridge"]
        status, output = self.command(*words, text="second\n")
        check(status == 0, output)

    def change_access(self, method, path, **form):
        status, text = self.nacos.request(method, f"/nacos/v1/auth/{path}", **form)
        check(status == 200, f"{method} {path}: {text}")

    def await_status(self, text, within_s=HEALED_S, node=0):
        """Until the output of `nacre bridge status` contains this. @returns the output"""
        deadline = time.monotonic() + within_s
        while text not in (output := self.command("bridge", "status", node=node)[1]):
            check(time.monotonic() < deadline, f"not within {within_s} s: '{text}' in the status\n{output}")
            time.sleep(0.5)  # each look starts a process
        print("  " + output.strip().replace("\n", "\n  "))
        return output

    # --- applications ---

    def register(self, server, ip=None):
        self.last += 1
        ip = ip or f"10.{1 if server is self.nacos else 2}.0.{self.last}"
        self.write(server, "POST", ip, metadata=TERMS)
        return ip

    def deregister(self, server, ip):
        self.write(server, "DELETE", ip)

    def write(self, server, method, ip, **more):
        answer = server.request(method, "/nacos/v1/ns/instance", serviceName="shop", ip=ip, port=80, **more)
        check(answer == (200, "ok"), f"{method} of {ip}: {answer}")

    def await_all(self, wanted, within_s, what):
        servers = [self.nacos, *(x for x in self.nodes if x.process.poll() is None)]
        began = time.monotonic()
        try:
            eventually(lambda: all(shown(x) == sorted(wanted) for x in servers), within_s, what)
        except Failed as failed:
            raise Failed(f"{failed}\nwanted {sorted(wanted)}\n{[shown(x) for x in servers]}") from None
        print(f"  {what}: after {time.monotonic() - began:.1f} s")
