"""What `deploy/` and the documentation say about the metrics of a node."""

import json
import re

from tests.harness.checks import check, check_equal, wait_for
from tests.harness.nodes import METRICS, Node
from tests.harness.program import ROOT


def families(node):
    """The names of all series, without the endings that Prometheus adds to histograms."""
    status, text = node.request("GET", METRICS)
    check_equal(status, 200, METRICS)
    return set(re.findall(r"(?m)^# TYPE (\S+)", text))


def test_the_chart_has_the_same_alerts(_node):
    original, copy = "deploy/prometheus/nacre-alerts.yml", "deploy/helm/nacre/files/nacre-alerts.yml"
    check((ROOT / original).read_bytes() == (ROOT / copy).read_bytes(), f"the files differ: cp {original} {copy}")


def test_the_dashboard_the_alerts_and_the_documentation_use_series_that_exist(node):
    node.start(settings=["nacos.naming.dns.enabled=true", f"nacos.naming.dns.port={node.port + 1}",
                         "nacos.istio.mcp.server.enabled=true", f"nacos.istio.mcp.server.port={node.port - 1000}"])
    # Some series only exist with a bridge, or with a site.
    nacos = Node(node.binary, node.folder / "nacos", node.log)
    nacos.folder.mkdir()
    nacos.start()
    node.request("POST", "/nacre/admin/bridges", servers=f"http://{nacos.address}")
    node.request("POST", "/nacre/admin/sites", name="east", servers=node.address)
    node.request("POST", "/nacre/admin/sites/home", home="east", store="1")
    wait_for(lambda: "nacre_bridge_differences" in families(node), "the bridge compares both sides")
    known = families(node) | {"nacre_certificate_expiry_timestamp_seconds", "nacre_certificate_invalid"}  # TLS
    node.stop()
    nacos.stop()
    node.start(settings=["nacos.core.auth.enabled=true", "nacos.core.auth.system.type=ldap",
                         f"nacos.plugin.auth.ldap.url=ldap://{node.address}", "nacos.plugin.auth.ldap.base-dn=dc=test",
                         "nacre.auth.ldap.group-base-dn=dc=test"])
    known |= families(node)
    # Only in a cluster:
    known |= {"nacre_member_state", "nacre_member_drained", "nacre_member_refuses", "nacre_replication_lag_seconds",
              "nacre_clock_offset_seconds"}
    alerts = (ROOT / "deploy/prometheus/nacre-alerts.yml").read_text()
    dashboard = json.loads((ROOT / "deploy/grafana/nacre.json").read_text())
    expressions = [x["expr"] for panel in dashboard["panels"] for x in panel.get("targets", ())]
    documented = (ROOT / "docs/operations/monitoring.md").read_text()
    used = set(re.findall(r"\b(?:nacre|nacos)_[a-z_]+\b", "\n".join([alerts, documented, *expressions])))
    used = {re.sub("_(bucket|count|sum)$", "", x) if x not in known else x for x in used}
    check_equal(used - known, set(), "series that no node has")
    own = {x for x in known if x.startswith("nacre_")}
    check_equal({x for x in own if x not in documented}, set(), "series that are not documented")
