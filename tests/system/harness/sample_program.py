"""A test program that does what harness_test.py asks for. It prints its findings as one line of JSON."""

import json
import os
import pathlib
import random
import select
import subprocess
import sys
import unittest.mock

from tests.harness.cases import SIGNAL_CHECK_S, run_cases
from tests.harness.checks import NeedsPlainBuild, check
from tests.harness.ports import PORTS
from tests.harness.program import isolate, main, require


def report(**findings):
    print(json.dumps(findings))


def start_processes(run):
    node = run.node()
    node.start()
    daemon = subprocess.check_output(["setsid", "sh", "-c", "sleep 600 >/dev/null 2>&1 & echo $!"])
    report(pids=[node.process.pid, int(daemon)], folder=str(run.folder))


def succeed(run):
    start_processes(run)
    print("a line of the log", file=run.log("sample"))


def fail(run):
    succeed(run)
    check(False, "as requested")


def crash(run):
    succeed(run)
    raise KeyError("as requested")


def skip(run):
    succeed(run)
    require("a-program-that-nobody-has")


def need_a_plain_build(_):
    raise NeedsPlainBuild("as requested")


def wait(run):
    succeed(run)
    while not select.select([sys.stdin], [], [], SIGNAL_CHECK_S)[0]:
        pass


def wait_in_a_case(run):
    run_cases([wait], lambda case: case(run))


def fail_in_a_case(run):
    run_cases([fail, skip, need_a_plain_build, succeed], lambda case: case(run))


def show_network(_):
    routes = pathlib.Path("/proc/net/route").read_text().splitlines()[1:]
    addresses = {x.split()[1] for x in pathlib.Path("/proc/net/fib_trie").read_text().splitlines() if "|--" in x}
    report(network=os.readlink("/proc/self/ns/net"), routes=routes, addresses=sorted(addresses))


def be_refused_a_network(run):
    """As on Ubuntu, `unshare` succeeds, and the next step fails."""
    with unittest.mock.patch("fcntl.ioctl", side_effect=PermissionError("as requested")):
        isolate()
    run.node().start()
    report(network=os.readlink("/proc/self/ns/net"))


def show_variables(_):
    report(**os.environ)


def take_ports(_):
    random.seed(1)  # each program tries the same ports
    report(ports=[PORTS.take() for _ in range(20)])
    sys.stdin.read()


ACTIONS = {
    x.__name__: x
    for x in (succeed, fail, crash, skip, wait, wait_in_a_case, fail_in_a_case, show_network, be_refused_a_network,
              show_variables, take_ports)
}

if __name__ == "__main__":
    main(
        lambda run: ACTIONS[run.options.action](run),
        __doc__,
        lambda parser: parser.add_argument("action", choices=ACTIONS),
        own_network=lambda options: options.action not in ("take_ports", "be_refused_a_network"),
    )
