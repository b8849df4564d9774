"""Kills all three nodes of a cluster and starts them again, while real SDKs and a DNS client use it.
SDKs and DNS must keep the lists of running providers, and SDKs their copies of a configuration.
Callers that start before their providers must find them."""

import collections
import concurrent.futures
import http.client
import json
import threading
import time

from tests.clients.sdks import kits
from tests.clients.sdks.clients import Client
from tests.clients.sdks.scenarios import PATIENT, Instance, seen
from tests.clients.sdks.used_cluster import GROUP, install, make_members, words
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
# The test itself provides these services. The first one returns when SDKs have subscribed to it again.
SLOW = Instance("slow", GROUP, "10.1.2.1", metadata=PATIENT)
SLOW_RETURNS_AFTER_S = 50
# This one returns when the UDP subscription of a caller that only asks once has expired.
LATE = Instance("late", GROUP, "10.1.2.2", metadata=PATIENT)
LATE_RETURNS_AFTER_S = 35
DUBBO = Instance("providers:com.example.Late::", GROUP, "10.1.2.3", metadata=PATIENT)
# Nodes save the names of their services about once per second.
SAVED_WITHIN_S = 3


def place(service, ip="10.0.0.0"):
    return Instance(service, GROUP, ip, weight=1.0, metadata={}).command()


class Sdk:
    """A kit, or one of its variants."""

    def __init__(self, kit, variant):
        self.kit, self.variables = kit, kit.variants.get(variant)
        self.name = f"{kit.folder.name}-{variant}" if variant else kit.folder.name
        self.service = f"of-{self.name.replace('.', '-')}"

    def start(self, run, members, role):
        client, addresses = Client(run.log(f"{self.name}-{role}")), ",".join(x.address for x in members)
        client.start(self.kit, addresses, "public", run.new_folder(self.name), variables=self.variables)
        return client


class Repeated(threading.Thread):
    def __init__(self):
        super().__init__(daemon=True)
        self.ended, self.wrong = threading.Event(), []

    def run(self):
        try:
            while not self.ended.wait(1):
                self.look()
        except Failed as failure:
            self.complain(failure)

    def complain(self, what):
        self.wrong.append(f"{time.strftime('%T')} {what}")


class Application(Repeated):
    """Provides one service, calls those of all SDKs, and listens to a configuration."""

    def __init__(self, run, sdk, members, services):
        super().__init__()
        self.sdk, self.kit, self.services, self.empty = sdk, sdk.kit, services, collections.Counter()
        self.client = sdk.start(run, members, "application")

    def provide(self, number):
        check_equal(self.client.call("register", **place(self.sdk.service, f"10.1.1.{number}")), "ok", "register")

    def follow(self):
        for service in self.services:
            self.client.call("subscribe", **place(service), poll_every_s=1)
        wait_for(lambda: all(self.instances(x) for x in self.services), f"{self.sdk.name} has all lists")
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
            wait_for(lambda: self.is_copy(path), f"{self.sdk.name} has its copy {path.name}")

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
        return [f"{self.sdk.name}: {x}" for x in wrong]


class EarlyCaller:
    """Starts before its providers. It then relies on its listeners, because a query could hide a lost subscription."""

    def __init__(self, run, sdk, members, providers):
        self.sdk, self.wrong = sdk, []
        self.client = sdk.start(run, members, "early")
        for x in providers:
            self.expect("ok", "subscribe", x.service, poll_every_s=1)
            self.expect([], "list", x.service, subscribed=True)
        if sdk.kit.language == "java":  # Dubbo doesn't start if one of these queries fails
            for name in ["Dubbo-Nacos-Test"] + [DUBBO.service] * (sdk.kit.protocol == "grpc"):
                self.expect([], "list", name, subscribed=False)

    def expect(self, answer, do, service, **more):
        if (line := self.client.ask(do, **place(service), **more)) != {"answer": answer}:
            self.wrong.append(f"{do} {service} before its provider: {line}")

    def seconds_to_find(self, x, since):
        try:
            event = self.client.hears("changed", lambda e: seen(e, x), since, BACK_WITHIN_S, f"the provider {x.service}")
            return f"{event['at'] - since:.1f}"
        except Failed as failure:
            self.wrong.append(str(failure))
            return "never"


class PlainCaller(Repeated):
    """Asks each node over HTTP and DNS, and notes when each provider is back."""

    def __init__(self, members, services):
        super().__init__()
        self.members, self.services = members, services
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
            elif status not in (200, 503):
                self.complain(f"HTTP, {node.address}: {status} {text}")
            answer = dns_wire.ask((node.ip, node.port + 1), f"{service}.nacos")
            if not answer.records and answer.code != SERVFAIL:
                self.complain(f"DNS, {node.address}: code {answer.code} without addresses for {service}")


