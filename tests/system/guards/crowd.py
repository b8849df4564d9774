"""Clients that make scans expensive, a client that waits for notifications, and callers that leave."""

import itertools
import socket
import statistics
import struct

from tests.harness.checks import SLOWNESS, Failed, check_equal, wait_for
from tests.harness.grpc_wire import registration, subscription
from tests.harness.nodes import CONFIGS
from tests.harness.sdk import PATIENCE_S, PlainConnection, envelope, message, on_loop, outcome_of
from tests.system.guards.budgets import waiting_polls
from tests.system.guards.requests import Request, answer_on, form, has_answer, long_poll
from tests.system.guards.stopwatch import Stopwatch

LISTENERS, LISTENED_EACH = 1000, 20
LISTENERS_IP, WATCHER_IP = "127.0.0.1", "127.0.0.3"
DELAY_MAX_S = 1 * SLOWNESS
BIND_ADDRESS_NO_PORT = 24
# Otherwise, the time of a push depends on when the previous one was sent.
PROMPT_PUSHES = "nacos.naming.push.pushTaskDelay=1"


class Late(Failed):
    """A notification has not arrived in time."""


def call_all(sdk, kind, bodies):
    """Many at a time."""
    messages = (message(envelope(kind, x, sdk.login)) for x in bodies)
    while batch := list(itertools.islice(messages, 500)):
        calls = on_loop(lambda: [sdk.connection.open_call(x) for x in batch])
        check_equal({outcome_of(x) for x in calls}, {("error", 0)}, kind)


def add_listeners(site, node, shared, group="G", namespace=""):
    """All wait for missing configurations: for `shared`, and for some of their own."""
    for number in range(LISTENERS):
        names = [shared, *(f"application-{number}-profile-{x}.yml" for x in range(1, LISTENED_EACH))]
        site.closing(long_poll(names, group, namespace).begin(node.port, node.token, LISTENERS_IP))
    wait_for(lambda: waiting_polls(node) >= LISTENERS, "all polls wait")


def sent(port, data, source):
    """@returns a new connection on which a short request was sent"""
    sock = socket.socket()
    sock.setsockopt(socket.IPPROTO_IP, BIND_ADDRESS_NO_PORT, 1)  # the search of `bind` is slow after a flood
    sock.settimeout(PATIENCE_S)
    sock.bind((source, 0))
    sock.connect(("127.0.0.1", port))
    sock.sendall(data)
    return sock


def reset(sock):
    sock.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
    sock.close()


class Watcher:
    """Changes a configuration and a service, and waits for the notifications. Create it while the node is idle."""

    def __init__(self, site, node):
        self.node, self.changes = node, 0
        self.sdk = site.sdk(node, node.token, source=WATCHER_IP, kind=PlainConnection)
        self.sdk.listen("watched")
        self.sdk.call("SubscribeServiceRequest", subscription("watched"))
        self.control_s = statistics.median(self.notification_s(PATIENCE_S) for _ in range(3))

    def has_list(self):
        return any(host["port"] == self.changes
                   for _, x in self.sdk.received() for host in x.get("serviceInfo", {}).get("hosts", []))

    def has_config(self):
        return any(kind == "ConfigChangeNotifyRequest" for kind, _ in self.sdk.received())

    def notification_s(self, patience_s):
        """The publish has a new connection, so the node accepts it after those of a flood."""
        self.changes += 1
        self.sdk.connection.requests.clear()
        watch = Stopwatch(self.node)

        def expect(what, probe):
            if not watch.within(patience_s, probe):
                raise Late(f"no {what} within {patience_s:.1f} s")

        publish = Request("POST", CONFIGS, form(dataId="watched", group="G", content=self.changes))
        instance = registration("watched", WATCHER_IP, self.changes)
        with publish.begin(self.node.port, self.node.token, WATCHER_IP) as sock:
            self.sdk.begin(message(envelope("InstanceRequest", instance, self.sdk.login)))
            expect("push of a service", self.has_list)
            expect("publish", lambda: has_answer(sock))
            check_equal(answer_on(sock), (200, "true"), "the publish of another client")
        expect("notification", self.has_config)
        return watch.seconds()

    def check_delay(self):
        """@returns the seconds beyond the control"""
        return max(0, self.notification_s(self.control_s + DELAY_MAX_S) - self.control_s)
