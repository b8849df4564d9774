"""Clients that stay alive while a case does something else."""

import contextlib
import http.client
import threading

from tests.harness.nodes import INSTANCE

PORT = 8080
# More often than SDKs do, so that a busy machine doesn't make an instance unhealthy.
BEAT_INTERVAL_S = 3


class Heartbeats:
    """They have no description of the instance, so they can't register one that a node has lost."""

    def __init__(self, service, nodes_by_ip):
        self.service, self.nodes_by_ip = service, nodes_by_ip
        self.ended = threading.Event()
        threading.Thread(target=self.send, daemon=True).start()

    def send(self):
        while not self.ended.wait(BEAT_INTERVAL_S):
            for ip, node in self.nodes_by_ip.items():
                with contextlib.suppress(OSError, http.client.HTTPException):
                    node.request("PUT", f"{INSTANCE}/beat", serviceName=self.service, ip=ip, port=PORT)

    def close(self):
        self.ended.set()
