"""A new Debian system in a folder, and the checks of an installed nacre that all packages share."""

import contextlib
import gzip
import os
import platform
import shlex
import shutil
import signal
import socket
import subprocess
import urllib.parse

from tests.harness import web
from tests.harness.checks import TIMEOUT_S, Unavailable, check, check_equal
from tests.harness.nodes import AUTH_OFF
from tests.harness.ports import PORTS
from tests.harness.processes import PROCESSES
from tests.harness.program import ROOT, require

DIST = ROOT / "build/snapshot"  # written by scripts/release --snapshot
EXPOSURE_MAX = 20  # in tenths
PROPERTIES = "etc/nacre/application.properties"
DATA = "var/lib/nacre"
# Of the packages that tests make.
VERSIONS = ("0.4.0~dev+1", "0.4.0~dev+99990101000000")
REMEDY = "Install nacre 0.3.0 first"
APACHE_TERMS = "TERMS AND CONDITIONS FOR USE, REPRODUCTION, AND DISTRIBUTION"


def own_suite():
    return platform.freedesktop_os_release()["VERSION_CODENAME"]


def mmdebstrap(suite, *options):
    """The command without its folder. The security updates of Debian 11 have ended, and mirrors lack some."""
    hook = ["""--setup-hook=sed -i /security/d "$1/etc/apt/sources.list" """] if suite == "bullseye" else []
    return ["mmdebstrap", "--dpkgopt=force-unsafe-io", *hook, *options, suite]


def execute(*command, **more):
    done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, **more)
    check(done.returncode == 0, f"{shlex.join(map(str, command))} failed:\n{done.stdout}")
    return done.stdout


@contextlib.contextmanager
def debian(run, suite, *options):
    """A `Machine` in which `apt` can download packages. The options are those of mmdebstrap."""
    if os.geteuid() != 0:
        raise Unavailable("needs root")
    require("mmdebstrap")
    root = run.new_folder(suite)
    execute(*mmdebstrap(suite, "--variant=apt", "--skip=cleanup/apt/lists", *options), root)
    shutil.copy("/etc/resolv.conf", root / "etc/resolv.conf")
    execute("mount", "-t", "proc", "proc", root / "proc")
    try:
        yield Machine(root, run.log(suite))
    finally:
        execute("umount", root / "proc")
    shutil.rmtree(root)


class Machine:
    """The system with the package. systemd doesn't run in it, so this class starts the service.
    `booted.py` has the real one, for the release of Debian that this machine runs."""

    def __init__(self, root, log):
        self.log = log
        self.root = root
        self.address = "127.0.0.1"
        self.port = PORTS.take()
        self.node = None
        self.prefix = "usr"

    def run(self, *command):
        environment = {**os.environ, "DEBIAN_FRONTEND": "noninteractive"}
        return execute("chroot", self.root, *command, env=environment)

    def install(self, package, *options):
        shutil.copy(package, self.root / "tmp")
        return self.run("apt-get", "install", "-y", "--no-install-recommends", *options, f"/tmp/{package.name}")

    def configure(self):
        with (self.root / PROPERTIES).open("a") as file:
            file.write(f"server.port={self.port}\nnacre.http.address={self.address}\n")
            file.write("nacre.health.denied-networks=0.0.0.0/0,::/0\n")
        if self.address != "127.0.0.1":
            self.open_to_others()

    def open_to_others(self):
        with (self.root / PROPERTIES).open("a") as file:
            file.write(f"{AUTH_OFF}\n")

    def start(self):
        """As the unit says. Returns when the node has reported that it is ready."""
        unit = (self.root / self.prefix / "lib/systemd/system/nacre.service").read_text()
        command = next(x for x in unit.splitlines() if x.startswith("ExecStart=")).removeprefix("ExecStart=")
        group = "nacre" if "\nGroup=nacre\n" in unit else self.run("id", "-gn", "nacre").strip()
        if not (self.root / DATA).exists():  # StateDirectory
            self.run("install", "-d", "-o", "nacre", "-m", "700", f"/{DATA}")
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as manager:
            path = self.root / "run/notify"
            path.unlink(missing_ok=True)
            manager.bind(str(path))
            path.chmod(0o777)
            manager.settimeout(TIMEOUT_S)
            self.node = PROCESSES.start(
                ["chroot", f"--userspec=nacre:{group}", self.root, *shlex.split(command)],
                env={"PATH": os.environ["PATH"], "NOTIFY_SOCKET": "/run/notify"}, stdout=self.log, stderr=self.log,
            )
            while (message := manager.recv(999)).startswith(b"EXTEND_TIMEOUT_USEC="):
                pass  # the node is still starting
            check_equal(message, b"READY=1\nSTATUS=ready", "what systemd would receive")

    def stop(self):
        check_equal(PROCESSES.end(self.node, signal.SIGTERM), 0, "exit status of the node")

    def store_data(self):
        """Configures and starts the service."""
        self.configure()
        self.start()
        instance = {"serviceName": "shop", "ip": "10.0.0.1", "port": 80, "ephemeral": "false"}
        check_equal(self.ask("POST", "instance", **instance), "ok", "registration")

    def check_data(self, when):
        """The node only has this port if its settings are kept too."""
        self.start()
        check("10.0.0.1" in self.ask("GET", "instance/list", serviceName="shop"), f"data {when}")
        self.stop()

    def ask(self, method, path, **parameters):
        status, text = self.request(method, f"/nacos/v1/ns/{path}", **parameters)
        check_equal(status, 200, f"status of {path}, with {text}")
        return text

    def request(self, method, path, **parameters):
        """@returns status and text"""
        target = f"{path}?{urllib.parse.urlencode(parameters)}"
        return web.send(f"{self.address}:{self.port}", method, target).status_and_text()


