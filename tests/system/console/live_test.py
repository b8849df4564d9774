"""Every page of the console follows changes at another node, and so do the user's own permissions. The tests
themselves are in console/tests/browser/live*.mjs. It is skipped without chromium or npm."""

import re

from tests.harness.checks import check
from tests.harness.nodes import AUTH_ON, start_all
from tests.harness.program import main
from tests.harness.sample import mall
from tests.harness.users import create_admin
from tests.system.ai import resources
from tests.system.ai.registry import data_of
from tests.system.console import browser
from tests.system.console.sdks import connect_sdks


def page_names():
    source = (browser.CONSOLE / "src/pages/all.tsx").read_text()
    table = re.search(r"^const pages\b.*?\n(.*?)^};", source, re.MULTILINE | re.DOTALL)[1]
    return re.findall(r'^  "?([\w-]*)"?:', table, re.MULTILINE)


def test(run):
    nodes = run.cluster(3)
    start_all(nodes, settings=[AUTH_ON])

    def follow_order(action, word):
        if action == "password":
            nodes[1].token = create_admin(nodes[1])
        elif action == "connect":
            connect_sdks(nodes[1:2], 1, word)
        elif action == "upload":
            text = f"---\nname: notes\ndescription: Notes\nversion: 1.0.0\n---\n{word}\n"
            archive = resources.packed({"SKILL.md": text.encode()})
            data_of(resources.upload(nodes[1], resources.SKILLS, archive, overwrite="true"))
        else:
            nodes[int(word)].kill()

    plan = {"nodes": [x.address for x in nodes], "admin": "nacos", "pages": page_names(),
            "subscribed": mall.ORDERS, "passwords": dict.fromkeys(("nacos", "alice", "bob", "carol"), "secret")}
    passed = browser.browse(run, ["live-first-admin"], plan, run.options.texts, follow_order)
    if not nodes[1].token:
        follow_order("password", "1")
    passed &= browser.browse(run, ["live-changes", "live-pages"], plan, run.options.texts, follow_order)
    check(passed, "tests in the browser")


def add_options(parser):
    browser.add_options(parser)
    parser.add_argument("texts", nargs="*", metavar="TEXT", help="only the tests whose names contain this")


if __name__ == "__main__":
    main(test, __doc__, add_options, browser.install)
