"""The script with which the Debian packages and the rpm restart a running node after an upgrade."""

import sys

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import TIMEOUT_S, check, check_equal, eventually
from tests.harness.nodes import AUTH_OFF, AUTH_ON, start_all
from tests.harness.program import main
from tests.system.package.restart_script import DOOMED, KEPT, PUBLISHED_KEY, RESTARTED, TOKEN_KEY, upgrade

# Each drain waits this long.
SETTINGS = ["nacre.drain.notice-ms=500"]
SHORT_SECRET = "nacos.core.auth.server.identity.key=serverIdentity\nnacos.core.auth.server.identity.value=security"


def cluster(run, count):
    nodes = run.cluster(count)
    start_all(nodes, settings=SETTINGS)
    return nodes


def is_drained(node):
    return node.get("/nacre/admin/drain")["draining"]


def check_kept(node, output, reason):
    check(reason in output and KEPT in output and RESTARTED not in output, output)
    check(not is_drained(node), "the node is in service")


def test_a_node_is_drained_before_its_restart(run):
    node = cluster(run, 3)[0]
    output = upgrade(run, node.port)
    check(RESTARTED in output and "can be stopped" in output and is_drained(node), output)


def test_a_failed_restart_undoes_the_drain(run):
    node = cluster(run, 3)[0]
    output = upgrade(run, node.port, ["false"])
    check("can be stopped" in output and "systemctl status" in output and not is_drained(node), output)


def test_a_node_that_its_cluster_needs_keeps_running(run):
    node, _, third = cluster(run, 3)
    third.kill()
    eventually(lambda: "DOWN" in node.request("GET", "/nacre/admin/cluster")[1], TIMEOUT_S, "the node is down")
    check_kept(node, upgrade(run, node.port), "can't be stopped")


def test_a_node_that_would_not_start_again_keeps_running(run):
    node = cluster(run, 3)[0]
    check_kept(node, upgrade(run, node.port, properties="server.prot=1"), "unknown key 'server.prot'")


def test_a_node_whose_published_key_would_be_refused_keeps_running(run):
    nodes = cluster(run, 3)
    members = f"nacos.member.list={','.join(x.address for x in nodes)}"
    for lines in ([AUTH_ON, f"{TOKEN_KEY}={PUBLISHED_KEY}"],
                  [AUTH_ON, f"nacre.auth.previous-token-secret-key={PUBLISHED_KEY}"],
                  [AUTH_OFF, members, SHORT_SECRET, f"{TOKEN_KEY}={PUBLISHED_KEY}"]):
        check_kept(nodes[0], upgrade(run, nodes[0].port, properties="\n".join(lines)), DOOMED)


def test_a_node_that_ignores_its_published_key_restarts(run):
    node = run.node()
    node.start()
    properties = f"{AUTH_OFF}\n{SHORT_SECRET}\n{TOKEN_KEY}={PUBLISHED_KEY}"
    check_equal(upgrade(run, node.port, properties=properties), f"{RESTARTED}\n", "output")


def test_a_node_without_others_restarts(run):
    alone, only_member = run.node(), run.cluster(1)[0]
    only_member.environment["MODE"] = "cluster"
    for node in (alone, only_member):
        node.start()
        check_equal(upgrade(run, node.port), f"{RESTARTED}\n", "output")


def test(run):
    run_cases(cases_of(sys.modules[__name__], names=run.options.names), lambda case: case(run), at_a_time=3)


if __name__ == "__main__":
    main(test, __doc__, add_names)
