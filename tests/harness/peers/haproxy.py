"""HAProxy as a TCP proxy. A server sees one address for all clients."""

import socket

from tests.harness.peers.peer import Peer
from tests.harness.ports import PORTS
from tests.harness.program import require

PROGRAM = "/usr/sbin/haproxy"

GLOBAL = """
global
    maxconn {connections}
"""
LISTENER = """
listen port-{port}
    mode tcp
    balance roundrobin
    timeout connect 10s
    timeout client 10m
    timeout server 10m
    bind 127.0.0.1:{port}
"""


class HaProxy(Peer):
    """Passes each connection to `port` on to the next of `server_ports`. The ports that lie one of
    `offsets` above lead to the servers' ports with the same offset."""

    def __init__(self, run, server_ports, connections, offsets=()):
        require(PROGRAM)
        super().__init__(run, "haproxy")
        self.port = PORTS.take()
        config = GLOBAL.format(connections=connections)
        for offset in (0, *offsets):
            config += LISTENER.format(port=self.port + offset)
            config += "".join(f"    server node-{x} 127.0.0.1:{x + offset}\n" for x in server_ports)
        (self.folder / "haproxy.cfg").write_text(config)

    def command(self):
        return [PROGRAM, "-db", "-f", "haproxy.cfg"]

    def is_ready(self):
        socket.create_connection(("127.0.0.1", self.port)).close()
        return True
