"""The two sites of docs/operations/sites.md at the addresses that it shows, and an operator who types its commands."""

import json
import time

from tests.harness.checks import check, check_equal
from tests.harness.network import Network
from tests.system.sites.drill_apps import SiteApps
from tests.system.sites.guide import NETWORKS, Terminal, commands_of
from tests.system.sites.publisher import NAMESPACE, PORT, USER
from tests.system.sites.site import Site
from tests.system.sites.standby import common_key

# Only the sites and the operator use TLS.
SETTINGS = ["nacre.http.tls-compatibility=true", "nacos.remote.server.rpc.tls.compatibility=true"]


class World:
    def __init__(self, run):
        self.run, self.network = run, Network(0)
        settings = [*SETTINGS, common_key()]
        self.sites = {name: self.new_site(name, settings) for name in NETWORKS}
        self.east, self.west = self.sites.values()
        self.east_apps, self.west_apps = (SiteApps(run, name, self.network.add_host(f"{network}.4.7"))
                                          for name, network in NETWORKS.items())
        self.terminal = Terminal(run, self.sites)

    def new_site(self, name, settings):
        hosts = [self.network.add_host(f"{NETWORKS[name]}.0.{x}") for x in (1, 2, 3)]
        site = Site(self.run, name, hosts, settings=settings, port=PORT)
        site.use_default_warm_up()
        return site

    def start(self):
        for site, apps in ((self.east, self.east_apps), (self.west, self.west_apps)):
            site.start()
            site.type("namespaces", "add", NAMESPACE)
            site.type("users", "add", USER[0], typed=USER[1])
            site.type("users", "allow", USER[0], f"{NAMESPACE}:*:*", "rw")
            apps.point_name_at(site)

    def hosts_of(self, site):
        return [x for x in self.network.hosts if x.address in {node.ip for node in site.nodes}]

    def isolate(self, hosts):
        """Packets between them and all other hosts are dropped without an answer, as when machines lose power."""
        inside = {self.network.hosts.index(x) for x in hosts}
        for a, b in self.network.pairs(len(self.network.hosts)):
            if (a in inside) != (b in inside):
                self.network.cut(a, b)

    @staticmethod
    def own_hosts(site, service):
        status, text = site.nodes[0].request("GET", "/nacos/v1/ns/catalog/instances", serviceName=service,
                                             namespaceId=NAMESPACE, clusterName="DEFAULT", pageNo=1, pageSize=100)
        return json.loads(text)["list"] if status == 200 else []

    def follow(self, section, option="", status=0):
        """Runs its commands without pauses, as a script does. @returns the output"""
        commands, output = list(commands_of(section)), ""
        check(commands, f"no commands in '{section}'")
        for name, command, shown in commands:
            began = time.monotonic()
            done = self.terminal.run(self.sites[name], f"{command} {option}", shown)
            print(f"{name}$ {command} {option} ({time.monotonic() - began:.1f} s)\n{done.stdout}", end="")
            check_equal(done.returncode, status, f"the status of {name}$ {command}")
            output += done.stdout
        return output
