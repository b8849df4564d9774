"""Lets the browser use a site with the sample data."""

import secrets
import signal

from tests.harness.checks import check
from tests.harness.sample.site import ADMIN
from tests.system.console import ai_resources, browser
from tests.system.console.names import names_of
from tests.system.openapi.guide import tour_calls


def set_admin_password(site):
    """Creates the administrator of a site without logins, as the console advises."""
    status, output = site.nodes[0].set_password(ADMIN, site.passwords[ADMIN])
    check(status == 0, output)


def browse(run, site, parts, texts=(), **more):
    def follow_order(action, number):
        node = site.nodes[int(number)]
        if action == "kill":
            node.kill()
        elif action == "password":
            set_admin_password(site)
        elif action in ("freeze", "thaw"):
            node.process.send_signal(signal.SIGSTOP if action == "freeze" else signal.SIGCONT)
        else:
            node.launch(same_data=True, settings=site.settings)

    site.passwords.setdefault(ADMIN, secrets.token_hex(8))
    plan = {
        "nodes": [x.address for x in site.nodes],
        "admin": ADMIN if site.has_logins else "",
        "passwords": site.passwords,
        "credential": site.nodes[0].credential(),
        "sample": names_of(site.sample),
        "archives": ai_resources.archives(),
        "tour": tour_calls(),
        **more,
    }
    return browser.browse(run, parts, plan, texts, follow_order)
