"""An application with the Java SDK, which provides a service, queries it, and publishes configurations."""

import json
import threading
import time

from tests.clients.sdks.clients import Client
from tests.clients.sdks.scenarios import Instance
from tests.harness import web
from tests.harness.checks import Failed, check

GROUP = "PLATFORM"
PROVIDER = Instance("orders", GROUP, "192.0.2.1")
PAUSE_S = 1
PAGE_SIZE = 500


class Application(threading.Thread):
    def __init__(self, run, address, user):
        """@param user its name and password"""
        super().__init__(daemon=True)
        self.address, self.user = address, user
        self.client = Client(run.log("application"))
        self.client.start(run.options.kit, address, "public", run.new_folder("application"), user)
        self.calls, self.failures = 0, []
        # For each acknowledged write, when it began.
        self.written = {}

    def register(self):
        return self.client.ask("register", PROVIDER) == {"answer": "ok"}

    def call(self, is_good, do, x=None, **more):
        self.calls += 1
        line = self.client.ask(do, x, **more)
        if "answer" in line and is_good(line["answer"]):
            return True
        self.failures.append(f"{time.strftime('%T')} {do}: {str(line)[:200]}")
        return False

    def run(self):
        try:
            while True:
                time.sleep(PAUSE_S)
                self.call(lambda hosts: [x["ip"] for x in hosts] == [PROVIDER.ip], "list", PROVIDER, subscribed=False)
                name, began = f"write-{self.calls}", time.monotonic()
                if self.call(lambda x: x == "ok", "publish", dataId=name, group=GROUP, content=name):
                    self.written[name] = began
        except Failed as failure:
            self.failures.append(str(failure))

    def works(self):
        """Whether its next calls succeed."""
        failures, writes = len(self.failures), len(self.written)
        while len(self.written) < writes + 3 and len(self.failures) == failures:
            check(self.is_alive(), f"the application has ended: {self.failures[-1:]}")
            time.sleep(PAUSE_S)
        return len(self.failures) == failures

    def stored(self):
        """The names of its configurations that have the right content. None if the cluster doesn't answer."""
        names, page = set(), 1
        while True:
            try:
                status, text = web.request(self.address, "GET", "/nacos/v1/cs/configs", search="accurate", dataId="",
                                           group=GROUP, pageNo=page, pageSize=PAGE_SIZE, username=self.user[0],
                                           password=self.user[1])
            except OSError:
                return None
            if status != 200:
                return None
            items = json.loads(text)["pageItems"]
            names |= {x["dataId"] for x in items if x["content"] == x["dataId"]}
            if len(items) < PAGE_SIZE:
                return names
            page += 1
