"""Clients that follow one configuration as SDKs do, each at a loopback address of its own."""

import contextlib
import hashlib
import http.client
import threading

from tests.harness.checks import Failed, check_equal, wait_for
from tests.harness.grpc_wire import SETUP, CallFailed, field
from tests.harness.nodes import CONFIGS
from tests.harness.sdk import PlainConnection, Sdk, envelope, message, on_loop
from tests.system.guards.requests import Request, answer_on, form
from tests.system.publishing.command import GROUP, NAMESPACE


class Listener:
    def __init__(self, node, data_id, address):
        self.node, self.data_id, self.address = node, data_id, address
        self.is_closed = threading.Event()
        self.contents = [self.query()]
        threading.Thread(target=self.follow, daemon=True).start()

    def follow(self):
        with contextlib.suppress(OSError, http.client.HTTPException, CallFailed, Failed):  # the case has ended
            while not self.is_closed.is_set():
                self.await_change(hashlib.md5(self.contents[-1].encode()).hexdigest())
                if (content := self.query()) != self.contents[-1]:
                    self.contents.append(content)

    def await_contents(self, *contents):
        """It has had exactly these, in this order."""
        wait_for(lambda: len(self.contents) >= len(contents), f"{self.address} gets {contents[-1]!r}")
        check_equal(self.contents, list(contents), f"the contents of {self.address}")

    def close(self):
        self.is_closed.set()


class Polling(Listener):
    def query(self):
        query = form(dataId=self.data_id, group=GROUP, tenant=NAMESPACE).decode()
        return Request("GET", f"{CONFIGS}?{query}").send(self.node.port, source=self.address)[1]

    def await_change(self, md5):
        line = f"{self.data_id}\2{GROUP}\2{md5}\2{NAMESPACE}\1"
        poll = Request("POST", f"{CONFIGS}/listener", form(**{"Listening-Configs": line}),
                       headers={"Long-Pulling-Timeout": 30_000})
        with poll.begin(self.node.port, source=self.address) as sock:
            answer_on(sock)


class Connected(Listener):
    """Like real SDKs, it names its address in the setup."""

    def __init__(self, node, data_id, address):
        self.config = {"dataId": data_id, "group": GROUP, "tenant": NAMESPACE}
        self.sdk = sdk = Sdk(node, set_up=False, kind=PlainConnection)
        self.is_notified = threading.Event()
        sdk.connection.on_request = lambda *_: self.is_notified.set()
        setup = envelope("ConnectionSetupRequest", SETUP, more_headers=field(8, address.encode()))
        on_loop(sdk.connection.send, sdk.connection.stream, message(setup))
        sdk.await_setup()
        super().__init__(node, data_id, address)

    def query(self):
        return self.sdk.call("ConfigQueryRequest", self.config)["content"]

    def await_change(self, md5):
        listen = {"listen": True, "configListenContexts": [{**self.config, "md5": md5}]}
        if not self.sdk.call("ConfigBatchListenRequest", listen).get("changedConfigs"):
            self.is_notified.wait()
        self.is_notified.clear()

    def close(self):
        super().close()
        self.sdk.close()
        self.is_notified.set()
