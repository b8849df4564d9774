"""Folders that stand in for other Linux systems: the program, a few files in /etc, and perhaps a C library."""

import shutil
import subprocess

from tests.harness.downloads import conda_environment, installed
from tests.system.package.machine import execute, mmdebstrap

# These modules crash a static program that loads them.
NAME_MODULES = "libc6,libnss-myhostname,libnss-systemd,libnss-resolve"
ETC = {
    "hosts": "127.0.0.1 localhost\n",
    "resolv.conf": "nameserver 127.0.0.1\n",
    "passwd": "root:x:0:0::/:/bin/sh\n",
    "nsswitch.conf": "passwd: compat systemd\nhosts: files myhostname resolve dns\n",
}


def debian_files(downloads, suite, packages):
    def install(folder):
        execute(*mmdebstrap(suite, "--variant=extract", f"--include={packages}"), folder / "files")

    return installed(downloads / f"{suite}-{packages.split(',')[0]}", [suite, packages], install) / "files"


def enterprise_files(downloads, glibc):
    """The real glibc of CentOS 7 (2.17) or EL 8 (2.28). None without micromamba."""
    if not shutil.which("micromamba"):
        return None
    prefix = conda_environment(downloads / f"glibc-{glibc}", f"sysroot_linux-64={glibc}")
    return prefix / "x86_64-conda-linux-gnu/sysroot"


def mount(*arguments):
    subprocess.run(["mount", *arguments], check=True)


def make_root(root, program, shared, files=None, has_proc=True):
    """Needs a mount namespace of its own. `shared` appears at the same path, and allows no programs.
    @returns the command that runs a program in the root"""
    mount("-t", "tmpfs", "tmpfs", root)
    if files:
        subprocess.run(["cp", "-a", f"{files}/.", root], check=True)
    for folder in ("etc", "dev", "proc", shared.relative_to("/")):
        (root / folder).mkdir(parents=True, exist_ok=True)
    for name, text in ETC.items():
        (root / "etc" / name).unlink(missing_ok=True)
        (root / "etc" / name).write_text(text)
    for device in ("null", "random", "urandom"):
        if not (root / "dev" / device).exists():
            subprocess.run(["cp", "-a", f"/dev/{device}", root / "dev"], check=True)
    shutil.copy(program, root / "nacre")
    mount("--bind", "-o", "noexec", shared, root / shared.relative_to("/"))
    if has_proc:
        mount("-t", "proc", "proc", root / "proc")
    return ["chroot", str(root)]
