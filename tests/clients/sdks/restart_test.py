"""Kills all three nodes of a cluster and starts them again, while real SDKs and a DNS client use it.
No caller may get an empty list of a running provider, and no SDK may lose its copy of a configuration."""

import collections
import http.client
import json
import threading
import time

from tests.clients.sdks.clients import Client
from tests.clients.sdks.upgrade_test import GROUP, install, make_members, words
from tests.harness import dns_wire
from tests.harness.checks import Failed, check, check_equal, wait_for
from tests.harness.network import become_a_host
from tests.harness.program import main

CONFIG = {"dataId": "app", "group": GROUP}
CONTENT = "kept=through-every-restart"
SERVFAIL = 2
BACK_WITHIN_S = 120
# For each scenario: how long all nodes are down, and the seconds between the starts of the nodes.
# The long outage lets SDKs reach their longest pause between two attempts.
SCENARIOS = {"together": (70, [0, 0, 0]), "one-by-one": (8, [0, 20, 10]), "only-two": (8, [0, 0])}


def service_of(kit):
    return f"of-{kit.folder.name.replace('.', '-')}"


def place(service, ip="10.0.0.0"):
    return {"service": service, "group": GROUP, "ip": ip, "port": 8080, "cluster": "DEFAULT", "weight": 1.0,
            "healthy": True, "metadata": {}}


class Repeated(threading.Thread):
    def __init__(self):
        super().__init__(daemon=True)
        self.ended, self.wrong = threading.Event(), []

    def run(self):
        try:
            while not self.ended.wait(0.25):
                self.look()
        except Failed as failure:
            self.complain(failure)

    def complain(self, what):
        self.wrong.append(f"{time.strftime('%T')} {what}")


class Application(Repeated):
    """Provides one service, calls those of all SDKs, and listens to a configuration."""

    def __init__(self, run, kit, members, services):
        super().__init__()
        self.kit, self.services, self.empty = kit, services, collections.Counter()
        self.client = Client(run.log(kit.folder.name))
        self.client.start(kit, ",".join(x.address for x in members), "public", run.folder / kit.folder.name)

    def provide(self, number):
        check_equal(self.client.call("register", **place(service_of(self.kit), f"10.1.1.{number}")), "ok", "register")

    def subscribe(self, service):
        check_equal(self.client.call("subscribe", **place(service), poll_every_s=1), "ok", f"subscription to {service}")

    def follow(self):
        for service in self.services:
            self.subscribe(service)
        wait_for(lambda: all(self.instances(x) for x in self.services), f"{self.kit.name} has all lists")
        self.copies = []
        if self.kit.is_tested_with_configs:
            check_equal(self.client.call("get", **CONFIG), CONTENT, "the configuration")
            self.client.call("listen", **CONFIG)
            self.copies = [x for x in self.client.folder.rglob("*") if self.is_copy(x)]
        self.since = time.monotonic()

    @staticmethod
    def is_copy(path):
        return path.is_file() and path.read_bytes() == CONTENT.encode()

    def instances(self, service):
        """None if the call fails."""
        return self.client.ask("list", **place(service), subscribed=True).get("answer")

    def look(self):
        self.empty.update(x for x in self.services if self.instances(x) == [])
        # SDKs write their copies again, so one may be incomplete for a moment.
        for path in self.copies:
            wait_for(lambda: self.is_copy(path), f"{self.kit.name} has its copy {path.name}")

    def complaints(self):
        """Those since the last call."""
        empty, self.empty = self.empty, collections.Counter()
        events, self.since = self.client.heard("changed", self.since), time.monotonic()
        wrong, self.wrong = self.wrong, []
        wrong += [f"its listener got {x}" for x in events if x.get("content", CONTENT) != CONTENT]
        if self.kit.empty_lists_after_restart is not None:
            wrong += [f"its listener got {x}" for x in events if x.get("hosts") == []]
            wrong += [f"{count} empty lists of {service}" for service, count in empty.items()
                      if count > self.kit.empty_lists_after_restart]
        return [f"{self.kit.name}: {x}" for x in wrong]


