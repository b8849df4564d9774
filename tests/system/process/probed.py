"""Persistent instances, and what the health checks say about them."""

import json

from tests.harness.checks import wait_for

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
