"""A browser uses the web console of real nodes. The tests themselves are in console/tests/browser/.

usage: console_test.py --nacre PATH --build FOLDER [--full] [--screenshots FOLDER] [TEXT...]

Without --full, it opens each page of a single node, and changes a few things. TEXT selects tests by a
part of their names. With --screenshots, it only saves pictures of all pages.

Ends with exit status 1 if anything failed, and 77 if chromium or npm is missing."""

import argparse
import hashlib
import json
import os
import pathlib
import secrets
import shutil
import subprocess
import sys
import tempfile
import time

HERE = pathlib.Path(__file__).resolve().parent
CONSOLE = HERE.parents[2] / "console"

from tests.harness.checks import eventually
from tests.harness.nodes import Node, cluster
from tests.harness.processes import PROCESSES
from tests.system.console import contents
from tests.system.console.sdks import connect_sdks
from tests.system.process import access

SKIPPED = 77
SERVICES = 100_000
SDKS = 30
PATIENCE_S = 120
ADMIN = "nacos"
SHORT = ("page ", "an instance is taken offline", "a change is published to all clients")


def install(build):
    """Copies the tests to a folder below `build`, with the packages that they need."""
    folder = build / "browser"
    shutil.rmtree(folder, ignore_errors=True)
    shutil.copytree(CONSOLE / "tests" / "browser", folder)
    packages = (CONSOLE / "package-lock.json").read_bytes()
    mark = build / "node_modules" / "installed"
    if not mark.exists() or mark.read_text() != hashlib.sha256(packages).hexdigest():
        for name in ("package.json", "package-lock.json", ".npmrc"):
            shutil.copy(CONSOLE / name, build)
        subprocess.run(["npm", "ci", "--ignore-scripts", "--loglevel=error"], cwd=build, check=True)
        mark.write_text(hashlib.sha256(packages).hexdigest())
    return folder


class Site:
    """Nodes with some of everything, and the browser that uses them."""

    def __init__(self, options, nodes, has_logins):
        self.options, self.nodes, self.has_logins = options, nodes, has_logins
        self.settings = ["nacre.grpc.rebalance=false"]
        if has_logins:
            self.settings.append("nacos.core.auth.enabled=true")
        self.passwords = {}

    def start(self, services=0):
        for node in self.nodes:
            node.patience_s = PATIENCE_S
            node.launch(settings=self.settings)
        for node in self.nodes:
            node.await_ready()
        if self.has_logins:
            self.add_admin()
        contents.fill(self.nodes[0])
        if self.has_logins:
            contents.add_users(self.nodes[0], self.passwords)
            contents.add_drafts(self.nodes[0], self.passwords)
        if services:
            start = time.monotonic()
            contents.register_many(self.nodes, services)
            print(f"registered {services} services in {time.monotonic() - start:.0f} s", flush=True)
        connect_sdks(self.nodes, SDKS, contents.STRANGE)

    def add_admin(self):
        first = self.nodes[0]
        code = access.read_secret(first, "first-admin-code")
        self.passwords[ADMIN] = secrets.token_hex(8)
        contents.send(first, "POST", "v1/auth/users/admin", code=code, password=self.passwords[ADMIN])
        for node in self.nodes:
            node.token = eventually(lambda x=node: self.log_in(x), PATIENCE_S, "the administrator can log in")

    def log_in(self, node):
        token = access.log_in(node, ADMIN, self.passwords[ADMIN])
        return token if isinstance(token, str) else None

    def browse(self, parts, texts=()):
        """Runs these parts of the tests. @returns whether all have passed"""
        plan = {
            "chromium": shutil.which("chromium"),
            "nodes": [x.address for x in self.nodes],
            "admin": ADMIN if self.has_logins else "",
            "passwords": self.passwords,
            "strange": contents.STRANGE,
            "strangeService": contents.STRANGE_SERVICE,
            "failures": str(self.options.failures),
            "pictures": str(self.options.screenshots or ""),
            "console": str(self.options.console or ""),
        }
        process = PROCESSES.start(
            ["node", "run.mjs", *parts, "--", *(self.options.texts or texts)],
            cwd=self.options.build / "browser",
            env={**os.environ, "CONSOLE_PLAN": json.dumps(plan)},
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            text=True,
        )
        for line in process.stdout:
            if line.startswith("order "):
                self.follow(*line.split()[1:])
                print("done", file=process.stdin, flush=True)
            else:
                print(line, end="", flush=True)
        return PROCESSES.wait(process, PATIENCE_S) == 0

    def follow(self, deed, number):
        node = self.nodes[int(number)]
        if deed == "kill":
            node.kill()
        else:
            node.launch(same_data=True, settings=self.settings)


def run(options, folder):
    """@returns whether all tests have passed"""

    def site(name, count, has_logins):
        home = pathlib.Path(folder, name)
        home.mkdir()
        logs = [open(options.build / f"{name}-{number}.log", "w") for number in range(count)]
        nodes = cluster(options.nacre, home, logs) if count > 1 else [Node(options.nacre, home, logs[0])]
        return Site(options, nodes, has_logins)

    if options.screenshots:
        pictured = site("pictured", 3, True)
        pictured.start()
        return pictured.browse(["pictures"])
    if not options.full:
        single = site("single", 1, False)
        single.start()
        return single.browse(["visits", "instances", "configurations"], SHORT)
    changes = ["instances", "services", "configurations", "cluster", "bridges"]
    closed = site("closed", 3, True)
    closed.start(SERVICES)
    passed = closed.browse(["first-page", "looks", "texts", *changes, "review", "access", "rights", "outage"])
    PROCESSES.kill_all()
    free = site("open", 3, False)
    free.start()
    return free.browse(["visits", *changes]) and passed


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--nacre", type=pathlib.Path, required=True)
    parser.add_argument("--build", type=pathlib.Path, required=True, help="folder for npm packages, logs and pictures")
    parser.add_argument("--full", action="store_true", help="three nodes with very many services, and every action")
    parser.add_argument("--screenshots", type=pathlib.Path, metavar="FOLDER")
    parser.add_argument("--console", type=pathlib.Path, metavar="FOLDER",
                        help="a console that `npm run build` has built, instead of the one in the program")
    parser.add_argument("texts", nargs="*", metavar="TEXT")
    options = parser.parse_args()
    if missing := [x for x in ("chromium", "npm") if not shutil.which(x)]:
        print(f"skipped: {' and '.join(missing)} missing")
        return SKIPPED
    for name in ("nacre", "build", "screenshots", "console"):
        if path := getattr(options, name):
            setattr(options, name, path.resolve())
    options.failures = options.build / "failures"
    shutil.rmtree(options.failures, ignore_errors=True)
    for path in (options.failures, options.screenshots):
        if path:
            path.mkdir(parents=True, exist_ok=True)
    install(options.build)
    with tempfile.TemporaryDirectory() as folder:
        try:
            return 0 if run(options, folder) else 1
        finally:
            PROCESSES.kill_all()


if __name__ == "__main__":
    sys.exit(main())
