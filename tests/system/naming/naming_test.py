"""The registry lists what lives, and nothing else: real nodes with wrong clocks, broken links and full
disks, and nodes that crash, hang or lag."""

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.disks import Disks
from tests.harness.program import main, require
from tests.harness.releases import add_previous, install_previous
from tests.system.durability.site import SharedNetwork
from tests.system.linearizable.clock import built_library
from tests.system.naming import checkers, clocks, connections, heartbeats, moves, old_data, proxies, records, upgrade
from tests.system.naming.site import NamingSite

# The cases mostly wait.
AT_A_TIME = 12


def add_options(parser):
    parser.add_argument("--drift-seconds", type=float, default=60, metavar="SECONDS",
                        help="how long lastRefTime is watched for a gain (default: 60)")
    parser.add_argument("--upgrade", action="store_true", help="run the cases that need the previous release instead")
    add_previous(parser)
    add_names(parser)


def install(options):
    if options.upgrade:
        install_previous(options)


def test(run):
    require("ip")
    network = SharedNetwork()
    clock_library = built_library(run.folder)
    # The long cases come first.
    modules = [heartbeats, connections, clocks, checkers, records, old_data, moves, proxies]
    if run.options.upgrade:
        modules = [upgrade]

    def play(case):
        site = NamingSite(run, network, disks, case.__name__.removeprefix("test_"), clock_library)
        try:
            case(site)
        finally:
            site.close()
        run.close_logs(x.log for x in site.nodes)

    with Disks(run.folder) as disks:
        run_cases(cases_of(*modules, names=run.options.names), play, AT_A_TIME)


if __name__ == "__main__":
    main(test, __doc__, add_options, install, own_network=False)
