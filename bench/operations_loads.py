"""Costs that single calls at the two sites don't show: open consoles of teams, many versions, and large skills."""

import argparse
import json
import random
import time
from contextlib import closing
from typing import Any

from bench.operations_sites import Request, Site, filled, name, release
from bench.pages import Pages
from bench.rounds import Figures, add_rounds, compare_builds
from tests.harness import program
from tests.harness.checks import check
from tests.harness.nodes import CONFIGS
from tests.system.ai import resources

TEAMS, CALLS, VERSIONS, FILE_BYTES = 20, 10, 20, 5 << 20


def cpu_ms(site: Site, request: Request) -> float:
    with closing(site.connect()) as connection:

        def send(count: int) -> int:
            for _ in range(count):
                status, body = request.send(connection, site.admin.token)
                check(status == 200, f"{request.path}: {status} {body[:300]!r}")
            return count

        site.await_rest()
        send(1)  # fills the caches
        return site.server.cost_of(lambda: send(CALLS)).cpu_us / 1e3


def cpu_ms_per_s(site: Site) -> float:
    began, cpu_ns = time.monotonic(), site.server.cpu_ns()
    time.sleep(site.run.options.seconds)
    return (site.server.cpu_ns() - cpu_ns) / 1e6 / (time.monotonic() - began)


def console_costs(site: Site) -> Figures:
    users = [({"accessToken": site.log_in(name("user", x)).token}, f"ns{x}") for x in range(1, TEAMS + 1)]
    at_rest = cpu_ms_per_s(site)
    with Pages(site.server, users) as pages:
        with_pages = cpu_ms_per_s(site)
    check(pages.answers >= TEAMS, "not every page got an answer")
    return {"no console: CPU ms per s": at_rest, f"consoles of {TEAMS} teams: CPU ms per s": with_pages}


def list_cost(site: Site) -> Figures:
    """Writes the lists of versions as configurations, because uploading each version would take minutes."""
    versions = [{"version": f"{x}.0.0", "status": "online", "description": "Does things. " * 46}
                for x in range(VERSIONS)]
    skills = [name("skill", x) for x in range(site.run.options.skills)]
    site.write([Request("POST", CONFIGS, {"tenant": "versions", "group": "nacre-skill", "dataId": x,
                                          "content": json.dumps({"name": x, "versions": versions})}) for x in skills])
    page = Request("GET", f"{resources.ADMIN}/skills/list", {"namespaceId": "versions", "pageNo": 1, "pageSize": 10})
    check(site.admin.get(page.path, **page.fields)["data"]["totalCount"] == len(skills), "the list lacks skills")
    return {f"ten of {len(skills):,} skills: CPU ms": cpu_ms(site, page)}


def download_costs(site: Site) -> Figures:
    noise, costs = random.Random(1).randbytes(FILE_BYTES), {}
    for kind, content in (("text", noise.hex()[:FILE_BYTES].encode()), ("binary", noise)):
        archive = resources.packed(resources.skill(kind, files={"file": content}))
        site.write([Request("POST", f"{resources.ADMIN}/skills/upload", {}, archive)])
        site.write([release(resources.SKILLS, "public", kind, "1.0.0")])
        costs[kind] = cpu_ms(site, Request("GET", f"{resources.CLIENT}/skills", {"name": kind}))
    return {f"download a {kind} skill: CPU ms": x for kind, x in costs.items()} | {
        "binary against text": costs["binary"] / costs["text"]}


def costs(run: Any, binary: str) -> Figures:
    with filled(run, binary, run.options.scale) as site:
        return list_cost(site) | download_costs(site) | console_costs(site)


def add_options(parser: argparse.ArgumentParser) -> None:
    add_rounds(parser, ("scale", 10, "times the usual site"), ("seconds", 20, "with and without open consoles"),
               ("skills", 2000, f"with {VERSIONS} versions each"))


if __name__ == "__main__":
    program.main(lambda run: compare_builds(run, costs), __doc__, add_options)
