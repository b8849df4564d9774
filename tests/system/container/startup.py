"""How the tests start a node in a container, and reach it."""

import json
import pathlib

from tests.harness import web
from tests.harness.program import ROOT

STARTUP = ROOT / "packaging/container/docker-startup.sh"
EXAMPLES = json.loads(pathlib.Path(__file__).with_name("examples.json").read_text())
TIMEOUT_S = 300
# The tests register addresses that don't exist.
OPTIONS = ["--set", "nacre.health.denied-networks=0.0.0.0/0,::/0"]
READINESS = "/nacos/v1/console/health/readiness"


def request(address, port, method, path):
    """@returns status and text"""
    return web.send(f"{address}:{port}", method, path, timeout_s=TIMEOUT_S).status_and_text()


def has_several_users():
    """An ordinary user is root in the test's namespace too, but no other user exists there."""
    return pathlib.Path("/proc/self/uid_map").read_text().split()[2::3] != ["1"]
