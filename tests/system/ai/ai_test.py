"""The registry of MCP servers and agents on real nodes."""

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.program import main
from tests.system.ai import (
    addresses,
    as_configs,
    concurrent_changes,
    field_types,
    imported,
    missing_calls,
    oversized,
    versions,
)
from tests.system.ai.registry import play


def test(run):
    modules = (addresses, versions, imported, concurrent_changes, oversized, missing_calls, as_configs, field_types)
    run_cases(cases_of(*modules, names=run.options.names), lambda case: play(run, case))


if __name__ == "__main__":
    main(test, __doc__, add_names)
