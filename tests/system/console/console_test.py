"""A browser uses the web console of real nodes that contain the sample data. The tests themselves are in
console/tests/browser/.

Without --full, it opens each page of a single node, and changes a few things. With --screenshots, it only
saves pictures of all pages. It is skipped without chromium or npm."""

import time

from tests.harness.checks import check
from tests.harness.processes import PROCESSES
from tests.harness.program import main
from tests.harness.sample import mall
from tests.harness.sample.site import ADMIN, Site
from tests.system.console import (
    ai_resources,
    browser,
    company_users,
    other_site,
    own_features,
)
from tests.system.console.many_services import register_many
from tests.system.console.names import REFUSING
from tests.system.console.sdks import connect_sdks
from tests.system.console.visit import browse, set_admin_password

SERVICES = 100_000
# The page offers to rebalance so many clients of one node, but nodes don't do that by themselves.
SDKS = 24
SHORT = ("page ", "an instance is taken offline", "a change is published to all clients",
         "syntax: a refusing namespace", "rollout: it reaches", "actors: those in trouble", "reference: a call",
         "skills: files", "release: a draft shows", "charts: ", "administrator: ")
# The parts of a run without --full. Each group can run alone, so that it ends in time on a busy machine.
GROUPS = {
    "pages": ("visits", "host-names", "sites"),
    "changes": ("instances", "configurations", "syntax", "rollouts"),
    "tools": ("actors", "charts", "ai-resources", "ai-releases", "reference", "administrator"),
}
CHANGES = ("instances", "services", "configurations", "syntax", "rollouts")
ADMINS_CHANGES = ("cluster", "bridges")
DAILY_USE = ("colleagues", "conflicts", "rivals", "ai", "ai-resources", "ai-releases", "review", "access",
             "rights", "doubts", "filters", "obstacles", "reference", "config-versions", "comparisons")


def start_site(nodes, has_logins, more_services=0, settings=()):
    site = Site(nodes, has_logins, [*settings, f"nacre.configs.refuse-broken={REFUSING}"])
    site.start()
    ai_resources.add_to(site)
    own_features.add_override(site)
    if has_logins:
        own_features.add_drafts(site)
    if more_services:
        start = time.monotonic()
        register_many(nodes, more_services)
        print(f"registered {more_services} services in {time.monotonic() - start:.0f} s")
        own_features.add_history(site)
    connect_sdks(nodes, SDKS, mall.STRANGE)
    return site


def browse_all(run):
    texts = run.options.texts
    closed = start_site(run.cluster(3, "closed"), has_logins=True, more_services=SERVICES)
    parts = ["first-page", "looks", "texts", "navigation", *CHANGES, *ADMINS_CHANGES, *DAILY_USE, "actors", "charts",
             "trace", "outage"]
    passed = browse(run, closed, parts, texts)
    PROCESSES.kill_all()
    site = start_site(run.cluster(3, "open"), has_logins=False)
    passed &= browse(run, site, ["visits", *CHANGES, "administrator"], texts)
    set_admin_password(site)
    return browse(run, site, ADMINS_CHANGES, texts, admin=ADMIN) and passed


def start_single(run):
    """A node without logins that answers DNS and follows another site."""
    node = run.node()
    dns = ["nacos.naming.dns.enabled=true", f"nacos.naming.dns.port={node.port + 1}"]
    single = start_site([node], has_logins=False, settings=dns)
    other_site.follow_east(run, node)
    return single


def take_pictures(run):
    passed = browse(run, start_site(run.cluster(3), has_logins=True), ["pictures"], run.options.texts)
    PROCESSES.kill_all()
    return browse(run, start_single(run), ["sites"], run.options.texts) and passed


def test(run):
    if run.options.screenshots:
        passed = take_pictures(run)
    elif run.options.full:
        passed = browse_all(run)
    else:
        parts = [x for name, group in GROUPS.items() if run.options.group in (None, name) for x in group]
        passed = browse(run, start_single(run), parts, run.options.texts or SHORT)
    PROCESSES.kill_all()
    if run.options.group in (None, "changes"):
        passed &= company_users.browse(run, run.options.texts)
    check(passed, "tests in the browser")


def add_options(parser):
    extent = parser.add_mutually_exclusive_group()
    extent.add_argument("--full", action="store_true", help="three nodes with very many services, and every action")
    extent.add_argument("--group", choices=GROUPS, help="only these of the tests that run without --full")
    browser.add_options(parser)
    parser.add_argument("texts", nargs="*", metavar="TEXT", help="only the tests whose names contain this")


if __name__ == "__main__":
    main(test, __doc__, add_options, browser.install)
