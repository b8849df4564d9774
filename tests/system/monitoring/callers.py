"""Callers that repeat their requests during an incident."""

import contextlib
import http.client
import threading

from tests.harness.network import ROUTER
from tests.harness.nodes import INSTANCE

PAYMENT = {"serviceName": "payment", "ip": "10.0.0.1", "port": 80}


@contextlib.contextmanager
def repeating(node, method, path, **parameters):
    is_done = threading.Event()

    def repeat():
        while not is_done.wait(0.5):
            with contextlib.suppress(OSError, http.client.HTTPException):
                node.request(method, path, **parameters)

    threading.Thread(target=repeat, daemon=True).start()
    try:
        yield
    finally:
        is_done.set()


def subscribing(node, service):
    return repeating(node, "GET", f"{INSTANCE}/list", headers={"User-Agent": "Nacos-Java-Client:v1.4.8"},
                     serviceName=service, udpPort=5000, clientIP=ROUTER)
