"""Clients that behave well while others keep the node busy."""

import contextlib
import threading

from tests.harness.grpc_wire import registration
from tests.harness.nodes import INSTANCE
from tests.harness.sdk import Sdk, envelope, message
from tests.system.guards.requests import Request, has_answer

SERVICE, SOURCE = "bystanders", "127.0.0.2"
CONNECTED = [f"10.1.0.{x}" for x in range(1, 5)]
BEATING = [f"10.2.0.{x}" for x in range(1, 5)]


class Bystanders:
    """Four gRPC clients and four with heartbeats. None registers again, so a lost instance stays lost."""

    def __init__(self, node, interval_s, removed_after_ms=None):
        self.node, self.interval_s = node, interval_s
        self.ended = threading.Event()
        self.sdks = []
        for ip in CONNECTED:
            sdk = Sdk(node, node.token, SOURCE)
            self.sdks.append(sdk)
            sdk.call("InstanceRequest", registration(SERVICE, ip))
            self.repeat(sdk.begin, message(envelope("HealthCheckRequest", {})))
        for ip in BEATING:
            node.register(SERVICE, ip, removed_after_ms=removed_after_ms)
            beat = Request("PUT", f"{INSTANCE}/beat?serviceName={SERVICE}&ip={ip}&port=8080")
            self.repeat(self.send_beat, beat, [])

    def send_beat(self, beat, sockets):
        """Doesn't wait for earlier answers, as an SDK gives up on them and sends its next heartbeat."""
        for sock in [x for x in sockets if has_answer(x)]:
            sockets.remove(sock)
            sock.close()
        sockets.append(beat.begin(self.node.port, self.node.token, SOURCE))

    def repeat(self, send, *arguments):
        def run():
            while not self.ended.wait(self.interval_s):
                with contextlib.suppress(OSError):
                    send(*arguments)

        threading.Thread(target=run, daemon=True).start()

    def lost(self):
        return sorted({*CONNECTED, *BEATING} - set(self.node.addresses(SERVICE)))

    def close(self):
        self.ended.set()
        for sdk in self.sdks:
            sdk.close()
