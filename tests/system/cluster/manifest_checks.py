"""The part of manifests_test.py that runs with the validator's Python. Its argument is the path of helm."""

import pathlib
import shutil
import subprocess
import sys
import tempfile

import kubernetes_validate
import yaml

from tests.harness.not_judged import not_judged
from tests.harness.program import ROOT
from tests.harness.releases import PREVIOUS

MANIFESTS = ROOT / "deploy/kubernetes/nacre.yaml"
RESTORE = ROOT / "deploy/kubernetes/restore.yaml"
CHART = ROOT / "deploy/helm/nacre"
KUBERNETES = ("1.25", "1.37")
OTHER_VALUES = (
    "replicas=5", "image.repository=registry.example.org/nacre", "image.tag=1.2.3",
    "imagePullSecrets[0].name=registry", "secret=other", "storage.size=5Gi",
    "storage.className=fast", "env[0].name=NACRE_LOG_LEVEL", "env[0].value=debug",
    "tls.secret=nacre-tls", "discovery.dns=true", "discovery.xds=true", "discovery.namespaces=prod",
    "peerTls.secret=peers", "service.type=NodePort", "service.annotations.a=service", "serviceMonitor.enabled=true",
    "serviceMonitor.labels.release=prometheus", "serviceMonitor.tlsConfig.serverName=nacre",
    "nodeSelector.disk=ssd", "tolerations[0].operator=Exists", "priorityClassName=high",
    "affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].topologyKey=rack",
    "topologySpreadConstraints[0].whenUnsatisfiable=DoNotSchedule", "topologySpreadConstraints[1].topologyKey=zone",
    "commonLabels.team=platform", "commonAnnotations.b=all", "podLabels.tier=base", "podAnnotations.c=pod",
    r"podLabels.app\.kubernetes\.io/name=other", "openShift=true", "podSecurityContext.supplementalGroups[0]=5",
    "securityContext.readOnlyRootFilesystem=false", "extraVolumes[0].name=conf", "extraVolumes[0].configMap.name=conf",
    "extraVolumeMounts[0].name=conf", "extraVolumeMounts[0].mountPath=/home/nacos/conf",
    "startupProbe.failureThreshold=900",
)
RULE_VALUES = ("serviceMonitor.enabled=true", "prometheusRule.enabled=true", "prometheusRule.labels.release=prometheus")
# `helm upgrade --reuse-values` from the first chart leaves out all other values.
FIRST_VALUES = {"image", "imagePullSecrets", "replicas", "secret", "domain", "env", "storage", "resources"}


def run(*command):
    """@returns what the command prints"""
    command = [str(x) for x in command]
    done = subprocess.run(
        command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False
    )
    if done.returncode:
        sys.exit(f"{' '.join(command)}:\n{done.stdout}")
    return done.stdout


def objects(text):
    return {(x["kind"], x["metadata"]["name"]): x for x in yaml.safe_load_all(text) if x}


def settings(values):
    return [word for value in values for word in ("--set", value)]


def check_refusal(helm, reason, *words):
    done = subprocess.run([helm, "template", "nacre", CHART, *words], capture_output=True, text=True, check=False)
    if not done.returncode or reason not in done.stderr:
        sys.exit(f"the chart doesn't refuse {words} with '{reason}': {done.stderr}")


def probe_schemes(objects):
    container = objects["StatefulSet", "nacre"]["spec"]["template"]["spec"]["containers"][0]
    return {container[x]["httpGet"]["scheme"] for x in ("startupProbe", "readinessProbe", "livenessProbe")}


def check_restore_pod(pod, statefulset):
    """The node must find and own what this pod restores."""
    ours, nodes = pod["spec"], statefulset["spec"]["template"]["spec"]
    container, node = ours["containers"][0], nodes["containers"][0]
    claim = f"{statefulset['spec']['volumeClaimTemplates'][0]['metadata']['name']}-{statefulset['metadata']['name']}-0"
    pairs = [
        (ours["securityContext"], nodes["securityContext"]),
        (ours["volumes"], [{"name": "data", "persistentVolumeClaim": {"claimName": claim}}, *nodes["volumes"]]),
        (container["env"], [x for x in node["env"] if x["name"] == "NACRE_DATA_DIR"]),
        *((container[x], node[x]) for x in ("securityContext", "volumeMounts", "resources")),
    ]
    for seen, wanted in pairs:
        if seen != wanted:
            sys.exit(f"the pod for a restore has {seen} instead of {wanted}")


