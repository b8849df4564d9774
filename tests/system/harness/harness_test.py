"""The harness itself: what it promises for test programs, what a busy machine excuses, and the faults of its proxy."""

import asyncio

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.program import main
from tests.system.harness import excuses, imports, programs, proxy_faults


def test(run):
    def play(case):
        if asyncio.iscoroutine(started := case(run)):
            asyncio.run(started)

    run_cases(cases_of(programs, excuses, proxy_faults, imports, names=run.options.names), play)


if __name__ == "__main__":
    main(test, __doc__, add_names)