class PlainCaller(Repeated):
    """Asks each node over HTTP and DNS, and notes when each provider is back."""

    def __init__(self, members, services):
        super().__init__()
        self.members, self.services = members, services
        self.begin()

    def begin(self):
        self.serving_since, self.back_at = None, {}

    def look(self):
        for node in self.members:
            try:
                self.look_at(node)
            except (OSError, http.client.HTTPException):
                pass  # it is down

    def look_at(self, node):
        if not node.runs() or node.request("GET", "/nacos/v1/ns/operator/switches")[0] != 200:
            return
        self.serving_since = self.serving_since or time.monotonic()
        for service in self.services:
            status, text = node.request("GET", "/nacos/v1/ns/instance/list", serviceName=service)
            if status == 200 and json.loads(text)["hosts"]:
                self.back_at.setdefault(service, time.monotonic())
            elif status != 503:
                self.complain(f"HTTP, {node.address}: {status} {text}")
            answer = dns_wire.ask((node.ip, node.port + 1), f"{service}.nacos")
            if not answer.records and answer.code != SERVFAIL:
                self.complain(f"DNS, {node.address}: code {answer.code} without addresses for {service}")


def launch(node, *settings):
    node.launch(same_data=True, settings=[*settings, "nacos.naming.dns.enabled=true", f"nacos.naming.dns.port={node.port + 1}",
                                          f"nacos.naming.dns.bind-address={node.ip}"])


def restart(name, members, applications, caller):
    """@returns complaints"""
    down_s, pauses = SCENARIOS[name]
    for node in members:
        if node.runs():
            node.kill()
    time.sleep(down_s)
    caller.begin()
    for node, pause_s in zip(members, pauses):
        time.sleep(pause_s)
        launch(node)
    deadline = time.monotonic() + BACK_WITHIN_S
    while missing := set(caller.services) - set(caller.back_at):
        check(time.monotonic() < deadline, f"{name}: these providers have not returned: {missing}")
        time.sleep(0.5)
    times = ", ".join(f"{x.kit.name} {caller.back_at[service_of(x.kit)] - caller.serving_since:.0f}"
                      for x in applications)
    print(f"{name}: seconds from the first answer of a node to the return of each provider: {times}", flush=True)
    print(f"{name}: empty lists: { {x.kit.name: x.empty.total() for x in applications if x.empty} }", flush=True)
    wrong, caller.wrong = caller.wrong, []
    return [f"{name}: {text}" for text in wrong[:10] + [y for x in applications for y in x.complaints()]]


def check_queries_of_dubbo(application):
    """It doesn't start if one of them fails."""
    for name in ["Dubbo-Nacos-Test"] + ["providers:com.example.Absent::"] * (application.kit.protocol == "grpc"):
        check_equal(application.client.call("list", **place(name), subscribed=False), [], f"the query for {name}")


def check_subscriptions_to_absent_service(node, applications):
    for x in applications:
        x.subscribe("absent")
        check_equal(x.instances("absent"), [], f"what {x.kit.name} gets for an absent service")
        if x.kit.language == "java":
            check_queries_of_dubbo(x)
    check_equal(node.request("GET", "/nacos/v1/ns/instance/list", serviceName="absent")[0], 503, "the warm-up lasts")


def test(run):
    become_a_host()
    members = make_members(run, run.nacre)
    services = [service_of(x) for x in run.options.kits]
    for node in members:
        launch(node, "nacre.push.warm-up-ms=600000")  # however long the SDKs take to start
    for node in members:
        node.await_ready()
    applications = [Application(run, x, members, services) for x in run.options.kits]
    check_subscriptions_to_absent_service(members[0], applications)
    members[0].request("POST", "/nacos/v1/cs/configs", **CONFIG, content=CONTENT)
    for number, x in enumerate(applications, 1):
        x.provide(number)
    for x in applications:
        x.follow()
    caller = PlainCaller(members, services)
    for x in (*applications, caller):
        x.start()
    wrong = [text for name in run.options.scenarios for text in restart(name, members, applications, caller)]
    check(not wrong, "\n  ".join([f"{len(wrong)} complaints", *(x[:500] for x in wrong[:60])]))


def add_options(parser):
    parser.add_argument("--only", type=words, metavar="LANGUAGE,...", help="the SDKs of these languages")
    parser.add_argument("--scenarios", type=words, default=",".join(SCENARIOS), help=", ".join(SCENARIOS))


if __name__ == "__main__":
    main(test, __doc__, add_options, install, own_network=False)
