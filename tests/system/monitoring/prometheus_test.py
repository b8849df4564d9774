"""A real Prometheus scrapes three nodes with the files of deploy/, and raises the right alert within
a minute for a full disk, a wrong cluster secret, a killed node and a missing leader. Also checks that
the panels of the dashboard find data.

usage: prometheus_test.py --nacre PATH

Ends with exit status 1 if anything was seen wrong, 77 if Prometheus or mount namespaces are missing."""

import argparse
import asyncio
import contextlib
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
import urllib.error
import urllib.parse
import urllib.request
from pathlib import Path

SYSTEM_TESTS = Path(__file__).resolve().parent.parent
DEPLOY = SYSTEM_TESTS.parent.parent / "deploy"

from tests.harness.checks import Failed, check, check_equal, eventually
from tests.harness.grpc_wire import connect_sdk, registration, subscription
from tests.harness.nodes import cluster
from tests.harness.ports import PORTS
from tests.harness.processes import PROCESSES

SKIPPED = 77
ALERT_WITHIN_S = 60
DISK_BYTES = 48 << 20
# These panels are empty if nothing is wrong, or without TLS.
MAY_BE_EMPTY = {"Failed requests", "Refused at a limit", "Members that are not up", "Certificates"}
IN_NAMESPACE = "TEST_IS_IN_MOUNT_NAMESPACE"


def enter_mount_namespace():
    """Restarts this program where it may mount a file system that nobody else sees."""
    if os.environ.pop(IN_NAMESPACE, None):
        return
    for way in (["unshare", "--mount"], ["unshare", "--map-root-user", "--mount"]):
        if subprocess.run([*way, "true"], capture_output=True).returncode == 0:
            environment = {**os.environ, IN_NAMESPACE: "1"}
            os.execvpe(way[0], [*way, sys.executable, *sys.argv], environment)
    print("skipped: this machine allows no mount namespaces")
    sys.exit(SKIPPED)


class Prometheus:
    def __init__(self, folder, nodes, log):
        self.address = f"127.0.0.1:{PORTS.take()}"
        for file in (DEPLOY / "prometheus").glob("*.yml"):
            shutil.copy(file, folder)
        config = Path(folder, "prometheus.yml")
        text = config.read_text()
        for number, node in enumerate(nodes, 1):
            check(f"node{number}:8848" in text, f"the configuration has node {number}")
            text = text.replace(f"node{number}:8848", node.address)
        config.write_text(text)
        for kind, file in (("config", config), ("rules", Path(folder, "nacre-alerts.yml"))):
            subprocess.run(["promtool", "check", kind, file], check=True, capture_output=True)
        command = ["prometheus", f"--config.file={config}", f"--storage.tsdb.path={folder}/data"]
        command += [f"--web.listen-address={self.address}"]
        self.process = PROCESSES.start(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def get(self, path, **parameters):
        url = f"http://{self.address}/api/v1/{path}?{urllib.parse.urlencode(parameters)}"
        try:
            with urllib.request.urlopen(url, timeout=10) as answer:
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


def fill(disk):
    """Uses the whole file system. @returns the file that does"""
    file = disk / "filler"
    with contextlib.suppress(OSError), file.open("wb", buffering=0) as out:
        while True:
            out.write(bytes(4096))
    return file


async def use(node):
    """A client registers an instance and gets a push."""
    client = await connect_sdk(node.port + 1000)
    await client.call("SubscribeServiceRequest", subscription("s"))
    await client.call("InstanceRequest", registration("s", "10.0.0.1"))
    await asyncio.sleep(1)
    client.close()


def check_dashboard(prometheus):
    dashboard = json.loads((DEPLOY / "grafana" / "nacre.json").read_text())
    for panel in dashboard["panels"]:
        for target in panel.get("targets", ()):
            expression = target["expr"].replace("$instance", ".*").replace("$__rate_interval", "1m")
            found = prometheus.query(expression)
            check(found or panel["title"] in MAY_BE_EMPTY, f"{panel['title']}: {expression}")


def play(prometheus, nodes, disk):
    first, second, third = nodes

    def scraped():
        return len(prometheus.query("nacre_raft_has_leader == 1")) == 3

    eventually(scraped, 60, "Prometheus has scraped all nodes")
    asyncio.run(use(first))
    time.sleep(30)  # rates need several scrapes
    prometheus.expect_calm()
    check_dashboard(prometheus)

    filler = fill(disk)
    prometheus.expect("NacreDiskFull", instance=first.address)
    filler.unlink()

    third.kill()
    secret = third.environment["NACOS_AUTH_IDENTITY_VALUE"]
    third.environment["NACOS_AUTH_IDENTITY_VALUE"] = secret[::-1]
    third.launch(same_data=True)
    prometheus.expect("NacreClusterSecretDiffers", instance=first.address, member=third.address)
    third.kill()
    third.environment["NACOS_AUTH_IDENTITY_VALUE"] = secret
    third.start(same_data=True)
    prometheus.expect_calm()

    third.kill()
    prometheus.expect("NacreNodeDown", instance=third.address)
    names = {name for name, _ in prometheus.firing()}
    check_equal(names, {"NacreNodeDown"}, "alerts after one node was killed")

    second.kill()
    prometheus.expect("NacreNoLeader", instance=first.address)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--nacre", type=Path, required=True)
    options = parser.parse_args()
    if not shutil.which("prometheus") or not shutil.which("promtool"):
        print("skipped: Prometheus is not installed")
        sys.exit(SKIPPED)
    enter_mount_namespace()
    with tempfile.TemporaryDirectory() as folder, tempfile.TemporaryFile("w+") as log:
        nodes = cluster(str(options.nacre.resolve()), folder, [log] * 3)
        disk = nodes[0].folder
        subprocess.run(
            ["mount", "-t", "tmpfs", "-o", f"size={DISK_BYTES}", "nacre-test", disk], check=True
        )
        try:
            for node in nodes:
                node.launch()
            for node in nodes:
                node.await_ready()
            monitoring = Path(folder, "prometheus")
            monitoring.mkdir()
            with Path(folder, "prometheus.log").open("w") as prometheus_log:
                play(Prometheus(monitoring, nodes, prometheus_log), nodes, disk)
        except Exception:
            log.seek(0)
            text = re.sub(r"(?m)^.*debug.*\n", "", log.read())
            print("the nodes' log:", text[-6000:], sep="\n")
            raise
        finally:
            PROCESSES.kill_all()
            subprocess.run(["umount", disk], check=True)
    print("passed")


if __name__ == "__main__":
    main()
