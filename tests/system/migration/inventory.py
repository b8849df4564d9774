"""All that a server has, read through its HTTP API without the bridge."""

from tests.harness.nodes import CONFIGS
from tests.system.peers.steps import own_metadata


def either(item, *names):
    return next(item[x] for x in names if x in item)


def inventory(admin, unlisted_namespaces):
    """@returns a dictionary with one entry for each thing, so that differences are easy to read"""
    found = {}
    namespaces = {x["namespace"] or "public": x["namespaceShowName"] for x in admin.read("namespaces")}
    for namespace in {*namespaces, *unlisted_namespaces}:
        if namespace not in unlisted_namespaces:
            found["namespace", namespace] = namespaces[namespace]
        found |= configurations(admin, namespace)
        for service in admin.items("services", namespaceId=namespace, withInstances="false", hasIpCount="false"):
            found |= described(admin, namespace, service["groupName"], service["name"])
    return found | accounts(admin)


def configurations(admin, namespace):
    tenant = "" if namespace == "public" and not admin.is_v3 else namespace
    where = {"namespaceId": tenant, "groupName": ""} if admin.is_v3 else {"tenant": tenant, "group": ""}
    found = {}
    for item in admin.items("configs", search="accurate", dataId="", **where):
        group = either(item, "groupName", "group")
        content = admin.server.request("GET", CONFIGS, tenant=tenant, group=group, dataId=item["dataId"])
        found["configuration", namespace, group, item["dataId"]] = content
    return found


def described(admin, namespace, group, name):
    """Nothing for a service without instances: each side removes those in its own time."""
    key = {"namespaceId": namespace, **admin.service_key(name, group)}
    service = admin.read("service", **key)
    clusters = service["clusterMap"] if admin.is_v3 else {x["name"]: x for x in service["clusters"]}
    found = {}
    for cluster_name, cluster in clusters.items():
        for x in admin.items("instances", clusterName=cluster_name, **key):
            found["instance", namespace, group, name, cluster_name, x["ip"], x["port"]] = (
                x["weight"], x["enabled"], x["healthy"], x["ephemeral"], own_metadata(x))
            checker = cluster["healthChecker"]
            found["health check", namespace, group, name, cluster_name] = (checker["type"], checker.get("path"))
            found["service", namespace, group, name] = (service["protectThreshold"], service["metadata"])
    return found


def accounts(admin):
    def rows(what, *fields):
        everybody = {"search": "accurate", "username": "", "role": ""}
        return {(what, *(x[field] for field in fields)): True for x in admin.items(what, **everybody)}

    return rows("users", "username") | rows("roles", "username", "role") | rows(
        "permissions", "role", "resource", "action")


def differences(in_nacos, in_nacre):
    return [f"{key}: {in_nacos.get(key)} in Nacos, {in_nacre.get(key)} in nacre"
            for key in sorted({*in_nacos, *in_nacre}) if in_nacos.get(key) != in_nacre.get(key)]
