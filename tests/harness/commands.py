"""Commands of `nacre` that talk to a node."""

import pathlib
import subprocess
import tempfile

from tests.harness.checks import TIMEOUT_S, check, check_equal
from tests.harness.nodes import command_environment
from tests.harness.processes import PROCESSES

NOT_FOUND, UNHEALTHY = 3, 10


class Command:
    """Starts immediately, talks to `server` or else to `node`, and has a home folder of its own."""

    def __init__(self, node, *words, server=None):
        self.words = [str(x) for x in words]
        self.home = pathlib.Path(tempfile.mkdtemp(prefix="command-", dir=node.folder))
        with open(self.home / "output", "w") as output, open(self.home / "errors", "w") as errors:
            self.process = PROCESSES.start(
                [node.binary, *self.words, "--server", server or node.address], stdin=subprocess.DEVNULL,
                stdout=output, stderr=errors, env=command_environment(self.home, TZ="UTC"))

    def __str__(self):
        return f"nacre {' '.join(self.words)}\n{self.output()}{self.errors()}"

    def output(self):
        return (self.home / "output").read_text()

    def errors(self):
        return (self.home / "errors").read_text()

    def lines_with(self, text):
        """Those of the output and of the errors, as one text."""
        return "\n".join(x for x in (self.output() + self.errors()).splitlines() if text in x)

    def check_runs(self):
        check(self.process.poll() is None, f"ended early with status {self.process.returncode}: {self}")

    def ends(self, status=0):
        """Waits longer than a command with `--timeout TIMEOUT_S`, which then reports its reason."""
        check_equal(PROCESSES.wait(self.process, 2 * TIMEOUT_S), status, f"exit status of {self}")
        return self


def run(node, *words, text="", status=0, server=True):
    """Waits for the command, and checks its exit status. @returns its output, or its one line with the error"""
    done = node.execute(*words, *(["--server", node.port] if server else []), typed=text)
    check_equal(done.returncode, status, f"exit status of {words}: {done.stdout}{done.stderr}")
    if status in (0, UNHEALTHY):
        return done.stdout
    check_equal(done.stderr.count("\n"), 1, f"lines of the error: {done.stderr}")
    check(done.stderr.startswith("nacre: "), done.stderr)
    return done.stderr
