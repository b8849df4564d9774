"""Machines that are short of CPU: each node is paused again and again."""

import concurrent.futures
import contextlib
import itertools
import signal
import threading
import time

from tests.harness.checks import check, check_equal, wait_for
from tests.harness.nodes import start_all

PAUSE_S = 0.4
OBSERVED_S = 120
OPTION = "nacre.cluster.election-timeout-ms"


@contextlib.contextmanager
def pauses(nodes):
    """Of each node in turn, and then of all at once."""
    is_done = threading.Event()

    def pause():
        for paused in itertools.cycle([*([x] for x in nodes), nodes]):
            for number, duration_s in ((signal.SIGSTOP, PAUSE_S), (signal.SIGCONT, PAUSE_S / 2)):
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


def test_a_longer_election_timeout_keeps_the_leader(nodes):
    start_all(nodes, settings=[f"{OPTION}=2000"])
    nodes[0].publish("app.yaml", "first")
    before = terms(nodes)
    with pauses(nodes):
        deadline = time.monotonic() + OBSERVED_S
        for number, node in enumerate(itertools.cycle(nodes)):
            node.publish("app.yaml", f"number {number}")
            time.sleep(0.05)
            if time.monotonic() > deadline:
                break
    check_equal(terms(nodes), before, "terms")
    check("leader-unstable" not in nodes[0].problem_names(), "the status warns")


def test_the_status_names_the_cause_of_many_elections(nodes):
    start_all(nodes)
    with pauses(nodes):
        wait_for(lambda: "leader-unstable" in nodes[0].problem_names(), "the status warns")
    for node in nodes:
        (found,) = (x for x in node.get("/nacre/admin/status")["problems"] if x["name"] == "leader-unstable")
        check("CPU" in found["remedy"] and f"{OPTION} (now 300)" in found["remedy"], found)
