"""The examples of docs/applications/dns-xds.md, for nodes at 127.0.0.1 to 127.0.0.3."""

import re

from tests.harness.program import ROOT


def examples(title):
    """The blocks of code between this heading and the next one."""
    text = (ROOT / "docs/applications/dns-xds.md").read_text(encoding="utf-8").replace("10.0.0.", "127.0.0.")
    section = re.search(rf"^#+ {title}\n(.*?)^#", text, re.M | re.S)[1]
    return re.findall(r"^```\n(.*?)^```", section, re.M | re.S)
