"""Three nodes with logins, and users who send requests to one of them."""

import itertools
import json
import typing
import urllib.parse

from tests.harness import web
from tests.harness.checks import check_equal, wait_for
from tests.harness.nodes import AUTH_ON, start_all
from tests.harness.users import add_user, create_admin

FORM = {"Content-Type": "application/x-www-form-urlencoded"}
CONFLICT_CODE = 20005


class Reply(typing.NamedTuple):
    status: int
    text: str
    version: str | None

    @property
    def json(self):
        return json.loads(self.text)

    def accepted(self, what="the change"):
        check_equal(self.status, 200, f"{what}: {self.text[:300]}")
        return self

    def check_is_conflict(self):
        check_equal(self.status, 409, f"the status of {self.text[:300]}")
        check_equal((set(self.json), self.json.get("code")), ({"error", "code"}, CONFLICT_CODE), self.text)


class User(typing.NamedTuple):
    node: object
    token: str

    def attempt(self, method, path, /, body=None, headers=None, **fields):
        """Paths outside of `/nacre` are below the context path. Lists and dictionaries are sent as JSON."""
        path = path if path.startswith("/nacre") else f"/nacos{path}"
        query = urllib.parse.urlencode({k: json.dumps(x) if isinstance(x, list | dict | bool) else x
                                        for k, x in fields.items() if x is not None})
        if body is None and method in ("POST", "PUT"):
            query, body, headers = "", query, FORM | (headers or {})
        answer = web.send(self.node.address, method, f"{path}?{query}", web.bearer(self.token) | (headers or {}), body)
        return Reply(answer.status, answer.body.decode(errors="replace"),
                     answer.headers["Nacre-Version"] or answer.headers["casMd5"])

    def send(self, method, path, /, **fields):
        return self.attempt(method, path, **fields).accepted(f"{method} {path}")

    def get(self, path, /, **fields):
        return self.send("GET", path, **fields).json

    def find(self, path, /, **fields):
        """@returns the data in Nacos' envelope, or None if there is no such record"""
        reply = self.attempt("GET", path, **fields)
        is_missing = reply.status == 404 or (reply.status == 400 and "not exist" in reply.text)
        return None if is_missing else reply.accepted(f"GET {path}").json["data"]

    def catch_up(self):
        """Returns itself once its node has all acknowledged changes."""
        self.get("/v1/ns/instance/list", serviceName="any", consistency="linearizable")
        return self


class Site:
    """`me`, `colleague` and `observer` are the administrator at the three nodes. `author` may write everything."""

    def __init__(self, run, previous=None):
        """The colleague's node runs `previous`, if that is given."""
        self.nodes = run.cluster()
        self.previous = previous
        self.numbers = itertools.count(1)
        self.records = []
        if previous:
            self.nodes[1].binary = str(previous)
        start_all(self.nodes, settings=[AUTH_ON])
        admin = create_admin(self.nodes[0])
        self.me, self.colleague, self.observer = self.users = [User(x, admin) for x in self.nodes]
        self.author = self.add_user("ann", ("*:*:*", "rw"))
        self.await_members()

    def add_user(self, name, *permissions):
        return User(self.me.node, add_user(self.me.node, self.me.token, name, *permissions))

    def await_members(self):
        """A node only uses what all members have reported to know."""
        for user in self.users:
            wait_for(lambda: user.attempt("GET", "/nacre/admin/status").status == 200
                     and user.get("/nacre/admin/status")["healthy"], f"{user.node.address} is healthy")

    def replace(self, nodes, binary):
        for node in nodes:
            node.stop()
            node.binary = str(binary)
            node.start(same_data=True, settings=[AUTH_ON])
            self.await_members()
