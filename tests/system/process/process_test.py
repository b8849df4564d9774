"""Tests of the real process: start and stop, recorded UDP pushes, what must be kept, healing of killed actors.

Each test has a node of its own."""

from tests.harness import program
from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import Unavailable
from tests.harness.nodes import Node
from tests.harness.processes import PROCESSES
from tests.system.process import (
    abilities,
    access,
    commands,
    console,
    crowds,
    demo_cluster,
    documentation,
    heal,
    health,
    installed,
    large_answers,
    lifecycle,
    logs,
    metrics,
    network_backup,
    old_data,
    operators,
    reports,
    service_manager,
    settings,
    store,
    surprises,
    transfers,
    udp_push,
    wall_clock,
    warm_up,
)
from tests.system.process.timed import is_timed

MODULES = (lifecycle, udp_push, reports, store, old_data, demo_cluster, documentation, health, installed, access,
           commands, console, surprises, operators, metrics, service_manager, logs, heal, large_answers, transfers,
           network_backup, wall_clock, settings, warm_up, crowds, abilities)
AT_A_TIME = 8


def add_options(parser):
    parser.add_argument("--test-node", type=program.absolute, metavar="PROGRAM",
                        help="a node with a hook that kills actors. Without it, the tests of healing are skipped")
    parser.add_argument("--timed", choices=("only", "skip"),
                        help="the tests that judge wall-clock time (default: they run with the others)")
    parser.add_argument("--half", type=int, choices=(1, 2), help="only every second test, from this one on")
    add_names(parser)


def play(run, case):
    binary = run.options.test_node if case.__module__ == heal.__name__ else run.nacre
    if not binary:
        raise Unavailable("needs --test-node")
    # The name of the folder is short, because it contains Unix sockets.
    node = Node(str(binary), run.new_folder("node"), run.log(case.__name__))
    try:
        case(node)
    finally:
        if node.process and node.process.poll() is None:
            PROCESSES.end(node.process)
    run.logs.remove(node.log)  # only those of failed tests are printed


def test(run):
    cases = cases_of(*MODULES, names=run.options.names)
    if run.options.timed:
        cases = [x for x in cases if is_timed(x) == (run.options.timed == "only")]
    if run.options.half:
        cases = cases[run.options.half - 1::2]
    run.folder.chmod(0o711)  # one test starts its node as another user
    run_cases(cases, lambda case: play(run, case), AT_A_TIME)


if __name__ == "__main__":
    program.main(test, __doc__, add_options)
