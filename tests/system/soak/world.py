"""The cluster `east`, the site `west` that it follows, and the network between them and the applications."""

import json
import subprocess

from tests.harness.network import Network
from tests.system.sites.publisher import NAMESPACE, PORT, USER
from tests.system.sites.site import PASSWORD, RECOVERY_S, Site
from tests.system.soak.clock import Clock

DNS_PORT = 5353
TRUST_STORE_PASSWORD = "only-certificates"
SETTINGS = [
    "nacos.naming.dns.enabled=true",
    "nacos.naming.dns.bind-address=0.0.0.0",
    f"nacre.discovery.namespaces={NAMESPACE}",
    # Data that grows by design reaches its limit before growth is judged.
    "nacre.configs.history-max=2",
    "nacre.configs.cache-bytes=4194304",
    "nacre.audit.file-bytes-max=16384",
    "nacre.audit.files-max=2",
]


class World:
    """The nodes of `east` are the first hosts of the network, so both have the same indices."""

    def __init__(self, run):
        self.run, self.network = run, Network(5)
        *east_hosts, self.west_host, self.app_host = self.network.hosts
        self.east = Site(run, "east", east_hosts, settings=SETTINGS, port=PORT)
        self.west = Site(run, "west", [self.west_host], port=PORT)
        self.nodes = self.east.nodes
        self.trust_store = self.east.folder / "trusted.p12"
        self.clock = Clock([*self.nodes, *self.west.nodes])

    def start(self):
        east, peer = self.east, "nacos.remote.peer.rpc.tls"
        east.settings += [f"{peer}.enableTls=true", f"{peer}.mutualAuthEnable=true",
                          f"{peer}.certChainFile={east.certificate}", f"{peer}.certPrivateKey={east.folder}/key.pem",
                          f"{peer}.trustCollectionCertFile={east.certificate}"]
        subprocess.run(["keytool", "-importcert", "-noprompt", "-file", east.certificate, "-keystore", self.trust_store,
                        "-storepass", TRUST_STORE_PASSWORD], check=True, capture_output=True)
        east.use_default_warm_up()
        for site in (east, self.west):
            site.start()
            site.type("namespaces", "add", NAMESPACE)
        east.type("users", "add", USER[0], typed=USER[1])
        east.type("users", "allow", USER[0], f"{NAMESPACE}:*:*", "rw")
        for node, url in zip(self.nodes, east.urls, strict=True):
            east.type("context", "add", self.name_of(node), url, "--user", "nacos", "--ca-file", str(east.certificate),
                      typed=PASSWORD)
        east.follow(self.west, "--services", NAMESPACE, "--networks", "any")
        # Only the links of nodes lose packets. An application with a bad link may rightly lose its instances.
        for way in (("iif", self.app_host.device), ("to", self.app_host.address)):
            self.network.ip("rule", "add", "pref", "150", *way, "lookup", "main")

    def name_of(self, node):
        return f"node-{self.nodes.index(node) + 1}"

    def command(self, node, *words, **options):
        """Runs `nacre` against this node. @returns the finished process"""
        return self.east.attempt(*words, "--context", self.name_of(node), **options)

    def status(self, node):
        """@returns the exit status of `nacre status`, and its problems"""
        done = self.command(node, "status", "-o", "json")
        if not done.stdout:
            return done.returncode, [{"name": "no answer", "what": done.stderr.strip()}]
        return done.returncode, json.loads(done.stdout)["problems"]

    def leader(self):
        def find():
            address = self.nodes[0].get("/nacre/admin/status").get("leader")
            found[:] = [x for x in self.nodes if x.address == address]
            return [] if found else ["there is no leader"]

        found = []
        self.clock.await_none(find, RECOVERY_S)
        return found[0]

    def start_again(self, *nodes):
        for node in nodes:
            node.launch(same_data=True, settings=self.east.settings)
        self.clock.await_none(lambda: [f"{x.address} is not ready" for x in nodes if not is_ready(x)], RECOVERY_S)


def is_ready(node):
    try:
        return node.is_ready()
    except ConnectionError:
        return False
