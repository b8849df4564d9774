"""A rolling upgrade from the previous release and back, while the list has a member that no node has ever reached.
After each restart, every node takes changes of configurations, overrides and roles, and all nodes must have them."""

import sys

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import check, check_equal, wait_for
from tests.harness.nodes import AUTH_ON, CONFIGS, INSTANCE, list_together, start_all
from tests.harness.processes import PROCESSES
from tests.harness.program import main
from tests.harness.releases import add_previous, install_previous
from tests.harness.snapshots import write_snapshots
from tests.system.changes.access_rows import PAGE, READ, ROLES, USERS, WRITE
from tests.system.changes.site import User

PASSWORD = "a password"
SETTINGS = [AUTH_ON, f"nacre.auth.admin-password={PASSWORD}"]
OVERRIDES, PUBLISH = "/nacre/admin/overrides", "/nacre/admin/configs/publish"
ADDRESS = "10.0.0.1:8080"


def administrator(node):
    return User(node, node.token).catch_up()


def change_override(node, name, **fields):
    return administrator(node).attempt("PUT", OVERRIDES, service=name, instance=ADDRESS, **fields)


def write_config(user, name):
    key = {"namespaceId": "public", "groupName": "G", "dataId": name}
    first = user.send("POST", PUBLISH, **key, content="first", ifVersion="none")
    user.send("POST", PUBLISH, **key, content=name, ifVersion=first.version)
    user.attempt("POST", PUBLISH, **key, content="outdated", ifVersion=first.version).check_is_conflict()


def write_role(user, name):
    user.send("POST", USERS, username=name, password=PASSWORD, grant=[READ])
    [first] = [x["version"] for x in user.get(USERS)["roles"] if x["name"] == name]
    user.send("PUT", ROLES, role=name, grant=[WRITE], revoke=[READ], ifVersion=first)
    user.attempt("PUT", ROLES, role=name, grant=[READ], ifVersion=first).check_is_conflict()


def write_override(node, name):
    node.register(name, "10.0.0.1", ephemeral="false")
    wait_for(lambda: node.get(f"{INSTANCE}/list", serviceName=name)["hosts"], f"{name} is listed")
    change_override(node, name, enabled=False, reason=name, **{"for": "1h"}).accepted()


class Cluster:
    """Three nodes that run, and what they must have."""

    def __init__(self, run, nodes):
        self.run, self.nodes = run, nodes
        self.names, self.with_parts = [], set()
        for node in nodes:
            node.token = node.await_login("nacos", PASSWORD)

    def write(self, step):
        """@returns the new names"""
        names = [f"{step}-at-{x.port}" for x in self.nodes]
        for node, name in zip(self.nodes, names):
            write_config(administrator(node), name)
            write_role(administrator(node), name)
            write_override(node, name)
        self.names += names
        return names

    def add_parts(self, names):
        """The first node is upgraded first, and its entry tells those of 0.3.0 that all members know parts."""
        for node, name in zip(self.nodes, names):
            change_override(node, name, enabled=False, reason="disk").accepted(f"a second reason at {node.address}")
            change_override(node, name, weight=2, reason="slow", **{"for": "2h"}).accepted()
            self.with_parts.add(name)

    def check_node(self, node):
        """@returns its overrides and roles, with their versions"""
        user = administrator(node)
        overrides, roles = user.get(OVERRIDES)["overrides"], user.get(USERS)["roles"]
        parts = [(x["part"], x["reason"], bool(x["until"])) for row in overrides for x in row["parts"]]
        for name in self.names:
            what = f"{name} at {node.address}"
            check(("offline", name, True) in parts, f"the offline entry of {what} is missing in {parts}")
            wait_for(lambda: node.request("GET", CONFIGS, dataId=name, group="G") == (200, name), f"the content of {what}")
            granted = user.find("/v3/auth/permission/list", **PAGE, role=name)["pageItems"]
            check_equal([{key: x[key] for key in WRITE} for x in granted], [WRITE], f"the permissions of {what}")
        for part in (("offline", "disk", False), ("weight", "slow", True)):
            check_equal(parts.count(part), len(self.with_parts), f"how often {node.address} has {part}")
        for name in self.names[-len(self.nodes):]:
            node.await_login(name, PASSWORD)
        return overrides, roles

    def check(self):
        first, *others = (self.check_node(x) for x in self.nodes)
        check_equal(others, [first] * len(others), "the overrides and roles of the other nodes")

    def replace(self, node, binary, falls_behind):
        """If it falls behind, it gets a snapshot from the others."""
        node.stop()
        if falls_behind:
            write_snapshots([x for x in self.nodes if x is not node])
        node.binary = str(binary)
        node.start(same_data=True, settings=SETTINGS)
        self.check()

    def upgrade_and_go_back(self):
        for step, binary in (("upgraded", self.run.nacre), ("back", self.run.options.previous)):
            write_snapshots(self.nodes)
            self.write(f"before-{step}")
            for number, node in enumerate(self.nodes, 1):
                self.replace(node, binary, falls_behind=number == 2 or (number, step) == (1, "back"))
                self.add_parts(self.write(f"{step}-{number}"))
                self.check()
                print(f"{step}: {node.address}")
        for name in self.names:
            self.nodes[0].await_login(name, PASSWORD)


def previous_nodes(run):
    nodes = run.cluster()
    for node in nodes:
        node.binary = str(run.options.previous)
    return nodes


def test_a_member_that_was_listed_later(run):
    nodes = previous_nodes(run)
    start_all(nodes, settings=SETTINGS)
    cluster = Cluster(run, nodes)
    # The nodes that still run with the shorter list need the same secret.
    secret = nodes[0].environment
    for node in list_together(*nodes, run.node("unreached")):
        node.environment = secret
    for number, node in enumerate(nodes, 1):
        cluster.replace(node, node.binary, falls_behind=False)
        cluster.add_parts(cluster.write(f"listed-{number}"))
    cluster.upgrade_and_go_back()


def test_a_member_that_was_always_missing(run):
    """0.3.0 takes it for an older release, so it writes old forms until a node of this build joins."""
    first, *_ = nodes = previous_nodes(run)
    first.options, first.environment = [], {}
    first.start(settings=SETTINGS)
    first.await_login("nacos", PASSWORD)
    first.stop()
    list_together(*nodes, run.node("unreached"))
    start_all(nodes, same_data=True, settings=SETTINGS)
    cluster = Cluster(run, nodes)
    for node, name in zip(nodes, cluster.write("old-forms")):
        check_equal(change_override(node, name, enabled=False, reason="disk").status, 503, "a second reason in 0.3.0")
    cluster.upgrade_and_go_back()


def add_options(parser):
    add_previous(parser)
    add_names(parser)


def test(run):
    def play(case):
        try:
            case(run)
            run.close_logs(run.logs)
        finally:
            PROCESSES.kill_all()

    run_cases(cases_of(sys.modules[__name__], names=run.options.names), play)


if __name__ == "__main__":
    main(test, __doc__, add_options, install_previous)
