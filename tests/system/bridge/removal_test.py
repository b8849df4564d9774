"""After the last bridge is removed, a new login at Nacos is no login at nacre.

Other nacres play Nacos, and the test signs their tokens."""

from tests.harness import commands
from tests.harness.checks import check, check_equal, wait_for
from tests.harness.nodes import AUTH_ON, start_all
from tests.harness.program import main
from tests.system.bridge.tokens import SHARED_KEY, is_accepted, token_of_nacos

PASSWORD = "of the administrator"
SETTINGS = [AUTH_ON, SHARED_KEY, f"nacre.auth.admin-password={PASSWORD}"]


def add_bridge(node, nacos, name):
    commands.run(node, "bridge", "add", f"http://{nacos.address}", "--name", name, "--user", "nacos", text=f"{PASSWORD}\n")


def remove_bridge(node, name):
    commands.run(node, "bridge", "remove", name, "--yes")


def await_bridges(nodes, *names):
    for node in nodes:
        wait_for(lambda node=node: [x["name"] for x in node.get("/nacre/admin/bridges")["bridges"]] == list(names),
                 f"{node.address} has the bridges {names}")


def check_tokens(nodes, what, accepted, refused=()):
    for node in nodes:
        check_equal([is_accepted(node, x) for x in accepted], [True] * len(accepted), f"valid tokens {what}")
        check(not any(is_accepted(node, x) for x in refused), f"{node.address} accepts a new login at Nacos {what}")


def test(run):
    first, second, nodes = run.node("first-nacos"), run.node("second-nacos"), run.cluster()
    start_all([first, second, *nodes], settings=SETTINGS)
    for node in (first, second, *nodes):
        node.token = node.await_login("nacos", PASSWORD)
    check_tokens(nodes, "before any bridge", [token_of_nacos("nacos")])

    add_bridge(nodes[0], first, "first")
    add_bridge(nodes[0], second, "second")
    remove_bridge(nodes[1], "second")
    await_bridges(nodes, "first")
    earlier = token_of_nacos("nacos")
    check_tokens(nodes, "while one bridge is left", [earlier])

    remove_bridge(nodes[1], "first")
    await_bridges(nodes)
    later = token_of_nacos("nacos")
    valid = [earlier, nodes[0].token, nodes[2].log_in("nacos", PASSWORD)]
    check_tokens(nodes, "after the removal", valid, [later])

    for node in nodes:
        node.stop()
    start_all(nodes, same_data=True, settings=SETTINGS)
    check_tokens(nodes, "after a restart", valid, [later, token_of_nacos("nacos")])

    add_bridge(nodes[0], first, "again")
    await_bridges(nodes, "again")
    check_tokens(nodes, "with a new bridge", [*valid, token_of_nacos("nacos")])


if __name__ == "__main__":
    main(test, __doc__)
