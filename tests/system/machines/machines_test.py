"""Three nodes on machines that are slow, or whose certificates or clocks are wrong."""

from tests.harness import program
from tests.harness.cases import add_names, cases_of, run_cases
from tests.system.machines import certificates, clocks, pauses

AT_A_TIME = 6


def play(run, case):
    nodes = run.cluster(name=case.__name__.removeprefix("test_")[:40])
    try:
        case(nodes)
    finally:
        for node in nodes:
            if node.runs():
                node.kill()
    run.close_logs(x.log for x in nodes)


def test(run):
    cases = cases_of(pauses, certificates, clocks, names=run.options.names)
    run_cases(cases, lambda case: play(run, case), AT_A_TIME)


if __name__ == "__main__":
    program.main(test, __doc__, add_names)
