"""Reads the tour of docs/applications/tour.md."""

import re

from tests.harness.program import ROOT


def tour_lines():
    """Its commands, which start with `$ `, and their output."""
    page = (ROOT / "docs/applications/tour.md").read_text(encoding="utf-8")
    tour = page.partition("\n## A tour with curl\n")[2].partition("\n## ")[0]
    return "".join(re.findall(r"^```\n(.*?)^```", tour, re.M | re.S)).splitlines()


def tour_calls():
    """Such as `POST /nacos/v3/auth/user/login`, in the order of their first use."""
    calls = []
    for line in tour_lines():
        if path := re.search(r"\$API(/[\w/]+)", line):
            method = re.search(r" -X (\w+)", line)
            calls.append(f"{method[1] if method else 'POST' if ' -d ' in line else 'GET'} /nacos{path[1]}")
    return list(dict.fromkeys(calls))
