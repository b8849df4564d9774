"""Nodes of nacre that contain the sample."""

import secrets

from tests.harness.nodes import start_all
from tests.harness.sample import comparison, loader, mall
from tests.harness.sample.server import Server

ADMIN = "nacos"


class Site:
    """With `has_logins`, `servers` and the requests of the nodes have the administrator's token."""

    def __init__(self, nodes, has_logins, settings=()):
        self.nodes, self.has_logins = nodes, has_logins
        self.settings = [*settings, *(["nacos.core.auth.enabled=true"] if has_logins else [])]
        self.sample = mall.generate()
        self.servers = [Server(x.address) for x in nodes]
        self.passwords = {}

    def start(self):
        """Loads the sample into the first node, and waits until all nodes return it."""
        start_all(self.nodes, settings=self.settings)
        if self.has_logins:
            self.add_admin()
            self.passwords |= loader.load_users(self.servers[0], self.sample)
        loader.load(self.servers[0], self.sample)
        self.await_sample(self.sample)

    def await_sample(self, sample):
        for server in self.servers:
            comparison.await_sample(server, sample)
            if self.has_logins:
                comparison.await_users(server, sample)

    def as_user(self, name, node=0):
        return self.servers[node].as_user(name, self.passwords[name])

    def add_admin(self):
        code = self.nodes[0].read_secret("first-admin-code")
        self.passwords[ADMIN] = secrets.token_hex(8)
        self.servers[0].change("POST", "v3/auth/user/admin", code=code, password=self.passwords[ADMIN])
        self.servers = [self.as_user(ADMIN, x) for x in range(len(self.nodes))]
        for node, server in zip(self.nodes, self.servers):
            node.token = server.token
