"""Providers that serve HTTP, and consumers that call them. Each has a process with a real SDK."""

import collections
import http.client
import http.server
import socket
import socketserver
import threading
import time

from tests.clients.sdks.clients import Client
from tests.harness import web
from tests.harness.checks import Failed, check_equal, wait_for
from tests.harness.ports import PORTS

SERVICE = {"service": "orders", "group": "DEFAULT_GROUP"}
CALL_EVERY_S = 0.02


def start_sdk(run, kit, nodes, log, variables=None, host=None):
    client = Client(log)
    servers = ",".join(x.address for x in nodes)
    client.start(kit, servers, "public", run.new_folder("home"), variables=variables, host=host)
    wait_for(lambda: "answer" in client.ask("services", **SERVICE, page=1, size=1), f"{kit.name} is connected")
    return client


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(self.server.identity.encode())

    def log_message(self, *_):
        pass


class Server(socketserver.TCPServer):
    """Uses a given socket, which may belong to another network namespace."""

    allow_reuse_address = True

    def __init__(self, address, listener):
        super().__init__(address, Handler, bind_and_activate=False)
        self.socket.close()
        self.socket = listener
        self.server_bind()
        self.server_activate()


class Provider:
    """Each start is a new version at the same address. It responds with its `identity`.
    On a `host` of a `Network`, it has that host's address."""

    def __init__(self, run, kit, nodes, host=None):
        self.kit, self.log = kit, run.log(f"provider-{kit.folder.name}")
        self.start_sdk = lambda: start_sdk(run, kit, nodes, self.log, host=host)
        self.new_socket = host.socket if host else socket.socket
        self.ip, self.port = host.address if host else "127.0.0.1", PORTS.take()
        self.address = f"{self.ip}:{self.port}"
        self.version = 0

    @property
    def identity(self):
        return f"version {self.version} at {self.address}"

    def start(self):
        self.version += 1
        self.client = self.start_sdk()
        self.server = Server((self.ip, self.port), self.new_socket())
        self.server.identity = self.identity
        threading.Thread(target=self.server.serve_forever, args=(CALL_EVERY_S,), daemon=True).start()
        answer = self.client.call("register", **SERVICE, ip=self.ip, port=self.port, cluster="DEFAULT", weight=1.0,
                                  healthy=True, metadata={"version": str(self.version)})
        check_equal(answer, "ok", f"the registration of {self.identity}")

    def stop(self):
        """It doesn't deregister, like an application without a shutdown hook."""
        self.server.shutdown()
        self.server.server_close()
        self.client.kill()


class Consumer:
    """Calls the instances in the subscribed list of its SDK in turn. It never repeats a failed call."""

    def __init__(self, run, kit, nodes, variables=None, host=None):
        self.kit, self.log = kit, run.log(f"consumer-{kit.folder.name}")
        self.client = start_sdk(run, kit, nodes, self.log, variables, host)
        self.client.call("subscribe", **SERVICE)
        self.calls = 0
        # Counts by the identity of the provider, and by the reason.
        self.reached, self.failures = collections.Counter(), collections.Counter()
        self.is_stopping = threading.Event()
        self.thread = threading.Thread(target=self.keep_calling, daemon=True)

    def addresses(self):
        line = self.client.ask("select", **SERVICE, subscribed=True)  # Go reports an empty list as an error
        return sorted({f"{x['ip']}:{x['port']}" for x in line.get("answer") or []})

    def keep_calling(self):
        while not self.is_stopping.wait(CALL_EVERY_S):
            try:
                self.reached[self.call()] += 1
            except Failed as failure:
                self.failures[str(failure)] += 1
                self.client.note(f"{time.strftime('%T')} failed call: {failure}")
            self.calls += 1

    def call(self):
        if not (addresses := self.addresses()):
            raise Failed("no provider")
        address = addresses[self.calls % len(addresses)]
        try:
            return web.send(address, "GET", "/").body.decode()
        except (OSError, http.client.HTTPException) as error:
            raise Failed(f"{type(error).__name__} from {address}") from None

    def stop(self):
        self.is_stopping.set()
        if self.thread.is_alive():
            self.thread.join()
        self.client.kill()
