"""Host names that only this program and the processes it starts can resolve, as a cluster's own DNS
gives them: they are in a private copy of `/etc/hosts`, and nothing else is asked."""

import os

from tests.harness.checks import Unavailable
from tests.harness.linux import system_call

MS_BIND, MS_REC, MS_PRIVATE = 0x1000, 0x4000, 0x40000
SIZE = 4096


def replace_files(files):
    """This program and the processes it starts see other files at these paths. Must be called before
    it has any other thread."""
    try:
        system_call("unshare", os.CLONE_NEWNS)
        system_call("mount", None, b"/", None, MS_REC | MS_PRIVATE, None)
        for there, here in files.items():
            system_call("mount", bytes(here), there.encode(), None, MS_BIND, None)
    except Unavailable as error:
        raise Unavailable(f"no names of its own: {error}") from error


class Names:
    """Must be made after `Network`, and before this program has any other thread."""

    def __init__(self, folder):
        self.known = {}
        hosts, order, servers = folder / "hosts", folder / "nsswitch.conf", folder / "resolv.conf"
        self.file = os.open(hosts, os.O_WRONLY | os.O_CREAT | os.O_CLOEXEC, 0o644)
        order.write_text("passwd: files\ngroup: files\nhosts: files\n", encoding="ascii")
        # The static program asks DNS anyway. Nothing listens there, so it fails immediately.
        servers.write_text("nameserver 127.0.0.1\n", encoding="ascii")
        self.write()
        replace_files({f"/etc/{path.name}": path for path in (hosts, order, servers)})

    def give(self, name, address):
        self.known[name] = address
        self.write()

    def take(self, name):
        if self.known.pop(name, None):
            self.write()

    def write(self):
        """In one piece and always of one size, so that nobody reads half of it."""
        lines = ["127.0.0.1 localhost", *(f"{ip} {name}" for name, ip in self.known.items())]
        os.pwrite(self.file, "\n".join([*lines, ""]).ljust(SIZE - 1).encode() + b"\n", 0)
