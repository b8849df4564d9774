"""Clones HEAD into a new, minimal root of Debian 13, makes the package there, installs it, and registers an instance.

Also checks that apt finds the packages of all stages and scripts there. Needs root."""

import re
import shutil
import subprocess

from tests.harness.checks import check, check_equal
from tests.harness.program import ROOT, main, require
from tests.system.package import stand_in
from tests.system.package.machine import debian, execute
from tests.system.package.mirrors import conda_forge

PRESETS = ("release", "dev", "fuzz", "editor", "deb", "amd64", "arm64")


def packages_of_stages(run):
    """A stage installs its packages first, and fails later on this stand-in for a machine."""
    machine = stand_in.Machine(run)
    machine.replace("scripts/packages")
    for name in ("dpkg", "dpkg-architecture", "tr"):
        (machine.programs / name).symlink_to(shutil.which(name))
    stages = re.findall(r"^stage_(\w+)\(\)", (ROOT / "scripts/test").read_text(), re.MULTILINE)
    machine.call("test", *stages, status=1)
    for preset in PRESETS:
        machine.call("tools", preset)
    return {name for call in machine.calls_of("packages") for name in call.split()[1:]}


def packages_of_other_scripts():
    calls = execute("git", "grep", "-h", "-o", "-P", r'scripts/packages"?(,? "?[a-z][-+.\w]+"?)+', "--", ".", ":!*.md",
                    ":!tests/system", ":!scripts/tools", ":!*Containerfile", cwd=ROOT)
    return {name for call in calls.splitlines() for name in re.findall(r"[-+.\w]+", call)[2:]}


def check_packages(machine, names):
    check({"slapd", "libcaf-dev", "clang-tidy-22", "gh"} <= names, f"the list is incomplete: {names}")
    listed = machine.run("apt-cache", "show", *names)
    # scripts/packages would never take a virtual package for installed.
    check_equal(names - set(re.findall(r"^Package: (.*)", listed, re.MULTILINE)), set(), "missing packages")
    machine.run("apt-get", "install", "--simulate", "--no-remove", "--no-install-recommends", *names)


def make_package(machine):
    execute("git", "clone", "-q", f"file://{ROOT}", machine.root / "root/nacre")
    # npm gets this machine's registry and CA certificates, as apt has got its mirrors.
    shutil.copy("/etc/ssl/certs/ca-certificates.crt", machine.root / "root/trusted.pem")
    registry = execute("npm", "config", "get", "registry").strip()
    (machine.root / "root/.npmrc").write_text(f"registry={registry}\ncafile=/root/trusted.pem\n")
    shutil.copy(shutil.which("micromamba"), machine.root / "usr/local/bin")
    (machine.root / "root/.condarc").write_text("ssl_verify: /root/trusted.pem\n")
    environment = {"HOME": "/root", "PATH": "/usr/local/bin:/usr/sbin:/usr/bin", "CONDA_MIRROR": conda_forge()}
    for script, *words in (["packaging/container/install-toolchain", "g++", "cmake", "node"], ["scripts/package"]):
        done = subprocess.run([shutil.which("chroot"), machine.root, f"/root/nacre/{script}", *words],
                              stdout=machine.log, stderr=machine.log, env=environment, check=False)
        check_equal(done.returncode, 0, f"exit status of {script}")
    return next((machine.root / "root/nacre/build").glob("nacre_*.deb"))


def test(run):
    require("micromamba")
    names = packages_of_stages(run) | packages_of_other_scripts()
    with debian(run, "trixie", "--include=git") as machine:
        check_packages(machine, names)
        machine.install(make_package(machine))
        machine.store_data()
        machine.stop()
        machine.check_data("after a restart")


if __name__ == "__main__":
    main(test, __doc__, own_network=False)
