"""What operators see of actors on real nodes: traces of changes, late subscribers, `offline --wait`, and actors in
trouble."""

import contextlib

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.disks import Disks
from tests.harness.program import ROOT, absolute, main
from tests.harness.releases import add_previous, install_previous
from tests.system.inspector import actors, deployments, older_node, permissions, restarts, traces, waits
from tests.system.inspector.site import Site

# The cases mostly wait.
AT_A_TIME = 8


def add_options(parser):
    parser.add_argument("--test-node", type=absolute, default=ROOT / "build/release/tests/nacre_test_node",
                        metavar="PROGRAM", help="the node that can kill its actors (default: the release build)")
    parser.add_argument("--upgrade", action="store_true", help="run the cases that need the previous release instead")
    add_previous(parser)
    add_names(parser)


def install(options):
    if options.upgrade:
        install_previous(options)


def test(run):
    modules = [older_node] if run.options.upgrade else [deployments, waits, actors, restarts, traces, permissions]

    def play(case):
        with contextlib.closing(Site(run, disks, case.__name__.removeprefix("test_"))) as site:
            case(site)
        run.close_logs(x.log for x in site.nodes)

    with Disks(run.folder) as disks:
        run_cases(cases_of(*modules, names=run.options.names), play, AT_A_TIME)


if __name__ == "__main__":
    main(test, __doc__, add_options, install)
