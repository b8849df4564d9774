"""The previous release, which is built once from the history of this repository."""

import os
import platform
import shutil
import subprocess

from tests.harness.checks import Unavailable, check
from tests.harness.downloads import installed
from tests.harness.program import ROOT, absolute

PREVIOUS = "943164f7"  # 0.3.0. A clone may lack the tag


def built(downloads, commit, command, product):
    """Runs the shell command in a clone at this commit. @returns the file that matches the pattern `product`"""

    def build(folder):
        if subprocess.run(["git", "cat-file", "-e", commit], cwd=ROOT, check=False).returncode:
            raise Unavailable(f"this clone lacks the commit {commit}")
        clone = folder / "clone"
        subprocess.run(["git", "clone", "-q", "--no-checkout", ROOT, clone], check=True)
        subprocess.run(["git", "checkout", "-q", commit], cwd=clone, check=True)
        # The result must also run on a plain Debian, which lacks the libraries of a newer compiler.
        environment = {name: x for name, x in os.environ.items() if name != "CXX"}
        status = subprocess.run(command, shell=True, cwd=clone, env=environment, stdin=subprocess.DEVNULL,
                                check=False).returncode
        check(status == 0, f"{command} ended with status {status} at {commit}")
        shutil.move(next(clone.glob(product)), folder / name)
        shutil.rmtree(clone)

    name = os.path.basename(product).replace("*", "nacre")
    # The program uses the libraries of the system that has built it.
    recipe = [commit, command, platform.freedesktop_os_release()["PRETTY_NAME"]]
    return installed(downloads / f"{name}-{commit}", recipe, build) / name


def add_previous(parser):
    parser.add_argument(
        "--from", dest="previous", type=absolute, default=os.environ.get("NACRE_PREVIOUS") or None, metavar="PROGRAM",
        help=f"the previous release (default: $NACRE_PREVIOUS, or a build of commit {PREVIOUS})",
    )


def install_previous(options):
    """Gives `--from` its default. Needs the machine's network."""
    if not options.previous:
        command = "WEB_CONSOLE=OFF scripts/build deb"
        options.previous = built(options.downloads, PREVIOUS, command, "build/deb/nacre")
