"""What a busy machine excuses in `statefulset_test`."""

import types

from tests.harness.checks import check_equal
from tests.system.cluster.complaints import Complaints


def on_a_busy_machine():
    return Complaints(lambda _: None, types.SimpleNamespace(is_busy=lambda: True))


def test_a_busy_machine_excuses_no_lost_data(_):
    complaints = on_a_busy_machine()
    for what in ("lost", "lost weight", "a new kind"):
        complaints.add(what, "instance", "node")
    check_equal(complaints.count, 3, "failures")


def test_a_delay_that_ends_within_its_step_is_excused(_):
    complaints = on_a_busy_machine()
    complaints.add("missing", "instance", "node")
    complaints.is_fine("missing", "instance", "node")
    complaints.end_step()
    check_equal((complaints.count, complaints.excused), (0, {"missing": 1}), "failures and excuses")


def test_a_delay_that_outlasts_its_step_fails(_):
    complaints = on_a_busy_machine()
    for node in ("a", "b"):
        complaints.add("missing", "instance", node)
    complaints.is_fine("missing", "instance", "a")
    check_equal(complaints.count, 0, "failures during the step")
    complaints.end_step()
    check_equal(complaints.count, 1, "failures after it")
