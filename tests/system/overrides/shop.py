"""A service with two instances. Operators change the second one."""

import contextlib
import json

from tests.harness.checks import SLOWNESS, Failed, check_equal, wait_for
from tests.harness.commands import Command
from tests.harness.nodes import INSTANCE, SHORT_WARM_UP, start_all
from tests.system.inspector.site import FIRST, SECOND, SERVICE, Site

OVERRIDES = "/nacre/admin/overrides"
ADDRESS = f"{SECOND}:8080"
# For the tests that wait until an override goes after its instance. None goes during the warm-up.
FREQUENT_CHECKS = (SHORT_WARM_UP, "nacos.naming.clean.expired-metadata.interval=200")
SHORT_EXPIRY = (*FREQUENT_CHECKS, "nacos.naming.clean.expired-metadata.expired-time=2000")
# An end that a test waits for. A few commands fit in before it.
SOON_S = 15 * SLOWNESS


class Shop(Site):
    def __init__(self, run, name):
        super().__init__(run, None, name)

    def open(self, *settings, nodes=1, binary=None, **instance):
        """@returns the first node"""
        self.nodes = self.run.cluster(nodes, self.name) if nodes > 1 else [self.run.node(self.name)]
        for node in self.nodes:
            node.binary = str(binary or self.run.nacre)
        start_all(self.nodes, settings=settings)
        self.await_members()
        self.provide(FIRST, SECOND, **instance)
        return self.nodes[0]

    def await_members(self):
        for node in self.nodes:
            wait_for(lambda: all("answer" in x for x in node.get("/nacre/admin/limits", node="all")["nodes"])
                     and not {"member-down", "member-silent", "no-leader"} & set(node.problem_names()),
                     f"{node.address} reaches all members")

    # --- changes ---

    def command(self, name, *options, node=None, ip=SECOND, status=0):
        """`offline`, `online` or `weight`"""
        return Command(node or self.nodes[0], name, SERVICE, f"{ip}:8080", *options).ends(status)

    def clear(self, *options, node=None):
        return Command(node or self.nodes[0], "overrides", "--clear", ADDRESS, *options).ends()

    def change(self, method="PUT", node=None, status=200, **fields):
        answer = (node or self.nodes[0]).request(method, OVERRIDES, service=SERVICE, instance=ADDRESS, **fields)
        check_equal(answer[0], status, f"status of {method} {fields}: {answer[1]}")
        return json.loads(answer[1])

    def nacos(self, method, path=INSTANCE, ip=SECOND, **fields):
        status, text = self.nodes[0].request(method, path, serviceName=SERVICE, ip=ip, port=8080, **fields)
        check_equal(status, 200, f"status of {method} {path}: {text}")

    def set_all_parts(self, **terms):
        """Each with its own reason, at the next node."""
        self.command("offline", "--reason", "new disk")
        self.change(node=self.nodes[1 % len(self.nodes)], weight=0.5, reason="slow", **terms)
        self.change(node=self.nodes[-1], metadata='{"lane":"blue"}', reason="canary", **terms)

    def stop(self, ip):
        self.nacos("DELETE", ip=ip)

    # --- what the nodes show ---

    def override(self, node=None, ip=SECOND):
        rows = current_overrides(node or self.nodes[0])
        return next((x for x in rows if x["instance"].startswith(f"{ip}:")), None)

    def parts(self, node=None, ip=SECOND):
        """By kind and reason."""
        override = self.override(node, ip)
        return {(x["part"], x["reason"]): x for x in override["parts"]} if override else {}

    def consumers_get(self, node=None):
        """By address."""
        hosts = (node or self.nodes[0]).get(f"{INSTANCE}/list", serviceName=SERVICE)["hosts"]
        return {x["ip"]: x for x in hosts}

    def await_second(self, weight, lane=None):
        """At all nodes. Without a weight, consumers must not get it."""

        def seen(node):
            hosts = self.consumers_get(node)
            x = hosts.get(SECOND)
            return FIRST in hosts, x and x["weight"], x and x["metadata"].get("lane")

        for node in self.nodes:
            with contextlib.suppress(Failed):
                wait_for(lambda: seen(node) == (True, weight, lane), "the list")
            check_equal(seen(node), (True, weight, lane), f"the first instance, weight and lane at {node.address}")

    def await_registered(self, ip=SECOND):
        for node in self.nodes:
            wait_for(lambda: node.request("GET", "/nacre/admin/why", instance=ip)[0] == 200
                     and node.get("/nacre/admin/why", instance=ip)["instances"], f"{node.address} has {ip}")


def current_overrides(node):
    """Their list has no linearizable read, so another one makes the node catch up."""
    node.get(f"{INSTANCE}/list", serviceName=SERVICE, consistency="linearizable")
    return node.get(OVERRIDES)["overrides"]


def without(parts, *keys):
    return {key: x for key, x in parts.items() if key not in keys}
