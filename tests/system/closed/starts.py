"""Which settings stop a node at its start."""

import contextlib
import socket

from tests.harness.checks import TIMEOUT_S, check, check_equal
from tests.harness.nodes import AUTH_OFF, AUTH_ON, list_together
from tests.harness.processes import PROCESSES
from tests.system.closed.switches import EXAMPLE_KEY
from tests.system.closed.world import MACHINE, check_remedy


def last_words(node, *settings):
    """Its ports are taken, so a node that opened one would have another complaint."""
    with contextlib.ExitStack() as taken:
        for offset in (0, 1000, 1001):
            taken.enter_context(socket.create_server(("0.0.0.0", node.port + offset)))
        earlier = node.log_text()
        node.launch(settings=settings)
        check_equal(PROCESSES.wait(node.process, TIMEOUT_S), 1, f"exit status with {settings}")
    check_equal(list(node.data.glob("*")), [], f"files in the data folder with {settings}")
    return node.log_text().removeprefix(earlier)


def member(world, *options):
    [node] = list_together(world.node())
    node.options = ["--mode", "cluster", *options]
    return node


def check_exits(node, reason, *settings):
    said = last_words(node, *settings)
    check(reason in said, f"{reason} is not named: {said}")
    check_remedy(said, "the error")
    check(f"    {AUTH_ON}" in said.splitlines(), f"there is no line to paste: {said}")


def test_a_node_exits_if_it_listens_for_others(world):
    for address in (MACHINE, "0.0.0.0"):
        for key in ("nacre.http.address", "nacos.remote.grpc.listen.ip", "nacos.naming.dns.bind-address"):
            check_exits(world.node(), f"listens on {address}", f"{key}={address}", "nacos.naming.dns.enabled=true")


def test_a_node_exits_if_its_cluster_has_other_machines(world):
    for other in (f"{world.stranger.address}:8848", "nacre-2:8848"):
        node = member(world)
        check_exits(node, other, f"nacos.member.list={node.address},{other}")
    check_exits(member(world), "its members come from", "nacos.core.member.lookup.type=address-server",
                "address.server.domain=127.0.0.1")


def test_a_node_starts_with_addresses_of_loopback(world):
    world.start("nacre.http.address=127.0.0.1", "nacos.remote.grpc.listen.ip=127.0.0.2")
    for host in ("127.0.0.2", "localhost"):
        node = member(world, "--server-ip", host)
        node.start(settings=[f"nacos.member.list={host}:{node.port}"])
        check_equal([x["address"] for x in node.get("/nacre/admin/cluster")["members"]], [f"{host}:{node.port}"], host)


def test_a_cluster_with_a_published_secret_never_starts(world):
    for choice in ([], [AUTH_OFF], [AUTH_ON]):
        [node] = list_together(world.node())
        node.environment["NACOS_AUTH_IDENTITY_VALUE"] = EXAMPLE_KEY
        said = last_words(node, *choice)
        check("anyone could join" in said and "openssl rand" in said, said)
