"""Real name servers on loopback, with a zone for each kind of trouble."""

import socket

from tests.harness.checks import Unavailable, wait_for
from tests.harness.dns_wire import ask
from tests.harness.linux import leave_the_machines_network
from tests.harness.network import Network
from tests.harness.nodes import AUTH_OFF
from tests.harness.processes import PROCESSES
from tests.system.cluster.names import replace_files

FIRST, SECOND, BEHIND_BOTH, SILENT = (f"127.0.53.{x}" for x in range(1, 5))
SILENT_ADDRESS = "2001:db8::99"


class Zones:
    """All names lead to 127.0.0.1:
    - `*.fast.test` immediately
    - `*.slow.test` after 5 s, because the first server doesn't answer
    - `*.dual.test` too, but first to an address that drops all packets
    - `*.frail.test` while the process `frail` runs

    Must be made before this program has any other thread."""

    def __init__(self, run):
        leave_the_machines_network(as_root=True)
        self.run = run
        self.add_silent_address()
        self.silent = socket.socket(type=socket.SOCK_DGRAM)
        self.silent.bind((SILENT, 53))
        both = [*zone("fast"), *zone("dual"), f"--address=/dual.test/{SILENT_ADDRESS}",
                f"--server=/frail.test/{BEHIND_BOTH}"]
        self.frail = self.serve(BEHIND_BOTH, "frail", *zone("frail"))
        self.serve(FIRST, "fast", *both, f"--server=/slow.test/{SILENT}")
        self.serve(SECOND, "slow", *both, *zone("slow"))
        files = {"hosts": "127.0.0.1 localhost\n", "nsswitch.conf": "passwd: files\ngroup: files\nhosts: files dns\n",
                 "resolv.conf": f"nameserver {FIRST}\nnameserver {SECOND}\n"}
        for name, text in files.items():
            (run.folder / name).write_text(text, encoding="ascii")
        replace_files({f"/etc/{x}": run.folder / x for x in files})
        if socket.getaddrinfo("a.dual.test", 80)[0][4][0] != SILENT_ADDRESS:
            raise Unavailable("this machine doesn't prefer IPv6")

    @staticmethod
    def add_silent_address():
        Network.ip("link", "add", "silent", "type", "veth", "peer", "name", "unused")
        for device in ("silent", "unused"):
            Network.ip("link", "set", device, "arp", "off", "up")
        Network.ip("address", "add", "2001:db8::1/64", "dev", "silent", "nodad")

    def serve(self, address, known_zone, *rules):
        log = self.run.log("dnsmasq")
        process = PROCESSES.start(
            ["dnsmasq", "--no-daemon", "--conf-file=/dev/null", "--no-resolv", "--no-hosts", "--cache-size=0",
             "--dns-forward-max=1000", "--bind-interfaces", f"--listen-address={address}", *rules],
            stdout=log, stderr=log)
        wait_for(lambda: ask((address, 53), f"a.{known_zone}.test").addresses(), "the name server answers")
        return process


def zone(name):
    return f"--local=/{name}.test/", f"--address=/{name}.test/127.0.0.1"


def list_as(nodes, hosts):
    """Makes the nodes list each other with these hosts. @returns their entries"""
    entries = [f"[{host}]:{x.port}" if ":" in host else f"{host}:{x.port}" for x, host in zip(nodes, hosts, strict=True)]
    for node, host in zip(nodes, hosts, strict=True):
        node.options = ["--mode", "cluster", "--members", ",".join(entries), "--server-ip", host]
        node.options += ["--set", AUTH_OFF]  # a name counts as another machine
    return entries
