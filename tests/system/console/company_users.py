"""Lets the browser use a node whose users come from an OIDC provider."""

import importlib.util

from tests.harness.nodes import AUTH_ON
from tests.harness.users import create_admin
from tests.system.console import browser

LABELS = {"carol": "carol", "dave": "dave", "erin": "erin", "frank": "frank@branch.example.org"}


def browse(run, texts):
    if not importlib.util.find_spec("cryptography"):
        print("skipped the users of a provider: Python's package cryptography is missing")
        return True
    from tests.system.logins.provider import Provider  # needs cryptography

    provider, node = Provider(), run.node("company")
    node.start(settings=[AUTH_ON, *provider.settings()])
    create_admin(node)
    plan = {"nodes": [node.address], "admin": "nacos", "passwords": {"nacos": "secret"},
            "tokens": {user: provider.token(user, preferred_username=label) for user, label in LABELS.items()}}
    return browser.browse(run, ["company"], plan, texts)
