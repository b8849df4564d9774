"""etcd with its default settings, alone or as a cluster."""

from tests.harness import web
from tests.harness.nodes import start_all
from tests.harness.peers.peer import Peer
from tests.harness.ports import PORTS
from tests.harness.program import require


def start(run, count):
    ports = [PORTS.take() for _ in range(count)]
    members = [Etcd(run, x, ports) for x in ports]
    start_all(members)
    return members


class Etcd(Peer):
    """Members talk to each other on the port after that for clients."""

    def __init__(self, run, port, all_ports):
        require("etcd")
        super().__init__(run, "etcd")
        self.port, self.all_ports = port, all_ports

    def command(self):
        clients, members = (f"http://127.0.0.1:{self.port + x}" for x in (0, 1))
        return ["etcd", "--name", str(self.port), "--data-dir", "data",
                "--listen-client-urls", clients, "--advertise-client-urls", clients,
                "--listen-peer-urls", members, "--initial-advertise-peer-urls", members,
                "--initial-cluster", ",".join(f"{x}=http://127.0.0.1:{x + 1}" for x in self.all_ports)]

    def is_ready(self):
        return web.send(f"127.0.0.1:{self.port}", "GET", "/health")[0] == 200
