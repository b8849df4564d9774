"""Checks deploy/kubernetes and deploy/helm against the schemas of Kubernetes, and that both have the
same result.

usage: manifests_test.py --build FOLDER

Installs the validator into the folder, and helm as well if only micromamba is there. Ends with exit
status 1 if anything is wrong, 77 if these tools are missing."""

import argparse
import shutil
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
MANIFESTS = ROOT / "deploy/kubernetes/nacre.yaml"
CHART = ROOT / "deploy/helm/nacre"
VALIDATOR = "kubernetes-validate==1.37.0"
KUBERNETES = ("1.25", "1.37")
SKIPPED = 77
OTHER_VALUES = (
    "replicas=5", "image.repository=registry.example.org/nacre", "image.tag=1.2.3",
    "imagePullSecrets[0].name=registry", "secret=other", "storage.size=5Gi",
    "storage.className=fast", "env[0].name=NACRE_LOG_LEVEL", "env[0].value=debug",
    "tls.secret=nacre-tls",
)


class Missing(Exception):
    """A tool that can't be installed here."""


def run(*command):
    """@returns what the command prints"""
    command = [str(x) for x in command]
    done = subprocess.run(
        command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False
    )
    if done.returncode:
        sys.exit(f"{' '.join(command)}:\n{done.stdout}")
    return done.stdout


def find_helm(build):
    if helm := shutil.which("helm"):
        return helm
    helm = build / "helm/bin/helm"
    if not helm.exists():
        if not shutil.which("micromamba"):
            raise Missing("helm")
        channel = "-c", "conda-forge"
        run("micromamba", "create", "-y", "-q", "-p", build / "helm", *channel, "kubernetes-helm")
    return helm


def install_validator(build):
    """Runs this program again with the Python that has the validator."""
    python = build / "venv/bin/python"
    probe = [sys.executable, "-c", "import venv, ensurepip"]
    if subprocess.run(probe, capture_output=True, check=False).returncode:
        raise Missing("venv with pip")
    if not (build / "venv/installed").exists():
        run(sys.executable, "-m", "venv", build / "venv")
        options = "--disable-pip-version-check", "--no-compile", "-q"
        run(python, "-m", "pip", "install", *options, VALIDATOR)
        (build / "venv/installed").touch()
    return python


def probe_schemes(objects):
    container = objects["StatefulSet", "nacre"]["spec"]["template"]["spec"]["containers"][0]
    return {container[x]["httpGet"]["scheme"] for x in ("readinessProbe", "livenessProbe")}


def check(helm):
    """Runs with the validator's Python."""
    import kubernetes_validate
    import yaml

    def objects(text):
        return {(x["kind"], x["metadata"]["name"]): x for x in yaml.safe_load_all(text) if x}

    def render(*values):
        words = [word for value in values for word in ("--set", value)]
        return objects(run(helm, "template", "nacre", CHART, *words))

    run(helm, "lint", "--strict", CHART)
    plain, chart = objects(MANIFESTS.read_text(encoding="utf-8")), render()
    other = render(*OTHER_VALUES)
    for x in [*plain.values(), *chart.values(), *other.values()]:
        for version in KUBERNETES:
            kubernetes_validate.validate(x, version, strict=True)
    if render("tls=null") != chart:
        sys.exit("helm upgrade --reuse-values changes more than the given value")
    schemes = probe_schemes(chart), probe_schemes(other)
    if schemes != ({"HTTP"}, {"HTTPS"}):
        sys.exit(f"the probes without and with TLS use {schemes}")
    for key in {*plain, *chart}:
        if plain.get(key) != chart.get(key):
            sys.exit(f"{key} differs:\nmanifest {plain.get(key)}\nchart    {chart.get(key)}")
    print(f"{len(plain)} objects are valid, and the chart creates the same")


def main():
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--build", type=Path, help="where tools are installed")
    parser.add_argument("--helm", help=argparse.SUPPRESS)
    options = parser.parse_args()
    if options.helm:
        return check(options.helm)
    build = options.build.resolve()
    build.mkdir(parents=True, exist_ok=True)
    try:
        print(run(install_validator(build), __file__, "--helm", find_helm(build)), end="")
    except Missing as tool:
        print(f"skipped: there is no {tool}")
        return SKIPPED
    return 0


if __name__ == "__main__":
    sys.exit(main())
