"""Lets the browser use a site with the sample data."""

import signal

from tests.harness.sample.site import ADMIN
from tests.system.console import browser
from tests.system.console.names import names_of
from tests.system.openapi.guide import tour_calls


def browse(run, site, parts, texts=(), **more):
    def follow_order(action, number):
        node = site.nodes[int(number)]
        if action == "kill":
            node.kill()
        elif action in ("freeze", "thaw"):
            node.process.send_signal(signal.SIGSTOP if action == "freeze" else signal.SIGCONT)
        else:
            node.launch(same_data=True, settings=site.settings)

    plan = {
        "nodes": [x.address for x in site.nodes],
        "admin": ADMIN if site.has_logins else "",
        "passwords": site.passwords,
        "sample": names_of(site.sample),
        "tour": tour_calls(),
        **more,
    }
    return browser.browse(run, parts, plan, texts, follow_order)
