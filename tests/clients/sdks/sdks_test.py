"""Runs real SDKs of Nacos against nodes of nacre: see README.md.

Ends with 0 if nothing failed, with 77 (what ctest takes for skipped) if nothing could be run."""

import argparse
import concurrent.futures
import itertools
import os
import pathlib
import shutil
import signal
import subprocess
import sys
import threading
import time
import traceback

from tests.clients.sdks import configurations, kits, scenarios
from tests.harness.checks import Failed
from tests.harness.processes import PROCESSES

ROOT = pathlib.Path(__file__).resolve().parents[3]
SKIPPED = 77
# Each has a node, some three, and up to three clients, some in a JVM.
AT_ONCE = 24


class Report:
    def __init__(self):
        self.lock = threading.Lock()
        self.counts = {"passed": 0, "failed": 0, "skipped": 0}

    def line(self, outcome, text):
        with self.lock:
            self.counts[outcome] += 1
            print(f"{outcome:7} {text}", flush=True)

    def summary(self):
        return ", ".join(f"{count} {outcome}" for outcome, count in self.counts.items())


def run_test(kit, name, function, nodes, arguments, report):
    label = f"{kit.name.replace(' ', '-')}-{function.__name__}"
    start = time.monotonic()

    def tell(outcome, note=""):
        note = f"; {note}" if note else ""
        seconds = time.monotonic() - start
        report.line(outcome, f"{kit.name}: {name} ({seconds:.1f} s{note})")

    try:
        with scenarios.Case(kit, arguments.nacre, arguments.build, label, nodes) as case:
            note = function(case)
        tell("passed", note)
    except Exception as failure:
        if not isinstance(failure, Failed):
            (arguments.logs / f"{label}-test.log").write_text(traceback.format_exc())
            failure = repr(failure)
        tell("failed", f"{failure}\n  logs: {arguments.logs}/{label}-*.log\n")


def by_turns(lists):
    """The first of each list, then the second of each, and so on. Lists begin with long tests."""
    return [x for turn in itertools.zip_longest(*lists) for x in turn if x]


def installed_tests(kit, arguments, report):
    """Installs a kit. @returns its tests, none if they cannot be run"""
    topics = {"config": configurations.of(kit), "naming": scenarios.of(kit)}
    tests = by_turns(x for topic, x in topics.items() if arguments.topic in (None, topic))
    tool = kit.missing_tool()
    if tool:
        for name, *_ in tests:
            report.line("skipped", f"{kit.name}: {name} (no {tool} here)")
        return []
    log_path = arguments.logs / f"{kit.name.replace(' ', '-')}-install.log"
    try:
        with open(log_path, "wb") as log:
            kit.install(log)
    except (OSError, subprocess.SubprocessError) as failure:
        for name, *_ in tests:
            report.line("failed", f"{kit.name}: {name} (not installed: {failure}; see {log_path})")
        return []
    return [(kit, *test) for test in tests]


def parse_arguments():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument(
        "--nacre",
        type=pathlib.Path,
        default=ROOT / "build/release/nacre",
        help="the program to test (default: build/release/nacre)",
    )
    parser.add_argument(
        "--build",
        type=pathlib.Path,
        default=ROOT / "build/interop",
        help="where SDKs are installed and logs written (default: build/interop)",
    )
    kinds = sorted({kind for kit in kits.ALL for kind in (kit.language, kit.protocol)})
    parser.add_argument("--only", choices=kinds, help="the SDKs of one language or protocol only")
    parser.add_argument("--topic", choices=("config", "naming"), help="the tests of one topic only")
    arguments = parser.parse_args()
    arguments.nacre = arguments.nacre.resolve()
    arguments.build = arguments.build.resolve()
    if not os.access(arguments.nacre, os.X_OK):
        parser.error(f"no program at {arguments.nacre}")
    arguments.logs = arguments.build / "logs"
    return arguments


def main():
    arguments = parse_arguments()
    for folder in (arguments.logs, arguments.build / "work"):
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir(parents=True)

    def end(number, _):
        PROCESSES.kill_all()
        os._exit(128 + number)

    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, end)

    report = Report()
    chosen = [kit(arguments.build) for kit in kits.ALL]
    chosen = [kit for kit in chosen if arguments.only in (None, kit.language, kit.protocol)]
    # Nothing is built any more when tests begin to look at the clock.
    tests = by_turns([installed_tests(kit, arguments, report) for kit in chosen])
    with concurrent.futures.ThreadPoolExecutor(AT_ONCE) as pool:
        concurrent.futures.wait([pool.submit(run_test, *test, arguments, report) for test in tests])
    print(report.summary())
    if report.counts["failed"]:
        return 1
    return 0 if report.counts["passed"] else SKIPPED


sys.exit(main())
