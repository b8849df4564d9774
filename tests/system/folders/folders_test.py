"""`nacre export` and `nacre apply`, with real Git repositories and a node for each case."""

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.program import main, require
from tests.system.folders import exports, hotfixes, logins, plans
from tests.system.folders.site import Site


def test(run):
    require("git")

    def play(case):
        site = Site(run)
        try:
            case(site)
        finally:
            for node in (x for x in site.nodes if x.runs()):
                node.stop()
        run.close_logs([x.log for x in site.nodes])

    run_cases(cases_of(exports, plans, hotfixes, logins, names=run.options.names), play, at_a_time=2)


if __name__ == "__main__":
    main(test, __doc__, add_names)
