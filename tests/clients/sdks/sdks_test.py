"""Runs real SDKs of Nacos against nodes of nacre: see README.md."""

import concurrent.futures
import itertools

from tests.clients.sdks import configurations, kits, scenarios
from tests.harness.network import become_a_host
from tests.harness.program import main
from tests.harness.report import Report

# Each has a node, some three, and up to three clients, some in a JVM.
AT_ONCE = 24


def by_turns(lists):
    """The first of each list, then the second of each, and so on. Lists begin with long tests."""
    return [x for turn in itertools.zip_longest(*lists) for x in turn if x]


def tests_of(kit, wanted_topic):
    topics = {"config": configurations.of(kit), "naming": scenarios.of(kit)}
    tests = by_turns(x for topic, x in topics.items() if wanted_topic in (None, topic))
    return [(kit, *x) for x in tests]


def play(run, kit, function, nodes):
    return scenarios.Case(run, kit, f"{kit.folder.name}-{function.__name__}", nodes).play(function)


def add_options(parser):
    kinds = sorted({kind for kit in kits.ALL for kind in (kit.language, kit.protocol)})
    parser.add_argument("--only", choices=kinds, help="the SDKs of one language or protocol only")
    parser.add_argument("--topic", choices=("config", "naming"), help="the tests of one topic only")


def install(options):
    options.kits = kits.install_usable([x for x in kits.ALL if options.only in (None, x.language, x.protocol)], options)


def test(run):
    become_a_host()
    report = Report()
    pool = concurrent.futures.ThreadPoolExecutor(AT_ONCE)
    for kit, name, function, nodes in by_turns(tests_of(x, run.options.topic) for x in run.options.kits):
        pool.submit(report.attempt, f"{kit.name}: {name}", play, run, kit, function, nodes)
    try:
        pool.shutdown()
    finally:
        pool.shutdown(wait=False, cancel_futures=True)  # after a signal, no further case may start
    report.conclude()


if __name__ == "__main__":
    main(test, __doc__, add_options, install, own_network=False)
