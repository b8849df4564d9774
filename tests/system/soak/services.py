"""Services that are deployed again and again. Each has two instances, and a deployment replaces the older one.
So the other instance, which all nodes and consumers have listed before, lives through the whole fault."""

import itertools
import math
import time

from tests.system.soak.application import Application

# 1.x sends each heartbeat to a random node. Frequent ones reach both sides of a partition in time.
METADATA = {"preserved.heart.beat.interval": "1000"}


class Service:
    def __init__(self, name, network):
        """`network` has the first two numbers of its instances' addresses. No address is used twice."""
        self.name, self.network = name, network
        self.addresses = (f"{network}.{x // 250}.{x % 250 + 1}" for x in itertools.count())
        # The living instances, oldest first, with the time from which each list must have them.
        self.required_since = {}
        self.deployments = 0

    def living(self):
        return set(self.required_since)

    def required(self, at):
        return {ip for ip, since in self.required_since.copy().items() if since < at}

    def require_all(self):
        now = time.monotonic()
        self.required_since = {ip: min(since, now) for ip, since in self.required_since.items()}

    def require_none(self):
        self.required_since = dict.fromkeys(self.required_since, math.inf)

    def start_instance(self):
        ip = next(self.addresses)
        self.start(ip)
        self.required_since[ip] = math.inf
        self.deployments += 1

    def stop_oldest(self):
        ip = next(iter(self.required_since))
        del self.required_since[ip]
        self.stop(ip)


class OwnService(Service):
    """Each instance is a process with an SDK. It either deregisters or crashes."""

    def __init__(self, world, kit, network, rng):
        super().__init__(f"shop-{kit.protocol}", network)
        self.world, self.kit, self.rng, self.providers = world, kit, rng, {}

    def instance(self, ip):
        return {"service": self.name, "ip": ip, "port": 8080, "cluster": "DEFAULT", "metadata": METADATA}

    def start(self, ip):
        self.providers[ip] = Application(self.world, self.kit, "provider")
        self.providers[ip].do("register", **self.instance(ip))

    def stop(self, ip):
        provider = self.providers.pop(ip)
        if self.rng.random() < 0.5:
            provider.attempt("deregister", **self.instance(ip))
        provider.kill()


class FollowedService(Service):
    """Only the followed site has instances."""

    def __init__(self, site, network):
        super().__init__("billing", network)
        self.site = site

    def start(self, ip):
        self.site.register(self.name, ip)

    def stop(self, ip):
        self.site.register(self.name, ip, method="DELETE")
