"""No acknowledged write is lost: real nodes whose disks fill up, stall, flip bits or are replaced,
and clusters whose nodes are stopped."""

import threading

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.disks import Disks
from tests.harness.network import Network
from tests.harness.program import main, require
from tests.system.durability import contents, history, pages, speed, verdicts, voters
from tests.system.durability.site import Site

AT_A_TIME = 4


class SharedNetwork(Network):
    """Cases add their hosts from several threads."""

    def __init__(self):
        self.lock = threading.Lock()
        super().__init__(0)

    def add_host(self):
        with self.lock:
            return super().add_host()


def add_options(parser):
    parser.add_argument("--full", action="store_true",
                        help="also measure how fast new nodes get contents, and run one case at a time")
    add_names(parser)


def test(run):
    require("ip")
    network = SharedNetwork()
    modules = [contents, pages, voters, history, verdicts] + ([speed] if run.options.full else [])

    def play(case):
        site = Site(run, network, disks, case.__name__.removeprefix("test_"))
        try:
            case(site)
        finally:
            site.close()
        run.close_logs(x.log for x in site.nodes)

    with Disks(run.folder) as disks:
        run_cases(cases_of(*modules, names=run.options.names), play, 1 if run.options.full else AT_A_TIME)


if __name__ == "__main__":
    main(test, __doc__, add_options, own_network=False)
