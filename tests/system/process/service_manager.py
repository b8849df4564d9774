"""What systemd learns about a node that it has started."""

import contextlib
import socket

from tests.harness.checks import TIMEOUT_S, check, check_equal

MORE_TIME = b"EXTEND_TIMEOUT_USEC=600000000\nSTATUS="


@contextlib.contextmanager
def manager_of(node, heartbeats_within_us=None):
    """A socket that receives what the node reports."""
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as manager:
        manager.bind(str(node.folder / "notify"))
        manager.settimeout(TIMEOUT_S)
        node.environment = {**node.environment, "NOTIFY_SOCKET": manager.getsockname()}
        if heartbeats_within_us:
            node.environment["WATCHDOG_USEC"] = str(heartbeats_within_us)
        yield manager


def test_systemd_learns_when_a_node_is_ready_and_alive(node):
    with manager_of(node, heartbeats_within_us=500_000) as manager:
        node.start()
        check_equal(manager.recv(999), MORE_TIME + b"starting", "the first message")
        while (message := manager.recv(999)).startswith(MORE_TIME) or message == b"WATCHDOG=1":
            pass  # the node is still starting
        check_equal(message, b"READY=1\nSTATUS=ready", "the message after the start")
        for _ in range(3):
            check_equal(manager.recv(999), b"WATCHDOG=1", "a heartbeat")
        node.stop()
        messages = [manager.recv(999)]
        while messages[-1] == b"WATCHDOG=1":
            messages.append(manager.recv(999))
        check_equal(messages[-1], b"STOPPING=1\nSTATUS=stopping", "the last message")


def test_systemd_gives_a_node_time_to_join_a_cluster(node):
    node.environment = {"NACOS_AUTH_IDENTITY_KEY": "x-node", "NACOS_AUTH_IDENTITY_VALUE": "x" * 24}
    node.options = ["--members", f"127.0.0.1:{node.port},127.0.0.1:1", "--server-ip", "127.0.0.1"]
    with manager_of(node) as manager:
        node.launch()
        messages = [manager.recv(999)]
        while not messages[-1].startswith(b"READY=1\n"):
            messages.append(manager.recv(999))
        check(MORE_TIME + b"joining the cluster" in messages, f"at first: {messages}")
        check(any(x.startswith(MORE_TIME + b"not ready: ") for x in messages), f"then: {messages}")
        check(any(x == y for x, y in zip(messages, messages[1:])), f"each request is valid for a while: {messages}")
        check(node.is_ready(), "the node is ready too")
        check(b"replicated writes fail" in messages[-1], f"the status has the problem: {messages[-1]}")
