"""The rows of the API, from its reference, and which of them need a login."""

import re
from dataclasses import dataclass

from tests.harness.program import ROOT
from tests.system.logins.namespaces import GRPC_TYPES, variants

MAIN, CONSOLE = "main port", "console port"
USER_MANAGEMENT = ("Users", "Roles", "Permissions", "Callers that would be refused",
                   "Changes of users and roles in one step")


@dataclass(frozen=True)
class Row:
    topic: str
    method: str
    path: str  # without the context path
    needs: str
    shows_all_names: bool

    def __str__(self):
        return f"{self.method} {self.path}"

    def target(self):
        return self.path if self.path.startswith("/nacre/") else f"/nacos{self.path}"


def http_rows():
    topic = ""
    for line in (ROOT / "docs/reference/http-api.md").read_text(encoding="utf-8").splitlines():
        if line.startswith("## "):
            topic = line[3:]
        elif line.startswith("| "):
            cells = line.split(" | ")
            for method, pattern in re.findall(r"`([A-Z]+) (/[^`]*)`", cells[-1]):
                [path] = variants(pattern, actor_ids=[1])
                yield Row(topic, method, path, cells[-2].partition(";")[0], "shows all names" in line)


def grpc_types():
    return sorted({x for file in (ROOT / "grpc/sdk").glob("*_handlers.cpp")
                   for x in GRPC_TYPES.findall(file.read_text(encoding="utf-8"))})


@dataclass(frozen=True)
class Switches:
    """None: not set."""

    enabled: bool
    admin: bool | None
    console: bool | None

    def settings(self):
        values = {"enabled": self.enabled, "admin.enabled": self.admin, "console.enabled": self.console}
        return [f"nacos.core.auth.{key}={str(x).lower()}" for key, x in values.items() if x is not None]

    def ask_for_login(self, row, port):
        """The rule of docs/operations/security.md."""
        admin, console = (self.enabled if x is None else x for x in (self.admin, self.console))
        of_port = console if port == CONSOLE else self.enabled
        of_api = (admin if row.path.startswith("/v3/admin/")
                  else console if row.path.startswith("/v3/console/") else self.enabled)
        of_administrators = row.needs == "administrator" and (self.enabled or admin or console)
        is_own_change = row.needs == "administrator" and row.path.startswith("/nacre/") and row.method != "GET"
        always = row.topic in USER_MANAGEMENT or is_own_change or row.path.endswith(("/store/copy", "/core/ops/raft"))
        return row.needs != "nothing" and (of_port or of_api or of_administrators or always)
