"""Logins at a real OpenLDAP and at an OIDC provider, next to local users.

It is skipped without slapd or Python's package cryptography. One test also needs chromium and npm."""

import contextlib
import importlib.util

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import Unavailable
from tests.harness.processes import PROCESSES
from tests.harness.program import Run, main
from tests.system.console import browser
from tests.system.logins import ldap_logins
from tests.system.logins.ldap_server import SLAPD
from tests.system.logins.site_of_company import Site


def add_options(parser):
    browser.add_options(parser)
    add_names(parser)


def install(options):
    if not SLAPD or not importlib.util.find_spec("cryptography"):
        raise Unavailable("slapd or Python's package cryptography is missing")
    with contextlib.suppress(Unavailable):  # only the browser's test is skipped
        browser.install(options)


def test(run):
    from tests.system.logins import oidc_logins  # needs cryptography

    def play(case):
        # Tests search the logs and files of their nodes, so each has its own.
        own = Run(run.options, run.new_folder("site"))
        try:
            site = Site(own)
            case(site)
            site.stop()
        except Unavailable:
            raise
        except Exception:
            own.show_logs()
            raise
        finally:
            PROCESSES.kill_all()

    run_cases(cases_of(ldap_logins, oidc_logins, names=run.options.names), play)


if __name__ == "__main__":
    main(test, __doc__, add_options, install)
