"""Namespaces, switches, services, persistent instances and overrides."""

from tests.data.going_back.access_rows import PASSWORD, USERS, WRITE
from tests.data.going_back.row import row
from tests.harness import grpc_wire
from tests.harness.checks import wait_for
from tests.harness.nodes import INSTANCE
from tests.harness.sdk import Sdk

NAMESPACE, OVERRIDES = "/nacos/v3/console/core/namespace", "/nacre/admin/overrides"
SERVICE, CLUSTER, INSTANCE_V3 = (f"/nacos/v3/admin/ns/{x}" for x in ("service", "cluster", "instance"))


def add_namespace(site, name):
    site.send("POST", NAMESPACE, customNamespaceId=name, namespaceName=name)


def register(site, service, count=3):
    """@returns the parameters that name the first instance"""
    key = {"serviceName": service, "ip": "10.9.0.1", "port": 80, "ephemeral": False}
    for number in range(1, count + 1):
        site.send("POST", INSTANCE, **key | {"ip": f"10.9.0.{number}"}, metadata={"zone": f"z{number}"})
    wait_for(lambda: len(site.get(f"{INSTANCE}/list", serviceName=service)["hosts"]) == count, f"{service} is listed")
    return key


def health_check(service, kind):
    return {"serviceName": service, "clusterName": "DEFAULT", "checkPort": 81, "useInstancePort4Check": True,
            "healthChecker": {"type": kind}}


def parts_of(site, service):
    return [x for one in site.get(OVERRIDES, service=service)["overrides"] for x in one["parts"]]


@row("put_namespace", "remove_namespace")
def namespaces(site):
    add_namespace(site, "back-kept")
    site.send("PUT", NAMESPACE, namespaceId="back-kept", namespaceName="renamed", namespaceDesc="说明")
    add_namespace(site, "back-gone")
    site.send("DELETE", NAMESPACE, namespaceId="back-gone")


@row("put_namespace if_version", "remove_namespace if_version")
def namespaces_with_conditions(site):
    version = site.send_if("none", "POST", NAMESPACE, customNamespaceId="back-seen", namespaceName="first")
    version = site.send_if(version, "PUT", NAMESPACE, namespaceId="back-seen", namespaceName="second")
    site.send_if(version, "DELETE", NAMESPACE, namespaceId="back-seen")


@row("set_switch")
def switches(site):
    for entry, value in (("checkTimes", 4), ("pushVersion", "java:1.0.0"), ("pushVersion", "go:2.0.0")):
        site.send("PUT", "/nacos/v1/ns/operator/switches", entry=entry, value=value)


@row("create_service", "update_service", "put_cluster", "remove_service")
def services(site):
    for name in ("back-kept", "back-gone"):
        site.send("POST", SERVICE, serviceName=name, protectThreshold=0.25, metadata={"team": "a"})
        site.send("PUT", CLUSTER, **health_check(name, "HTTP"))
        site.send("PUT", SERVICE, serviceName=name, protectThreshold=0.5, metadata={"team": "b"})
    site.send("DELETE", SERVICE, serviceName="back-gone")


@row("create_service if_version", "update_service if_version", "put_cluster if_version", "remove_service if_version")
def services_with_conditions(site):
    version = site.send_if("none", "POST", SERVICE, serviceName="back-seen", protectThreshold=0.25)
    version = site.send_if(version, "PUT", SERVICE, serviceName="back-seen", protectThreshold=0.5)
    version = site.send_if(version, "PUT", CLUSTER, **health_check("back-seen", "NONE"))
    site.send_if(version, "DELETE", SERVICE, serviceName="back-seen")


@row(*(f"health_checker::kind::{x}" for x in ("tcp", "http", "mysql", "none")),
     "selector::kind::none", "selector::kind::label")
def health_checks_and_selectors(site):
    site.send("POST", SERVICE, serviceName="back-checked")
    for kind in ("TCP", "HTTP", "MYSQL", "NONE"):
        site.send("PUT", CLUSTER, **health_check("back-checked", kind) | {"clusterName": kind})
    site.send("PUT", SERVICE, serviceName="back-checked", protectThreshold=0,
              selector={"type": "label", "expression": "CONSUMER.label.zone = PROVIDER.label.zone"})


@row("put_instance", "set_health", "remove_instance")
def instances(site):
    first = register(site, "back-instances")
    site.send("PUT", CLUSTER, **health_check("back-instances", "NONE"))
    wait_for(lambda: site.send("PUT", "/nacos/v1/ns/health", **first, healthy=False, status=None).status == 200,
             "the health can be set by hand")
    site.send("DELETE", INSTANCE, **first | {"ip": "10.9.0.2"})


@row("put_instance if_version", "remove_instance if_version")
def instances_with_conditions(site):
    new = register(site, "back-seen-instances") | {"ip": "10.9.0.9"}
    version = site.send_if("none", "POST", INSTANCE_V3, **new, weight=2)
    site.send_if(version, "DELETE", INSTANCE_V3, **new)


@row(*(f"id_generator::{x}" for x in ("none", "simple", "snowflake", "given")))
def ids_of_instances(site):
    first = register(site, "back-ids", count=1)
    site.send("POST", INSTANCE_V3, **first | {"ip": "10.9.0.2"})
    site.send("POST", INSTANCE, **first | {"ip": "10.9.0.3"}, metadata={"preserved.instance.id.generator": "snowflake"})
    # Only calls over gRPC can choose an id.
    site.send("POST", USERS, username="provider", password=PASSWORD, grant=[WRITE])
    client = Sdk(site.node, site.node.await_login("provider", PASSWORD))
    request = grpc_wire.registration("back-ids", "10.9.0.4")
    request["instance"].update(ephemeral=False, instanceId="chosen")
    client.call("PersistentInstanceRequest", request)
    client.close()


