"""Software that tests install from package registries, and keep for the next run."""

import fcntl
import hashlib
import pathlib
import shlex
import shutil
import subprocess
import time

from tests.harness.checks import Failed

FETCH_TIMEOUT_S = 900
PAUSES_BEFORE_RETRY_S = (5, 20)


def installed(folder, recipe, install):
    """Calls `install(folder)` in an empty folder, unless it has been completed with this recipe.
    A recipe is a list of strings and of paths, whose contents count. @returns the folder"""
    folder = pathlib.Path(folder).absolute()
    folder.parent.mkdir(parents=True, exist_ok=True)
    stamp = folder / "installed"
    # Programs run in parallel. The lock is next to the folder, because the folder is removed.
    with open(folder.with_name(f"{folder.name}.lock"), "wb") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        # What is installed may contain its own path, as a virtual environment of Python does.
        wanted = digest([str(folder), *recipe])
        if not stamp.exists() or stamp.read_text() != wanted:
            if folder.exists():
                stamp.unlink(missing_ok=True)
                shutil.rmtree(folder)
            folder.mkdir()
            install(folder)
            stamp.write_text(wanted)
    return folder


def conda_environment(folder, *packages):
    """Installs packages of conda-forge with micromamba. @returns the environment's prefix, inside of `folder`"""
    prefix = pathlib.Path(folder).absolute() / "env"
    command = ["micromamba", "create", "-y", "-q", "-p", str(prefix), "-c", "conda-forge", *packages]
    installed(folder, command, lambda x: fetch(command, x))
    return prefix


def digest(recipe):
    total = hashlib.sha256()
    for part in recipe:
        content = part.read_bytes() if isinstance(part, pathlib.Path) else part.encode()
        total.update(hashlib.sha256(content).digest())
    return total.hexdigest()


def fetch(command, cwd, log=None):
    """Runs a command that downloads. It is repeated after a failure, because a registry may be
    unreachable for a moment. Its output goes to the file `log`, or to that of this program."""
    for pause_s in (*PAUSES_BEFORE_RETRY_S, None):
        status = subprocess.run(
            command, cwd=cwd, stdin=subprocess.DEVNULL, stdout=log, stderr=log, timeout=FETCH_TIMEOUT_S, check=False
        ).returncode
        if status == 0:
            return
        if pause_s is None:
            raise Failed(f"{shlex.join(map(str, command))} ended with status {status}")
        time.sleep(pause_s)
