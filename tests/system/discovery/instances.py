"""Instances for the tests of DNS and xDS."""

from tests.harness.checks import check_equal
from tests.system.peers.steps import INSTANCE, WITHOUT_HEARTBEATS


def register(node, service, ip, port=8080, **more):
    more.setdefault("metadata", WITHOUT_HEARTBEATS)
    answer = node.request("POST", INSTANCE, serviceName=service, ip=ip, port=port, **more)
    check_equal(answer, (200, "ok"), f"the registration of {ip} in {service}")


def metric(node, series):
    lines = node.request("GET", "/nacos/actuator/prometheus")[1].splitlines()
    return next(float(x.rsplit(" ", 1)[1]) for x in lines if x.startswith(series + " "))
