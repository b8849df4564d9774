"""A network of hosts for one test: namespaces that nobody else sees and that end with this program,
also when it is killed. Hosts talk over a router, which is where this program is; it can refuse to
pass packets from one host to another, in one direction, or lose some of them."""

import asyncio
import collections
import fcntl
import os
import shutil
import signal
import socket
import struct
import subprocess
import time

from tests.harness.checks import Unavailable
from tests.harness.linux import PR_SET_PDEATHSIG, leave_the_machines_network, system_call, write_text

TUNSETIFF, IFF_TUN, IFF_NO_PI = 0x400454CA, 0x0001, 0x1000
ROUTER = "10.231.0.254"
LOSSY_TABLE = "77"


def own_namespace():
    return os.open("/proc/thread-self/ns/net", os.O_RDONLY | os.O_CLOEXEC)


def become_a_host():
    """Moves this program to a network without other hosts, in which it has an address and a default route.
    SDKs look for the address of their machine, and some fail if it has only loopback."""
    if not shutil.which("ip"):
        raise Unavailable("not installed: ip")
    try:
        leave_the_machines_network(as_root=True)
    except Unavailable as reason:
        print(f"the test shares the machine's network: {reason}")
        return
    # The machine's name may lead to an address that doesn't exist here.
    system_call("unshare", os.CLONE_NEWUTS)
    socket.sethostname("localhost")
    Network.ip("link", "add", "eth0", "type", "veth", "peer", "name", "unused")
    Network.ip("address", "add", f"{ROUTER}/32", "dev", "eth0")
    for device in ("eth0", "unused"):
        Network.ip("link", "set", device, "up")
    # Requests to other addresses fail immediately, instead of waiting for a neighbour.
    Network.ip("route", "add", "default", "dev", "lo", "src", ROUTER)


class Host:
    """`number` counts from 1."""

    def __init__(self, number, router, address=None):
        self.address = address or f"10.231.0.{number}"
        self.device = f"n{number}"
        system_call("unshare", os.CLONE_NEWNET)
        self.namespace = own_namespace()
        system_call("setns", router, 0)

    def enter(self):
        """For a new process, which ends with this program."""
        system_call("setns", self.namespace, 0)
        system_call("prctl", PR_SET_PDEATHSIG, signal.SIGKILL)

    def enter_as(self, name):
        """The same, with a host name."""
        self.enter()
        system_call("unshare", os.CLONE_NEWUTS)
        socket.sethostname(name)

    def socket(self, *kind):
        """A socket on this host, by default for TCP, for any thread of this program."""
        before = own_namespace()
        system_call("setns", self.namespace, 0)
        try:
            return socket.socket(*kind)
        finally:
            system_call("setns", before, 0)
            os.close(before)


class Network:
    """Hosts are known by their index. Must be made before this program has any other thread.
    It leaves the machine's network itself, so `main` needs `own_network=False`."""

    def __init__(self, count):
        try:
            leave_the_machines_network(as_root=True)
            self.router = own_namespace()
            self.ip("address", "add", f"{ROUTER}/32", "dev", "lo")
            write_text("/proc/sys/net/ipv4/ip_forward", "1")
            self.hosts = []
            for _ in range(count):
                self.add_host()
        except (Unavailable, OSError) as error:
            raise Unavailable(f"no network of its own: {error}") from error
        # (from, to) -> [begin, end]s; `None` is this program.
        self.cuts = collections.defaultdict(list)
        self.lossy = None

    @staticmethod
    def ip(*words, host=None):
        enter = host.enter if host else None
        done = subprocess.run(
            ["ip", *words], preexec_fn=enter, stderr=subprocess.PIPE, text=True, check=False
        )
        if done.returncode:
            raise Unavailable(f"ip {' '.join(words)}: {done.stderr.strip()}")

    def add_host(self, address=None):
        """A host with this address, or with one that no other ever had."""
        host = Host(len(self.hosts) + 1, self.router, address)
        self.hosts.append(host)
        there = f"/proc/{os.getpid()}/fd/{host.namespace}"
        ends = host.device, "type", "veth", "peer", "name", "eth0", "netns", there
        self.ip("link", "add", *ends)
        self.ip("link", "set", host.device, "up")
        self.ip("route", "add", host.address, "dev", host.device, "src", ROUTER)
        self.ip("link", "set", "lo", "up", host=host)
        self.ip("address", "add", f"{host.address}/32", "dev", "eth0", host=host)
        self.ip("link", "set", "eth0", "up", host=host)
        self.ip("route", "add", ROUTER, "dev", "eth0", host=host)
        self.ip("route", "add", "default", "via", ROUTER, "dev", "eth0", host=host)
        return host

    def remove_host(self, host):
        """Nobody answers at its address any more. Its processes must have ended."""
        self.ip("link", "delete", host.device)
        os.close(host.namespace)

    def way(self, a, b):
        """The words for packets from one to the other; `a` may be None, this program."""
        return "iif", "lo" if a is None else self.hosts[a].device, "to", self.hosts[b].address

    # --- cuts ---

    def cut(self, a, b):
        """Nothing comes from `a` to `b` any more; the other way is as it was."""
        self.ip("rule", "add", "pref", "100", *self.way(a, b), "blackhole")
        self.cuts[a, b].append([time.monotonic(), None])

    def heal(self, hosts=None):
        """Ends all cuts, or those of the packets to these hosts."""
        for (a, b), spans in list(self.cuts.items()):
            if spans and spans[-1][1] is None and (hosts is None or self.hosts[b] in hosts):
                self.ip("rule", "del", "pref", "100", *self.way(a, b), "blackhole")
                spans[-1][1] = time.monotonic()

    def passes(self, a, b, begin, end):
        """Whether packets passed both ways all the time."""
        return not any(
            since < end and (until is None or until > begin)
            for way in ((a, b), (b, a))
            for since, until in self.cuts[way]
        )

    # --- loss ---

    def open_lossy_way(self):
        """Packets that go this way pass this program, which drops some."""
        try:
            self.lossy = os.open("/dev/net/tun", os.O_RDWR | os.O_NONBLOCK | os.O_CLOEXEC)
            request = struct.pack("16sH22x", b"lossy", IFF_TUN | IFF_NO_PI)
            fcntl.ioctl(self.lossy, TUNSETIFF, request)
        except OSError as error:
            raise Unavailable(f"no packets can be lost without /dev/net/tun: {error}") from error
        self.ip("link", "set", "lossy", "up")
        self.ip("route", "add", "default", "dev", "lossy", "table", LOSSY_TABLE)

    def lose(self, share, rng):
        """Of all packets between hosts this share gets lost. Needs the loop."""
        if self.lossy is None:
            self.open_lossy_way()

        def pass_on():
            try:
                while True:
                    packet = os.read(self.lossy, 65536)
                    self.passed += 1
                    if rng.random() < share:
                        self.lost += 1
                    else:
                        os.write(self.lossy, packet)
            except BlockingIOError:
                pass

        self.passed = self.lost = 0
        asyncio.get_running_loop().add_reader(self.lossy, pass_on)
        for a, b in self.pairs(len(self.hosts)):
            self.ip("rule", "add", "pref", "200", *self.way(a, b), "lookup", LOSSY_TABLE)

    def lose_nothing(self):
        for a, b in self.pairs(len(self.hosts)):
            self.ip("rule", "del", "pref", "200", *self.way(a, b), "lookup", LOSSY_TABLE)
        asyncio.get_running_loop().remove_reader(self.lossy)

    @staticmethod
    def pairs(count):
        """All ways between so many hosts."""
        return [(a, b) for a in range(count) for b in range(count) if a != b]
