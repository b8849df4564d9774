"""Single inputs against the guards of a node: long requests, the budget of memory, the audit log, what other
users may see, revoked logins, scans, and the limit of JSON values."""

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.program import main
from tests.system.guards import (
    audit, budgets, busy_node, json_values, long_requests, privacy, ref_times, revocations, scans, strangers)
from tests.system.guards.site import play

AT_A_TIME = 2


def test(run):
    cases = cases_of(busy_node, budgets, long_requests, audit, privacy, revocations, ref_times, scans, strangers,
                     json_values, names=run.options.names)
    run_cases(cases, lambda case: play(run, case), AT_A_TIME)


if __name__ == "__main__":
    main(test, __doc__, add_names)
