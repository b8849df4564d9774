"""Changes of the records that a released version has written."""

from tests.data.going_back.answers import PAGE
from tests.data.going_back.naming_rows import OVERRIDES, SERVICE
from tests.data.going_back.row import row
from tests.harness.nodes import CONFIGS, INSTANCE


def namespaces(site):
    return [x["namespaceId"] for x in site.get("/nacre/admin/namespaces")["namespaces"]]


@row()
def old_services(site):
    for space in namespaces(site):
        listed = site.get("/nacos/v1/ns/catalog/services", namespaceId=space, hasIpCount=True, **PAGE)
        for x in listed["serviceList"][:2]:
            service = {"namespaceId": space, "groupName": x["groupName"], "serviceName": x["name"]}
            site.send("PUT", SERVICE, **service, protectThreshold=0.3)
            for host in site.get(f"{INSTANCE}/list", **service)["hosts"][:1]:
                site.send("PUT", INSTANCE, **service, **{key: host[key] for key in ("ip", "port", "clusterName")},
                          ephemeral=False, weight=4)


@row()
def old_overrides(site):
    for space in namespaces(site):
        for x in site.get(OVERRIDES, namespaceId=space)["overrides"][:3]:
            site.send("DELETE", OVERRIDES, namespaceId=space, service=x["service"], instance=x["instance"],
                      part="weight")


@row()
def old_configurations(site):
    for space in namespaces(site):
        for x in site.get(CONFIGS, search="blur", dataId="", group="", tenant=space, **PAGE)["pageItems"][:2]:
            # Reviews and mirrors refuse it.
            site.send("POST", CONFIGS, tenant=space, group=x["group"], dataId=x["dataId"], content="{}",
                      status=(200, 403))
