"""The servers, users and applications of the site that moves."""

import concurrent.futures
import itertools
import secrets

from tests.harness.checks import TIMEOUT_S, Failed, eventually, wait_for
from tests.harness.nodes import AUTH_ON, INSTANCE, start_all
from tests.harness.peers import nacos
from tests.harness.proxy import Proxy
from tests.system.migration import old_data
from tests.system.migration.admin import Admin, version_of
from tests.system.migration.commands import Operator
from tests.system.peers.steps import content_of, ports_of, publish, register

TOKEN_KEY = "nacos.core.auth.plugin.nacos.token.secret.key"
BRIDGE_PERMISSIONS = (("*:*:*", "rw"), ("*", "r"))
# The bridge keeps copies for a while after each new connection, and Nacos checks health slowly.
SETTLED_S = 300


def start_like(nodes, old, token_key=None):
    """Starts nacre with the administrator of the Nacos server `old`, and by default with its key for tokens."""
    start_all(nodes, settings=[AUTH_ON, f"{TOKEN_KEY}={token_key or old.properties[TOKEN_KEY]}"])
    wait_for(lambda: nodes[0].set_password(old.user, old.password)[0] == 0, "nacre has an administrator")
    for node in nodes:
        node.token = nodes[0].log_in(old.user, old.password)


def await_permission(server, user):
    """Nacos needs some seconds until it knows a new user and its permissions."""
    login = {"accessToken": wait_for(lambda: server.log_in(*user), f"a login of {user[0]}")}
    wait_for(lambda: server.request("GET", f"{INSTANCE}/list", {"Authorization": ""}, serviceName="db",
                                    **login)[0] == 200, f"the permission of {user[0]}")


class Site:
    """Both sides, with a proxy in front of each Nacos server for the bridge."""

    def __init__(self, run):
        self.run = run
        self.old = nacos.start_cluster(run, run.options.members, auth=True)
        self.proxies = [Proxy(x.port, grpc=True) for x in self.old]
        self.version = version_of(self.old[0])
        self.lists_clients = self.version >= (2,)
        self.admin = Admin(self.old[0], self.version)
        self.new = self.start_nacre()
        self.operator = Operator(run, self.new[0], self.old[0].user, self.old[0].password)
        self.bridge_user, self.app_user = ("nacre-bridge", secrets.token_hex(16)), ("shop", secrets.token_hex(16))
        self.pairs = []
        self.draining_pair = None
        self.database_ports = []
        self.probes = itertools.count(1)

    def start_nacre(self):
        nodes = self.run.cluster()
        for node in nodes:
            node.unprobed = ""  # there is no other host in this network
        start_like(nodes, self.old[0])
        return nodes

    def link(self, url=None):
        """The arguments of `check` and `add`, by default with all servers."""
        return [url or ",".join(x.url for x in self.proxies), "--user", self.bridge_user[0]]

    def add_bridge(self):
        self.operator.type("bridge", "add", *self.link(), typed=self.bridge_user[1])

    def kill_nacos(self, wanted_status="no connection to Nacos"):
        for server in self.old:
            server.kill()
        self.operator.await_output("status", wanted_status)

    def launch_nacos(self):
        start_all(self.old)

    def start_nacos_again(self):
        self.launch_nacos()
        for server in self.old:
            server.await_login()
        self.admin.send("GET", f"{INSTANCE}/list", serviceName="db")  # Nacos loads its permissions later
        if self.version < (2,) and not self.old[0].get(f"{INSTANCE}/list", serviceName="db")["hosts"]:
            # A single server of 1.4 can lose its persistent instances.
            self.database_ports = old_data.add_database(self.admin)
        # As the guide says: a server that starts from a Raft snapshot can show this instance as online.
        port = self.database_ports[-1]
        if self.version >= (2,) and any(old_data.is_database_online(Admin(x, self.version), port) for x in self.old):
            print("Nacos shows the offline instance as online", flush=True)
            old_data.take_database_offline(self.admin, port)
        self.operator.await_output("status", "applications can move in either direction")

    def await_the_end(self):
        verdict = "Nacos can be stopped" if self.lists_clients else "applications can move in either direction"
        self.operator.await_output("status", verdict)

    def for_each_pair(self, action, pairs=None):
        with concurrent.futures.ThreadPoolExecutor() as pool:
            list(pool.map(action, pairs or self.pairs))

    def await_content(self, server, data_id, content):
        try:
            eventually(lambda: content_of(server, data_id) == content, SETTLED_S, f"{server.address} has {data_id}")
        except Failed:  # this shows whether the bridge or Nacos has lost it
            print({x.address: content_of(x, data_id) for x in (*self.old, *self.new)})
            print(*(self.operator.attempt("bridge", x)[1] for x in ("status", "diff")))
            raise

    def await_copies_in_both_directions(self):
        """A new service and a changed configuration on each side reach the other one."""
        number = next(self.probes)
        sides = ((self.old[0], self.new[-1], "app-1.yaml"), (self.new[0], self.old[-1], "app-2.yaml"))
        for source, target, data_id in sides:
            service, port = f"probe-{number}-{source.port}", 9000 + number
            register(source, service, port)
            publish(source, data_id, f"probe: {number}")
            eventually(lambda: ports_of(target, service) == [port], TIMEOUT_S, f"{target.address} has {service}")
            self.await_content(target, data_id, f"probe: {number}")
            source.request("DELETE", INSTANCE, serviceName=service, ip="127.0.0.1", port=port)
