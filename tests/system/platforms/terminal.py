"""The shell of an operator who follows a guide."""

import os
import shutil
import subprocess
import time

from tests.harness.checks import check
from tests.harness.program import ROOT

# These variables would choose another engine or cluster than the one of the test.
FOREIGN = ("DOCKER_CONTEXT", "COMPOSE_", "HELM_", "KUBERNETES_")


class Terminal:
    """Its folder has a copy of deploy/."""

    def __init__(self, run, **variables):
        self.folder, self.log = run.new_folder("operator"), run.log("operator")
        self.patience_s = run.options.patience
        self.variables = {x: value for x, value in os.environ.items() if not x.startswith(FOREIGN)} | variables
        shutil.copytree(ROOT / "deploy", self.folder / "deploy", ignore=shutil.ignore_patterns(".env"))

    def attempt(self, script):
        """@returns the finished process"""
        print(f"$ {script.strip()}", file=self.log, flush=True)
        done = subprocess.run(["bash", "-eo", "pipefail", "-c", script], cwd=self.folder, env=self.variables,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                              timeout=self.patience_s, check=False)
        print(done.stdout, end="", file=self.log, flush=True)
        return done

    def run(self, script):
        """@returns what it prints"""
        done = self.attempt(script)
        check(done.returncode == 0, f"status {done.returncode} of {script.strip()}:\n{done.stdout}")
        return done.stdout

    def wait_for(self, probe, what):
        """Asks rarely, because each question costs a slow platform much."""
        deadline = time.monotonic() + self.patience_s
        while not (result := probe()):
            check(time.monotonic() < deadline, f"not within {self.patience_s} s: {what}")
            time.sleep(2)
        return result

    def repeat_until_success(self, script):
        self.wait_for(lambda: self.attempt(script).returncode == 0, script)
