"""Host names with real name servers that are slow, fail, or return a silent address first."""

from tests.harness import program
from tests.harness.cases import add_names, cases_of, run_cases
from tests.system.names import members, servers, verdicts
from tests.system.names.zones import Zones


def add_options(parser):
    add_names(parser)
    parser.add_argument("--reader", type=program.absolute, default=program.ROOT / "build/release/tests/name_reader",
                        metavar="PROGRAM", help="the program of reader.cpp")


def test(run):
    program.require("dnsmasq", "ip")
    zones = Zones(run)
    cases = cases_of(members, servers, verdicts, names=run.options.names)
    run_cases(cases, lambda case: case(run, zones), at_a_time=len(cases) or 1)


if __name__ == "__main__":
    program.main(test, __doc__, add_options, own_network=False)
