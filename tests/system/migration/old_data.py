"""What operators and applications have left in Nacos over the years."""

import json

from tests.harness.checks import wait_for
from tests.harness.nodes import CONFIGS, INSTANCE
from tests.system.migration.applications import Listener
from tests.system.peers.steps import WITHOUT_HEARTBEATS, publish, register

NAMESPACE = "5c1f0a9e-7b3d-4e62-9a41-d08f6c2b7e15"
# Nobody has created it.
UNLISTED_NAMESPACE = "ghost"
CANARY_PORT, OFFLINE_PORT = 8001, 8002


def fill(admin):
    """@returns the ports of the persistent instances"""
    old = admin.server
    admin.add_namespace(NAMESPACE, "生产环境")
    for number in range(50):
        publish(old, f"app-{number}.yaml", f"name: 订单 {number}\r\n")
    for namespace in (NAMESPACE, UNLISTED_NAMESPACE):
        admin.send("POST", CONFIGS, tenant=namespace, dataId="app.yaml", group="DEFAULT_GROUP", content="a: 1")
    register(old, "shop", CANARY_PORT)
    admin.change("PUT", "instance", **admin.service_key("shop"), ip="127.0.0.1", port=CANARY_PORT, weight=3,
                 metadata=json.dumps({"lane": "canary", **json.loads(WITHOUT_HEARTBEATS)}))
    register(old, "reports", OFFLINE_PORT)
    admin.change("PUT", "instance", **admin.service_key("reports"), ip="127.0.0.1", port=OFFLINE_PORT, weight=2,
                 enabled="false")
    return add_database(admin)


def register_database(admin, port):
    admin.send("POST", INSTANCE, serviceName="db", ip="127.0.0.1", port=port, ephemeral="false")


def is_database_online(admin, port):
    """Waits until a server that has just started lists the instance."""
    admin.send("GET", admin.paths["instances"], clusterName="DEFAULT", pageNo=1, pageSize=1, **admin.service_key("db"))
    instance, = wait_for(lambda: [x for x in admin.instances("db") if x["port"] == port], "Nacos lists the database")
    return instance["enabled"]


def take_database_offline(admin, port):
    admin.change("PUT", "instance", **admin.service_key("db"), ip="127.0.0.1", port=port, ephemeral="false",
                 enabled="false")


def add_database(admin):
    """One instance is healthy, one accepts connections but fails its health check, and one is offline."""
    key = admin.service_key("db")
    ports = [Listener(status).port for status in (200, 500, 200)]
    for port in ports:
        register_database(admin, port)
    admin.change("PUT", "cluster", **key, clusterName="DEFAULT", checkPort=80, useInstancePort4Check="true",
                 healthChecker=json.dumps({"type": "HTTP", "path": "/health"}))
    admin.change("PUT", "service", **key, protectThreshold=0.25, ephemeral="false", metadata='{"owner":"dba"}',
                 selector='{"type":"none"}')
    take_database_offline(admin, ports[-1])
    return ports
