"""Spring and Dubbo applications on the host of a site. A provider's port tells which site has served a call."""

import time

from tests.clients.apps import stacks
from tests.harness.checks import check, eventually
from tests.harness.processes import PROCESSES
from tests.system.sites.site import PASSWORD, on_host

START_S = 300
# A call to a site that can't be reached ends after this time.
CALL_TIMEOUT_MS = 3_000
FIRST_PORT = {"east": 18000, "west": 19000}


def dubbo_properties(registry, host):
    """Discovery by application with remote metadata needs most from the other site."""
    return {
        "dubbo.application.name": "stack-dubbo",
        "dubbo.application.register-mode": "instance",
        "dubbo.application.metadata-type": "remote",
        "dubbo.application.service-discovery.migration": "FORCE_APPLICATION",
        "dubbo.metadata-report.address": registry,
        "dubbo.protocol.host": host.address,
        "dubbo.consumer.timeout": CALL_TIMEOUT_MS,
        "dubbo.consumer.check": "false",
    }


class Applications:
    def __init__(self, run, site, host):
        self.run, self.site, self.host = run, site, host
        self.ports = {kit: FIRST_PORT[site.name] + i for i, kit in enumerate(run.options.kits)}
        self.providers, self.consumers = [], {}

    def start_providers(self):
        self.providers = [self.start(stacks.App, kit, "provider", port) for kit, port in self.ports.items()]

    def start_consumers(self):
        self.consumers = {kit: self.start(stacks.Consumer, kit, "consumer", 0) for kit in self.ports}

    def kill(self, apps):
        for x in apps:
            x.process.kill()
        for x in apps:
            PROCESSES.wait(x.process, START_S)

    def start(self, kind, kit, role, port):
        name = f"{self.site.name}-{kit.language}-{role}"
        app = kind(self.run.new_folder(name) / role, self.run.log(name))
        properties = {"nacos.remote.client.rpc.tls.enable": "true", "nacos.remote.client.rpc.tls.trustAll": "true"}
        arguments = []
        if kit.language == "spring":
            properties |= self.spring_properties(role, port)
        else:
            first, *others = (x.address for x in self.site.nodes)
            registry = f"nacos://nacos:{PASSWORD}@{first}?backup={','.join(others)}"
            properties |= dubbo_properties(registry, self.host)
            arguments = [registry, str(port)]
        app.start([*on_host(self.host), *kit.command(str(app.folder), role.title(), properties, arguments)])
        return app

    def spring_properties(self, role, port):
        return {
            "spring.application.name": f"stack-{role}",
            "spring.cloud.nacos.server-addr": ",".join(x.address for x in self.site.nodes),
            "spring.cloud.nacos.username": "nacos",
            "spring.cloud.nacos.password": PASSWORD,
            "spring.cloud.nacos.discovery.ip": self.host.address,
            "spring.cloud.nacos.config.enabled": "false",
            "spring.cloud.loadbalancer.cache.enabled": "false",
            "server.port": port,
            "sun.net.client.defaultConnectTimeout": CALL_TIMEOUT_MS,
            "sun.net.client.defaultReadTimeout": CALL_TIMEOUT_MS,
        }

    def await_calls(self, *providers, within_s=START_S):
        """Waits until the last calls of each consumer went to exactly these sites. @returns the seconds"""
        began = time.monotonic()
        for kit, consumer in self.consumers.items():
            wanted = {x.ports[kit] for x in providers}

            def has_moved(consumer=consumer, wanted=wanted):
                consumer.check_alive()
                calls = consumer.since(began)[-20:]
                return len(calls) == 20 and {x.port for x in calls} == wanted

            eventually(has_moved, within_s, f"the calls of {kit.name} at {self.site.name} go to {wanted}")
        return time.monotonic() - began

    def first_call_to(self, provider, since):
        """@returns the seconds until each consumer had reached that site"""
        return max(next(x.at for x in consumer.since(since) if x.port == provider.ports[kit]) - since
                   for kit, consumer in self.consumers.items())

    def check_no_failure(self, since, during):
        for kit, consumer in self.consumers.items():
            failed = consumer.failed(since)
            check(not failed, f"{len(failed)} calls of {kit.name} failed {during}: {failed[:1]}")
        print(f"none of {sum(len(x.since(since)) for x in self.consumers.values())} calls has failed {during}")
