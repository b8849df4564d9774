"""What all peers have in common: a folder, a log, and a group of processes."""

import contextlib
import os
import signal
import subprocess

from tests.harness.checks import Unavailable, check, eventually
from tests.harness.linux import has_own_network
from tests.harness.processes import PROCESSES

# For a start, a stop or a tool. Several Java servers may start together on a busy machine.
TIMEOUT_S = 600


class Peer:
    """A server of other makers. Subclasses define `command` and `is_ready`."""

    def __init__(self, run, name):
        # Peers listen on all addresses, and some connect to addresses that they are given.
        if not has_own_network():
            raise Unavailable(f"{name} is only started in a network of the test's own")
        self.name = name
        self.folder = run.new_folder(name)
        self.log = run.log(name)
        self.environment = {}
        self.process = None

    def start(self):
        """Starts it with the data that it has, and returns when it is ready."""
        self.launch()
        self.await_ready()

    def launch(self):
        self.process = PROCESSES.start(self.command(), start_new_session=True, **self.process_options())

    def await_ready(self):
        self.await_while_running(self.is_ready, f"{self.name} is ready")

    def await_while_running(self, probe, what):
        def probe_if_running():
            check(self.process.poll() is None, f"{self.name} ended with status {self.process.returncode}")
            with contextlib.suppress(TimeoutError):
                return probe()

        return eventually(probe_if_running, TIMEOUT_S, what)

    def stop(self):
        self.end(signal.SIGTERM)

    def kill(self):
        self.end(signal.SIGKILL)

    def restart(self):
        self.stop()
        self.start()

    def freeze(self):
        """The kernel still accepts connections, but nothing answers."""
        os.killpg(self.process.pid, signal.SIGSTOP)

    def resume(self):
        os.killpg(self.process.pid, signal.SIGCONT)

    def end(self, number):
        os.killpg(self.process.pid, number)
        self.resume()
        PROCESSES.wait(self.process, TIMEOUT_S)
        eventually(self.has_no_orphans, TIMEOUT_S, f"all processes of {self.name} have ended")

    def has_no_orphans(self):
        """The test program adopts the processes that outlive the first one."""
        with contextlib.suppress(ChildProcessError):
            os.waitpid(-self.process.pid, os.WNOHANG)
            return False
        return True

    def run_tool(self, *command):
        status = subprocess.run(command, timeout=TIMEOUT_S, check=False, **self.process_options()).returncode
        check(status == 0, f"{command[0]} ended with status {status}")

    def process_options(self):
        return {
            "cwd": self.folder,
            "env": {**os.environ, **self.environment},
            "stdin": subprocess.DEVNULL,
            "stdout": self.log,
            "stderr": self.log,
        }
