"""Applications that keep running while an operator repairs the nodes."""

import contextlib
import http.client
import itertools
import threading
import time

from tests.clients.sdks.clients import Client
from tests.harness.checks import TIMEOUT_S, Failed, check, check_equal
from tests.system.durability.site import GROUP, await_answer

APP = {"dataId": "app", "group": GROUP}
PAUSE_S = 0.3


class Applications:
    """A real SDK knows all addresses, and reads and listens to `app`, which must exist.
    It uses one node at a time, so plain HTTP clients also read at each node, and write there."""

    def __init__(self, site, nodes):
        self.site, self.nodes = site, nodes
        self.denials = []  # who got "does not exist"
        self.acknowledged = {}  # when each write was answered, by its data ID, which is also its content
        self.writes = threading.Event()
        self.ends = threading.Event()
        self.threads = []
        self.sdk = Client(site.run.log(f"{site.name}-sdk"))

    def __enter__(self):
        addresses = ",".join(x.address for x in self.nodes)
        try:
            self.sdk.start(self.site.run.options.kit, addresses, "", self.site.folder / "sdk")
            await_answer(lambda: self.sdk.ask("get", **APP), lambda x: x.get("answer"), "the SDK has the content")
            self.sdk.do("listen", None, **APP)
        except Failed:
            self.sdk.kill()
            raise
        self.repeat(self.read_with_sdk)
        for node in self.nodes:
            self.repeat(self.read, node)
            self.repeat(self.write, node, itertools.count())
        return self

    def __exit__(self, failure, *_):
        self.ends.set()
        self.threads[0].join()  # it uses the SDK
        self.sdk.kill()
        if not failure:
            self.sdk.log.close()

    def repeat(self, action, *arguments):
        def loop():
            while not self.ends.wait(PAUSE_S):
                with contextlib.suppress(OSError, http.client.HTTPException):  # the node is stopped
                    action(*arguments)

        self.threads.append(threading.Thread(target=loop, daemon=True))
        self.threads[-1].start()

    def read_with_sdk(self):
        if self.sdk.ask("get", **APP) == {"answer": None}:
            self.denials.append("the SDK's query")

    def read(self, node):
        if node.read("app")[0] == 404:
            self.denials.append(f"a query at {node.name}")

    def write(self, node, numbers):
        name = f"write-{next(numbers)}-at-{node.name}"
        if self.writes.is_set() and node.try_to_publish(name, name) == (200, "true"):
            self.acknowledged[name] = time.monotonic()

    def denied_callers(self):
        removals = ["the SDK's listener" for x in self.sdk.heard("changed") if x.get("content") is None]
        return {*self.denials, *removals}

    def check_no_denial(self):
        check_equal(self.denied_callers(), set(), 'callers that got "does not exist"')

    def finish(self, node):
        """The SDK must still follow changes. No write is in progress afterwards."""
        check(all(x.is_alive() for x in self.threads), "a caller has failed")
        began = time.monotonic()
        node.publish("app", "last")
        self.sdk.hears("changed", lambda x: x.get("content") == "last", began, TIMEOUT_S, "the last change")
        self.ends.set()
        for thread in self.threads:
            thread.join()
        check_equal(self.sdk.call("get", **APP), "last", "the SDK's last query")
