"""A target whose packets get lost on the way to it. This changes the network, so it is a program of its own."""

import subprocess

from tests.harness import program
from tests.harness.linux import leave_the_machines_network
from tests.system.process.health import Target, becomes
from tests.system.process.probed import gets_result, put

TARGET = "10.231.9.2"


def ip(words):
    subprocess.run(["ip", *words.split()], check=True)


def make_network():
    """What goes to the target leaves one end of a wire, and at the other nobody takes it."""
    leave_the_machines_network(as_root=True)
    ip("link add wire type veth peer name end")
    for device in ("wire", "end"):
        ip(f"link set {device} up")
    ip("address add 10.231.9.1/24 dev wire")
    ip(f"neighbour add {TARGET} lladdr 02:00:00:00:00:01 dev wire")


def test(run):
    make_network()
    node = run.node()
    node.unprobed = ""
    node.start()
    target = Target(address="0.0.0.0")
    put(node, "s", target.port, ip=TARGET)
    becomes(node, "s", False)
    gets_result(node, "s", "no answer within 500 ms")
    ip(f"address add {TARGET}/32 dev lo")
    becomes(node, "s", True)
    ip(f"address del {TARGET}/32 dev lo")
    becomes(node, "s", False)
    gets_result(node, "s", "no answer within 500 ms")
    node.stop()


if __name__ == "__main__":
    program.main(test, __doc__, own_network=False)
