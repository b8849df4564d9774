"""A closed node stays closed behind the nginx of docs/operations/proxies.md on its own machine."""

import sys

from tests.harness.cases import add_names
from tests.harness.checks import check_equal
from tests.harness.guides import blocks_in
from tests.harness.nodes import AUTH_OFF
from tests.harness.peers import nginx
from tests.harness.ports import PORTS
from tests.harness.program import main
from tests.system.closed.world import MACHINE, READ, SECRET, check_refused, run_modules


def answers_through_nginx(world, node):
    """By the name that the other host uses."""
    [block] = blocks_in("operations/proxies.md", "Behind a proxy")
    port = PORTS.take()
    proxy = nginx.start(world.run, [node], f"listen {MACHINE}:{port};\n{block.replace('10.0.0.1:8848', node.address)}")
    answers = {host: world.stranger.send(port, "GET", READ.replace("/nacos/", "/registry/"), {"Host": f"{host}:{port}"})
               for host in ("registry.example.org", "registry", "localhost", MACHINE)}
    proxy.stop()
    return answers


def test_another_host_gets_nothing(world):
    for host, answer in answers_through_nginx(world, world.start()).items():
        check_refused(answer, f"the answer for {host}")


def test_another_host_is_served_once_the_option_is_set(world):
    for host, answer in answers_through_nginx(world, world.start(AUTH_OFF)).items():
        check_equal(answer.status_and_text(), (200, SECRET), f"the answer for {host}")


if __name__ == "__main__":
    main(lambda run: run_modules(run, sys.modules[__name__]), __doc__, add_names, own_network=False)
