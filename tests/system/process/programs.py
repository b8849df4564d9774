"""Programs that tests write themselves."""

import pathlib
import shlex
import subprocess

from tests.harness.checks import Unavailable

WITH_OWN_MOUNTS = ("unshare", "--user", "--map-root-user", "--mount")


def write_program(path, content):
    """Another process writes the file. If this one did, a child that another thread forks would have the
    file open for a moment, and the kernel would refuse to run it."""
    subprocess.run(["sh", "-c", 'cat >"$0" && chmod 755 "$0"', path], input=content, check=True)
    return str(path)


def require_own_mounts():
    done = subprocess.run([*WITH_OWN_MOUNTS, "true"], capture_output=True, text=True, check=False)
    if done.returncode:
        raise Unavailable(f"this machine refuses user namespaces ({done.stderr.strip()})")


def with_mounts(path, binary, commands):
    """Writes a program that runs these shell commands in a mount namespace of its own, and then the binary.
    The variable UNSHARE adds options of `unshare`, and WITH is a command that runs the binary."""
    require_own_mounts()
    inside = shlex.quote(f'{commands} && exec $WITH "$@"')
    script = f'exec {shlex.join(WITH_OWN_MOUNTS)} $UNSHARE sh -c {inside} sh {shlex.quote(binary)} "$@"'
    return write_program(path, f"#!/bin/sh\n{script}\n".encode())


def on_full_disk(node):
    """Makes the node start with a full disk of its own. @returns a function that makes room"""
    disk = node.folder / "disk"
    disk.mkdir()
    node.binary = with_mounts(node.folder / "with-full-disk", node.binary, f"""
mount -t tmpfs -o size=1M tmpfs {disk} && mkdir -m 700 {disk}/data && ! cat /dev/zero >{disk}/filler 2>/dev/null""")
    node.options = ["--data-dir", f"{disk}/data"]
    return lambda: pathlib.Path(f"/proc/{node.process.pid}/root{disk}/filler").unlink()
