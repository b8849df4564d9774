"""The applications of a site in the drill. They only know the DNS name of their site's registry.

Each Java SDK provides `shop`, calls all services, and listens to a configuration. At `east`, it also provides a service
that no other site has. Dubbo has a provider and a consumer."""

import collections
import contextlib
import socket
import threading
import time

from tests.clients.apps import stacks
from tests.clients.sdks.clients import Client
from tests.harness.checks import Failed, check, eventually, wait_for
from tests.harness.processes import PROCESSES
from tests.system.sites.applications import CALL_TIMEOUT_MS, FIRST_PORT, START_S, dubbo_properties
from tests.system.sites.publisher import LISTENED, NAMESPACE, PORT, USER
from tests.system.sites.site import RECOVERY_S, on_host

SHARED = "shop"
CALL_INTERVAL_S = 0.25
SITE_OF_PORTS = {port // 1000: site for site, port in FIRST_PORT.items()}

# `site` has served the call, and is None if it failed.
Call = collections.namedtuple("Call", "began site text")


def only_at_east(kit):
    return f"billing-{kit.version}"


class Caller:
    """The calls of one application to one service. `source` makes them, one after the other."""

    def __init__(self, name, service, source):
        self.name, self.service, self.source = f"{name} to {service}", service, source
        self.is_at_both_sites = not service.startswith("billing")

    def calls(self, since):
        ended = list(self.source.calls)
        starts = [x.at for x in ended[:1] + ended]
        return [Call(began, x.port and SITE_OF_PORTS[x.port // 1000], x.text)
                for began, x in zip(starts, ended, strict=False) if began >= since]

    def await_calls(self, since, sites):
        """Waits until the last calls have all been served by one of these sites."""
        def is_served():
            self.source.check_alive()
            time.sleep(CALL_INTERVAL_S)
            last = self.calls(since)[-8:]
            return len(last) == 8 and all(x.site in sites for x in last)

        eventually(is_served, RECOVERY_S, f"the calls of {self.name} go to {' or '.join(sites)}")


class SdkCalls:
    """Connects to each instance in turn that the SDK selects."""

    def __init__(self, sdk, service):
        self.sdk, self.service, self.calls = sdk, service, []
        self.thread = threading.Thread(target=self.call_while_it_runs, daemon=True)
        self.thread.start()

    def call_while_it_runs(self):
        with contextlib.suppress(Failed):
            while True:
                self.calls.append(self.call())
                time.sleep(CALL_INTERVAL_S)

    def call(self):
        answer = self.sdk.ask("select", service=self.service, subscribed=True)
        if not (instances := answer.get("answer")):
            return stacks.Call(time.monotonic(), None, f"no instance: {answer}")
        chosen = instances[len(self.calls) % len(instances)]
        with self.sdk.host.socket() as connection:
            connection.settimeout(CALL_TIMEOUT_MS / 1000)
            try:
                connection.connect((chosen["ip"], chosen["port"]))
            except OSError as error:
                return stacks.Call(time.monotonic(), None, f"{chosen['ip']}:{chosen['port']}: {error}")
        return stacks.Call(time.monotonic(), chosen["port"], "")

    def check_alive(self):
        check(self.thread.is_alive(), f"{self.sdk.name} has ended; see its log")


class Sdk:
    """An application that uses a Java SDK directly. Its port is open in this program."""

    def __init__(self, apps, kit, port):
        self.apps, self.kit, self.host, self.port = apps, kit, apps.host, port
        self.name = f"{kit.name} at {apps.site}"
        self.lock = threading.Lock()
        self.listener = self.host.socket()
        self.listener.bind((self.host.address, port))
        self.listener.listen()
        threading.Thread(target=self.serve, daemon=True).start()
        label = f"{apps.site}-java-{kit.version}"
        self.client = Client(apps.run.log(label))
        self.client.start(self, apps.registry, NAMESPACE, apps.run.new_folder(label) / "home", USER, START_S)

    def command(self, *arguments):
        """Lets this object stand in for a kit in `Client`."""
        (java, *words), environment = self.kit.command(*arguments)
        return [*on_host(self.host), java, f"-Djdk.net.hosts.file={self.apps.hosts_file}", *words], environment

    def serve(self):
        with contextlib.suppress(OSError), self.listener:
            while True:
                self.listener.accept()[0].close()

    def ask(self, command, **more):
        with self.lock:
            return self.client.ask(command, group=stacks.GROUP, **more)

    def do(self, command, **more):
        """The SDK refuses commands until it has a connection."""
        wait_for(lambda: self.ask(command, **more) == {"answer": "ok"}, f"{self.name} can {command} {more}")

    def provide(self, service):
        self.do("register", service=service, ip=self.host.address, port=self.port, cluster="DEFAULT")

    def versions(self):
        """@returns when its listener got which version of the configuration"""
        return [(x["at"], int(x["content"] or 0)) for x in self.client.heard("changed") if "dataId" in x]

    def kill(self):
        self.listener.shutdown(socket.SHUT_RDWR)
        self.client.kill()


class SiteApps:
    def __init__(self, run, site, host):
        self.run, self.site, self.host = run, site, host
        self.domain = f"nacre.{site}.test"
        self.registry = f"{self.domain}:{PORT}"
        self.hosts_file = run.new_folder(f"{site}-dns") / "hosts"
        # Each deployment has other ports, as it would have other addresses.
        self.ports = iter(range(FIRST_PORT[site], FIRST_PORT[site] + 1000))
        self.sdks, self.dubbo, self.callers = [], [], []

    def point_name_at(self, site):
        """A hosts file stands for DNS. Java caches its entries like those of a name server."""
        lines = [f"{x.ip} {self.domain}" for x in site.nodes]
        lines += [f"{self.host.address} {socket.gethostname()}", "127.0.0.1 localhost"]
        new = self.hosts_file.with_name("new")
        new.write_text("\n".join(lines) + "\n")
        new.replace(self.hosts_file)

    def start_providers(self):
        self.start_dubbo(stacks.App, "Provider", str(next(self.ports)))
        self.sdks = [Sdk(self, kit, next(self.ports)) for kit in self.run.options.sdks]
        for sdk in self.sdks:
            sdk.provide(SHARED)
            if self.site == "east":
                sdk.provide(only_at_east(sdk.kit))
            sdk.do("listen", dataId=LISTENED)

    def start_callers(self):
        self.callers = [Caller(f"Dubbo at {self.site}", "its provider", self.start_dubbo(stacks.Consumer, "Consumer"))]
        for sdk in self.sdks:
            for service in (SHARED, *map(only_at_east, self.run.options.sdks)):
                self.callers.append(Caller(sdk.name, service, SdkCalls(sdk, service)))

    def start_dubbo(self, kind, role, *arguments):
        label = f"{self.site}-dubbo-{role.lower()}"
        app = kind(self.run.new_folder(label) / role, self.run.log(label))
        registry = f"nacos://{':'.join(USER)}@{self.registry}?namespace={NAMESPACE}"
        properties = {**dubbo_properties(registry, self.host), "jdk.net.hosts.file": self.hosts_file}
        command = self.run.options.dubbo.command(str(app.folder), role, properties, [registry, *arguments])
        app.start([*on_host(self.host), *command])
        self.dubbo.append(app)
        return app

    def kill(self):
        for app in self.dubbo:
            PROCESSES.end(app.process)
        for sdk in self.sdks:
            sdk.kill()
        self.sdks, self.dubbo, self.callers = [], [], []
