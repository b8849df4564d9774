"""Data folders that released versions wrote (tests/data/README.md)."""

import contextlib
import http.server
import json
import threading
import time

from tests.data.folders import DATA, contains, stored_folders, unpack
from tests.harness.checks import check, check_equal, wait_for
from tests.harness.nodes import CONFIGS, Node, cluster, start_all

# Around the time of a scheduled draft, either answer is right.
UNCERTAIN_MS = 60_000
# The changelog's steps for the upgrade from 0.2.0.
ADMIN_ROLE = "nacos.plugin.auth.oidc.admin-role=nacos-admin,nacos_admin"
OLD_NAMES = "nacos.plugin.auth.oidc.username-claim=preferred_username,email,sub"
HISTORY_LIMIT = "nacre.configs.history-total-bytes"


def read(file):
    return json.loads(file.read_text()) if file.exists() else {}


def without_ended(answer):
    """The answer without the overrides that have ended since it was written."""
    if not isinstance(answer, dict) or "overrides" not in answer:
        return answer
    left = [x for x in answer["overrides"] if not x["until"] or x["until"] > time.time() * 1000]
    return {**answer, "overrides": left, "found": len(left)}


def applies(request):
    """Some answers are only right before or after the time of a scheduled draft."""
    now = time.time() * 1000
    return request.get("after", 0) + UNCERTAIN_MS < now < request.get("before", float("inf")) - UNCERTAIN_MS


def tokens_at(node, folder):
    protected = read(folder / "protected.json")
    tokens = {user: node.await_login(user, password) for user, password in protected.get("passwords", {}).items()}
    return tokens | protected.get("company", {}).get("tokens", {})


def requests_of(folder, kind):
    """Those of local users, then those of a company's accounts, each with its name."""
    protected = read(folder / "protected.json")
    return [*protected.get(kind, {}).items(), *protected.get("company", {}).get(kind, {}).items()]


def answers_alike(node, tokens, wanted):
    node.token = tokens.get(wanted.get("user", "nacos"), "")
    status, text = node.request(wanted.get("method", "GET"), wanted["path"], **wanted["params"])
    if status != 200 or wanted["status"] != 200:
        return status == wanted["status"]
    answer, expected = json.loads(text), without_ended(wanted["json"])
    return contains(answer, expected) and all(
        all(map(contains, answer[key], expected[key])) for key in wanted.get("ordered", ())
    )


def check_answers(node, folder):
    """Each user gets what they got from the version that wrote the folder."""
    tokens = tokens_at(node, folder)
    expected = read(folder / "expected.json").items()
    for name, wanted in (*expected, *requests_of(folder, "requests"), *requests_of(folder, "timed")):
        wait_for(lambda: not applies(wanted) or answers_alike(node, tokens, wanted),
                 f"{folder.name}: the old answer to '{name}'")


def check_changes(node, folder, changes):
    """Stored rules and drafts still have their effect."""
    tokens = tokens_at(node, folder)
    for name, wanted in changes:
        check(answers_alike(node, tokens, wanted), f"{folder.name}: another answer to '{name}'")


@contextlib.contextmanager
def identity_provider(folder):
    """Serves the documents of the folder's OIDC provider, as a proxy, because the stored accounts name its
    address. Yields the settings for the nodes."""
    company = read(folder / "protected.json").get("company")
    if not company:
        yield []
        return

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            body = json.dumps(company["documents"].get(self.path)).encode()
            self.send_response(200 if self.path in company["documents"] else 404)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        def log_message(self, *_):
            pass

    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        options = {**company["options"], "nacre.auth.oidc.proxy": f"http://127.0.0.1:{server.server_port}"}
        try:
            yield [ADMIN_ROLE, *(f"{key}={value}" for key, value in options.items())]
        finally:
            server.shutdown()


def check_folders(nodes, folder):
    """Starts each node on its data folder."""
    for node, stored in zip(nodes, stored_folders(folder)):
        stored.rename(node.data)
    with identity_provider(folder) as settings:
        if (folder / "protected.json").exists():
            # By default, the history is deleted after 30 days.
            settings += ["nacos.core.auth.enabled=true", "nacos.config.retention.days=0"]
        start_all(nodes, same_data=True, settings=settings)
        for node in nodes:
            check_answers(node, folder)
        changes = requests_of(folder, "changes")
        # Only these need the step for names. Linked accounts must keep theirs without it.
        new_links = [x for x in changes if x[0].endswith("a new account takes it")]
        check_changes(nodes[0], folder, [x for x in changes if x not in new_links])
        if new_links:
            nodes[0].stop()
            nodes[0].start(same_data=True, settings=[*settings, OLD_NAMES])
            check_changes(nodes[0], folder, new_links)
        for node in nodes:
            node.stop()


def test_a_lone_node_opens_the_data_of_released_versions(node):
    archives = sorted(DATA.glob("store-*-lone.tar.xz"))
    check(archives, f"no data in {DATA}")
    for archive in archives:
        folder = unpack(archive, node.folder)
        check_folders([Node(node.binary, folder, node.log)], folder)


def test_a_cluster_opens_the_data_of_released_versions(node):
    archives = sorted(DATA.glob("store-*-three.tar.xz"))
    check(archives, f"no data in {DATA}")
    for archive in archives:
        folder = unpack(archive, node.folder)
        home = node.folder / f"{folder.name}-nodes"
        home.mkdir()
        check_folders(cluster(node.binary, home, [node.log] * 3), folder)


def test_two_members_open_their_data_while_the_third_has_never_been_reached(node):
    folder = unpack(DATA / "store-9-unreached.tar.xz", node.folder)
    check_folders(cluster(node.binary, node.folder, [node.log] * 3)[:2], folder)


def history_use(node):
    return next(x["use"] for x in node.get("/nacre/admin/limits")["limits"] if x["key"] == HISTORY_LIMIT)


def test_the_history_has_a_limit_that_spares_what_an_earlier_release_wrote(node):
    folder = unpack(DATA / "store-3-lone.tar.xz", node.folder)
    lone = Node(node.binary, folder, node.log)
    (folder / "data").rename(lone.data)
    settings = ["nacos.config.retention.days=0", f"{HISTORY_LIMIT}=200000"]
    lone.start(same_data=True, settings=settings)

    def changes():
        return {x["change"] for x in lone.get("/nacre/admin/changes", limit=500)["changes"] if "change" in x}

    earlier = changes()
    check(earlier, "the folder has no history")
    for number in range(20):
        key = {"dataId": f"job-{number}", "group": "JOBS"}
        check_equal(lone.send_form("POST", CONFIGS, content="x" * 50_000, **key), (200, "true"), "a publish")
        check_equal(lone.request("DELETE", CONFIGS, **key), (200, "true"), "a removal")
    for _ in range(2):
        wait_for(lambda: 150_000 < history_use(lone) <= 200_000 and len(changes() - earlier) < 10, "a full history")
        check(earlier <= changes(), "a change of the earlier release was removed")
        check("limit" not in json.dumps(lone.get("/nacre/admin/status")["problems"]), "a full history is a problem")
        lone.stop()
        lone.start(same_data=True, settings=settings)
    lone.stop()
