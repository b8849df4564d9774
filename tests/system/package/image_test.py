"""Loads the container images of scripts/release with Buildah, and starts each in a root of its own.

Needs root, and a machine that runs binaries for ARM64."""

import asyncio
import json
import os
import signal
import subprocess

from tests.harness import dns_wire, xds_wire
from tests.harness.checks import Unavailable, check, check_equal
from tests.harness.linux import has_own_network
from tests.harness.processes import PROCESSES
from tests.harness.program import ROOT, main, require
from tests.system.cluster.names import replace_files
from tests.system.discovery.instances import register
from tests.system.package.machine import DIST, execute
from tests.system.portable import uses

DATA = "/home/nacos/data"
TOOLS = ("curl", "wget", "nc", "ping")


class Image:
    def __init__(self, run, arch):
        self.arch = arch
        self.folder = run.new_folder(arch)
        self.storage = ["--root", self.folder / "images", "--runroot", self.folder / "run", "--storage-driver", "vfs"]
        self.deb = next(DIST.glob(f"*_{arch}.deb"))
        loaded = self.buildah("pull", "-q", f"docker-archive:{next(DIST.glob(f'*-{arch}.image.tar'))}")
        self.settings = json.loads(self.buildah("inspect", "--type", "image", loaded))["OCIv1"]["config"]
        self.root = self.buildah("mount", self.buildah("from", "--pull-never", "--arch", arch, loaded))

    def buildah(self, *arguments):
        done = subprocess.run(["buildah", *self.storage, *arguments], cwd=ROOT, capture_output=True, text=True,
                              check=False)
        check(done.returncode == 0, f"buildah {arguments} failed:\n{done.stdout[-3000:]}{done.stderr[-3000:]}")
        return done.stdout.strip()


async def check_discovery(node):
    register(node, "gift-cards", "10.0.0.1")
    check_equal(dns_wire.ask(("127.0.0.2", 5353), "gift-cards.nacos").addresses(), ["10.0.0.1"], "the answer of DNS")
    stream = await xds_wire.open_stream(18848)
    stream.request(xds_wire.ENDPOINTS, "gift-cards")
    (assignment,) = xds_wire.resources(await stream.response())
    check_equal(xds_wire.endpoints(assignment), ["10.0.0.1:8080"], "the answer of xDS")


def check_image(run, image):
    execute("dpkg-deb", "--extract", image.deb, image.folder / "deb")
    for name in ("usr/bin/nacre", "usr/share/nacre/libraries.txt", "usr/share/nacre/licences.txt"):
        execute("cmp", image.folder / "deb" / name, f"{image.root}/{name}")
    execute("mount", "-t", "proc", "proc", f"{image.root}/proc")
    execute("mount", "--bind", "--mkdir", run.new_folder("volume"), f"{image.root}{DATA}")
    node = run.node(image.arch)
    variables = dict(x.split("=", 1) for x in image.settings["Env"])
    variables |= {"SERVER_PORT": str(node.port), "NACRE_HEALTH_DENIED_NETWORKS": "0.0.0.0/0,::/0",
                  "NACOS_NAMING_DNS_ENABLED": "true", "NACOS_NAMING_DNS_BIND_ADDRESS": "0.0.0.0",
                  "NACOS_ISTIO_MCP_SERVER_ENABLED": "true", "NACOS_AUTH_ENABLE": "false"}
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
            status = execute(*inside, "nacre", "status", env=variables)
            check(status.startswith("The node is healthy."), f"nacre status printed:\n{status}")
            execute(*inside, "curl", "-f", "localhost:8080/v3/console/health/readiness", env=variables)
            check_equal(PROCESSES.end(node.process, signal.SIGTERM), 0, "exit status")
        for tool in TOOLS:
            execute(*inside, "sh", "-c", f"command -v {tool}", env=variables)
    finally:
        execute("umount", "--lazy", f"{image.root}/proc", f"{image.root}{DATA}")


def test(run):
    if os.geteuid() != 0:
        raise Unavailable("needs root")
    require("buildah")
    replace_files({})  # Buildah's mounts end with this program
    images = [Image(run, x) for x in ("amd64", "arm64")]
    check(has_own_network(), "the node gets a network of its own")
    for image in images:
        check_image(run, image)
        print(f"passed {image.arch}")


if __name__ == "__main__":
    main(test, __doc__)
