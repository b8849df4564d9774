"""Prompts, skills and AgentSpecs on real nodes: what the recordings of Nacos lack."""

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.program import main
from tests.harness.releases import add_previous, install_previous
from tests.system.ai import kept_resources, older_node, uploads
from tests.system.ai.registry import play


def add_options(parser):
    parser.add_argument("--upgrade", action="store_true", help="run the cases that need the previous release instead")
    add_previous(parser)
    add_names(parser)


def install(options):
    if options.upgrade:
        install_previous(options)


def test(run):
    modules = [older_node] if run.options.upgrade else [uploads, kept_resources]
    run_cases(cases_of(*modules, names=run.options.names), lambda case: play(run, case))


if __name__ == "__main__":
    main(test, __doc__, add_options, install)
