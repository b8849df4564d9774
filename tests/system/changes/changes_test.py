"""No action of the console or of a command overwrites what its user has not seen.

Each row of a table reads at one node, a colleague changes something at another node, and the row then writes.
With `--upgrade`, the colleague's node runs the previous release, and is upgraded afterwards. Then all nodes write
snapshots, and go back."""

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.program import main
from tests.harness.releases import add_previous, install_previous
from tests.harness.snapshots import write_snapshots
from tests.system.changes import command_rows, console_calls, details, races, table
from tests.system.changes.site import Site

ROWS = [*console_calls.ROWS, *table.rows_of(command_rows)]
AT_A_TIME = 6


def upgrade_and_go_back(site, upgraded):
    states = [(x, x.seen_by(site.me)) for x in site.records]
    site.replace([site.colleague.node], upgraded)
    for node in site.nodes:
        node.token = site.me.token
    write_snapshots(site.nodes)
    site.replace(site.nodes, site.previous)
    for record, state in states:
        for user in (site.me, site.observer):
            record.await_state(state, user)
    print("passed going back")


def test(run):
    names, is_upgrade = run.options.names, run.options.upgrade
    site = Site(run, run.options.previous if is_upgrade else None)
    others = [] if is_upgrade else cases_of(console_calls, details, races, names=names)
    run_cases([*others, *table.cases(ROWS, names)], lambda case: case(site), AT_A_TIME)
    if is_upgrade:
        upgrade_and_go_back(site, run.nacre)


def add_options(parser):
    add_names(parser)
    add_previous(parser)
    parser.add_argument("--upgrade", action="store_true", help="play the table beside the previous release")


def install(options):
    if options.upgrade:
        install_previous(options)


if __name__ == "__main__":
    main(test, __doc__, add_options, install)
