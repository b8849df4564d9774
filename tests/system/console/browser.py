"""Runs the tests of console/tests/browser/ in Chromium."""

import json
import os
import shutil
import subprocess
import time

from tests.harness.downloads import fetch, installed
from tests.harness.processes import PROCESSES
from tests.harness.program import ROOT, absolute, require

CONSOLE = ROOT / "console"
PACKAGE_FILES = [CONSOLE / x for x in ("package.json", "package-lock.json", ".npmrc")]
EXIT_TIMEOUT_S = 120


def add_options(parser):
    parser.add_argument("--failures", type=absolute, default=ROOT / "build/failures", metavar="FOLDER",
                        help="gets a subfolder with pictures if a browser's test fails (default: build/failures)")
    parser.add_argument("--screenshots", type=absolute, metavar="FOLDER", help="save pictures of the pages there")
    parser.add_argument("--console", type=absolute, metavar="FOLDER",
                        help="a console that `npm run build` has built, instead of the one in the program")


def require_programs():
    require("chromium", "node", "npm")


def packages_folder(options):
    return options.downloads / "browser"


def install(options):
    def install_packages(folder):
        for file in PACKAGE_FILES:
            shutil.copy(file, folder)
        fetch(["npm", "ci", "--ignore-scripts", "--loglevel=error"], folder)

    require_programs()
    installed(packages_folder(options), PACKAGE_FILES, install_packages)


def browse(run, parts, plan, texts=(), follow_order=None):
    """Runs the tests in the files `parts`, or only those whose names contain one of the `texts`.
    `follow_order(*words)` does what a test asks for. @returns whether all have passed"""
    options = run.options
    # Node.js looks for packages next to a file, and other programs use the installed ones at the same time.
    folder = shutil.copytree(CONSOLE / "tests/browser", run.new_folder("browser"), dirs_exist_ok=True)
    (folder / "node_modules").symlink_to(packages_folder(options) / "node_modules")
    plan = {
        **plan,
        "chromium": shutil.which("chromium"),
        "failures": str(options.failures / f"{time.strftime('%Y%m%d-%H%M%S')}-{folder.name}"),
        "pictures": str(options.screenshots or ""),
        "console": str(options.console or ""),
    }
    process = PROCESSES.start(
        ["node", "run.mjs", *parts, "--", *texts],
        cwd=folder,
        # The profile of a killed browser is then removed with the folder of the run.
        env={**os.environ, "CONSOLE_PLAN": json.dumps(plan), "TMPDIR": str(run.folder)},
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        encoding="utf-8",
    )
    for line in process.stdout:
        if line.startswith("order "):
            follow_order(*line.split()[1:])
            print("done", file=process.stdin, flush=True)
        else:
            print(line, end="")
    return PROCESSES.wait(process, EXIT_TIMEOUT_S) == 0
