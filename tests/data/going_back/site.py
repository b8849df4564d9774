"""The nodes whose data goes back, and how rows change it."""

import contextlib
import json
import urllib.parse

from tests.data.going_back.kinds import kinds_of
from tests.data.going_back.store_file import requests_in
from tests.harness import web
from tests.harness.checks import Failed, check, check_equal, wait_for
from tests.harness.nodes import BACKUP, SHORT_WARM_UP, start_all

STORE = "/nacre/admin/store"
FORM = {"Content-Type": "application/x-www-form-urlencoded"}
# By default, the history is deleted after 30 days.
KEEP_HISTORY = "nacos.config.retention.days=0"
OUTDATED = "0" * 12


def send(node, method, path, /, token=None, status=200, body=None, headers=None, **fields):
    """Without a token, it sends the local credential. Lists, dictionaries and truth values are sent as JSON.
    `status` is the expected one, a tuple of them, or None for any."""
    query = urllib.parse.urlencode({k: json.dumps(x) if isinstance(x, list | dict | bool) else x
                                    for k, x in fields.items()})
    headers = (web.bearer(token) if token else node.credential()) | (headers or {})
    if body is None and method in ("POST", "PUT"):
        query, body, headers = "", query, FORM | headers
    answer = node.send(method, f"{path}?{query}", headers, body)
    is_expected = status is None or answer.status in (status if isinstance(status, tuple) else (status,))
    check(is_expected, f"{method} {path} {fields!s:.300}: {answer.status} {answer.body[:500]}")
    return answer


class Site:
    """A standalone node or a cluster. Requests go to its first node."""

    def __init__(self, run, name, count):
        self.run, self.name = run, name
        self.nodes = run.cluster(count, name) if count > 1 else [run.node(name)]
        self.node = self.nodes[0]
        self.settings = [KEEP_HISTORY]
        # The last index before the present row.
        self.row_start = 0
        # Rows leave these for later ones: an OIDC provider, and the tokens of three users.
        self.provider = self.author = self.approver = self.account = None
        # Ends what the rows have started beside the nodes.
        self.helpers = contextlib.ExitStack()

    def start(self, program):
        for node in self.nodes:
            node.binary = str(program)
        start_all(self.nodes, same_data=True, settings=self.settings)

    def stop(self):
        for node in self.nodes:
            node.stop()

    @contextlib.contextmanager
    def peer(self, name):
        """Another nacre, which plays Nacos or another site."""
        node = self.run.node(f"{self.name}-{name}")
        node.start(settings=[SHORT_WARM_UP])
        node.await_warm_up()
        yield node
        node.stop()
        node.log.close()

    def send(self, method, path, /, **fields):
        return send(self.node, method, path, **fields)

    def ask(self, method, path, /, **fields):
        return json.loads(self.send(method, path, **fields).body)

    def get(self, path, /, **fields):
        return self.ask("GET", path, **fields)

    def send_if(self, version, method, path, /, **fields):
        """Sends a change with an outdated version, and then with this one. @returns the new version"""
        self.send(method, path, **fields, ifVersion=OUTDATED, status=409)
        return self.send(method, path, **fields, ifVersion=version).headers["Nacre-Version"]

    def last_index(self):
        return self.get(STORE)["lastIndex"]

    def logged(self):
        """The kinds that the stored log has got since the start of the row."""
        copy = self.node.folder / "copy.db"
        copy.write_bytes(self.send("GET", BACKUP).body)
        return {x for index, request in requests_in(copy).items() if index > self.row_start for x in kinds_of(request)}

    def await_logged(self, *kinds):
        """Returns when they are applied."""
        try:
            wait_for(lambda: not kinds or self.logged().issuperset(kinds), f"the log has {kinds}")
        except Failed:
            check_equal(sorted(set(kinds) - self.logged()), [], "kinds that are not in the log")
        self.catch_up(self.node)

    @staticmethod
    def catch_up(node):
        wait_for(lambda: send(node, "GET", "/nacos/v1/ns/instance/list", serviceName="any", consistency="linearizable",
                              status=None).status == 200, f"{node.address} has all changes")
