"""Clients that stay alive while a case does something else."""

import asyncio
import contextlib
import http.client
import threading

from tests.harness.checks import check_equal
from tests.harness.grpc_wire import connect_sdk, registration, subscription
from tests.harness.nodes import INSTANCE
from tests.harness.proxy import GRPC_OFFSET
from tests.system.durability.site import await_answer

PORT = 8080
# More often than SDKs do, so that a busy machine doesn't make an instance unhealthy.
BEAT_INTERVAL_S = 3
NOT_SET_UP = 301


class Sdk:
    """One gRPC connection. It never connects or registers again by itself."""

    def __init__(self, node):
        self.loop = asyncio.new_event_loop()
        threading.Thread(target=self.loop.run_forever, daemon=True).start()
        self.connection = self.run(connect_sdk(node.port + GRPC_OFFSET, host=node.host.address))
        await_answer(lambda: self.try_to_call("ServiceListRequest", {"pageNo": 1, "pageSize": 1}),
                     lambda x: x.get("errorCode") != NOT_SET_UP, f"{node.name} has set up the connection", pause_s=0.01)

    def run(self, coroutine):
        return asyncio.run_coroutine_threadsafe(coroutine, self.loop).result()

    def try_to_call(self, kind, body):
        return self.run(self.connection.call(kind, body))[1]

    def call(self, kind, body):
        answer = self.try_to_call(kind, body)
        check_equal(answer["resultCode"], 200, f"{kind} {body}: {answer}")
        return answer

    def register(self, service, ip, **fields):
        body = registration(service, ip, PORT)
        body["instance"].update(fields)
        self.call("InstanceRequest", body)

    def deregister(self, service, ip):
        self.call("InstanceRequest", registration(service, ip, PORT, "deregisterInstance"))

    def subscribe(self, service):
        return self.call("SubscribeServiceRequest", subscription(service))["serviceInfo"]

    def pushes(self):
        return [body["serviceInfo"] for kind, body in self.connection.requests if kind == "NotifySubscriberRequest"]

    def close(self):
        self.loop.call_soon_threadsafe(self.connection.reset)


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
