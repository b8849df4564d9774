"""The person who types the commands of docs/migration/bridge.md."""

import os
import re
import subprocess
import time

from tests.harness.checks import check, check_equal
from tests.harness.peers.peer import TIMEOUT_S
from tests.harness.program import ROOT

UNHEALTHY = 10


def problems_in(status, output):
    """The findings of `nacre bridge check`, which has to have some."""
    found = "\n".join(x for x in output.splitlines() if x.startswith("problem:"))
    check(status == UNHEALTHY and found, f"nacre bridge check finds no problem: status {status}\n{output}")
    return found


class Operator:
    def __init__(self, run, node, user, password):
        self.nacre = run.nacre
        self.environment = {**os.environ, "XDG_CONFIG_HOME": str(run.new_folder("operator"))}
        self.used = set()
        self.type("context", "add", "new", node.address, "--user", user, typed=password)
        self.type("context", "use", "new")

    def attempt(self, *words, typed=""):
        """@returns the exit status and all output"""
        self.used.add(" ".join(words[:2]))
        done = subprocess.run([self.nacre, *words, "--timeout", str(TIMEOUT_S)], input=f"{typed}\n", check=False,
                              env=self.environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        return done.returncode, done.stdout

    def type(self, *words, typed=""):
        """A command that has to succeed. @returns its output"""
        status, output = self.attempt(*words, typed=typed)
        check(status == 0, f"nacre {' '.join(words)}: status {status}\n{output}")
        return output

    def refusal(self, *words):
        """A command that has to report a problem. @returns its output"""
        status, output = self.attempt(*words)
        check(status == UNHEALTHY, f"nacre {' '.join(words)}: status {status} instead of {UNHEALTHY}\n{output}")
        return output

    def await_output(self, command, text):
        """Repeats `nacre bridge COMMAND`. @returns the output that has the text"""
        deadline = time.monotonic() + TIMEOUT_S / 2
        while text not in (output := self.attempt("bridge", command)[1]):
            if time.monotonic() > deadline:
                state = "".join(self.attempt("bridge", x)[1] for x in ("status", "diff", "clients"))
                check(False, f"nacre bridge {command} doesn't print '{text}':\n{state}")
            time.sleep(1)  # each look starts a process
        return output

    def check_that_all_commands_were_used(self):
        in_guide = re.findall(r"nacre (bridge [a-z]+)", (ROOT / "docs/migration/bridge.md").read_text(encoding="utf-8"))
        check_equal(set(in_guide) - self.used, set(), "commands of the guide that were not used")
