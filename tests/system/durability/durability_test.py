"""No acknowledged write is lost: real nodes whose disks fill up, stall, flip bits or are replaced,
and clusters whose nodes are stopped, paused or removed."""

from tests.harness.cases import add_names, cases_of
from tests.harness.program import main
from tests.system.durability import (
    alone,
    contents,
    groups,
    history,
    history_copies,
    members,
    pages,
    pauses,
    slow_links,
    speed,
    verdicts,
    voters,
)
from tests.system.durability.site import run_on_sites

AT_A_TIME = 4


def add_options(parser):
    parser.add_argument("--full", action="store_true",
                        help="also measure how fast new nodes get contents, try slow links at all rates, "
                             "and run one case at a time")
    add_names(parser)


def test(run):
    modules = [contents, pages, voters, groups, members, pauses, history, history_copies, verdicts, alone, slow_links]
    modules += [speed] if run.options.full else []
    run_on_sites(run, cases_of(*modules, names=run.options.names), 1 if run.options.full else AT_A_TIME)


if __name__ == "__main__":
    main(test, __doc__, add_options, own_network=False)
