"""Logins at a real OpenLDAP and at an OIDC provider, next to local users.

It is skipped without slapd, ldapmodify or Python's package cryptography. One test also needs chromium and npm."""

import contextlib
import importlib.util
import shutil

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import Unavailable
from tests.harness.program import main
from tests.system.console import browser
from tests.system.logins import ldap_groups, ldap_logins, ldap_names
from tests.system.logins.ldap_server import SLAPD
from tests.system.logins.site_of_company import play


def add_options(parser):
    browser.add_options(parser)
    add_names(parser)


def install(options):
    if not shutil.which(SLAPD) or not shutil.which("ldapmodify") or not importlib.util.find_spec("cryptography"):
        raise Unavailable("slapd, ldapmodify or Python's package cryptography is missing")
    with contextlib.suppress(Unavailable):  # only the browser's test is skipped
        browser.install(options)


def test(run):
    # These need cryptography.
    from tests.system.logins import accounts, ldap_removal, oidc_admission, oidc_logins, oidc_removal, oidc_without_tls

    cases = cases_of(ldap_logins, ldap_names, ldap_groups, ldap_removal, oidc_logins, oidc_admission, oidc_removal,
                     oidc_without_tls, accounts, names=run.options.names)
    run_cases(cases, lambda x: play(run, x))


if __name__ == "__main__":
    main(test, __doc__, add_options, install)
