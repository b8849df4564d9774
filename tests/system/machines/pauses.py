"""Machines that are short of CPU: each node is paused again and again."""

import concurrent.futures
import contextlib
import itertools
import signal
import threading
import time

from tests.harness.checks import check, check_equal, wait_for
from tests.harness.nodes import start_all

LONG_PAUSE_S = 1.2
OBSERVED_S = 120
OPTION = "nacre.cluster.election-timeout-ms"


@contextlib.contextmanager
def pauses(nodes, pause_s):
    """Of each node in turn, and then of all at once."""
    is_done = threading.Event()

    def pause():
        for paused in itertools.cycle([*([x] for x in nodes), nodes]):
            for number, duration_s in ((signal.SIGSTOP, pause_s), (signal.SIGCONT, pause_s / 2)):
                for node in paused:
                    node.process.send_signal(number)
                time.sleep(duration_s)
            if is_done.is_set():
                return

    with concurrent.futures.ThreadPoolExecutor() as threads:
        pausing = threads.submit(pause)
        try:
            yield
        finally:
            is_done.set()
        pausing.result()


def terms(nodes):
    return {x.get("/nacre/admin/store")["term"] for x in nodes}


def check_same_leader(nodes, pause_s):
    nodes[0].publish("app.yaml", "first")
    before = terms(nodes)
    with pauses(nodes, pause_s):
        deadline = time.monotonic() + OBSERVED_S
        for number, node in enumerate(itertools.cycle(nodes)):
            node.publish("app.yaml", f"number {number}")
            time.sleep(0.05 if number % 100 else 3)  # heartbeats are rarer without writes
            if time.monotonic() > deadline:
                break
    check_equal(terms(nodes), before, "terms")
    check("leader-unstable" not in nodes[0].problem_names(), "the status warns")


def test_short_pauses_keep_the_leader(nodes):
    start_all(nodes)
    check_same_leader(nodes, 0.4)


def test_a_longer_election_timeout_keeps_the_leader(nodes):
    start_all(nodes, settings=[f"{OPTION}=3000"])
    check_same_leader(nodes, LONG_PAUSE_S)


def test_the_status_names_the_cause_of_many_elections(nodes):
    start_all(nodes)
    with pauses(nodes, LONG_PAUSE_S):
        wait_for(lambda: "leader-unstable" in nodes[0].problem_names(), "the status warns")
    for node in nodes:
        (found,) = (x for x in node.get("/nacre/admin/status")["problems"] if x["name"] == "leader-unstable")
        check("CPU" in found["remedy"] and f"{OPTION} (now 1000)" in found["remedy"], found)
