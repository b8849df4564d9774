"""The deployment script and the hook for Kubernetes, as the guide has them."""

import re
import textwrap

from tests.harness.guides import blocks_in

PAGE = "applications/deployments.md"


def script_of_the_page():
    script, _usage = blocks_in(PAGE, "The script")
    return script


def hook_of_the_page():
    [pod] = blocks_in(PAGE, "In Kubernetes")
    return textwrap.dedent(re.search(r"- sh\n +- -c\n +- \|\n(.*)", pod, re.DOTALL)[1])


def held(name):
    """A command that announces itself with a file, and ends when the test removes it."""
    return f"touch {name}; while [ -e {name} ]; do sleep 0.1; done"
