"""A real Prometheus scrapes three nodes with the files of deploy/, and raises the right alert within
a minute for a full disk, a wrong cluster secret, a killed node and a missing leader. Also checks that
the panels of the dashboard find data."""

import contextlib
import json
import shutil
import subprocess
import time
import urllib.error
import urllib.parse
import urllib.request
from pathlib import Path

from tests.harness import program
from tests.harness.checks import TIMEOUT_S, Failed, check, check_equal, eventually, wait_for
from tests.harness.linux import system_call
from tests.harness.ports import PORTS
from tests.harness.processes import PROCESSES
from tests.system.process.sdk_clients import SdkClients

DEPLOY = program.ROOT / "deploy"
ALERT_WITHIN_S = 60
DISK_BYTES = 48 << 20
# These panels are empty if nothing is wrong, or without TLS.
MAY_BE_EMPTY = {"Failed requests", "Refused at a limit", "Members that are not up", "Certificates"}
# Rates need several scrapes, and so do alerts that would fire without a reason.
SCRAPES = 3
CLONE_NEWNS, MS_REC, MS_PRIVATE, MNT_DETACH = 0x20000, 0x4000, 0x40000, 2


@contextlib.contextmanager
def small_disk(folder):
    """Mounts a file system that only this program and its children see. An ordinary user may do that
    in the namespace of the test's own network."""
    system_call("unshare", CLONE_NEWNS)
    system_call("mount", None, b"/", None, MS_REC | MS_PRIVATE, None)
    system_call("mount", b"nacre-test", bytes(folder), b"tmpfs", 0, f"size={DISK_BYTES}".encode())
    try:
        yield folder
    finally:
        system_call("umount2", bytes(folder), MNT_DETACH)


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


def fill(disk):
    """Uses the whole file system. @returns the file that does"""
    file = disk / "filler"
    with contextlib.suppress(OSError), file.open("wb", buffering=0) as out:
        while True:
            out.write(bytes(4096))
    return file


def use(node):
    """A client gets a push after another one has registered an instance."""
    with SdkClients(node.port + 1000, "s", 2) as clients:
        wait_for(lambda: len(clients.pushed()[0] or ()) == 2, "a client gets a push")


def scrapes(prometheus):
    """How often the node with the fewest scrapes was scraped."""
    return min(int(x["value"][1]) for x in prometheus.query("count_over_time(nacre_ready[1h])"))


def check_dashboard(prometheus):
    dashboard = json.loads((DEPLOY / "grafana" / "nacre.json").read_text())
    for panel in dashboard["panels"]:
        for target in panel.get("targets", ()):
            expression = target["expr"].replace("$instance", ".*").replace("$__rate_interval", "1m")
            wait_for(lambda: prometheus.query(expression) or panel["title"] in MAY_BE_EMPTY,
                     f"{panel['title']}: {expression}")


def play(prometheus, nodes, disk):
    first, second, third = nodes

    def scraped():
        return len(prometheus.query("nacre_raft_has_leader == 1")) == 3

    wait_for(scraped, "Prometheus has scraped all nodes")
    use(first)
    before = scrapes(prometheus)
    for count in range(before, before + SCRAPES):
        wait_for(lambda: scrapes(prometheus) > count, "the next scrape")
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

    for node in nodes:
        node.stop()
        node.start(same_data=True, settings=["nacre.cluster.shrink-on-stop=true"])
    for node in (second, third):
        node.stop()
    prometheus.expect("NacreTooFewVoters", instance=first.address)
    for node in (second, third):
        node.start(same_data=True)
    prometheus.expect_calm()

    third.kill()
    prometheus.expect("NacreNodeDown", instance=third.address)
    names = {name for name, _ in prometheus.firing()}
    check_equal(names, {"NacreNodeDown"}, "alerts after one node was killed")

    second.kill()
    prometheus.expect("NacreNoLeader", instance=first.address)


def test(run):
    program.require("prometheus", "promtool")
    nodes = run.cluster()
    with small_disk(nodes[0].folder) as disk:
        for node in nodes:
            node.launch()
        for node in nodes:
            node.await_ready()
        play(Prometheus(run.new_folder("prometheus"), nodes, run.log("prometheus")), nodes, disk)


if __name__ == "__main__":
    program.main(test, __doc__)
