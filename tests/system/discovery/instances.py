"""Instances for the tests of DNS and xDS."""

from tests.system.peers.steps import WITHOUT_HEARTBEATS


def register(node, service, ip, port=8080, **more):
    node.register(service, ip, port, **{"metadata": WITHOUT_HEARTBEATS, **more})
