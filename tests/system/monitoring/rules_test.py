"""Each alert fires in promtool with the series of its fault, and stays silent with those of a healthy node.
The series have the labels of a fixed list of targets, and those of the Prometheus Operator."""

import re

from tests.harness.checks import check_equal
from tests.harness.program import main, require
from tests.system.monitoring.alert_cases import (
    DOWN, FAULTS, FIRING, MEMBER, check_cases, operator_labels, promtool_case, scraped, series_of)
from tests.system.monitoring.prometheus import RULES

UP = f'nacre_member_state{{instance="b",member="{MEMBER}",state="UP"}}'
OLD_POD, NEW_POD = (f'up{{instance="{x}",pod="nacre-2"}}' for x in ("old", "new"))
# Only with the Operator's labels: when to look, the series with their values, and the alerts that have fired by then.
STORIES = {
    "a pod with an address is reported once": ("5m", {DOWN: "1x30", OLD_POD: "1x3 0x26"}, ["NacreNodeDown"]),
    "a member's address names no pod": (
        "5m", {DOWN.replace(MEMBER, "10.0.0.3:8848"): "1x30", OLD_POD: "1x3 0x26"}, ["NacreNodeDown"]),
    "a node reaches the member": ("50s", {DOWN: "1x30", UP: "1x30"}, []),
    "the old address of a pod fails, and Prometheus keeps that scrape": (
        "5m", {DOWN: "0x3 1x3 0x22", OLD_POD: "1x3 0 0 _ _ stale", NEW_POD: "_x8 1x22"}, []),
    "the clients of two nodes are refused in turn": (
        "6m", {f'nacre_{kind}_refused_total{{instance="{node}"}}': values for kind in ("reads", "registrations")
               for node, values in (("a", "0+1x18 18x18"), ("b", "0x18 0+1x18"))},
        ["NacreReadsRefused", "NacreRegistrationsRefused"]),
}


def fixed_labels(_instance):
    return {"job": "nacre"}


def cases():
    for alert, (after, _) in FAULTS.items():
        for labels_of in (fixed_labels, operator_labels):
            for is_faulty in (False, True):
                # With a fixed list, NacreNodeDown reports the member.
                fires = is_faulty and (alert, labels_of) != ("NacrePodMissing", fixed_labels)
                yield promtool_case(f"{alert}, {'faulty' if is_faulty else 'healthy'}, {labels_of.__name__}",
                                    series_of(alert, is_faulty, labels_of), after, f"count by (alertname) ({FIRING})",
                                    [{"alertname": alert}] if fires else [])
    for name, (after, values, alerts) in STORIES.items():
        yield promtool_case(name, list(scraped(values, operator_labels)), after,
                            f"count by (alertname) (count_over_time({FIRING}[1h]))", [{"alertname": x} for x in alerts])


def test(run):
    require("promtool")
    check_equal(sorted(FAULTS), sorted(re.findall(r"- alert: (\w+)", RULES.read_text())), "alerts with a test")
    check_cases(run.folder, [RULES], list(cases()))


if __name__ == "__main__":
    main(test, __doc__)