def check_other_values(default, other):
    plain, changed = (x["StatefulSet", "nacre"]["spec"] for x in (default, other))
    metadata, pod = changed["template"]["metadata"], changed["template"]["spec"]
    container = pod["containers"][0]
    plain_container = plain["template"]["spec"]["containers"][0]
    service, monitor = other["Service", "nacre"], other["ServiceMonitor", "nacre"]
    variables = {x["name"]: x.get("value") for x in container["env"]}
    scraped = [name for (kind, name), x in other.items() if kind == "Service"
               and monitor["spec"]["selector"]["matchLabels"].items() <= x["metadata"]["labels"].items()]
    pairs = [
        # Kubernetes refuses an upgrade that changes these.
        (changed["selector"], plain["selector"]),
        (changed["volumeClaimTemplates"][0]["metadata"], {"name": "data"}),
        # An upgrade must not undo a type that an operator has set by hand.
        ([x["Service", "nacre"]["spec"].get("type") for x in (default, other)], [None, "NodePort"]),
        (metadata["labels"], plain["selector"]["matchLabels"] | {"team": "platform", "tier": "base"}),
        (metadata["annotations"], {"b": "all", "c": "pod"}),
        ({x["metadata"]["labels"]["team"] for x in other.values()}, {"platform"}),
        (service["metadata"]["annotations"], {"a": "service", "b": "all"}),
        ([x.get("nodePort") for x in service["spec"]["ports"][:2]], [30848, 31848]),
        ([pod["nodeSelector"], pod["tolerations"], pod["priorityClassName"], [*pod["affinity"]]],
         [{"disk": "ssd"}, [{"operator": "Exists"}], "high", ["podAntiAffinity"]]),
        ([(x["topologyKey"], x["whenUnsatisfiable"], x["labelSelector"]) for x in pod["topologySpreadConstraints"]],
         [("kubernetes.io/hostname", "DoNotSchedule", plain["selector"]), ("zone", "ScheduleAnyway", plain["selector"])]),
        ({*pod["securityContext"]}, {"runAsNonRoot", "fsGroupChangePolicy", "seccompProfile", "supplementalGroups"}),
        (container["securityContext"], plain_container["securityContext"] | {"readOnlyRootFilesystem": False}),
        (container["startupProbe"]["failureThreshold"], 900),
        ({x["name"] for x in container["volumeMounts"]}, {"data", "tmp", "tls", "peer-tls", "conf"}),
        ({x["name"] for x in pod["volumes"]}, {"tmp", "tls", "peer-tls", "conf"}),
        (variables["NACOS_REMOTE_PEER_RPC_TLS_COMPATIBILITY"], "false"),
        # An upgrade must not create a second load balancer.
        (other["Service", "nacre-dns"]["spec"],
         {"selector": service["spec"]["selector"], "ports": [x for x in service["spec"]["ports"] if x["port"] == 53]}),
        (scraped, ["nacre-headless"]),
        ([monitor["spec"]["endpoints"][0][x] for x in ("scheme", "tlsConfig")], ["https", {"serverName": "nacre"}]),
    ]
    for seen, wanted in pairs:
        if seen != wanted:
            sys.exit(f"with other values, the chart has {seen} instead of {wanted}")


