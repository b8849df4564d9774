"""Ports that no other test uses, even if it runs in the same network."""

import random
import socket
import threading

# The main port of nacre or Nacos, and those of the SDKs' gRPC, the members' gRPC and Nacos' Raft.
OFFSETS = (0, 1000, 1001, -1000)


class Ports:
    """Main ports below those that the system gives to outgoing connections, so that a node that was
    killed finds its port free again."""

    def __init__(self):
        self.lock = threading.Lock()
        self.claims = []

    def take(self):
        """A port that stays reserved, with its offsets and its successor, until this program ends."""
        with self.lock:
            while True:
                port = random.randrange(20_000, 31_000)
                if all(self.claim(port + x) and is_free(port + x) for x in (*OFFSETS, 1)):
                    return port

    def claim(self, port):
        """The names of abstract sockets are unique in a network, and end with their process."""
        claim = socket.socket(socket.AF_UNIX)
        try:
            claim.bind(f"\0nacre-test-port-{port}")
        except OSError:
            claim.close()
            return False
        self.claims.append(claim)
        return True


def is_free(port):
    with socket.socket() as probe:
        # A child that another thread forks keeps this socket for a moment. That must not block the port.
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind(("0.0.0.0", port))
        except OSError:
            return False
        return True


PORTS = Ports()
