"""Prompts, skills and AgentSpecs on real nodes: what the recordings of Nacos lack."""

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.program import main
from tests.system.ai import kept_resources, operated, reviewed, uploads
from tests.system.ai.registry import play


def test(run):
    modules = (uploads, kept_resources, operated, reviewed)
    run_cases(cases_of(*modules, names=run.options.names), lambda case: play(run, case))


if __name__ == "__main__":
    main(test, __doc__, add_names)
