"""What callers get in an evacuation, and what operators are told about it."""

import json

from tests.harness import dns_wire
from tests.harness.checks import check, check_equal, wait_for
from tests.harness.nodes import INSTANCE
from tests.harness.ports import PORTS
from tests.harness.sample.frameworks import LASTING
from tests.system.sites.services import FOLLOW_PROD, check_text, joined
from tests.system.sites.site import Site

PROD = ("-n", "prod")
MCP = "/nacos/v3/admin/ai/mcp"


def register(site, service, ip, **more):
    site.nodes[0].register(service, ip, namespaceId="prod", metadata=json.dumps(LASTING), **more)


def ips_in(site, service, clusters):
    hosts = site.nodes[0].get(f"{INSTANCE}/list", serviceName=service, namespaceId="prod", clusters=clusters)["hosts"]
    return sorted(x["ip"] for x in hosts)


def test_an_evacuation_empties_no_cluster(run):
    port = PORTS.take()
    east = Site(run, "east", is_secure=False, settings=["nacos.naming.dns.enabled=true", f"nacos.naming.dns.port={port}"])
    west, branch = (Site(run, x, is_secure=False) for x in ("west", "branch"))
    for x in (east, west, branch):
        x.start()
    for site, ip, cluster in ((east, "10.1.0.1", "SH"), (east, "10.1.0.2", "ALL"), (west, "10.2.0.1", "BJ"),
                              (west, "10.2.0.2", "ALL")):
        register(site, "pay", ip, clusterName=cluster)
    east.register("shop", "10.1.0.3")
    west.register("shop", "10.2.0.3")
    for follower, other in ((east, west), (branch, east), (branch, west)):
        follower.follow(other, "--services", "prod", "--networks", "any")
        follower.await_state(other.name, "current")
    question = east.type("sites", "evacuate", "--yes")
    for site in (east, branch):
        site.await_ips("shop", "10.2.0.3")
        wait_for(lambda site=site: ips_in(site, "pay", "ALL") == ["10.2.0.2"], "calls of a common cluster move")
        check_equal(ips_in(site, "pay", "SH"), ["10.1.0.1"], f"the cluster that only east has, at {site.name}")
        # Newer SDKs take the clusters from this list.
        check_equal(site.ips("pay"), ["10.1.0.1", "10.2.0.1", "10.2.0.2"], f"all clusters at {site.name}")
    check_equal(len(dns_wire.ask(("127.0.0.1", port), "pay.DEFAULT-GROUP.prod.nacos").records), 3, "records in DNS")
    check_text(question, "avoid this site for 1 service")
    check_text(question, "lack a cluster name, so its instances here still get calls: prod: pay")
    check_text(east.type("why", "pay", *PROD), "Callers get 1 instance of this site and 2 of west")
    check_text(east.type("why", "pay", *PROD), "The cluster SH stays here")
    check_text(branch.type("why", "pay", *PROD), "east is only used for clusters")
    rows = " ".join(east.type("instances", "pay", *PROD).split())
    for row in ("10.1.0.1:8080 here healthy", "10.1.0.2:8080 here unused"):
        check_text(rows, row)
    register(west, "pay", "10.2.0.4", clusterName="SH")
    for site in (east, branch):
        site.await_ips("pay", "10.2.0.1", "10.2.0.2", "10.2.0.4")


def test_the_status_reports_callers_whose_only_instances_are_left_out(run):
    east, west = joined(run)
    east.register("billing", "10.9.0.1")
    east.register("shop", "10.1.0.1", "10.9.0.2")
    west.follow(east, *FOLLOW_PROD)
    west.await_ips("shop", "10.1.0.1")

    def subscribe(service):
        west.nodes[0].get(f"{INSTANCE}/list", serviceName=service, namespaceId="prod", clientIP="127.0.0.1",
                          udpPort=PORTS.take(), headers={"User-Agent": "Nacos-Java-Client:v1.4.6"})

    subscribe("shop")
    west.type("status")
    subscribe("billing")
    wait_for(lambda: "site-left-out" in west.problems(), "the status reports the callers")
    output = west.type("status", status=10)
    check_text(output, "the callers of 1 service get no instance")
    check("billing" not in output, "each user can read the name of the service")
    check_text(west.type("sites", "check", "east", status=10), "prod/billing")
    west.register("billing", "10.2.0.1")
    west.type("status")
    west.register("billing", "10.2.0.1", method="DELETE")
    west.type("status", status=10)
    west.type("sites", "add", "east", "--networks", "any")
    west.await_ips("billing", "10.9.0.1")
    west.type("status")


