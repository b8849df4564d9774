"""The cost of the syntax check. A check has a wall-clock timeout, so the cases run one at a time."""

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.program import main
from tests.system.guards import syntax_checks
from tests.system.guards.site import play


def test(run):
    run_cases(cases_of(syntax_checks, names=run.options.names), lambda case: play(run, case))


if __name__ == "__main__":
    main(test, __doc__, add_names)