@row("put_overrides", *(f"override_change::kind::{x}" for x in (
    "replace", "add_metadata", "remove_metadata", "set_weight", "set_enabled", "set_metadata")))
def overrides_through_calls_of_nacos(site):
    first = register(site, "back-edited")
    batch = {"serviceName": "back-edited", "consistencyType": "persist"}
    site.send("PUT", INSTANCE, **first, weight=4)
    site.send("PATCH", INSTANCE, **first, weight=5)
    site.send("PUT", f"{INSTANCE_V3}/partial", **first, enabled=False)
    site.send("PUT", f"{INSTANCE_V3}/partial", **first, metadata={"zone": "moved"})
    site.send("PUT", f"{INSTANCE}/metadata/batch", **batch, metadata={"kept": "1", "gone": "2"})
    site.send("DELETE", f"{INSTANCE}/metadata/batch", **batch, metadata={"gone": "2"})


@row("put_overrides if_version")
def an_override_of_nacos_with_a_condition(site):
    site.send_if("none", "PUT", INSTANCE_V3, **register(site, "back-seen-edited"), weight=4)


@row("change_parts", "override_part::mode::own",
     *(f"override_part::kind::{x}" for x in ("offline", "weight", "metadata")))
def parts_of_overrides(site):
    register(site, "back-parts")
    first = {"service": "back-parts", "instance": "10.9.0.1:80"}
    for reason in ("disk", "deployment", "network"):
        site.send("PUT", OVERRIDES, **first, enabled=False, reason=reason)
    site.send("PUT", OVERRIDES, **first, weight=0.5, reason="slow", **{"for": "1h"})
    site.send("PUT", OVERRIDES, **first, metadata={"canary": "1"})
    site.send("DELETE", OVERRIDES, **first, part="offline", reason="network")


@row("change_parts if_version")
def a_part_with_a_condition(site):
    register(site, "back-seen-parts")
    first = {"service": "back-seen-parts", "instance": "10.9.0.1:80"}
    site.send("PUT", OVERRIDES, **first, weight=2)
    [part] = wait_for(lambda: parts_of(site, "back-seen-parts"), "the override is listed")
    site.send_if(part["version"], "PUT", OVERRIDES, **first, weight=3)


@row("override_part::kind::online")
def a_part_enables_an_instance(site):
    site.send("POST", INSTANCE, **register(site, "back-enabled"), enabled=False)
    wait_for(lambda: len(site.get(f"{INSTANCE}/list", serviceName="back-enabled")["hosts"]) == 2, "it is disabled")
    site.send("PUT", OVERRIDES, service="back-enabled", instance="10.9.0.1:80", enabled=True)


@row("put_overrides", "change_parts")
def calls_of_nacos_change_an_override_with_parts(site):
    first = register(site, "back-mixed")
    for reason in ("disk", "network"):
        site.send("PUT", OVERRIDES, service="back-mixed", instance="10.9.0.1:80", enabled=False, weight=2,
                  reason=reason)
    for field in ({"weight": 3}, {"metadata": {"zone": "moved"}}, {"enabled": False}, {"enabled": True}):
        site.send("PUT", f"{INSTANCE_V3}/partial", **first, **field)
    for method in ("PUT", "DELETE"):
        site.send(method, f"{INSTANCE}/metadata/batch", serviceName="back-mixed", consistencyType="persist",
                  metadata={"gone": "1"})
    site.send("PUT", INSTANCE, **first, weight=4)


@row("override_part::mode::pinned")
def parts_change_an_override_of_nacos(site):
    site.send("PUT", INSTANCE, **register(site, "back-pinned"), weight=4, metadata={"zone": "moved"})
    wait_for(lambda: parts_of(site, "back-pinned"), "the override is listed")
    site.send("PUT", OVERRIDES, service="back-pinned", instance="10.9.0.1:80", enabled=False, weight=2, reason="disk")


@row("override_part::mode::releasing")
def addresses_are_released(site):
    for service, span in (("back-releasing", "1h"), ("back-released", "1s")):
        register(site, service)
        first = {"service": service, "instance": "10.9.0.1:80"}
        site.send("PUT", OVERRIDES, **first, weight=2)
        site.send("PUT", OVERRIDES, **first, enabled=False, release=True, **{"for": span})
    site.await_logged("expire_overrides")


@row("override_part::mode::outlived")
def a_part_outlives_its_instance(site):
    first = register(site, "back-outlived")
    site.send("PUT", OVERRIDES, service="back-outlived", instance="10.9.0.1:80", enabled=False)
    site.send("DELETE", INSTANCE, **first)
    site.await_logged("override_part::mode::outlived")
    # While the instance is away, the list of overrides shows a time that each start of a node changes.
    site.send("POST", INSTANCE, **first)
    wait_for(lambda: site.get(OVERRIDES, service="back-outlived")["overrides"][0]["holdsUntil"] is None,
             "the instance is back")


@row("expire_overrides")
def an_override_ends(site):
    register(site, "back-ending")
    site.send("PUT", OVERRIDES, service="back-ending", instance="10.9.0.1:80", weight=2, **{"for": "1s"})
