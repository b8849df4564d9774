"""One real Prometheus scrapes several releases with the labels of the Prometheus Operator, and has the chart's rules
for each. An outage raises its alert at most a minute later than with a fixed list of targets, only once, and only for
its release. A rolling restart raises none. Installs helm if only micromamba is there."""

import itertools
import json
import subprocess
import threading
import time

from tests.harness.cases import run_cases
from tests.harness.checks import check, check_equal, eventually, throughout, wait_for
from tests.harness.network import ROUTER
from tests.harness.nodes import INSTANCE, METRICS, list_together
from tests.harness.program import main, require
from tests.system.cluster.helm import installed_helm
from tests.system.cluster.names import Names
from tests.system.durability.site import Machine, SharedNetwork, await_leader, start
from tests.system.monitoring import alert_cases
from tests.system.monitoring.alert_cases import FIRING, operator_labels
from tests.system.monitoring.callers import PAYMENT, repeating, subscribing
from tests.system.monitoring.prometheus import ALERT_WITHIN_S, DEPLOY, Prometheus, panel_queries

LATER_S = 60
# With an empty list, Java 1.x polls this rarely.
POLL_S = 60
# The expiry of the provider, a poll, the wait of NacreServiceUnavailable, and two scrapes.
SERVICE_ALERT_S = 280
# From the exit of a node until Kubernetes has removed its pod, and until the next pod has an address.
REMOVAL_S, PENDING_S = 2, 5


def chart_rules(helm, folder, release, namespace):
    """@returns the file that the Operator writes for the PrometheusRule"""
    command = [helm, "template", release, DEPLOY / "helm/nacre", "--namespace", namespace, "--show-only",
               "templates/prometheusrule.yaml", "--set", "serviceMonitor.enabled=true,prometheusRule.enabled=true"]
    file = folder / f"{namespace}-{release}.yml"
    file.write_text(subprocess.run(command, check=True, capture_output=True, text=True).stdout.split("\nspec:\n")[1])
    return file


def check_each_alert_of_the_chart(run):
    """In promtool, next to healthy releases with the same namespace and with the same name."""
    releases = [("nacre", "prod"), ("other", "prod"), ("nacre", "test")]
    folder, cases = run.new_folder("promtool"), []
    for alert, (after, _) in alert_cases.FAULTS.items():
        series = [x for release in releases for x in alert_cases.series_of(
            alert, release == releases[0], lambda pod: operator_labels(pod, *release))]
        wanted = {"alertname": alert, "namespace": "prod", "service": "nacre-headless"}
        expression = f"count by (alertname, namespace, service) ({FIRING})"
        cases.append(alert_cases.promtool_case(alert, series, after, expression, [wanted]))
    alert_cases.check_cases(folder, [chart_rules(run.options.helm, folder, *x) for x in releases], cases)


class OperatedPrometheus(Prometheus):
    """Reads from files the targets that it would get from Kubernetes."""

    def __init__(self, folder, rule_files, log):
        job = {"job_name": "serviceMonitor", "scrape_interval": "10s", "metrics_path": METRICS,
               "file_sd_configs": [{"files": ["*.json"]}]}
        config = folder / "prometheus.yml"
        config.write_text(json.dumps({"global": {"evaluation_interval": "30s"}, "scrape_configs": [job],
                                      "rule_files": [*map(str, rule_files)]}))
        self.start(config, log)


class Pod(Machine):
    """`ip` is its name in DNS, which stays when its host changes."""

    def __init__(self, release, ordinal):
        name = f"{release.name}-{ordinal}"
        super().__init__(release.run, name, release.network.add_host())
        self.name, self.ip = name, f"{name}.{release.name}-headless.prod.svc.cluster.local"

    def drain(self):
        """Over loopback, like the preStop hook: commands send the local credential to no name in DNS."""
        self.succeed("drain", "--wait", "--server", self.port)


