"""Suites share code only through helper modules."""

import ast

from tests.harness.checks import check, check_equal
from tests.harness.program import ROOT


def test_no_module_imports_a_test_program(_run):
    files = [*(ROOT / "tests").rglob("*.py"), *(ROOT / "bench").rglob("*.py")]
    check(files, "no modules")
    found = [f"{file.relative_to(ROOT)}:{x.lineno}" for file in files for x in ast.walk(ast.parse(file.read_bytes()))
             if isinstance(x, (ast.Import, ast.ImportFrom))
             and any(name.endswith("_test") for name in [getattr(x, "module", None) or "", *(y.name for y in x.names)])]
    check_equal(found, [], "imports of a module *_test")
