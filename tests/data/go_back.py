"""Does an older version still open the data that this version wrote, if no new feature was used?

The older version is the previous release, or `--from`. Each change is made on a copy of the data
next to this file. The test fails if the old version refuses any of them, or shows something else."""

from tests.data.folders import DATA, contains, stored_folders, unpack
from tests.harness import program
from tests.harness.checks import Failed, check, wait_for
from tests.harness.nodes import INSTANCE, start_all
from tests.harness.processes import PROCESSES
from tests.harness.releases import add_previous, install_previous

V3 = "/nacos/v3/admin/ns/instance"
CONFIG = "/nacos/v1/cs/configs"
OVERRIDES = "/nacre/admin/overrides"
ROLLOUTS = "/nacre/admin/rollouts"

# Each archive: a prefix of its names, and the cluster, address and port of an instance.
# With the prefix `added`, the archive lacks the service and the configuration that the changes need.
# The previous release can't read store-9-lone.
ARCHIVES = {
    "store-1-lone": ("a", "DEFAULT", "10.9.0.13", 8000),
    "store-1-three": ("b", "DEFAULT", "10.9.0.13", 8000),
    "store-2-lone": ("a", "east", "10.9.0.13", 8000),
    "store-2-three": ("b", "east", "10.9.0.13", 8000),
    "store-5-lone": ("b", "east", "10.74.0.13", 8003),
    "store-5-three": ("b", "east", "10.74.0.13", 8003),
    "store-6-lone": ("added", "east", "10.9.0.13", 8000),
    "store-7-lone": ("added", "east", "10.9.0.13", 8000),
    "store-8-lone": ("added", "east", "10.9.0.13", 8000),
    "store-8-three": ("log", "east", "10.9.0.13", 8000),
}


def changes(name):
    """Every kind of stored change: name, method, path and parameters."""
    prefix, cluster_name, ip, port = ARCHIVES[name]
    service = f"{prefix}-orders"
    one = {"serviceName": service, "ip": ip, "port": port, "ephemeral": "false"}
    one["clusterName"] = cluster_name
    batch = {"serviceName": service, "consistencyType": "persist", "metadata": '{"new":"1"}'}
    key = {"serviceName": service, "clusterName": "east", "checkPort": 81}
    check_form = {"useInstancePort4Check": "true", "healthChecker": '{"type":"TCP"}'}
    space = {"customNamespaceId": "new", "namespaceName": "new", "namespaceDesc": ""}
    app = {"dataId": f"{prefix}-app.yaml", "group": "DEFAULT_GROUP"}
    since_2 = [
        ("publish", "POST", CONFIG, {**app, "content": "new: 1"}),
        ("publish a broken content", "POST", CONFIG, {**app, "content": "\tnew: 1", "force": "true"}),
        ("refused rollout", "POST", ROLLOUTS, {**app, "groupName": app["group"], "content": "a", "casMd5": "0" * 32}),
        ("remove a configuration", "DELETE", CONFIG, app),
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
    answers = [node.get(path, **parameters) for path, parameters in queries]
    for override in answers[-1].get("overrides", ()):
        override.pop("parts", None)  # 0.2.0 lacks them
    return answers


def start(nodes, binary, name):
    for node in nodes:
        node.binary = binary
    # By default, the history is deleted after 30 days.
    start_all(nodes, same_data=True, settings=["nacos.config.retention.days=0"] if has_configs(name) else [])


def add_missing(node, name):
    prefix, cluster_name, ip, port = ARCHIVES[name]
    if prefix == "added":
        for x in (ip, "10.9.0.14"):  # the service has to outlast the removal of one
            node.register(f"{prefix}-orders", x, port, ephemeral="false", clusterName=cluster_name)
        node.publish(f"{prefix}-app.yaml", "old: 1", "DEFAULT_GROUP")


def go_back(nodes, options, name, change):
    title, method, path, parameters = change
    start(nodes, options.nacre, name)
    add_missing(nodes[0], name)
    status, text = nodes[0].request(method, path, **parameters)
    check(status == (409 if title.startswith("refused") else 200), f"{method} {path}: {status} {text}")
    before = shown(nodes[0], name)
    for node in nodes:
        node.stop()
    start(nodes, options.previous, name)
    wait_for(lambda: contains(shown(nodes[0], name), before), "the old version shows the same")
    for node in nodes:
        node.stop()


def passes(run, name, change):
    stored = stored_folders(unpack(DATA / f"{name}.tar.xz", run.new_folder(name)))
    title = f"{name}-{change[0]}"
    nodes = run.cluster(len(stored), title) if len(stored) > 1 else [run.node(title)]
    for node, data in zip(nodes, stored):
        data.rename(node.folder / "node-data-0")
    try:
        go_back(nodes, run.options, name, change)
    except Failed as failed:
        print(f"failed {name}, {change[0]}: {failed}")
        PROCESSES.kill_all()
        return False
    print(f"passed {name}, {change[0]}")
    for node in nodes:
        run.logs.remove(node.log)
    return True


def test(run):
    verdicts = [passes(run, name, change) for name in run.options.archives for change in changes(name)]
    check(all(verdicts), f"{verdicts.count(False)} of {len(verdicts)} changes")


def add_options(parser):
    add_previous(parser)
    parser.add_argument("archives", nargs="*", default=list(ARCHIVES), metavar="ARCHIVE",
                        help="such as store-1-lone (default: all)")


if __name__ == "__main__":
    program.main(test, __doc__, add_options, install_previous)
