"""Builds the image as deploy/compose.yaml describes it, from a clone of HEAD with Git's defaults for Windows.

Compose reads the file, and Buildah builds. The build's network has only two servers: `origin`, which
the stand-in for the base image uses by default, and `mirror`. Needs root."""

import concurrent.futures
import json
import os
import re
import shutil
import subprocess
import time

from tests.harness.certificates import Authority
from tests.harness.checks import Unavailable, check, check_equal
from tests.harness.downloads import conda_environment
from tests.harness.guides import blocks_in
from tests.harness.linux import enter_a_new_network, forget_proxies
from tests.harness.program import ROOT, main, require
from tests.system.cluster.names import replace_files
from tests.system.package.machine import execute, mmdebstrap
from tests.system.package.mirrors import SUITE, Mirror, SecurityUpdates, conda_forge, debian_of_this_machine

ORIGIN = "http://127.77.0.2:8000"
MIRROR_HOST = "127.77.0.3"
MIRROR = f"https://{MIRROR_HOST}:8000"
DEFAULT_BASE = f"docker.io/library/debian:{SUITE}-slim"
DEFAULT_MICROMAMBA = "docker.io/mambaorg/micromamba:2-debian12-slim"
SOURCES = {"debian", "debian-security", "conda-forge", "npm"}
SETTINGS = {"BASE_IMAGE": f"{MIRROR_HOST}:8000/debian:slim", "MICROMAMBA_IMAGE": f"{MIRROR_HOST}:8000/micromamba:2",
            "DEBIAN_MIRROR": f"{MIRROR}/debian/", "CONDA_MIRROR": f"{MIRROR}/conda-forge/", "NPM_MIRROR": f"{MIRROR}/npm/"}
# As Notepad saves them, and with the slashes that mirrors print.
MIRRORS = "".join(f"{name}={value}\r\n" for name, value in SETTINGS.items())


class Site:
    def __init__(self, run):
        self.run, self.log = run, run.log("buildah")
        self.clone, self.images = run.folder / "clone", run.new_folder("served")
        self.storage = ["--root", run.folder / "images", "--runroot", run.folder / "run"]
        self.debian, self.conda = debian_of_this_machine(), conda_forge()
        self.npm = execute("npm", "config", "get", "registry").strip().rstrip("/")
        self.security = SecurityUpdates(run, self.debian)
        self.security.publish("sed")  # as always, the base image lacks the latest updates
        authority = Authority(run.folder, "mirror")
        self.create_base(authority)
        self.create_image(DEFAULT_MICROMAMBA, "micromamba", shutil.which("micromamba"), "/bin/micromamba")
        execute("git", "clone", "-c", "core.autocrlf=true", "-c", "core.symlinks=false", f"file://{ROOT}", self.clone)
        forget_proxies()
        # Only this thread leaves the machine's network.
        self.outside = concurrent.futures.ThreadPoolExecutor(1)
        self.outside.submit(os.getpid).result()
        enter_a_new_network(as_root=True)
        self.origin = Mirror(ORIGIN, self)
        self.mirror = Mirror(MIRROR, self, authority.issue(f"IP:{MIRROR_HOST}"))
        for server in (self.origin, self.mirror):
            self.outside.submit(server.start).result()

    def publish_updates(self, *names):
        self.outside.submit(self.security.publish, *names).result()

    def buildah(self, *arguments):
        return subprocess.run(["buildah", *self.storage, *arguments], stdout=subprocess.PIPE, stderr=self.log,
                              text=True, check=True).stdout.strip()

    def create_base(self, authority):
        """Like Debian's image, it has no CA certificates. It trusts `authority` once they are installed."""
        root = self.run.new_folder("root")
        execute(*mmdebstrap(SUITE, "--variant=apt"), root, f"deb {self.debian} {SUITE} main")
        (root / "etc/apt/sources.list").unlink()
        keyring = "usr/share/keyrings/debian-archive-keyring.gpg"
        (root / keyring).write_bytes((root / keyring).read_bytes() + self.security.key.read_bytes())
        (root / "etc/apt/sources.list.d/debian.sources").write_text("\n".join(
            f"Types: deb\nURIs: {ORIGIN}/{path}\nSuites: {suites}\nComponents: main\nSigned-By: /{keyring}\n"
            for path, suites in (("debian", f"{SUITE} {SUITE}-updates"), ("debian-security", f"{SUITE}-security"))))
        # Without them, a package that is needed again is downloaded again.
        (root / "etc/apt/apt.conf.d/no-caches").write_text('APT::Keep-Downloaded-Packages "false";\n')
        (root / "root/.npmrc").write_text(f"registry={ORIGIN}/npm\n")
        (root / "root/.condarc").write_text(f"channel_alias: {ORIGIN}\n")
        execute("install", "-D", authority.file, root / "usr/local/share/ca-certificates/mirror.crt")
        self.create_image(DEFAULT_BASE, "debian", root, "/")

    def create_image(self, local_name, name_in_mirror, files, target):
        container = self.buildah("from", "scratch")
        self.buildah("add", container, files, target)
        self.buildah("config", "--env", "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin", container)
        self.buildah("commit", "--rm", container, local_name)
        self.buildah("push", local_name, f"oci:{self.images / name_in_mirror}")

    def build(self, settings, *options):
        """@param settings lines of .env
        @returns the exit status"""
        (self.clone / "deploy/.env").write_text(f"{settings}UNPATCHED=ON")  # no line end, as editors leave it
        (start,) = blocks_in("start/container.md", "A cluster with Docker Compose")
        execute("bash", "-e", "-c", start.replace("docker compose", ": "), cwd=self.clone)
        config = execute(self.run.options.compose, "config", "--format", "json", cwd=self.clone / "deploy")
        services = json.loads(config)["services"]
        check(not any(MIRROR_HOST in str(x["environment"]) for x in services.values()), "a node gets a mirror's URL")
        build = services["nacre1"]["build"]
        arguments = [f"--build-arg={name}={value}" for name, value in build["args"].items()]
        # The compiler's cache only saves time: it has no downloads.
        compiled = self.run.options.downloads / "image-ccache"
        compiled.mkdir(exist_ok=True)
        start = time.monotonic()
        status = subprocess.run(
            ["buildah", *self.storage, "build", "--layers", "--isolation=chroot", "--tls-verify=false", "--tag=nacre",
             f"--volume={compiled}:/root/.cache/ccache", *arguments, *options, "-f", build["dockerfile"], "."],
            cwd=build["context"], stdout=self.log, stderr=self.log, check=False).returncode
        print(f"a build took {time.monotonic() - start:.0f} s")
        return status

    def downloads_of_build(self):
        """With the mirrors. @returns the packages and the sources of libraries, and all requests to npm and
        conda-forge"""
        check_equal(self.build(MIRRORS), 0, "exit status of the build")
        check_equal(self.origin.take_requests(), [], "requests that bypassed the mirror")
        return [x for x in self.mirror.take_requests() if re.search(r"^/(npm|conda-forge)/|/pool/|\.deb$|/blobs/", x)]

    def in_image(self, *command):
        container = self.buildah("from", "--pull-never", "nacre")
        output = self.buildah("run", "--isolation=chroot", container, *command)
        self.buildah("rm", container)
        return output

    def change(self, path, old, new):
        file = self.clone / path
        check(old in file.read_text(), f"{path} lacks {old}")
        file.write_text(file.read_text().replace(old, new, 1))


