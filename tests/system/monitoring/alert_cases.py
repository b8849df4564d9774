"""The series that make each alert fire, and their cases for promtool."""

import json
import re
import subprocess

from tests.harness.checks import check

MEMBER = "nacre-2.nacre-headless.prod.svc.cluster.local:8848"
DOWN = f'nacre_member_state{{instance="a",member="{MEMBER}",state="DOWN"}}'
# For each alert: when it fires, and its series with their healthy and faulty values. `0+1` rises with each scrape.
FAULTS = {
    "NacreNodeDown": ("20s", [("up", 1, 0)]),
    "NacrePodMissing": ("40s", [(DOWN, 0, 1)]),
    "NacreNoTargets": ("40s", [("up", 1, "_")]),
    "NacreNodeNotReady": ("1m", [("nacre_ready", 1, 0)]),
    "NacreMemoryAlmostFull": ("5m", [("nacre_memory_limit_used_ratio", 0.8, 0.9)]),
    "NacreLimitReached": ("10s", [('nacre_refused_total{limit="services"}', 7, "0+1")]),
    "NacreActorOverloaded": ("1m", [('nacre_actor_delay_seconds{actor="store"}', 1, 6)]),
    "NacreActorsFail": ("1m", [("nacre_actor_restarts_total", 7, "0+1")]),
    # A shorter outage is healthy. The subscription of Java 1.x ends between its polls, which go to any node.
    "NacreServiceUnavailable": ("3m", [('nacre_services_unavailable{instance="a"}', "1x10 0", "1x2 0x2 1x2 0"),
                                       ('nacre_services_unavailable{instance="b"}', 0, "0x11 1x2 0x2 1x2 0")]),
    "NacreRegistrationsRefused": ("5m10s", [("nacre_registrations_refused_total", 7, "0+1")]),
    "NacreReadsRefused": ("5m10s", [("nacre_reads_refused_total", 7, "0+1")]),
    "NacreNodeNeedsNoLogin": ("15m", [('nacre_login_required{instance="a",api="client",raft_group="1"}', 1, 0),
                                      ('nacre_login_required{instance="b",api="client",raft_group="1"}', 1, 1),
                                      ('nacre_login_required{instance="c",api="client",raft_group="2"}', 0, 0)]),
    "NacreNoLeader": ("20s", [("nacre_raft_has_leader", 1, 0)]),
    "NacreTooFewVoters": ("20s", [("nacre_store_voters", 3, 1), ("nacre_store_voters_expected", 3, 3)]),
    "NacreContentsMissing": ("2m", [("nacre_config_contents_missing", 0, 1)]),
    "NacreLoginProviderDown": ("1m", [('nacre_login_provider_up{type="ldap"}', 1, 0)]),
    "NacreNodeIgnoresMembers": ("10s", [("nacre_members_ignored", 0, 1)]),
    "NacreClusterSecretDiffers": ("10s", [('nacre_member_refuses{member="b",reason="secret"}', 0, 1)]),
    "NacreNodeRemoved": ("5m", [('nacre_member_refuses{member="b",reason="removed"}', 0, 1)]),
    "NacreNodeDrained": ("1h", [('nacre_member_drained{member="b"}', 0, 1)]),
    "NacreMemberUnreachable": ("1m", [('nacre_member_state{instance="a",member="b",state="DOWN"}', 0, 1),
                                      ('nacre_member_state{instance="b",member="b",state="UP"}', 1, 1)]),
    "NacreReplicationSlow": ("1m", [('nacre_replication_lag_seconds{member="b"}', 1, 11)]),
    "NacreSiteStale": ("10s", [('nacre_site_age_seconds{site="east"}', 1, 61)]),
    "NacreSiteFlaps": ("3m", [('nacre_site_stale{site="east"}', 0, 1), ('nacre_site_age_seconds{site="east"}', 1, 1)]),
    "NacreMirrorStale": ("10s", [('nacre_site_mirror_age_seconds{site="east"}', 1, 61)]),
    "NacreDiskFull": ("10s", [("nacre_store_fails", 0, 1)]),
    "NacreDiskAlmostFull": ("5m", [("nacre_disk_free_bytes", 2e9, 5e8), ("nacre_disk_size_bytes", 1e11, 1e11)]),
    "NacreClockDiffers": ("2m", [("nacre_clock_offset_seconds", 0, -600)]),
    "NacreCertificateInvalid": ("2m", [("nacre_certificate_invalid", 0, 1)]),
    "NacreCertificateExpires": ("10s", [('nacre_certificate_expiry_timestamp_seconds{port="http"}', 2e6, 1e6)]),
}
SCRAPES = 400
FIRING = 'ALERTS{alertstate="firing"}'


def operator_labels(pod, release="nacre", namespace="prod"):
    return {"job": "nacre", "namespace": namespace, "service": f"{release}-headless", "pod": pod,
            "container": "nacre", "endpoint": "http"}


def scraped(values, labels_of):
    """Gives the series the labels of their targets. Unless the values say otherwise, a target is up."""
    if not any(x.startswith("up") for x in values):
        values = values | {"up": f"1x{SCRAPES}"}
    for series, x in values.items():
        labels = {"instance": "a"} | dict(re.findall(r'(\w+)="(.*?)"', series))
        labels = labels_of(labels["instance"]) | labels
        yield {"series": series.split("{")[0] + selector(labels), "values": x}


def selector(labels):
    return "{" + ",".join(f'{name}="{value}"' for name, value in labels.items()) + "}"


def series_of(alert, is_faulty, labels_of):
    values = {name: f"{faulty if is_faulty else healthy}x{SCRAPES}" for name, healthy, faulty in FAULTS[alert][1]}
    return list(scraped(values, labels_of))


def promtool_case(name, series, after, expression, wanted):
    """`wanted` has the labels of the results, whose value must be 1."""
    samples = [{"labels": selector(x), "value": 1} for x in wanted]
    return {"name": name, "interval": "10s", "input_series": series,
            "promql_expr_test": [{"expr": expression, "eval_time": after, "exp_samples": samples}]}


def check_cases(folder, rule_files, cases):
    file = folder / "cases.json"
    file.write_text(json.dumps({"rule_files": [*map(str, rule_files)], "evaluation_interval": "10s", "tests": cases}))
    done = subprocess.run(["promtool", "test", "rules", file], capture_output=True, text=True, check=False)
    check(done.returncode == 0, done.stdout + done.stderr)
