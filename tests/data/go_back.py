"""Does an older version still open the data that this version wrote, if no new feature was used?

usage: go_back --nacre PATH --old PATH [ARCHIVE...]    for example store-1-lone; by default all

By hand, as the old program has to be built first. It can open only formats that it knows. Each change is made on a copy of the data next to this file. Ends with exit status 1 if the old
version refuses any of them, or shows something else."""

import argparse
import pathlib
import sys
import tempfile

from tests.harness.checks import Failed, check, eventually
from tests.harness.nodes import Node, cluster
from tests.harness.processes import PROCESSES
from tests.system.process.old_data import DATA, contains, start_together, stored_folders, unpack

INSTANCE = "/nacos/v1/ns/instance"
V3 = "/nacos/v3/admin/ns/instance"
CONFIG = "/nacos/v1/cs/configs"
OVERRIDES = "/nacre/admin/overrides"

# Each archive: a prefix of its names, and the cluster that has this instance.
ARCHIVES = {
    "store-1-lone": ("a", "DEFAULT"),
    "store-1-three": ("b", "DEFAULT"),
    "store-2-lone": ("a", "east"),
    "store-2-three": ("b", "east"),
}
IP = "10.9.0.13"


def changes(name):
    """Every kind of stored change: name, method, path and parameters."""
    prefix, cluster_name = ARCHIVES[name]
    service = f"{prefix}-orders"
    one = {"serviceName": service, "ip": IP, "port": 8000, "ephemeral": "false"}
    one["clusterName"] = cluster_name
    batch = {"serviceName": service, "consistencyType": "persist", "metadata": '{"new":"1"}'}
    key = {"serviceName": service, "clusterName": "east", "checkPort": 81}
    check_form = {"useInstancePort4Check": "true", "healthChecker": '{"type":"TCP"}'}
    space = {"customNamespaceId": "new", "namespaceName": "new", "namespaceDesc": ""}
    app = {"dataId": f"{prefix}-app.yaml", "group": "DEFAULT_GROUP"}
    offline = {"service": service, "instance": IP, "enabled": "false", "for": "7d", "reason": "new"}
    since_2 = [
        ("publish", "POST", CONFIG, {**app, "content": "new: 1"}),
        ("remove a configuration", "DELETE", CONFIG, app),
        ("offline for a while", "PUT", OVERRIDES, offline),
    ]
    return (since_2 if has_configs(name) else []) + [
        ("nothing", "GET", INSTANCE + "/list", {"serviceName": service}),
        ("register", "POST", INSTANCE, {**one, "ip": "10.9.1.1"}),
        ("deregister", "DELETE", INSTANCE, one),
        ("edit", "PUT", INSTANCE, {**one, "weight": 4}),
        ("edit one field", "PATCH", INSTANCE, {**one, "weight": 4}),
        ("edit one field (v3)", "PUT", V3 + "/partial", {**one, "weight": 4}),
        ("add metadata", "PUT", INSTANCE + "/metadata/batch", batch),
        ("remove metadata", "DELETE", INSTANCE + "/metadata/batch", batch),
        ("service", "PUT", "/nacos/v1/ns/service", {"serviceName": service, "protectThreshold": 0.3}),
        ("cluster", "PUT", "/nacos/v1/ns/cluster", {**key, **check_form}),
        ("namespace", "POST", "/nacos/v1/console/namespaces", space),
        ("switch", "PUT", "/nacos/v1/ns/operator/switches", {"entry": "checkTimes", "value": 4}),
    ]


def has_configs(name):
    return not name.startswith("store-1-")


def shown(node, name):
    prefix = ARCHIVES[name][0]
    service = {"serviceName": f"{prefix}-orders"}
    queries = [
        (INSTANCE + "/list", service),
        ("/nacos/v1/ns/catalog/service", service),
        ("/nacos/v1/console/namespaces", {}),
        ("/nacos/v1/ns/operator/switches", {}),
    ]
    if has_configs(name):
        everything = {"search": "blur", "dataId": "", "group": "", "pageNo": 1, "pageSize": 100}
        app = {"dataId": f"{prefix}-app.yaml", "group": "DEFAULT_GROUP"}
        queries += [(CONFIG, everything), ("/nacos/v2/cs/history/list", app), (OVERRIDES, {})]
    return [node.get(path, **parameters) for path, parameters in queries]


def start(nodes, binary, name):
    for node in nodes:
        node.binary = binary
    # By default, the history is deleted after 30 days.
    start_together(nodes, ["nacos.config.retention.days=0"] if has_configs(name) else [])


def go_back(nodes, options, name, change):
    _, method, path, parameters = change
    start(nodes, options.nacre, name)
    status, text = nodes[0].request(method, path, **parameters)
    check(status == 200, f"{method} {path}: {status} {text}")
    before = shown(nodes[0], name)
    for node in nodes:
        node.stop()
    start(nodes, options.old, name)
    eventually(lambda: contains(shown(nodes[0], name), before), 10, "the old version shows the same")
    for node in nodes:
        node.stop()


def play(name, change, options):
    with tempfile.TemporaryDirectory() as home, tempfile.TemporaryFile("w+") as log:
        stored = stored_folders(unpack(DATA / f"{name}.tar.xz", pathlib.Path(home)))
        if len(stored) > 1:
            nodes = cluster(options.nacre, home, [log] * len(stored))
        else:
            nodes = [Node(options.nacre, home, log)]
        for node, data in zip(nodes, stored):
            data.rename(node.folder / "node-data-0")
        try:
            go_back(nodes, options, name, change)
        except Failed as failed:
            log.seek(0)
            errors = [line for line in log if line.startswith("nacre: ")]
            return f"{failed} {''.join(errors[:1])}".strip()
        finally:
            PROCESSES.kill_all()
    return None


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--nacre", type=pathlib.Path, required=True)
    parser.add_argument("--old", type=pathlib.Path, required=True)
    parser.add_argument("archives", nargs="*", default=list(ARCHIVES), metavar="ARCHIVE")
    options = parser.parse_args()
    options.nacre, options.old = options.nacre.resolve(), options.old.resolve()
    failed = 0
    for name in options.archives:
        for change in changes(name):
            trouble = play(name, change, options)
            failed += trouble is not None
            print(f"{'failed' if trouble else 'passed'} {name}, {change[0]}: {trouble or ''}", flush=True)
    sys.exit(1 if failed else 0)


if __name__ == "__main__":
    main()
