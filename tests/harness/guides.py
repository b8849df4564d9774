"""The commands and outputs that the pages in docs/ show."""

import collections
import re

from tests.harness.checks import check
from tests.harness.program import ROOT

# The pages use these addresses for their machines.
DOCUMENTED = "10.0.0."
DATA_LANGUAGES = ("json", "properties")


def matches(output, expected):
    """Whether the output has the documented words. Their order may differ, as any node can be the leader."""

    def words(text):
        return collections.Counter(re.sub(r"\d+", "0", text).split())

    wanted = words(re.sub(r"\S*…\S*", "", expected))
    seen = words(output)
    return not wanted - seen and ("…" in expected or seen == wanted)


def blocks_of(text):
    """The blocks of a page that have commands, each with the comment before it."""
    for found in re.finditer(r"(?:<!-- ([^>]*) -->\s*)?^```(\w*)\n(.*?)^```$", text, re.DOTALL | re.MULTILINE):
        if found[2] not in DATA_LANGUAGES:
            yield found[1] or "", found[3]


def blocks_in(page, heading):
    """The blocks with commands in one section of a page, for the tests that have its tools."""
    section = re.search(rf"^#+ {heading}\n(.*?)(?=^##|\Z)", (ROOT / "docs" / page).read_text(), re.S | re.M)
    check(section, f"{page} has no section {heading}")
    return [block for _, block in blocks_of(section[1])]
