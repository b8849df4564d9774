"""Runs packaging/restart-service as a package does after an upgrade."""

import base64
import os
import subprocess

from tests.harness.checks import TIMEOUT_S, check_equal
from tests.harness.program import ROOT

RESTARTED, KEPT, DOOMED = "the command has run", "NOT restarted", "Its next start will fail"
TOKEN_KEY = "nacos.core.auth.plugin.nacos.token.secret.key"
# From Nacos' manifests for Kubernetes. 0.3.0 accepts it.
PUBLISHED_KEY = base64.b64encode(b"ThisIsCustomSecretKey0InItsVerySafe").decode()


def upgrade(run, port, command=("echo", RESTARTED), properties=""):
    """@returns the output of the script"""
    folder = run.new_folder("machine")
    (folder / "nacre").symlink_to(run.nacre)
    (folder / "properties").write_text(f"server.port={port}\n{properties}")
    variables = {"PATH": f"{folder}:{os.environ['PATH']}", "HOME": folder, "NACRE_CONFIG": folder / "properties"}
    done = subprocess.run([ROOT / "packaging/restart-service", *command], env=variables, cwd=folder, text=True,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=2 * TIMEOUT_S, check=False)
    check_equal(done.returncode, 0, f"exit status, with the output {done.stdout}")
    return done.stdout
