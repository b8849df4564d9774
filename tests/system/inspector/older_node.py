"""A node of a release without traces."""

from tests.harness.checks import check, check_equal
from tests.harness.commands import UNHEALTHY, Command
from tests.harness.users import create_admin
from tests.system.inspector.site import FIRST, SERVICE, listed
from tests.system.inspector.waits import GIVES_UP_S, offline, provided_cluster


def test_an_older_node_is_unknown(site):
    first, second, older = provided_cluster(site, last_binary=site.run.options.previous)
    site.subscriber(second, "mall")
    site.subscriber(older, "billing")
    command = Command(first, "subscribers", SERVICE).ends()
    check_equal([command.lines_with(x).split()[-1] for x in ("mall", "billing")], ["current", "unknown"], command)
    for command in (Command(first, "trace", SERVICE), offline(first, GIVES_UP_S)):
        unknown = command.ends(UNHEALTHY).lines_with("Unknown:")
        check_equal([x.address in unknown for x in site.nodes], [False, False, True], command)
    check_equal(listed(older), [FIRST], "the list of the older node")


def test_commands_say_that_a_node_is_older(site):
    first, _, older = provided_cluster(site, last_binary=site.run.options.previous)
    status, text = first.attempt("actors", "--messages", "--server", older.port)
    check(status == 1 and "may be older" in text, text)
    create_admin(first)
    status, text = first.attempt("users", "callers", "--within", "1s", "--server", first.port)
    check(status != 0 and f"callers of {older.address} may be missing" in text and "Upgrade it" in text, text)
