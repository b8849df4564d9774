"""HAProxy as a TCP proxy in front of the gRPC port. The server sees one address for all clients."""

import socket

from tests.harness.peers.peer import Peer
from tests.harness.ports import PORTS
from tests.harness.program import require

PROGRAM = "/usr/sbin/haproxy"

CONFIG = """
global
    maxconn {connections}
listen grpc
    mode tcp
    timeout connect 10s
    timeout client 10m
    timeout server 10m
    bind 127.0.0.1:{port}
    server node 127.0.0.1:{server_port}
"""


class HaProxy(Peer):
    def __init__(self, run, server_port, connections):
        require(PROGRAM)
        super().__init__(run, "haproxy")
        self.port = PORTS.take()
        (self.folder / "haproxy.cfg").write_text(
            CONFIG.format(port=self.port, server_port=server_port, connections=connections))

    def command(self):
        return [PROGRAM, "-db", "-f", "haproxy.cfg"]

    def is_ready(self):
        socket.create_connection(("127.0.0.1", self.port)).close()
        return True
