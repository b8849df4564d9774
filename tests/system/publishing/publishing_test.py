"""The syntax check in each API and command, encrypted contents, and short rollouts on one node."""

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.program import main
from tests.system.guards.site import play
from tests.system.publishing import encrypted, rollouts, syntax, ways_back

# The rollouts mostly wait.
AT_A_TIME = 4


def test(run):
    cases = cases_of(encrypted, rollouts, ways_back, syntax, names=run.options.names)
    run_cases(cases, lambda case: play(run, case), AT_A_TIME)


if __name__ == "__main__":
    main(test, __doc__, add_names)
