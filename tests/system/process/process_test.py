"""Tests of the real process: start and stop, recorded UDP pushes, what must be kept, healing of killed actors.

usage: run --nacre PATH [--test-node PATH] [NAME...]    all tests if no name is given

Each test has a node of its own. Ends with `N passed, N failed` and exit status 1 if any failed."""

import argparse
import concurrent.futures
import pathlib
import sys
import tempfile
import traceback

from tests.harness.nodes import Node
from tests.harness.processes import PROCESSES
from tests.system.process import (
    access,
    commands,
    console,
    demo_cluster,
    documentation,
    heal,
    health,
    installed,
    lifecycle,
    logs,
    metrics,
    old_data,
    operators,
    reports,
    service_manager,
    store,
    surprises,
    udp_push,
)

TESTS = {
    test.__name__: test
    for module in (lifecycle, udp_push, reports, store, old_data, demo_cluster, documentation, health, installed,
                   access, commands, console, surprises, operators, metrics, service_manager, logs, heal)
    for test in vars(module).values()
    if callable(test) and getattr(test, "__module__", "") == module.__name__
    and test.__name__.startswith("test_")
}


def play(test, options):
    binary = options.test_node if test.__module__ == "heal" else options.nacre
    with tempfile.TemporaryDirectory() as folder, tempfile.TemporaryFile("w+") as log:
        node = Node(str(binary.resolve()), folder, log)
        try:
            test(node)
        except Exception:
            log.seek(0)
            return traceback.format_exc() + "the node's log:\n" + log.read()[-4000:]
        finally:
            if node.process and node.process.poll() is None:
                PROCESSES.end(node.process)
    return None


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--nacre", type=pathlib.Path, required=True)
    parser.add_argument("--test-node", type=pathlib.Path)
    parser.add_argument("names", nargs="*")
    options = parser.parse_args()
    chosen = [
        test
        for name, test in TESTS.items()
        if (not options.names or name in options.names)
        and (options.test_node or test.__module__ != "heal")
    ]
    failed = 0
    with concurrent.futures.ThreadPoolExecutor(8) as pool:
        for test, trouble in zip(chosen, pool.map(lambda test: play(test, options), chosen)):
            print("failed" if trouble else "passed", test.__name__, flush=True)
            if trouble:
                failed += 1
                print(trouble)
    PROCESSES.kill_all()
    print(f"{len(chosen) - failed} passed, {failed} failed")
    sys.exit(1 if failed else 0)


if __name__ == "__main__":
    main()
