"""What a test has left without a verdict. ctest only prints the output of failures, so `scripts/test`
names a file for these lines, and prints it in its summary."""

import os
import pathlib
import sys

# Removed from the environment: the programs that a test starts report to that test.
FILE = os.environ.pop("NOT_JUDGED_FILE", None)


def not_judged(text):
    print(f"not judged: {text}", flush=True)
    record(text)


def record(text):
    """For callers that print a line of their own."""
    if FILE:
        with open(FILE, "a", encoding="utf-8") as file:
            file.write(f"{pathlib.Path(sys.argv[0]).stem}: {' '.join(text.split())}\n")