class Release:
    names_lock = threading.Lock()

    def __init__(self, run, network, names, folder, name):
        self.run, self.network, self.names, self.name = run, network, names, name
        self.targets = folder / f"{name}.json"
        self.scope = f'namespace="prod",service="{name}-headless"'
        self.pods = list_together(*(Pod(self, x) for x in range(3)))
        self.announce()
        start(*self.pods)
        await_leader(*self.pods)
        self.fixed = Prometheus(run.new_folder(name), self.pods, run.log(f"{name}-prometheus"))
        self.operated = None

    def announce(self):
        """A pod has a name in DNS and is a target while it has an address."""
        with self.names_lock:
            for pod in self.pods:
                if pod.host:
                    self.names.give(pod.ip, pod.host.address)
                else:
                    self.names.take(pod.ip)
        draft = self.targets.with_suffix(".new")
        draft.write_text(json.dumps([{"targets": [f"{x.host.address}:{x.port}"],
                                      "labels": operator_labels(x.name, self.name)} for x in self.pods if x.host]))
        draft.rename(self.targets)

    def remove(self, *pods):
        time.sleep(REMOVAL_S)
        for pod in pods:
            self.network.remove_host(pod.host)
            pod.host = None
        self.announce()

    def schedule(self, pod):
        pod.host = self.network.add_host()
        self.announce()
        pod.start()

    def await_scrapes(self):
        for prometheus, scope in ((self.fixed, ""), (self.operated, self.scope)):
            wait_for(lambda: len(prometheus.query(f"nacre_raft_has_leader{{{scope}}} == 1")) == len(self.pods),
                     "Prometheus has scraped all nodes")

    def check_dashboard(self):
        """It must not count the nodes of other releases."""
        queries = dict(panel_queries("prod", f"{self.name}-headless"))
        for title, count in (("Ready nodes", len(self.pods)), ("Raft leaders", 1)):
            check_equal([x["value"][1] for x in self.operated.query(queries[title])], [str(count)], title)

    def fired(self):
        """The labels of all alerts that the Operator's Prometheus has raised for this release."""
        expression = f'count_over_time(ALERTS{{alertstate="firing",{self.scope}}}[1h])'
        return [x["metric"] for x in self.operated.query(expression)]

    def compare(self, fixed_alert, alert, within_s=ALERT_WITHIN_S, **labels):
        began, seen = time.monotonic(), {}

        def both_fire():
            time.sleep(0.5)
            if any(name == fixed_alert for name, _ in self.fixed.firing()):
                seen.setdefault("fixed", time.monotonic() - began)
            if self.fired():
                seen.setdefault("operated", time.monotonic() - began)
            return len(seen) == 2

        eventually(both_fire, within_s + LATER_S, f"{fixed_alert} and {alert} fire")
        print(f"{fixed_alert} after {seen['fixed']:.0f} s with a fixed list, "
              f"{alert} after {seen['operated']:.0f} s with the Operator's targets")
        check(seen["operated"] <= seen["fixed"] + LATER_S, f"{alert} is late")
        wanted = {"alertname": alert} | labels
        check_equal([{name: x.get(name) for name in wanted} for x in self.fired()], [wanted], "alerts")


def pending_pod(release):
    pod = release.pods[1]
    pod.kill()
    release.remove(pod)
    release.compare("NacreNodeDown", "NacrePodMissing", pod=pod.name)


def no_pods(release):
    for pod in release.pods:
        pod.kill()
    release.remove(*release.pods)
    release.compare("NacreNodeDown", "NacreNoTargets")


def dead_provider(release):
    is_done = threading.Event()

    def poll():
        for pod in itertools.cycle(release.pods):
            pod.request("GET", f"{INSTANCE}/list", headers={"User-Agent": "Nacos-Java-Client:v1.4.8"},
                        serviceName="payment", udpPort=5000, clientIP=ROUTER)
            if is_done.wait(POLL_S):
                return

    release.pods[0].request("POST", INSTANCE, **PAYMENT)  # and never a heartbeat
    threading.Thread(target=poll, daemon=True).start()
    try:
        release.compare("NacreServiceUnavailable", "NacreServiceUnavailable", SERVICE_ALERT_S)
    finally:
        is_done.set()


def rolling_restart(release):
    with subscribing(release.pods[0], "payment"), repeating(release.pods[1], "POST", INSTANCE, **PAYMENT):
        for pod in reversed(release.pods):
            pod.drain()
            pod.stop()
            release.remove(pod)
            time.sleep(PENDING_S)
            release.schedule(pod)
        throughout(lambda: check_equal(release.fired(), [], "alerts"), ALERT_WITHIN_S + LATER_S)
    release.await_scrapes()


def install(options):
    require("ip", "prometheus", "promtool")
    options.helm = installed_helm(options.downloads / "manifests/helm")


def test(run):
    network = SharedNetwork()
    names = Names(run.new_folder("names"))
    check_each_alert_of_the_chart(run)
    folder = run.new_folder("operator")
    cases = [pending_pod, no_pods, dead_provider, rolling_restart]
    releases = {x: Release(run, network, names, folder, x.__name__.replace("_", "-")) for x in cases}
    rule_files = [chart_rules(run.options.helm, folder, x.name, "prod") for x in releases.values()]
    operated = OperatedPrometheus(folder, rule_files, run.log("prometheus"))
    for release in releases.values():
        release.operated = operated
        release.await_scrapes()
    for release in releases.values():
        release.check_dashboard()
    run_cases(cases, lambda case: case(releases[case]), len(cases))


if __name__ == "__main__":
    main(test, __doc__, install=install, own_network=False)
