"""Marks the tests whose subject is wall-clock time. They can fail on a busy machine, so they run alone,
and not in the stage `quick`."""


def timed(test):
    test.is_timed = True
    return test


def is_timed(test):
    return getattr(test, "is_timed", False)
