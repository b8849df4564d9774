"""The web console, as a browser loads it."""

import gzip
import re
import urllib.parse

from tests.harness.checks import check, check_equal


def load(node, path, **headers):
    return node.send("GET", path, {"Accept-Encoding": "gzip, deflate, br", **headers})


def test_a_browser_finds_all_files_of_the_web_console(node):
    node.start()
    state = node.get("/nacos/v1/console/server/state")
    check_equal(state["console_ui_enabled"], "true", "whether the program has a web console, which needs npm to build")
    for page in ("/", "/nacos", "/nacos/"):
        links = re.findall(r'(?:src|href)="([^"#:]+)"', gzip.decompress(load(node, page).body).decode())
        check(any(x.endswith(".js") for x in links), f"{page} loads a script: {links}")
        for link in links:
            path = urllib.parse.urljoin(page, link)
            answer = load(node, path)
            check_equal((answer.status, bool(gzip.decompress(answer.body))), (200, True), path)
            answer = load(node, path, **{"If-None-Match": answer.headers["ETag"]})
            check_equal((answer.status, answer.body), (304, b""), f"{path} again")
    check_equal(node.request("GET", "/nacos/licences.txt")[0], 200, "licences of its libraries")