def launch(run, node):
    settings = ["nacos.naming.dns.enabled=true", f"nacos.naming.dns.port={node.port + 1}",
                f"nacos.naming.dns.bind-address={node.ip}"]
    node.launch(same_data=True, settings=settings + ["nacre.push.warm-up-ms=0"] * run.options.without_warm_up)


def wrong_answers(node, new, is_restarted):
    """Only a remembered service is withheld, and not from plain HTTP. Also shows that the warm-up has lasted."""
    java = "Nacos-Java-Client:v1.4.8"
    for x, agent, wanted in ((LATE, java, 503 if is_restarted else 200), (LATE, "curl", 200), (new, java, 200)):
        status, text = node.request("GET", "/nacos/v1/ns/instance/list", {"User-Agent": agent},
                                    serviceName=x.service, udpPort=9, clientIP="127.0.0.1")
        if status != wanted:
            yield f"{node.address} answers {agent} with {status} for {x.service}: {text}"


def start_before_providers(run, name, members, sdks):
    """After a restart, the nodes remember one of the two services. @returns complaints"""
    new = LATE.with_(service=f"new-{name}", ip="10.1.2.4")
    with concurrent.futures.ThreadPoolExecutor() as pool:
        callers = list(pool.map(lambda x: EarlyCaller(run, x, members, (LATE, new)), sdks))
    wrong = [text for node in members for text in wrong_answers(node, new, name in SCENARIOS)]
    time.sleep(LATE_RETURNS_AFTER_S)
    since = time.monotonic()
    for x in (LATE, new, DUBBO):
        members[0].write("POST", x)
    times = ", ".join(f"{x.sdk.name} {x.seconds_to_find(LATE, since)}/{x.seconds_to_find(new, since)}" for x in callers)
    print(f"{name}: seconds until early callers find the provider of {LATE.service}/{new.service}: {times}")
    for x in callers:
        x.client.kill()
    return [f"{name}: {text}" for text in wrong + [f"{x.sdk.name}: {y}" for x in callers for y in x.wrong]]


def restart(run, name, members, applications, services):
    """@returns complaints"""
    down_s, pauses = SCENARIOS[name]
    time.sleep(SAVED_WITHIN_S)
    for node in members:
        if node.runs():
            node.kill()
    time.sleep(down_s)
    caller = PlainCaller(members, services)
    caller.start()
    running = members[:len(pauses)]
    for node, pause_s in zip(running, pauses):
        time.sleep(pause_s)
        launch(run, node)
    for node in running:
        node.await_ready()
    since = wait_for(lambda: caller.serving_since, "a node answers")
    threading.Timer(since + SLOW_RETURNS_AFTER_S - time.monotonic(), running[0].write, ("POST", SLOW)).start()
    early = start_before_providers(run, name, running, [x.sdk for x in applications])
    while missing := set(services) - set(caller.back_at):
        check(time.monotonic() < since + BACK_WITHIN_S, f"{name}: these providers have not returned: {missing}")
        time.sleep(0.5)
    times = ", ".join(f"{x.sdk.name} {caller.back_at[x.sdk.service] - since:.0f}" for x in applications)
    print(f"{name}: seconds from the first answer of a node to the return of each provider: {times}")
    print(f"{name}: empty lists: { {x.sdk.name: x.empty.total() for x in applications if x.empty} }")
    caller.ended.set()
    wrong = caller.wrong[:3] + [text for x in applications for text in x.complaints()[:3]]
    return early + [f"{name}: {text}" for text in wrong]


def test(run):
    become_a_host()
    members = make_members(run, run.nacre)
    sdks = [Sdk(kit, variant) for kit in run.options.kits for variant in (None, *kit.variants)]
    services = [x.service for x in (*sdks, SLOW)]
    for node in members:
        launch(run, node)
    for node in members:
        node.await_ready()
    wrong = start_before_providers(run, "first-start", members, sdks)
    applications = [Application(run, x, members, services) for x in sdks]
    members[0].request("POST", "/nacos/v1/cs/configs", **CONFIG, content=CONTENT)
    members[0].write("POST", SLOW)
    for number, x in enumerate(applications, 1):
        x.provide(number)
    for x in applications:
        x.follow()
    for x in applications:
        x.start()
    wrong += [text for name in run.options.scenarios for text in restart(run, name, members, applications, services)]
    check(not wrong, "\n  ".join([f"{len(wrong)} complaints", *(x[:500] for x in wrong)]))


def add_options(parser):
    parser.add_argument("--only", type=words, metavar="LANGUAGE,...", help="the SDKs of these languages")
    parser.add_argument("--scenarios", type=words, default=",".join(SCENARIOS), help=", ".join(SCENARIOS))
    parser.add_argument("--without-warm-up", action="store_true", help="fails, and shows what the warm-up prevents")


if __name__ == "__main__":
    main(test, __doc__, add_options, lambda options: install(options, (kits.Go11, *kits.ALL)), own_network=False)
