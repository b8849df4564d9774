"""SDKs and DNS clients that follow the services all the time. Each list that they get is judged."""

import collections
import socket
import threading
import time

from tests.harness import dns_wire
from tests.system.sites.publisher import NAMESPACE
from tests.system.soak.application import Application
from tests.system.soak.world import DNS_PORT

INTERVAL_S = 0.25
DNS_TIMEOUT_S = 2


class Findings:
    """Wrong lists. Any thread may use it."""

    def __init__(self):
        self.lock = threading.Lock()
        self.wrong = collections.defaultdict(list)
        self.counts = collections.Counter()

    def add(self, text):
        with self.lock:
            self.wrong[text].append(time.strftime("%H:%M:%S"))

    def count(self, what):
        with self.lock:
            self.counts[what] += 1

    def judge(self, who, service, usable, at):
        if not usable:
            self.add(f"{who}: {service.name} has no instances")
        elif missing := service.required(at) - usable:
            self.add(f"{who}: {service.name} lacks {sorted(missing)}")

    def take(self):
        with self.lock:
            texts = [f"{text}, {len(at)} times from {at[0]} to {at[-1]}" for text, at in self.wrong.items()]
            self.wrong.clear()
        return texts


class Consumer:
    """Subscribes to all services, and listens to configurations."""

    def __init__(self, world, kit, services, data_ids, findings):
        self.application = Application(world, kit, "consumer")
        self.name, self.services, self.findings = self.application.name, services, findings
        self.lists, self.contents = {}, {}
        for service in services:
            self.application.do("subscribe", service=service.name)
        for data_id in data_ids:
            self.application.do("listen", dataId=data_id)

    def follow_for_ever(self):
        while True:
            for change in self.application.take_changes():
                if "dataId" in change:
                    self.contents[change["dataId"]] = change["content"]
                    self.findings.count("calls of configuration listeners")
                else:
                    self.judge(change["hosts"], change["at"])
            time.sleep(INTERVAL_S)

    def judge(self, hosts, at):
        self.findings.count("lists at consumers")
        if not hosts:
            self.findings.add(f"{self.name}: an empty list")
            return
        service = next(x for x in self.services if hosts[0]["ip"].startswith(f"{x.network}."))
        self.lists[service] = {x["ip"] for x in hosts}
        self.findings.judge(self.name, service, {x["ip"] for x in hosts if x["healthy"]}, at)

    def listed(self, service):
        return self.lists.get(service)


class Resolver:
    """Asks one node."""

    def __init__(self, node, services, findings):
        self.name, self.node, self.services, self.findings = f"DNS of {node.ip}", node, services, findings

    def follow_for_ever(self):
        while True:
            for service in self.services:
                asked = time.monotonic()
                if (addresses := self.listed(service)) is None:
                    self.findings.count("DNS queries with SERVFAIL or no answer")
                else:
                    self.findings.count("DNS answers")
                    self.findings.judge(self.name, service, addresses, asked)
            time.sleep(INTERVAL_S)

    def listed(self, service):
        """None if a resolver would ask another node."""
        with socket.socket(type=socket.SOCK_DGRAM) as client:
            client.settimeout(DNS_TIMEOUT_S)
            try:
                client.connect((self.node.ip, DNS_PORT))
                client.send(dns_wire.query(f"{service.name}.DEFAULT-GROUP.{NAMESPACE}.nacos"))
                response = dns_wire.Response(client.recv(65535))
            except (TimeoutError, ConnectionError):
                return None
        return None if response.code == dns_wire.SERVFAIL else set(response.addresses())