def check_empty_values(site):
    check_equal(site.build("".join(f"{x}=\n" for x in SETTINGS), "--target=console"), 0, "exit status")
    check_equal({x.split("/")[1] for x in site.origin.take_requests()}, SOURCES, "sources")
    check_equal(site.mirror.take_requests(), [], "requests to the mirror")


def check_other_values(site):
    site.origin.redirects_to = MIRROR
    check_equal(site.build(f"DEBIAN_MIRROR={ORIGIN}/debian\n", "--target=base"), 0, "exit status with a redirect to HTTPS")
    site.origin.redirects_to = None
    check(site.build(f"DEBIAN_MIRROR={MIRROR_HOST}\n", "--target=base") != 0, "a host is no mirror")
    site.log.seek(0)
    check("DEBIAN_MIRROR must be a URL" in site.log.read(), "the error says what is wrong")
    site.mirror.take_requests()


def check_first_build(site):
    kinds = {x.split("/")[1] for x in site.downloads_of_build()}
    check_equal(kinds, SOURCES | {"v2"}, "downloads from the mirror")
    version = site.in_image("nacre", "--version")
    check(execute("git", "rev-parse", "--short=12", "HEAD", cwd=site.clone).strip() in version, version)
    check("dirty" not in version, version)
    check_equal(site.in_image("stat", "-c", "%U:%g %a", "/home/nacos/data"), "nacos:0 770", "the folder of the data")
    saved = site.run.folder / "saved"
    site.buildah("push", "--disable-compression", "nacre", f"dir:{saved}")
    check_equal([x.name for x in saved.iterdir() if MIRROR_HOST.encode() in x.read_bytes()], [],
                "parts of the image that name the mirror")
    check(ORIGIN in site.in_image("apt-get", "update", "--print-uris"), "apt has the sources of the base image")


def check_changed_source(site):
    site.change("config/build_commit.cmake", '"@commit@"', '"changed"')
    check_equal(site.downloads_of_build(), [], "downloads after a change")
    check("changed" in site.in_image("nacre", "--version"), "the image has the change")


def check_update_of_the_system(site):
    site.publish_updates("wget")
    site.change("docs/start/container.md", "nacre", "Nacre")  # leaves the package as it is
    check_equal(site.downloads_of_build(), ["/debian-security/./wget_fixed.deb"], "downloads after an update")
    check(site.in_image("dpkg-query", "-W", "wget").endswith("+fixed"), "the image has the update")


def check_update_of_the_binary(site):
    """A library, and a tool that the cache has."""
    site.publish_updates("libyaml-cpp-dev", "ninja-build")
    site.change("docs/start/container.md", "nacre", "Nacre")
    check("/debian-security/./ninja-build_fixed.deb" in site.downloads_of_build(), "the tool is upgraded")
    libraries = site.in_image("cat", "/usr/share/nacre/libraries.txt")
    check(re.search(r"yaml-cpp .*\+fixed", libraries), f"the binary lacks the update:\n{libraries}")
    site.change("docs/start/container.md", "nacre", "Nacre")
    check_equal([x for x in site.downloads_of_build() if not re.search("/(wget|ninja-build)_fixed", x)], [],
                "downloads of the next build, besides the newer tools")


def install(options):
    require("micromamba")
    options.compose = conda_environment(options.downloads / "compose", "docker-compose") / "bin/docker-compose"


def test(run):
    if os.geteuid() != 0:
        raise Unavailable("needs root")
    require("buildah", "mmdebstrap", "gpg", "npm")
    replace_files({})  # Buildah's mounts end with this program
    site = Site(run)
    try:
        for step in (check_empty_values, check_other_values, check_first_build, check_changed_source,
                     check_update_of_the_system, check_update_of_the_binary):
            step(site)
            print(f"passed {step.__name__}")
    finally:
        subprocess.run(["umount", "--lazy", run.folder / "images/overlay"], stderr=site.log, check=False)


if __name__ == "__main__":
    main(test, __doc__, install=install, own_network=False)
