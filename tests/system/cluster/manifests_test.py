"""Checks deploy/kubernetes and deploy/helm against the schemas of Kubernetes, and that both have the
same result. Installs the validator, and helm as well if only micromamba is there."""

import shutil
import subprocess

from tests.clients.sdks import kits
from tests.harness.checks import Unavailable, check_equal
from tests.harness.downloads import conda_environment
from tests.harness.program import ROOT, main


class Validator(kits.Python):
    package = "kubernetes-validate"
    version = "1.37.0"
    name = f"{package} {version}"


def installed_helm(folder):
    if helm := shutil.which("helm"):
        return helm
    if not shutil.which("micromamba"):
        raise Unavailable("not installed: helm")
    return conda_environment(folder, "kubernetes-helm") / "bin/helm"


def install(options):
    folder = options.downloads / "manifests"
    options.validator = Validator(folder)
    if tool := options.validator.missing_tool():
        raise Unavailable(f"not installed: {tool}")
    options.helm = installed_helm(folder / "helm")
    options.validator.install()


def test(run):
    python = run.options.validator.folder / "venv/bin/python"
    command = [python, "-m", "tests.system.cluster.manifest_checks", run.options.helm]
    check_equal(subprocess.run(command, cwd=ROOT, check=False).returncode, 0, "exit status of the checks")


if __name__ == "__main__":
    main(test, __doc__, install=install)
