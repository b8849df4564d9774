"""The processes that a test starts. All are ended by their ids."""

import contextlib
import mmap
import os
import pathlib
import re
import signal
import subprocess
import threading

from tests.harness.checks import TIMEOUT_S, Failed, check
from tests.harness.linux import PR_SET_CHILD_SUBREAPER, system_call


def is_emulated(program):
    """Whether the program at this path is built for another processor."""

    def machine(path):
        with open(path, "rb") as file:
            return file.read(20)[18:]

    return machine(program) != machine("/proc/self/exe")


def is_sanitized(program):
    """Whether the program at this path is built with AddressSanitizer."""
    with open(program, "rb") as file:
        with mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_READ) as image:
            return image.find(b"__asan_init") >= 0


def memory_kib(pid, name="VmRSS"):
    """A figure of the process as its kernel keeps it."""
    text = pathlib.Path("/proc", str(pid), "status").read_text()
    return int(re.search(name + r":\s*(\d+)", text)[1])


class Processes:
    """All that run, so that none outlives this program."""

    def __init__(self):
        self.lock = threading.Lock()
        self.running = set()
        # Threads of an interrupted test still run while the program ends.
        self.is_ending = False

    def start(self, command, **options):
        with self.lock:
            check(not self.is_ending, "the program is ending")
            process = subprocess.Popen(command, **options)
            self.running.add(process)
            return process

    def end(self, process, number=signal.SIGKILL, within_s=TIMEOUT_S):
        """Sends the signal and waits. @returns the exit status"""
        process.send_signal(number)
        return self.wait(process, within_s)

    def wait(self, process, within_s):
        try:
            status = process.wait(within_s)
        except subprocess.TimeoutExpired:
            process.kill()
            process.wait()
            raise Failed(f"process {process.args[0]} did not end within {within_s} s") from None
        finally:
            with self.lock:
                self.running.discard(process)
        return status

    def kill_all(self):
        with self.lock:
            for process in self.running:
                process.kill()
                process.wait()
            self.running.clear()


PROCESSES = Processes()


def adopt_orphans():
    """Makes this program the parent of its descendants whose own parent has ended."""
    system_call("prctl", PR_SET_CHILD_SUBREAPER, 1)


def kill_descendants():
    """Ends all that this program has started, directly or not. Needs `adopt_orphans`."""
    PROCESSES.kill_all()
    while pids := children():
        for pid in pids:
            with contextlib.suppress(ProcessLookupError, ChildProcessError):
                os.kill(pid, signal.SIGKILL)
                os.waitpid(pid, 0)


def children():
    found = []
    for stat in pathlib.Path("/proc").glob("[0-9]*/stat"):
        with contextlib.suppress(OSError):
            # The name of the program comes first, and may contain anything.
            parent = stat.read_bytes().rpartition(b")")[2].split()[1]
            if int(parent) == os.getpid():
                found.append(int(stat.parent.name))
    return found
