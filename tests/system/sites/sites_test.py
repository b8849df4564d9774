"""Operators join sites of real nodes, with the commands of docs/operations/sites.md."""

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.program import main, require
from tests.system.sites import callers, configs, guide, services, standby


def test(run):
    require("openssl")
    cases = cases_of(guide, services, callers, standby, configs, names=run.options.names)
    run_cases(cases, lambda case: case(run), at_a_time=4)


if __name__ == "__main__":
    main(test, __doc__, add_names)
