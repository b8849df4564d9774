"""Uses that earlier releases allowed, and limits that an upgrade must not apply to their data."""

import io
import json
import zipfile

from tests.data.folders import DATA, unpack
from tests.harness.checks import check, check_equal, wait_for
from tests.harness.commands import run
from tests.harness.nodes import CONFIGS, Node
from tests.harness.ports import PORTS
from tests.system.process.commands import register

HISTORY_LIMIT = "nacre.configs.history-total-bytes"


def test_scripts_for_users_and_contexts_can_run_twice(node):
    node.start()
    run(node, "users", "add", "tom", text="a long password")
    run(node, "users", "remove", "nobody")
    run(node, "users", "forbid", "tom", "a:*:*", "r")
    check("no password" in run(node, "users", "add", "group:ops", text="dropped"), "the output for an entry")
    run(node, "context", "add", "down", f"127.0.0.1:{PORTS.take()}", "--user", "ann", text="secret", server=False)
    check("down" in run(node, "context", "list", server=False), "the context is missing")


def test_java_opt_of_another_program_has_no_effect(node):
    node.environment = {"JAVA_OPT": "-Xmx1g -Dserver.servlet.context-path=/other"}
    node.start()
    check_equal(node.request("GET", "/other/v1/console/health/readiness")[0], 404, "the other context path")


def test_lists_of_publishers_have_both_forms(node):
    node.start()
    register(node, "shop", "10.0.0.1")
    node.get("/nacos/v1/ns/instance/list", serviceName="shop", clientIP="127.0.0.1", udpPort=9,
             headers={"User-Agent": "Nacos-Java-Client:v1.4.8"})
    for role, field in (("publisher", "ip"), ("subscriber", "address")):
        path = f"/nacos/v3/admin/ns/client/service/{role}/list"
        [row] = wait_for(lambda: node.get(path, serviceName="shop")["data"], f"a {role}")
        check_equal([row["namespaceId"], row["groupName"], row["serviceName"], row[f"{role}Info"][field]],
                    ["public", "DEFAULT_GROUP", "shop", row[field]], f"the row of a {role}")
        check({"publisherInfo", "subscriberInfo"} <= set(row), row)


def test_an_import_takes_missing_and_unknown_types_from_the_names(node):
    node.start()
    archive = io.BytesIO()
    with zipfile.ZipFile(archive, "w") as files:
        for name in ("a.yaml", "b.yaml", "c.yaml"):
            files.writestr(f"G/{name}", "a: 1")
        files.writestr(".metadata.yml", "metadata:\n- {dataId: a.yaml, group: G}\n"
                       "- {dataId: b.yaml, group: G, type: yaml.}\n- {dataId: c.yaml, group: G, type: text}\n")
    _, text = node.import_archive(archive.getvalue())
    check_equal([x["dataId"] for x in json.loads(text)["data"].get("warningData", [])], ["a.yaml", "b.yaml"], text)
    check_equal([x["type"] for x in node.get("/nacre/admin/configs/list", sort="name")["configs"]],
                ["yaml", "yaml", "text"], "the types")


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
