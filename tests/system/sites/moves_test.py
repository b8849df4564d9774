"""Operators mirror groups and namespaces of real nodes, and move their homes."""

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.program import main, require
from tests.harness.releases import add_previous, install_previous
from tests.system.sites import former_homes, homes, mirrored_resources, namespaces, obstacles, older_site


def add_options(parser):
    add_names(parser)
    add_previous(parser)
    parser.add_argument("--upgrade", action="store_true", help="only the tests with the previous release")


def install(options):
    if options.upgrade:
        install_previous(options)


def test(run):
    require("openssl")
    modules = [older_site] if run.options.upgrade else [homes, former_homes, namespaces, obstacles, mirrored_resources]
    run_cases(cases_of(*modules, names=run.options.names), lambda case: case(run), at_a_time=4)


if __name__ == "__main__":
    main(test, __doc__, add_options, install)
