"""Follows the recipes of docs/operations/company-logins.md word for word. Only hosts, domains, files and secrets differ."""

import os
import re
import subprocess

from tests.harness.checks import check_equal
from tests.harness.nodes import AUTH_ON
from tests.harness.peers.peer import TIMEOUT_S
from tests.harness.program import ROOT


class Guide:
    def __init__(self, run, replacements):
        self.run = run
        self.text = (ROOT / "docs/operations/company-logins.md").read_text(encoding="utf-8")
        for example, real in replacements.items():
            assert example in self.text, f"the guide lacks {example}"
            self.text = self.text.replace(example, real)

    def blocks(self, title):
        """The blocks of code between this heading and the next one."""
        section = re.search(rf"^#+ {title}\n(.*?)^#", self.text, re.M | re.S)[1]
        return re.findall(r"^```\n(.*?)^```", section, re.M | re.S)

    def start(self, node, properties):
        """Starts a node with authentication and these lines in its file. @returns the token of its administrator"""
        file = node.folder / "application.properties"
        file.write_text(f"{AUTH_ON}\n{properties}")
        node.options = ["--config", str(file)]
        # The time that a login takes is not the subject.
        node.start(settings=["nacos.plugin.auth.ldap.timeout=60000", "nacre.auth.oidc.timeout-ms=60000"])
        check_equal(node.set_password("nacos", "administrator")[0], 0, "exit status of nacre password")
        return node.log_in("nacos", "administrator")

    def type(self, commands, node=None, environment=None):
        """Runs them in a shell, where `sudo nacre` reaches this node."""
        sudo = f'sudo() {{ shift; "{node.binary}" "$@" --server {node.port}; }}' if node else ""
        done = subprocess.run(["bash", "-ec", f"{sudo}\n{commands}"], stdin=subprocess.DEVNULL, capture_output=True,
                              cwd=node.folder if node else self.run.folder, env={**os.environ, **(environment or {})},
                              text=True, timeout=TIMEOUT_S, check=False)
        check_equal(done.returncode, 0, f"{commands}{done.stdout}{done.stderr}")
