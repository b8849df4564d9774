"""The parts of the documentation that follow from the program."""

import re
import subprocess

from tests.harness.checks import check
from tests.harness.program import ROOT


def test_the_documentation_lists_all_options(node):
    run = subprocess.run([ROOT / "scripts" / "option-table", "--check", node.binary], capture_output=True, text=True)
    check(run.returncode == 0, run.stderr)


def test_the_version_has_the_commit_of_a_checkout(node):
    text = subprocess.run([node.binary, "--version"], capture_output=True, text=True, check=True).stdout
    commit = r" \([0-9a-f]{12,}(-dirty)?\)" if (ROOT / ".git").exists() else ""
    check(re.fullmatch(r"nacre \d+\.\d+\.\d+(-dev)?" + commit + "\n", text), text)


def test_the_documentation_lists_all_commands(node):
    run = subprocess.run([ROOT / "scripts" / "command-reference", "--check", node.binary], capture_output=True,
                         text=True)
    check(run.returncode == 0, run.stderr)


def test_the_scripts_say_what_to_do_on_other_systems(_node):
    run = subprocess.run(["/bin/bash", ROOT / "scripts" / "packages", "cmake"], env={"PATH": "/nonexistent"},
                         capture_output=True, text=True, check=False)
    check(run.returncode == 1 and "docs/start/installation.md" in run.stderr, run.stderr)
