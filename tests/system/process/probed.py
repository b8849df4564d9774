"""Persistent instances, and what the health checks say about them."""

import json

from tests.harness.checks import wait_for
from tests.harness.nodes import INSTANCE

CLUSTER = "/nacos/v1/ns/cluster"
HEALTH = "/nacre/admin/health"


def put(node, service, port, ip="127.0.0.1", cluster="DEFAULT"):
    node.register(service, ip, port, ephemeral="false", clusterName=cluster)


def configure(node, service, checker, cluster="DEFAULT"):
    """@returns status and text"""
    return node.request("PUT", CLUSTER, serviceName=service, clusterName=cluster, checkPort=80,
                        useInstancePort4Check="true", healthChecker=json.dumps(checker))


def row_of(node, service):
    return (node.get(HEALTH, service=service)["list"] or [{}])[0]


def last_result(node, service):
    return row_of(node, service).get("lastResult", "")


def gets_result(node, service, result):
    wait_for(lambda: last_result(node, service) == result, f"{service}: {result}")


def is_healthy(node, service):
    """Of its one instance. The list says healthy of all if all are dead (protection)."""
    host = node.get(f"{INSTANCE}/list", serviceName=service)["hosts"][0]
    return node.get(INSTANCE, serviceName=service, ip=host["ip"], port=host["port"],
                    cluster=host["clusterName"])["healthy"]


def becomes(node, service, healthy):
    wait_for(lambda: is_healthy(node, service) == healthy, f"{service} is {'healthy' if healthy else 'unhealthy'}")