def check_unit(machine):
    if "--offline" in machine.run("systemd-analyze", "--help"):  # that of Debian 11 needs a running systemd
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


def check_refused(machine, *installer):
    """The installer fails, and names the remedy."""
    output = machine.run("sh", "-c", '! "$@"', "sh", *installer)
    check_equal(output.count(REMEDY), 1, f"remedies in {output}")


def reporting(version):
    """A program that only prints its version."""
    return f"#!/bin/sh\necho nacre {version}\n"


def stub_deb(run, name, version, postrm=""):
    """A package whose program only prints its version. dpkg remembers it until a purge, as it has a `postrm`."""
    files = run.new_folder("stub") / "files"
    package_version = f"{version.replace('-', '~')}+1"
    other = "nacre-static" if name == "nacre" else "nacre"
    for path, text in {
        "DEBIAN/control": f"Package: {name}\nVersion: {package_version}\nArchitecture: all\nConflicts: {other}\n"
                          "Maintainer: nacre\nDescription: a stub\n",
        "DEBIAN/postrm": f"#!/bin/sh\n{postrm}\n",
        "usr/bin/nacre": reporting(version),
    }.items():
        (files / path).parent.mkdir(parents=True, exist_ok=True)
        (files / path).write_text(text)
    execute("chmod", "-R", "755", files)
    package = files.with_name(f"{name}_{package_version}.deb")
    execute("dpkg-deb", "--build", files, package)
    return package


def make_deb(build, version, folder):
    execute("cpack", "--config", build / "CPackConfig.cmake", "-G", "DEB", "-R", version, "-B", folder)
    return next(folder.glob(f"nacre_{version}_*.deb"))


def check_documents_of_deb(package, files):
    """Checks what lintian requires of them. `files` is the folder with the extracted package."""
    name, version = (execute("dpkg-deb", "--field", package, x).strip() for x in ("Package", "Version"))
    folder = files / "usr/share/doc" / name
    licences = (folder / "copyright").read_text()
    for terms in (APACHE_TERMS, "TERMS AND CONDITIONS FOR COPYING"):
        check(terms not in licences, f"the copyright file has the full text of a common licence: {terms}")
    check_equal(execute("dpkg-parsechangelog", "-l", folder / "changelog.gz", "-S", "Version").strip(), version,
                "the version in the changelog")
    notes = gzip.decompress((folder / "NEWS.gz").read_bytes())
    check(notes.startswith(b"# Changelog"), "the notes of the releases")


def check_life_of_deb(machine, name, first, second):
    """Installs, uses, upgrades, removes and purges the package."""
    root = machine.root
    machine.install(first)
    check("nacre 0" in machine.run("nacre", "--version"), "the program runs")
    check((root / "usr/share/bash-completion/completions/nacre").stat().st_size > 0, "completion")
    check("\nweb console\n" in (root / f"usr/share/doc/{name}/copyright").read_text(), "licences of the console")
    check(all(x.startswith("#") for x in (root / PROPERTIES).read_text().splitlines()), "the options set nothing")
    machine.run("test", "-x", "/usr/share/nacre/restart-service")
    check_unit(machine)
    machine.store_data()
    check_backup(machine)

    machine.install(second)
    check_equal(machine.run("dpkg-query", "-W", "-f", "${Version}", name), VERSIONS[1], "version")
    machine.check_data("after the upgrade")

    machine.run("apt-get", "remove", "-y", name)
    check((root / DATA / "store.db").exists() and (root / PROPERTIES).exists(), "removing keeps the data")
    check(not (root / "usr/bin/nacre").exists(), "removing deletes the program")
    machine.run("apt-get", "purge", "-y", name)
    check(not (root / DATA).exists() and not (root / "etc/nacre").exists(), "purging deletes the data")
