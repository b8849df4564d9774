"""Real SDKs, as `tests/clients/sdks` installs and drives them. One process of each keeps an instance
of a service that they all share, another one subscribes to it."""

import asyncio
import time

from tests.clients.sdks import kits
from tests.clients.sdks.clients import Client
from tests.system.cluster.member import PORT
from tests.system.cluster.pod import host_name

KITS = (kits.Java14, kits.Java25, kits.Python32, kits.Go)
SERVICE, GROUP = "sdks", "DEFAULT_GROUP"
LISTED = 3  # The pods that are always there.


class Provider:
    """The instance of one SDK, which lives as long as its process."""

    missing = "missing"
    service, port = SERVICE, 8080

    def __init__(self, number, name):
        self.ip, self.name = f"15.0.0.{number + 1}", name
        self.born = None

    def command(self):
        return {
            "service": SERVICE, "group": GROUP, "ip": self.ip, "port": self.port,
            "cluster": "DEFAULT", "weight": 1.0, "healthy": True, "metadata": {},
        }

    def lives(self):
        return self.born is not None

    def accepted_after(self, moment):
        """Only the SDK knows when it registered again after all nodes were away."""
        return self.born if self.born and self.born > moment else None

    def last_sign(self):
        return time.monotonic()

    def marks(self):
        return [self.ip]

    def describe(self, now):
        return f"kept by {self.name} for {now - self.born:.0f} s"


class Sdks:
    def __init__(self, scene, installed):
        self.scene, self.kits = scene, installed
        self.providers, self.subscribers = [], []
        self.heard = 0

    async def start(self):
        folder = self.scene.run.new_folder("sdks")
        address = ",".join(f"{host_name(i)}:{PORT}" for i in range(LISTED))

        def begin(kit, role):
            name = f"{kit.name.replace(' ', '-')}-{role}"
            client = Client(self.scene.run.log(name))
            client.start(kit, address, "public", folder / name)
            return client

        for number, kit in enumerate(self.kits):
            x = Provider(number, kit.name)
            client = await asyncio.to_thread(begin, kit, "provider")
            await asyncio.to_thread(client.do, "register", x)
            x.born = time.monotonic()
            self.scene.by_service[SERVICE][x.ip] = x
            self.providers.append((client, x))
            self.scene.say(f"{kit.name} registered {x.ip}")
        for kit in self.kits:
            client = await asyncio.to_thread(begin, kit, "subscriber")
            await asyncio.to_thread(client.do, "subscribe", self.providers[0][1])
            self.subscribers.append([client, kit.name, 0])

    async def watch(self):
        while not self.scene.stopping:
            await asyncio.sleep(0.2)
            for client, x in self.providers:
                if client.ended:
                    self.scene.complaints.add("SDK ended", x.name, x.name)
            for subscriber in self.subscribers:
                client, name, seen = subscriber
                with client.news:
                    events = client.events[seen:]
                subscriber[2] += len(events)
                for event in events:
                    if event["event"] == "changed" and "hosts" in event:
                        self.heard += 1
                        who = f"{name} subscriber"
                        self.scene.watch.judge_told(who, SERVICE, event["hosts"], "its SDK")

    def end(self):
        for client in [x[0] for x in self.providers + self.subscribers]:
            client.kill()
