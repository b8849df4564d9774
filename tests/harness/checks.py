"""Verdicts of tests."""

import time


class Failed(Exception):
    """A test found something else than it has to find."""


class Unavailable(Exception):
    """This machine lacks something that the test needs, so the test is skipped."""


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
