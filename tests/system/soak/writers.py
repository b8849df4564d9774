"""Publishers of configurations and persistent instances, and what the nodes must have of their writes.

A key is written at most once between two checks. So no lost write is hidden by a later one, and an attempt that the SDK
has given up on can't overwrite a later write when a frozen node continues."""

import collections
import contextlib
import http.client
import itertools
import json
import ssl
import threading
import time

from tests.harness.checks import TIMEOUT_S
from tests.harness.nodes import CONFIGS, INSTANCE
from tests.system.sites.publisher import NAMESPACE
from tests.system.soak.application import GROUP, Application

REMOVED_SHARE = 0.1
# Large enough that the Raft log is compacted every few minutes.
CONTENT_BYTES = 32_000


class Ledger:
    """The values that each key may have: the last acknowledged one, and later ones with an unknown outcome.
    None stands for a key that doesn't exist."""

    def __init__(self, keys):
        self.allowed = {key: {None} for key in keys}
        self.turns = collections.deque(keys)
        self.unchecked = set()
        self.acknowledged = self.unknown = 0

    def is_exhausted(self):
        return self.turns[0] in self.unchecked

    def write_next(self, application, rng):
        if self.is_exhausted():
            return
        key = self.turns[0]
        self.turns.rotate(-1)
        self.unchecked.add(key)
        value = None if rng.random() < REMOVED_SHARE else self.new_value(key, rng)
        if self.write(application, key, value):
            self.allowed[key] = {value}
            self.acknowledged += 1
        else:
            self.allowed[key].add(value)
            self.unknown += 1

    def problems(self, site, keys):
        """@returns a text for each of these keys that is wrong on a node, or differs between nodes"""
        on_nodes = [self.read(site, node, keys) for node in site.nodes]
        found = {}
        for key in keys:
            values = [x[key] for x in on_nodes]
            if len(set(values)) > 1 or values[0] not in self.allowed[key]:
                found[key] = f"{key}: the nodes have {shortened(values)}, allowed is {shortened(self.allowed[key])}"
        return found


def shortened(values):
    return [x[:16] if isinstance(x, str) else x for x in values]


class Configurations(Ledger):
    kind = "configurations"

    def __init__(self, kit):
        super().__init__([f"{kit.protocol}-{x}.yaml" for x in range(90)])
        self.listened = list(self.allowed)[::6]

    def new_value(self, key, rng):
        return rng.randbytes(8 if key in self.listened else CONTENT_BYTES // 2).hex()

    @staticmethod
    def write(application, key, value):
        if value is None:
            return application.attempt("remove", dataId=key)
        return application.attempt("publish", dataId=key, content=value)

    @staticmethod
    def read(site, node, keys):
        """Uses one connection, because a handshake for each key would be most of the test's work."""
        context, found = ssl.create_default_context(cafile=site.certificate), {}
        connection = http.client.HTTPSConnection(node.ip, node.port, timeout=TIMEOUT_S, context=context)
        with contextlib.closing(connection):
            for key in keys:
                target = f"{CONFIGS}?tenant={NAMESPACE}&group={GROUP}&dataId={key}"
                connection.request("GET", target, headers={"accessToken": node.token})
                answer = connection.getresponse()
                text = answer.read().decode()
                found[key] = {200: text, 404: None}.get(answer.status, (answer.status, text))
        return found


class PersistentInstances(Ledger):
    kind = "persistent instances"

    def __init__(self, kit):
        super().__init__([f"10.20.0.{x + 1}" for x in range(45)])
        self.service = f"database-{kit.protocol}"

    @staticmethod
    def new_value(_, rng):
        return rng.randbytes(8).hex()

    def write(self, application, key, value):
        instance = {"service": self.service, "ip": key, "port": 5432, "cluster": "DEFAULT", "persistent": True}
        if value is None:
            return application.attempt("deregister", **instance)
        return application.attempt("register", **instance, metadata={"version": value})

    def read(self, _, node, keys):
        query = {"serviceName": self.service, "namespaceId": NAMESPACE}
        status, text = node.request("GET", f"{INSTANCE}/list", **query)
        if status != 200:
            return dict.fromkeys(keys, (status, text))
        versions = {x["ip"]: x["metadata"].get("version") for x in json.loads(text)["hosts"]}
        return {key: versions.get(key) for key in keys}


class Writer:
    INTERVAL_S = 0.6

    def __init__(self, world, kit, rng):
        self.application, self.rng = Application(world, kit, "publisher"), rng
        self.configurations, self.instances = Configurations(kit), PersistentInstances(kit)
        self.ledgers = [self.configurations, self.instances]
        # Held during each write. A check holds it to see the nodes at rest.
        self.pause = threading.Lock()

    def write_for_ever(self):
        for ledger in itertools.cycle([self.configurations, *self.ledgers]):
            with self.pause:
                ledger.write_next(self.application, self.rng)
            time.sleep(self.INTERVAL_S)
