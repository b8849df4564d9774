"""A stand-in for a machine, with a copy of the scripts."""

import shutil
import subprocess

from tests.harness.checks import TIMEOUT_S, check_equal
from tests.harness.program import ROOT

TOOLS = ("bash", "dirname", "grep", "sed", "awk", "xargs", "echo", "mkdir", "rm", "tee", "nice", "nproc", "head", "cut",
         "sort")
CURRENT = {"g++": "16.1.0", "cmake": "cmake version 4.4.0", "python3": "Python 3.15.0", "node": "v26.0.0",
           "npm": "11.0.0", "micromamba": "2.0.0"}


class Machine:
    """No package is installed, and its PATH has none of the real programs that could change that."""

    def __init__(self, run):
        self.root = run.new_folder("a folder")
        self.programs = self.root / "bin"
        self.programs.mkdir()
        (self.root / "build/release").mkdir(parents=True)
        (self.root / "calls").touch()
        shutil.copytree(ROOT / "scripts", self.root / "scripts")
        for name in TOOLS:
            (self.programs / name).symlink_to(shutil.which(name))
        for path in ("bin/apt-get", "bin/ctest", "scripts/build"):
            self.replace(path)
        self.report_versions(CURRENT)
        self.replace("bin/dpkg-query", "exit 1")
        self.replace("bin/sudo", 'shift; exec "$@"')

    def replace(self, path, commands=""):
        (self.root / path).write_text(f'#!/bin/sh\necho "${{0##*/}} $*" >>calls\n{commands}\n')
        (self.root / path).chmod(0o755)

    def report_versions(self, versions):
        for name, text in versions.items():
            self.replace(f"bin/{name}", f"echo {text}")

    def call(self, script, *words, status=0, **variables):
        environment = {"PATH": str(self.programs), **variables}
        done = subprocess.run([self.root / "scripts" / script, *words], cwd=self.root, env=environment,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                              timeout=TIMEOUT_S, check=False)
        check_equal(done.returncode, status, f"exit status after {done.stdout!r}")
        return done.stdout

    def calls_of(self, start):
        return [x for x in (self.root / "calls").read_text().splitlines() if x.startswith(start)]