def test_offline_counts_the_instances_of_other_sites(run):
    east, west = joined(run)
    east.register("shop", "10.1.0.1", "10.1.0.2")
    west.register("shop", "10.2.0.1")
    west.follow(east, *FOLLOW_PROD)
    west.await_state("east", "current")
    west.type("sites", "min", "0", *PROD)
    check_text(west.type("offline", "shop", "10.2.0.1", *PROD, status=1), "would have no available instance")
    west.type("sites", "min", "default", *PROD)
    check_text(west.type("offline", "shop", "10.2.0.1", *PROD), "2 available (before: 1)")
    west.await_ips("shop", "10.1.0.1", "10.1.0.2")


def test_why_counts_unhealthy_instances_that_callers_get(run):
    east, west = joined(run)
    east.register("shop", "10.1.0.1")
    for i in range(3):
        register(west, "shop", f"10.2.0.{i + 1}", healthy="false", ephemeral="false")
    west.follow(east, *FOLLOW_PROD)
    wait_for(lambda: "Callers get no instance of this site and 1 of east" in west.type("why", "shop", *PROD),
             "callers only get east")
    check_equal(west.nodes[0].request("PUT", "/nacos/v1/ns/service", serviceName="shop", namespaceId="prod",
                                      protectThreshold=0.5), (200, "ok"), "the threshold")
    check_equal([x["healthy"] for x in west.hosts("shop")], [True] * 4, "the list")
    output = west.type("why", "shop", *PROD)
    check_text(output, "Callers get 3 instances of this site and 1 of east: 0 is less than min (1).")
    check_text(output, "callers also get the unhealthy ones")


def test_a_mirrored_mcp_server_has_the_addresses_of_a_followed_service(run):
    east, west = joined(run)
    east.register("forecasts", "10.1.0.1")
    endpoints = {"by-service": {"type": "REF", "data": {"namespaceId": "prod", "groupName": "DEFAULT_GROUP",
                                                        "serviceName": "forecasts"}},
                 "by-address": {"type": "DIRECT", "data": {"address": "10.1.0.7", "port": "8000"}}}
    for name, endpoint in endpoints.items():
        server = {"name": name, "protocol": "mcp-streamable", "version": "1", "remoteServerConfig": {"exportPath": "/"}}
        answer = east.nodes[0].send_form("POST", MCP, namespaceId="prod", mcpName=name,
                                         serverSpecification=json.dumps(server), endpointSpecification=json.dumps(endpoint))
        check_equal(answer[0], 200, f"the release of {name}: {answer[1]}")
    west.follow(east, *FOLLOW_PROD)
    for group in ("mcp-server-versions", "mcp-server"):
        west.type("sites", "home", "east", *PROD, "-g", group, "--yes")
    west.await_ips("forecasts", "10.1.0.1")
    for name in endpoints:
        wait_for(lambda name=name: west.nodes[0].request("GET", MCP, namespaceId="prod", mcpName=name)[0] == 200,
                 f"{name} is copied")

    def addresses(name):
        return [x["address"] for x in west.nodes[0].get(MCP, namespaceId="prod", mcpName=name)["data"]["backendEndpoints"]]

    check_equal([addresses(x) for x in endpoints], [["10.1.0.1"], []], "the addresses")
    west.register("forecasts", "10.2.0.1")
    check_equal(addresses("by-service"), ["10.2.0.1"], "the addresses with an own instance")
