"""Programs that tests write themselves."""

import pathlib
import subprocess


def write_program(path, content):
    """Another process writes the file. If this one did, a child that another thread forks would have the
    file open for a moment, and the kernel would refuse to run it."""
    subprocess.run(["sh", "-c", 'cat >"$0" && chmod 755 "$0"', path], input=content, check=True)
    return str(path)


def on_full_disk(node):
    """Makes the node start with a full disk of its own. @returns a function that makes room"""
    disk = node.folder / "disk"
    disk.mkdir()
    script = f"""#!/bin/sh
exec unshare --user --map-root-user --mount sh -c '
  mount -t tmpfs -o size=1M tmpfs {disk} && mkdir -m 700 {disk}/data
  cat /dev/zero >{disk}/filler 2>/dev/null
  exec {node.binary} "$@"' sh "$@"
"""
    node.binary = write_program(node.folder / "with-full-disk", script.encode())
    node.options = ["--data-dir", f"{disk}/data"]
    return lambda: pathlib.Path(f"/proc/{node.process.pid}/root{disk}/filler").unlink()
