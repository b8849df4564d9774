"""What operators and users do in the tests of OIDC."""

from tests.harness.checks import check, eventually
from tests.harness.nodes import AUTH_ON, BACKUP, CONFIGS
from tests.harness.web import bearer
from tests.system.logins.site_of_company import TIMEOUT_S, caller


def line_to_add(site, settings):
    """A node must not start with these settings. @returns the line that it asks for"""
    node = site.run.node("refused")
    node.launch(settings=[AUTH_ON, *settings])
    eventually(lambda: not node.runs() or node.request("GET", "/nacre/admin/me"), TIMEOUT_S, "the start ends")
    check(not node.runs() and node.process.returncode != 0, f"the node has started with {settings}")
    _, found, rest = node.log_text().partition("add this line: ")
    check(found, f"the refusal names no line: {node.log_text()}")
    return rest.splitlines()[0]


def give_permission(site, entry):
    site.command("users", "add", entry)
    site.command("users", "allow", entry, "public:*:*", "r")


def may_read(node, token):
    check(caller(node, token)["user"], "the token stands for no user")
    status, text = node.request("GET", CONFIGS, bearer(token), dataId="missing", group="G")
    check(status in (403, 404), f"{status} {text}")
    return status == 404


def backup_status(node, token):
    return node.send("GET", BACKUP, bearer(token)).status


def await_links(site):
    """A login proposes its links before this change."""
    site.command("users", "add", "group:later")
