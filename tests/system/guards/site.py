"""Nodes with logins and a console port, and their users."""

import contextlib
import functools
import pathlib
import threading
import time

from tests.harness.checks import check, check_equal, wait_for
from tests.harness.nodes import AUTH_ON, INSTANCE, Node, list_together, start_all
from tests.harness.processes import is_sanitized, memory_kib
from tests.harness.sdk import PATIENCE_S, Sdk
from tests.system.guards.requests import KIB, MIB

# A faulty node is killed before it endangers the machine.
KILLED_AT = 2200 * MIB


def password_of(user):
    return f"password-of-{user}"


class GuardedNode(Node):
    """Its own requests are those of the administrator."""

    patience_s = PATIENCE_S
    killed_at = KILLED_AT
    is_too_large = False

    @property
    def console_port(self):
        return self.port + 1

    def launch(self, same_data=False, settings=(), **process):
        super().launch(same_data, [f"nacos.console.port={self.console_port}", *settings], **process)
        threading.Thread(target=self.watch_memory, args=[self.process], daemon=True).start()

    def watch_memory(self, process):
        with contextlib.suppress(OSError, TypeError):  # it has ended
            while process.poll() is None:
                if memory_kib(process.pid) * KIB > self.killed_at:
                    self.is_too_large = True
                    process.kill()
                time.sleep(0.05)

    def resident(self):
        return memory_kib(self.process.pid) * KIB

    def peak(self):
        """The most bytes that were resident since the start, or since `forget_peak`."""
        return memory_kib(self.process.pid, "VmHWM") * KIB

    def forget_peak(self):
        pathlib.Path(f"/proc/{self.process.pid}/clear_refs").write_text("5")

    @functools.cached_property
    def judges_memory(self):
        return not is_sanitized(self.binary)  # AddressSanitizer keeps what is freed

    def check_peak(self, most, what):
        if self.judges_memory:
            check(self.peak() < most, f"{self.peak() // MIB} MiB for {what}, and not less than {most // MIB}")

    def create_administrator(self):
        wait_for(lambda: self.set_password("nacos", password_of("nacos"))[0] == 0, "the administrator is created")
        self.token = self.token_of("nacos")

    def token_of(self, user, password=None):
        return self.await_login(user, password or password_of(user))

    def change(self, method, path, **fields):
        status, text = self.send_form(method, path, **fields)
        check_equal(status, 200, f"{method} {path}: {text}")

    def manage(self, method, what, **fields):
        self.change(method, f"/nacos/v3/auth/{what}", **fields)

    def add_user(self, name, resource=None, action="rw"):
        """The permission belongs to a role with the name of the user. @returns a token"""
        self.manage("POST", "user", username=name, password=password_of(name))
        if resource:
            self.manage("POST", "role", username=name, role=name)
            self.manage("POST", "permission", role=name, resource=resource, action=action)
        return self.token_of(name)

    def register(self, service, ip, *, removed_after_ms=900_000):
        terms = (f"preserved.heart.beat.interval=500,preserved.heart.beat.timeout={removed_after_ms},"
                 f"preserved.ip.delete.timeout={removed_after_ms}")
        self.change("POST", INSTANCE, serviceName=service, ip=ip, port=8080,
                    **({"metadata": terms} if removed_after_ms else {}))

    def command(self, *words):
        """Runs the command line without a login. @returns its output"""
        done = self.execute(*words, "--server", self.address, "--timeout", PATIENCE_S, timeout_s=None)
        check_equal(done.returncode, 0, f"nacre {' '.join(words)}: {done.stderr}{done.stdout[:1000]}")
        return done.stdout

    def addresses(self, service):
        return sorted(x["ip"] for x in self.get(f"{INSTANCE}/list", serviceName=service)["hosts"])


class Site:
    """The nodes and connections of one case."""

    def __init__(self, run, name):
        self.run, self.name = run, name
        self.nodes = []
        self.opened = contextlib.ExitStack()

    def node(self):
        """One that isn't started yet."""
        self.nodes.append(GuardedNode(self.run.nacre, self.run.new_folder(self.name), self.run.log(self.name)))
        return self.nodes[-1]

    def start(self, *settings):
        node = self.node()
        node.start(settings=[AUTH_ON, *settings])
        node.create_administrator()
        return node

    def start_open(self, *settings):
        """A node without authentication."""
        node = self.node()
        node.start(settings=settings)
        return node

    def cluster(self, count):
        """Only the first node has a token for its requests."""
        nodes = list_together(*(self.node() for _ in range(count)))
        start_all(nodes, settings=[AUTH_ON])
        nodes[0].create_administrator()
        return nodes

    def closing(self, x):
        self.opened.callback(x.close)
        return x

    def sdk(self, node, token="", **options):
        return self.closing(Sdk(node, token, **options))

    def close(self):
        self.opened.close()
        for node in self.nodes:
            if node.runs():
                node.kill()


def play(run, case):
    site = Site(run, case.__name__.removeprefix("test_"))
    try:
        case(site)
        for node in site.nodes:
            check(node.process.poll() in (None, 0), f"a node has ended with status {node.process.returncode}")
    finally:
        site.close()
        for node in site.nodes:
            check(not node.is_too_large, f"a node was killed at {node.killed_at // MIB} MiB")
    run.close_logs(x.log for x in site.nodes)
