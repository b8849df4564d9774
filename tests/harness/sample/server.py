"""A client of the HTTP API on the main port of nacre or Nacos 3."""

import json
import urllib.parse

from tests.harness import web
from tests.harness.checks import check, wait_for

BUSY = 503
FORM = {"Content-Type": "application/x-www-form-urlencoded;charset=UTF-8"}


class Server:
    """`address` is `host:port`. Paths start below /nacos/."""

    def __init__(self, address, token=""):
        self.address, self.token = address, token

    def request(self, method, path, headers=None, **form):
        """@returns status and text"""
        headers = {**({"accessToken": self.token} if self.token else {}), **(headers or {})}
        fields = urllib.parse.urlencode(form)
        if method in ("POST", "PUT"):
            return web.send(self.address, method, f"/nacos/{path}", {**headers, **FORM}, fields).status_and_text()
        return web.send(self.address, method, f"/nacos/{path}?{fields}", headers).status_and_text()

    def read(self, path, **query):
        """The data of an answer of version 3, or None if the server returns an error."""
        status, text = self.request("GET", path, **query)
        answer = json.loads(text) if status == 200 else {}
        return answer["data"] if answer.get("code") == 0 else None

    def change(self, method, path, **form):
        """Repeats the request while a cluster has no leader."""
        what = f"{method} {path} {str(form)[:300]}"
        statuses = []

        def is_accepted():
            status, text = self.request(method, path, **form)
            statuses.append(status)
            if status == BUSY:
                return False
            # A change can take effect although its leader could not confirm it.
            was_done_before = BUSY in statuses and "already" in text
            # Nacos reports some errors with status 200: by a code, or by an empty answer.
            is_done = status == 200 and text and json.loads(text).get("code", 0) == 0
            check(is_done or was_done_before, f"{what}: {status} {text}")
            return True

        wait_for(is_accepted, f"{what} is accepted")

    def as_user(self, name, password):
        """The same server with a login. Waits until the server knows the user."""

        def token():
            status, text = Server(self.address).request("POST", "v3/auth/user/login", username=name, password=password)
            return status == 200 and json.loads(text)["accessToken"]

        return Server(self.address, wait_for(token, f"{name} can log in at {self.address}"))
