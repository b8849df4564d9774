"""The node under attack, as a process: its settings, and what /proc and its log show."""

import os
import re
import resource
import socket
from pathlib import Path

from tests.harness import nodes
from tests.harness.processes import is_sanitized, memory_kib

LOG_LINE = re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}\S+ \w+ \S")
FAILURES = re.compile(r"(handler|actor|service|node|accept)-failed")
SETTINGS = [
    "nacre.http.address=127.0.0.1",
    "nacre.http.header-bytes-max=8192",  # a low limit, so that the attacks reach it
]


class Node(nodes.Node):
    def __init__(self, run, settings=(), files_max=None, name="node"):
        """Starts it. `settings` are further ones as `key=value`; `files_max` is how many it may open."""
        super().__init__(run.nacre, run.new_folder(name), run.log(name))
        self.sdk_port = self.port + 1000
        self.options = ["--server-ip", "127.0.0.1"]
        limit_files = files_max and (lambda: resource.setrlimit(resource.RLIMIT_NOFILE, (files_max, files_max)))
        self.launch(settings=[*SETTINGS, *settings], preexec_fn=limit_files)
        self.proc = Path("/proc", str(self.process.pid))
        self.await_ready()

    def alive(self):
        return self.process.poll() is None

    def memory_kib(self, name="VmRSS"):
        return memory_kib(self.process.pid, name)

    def is_sanitized(self):
        return is_sanitized(self.binary)

    def open_files(self):
        """How many files are open, without the audit log, which opens with the first change."""
        links = [os.path.realpath(x) for x in (self.proc / "fd").iterdir()]
        return sum(not x.endswith("/audit.log") for x in links)

    def udp_ports(self):
        """Local ports of the node's own UDP sockets, as (family, port)."""
        own = set()
        for link in (self.proc / "fd").iterdir():
            try:
                own.add(str(link.readlink()))
            except OSError:
                continue  # closed meanwhile
        ports = []
        for table, family in (("udp", socket.AF_INET), ("udp6", socket.AF_INET6)):
            for row in (self.proc / "net" / table).read_text().splitlines()[1:]:
                words = row.split()
                if f"socket:[{words[9]}]" in own:
                    ports.append((family, int(words[1].rpartition(":")[2], 16)))
        return ports

    def bad_log_lines(self):
        """Lines that tell of failures inside, or that a client has smuggled in."""
        lines = self.log_text().splitlines()
        return [x for x in lines if FAILURES.search(x) or not LOG_LINE.match(x)]
