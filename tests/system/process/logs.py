"""What a node logs, and where."""

import json

from tests.harness.checks import check, check_equal, wait_for
from tests.harness.sdk_clients import SdkClients

JSON = "nacre.log.format=json"


def lines_of(file):
    return [json.loads(x) for x in file.read_text().splitlines()] if file.exists() else []


def test_events_and_requests_are_in_files_of_their_own(node):
    logs = node.folder / "logs"
    node.start(settings=[JSON, f"nacre.log.file={logs}/nacre.log", f"nacre.log.access-file={logs}/access.log"])
    node.request("POST", "/nacos/v1/ns/instance", serviceName="a\"\n", ip="1.1.1.1", port=80, password="hidden")
    with SdkClients(node, "shop", 1):
        pass
    node.stop()
    events = [x["event"] for x in lines_of(logs / "nacre.log")]
    check("node-started" in events and events[-1] == "node-stopped", events)
    requests = lines_of(logs / "access.log")
    for method, path in (("POST", "/nacos/v1/ns/instance"), ("GRPC", "InstanceRequest")):
        found = [x for x in requests if (x["client"], x["method"], x["path"]) == ("127.0.0.1", method, path)]
        check_equal([x["status"] for x in found], [200], f"status of {method} {path}")
    check("hidden" not in (logs / "access.log").read_text(), "the access log contains a password")


def test_a_full_disk_for_logs_does_not_stop_a_node(node):
    full = node.folder / "full"
    full.symlink_to("/dev/full")
    node.start(settings=["nacre.log.file=/dev/full", f"nacre.log.access-file={full}"])
    wait_for(lambda: "log-file-failed" in node.log_text(), "the log reports it")
    check(node.is_ready(), "the node is ready")
    node.stop()


def test_levels_can_be_changed_at_run_time(node):
    node.start()
    status, text = node.request("PUT", "/nacre/admin/log", subject="store", level="debug")
    check_equal((status, json.loads(text)["levels"]["store"]), (200, "debug"), "the new level")
    check_equal(node.get("/nacre/admin/log")["levels"]["cluster"], "info", "another level")
    check_equal(node.request("PUT", "/nacre/admin/log", subject="store", level="loud")[0], 400, "a wrong level")

    def results():
        return [x["result"] for x in node.get("/nacre/admin/audit", action="/nacre/admin/log")["entries"]]

    wait_for(lambda: len(results()) >= 2, "the audit log has both requests")
    check_equal(results(), ["refused", "ok"], "the audit log")
