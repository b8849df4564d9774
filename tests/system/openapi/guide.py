"""Reads the tour of docs/http-api.md."""

import re

from tests.harness.program import ROOT


def tour_lines():
    """Its commands, which start with `$ `, and their output."""
    page = (ROOT / "docs/http-api.md").read_text(encoding="utf-8")
    tour = page.partition("\n## A tour with curl\n")[2].partition("\n## ")[0]
    return "".join(re.findall(r"^```\n(.*?)^```", tour, re.M | re.S)).splitlines()