def check_reused_values(helm, folder):
    """`helm upgrade --reuse-values` renders the new templates with the defaults of the earlier chart."""
    if subprocess.run(["git", "cat-file", "-e", PREVIOUS], check=False).returncode:
        not_judged(f"the upgrade of the chart: this clone lacks the commit {PREVIOUS}")
        return
    earlier, upgraded = folder / "earlier", folder / "upgraded"
    run("git", "archive", "-o", folder / "chart.tar", f"{PREVIOUS}:{CHART.relative_to(ROOT)}")
    shutil.unpack_archive(folder / "chart.tar", earlier)
    shutil.copytree(CHART, upgraded)
    shutil.copy(earlier / "values.yaml", upgraded)
    shutil.copy(CHART / "Chart.yaml", earlier)  # its version is the image's default tag
    for values in ((), OTHER_VALUES):
        before, after = (objects(run(helm, "template", "nacre", x, *settings(values))) for x in (earlier, upgraded))
        changed = sorted(x for x in {*before, *after} if before.get(x) != after.get(x))
        if changed:
            sys.exit(f"an upgrade from {PREVIOUS} changes {changed}")


def check_numeric_tags(helm, folder):
    """A values file has the same types as reused values."""
    file = folder / "tag.yaml"
    for tag in ("7", "1.2", "20270104", "20270104174300"):
        file.write_text(f"image: {{tag: {tag}}}")
        for words in (["--values", file], settings([f"image.tag={tag}"])):
            pod = objects(run(helm, "template", "nacre", CHART, *words))["StatefulSet", "nacre"]["spec"]["template"]
            if (image := pod["spec"]["containers"][0]["image"]) != f"nacre:{tag}":
                sys.exit(f"the tag {tag} results in the image {image}")
    for tag in ("20270104.1", "20270104174300123"):
        file.write_text(f"image: {{tag: {tag}}}")
        check_refusal(helm, "--set-string", "--values", file)


def check(helm, folder):
    def render(*values):
        return objects(run(helm, "template", "nacre", CHART, *settings(values)))

    run(helm, "lint", "--strict", CHART)
    plain, chart = objects(MANIFESTS.read_text(encoding="utf-8")), render()
    other = render(*OTHER_VALUES)
    restore = yaml.safe_load(RESTORE.read_text(encoding="utf-8"))
    check_restore_pod(restore, chart["StatefulSet", "nacre"])
    for x in [*plain.values(), *chart.values(), *other.values(), restore]:
        for version in KUBERNETES if x["kind"] != "ServiceMonitor" else ():  # the validator lacks its schema
            kubernetes_validate.validate(x, version, strict=True)
    check_other_values(chart, other)
    balancer = render("service.type=LoadBalancer", "service.loadBalancerSourceRanges[0]=192.0.2.0/24")
    if balancer["Service", "nacre"]["spec"].get("loadBalancerSourceRanges") != ["192.0.2.0/24"]:
        sys.exit("the load balancer accepts all sources")
    if render(*RULE_VALUES)["PrometheusRule", "nacre"]["metadata"]["labels"].get("release") != "prometheus":
        sys.exit("the alerts lack the labels by which Prometheus selects them")
    check_refusal(helm, "needs serviceMonitor.enabled", *settings(["prometheusRule.enabled=true"]))
    later_values = yaml.safe_load((CHART / "values.yaml").read_text(encoding="utf-8")).keys() - FIRST_VALUES
    if render(*(f"{x}=null" for x in later_values)) != chart:
        sys.exit("helm upgrade --reuse-values changes more than the given value")
    check_reused_values(helm, folder)
    check_numeric_tags(helm, folder)
    ports = {(x["port"], x.get("protocol")) for x in other["Service", "nacre"]["spec"]["ports"]}
    if not ports >= {(53, "UDP"), (53, None), (18848, None)}:
        sys.exit(f"with DNS and xDS, the service has the ports {ports}")
    schemes = probe_schemes(chart), probe_schemes(other)
    if schemes != ({"HTTP"}, {"HTTPS"}):
        sys.exit(f"the probes without and with TLS use {schemes}")
    for key in {*plain, *chart}:
        if plain.get(key) != chart.get(key):
            sys.exit(f"{key} differs:\nmanifest {plain.get(key)}\nchart    {chart.get(key)}")
    print(f"{len(plain)} objects are valid, and the chart creates the same")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as temporary:
        check(sys.argv[1], pathlib.Path(temporary))
