"""Checks deploy/kubernetes and deploy/helm against the schemas of Kubernetes, and that both have the
same result. Installs the validator, and helm as well if only micromamba is there."""

import subprocess

from tests.clients.sdks import kits
from tests.harness.checks import Unavailable, check_equal
from tests.harness.program import ROOT, main
from tests.system.cluster.helm import installed_helm


class Validator(kits.Python):
    package = "kubernetes-validate"
    version = "1.37.0"
    name = f"{package} {version}"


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
