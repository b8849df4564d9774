"""Runs a load for several servers in turn, and compares the medians."""

import argparse
import os
import statistics
from collections.abc import Callable
from typing import Any

from tests.harness import program

Figures = dict[str, float]


def report(rounds: dict[str, list[Figures]]) -> None:
    """The keys are the names of the servers. The others are compared with `nacre`."""
    for what in rounds["nacre"][0]:
        line = f"{what:48}"
        for server, figures in rounds.items():
            line += f"  {server} {statistics.median(x[what] for x in figures):7.1f}"
            if server != "nacre" and all(x[what] for x in figures):
                ratios = [own[what] / x[what] for own, x in zip(rounds["nacre"], figures)]
                line += f"  ratio {statistics.median(ratios):.2f} ({min(ratios):.2f} to {max(ratios):.2f})"
        print(line)


def add_rounds(parser: argparse.ArgumentParser, *sizes: tuple[str, int, str]) -> None:
    """Adds `--before`, `--rounds`, and an option for each size: its name, default and description."""
    parser.add_argument("--before", type=program.absolute, default=os.environ.get("BEFORE") or None,
                        help="another build (default: $BEFORE)")
    for name, default, text in (("rounds", 5, "rounds per server"), *sizes):
        parser.add_argument(f"--{name}", type=int, default=default, help=f"{text} (default: {default})")


def compare_builds(run: Any, load: Callable[[Any, str], Figures]) -> None:
    """`load` gets the program. The builds alternate, so that other load on the machine disturbs both."""
    builds = {name: str(x) for name in ("nacre", "before") if (x := getattr(run.options, name))}
    rounds: dict[str, list[Figures]] = {name: [] for name in builds}
    for number in range(run.options.rounds):
        for name, binary in builds.items():
            rounds[name].append(load(run, binary))
            print(f"round {number + 1}, {name}:", *(f"{x:.1f}" for x in rounds[name][-1].values()))
            run.close_logs(run.logs)
    report(rounds)
