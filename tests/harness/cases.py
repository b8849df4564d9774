"""Programs with many tests: functions whose names start with `test_`."""

import concurrent.futures
import traceback

from tests.harness.checks import NeedsPlainBuild, Unavailable, check
from tests.harness.not_judged import record

# Python misses a signal that arrives just before it starts to wait, until that wait ends.
SIGNAL_CHECK_S = 0.2


def add_names(parser):
    parser.add_argument("names", nargs="*", metavar="NAME", help="only the tests whose names contain this")


def cases_of(*modules, names=()):
    """The tests that these modules define, in their order."""
    return [
        case
        for module in modules
        for name, case in vars(module).items()
        if name.startswith("test_") and getattr(case, "__module__", "") == module.__name__
        and (not names or any(x in name for x in names))
    ]


def run_cases(cases, play, at_a_time=1):
    """Calls `play(case)` for each, also after a failure. Raises `Failed` at the end if any has failed."""

    def outcome(case):
        try:
            play(case)
        except NeedsPlainBuild as reason:
            return "not applicable", f": {reason}"
        except Unavailable as reason:
            return "skipped", f": {reason}"
        except Exception as error:  # the summary of a stage only has the first lines
            return "failed", f": {error!r:.400}\n{traceback.format_exc()}"
        return "passed", ""

    check(cases, "no test has such a name")
    verdicts = []
    pool = concurrent.futures.ThreadPoolExecutor(at_a_time)
    try:
        for case, result in [(x, pool.submit(outcome, x)) for x in cases]:
            while not result.done():
                concurrent.futures.wait([result], SIGNAL_CHECK_S)
            verdict, details = result.result()
            print(f"{verdict} {case.__name__}{details}")
            if verdict == "skipped":
                record(f"skipped {case.__name__}{details}")
            verdicts.append(verdict)
    finally:
        pool.shutdown(wait=False, cancel_futures=True)  # after a signal, a running test may never end
    check("failed" not in verdicts, f"{verdicts.count('failed')} of {len(cases)} tests")
    if "passed" not in verdicts:
        raise Unavailable("all tests were skipped")
