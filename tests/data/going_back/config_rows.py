"""Configurations, rollouts, and releases of the AI registry."""

from tests.data.going_back.row import row
from tests.harness.checks import check_equal
from tests.harness.nodes import CONFIGS

ADMIN, CONFIG, ROLLOUTS = "/nacre/admin/configs", "/nacos/v3/admin/cs/config", "/nacre/admin/rollouts"
MCP = "/nacos/v3/admin/ai/mcp"
# Too long for one entry of the log.
LONG = "a line\n" * 40_000


def publish(site, data_id, content="v: 1", namespace="public", **more):
    """@returns the parameters that name the configuration"""
    key = {"namespaceId": namespace, "groupName": "BACK", "dataId": data_id}
    site.send("POST", CONFIG, **key, content=content, **more)
    return key


def versions_of(site, key):
    """Those of the formal version and of the gray ones, as one condition."""
    [found] = (x for x in site.get(f"{ADMIN}/list", namespaceId=key["namespaceId"])["configs"]
               if x["dataId"] == key["dataId"])
    return ",".join(x["version"] for x in (found, *found["gray"]))


def start_rollout(site, data_id):
    """@returns the parameters that name the rollout"""
    key = publish(site, data_id)
    return key | {"id": site.ask("POST", ROLLOUTS, **key, content="v: 2")["id"]}


@row("change_config/publish", "change_config/add_part", "change_config/set_details", "change_config/remove",
     "configs::publish::condition::none", "configs::publish::condition::same_md5")
def configurations(site):
    key = publish(site, "kept.yaml", type="yaml", desc="first", appName="shop")
    publish(site, "kept.yaml", "v: 2")
    publish(site, "kept.yaml", "v: beta", headers={"betaIps": "10.9.0.1"})
    publish(site, "kept.yaml", "v: tagged", tag="blue")
    site.send("DELETE", f"{CONFIG}/beta", **key)
    site.send("PUT", f"{CONFIG}/metadata", **key, configTags="a,b")
    site.send("POST", CONFIGS, dataId="kept.yaml", group="BACK", content="v: 3", headers={"casMd5": "0" * 32},
              status=None)
    check_equal(site.get(CONFIG, **key)["data"]["content"], "v: 2", "the content after a publish with another MD5")
    site.send("DELETE", CONFIG, **publish(site, "gone.txt", LONG))


@row("change_config/publish rules 3")
def a_publish_of_only_details(site):
    publish(site, "details.yaml", desc="first")
    publish(site, "details.yaml", desc="second")


@row("change_config/publish rolloutEnd")
def the_formal_content_ends_a_rollout(site):
    start_rollout(site, "replaced.yaml")
    publish(site, "replaced.yaml")


@row("change_config/publish if_version", "change_config/remove if_version")
def configurations_with_conditions(site):
    key = {"namespaceId": "back-configs", "groupName": "BACK", "dataId": "seen.yaml"}
    version = site.send_if("none", "POST", f"{ADMIN}/publish", **key, content="v: 1")
    version = site.send_if(version, "POST", f"{ADMIN}/publish", **key, content="v: 1", desc="only this")
    site.send_if(version, "DELETE", CONFIG, **key)


@row("change_config/set_capacity")
def capacity(site):
    site.send("POST", "/nacos/v1/cs/capacity", group="BACK", quota=500)


@row("change_config/widen_rollout", "change_config/finish_rollout", "change_config/stop_rollout")
def rollouts(site):
    for data_id in ("open.yaml", "finished.yaml", "stopped.yaml"):
        rollout = start_rollout(site, data_id)
        site.send("POST", f"{ROLLOUTS}/widen", **rollout, addresses="10.9.0.1")
        if data_id == "finished.yaml":
            site.send("POST", f"{ROLLOUTS}/finish", **rollout)
        elif data_id == "stopped.yaml":
            site.send("POST", f"{ROLLOUTS}/stop", **rollout, reason="errors")


@row("change_config/finish_rollout if_version")
def a_rollout_with_a_condition(site):
    rollout = start_rollout(site, "seen-rollout.yaml")
    site.send_if(versions_of(site, rollout), "POST", f"{ROLLOUTS}/finish", **rollout)


@row("change_release/publish if_version", "change_release/remove if_version")
def a_promotion(site):
    key = publish(site, "promoted.yaml")
    publish(site, "promoted.yaml", "v: beta", headers={"betaIps": "10.9.0.1"}, desc="new")
    site.send_if(versions_of(site, key), "POST", f"{ADMIN}/promote", **key, grayName="beta")


@row("change_release/publish", "change_release/remove")
def mcp_servers(site):
    def server(name, version, port):
        return {"serverSpecification": {"name": name, "protocol": "mcp-sse", "versionDetail": {"version": version},
                                        "remoteServerConfig": {"exportPath": "/sse"}},
                "endpointSpecification": {"type": "DIRECT", "data": {"address": "10.9.0.1", "port": str(port)}}}

    for name in ("back-kept", "back-gone"):
        site.send("POST", MCP, **server(name, "1", 80))
        site.send("PUT", MCP, **server(name, "2", 81))
    site.send("DELETE", MCP, mcpName="back-gone")
