"""A real Prometheus with the files of deploy/."""

import json
import re
import shutil
import string
import subprocess
import time
import urllib.error
import urllib.parse
import urllib.request
from pathlib import Path

from tests.harness.checks import TIMEOUT_S, Failed, check, eventually
from tests.harness.ports import PORTS
from tests.harness.processes import PROCESSES
from tests.harness.program import ROOT

DEPLOY = ROOT / "deploy"
RULES = DEPLOY / "prometheus/nacre-alerts.yml"
ALERT_WITHIN_S = 60


def panel_queries(namespace=".*", service=".*"):
    """Title and expression for each query of the dashboard, with these values of its variables."""
    variables = {"namespace": namespace, "service": service, "instance": ".*", "__rate_interval": "1m"}
    for panel in json.loads((DEPLOY / "grafana/nacre.json").read_text())["panels"]:
        for target in panel.get("targets", ()):
            yield panel["title"], string.Template(target["expr"]).substitute(variables)


class Prometheus:
    def __init__(self, folder, nodes, log, is_hasty=False):
        """A hasty one scrapes every second, and its alerts wait for only a few scrapes."""
        for file in (DEPLOY / "prometheus").glob("*.yml"):
            shutil.copy(file, folder)
        config = Path(folder, "prometheus.yml")
        text = config.read_text()
        for number, node in enumerate(nodes, 1):
            check(f"node{number}:8848" in text, f"the configuration has node {number}")
            text = text.replace(f"node{number}:8848", node.address)
        config.write_text(text.replace("interval: 10s", "interval: 1s") if is_hasty else text)
        if is_hasty:
            Path(folder, RULES.name).write_text(re.sub(r"(?m)^( +for:) .*", r"\1 3s", RULES.read_text()))
        self.start(config, log)

    def start(self, config, log):
        self.address = f"127.0.0.1:{PORTS.take()}"
        # Also checks the rule files.
        subprocess.run(["promtool", "check", "config", config], check=True, capture_output=True)
        command = ["prometheus", f"--config.file={config}", f"--storage.tsdb.path={config.parent}/data"]
        command += [f"--web.listen-address={self.address}"]
        self.process = PROCESSES.start(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def get(self, path, **parameters):
        url = f"http://{self.address}/api/v1/{path}?{urllib.parse.urlencode(parameters)}"
        try:
            with urllib.request.urlopen(url, timeout=TIMEOUT_S) as answer:
                return json.load(answer)["data"]
        except urllib.error.HTTPError as error:
            if error.code == 503:
                raise ConnectionError("Prometheus is starting") from error
            raise Failed(f"{path} {parameters}: {error.read().decode()}") from error
        except urllib.error.URLError as error:
            raise ConnectionError(error) from error

    def query(self, expression):
        return self.get("query", query=expression)["result"]

    def firing(self):
        """Name and labels of each alert that fires."""
        alerts = self.get("alerts")["alerts"]
        return [(x["labels"]["alertname"], x["labels"]) for x in alerts if x["state"] == "firing"]

    def expect(self, name, **labels):
        began = time.monotonic()
        eventually(
            lambda: any(n == name and labels.items() <= x.items() for n, x in self.firing()),
            ALERT_WITHIN_S,
            f"{name} {labels} fires",
        )
        print(f"{name} {labels} after {time.monotonic() - began:.0f} s", flush=True)

    def expect_calm(self):
        eventually(lambda: not self.firing(), 120, "no alert fires")
