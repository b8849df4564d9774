"""Pairs of a provider and a consumer that calls it all the time. Both can be deployed with either side."""

import http.server
import socket
import threading
import time

from tests.clients.apps import stacks
from tests.clients.sdks.clients import Client
from tests.harness.checks import TIMEOUT_S, Failed, check, eventually
from tests.harness.peers.peer import TIMEOUT_S as START_S
from tests.harness.ports import PORTS
from tests.harness.processes import PROCESSES
from tests.system.peers.steps import ports_of

CALL_INTERVAL_S = 0.1


class Listener(http.server.HTTPServer):
    """Answers each GET with `status`."""

    def __init__(self, status=200, port=None):
        class Handler(http.server.BaseHTTPRequestHandler):
            timeout = 1  # a TCP check may keep its connection

            def do_GET(self):
                self.send_response(status)
                self.send_header("Content-Length", "0")
                self.end_headers()

            def log_message(self, *_):
                pass

        self.port = port or PORTS.take()
        super().__init__(("127.0.0.1", self.port), Handler)
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def close(self):
        self.shutdown()
        self.server_close()


def start_sdk(run, name, kit, addresses, user):
    client = Client(run.log(name))
    client.start(kit, addresses, "", run.new_folder(name) / "home", user, START_S)
    eventually(lambda: client.ask("status").get("answer") == "UP", START_S, "the SDK has a connection")
    return client


class Pair:
    """A deployment starts the new process, and stops the old one when the new one is in use.
    A `side` is a list of servers. Subclasses start and stop the processes."""

    def __init__(self, run, name, kit, user):
        self.run, self.name, self.kit, self.user = run, name, kit, user
        self.provider = self.consumer = None
        self.consumers = []
        self.side_of_consumer = []

    def deploy_provider(self, side):
        old, self.provider = self.provider, self.start_provider(",".join(x.address for x in side))
        if old:
            self.await_call()
            self.stop_provider(old)

    def deploy_consumer(self, side):
        old, self.consumer = self.consumer, self.start_consumer(",".join(x.address for x in side))
        self.consumers.append(self.consumer)
        self.side_of_consumer = side
        self.await_call()
        if old:
            self.stop_consumer(old)

    def await_call(self):
        since = time.monotonic()

        def is_served():
            self.check_calls()
            self.consumer.check_alive()
            return any(x.at >= since and x.port == self.provider.port for x in self.consumer.calls[-100:])

        eventually(is_served, START_S, f"a call of {self.name} reaches port {self.provider.port}")

    def check_calls(self):
        """@returns their number"""
        calls = [call for consumer in self.consumers for call in consumer.calls]
        if failed := [x for x in calls if x.port is None]:
            ago = time.monotonic() - failed[0].at
            check(False, f"{len(failed)} calls of {self.name} failed, the first {ago:.0f} s ago: {failed[0].text}")
        return len(calls)


class SdkConsumer:
    """Connects to each instance in turn that its SDK has in its cache."""

    def __init__(self, client, service):
        self.client, self.service = client, service
        self.calls = []
        self.is_stopped = threading.Event()
        self.thread = threading.Thread(target=self.call_until_stopped, daemon=True)
        self.thread.start()

    def call_until_stopped(self):
        while not self.is_stopped.wait(CALL_INTERVAL_S):
            try:
                answer = self.client.ask("list", service=self.service, group=stacks.GROUP, subscribed=True)
            except Failed:
                return  # see check_alive
            ports = [x["port"] for x in answer.get("answer", []) if x["healthy"] and x["enabled"]]
            try:
                port = ports[len(self.calls) % len(ports)]
                socket.create_connection(("127.0.0.1", port), TIMEOUT_S).close()
                self.calls.append(stacks.Call(time.monotonic(), port, ports))
            except (OSError, ZeroDivisionError) as error:
                self.calls.append(stacks.Call(time.monotonic(), None, f"{error!r} with {answer}"))

    def check_alive(self):
        check(self.thread.is_alive(), f"the consumer of {self.service} has ended; see its log")


class SdkPair(Pair):
    """Applications that use the Java SDK directly."""

    def start_client(self, role, addresses, kit=None):
        return start_sdk(self.run, f"{self.name}-{role}", kit or self.kit, addresses, self.user)

    def send(self, provider, command, **values):
        provider.client.call(command, service=self.name, group=stacks.GROUP, ip="127.0.0.1", port=provider.port,
                             cluster="DEFAULT", **(values or {"metadata": {"sdk": self.kit.version}}))

    def start_provider(self, addresses):
        provider = Listener()
        provider.client = self.start_client("provider", addresses)
        self.send(provider, "register")
        return provider

    def stop_provider(self, provider):
        """It serves calls until its consumer knows that it has deregistered."""
        self.send(provider, "deregister")
        self.await_forgotten(provider)
        provider.client.kill()
        provider.close()

    def await_forgotten(self, provider):
        # The SDK 1.x polls any server, and one that lags behind would give it the provider again.
        for server in self.side_of_consumer:
            eventually(lambda: provider.port not in ports_of(server, self.name), START_S,
                       f"{server.address} forgets port {provider.port}")
        since = time.monotonic()

        def is_forgotten():
            self.check_calls()
            call = self.consumer.calls[-1]
            return call.at >= since and call.port and provider.port not in call.text

        eventually(is_forgotten, START_S, f"the consumer of {self.name} forgets port {provider.port}")

    def start_consumer(self, addresses):
        return SdkConsumer(self.start_client("consumer", addresses), self.name)

    def stop_consumer(self, consumer):
        consumer.is_stopped.set()
        consumer.thread.join()
        consumer.client.kill()


class DubboPair(Pair):
    """It has its default settings, but doesn't retry calls."""

    def start(self, app, role, addresses, *arguments):
        first, *others = addresses.split(",")
        registry = f"nacos://{':'.join(self.user)}@{first}" + (f"?backup={','.join(others)}" if others else "")
        # The time that a call takes is not the subject.
        properties = {"dubbo.consumer.timeout": TIMEOUT_S * 1000}
        app.start(self.kit.command(str(app.folder), role, properties, [registry, *arguments]))
        return app

    def files_of(self, role):
        return self.run.new_folder(self.name) / role, self.run.log(f"{self.name}-{role}")

    def start_provider(self, addresses):
        provider = stacks.Provider(*self.files_of("provider"), PORTS.take())
        return self.start(provider, "Provider", addresses, str(provider.port))

    def start_consumer(self, addresses):
        return self.start(stacks.Consumer(*self.files_of("consumer")), "Consumer", addresses)

    def stop_provider(self, provider):
        provider.process.terminate()
        PROCESSES.wait(provider.process, START_S)

    def stop_consumer(self, consumer):
        consumer.process.kill()
        PROCESSES.wait(consumer.process, START_S)
