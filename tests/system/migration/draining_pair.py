"""An application on two machines that keep their addresses. It drains itself before it stops."""

import itertools

from tests.harness.ports import PORTS
from tests.system.migration.applications import Listener, SdkPair
from tests.system.peers.steps import await_values

# Weight and metadata of one deployment after the other. The third one sets neither.
RELEASES = ((2, {"gray": "true"}), (0.1, {"gray": "true", "zone": "a"}), (1, {}), (5, {"gray": "false"}),
            (0.5, {"zone": "b"}))


class DrainingPair(SdkPair):
    """A deployment stops one provider after the other, and starts it again with the same port.
    Each has one of the `kits`. All `servers` that copy from each other have to show its new values."""

    def __init__(self, run, name, kits, user):
        super().__init__(run, name, kits[-1], user)
        self.kits = {PORTS.take(): x for x in kits}
        self.providers = {}
        self.releases = itertools.cycle(RELEASES)
        self.servers = []

    def deploy_provider(self, side):
        weight, metadata = next(self.releases)
        for port, kit in self.kits.items():
            if port in self.providers:
                self.stop_provider(self.providers[port])
            self.provider = self.providers[port] = Listener(port=port)
            self.provider.values = {"weight": weight, "metadata": metadata}
            self.provider.client = self.start_client("provider", ",".join(x.address for x in side), kit)
            self.send(self.provider, "register", **self.provider.values)
            await_values(self.servers or side, self.name, port, (weight, metadata))
            if self.consumer:
                self.await_call()

    def stop_provider(self, provider):
        """As Spring does after `POST /actuator/serviceregistry` with the status DOWN."""
        self.send(provider, "register", enabled=False, **provider.values)
        self.await_forgotten(provider)
        super().stop_provider(provider)
