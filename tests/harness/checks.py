"""Verdicts of tests."""

import os
import time

# Above 1 for nodes with sanitizers or in an emulator.
SLOWNESS = int(os.environ.get("SLOWNESS", "1"))
# For events whose time is not the subject of a test. It only ends a test that would hang.
TIMEOUT_S = 60 * SLOWNESS


class Failed(Exception):
    """A test found something else than it has to find."""


class Unavailable(Exception):
    """This machine lacks something that the test needs, so the test is skipped."""


class NeedsPlainBuild(Unavailable):
    """The case can't work with sanitizers or in an emulator. Its verdict comes from the stage `process`."""


def check(condition, message):
    if not condition:
        raise Failed(message)


def check_equal(seen, wanted, what):
    check(seen == wanted, f"{what}:\n  seen   {seen}\n  wanted {wanted}")


def eventually(probe, within_s, what):
    """The first truth `probe` returns. It may raise ConnectionError while a node is away."""
    deadline = time.monotonic() + within_s
    while True:
        try:
            result = probe()
        except ConnectionError:
            result = None
        if result:
            return result
        check(time.monotonic() < deadline, f"not within {within_s} s: {what}")
        time.sleep(0.02)


def throughout(probe, duration_s):
    """For what must not happen: calls `probe`, which has the checks, for this long."""
    deadline = time.monotonic() + duration_s
    while time.monotonic() < deadline:
        probe()
        time.sleep(duration_s / 50)
    probe()


def wait_for(probe, what):
    """`eventually`, for events whose time is not the subject of the test."""
    return eventually(probe, TIMEOUT_S, what)
