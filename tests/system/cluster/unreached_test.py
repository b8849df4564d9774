"""A rolling upgrade from the previous release and back, while the list has a member that no node has ever reached.
After each restart, every node takes a publish, an override and a new user, and all nodes must have them."""

from tests.harness.checks import check_equal, wait_for
from tests.harness.nodes import AUTH_ON, CONFIGS, INSTANCE, list_together, start_all
from tests.harness.program import main
from tests.harness.releases import add_previous, install_previous

PASSWORD = "a password"
SETTINGS = [AUTH_ON, f"nacre.auth.admin-password={PASSWORD}"]
OVERRIDES = "/nacre/admin/overrides"


def send(node, method, path, **parameters):
    status, text = node.request(method, path, **parameters)
    check_equal(status, 200, f"{method} {path} at {node.address}: {text}")


def write(node, name):
    node.publish(name, name)
    node.register(name, "10.0.0.1", ephemeral="false")
    wait_for(lambda: node.get(f"{INSTANCE}/list", serviceName=name)["hosts"], f"{name} is listed")
    send(node, "PUT", OVERRIDES, service=name, instance="10.0.0.1:8080", enabled="false", reason=name, **{"for": "1h"})
    send(node, "POST", "/nacos/v3/auth/user", username=name, password=PASSWORD)


def check_has(node, names):
    def overrides():
        return {x["reason"] for x in node.get(OVERRIDES)["overrides"] if x["until"] and not x["enabled"]}

    wait_for(lambda: overrides() == set(names), f"{node.address} has all overrides")
    for name in names:
        wait_for(lambda: node.request("GET", CONFIGS, dataId=name, group="G") == (200, name),
                 f"{node.address} has the configuration {name}")
        node.await_login(name, PASSWORD)


def test(run):
    old, new = str(run.options.previous), run.nacre
    nodes, names = run.cluster(), []
    for node in nodes:
        node.binary = old
    start_all(nodes, settings=SETTINGS)
    for node in nodes:
        node.token = node.await_login("nacos", PASSWORD)
    # The nodes that still run with the shorter list need the same secret.
    secret = nodes[0].environment
    for node in list_together(*nodes, run.node("unreached")):
        node.environment = secret

    for step, binary in (("listed", old), ("upgraded", new), ("back", old)):
        for number, restarted in enumerate(nodes, 1):
            restarted.stop()
            restarted.binary = binary
            restarted.start(same_data=True, settings=SETTINGS)
            for node in nodes:
                names.append(f"{step}-{number}-at-{node.port}")
                write(node, names[-1])
            for node in nodes:
                check_has(node, names)
            print(f"{step}: {restarted.address}")


if __name__ == "__main__":
    main(test, __doc__, add_previous, install_previous)
