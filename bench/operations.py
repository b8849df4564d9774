"""Which operations cost more at a site with ten times the data? Prints the worst growth first."""

import argparse
import os
import re
import statistics
import time
from contextlib import ExitStack
from typing import Any, NamedTuple

from bench.operations_calls import Answer, Caller, Operation, operations
from bench.operations_sites import filled, name
from tests.harness import program
from tests.harness.checks import check

# The user, and the number of the namespace. `ns0` has half of the data, and `ns1` has the same size at both sites.
CALLERS = {"admin@ns0": ("nacos", 0), "user@ns0": (name("user", 0), 0), "user@ns1": (name("user", 1), 1)}
LARGE, ALLOWED_MS, ALLOWED_GROWTH = 10, 3, 3
FEWEST_CALLS, MOST_CALLS, ENOUGH_S = 3, 15, 0.02


class Cost(NamedTuple):
    ms: float
    answer: Answer


class Growth(NamedTuple):
    usual: Cost
    large: Cost

    def factor(self) -> float:
        return self.large.ms / max(self.usual.ms, 0.001)

    def is_marked(self) -> bool:
        return self.large.ms > ALLOWED_MS and self.factor() > ALLOWED_GROWTH

    def error(self) -> str:
        text = self.large.answer.error or self.usual.answer.error
        return " ".join(re.sub(r'"timestamp":"[^"]*",', "", text).split())

    def __str__(self) -> str:
        return (f"{'!' if self.is_marked() else ' '} {self.usual.ms:7.2f} {self.large.ms:8.2f} {self.factor():6.1f} "
                f"{self.usual.answer.size:9} {self.large.answer.size:9}")


class Row(NamedTuple):
    title: str
    caller: str
    builds: list[Growth]  # `--nacre`, and then `--before`


def measure(operation: Operation, caller: Caller) -> Cost:
    """The median leaves out a first call that fills a cache, and what the node does in the background."""
    costs: list[float] = []
    answers = []
    end, cpu_ns = time.monotonic() + ENOUGH_S, caller.site.server.cpu_ns()
    while len(costs) < FEWEST_CALLS or (len(costs) < MOST_CALLS and time.monotonic() < end):
        answers.append(operation(caller))
        before, cpu_ns = cpu_ns, caller.site.server.cpu_ns()
        costs.append((cpu_ns - before) / 1e6)
    return Cost(statistics.median(costs), next((x for x in answers if x.error), answers[-1]))


def print_table(heading: str, rows: list[Row], builds: list[str]) -> None:
    columns = f"  {'ms':>7} {'large':>8} {'growth':>6} {'bytes':>9} {'large':>9}"
    print(f"\n{heading}: {len(rows)}")
    print(*(f"  {x:{len(columns) - 2}}" for x in builds), sep=" |")
    print(*[columns] * len(builds), f" {'caller':9}  operation", sep=" |")
    for row in sorted(rows, key=lambda x: (x.builds[0].is_marked(), x.builds[0].factor()), reverse=True):
        errors = "".join(f"  [{build}: {x.error()[:120]}]" for build, x in zip(builds, row.builds) if x.error())
        print(*row.builds, f" {row.caller:9}  {row.title}{errors}", sep=" |")


def compare_sites(run: Any) -> None:
    builds = {x: str(binary) for x in ("nacre", "before") if (binary := getattr(run.options, x))}
    with ExitStack() as stack:
        began = time.monotonic()
        pairs = [[stack.enter_context(filled(run, binary, run.options.scale * x)) for x in (1, LARGE)]
                 for binary in builds.values()]
        print(f"filled the sites in {time.monotonic() - began:.0f} s")
        callers = {who: [[Caller(site, *x) for site in pair] for pair in pairs] for who, x in CALLERS.items()}
        rows = [Row(title, who, [Growth(*(measure(operation, x) for x in pair)) for pair in callers[who]])
                for title, operation in operations(run.nacre, callers["admin@ns0"][0][0].values).items()
                for who in CALLERS if all(x in f"{who} {title}" for x in run.options.words)]
    check(rows, "no operation has all of these words")
    failed = [x for x in rows if x.builds[0].error()]
    print_table("operations that succeeded", [x for x in rows if not x.builds[0].error()], list(builds))
    print_table("operations that were refused or failed", failed, list(builds))
    marked = sum(x.builds[0].is_marked() for x in rows)
    print(f"\n{marked} of {len(rows)} rows have a '!': at the large site, they need "
          f"over {ALLOWED_MS} ms of the node's CPU time, and over {ALLOWED_GROWTH} times that of the usual site")
    broken = [x.title for x in failed if x.caller == "admin@ns0" and not x.title.startswith("GET ")]
    check(not broken, f"writes, requests of SDKs and commands must work for an administrator: {broken}")


def add_options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--before", type=program.absolute, default=os.environ.get("BEFORE") or None,
                        help="another build (default: $BEFORE)")
    parser.add_argument("--scale", type=float, default=1, help="multiplies the sizes of both sites (default: 1)")
    parser.add_argument("words", nargs="*", help="only rows with all of these words in their caller or operation")


if __name__ == "__main__":
    program.main(compare_sites, __doc__, add_options)
