"""The part of manifests_test.py that runs with the validator's Python. Its argument is the path of helm."""

import subprocess
import sys

import kubernetes_validate
import yaml

from tests.harness.program import ROOT

MANIFESTS = ROOT / "deploy/kubernetes/nacre.yaml"
RESTORE = ROOT / "deploy/kubernetes/restore.yaml"
CHART = ROOT / "deploy/helm/nacre"
KUBERNETES = ("1.25", "1.37")
OTHER_VALUES = (
    "replicas=5", "image.repository=registry.example.org/nacre", "image.tag=1.2.3",
    "imagePullSecrets[0].name=registry", "secret=other", "storage.size=5Gi",
    "storage.className=fast", "env[0].name=NACRE_LOG_LEVEL", "env[0].value=debug",
    "tls.secret=nacre-tls", "discovery.dns=true", "discovery.xds=true", "discovery.namespaces=prod",
)


def run(*command):
    """@returns what the command prints"""
    command = [str(x) for x in command]
    done = subprocess.run(
        command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False
    )
    if done.returncode:
        sys.exit(f"{' '.join(command)}:\n{done.stdout}")
    return done.stdout


def probe_schemes(objects):
    container = objects["StatefulSet", "nacre"]["spec"]["template"]["spec"]["containers"][0]
    return {container[x]["httpGet"]["scheme"] for x in ("readinessProbe", "livenessProbe")}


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


def check(helm):
    def objects(text):
        return {(x["kind"], x["metadata"]["name"]): x for x in yaml.safe_load_all(text) if x}

    def render(*values):
        words = [word for value in values for word in ("--set", value)]
        return objects(run(helm, "template", "nacre", CHART, *words))

    run(helm, "lint", "--strict", CHART)
    plain, chart = objects(MANIFESTS.read_text(encoding="utf-8")), render()
    other = render(*OTHER_VALUES)
    restore = yaml.safe_load(RESTORE.read_text(encoding="utf-8"))
    check_restore_pod(restore, chart["StatefulSet", "nacre"])
    for x in [*plain.values(), *chart.values(), *other.values(), restore]:
        for version in KUBERNETES:
            kubernetes_validate.validate(x, version, strict=True)
    if render("tls=null", "discovery=null") != chart:
        sys.exit("helm upgrade --reuse-values changes more than the given value")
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
    check(sys.argv[1])
