"""Finds or installs helm."""

import shutil

from tests.harness.checks import Unavailable
from tests.harness.downloads import conda_environment


def installed_helm(folder):
    if helm := shutil.which("helm"):
        return helm
    if not shutil.which("micromamba"):
        raise Unavailable("not installed: helm")
    return conda_environment(folder, "kubernetes-helm") / "bin/helm"
