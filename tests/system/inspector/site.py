"""The nodes and clients of one case."""

import json
import socket

from tests.harness.checks import wait_for
from tests.harness.sdk import NamingSdk

SERVICE = "orders"
FIRST, SECOND = "127.0.7.1", "127.0.7.2"
ACTORS = "/nacre/admin/actors"
PASSWORD = "a-password"
# Nobody sends heartbeats here.
LONG_LIFE = json.dumps({"preserved.heart.beat.timeout": "900000", "preserved.ip.delete.timeout": "900000"})


def trace_path(service=SERVICE):
    return f"/nacre/admin/services/{service}/trace"


def trace(node, service=SERVICE):
    return node.get(trace_path(service), joined="true")


def currency(node, service=SERVICE):
    """The application of each subscriber in the cluster, and whether it has the current list."""
    return sorted((x["app"], x["current"]) for x in trace(node, service)["subscribers"])


def ips_of(instance_list):
    return sorted(x["ip"] for x in instance_list["hosts"])


def listed(node, service=SERVICE):
    return ips_of(node.get("/nacos/v1/ns/instance/list", serviceName=service))


def register(node, ip, service=SERVICE, **more):
    node.register(service, ip, metadata=LONG_LIFE, **more)


def log_in(node, user):
    node.token = node.await_login(user, PASSWORD)


def crash(node, kind, key, restarts):
    """Kills the actor until it has failed so often, and waits for its next start. @returns its row"""

    def restarting():
        for x in node.get(ACTORS, kind=kind, key=key)["actors"]:
            if x["state"] == "running":
                node.request("POST", f"/nacre/test/actors/{x['id']}/kill")
            elif x["state"] == "restarting" and x["restarts"] >= restarts:
                return x
        return None

    return wait_for(restarting, f"{kind} is listed as restarting")


class UdpSubscriber:
    """A 1.x client that acknowledges no push, as behind a firewall."""

    def __init__(self, app):
        self.app = app
        self.socket = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        self.socket.bind(("127.0.0.1", 0))

    def poll(self, node):
        return ips_of(node.get("/nacos/v1/ns/instance/list", headers={"User-Agent": "Nacos-Java-Client:v1.4.8"},
                               serviceName=SERVICE, app=self.app, clientIP="127.0.0.1",
                               udpPort=self.socket.getsockname()[1]))

    def close(self):
        self.socket.close()


class Site:
    def __init__(self, run, disks, name):
        self.run, self.disks, self.name = run, disks, name
        self.nodes, self.clients = [], []

    def node(self):
        """A standalone one that isn't started yet."""
        self.nodes = [self.run.node(self.name)]
        return self.nodes[0]

    def cluster(self, *settings, last_binary=None, has_logins=False):
        """Three nodes that are ready and connected."""
        self.nodes = self.run.cluster(name=self.name)
        self.nodes[-1].binary = str(last_binary or self.run.nacre)
        for x in self.nodes:
            if has_logins:
                x.environment |= {"NACOS_AUTH_ENABLE": "true", "NACRE_AUTH_ADMIN_PASSWORD": PASSWORD}
            x.launch(settings=settings)
        for x in self.nodes:
            x.await_ready()
            if has_logins:
                log_in(x, "nacos")
        for x in self.nodes:
            wait_for(lambda: all("answer" in part for part in x.get("/nacre/admin/limits", node="all")["nodes"]),
                     "the nodes are connected")
        return self.nodes

    def provide(self, *ips, service=SERVICE, **more):
        """Registers over HTTP, and waits for all nodes."""
        for ip in ips:
            register(self.nodes[0], ip, service, **more)
        wait_for(lambda: all(set(ips) <= set(listed(x, service)) for x in self.nodes), "all nodes list the instances")

    def sdk(self, node, **options):
        self.clients.append(NamingSdk(node, **options))
        return self.clients[-1]

    def subscriber(self, node, app, acknowledges=True, service=SERVICE, **more):
        sdk = self.sdk(node, app=app, acknowledges=acknowledges)
        sdk.subscribe(service, **more)
        wait_for(lambda: sdk.pushed() is not None, f"{app} gets its first push")
        return sdk

    def udp_subscriber(self, app):
        self.clients.append(UdpSubscriber(app))
        return self.clients[-1]

    def close(self):
        for x in self.clients:
            x.close()
        for x in self.nodes:
            if x.runs():
                x.kill()
