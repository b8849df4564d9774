"""nacre with real software of other makers: Nacos, Keycloak, Samba as Active Directory, and nginx."""

import contextlib

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import Unavailable, check
from tests.harness.peers import nacos
from tests.harness.processes import kill_descendants
from tests.harness.program import main
from tests.system.console import browser
from tests.system.peers import with_keycloak, with_nacos, with_nginx, with_samba

MODULES = (with_nacos, with_keycloak, with_samba, with_nginx)


def add_options(parser):
    nacos.add_options(parser)
    browser.add_options(parser)
    add_names(parser)


def is_selected(module, options):
    return bool(cases_of(module, names=options.names))


def install(options):
    if is_selected(with_nginx, options):
        with contextlib.suppress(Unavailable):
            browser.install(options)
    for module, peer in ((with_nacos, nacos), (with_keycloak, with_keycloak)):
        if is_selected(module, options):
            with contextlib.suppress(Unavailable):  # its tests are skipped for the same reason
                peer.install(options)


def own_network(options):
    return not is_selected(with_nacos, options) or nacos.own_network(options)


def test(run):
    def play(case):
        try:
            case(run)
        finally:
            kill_descendants()

    for module in MODULES:  # the stage selects tests by the name of their peer
        peer = module.__name__.rsplit("_", 1)[1]
        check(cases_of(module) == cases_of(module, names=[peer]), f"a test lacks {peer} in its name")
    run_cases(cases_of(*MODULES, names=run.options.names), play)


if __name__ == "__main__":
    main(test, __doc__, add_options, install, own_network)
