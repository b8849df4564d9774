"""A cluster that real SDKs use all the time, and the watch over its lists."""

import json
import threading
import time

from tests.clients.sdks import kits
from tests.clients.sdks.clients import Client
from tests.harness.checks import Failed, Unavailable, check, eventually, wait_for
from tests.harness.nodes import Node, list_together
from tests.harness.ports import PORTS

SERVICE, GROUP = "upgraded", "DEFAULT_GROUP"
DRAINED_WITHIN_S = 90
# Nobody sends heartbeats here.
LONG_LIFE = "preserved.heart.beat.timeout=900000,preserved.ip.delete.timeout=900000"


class Member(Node):
    """A node with an address of its own, because SDKs that are moved tell servers apart by it."""

    def __init__(self, run, number, port, program):
        name = f"node-{number}"
        super().__init__(program, run.new_folder(name), run.log(name), f"127.0.1.{number}", port)

    def listed(self):
        hosts = self.get("/nacos/v1/ns/instance/list", serviceName=SERVICE, groupName=GROUP)["hosts"]
        return {x["ip"] for x in hosts}

    def drain(self):
        # Right after their start, the other nodes have not reported yet that they take clients.
        wait_for(lambda: self.request("POST", "/nacre/admin/drain")[0] == 200, f"{self.address} accepts the drain")
        start = time.monotonic()
        eventually(
            lambda: self.get("/nacre/admin/drain")["canStop"], DRAINED_WITHIN_S,
            f"{self.address} can be stopped",
        )
        return time.monotonic() - start


def make_members(run, program):
    port = PORTS.take()
    members = list_together(*(Member(run, number, port, program) for number in (1, 2, 3)))
    for x in members:
        x.options += ["--set", f"nacre.http.address={x.ip}"]
    return members


class User(threading.Thread):
    """A process with an SDK that keeps an instance registered and calls the nodes all the time."""

    def __init__(self, run, kit, number, members):
        super().__init__(daemon=True)
        self.kit, self.ip = kit, f"10.1.1.{number}"
        name = kit.folder.name
        self.client = Client(run.log(name))
        self.client.start(kit, ",".join(x.address for x in members), "public", run.folder / name)
        self.ended = threading.Event()
        self.calls, self.longest_s, self.wrong, self.published = 0, 0.0, [], None

    def place(self, service, ip):
        return {
            "service": service, "group": GROUP, "ip": ip, "port": 8080, "cluster": "DEFAULT",
            "weight": 1.0, "healthy": True, "metadata": {},
        }

    def call(self, do, **fields):
        start = time.monotonic()
        line = self.client.ask(do, **fields)
        self.calls += 1
        self.longest_s = max(self.longest_s, time.monotonic() - start)
        if "answer" not in line:
            self.wrong.append(f"{time.strftime('%T')} {do}: {line['error'][:300]}")
        return line.get("answer")

    def register(self):
        self.call("register", **self.place(SERVICE, self.ip))

    def run(self):
        try:
            turn = 0
            while not self.ended.wait(0.1):
                self.look()
                if turn % 5 == 0:
                    self.write(turn)
                turn += 1
        except Failed as failure:
            self.wrong.append(f"{time.strftime('%T')} {failure}")

    def look(self):
        hosts = self.call("list", **self.place(SERVICE, self.ip), subscribed=False)
        if hosts is not None and self.ip not in {x["ip"] for x in hosts}:
            self.wrong.append(f"{time.strftime('%T')} its own instance is missing: {hosts}")

    def write(self, turn):
        other = self.place(f"{SERVICE}-{self.ip}", f"10.2.2.{turn % 200 + 1}")
        self.call("register", **other)
        self.call("deregister", **other)
        if self.kit.is_tested_with_configs:
            content = f"turn={turn}"
            if self.call("publish", dataId=self.ip, group=GROUP, content=content) is not None:
                self.published = content

    def stop(self):
        self.ended.set()
        self.join()
        self.client.kill()


class Watch(threading.Thread):
    """Reads the list of every ready node: all instances have to be there."""

    def __init__(self, members, users):
        super().__init__(daemon=True)
        self.members, self.wanted = members, {x.ip for x in users}
        self.away, self.lists, self.wrong = set(), 0, []
        self.ended = threading.Event()

    def run(self):
        while not self.ended.wait(0.1):
            for x in self.members:
                if x not in self.away:
                    self.look_at(x)

    def look_at(self, node):
        try:
            status, text = node.request(
                "GET", "/nacos/v1/ns/instance/list", serviceName=SERVICE, groupName=GROUP
            )
        except OSError as failure:
            status, text = 0, repr(failure)
        if node in self.away:
            return
        self.lists += 1
        missing = status == 200 and self.wanted - {x["ip"] for x in json.loads(text)["hosts"]}
        if status != 200 or missing:
            self.wrong.append(f"{time.strftime('%T')} {node.address}: {missing or (status, text)}")

    def stop(self):
        self.ended.set()
        self.join()


def check_published(node, users):
    for x in (x for x in users if x.published):
        try:
            wait_for(
                lambda: node.request("GET", "/nacos/v1/cs/configs", dataId=x.ip, group=GROUP) == (200, x.published),
                f"{node.address} has {x.published} of {x.kit.name}",
            )
        except Failed as failure:
            yield str(failure)


def words(text):
    return text.split(",")


def install(options, kinds=kits.ALL):
    chosen = [x for x in kinds if not options.only or {x.language, x.protocol, x.name} & set(options.only)]
    options.kits = kits.install_usable(chosen, options)
    if not options.kits:
        raise Unavailable("no SDK can run here")
