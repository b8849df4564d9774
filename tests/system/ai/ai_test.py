"""The registry of MCP servers and agents on real nodes."""

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.processes import PROCESSES
from tests.harness.program import main
from tests.system.ai import addresses, concurrent_changes, imported, missing_calls, oversized, versions


def test(run):
    def play(case):
        first_log = len(run.logs)
        try:
            case(run)
            run.close_logs(run.logs[first_log:])
        finally:
            PROCESSES.kill_all()

    modules = (addresses, versions, imported, concurrent_changes, oversized, missing_calls)
    run_cases(cases_of(*modules, names=run.options.names), play)


if __name__ == "__main__":
    main(test, __doc__, add_names)
