"""Requests to a Nacos server of any version, whoever has started it."""

import json

from tests.harness import web
from tests.harness.checks import check


class NacosApi:
    """`password` is that of the administrator `user`, or None without authentication."""

    def __init__(self, address, user, password):
        self.address = address
        self.port = int(address.rpartition(":")[2])
        self.url = f"http://{address}"
        self.user, self.password = user, password
        self.token = ""
        # All servers of its cluster.
        self.members = [self]

    @property
    def urls(self):
        """The cluster, as `nacre bridge add` takes it."""
        return ",".join(x.url for x in self.members)

    def request(self, method, path, headers=None, **parameters):
        """A request of the administrator. @returns status and text"""
        login = {"Authorization": f"Bearer {self.token}"} if self.token else {}
        return web.request(self.address, method, path, {**login, **(headers or {})}, **parameters)

    def get(self, path, **parameters):
        status, text = self.request("GET", path, **parameters)
        check(status == 200, f"GET {path} {parameters}: {status} {text}")
        return json.loads(text)

    def log_in(self, user, password):
        """@returns the token, or None if the login is refused"""
        for path in ("/nacos/v3/auth/user/login", "/nacos/v1/auth/users/login"):
            status, text = web.request(self.address, "POST", path, username=user, password=password)
            if status == 200:
                return json.loads(text).get("accessToken")
        return None
