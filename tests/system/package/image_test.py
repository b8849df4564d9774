"""Builds the container image for both architectures with Buildah, and starts it in a root of its own.

The files of scripts/portable stand in for the stage that builds them, and a new Debian for the base image.
Needs root, and a machine that runs programs for ARM64."""

import asyncio
import json
import os
import signal
import subprocess

from tests.harness import dns_wire, xds_wire
from tests.harness.checks import Unavailable, check, check_equal
from tests.harness.linux import has_own_network
from tests.harness.processes import PROCESSES
from tests.harness.program import ROOT, isolate, main, require
from tests.system.cluster.names import replace_files
from tests.system.discovery.instances import register
from tests.system.package.machine import execute, mmdebstrap
from tests.system.portable import uses

BASE = "docker.io/library/debian:bookworm-slim"
TOOLS = ("curl", "wget", "nc", "ping")


class Image:
    def __init__(self, run, arch):
        self.arch = arch
        self.folder = run.new_folder(arch)
        self.storage = ["--root", self.folder / "images", "--runroot", self.folder / "run", "--storage-driver", "vfs"]
        self.files = ROOT / "build/portable" / arch
        self.create_base()
        self.buildah("build", "--pull-never", "--isolation", "chroot", "--platform", f"linux/{arch}", "-t", "nacre",
                     "--build-context", f"files={self.files}", "-f", "packaging/container/Containerfile", ".")
        self.settings = json.loads(self.buildah("inspect", "--type", "image", "nacre"))["OCIv1"]["config"]
        self.root = self.buildah("mount", self.buildah("from", "--pull-never", "--arch", arch, "nacre"))

    def buildah(self, *arguments):
        done = subprocess.run(["buildah", *self.storage, *arguments], cwd=ROOT, capture_output=True, text=True,
                              check=False)
        check(done.returncode == 0, f"buildah {arguments} failed:\n{done.stdout[-3000:]}{done.stderr[-3000:]}")
        return done.stdout.strip()

    def create_base(self):
        container = self.buildah("from", "--arch", self.arch, "scratch")
        options = ("--variant=apt", f"--arch={self.arch}", "--skip=check/qemu", "--dpkgopt=path-exclude=/usr/share/doc/*")
        execute(*mmdebstrap("bookworm", *options), self.buildah("mount", container))
        self.buildah("config", "--arch", self.arch, "--env", "PATH=/usr/local/bin:/usr/sbin:/usr/bin", container)
        self.buildah("commit", "--rm", container, BASE)


async def check_discovery(node):
    register(node, "gift-cards", "10.0.0.1")
    check_equal(dns_wire.ask(("127.0.0.2", 5353), "gift-cards.nacos").addresses(), ["10.0.0.1"], "the answer of DNS")
    stream = await xds_wire.open_stream(18848)
    stream.request(xds_wire.ENDPOINTS, "gift-cards")
    (assignment,) = xds_wire.resources(await stream.response())
    check_equal(xds_wire.endpoints(assignment), ["10.0.0.1:8080"], "the answer of xDS")


def check_image(run, image):
    execute("dpkg-deb", "--extract", next(image.files.glob("*.deb")), image.folder / "deb")
    for name in ("usr/bin/nacre", "usr/share/nacre/libraries.txt", "usr/share/nacre/licences.txt"):
        execute("cmp", image.folder / "deb" / name, f"{image.root}/{name}")
    execute("mount", "-t", "proc", "proc", f"{image.root}/proc")
    node = run.node(image.arch)
    variables = dict(x.split("=", 1) for x in image.settings["Env"])
    variables |= {"SERVER_PORT": str(node.port), "NACRE_HEALTH_DENIED_NETWORKS": "0.0.0.0/0,::/0",
                  "NACOS_NAMING_DNS_ENABLED": "true", "NACOS_NAMING_DNS_BIND_ADDRESS": "0.0.0.0",
                  "NACOS_ISTIO_MCP_SERVER_ENABLED": "true"}
    inside = ["chroot", image.root, "env", "-C", image.settings["WorkingDir"]]
    try:
        for is_first in (True, False):
            node.process = PROCESSES.start([*inside, *image.settings["Entrypoint"]], env=variables, stdout=node.log,
                                           stderr=node.log)
            node.await_ready()
            if is_first:
                uses.store_things(node)
            uses.check_things(node)
            asyncio.run(check_discovery(node))
            check_equal(os.stat(f"/proc/{node.process.pid}").st_uid, 1000, "the user of the node")
            check(execute(*inside, "nacre", "status", env=variables).startswith("The node is healthy."), "a command")
            execute(*inside, "curl", "-f", "localhost:8080/v3/console/health/readiness", env=variables)
            check_equal(PROCESSES.end(node.process, signal.SIGTERM), 0, "exit status")
        for tool in TOOLS:
            execute(*inside, "sh", "-c", f"command -v {tool}", env=variables)
    finally:
        execute("umount", "--lazy", f"{image.root}/proc")


def test(run):
    if os.geteuid() != 0:
        raise Unavailable("needs root")
    require("buildah", "mmdebstrap")
    replace_files({})  # Buildah's mounts end with this program
    run.folder.chmod(0o755)  # for apt's own user
    images = [Image(run, x) for x in ("amd64", "arm64")]
    isolate()  # only the build downloads
    check(has_own_network(), "the node gets a network of its own")
    for image in images:
        check_image(run, image)
        print(f"passed {image.arch}")


if __name__ == "__main__":
    main(test, __doc__, own_network=False)
