"""The parts of an override on real nodes: commands, Nacos' calls, the guide's script and hook, and restarts."""

import contextlib

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.program import main
from tests.harness.releases import add_previous, install_previous
from tests.system.overrides import absences, deployments, nacos_calls, parts, previous_release
from tests.system.overrides.shop import Shop

# The cases mostly wait.
AT_A_TIME = 6


def add_options(parser):
    parser.add_argument("--upgrade", action="store_true", help="run the cases that need the previous release instead")
    add_previous(parser)
    add_names(parser)


def install(options):
    if options.upgrade:
        install_previous(options)


def test(run):
    modules = [previous_release] if run.options.upgrade else [absences, deployments, parts, nacos_calls]

    def play(case):
        with contextlib.closing(Shop(run, case.__name__.removeprefix("test_"))) as site:
            case(site)
        run.close_logs(x.log for x in site.nodes)

    run_cases(cases_of(*modules, names=run.options.names), play, AT_A_TIME)


if __name__ == "__main__":
    main(test, __doc__, add_options, install)
