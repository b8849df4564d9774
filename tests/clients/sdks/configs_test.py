"""Java clients use the newer features of configurations on three nodes: fuzzy watches, gray versions by labels,
metrics, and queries that leave out an unchanged content.

usage: configs_test.py --nacre PATH [--build FOLDER]

Ends with exit status 1 if anything was wrong, 77 if Java is missing."""

import argparse
import json
import select
import subprocess
import sys
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent

from tests.clients.sdks import kits
from tests.harness.checks import Failed, check, check_equal, eventually
from tests.harness.nodes import Node, cluster
from tests.harness.processes import PROCESSES

SKIPPED = 77
PATIENCE_S = 90
CONFIG = "/nacos/v3/admin/cs/config"


class ConfigJava(kits.Java):
    inputs = (HERE / "java-configs/pom.xml", *sorted(HERE.glob("java-configs/*.java")))

    def __init__(self, build, version):
        self.version = version
        self.name = f"java configs {version}"
        super().__init__(build)


class Client:
    """A process with `ConfigDriver`. It only knows one node."""

    def __init__(self, kit, folder, node, labels):
        home = Path(tempfile.mkdtemp(dir=folder))
        self.log = home / "log"
        path = f"{kit.folder}/classes:{kit.folder}/dependency/*"
        options = ["-Xmx96m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", f"-Duser.home={home}"]
        with self.log.open("w") as log:
            command = ["java", *options, "-cp", path, "ConfigDriver", node.address, labels]
            self.process = PROCESSES.start(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log, text=True)

    def ask(self, command):
        print(command, file=self.process.stdin, flush=True)
        answer = self.process.stdout.readline() if select.select([self.process.stdout], [], [], PATIENCE_S)[0] else ""
        check(answer, f"no answer to {command}:\n{self.log.read_text()[-5000:]}")
        return answer.strip()

    def await_answer(self, command, wanted):
        eventually(lambda: self.ask(command) == wanted, PATIENCE_S, f"{command} is {wanted}")


def change(node, method, data_id, path="", **more):
    """Repeats the request while the cluster elects a leader."""

    def is_done():
        status, text = node.request(method, CONFIG + path, dataId=data_id, groupName="G", **more)
        check(status in (200, 503), f"{method} {data_id}: {status} {text}")
        return status == 200

    eventually(is_done, PATIENCE_S, f"{method} {data_id}")


def await_config(node, data_id, content):
    def is_there():
        return node.request("GET", "/nacos/v1/cs/configs", dataId=data_id, group="G") == (200, content)

    eventually(is_there, PATIENCE_S, f"{data_id} is at the node of the client")


def watches(client, own, other, prefix):
    names = {f"{prefix}-{i}" for i in range(45)}  # three batches
    for name in (*names, f"not-{prefix}"):
        change(other, "POST", name, content="x")
    await_config(own, f"not-{prefix}", "x")
    check_equal(set(client.ask(f"watch {prefix}-*").split()), {f"{x}+G+public" for x in names}, "the first list")

    def replace(old, new):
        change(other, "DELETE", f"{prefix}-{old}")
        change(other, "POST", f"{prefix}-{new}", content="x")
        names.remove(f"{prefix}-{old}")
        names.add(f"{prefix}-{new}")

    replace(0, "new")
    client.await_answer("watched", " ".join(sorted(names)))
    own.kill()
    for i in range(1, 25):
        replace(i, f"missed-{i}")
    own.start(same_data=True)
    client.await_answer("watched", " ".join(sorted(names)))
    replace(25, "after-the-reconnect")
    client.await_answer("watched", " ".join(sorted(names)))


def sees_its_gray_version(client, own, other, name):
    change(other, "POST", name, content="formal")
    change(other, "POST", name, "/gray", content="others", grayName="others", grayRuleExp="zone=a && app=batch")
    await_config(own, name, "formal")
    check_equal(client.ask(f"listen {name}"), "formal", "the content without a matching rule")
    change(other, "POST", name, "/gray", content="gray", grayName="web", grayRuleExp="zone=a,b && app=web || env=test")
    client.await_answer("heard", "gray")
    check_equal(client.ask(f"get {name}"), "gray", "the content with a matching rule")
    change(other, "DELETE", name, "/gray", grayName="web")
    client.await_answer("heard", "formal")


def reports_metrics(version, own, other, name):
    [listener] = own.get("/nacre/admin/configs", key=f"G@@{name}")["listeners"]
    check_equal(listener["labels"]["zone"], "a", "a label of the client")
    key = {"ip": listener["ip"], "dataId": name, "group": "G"}
    check_equal(other.get("/nacos/v1/cs/metrics/current", **key), {}, "metrics of another node")
    for read in (
        lambda: own.get("/nacos/v1/cs/metrics/current", **key),
        lambda: own.get("/nacos/v3/admin/cs/metrics/ip", **key)["data"],
        lambda: other.get("/nacos/v1/cs/metrics/cluster", **key),
        lambda: other.get("/nacos/v3/admin/cs/metrics/cluster", **key)["data"],
    ):
        [report] = map(json.loads, read().values())
        check(version in report.get("clientVersion", ""), f"the version in {report}")
        contents = [str(x).split(":")[0] for x in report["metricValues"].values()]
        check_equal(contents, ["formal", "formal"], "the contents in the cache and in the snapshot")


def keeps_unchanged_content(client, own, name):
    def read(content):
        """@returns whether the node has answered 304"""
        before = client.log.read_text().count("not modified (304)")
        check_equal(client.ask(f"get-with-result {name}"), content, "content")
        return client.log.read_text().count("not modified (304)") > before

    for content in ("first", "second"):
        change(own, "POST", name, content=content)
        check(not read(content), "a new content is sent")
        check(read(content), "an unchanged content gets 304")


def run_clients(options, folder, log):
    usable = [ConfigJava(options.build, version) for version in ("3.1.1", "3.3.0")]
    if usable[0].missing_tool():
        sys.exit(SKIPPED)
    Node.patience_s = PATIENCE_S
    nodes = cluster(str(options.nacre), folder, [log] * 3)
    for node in nodes:
        node.launch()
    for node in nodes:
        node.await_ready()
    for kit, own in zip(usable, nodes):
        kit.install(log)
        client = Client(kit, folder, own, "zone=a,app=web")
        watches(client, own, nodes[2], f"app{kit.version}")
        sees_its_gray_version(client, own, nodes[2], f"gray{kit.version}")
        reports_metrics(kit.version, own, nodes[2], f"gray{kit.version}")
        if kit.version == "3.3.0":
            keeps_unchanged_content(client, own, "unchanged")
        PROCESSES.end(client.process)
        print(f"{kit.name}: passed", flush=True)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--nacre", type=Path, required=True)
    parser.add_argument("--build", type=Path, default=HERE.parents[2] / "build/interop")
    options = parser.parse_args()
    options.nacre, options.build = options.nacre.resolve(), options.build.resolve()
    failed = False
    with tempfile.TemporaryDirectory() as folder, tempfile.TemporaryFile("w+") as log:
        try:
            run_clients(options, Path(folder), log)
        except Failed as problem:
            failed = True
            log.seek(0)
            print(f"failed: {problem}\n{log.read()[-5000:]}")
        finally:
            PROCESSES.kill_all()
    sys.exit(1 if failed else 0)


if __name__ == "__main__":
    main()
