"""Installs the Debian package in a new Debian 12 system, then uses, upgrades, removes and purges it.

Needs root and mmdebstrap."""

import contextlib
import os
import shlex
import shutil
import signal
import socket
import subprocess
import urllib.parse
import urllib.request

from tests.harness.checks import TIMEOUT_S, Unavailable, check, check_equal
from tests.harness.ports import PORTS
from tests.harness.processes import PROCESSES
from tests.harness.program import ROOT, absolute, main, require

PROGRAM_BYTES_MAX = 12_000_000
EXPOSURE_MAX = 20  # in tenths
PROPERTIES = "etc/nacre/application.properties"
DATA = "var/lib/nacre"


def execute(*command, **more):
    done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, **more)
    check(done.returncode == 0, f"{shlex.join(map(str, command))} failed:\n{done.stdout}")
    return done.stdout


def make_package(build, version, folder):
    execute("cpack", "--config", build / "CPackConfig.cmake", "-G", "DEB", "-R", version, "-B", folder)
    return folder / f"nacre_{version}_amd64.deb"


@contextlib.contextmanager
def debian(folder):
    """A new system in a folder. `apt` can download packages in it."""
    root = folder / "root"
    execute("mmdebstrap", "--variant=apt", "--skip=cleanup/apt/lists", "--dpkgopt=force-unsafe-io", "bookworm", root)
    shutil.copy("/etc/resolv.conf", root / "etc/resolv.conf")
    execute("mount", "-t", "proc", "proc", root / "proc")
    try:
        yield root
    finally:
        execute("umount", root / "proc")


class Machine:
    """The system with the package. systemd doesn't run in it, so this class starts the service."""

    def __init__(self, root, log):
        self.log = log
        self.root = root
        self.port = PORTS.take()
        self.node = None

    def run(self, *command):
        environment = {**os.environ, "DEBIAN_FRONTEND": "noninteractive"}
        return execute("chroot", self.root, *command, env=environment)

    def install(self, package):
        shutil.copy(package, self.root / "tmp")
        return self.run("apt-get", "install", "-y", "--no-install-recommends", f"/tmp/{package.name}")

    def configure(self):
        with (self.root / PROPERTIES).open("a") as file:
            file.write(f"server.port={self.port}\nnacre.http.address=127.0.0.1\n")
            file.write("nacre.health.denied-networks=0.0.0.0/0,::/0\n")

    def start(self):
        """As the unit says. Returns when the node has reported that it is ready."""
        unit = (self.root / "usr/lib/systemd/system/nacre.service").read_text()
        command = next(x for x in unit.splitlines() if x.startswith("ExecStart=")).removeprefix("ExecStart=")
        self.run("install", "-d", "-o", "nacre", "-m", "700", f"/{DATA}")
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as manager:
            path = self.root / "run/notify"
            path.unlink(missing_ok=True)
            manager.bind(str(path))
            path.chmod(0o777)
            manager.settimeout(TIMEOUT_S)
            self.node = PROCESSES.start(
                ["chroot", "--userspec=nacre:nacre", self.root, *shlex.split(command)],
                env={"PATH": os.environ["PATH"], "NOTIFY_SOCKET": "/run/notify"}, stdout=self.log, stderr=self.log,
            )
            while (message := manager.recv(999)).startswith(b"EXTEND_TIMEOUT_USEC="):
                pass  # the node is still starting
            check_equal(message, b"READY=1\nSTATUS=ready", "what systemd would receive")

    def stop(self):
        check_equal(PROCESSES.end(self.node, signal.SIGTERM), 0, "exit status of the node")

    def ask(self, method, path, **parameters):
        url = f"http://127.0.0.1:{self.port}/nacos/v1/ns/{path}?{urllib.parse.urlencode(parameters)}"
        with urllib.request.urlopen(urllib.request.Request(url, method=method), timeout=TIMEOUT_S) as answer:
            return answer.read().decode()


def check_files(machine):
    program = machine.root / "usr/bin/nacre"
    check(program.stat().st_size < PROGRAM_BYTES_MAX, f"the program has {program.stat().st_size} bytes")
    check("nacre 0" in machine.run("nacre", "--version"), "the program runs")
    for name in ("share/bash-completion/completions/nacre", "share/doc/nacre/copyright"):
        check((machine.root / "usr" / name).stat().st_size > 0, name)
    check("\nweb console\n" in (machine.root / "usr/share/doc/nacre/copyright").read_text(), "licences of the console")
    properties = (machine.root / PROPERTIES).read_text()
    check(all(x.startswith("#") for x in properties.splitlines()), "the configuration sets nothing")


def check_unit(machine):
    check_equal(machine.run("systemd-analyze", "verify", "--man=no", "nacre.service"), "", "problems of the unit")
    machine.run("systemd-analyze", "security", "--offline=yes", f"--threshold={EXPOSURE_MAX}", "nacre.service")
    check((machine.root / "etc/systemd/system/multi-user.target.wants/nacre.service").is_symlink(),
          "the service starts at boot")


def check_backup(machine):
    """The commands find the service, which has another port than the usual one. Stops the node."""
    check(machine.run("nacre", "status").startswith("The node is healthy."), "the node is healthy")
    check_equal(machine.run("nacre", "backup", "/tmp/copy"), f"written: /tmp/copy, from /{DATA}\n", "backup")
    machine.stop()
    check_equal(machine.run("nacre", "restore", "/tmp/copy", "--replace"), f"restored to /{DATA}\n", "restore")


def test(run):
    if os.geteuid() != 0:
        raise Unavailable("needs root")
    require("mmdebstrap")
    build, folder = run.options.build, run.folder
    first = make_package(build, "0.1.0+1", folder)
    second = make_package(build, "0.2.0~dev+1", folder)
    with debian(folder) as root:
        machine = Machine(root, run.log("node"))
        warning = "everyone who can reach port 8848"
        check(warning in machine.install(first), "the installation says that nobody needs a login")
        check_files(machine)
        check_unit(machine)
        machine.configure()
        machine.start()
        instance = {"serviceName": "shop", "ip": "10.0.0.1", "port": 80, "ephemeral": "false"}
        check_equal(machine.ask("POST", "instance", **instance), "ok", "registration")
        check_backup(machine)

        check(warning not in machine.install(second), "an upgrade doesn't repeat it")
        check_equal(machine.run("dpkg-query", "-W", "-f", "${Version}", "nacre"), "0.2.0~dev+1", "version")
        machine.start()
        check("10.0.0.1" in machine.ask("GET", "instance/list", serviceName="shop"), "data after the upgrade")
        machine.stop()

        machine.run("apt-get", "remove", "-y", "nacre")
        check((root / DATA / "store.db").exists() and (root / PROPERTIES).exists(), "removing keeps the data")
        check(not (root / "usr/bin/nacre").exists(), "removing deletes the program")
        machine.run("apt-get", "purge", "-y", "nacre")
        check(not (root / DATA).exists() and not (root / "etc/nacre").exists(), "purging deletes the data")


def add_options(parser):
    parser.add_argument("--build", type=absolute, default=ROOT / "build/release", metavar="FOLDER",
                        help="CMake's build folder, from which the package is made (default: build/release)")


if __name__ == "__main__":
    main(test, __doc__, add_options, own_network=False)
