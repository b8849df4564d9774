"""Java clients use the newer features of configurations on three nodes: fuzzy watches, gray versions by labels,
metrics, and queries that leave out an unchanged content."""

import json
import select
import subprocess
from pathlib import Path

from tests.clients.sdks import kits
from tests.harness.checks import Unavailable, check, check_equal, eventually
from tests.harness.network import become_a_host
from tests.harness.nodes import start_all
from tests.harness.processes import PROCESSES
from tests.harness.program import main

TIMEOUT_S = 90
CONFIG = "/nacos/v3/admin/cs/config"


class ConfigJava31(kits.Java31):
    name = f"java configs {kits.Java31.version}"
    inputs = kits.Java33.inputs


class Client:
    """A process with `ConfigDriver`. It only knows one node."""

    def __init__(self, run, kit, node, labels):
        home, log = run.new_folder(kit.folder.name), run.log(kit.folder.name)
        self.log = Path(log.name)
        path = f"{kit.folder}/classes:{kit.folder}/dependency/*"
        options = ["-Xmx96m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", f"-Duser.home={home}"]
        command = ["java", *options, "-cp", path, "ConfigDriver", node.address, labels]
        self.process = PROCESSES.start(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log, text=True)

    def ask(self, command):
        print(command, file=self.process.stdin, flush=True)
        answer = self.process.stdout.readline() if select.select([self.process.stdout], [], [], TIMEOUT_S)[0] else ""
        check(answer, f"no answer to {command}")
        return answer.strip()

    def await_answer(self, command, wanted):
        eventually(lambda: self.ask(command) == wanted, TIMEOUT_S, f"{command} is {wanted}")


def change(node, method, data_id, path="", **more):
    """Repeats the request while the cluster elects a leader."""

    def is_done():
        status, text = node.request(method, CONFIG + path, dataId=data_id, groupName="G", **more)
        check(status in (200, 503), f"{method} {data_id}: {status} {text}")
        return status == 200

    eventually(is_done, TIMEOUT_S, f"{method} {data_id}")


def await_config(node, data_id, content):
    def is_there():
        return node.request("GET", "/nacos/v1/cs/configs", dataId=data_id, group="G") == (200, content)

    eventually(is_there, TIMEOUT_S, f"{data_id} is at the node of the client")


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


def install(options):
    options.kits = kits.install_usable((ConfigJava31, kits.Java33), options)
    if not options.kits:
        raise Unavailable("no client can run here")


def test(run):
    become_a_host()
    nodes = run.cluster()
    start_all(nodes)
    for kit, own in zip(run.options.kits, nodes):
        client = Client(run, kit, own, "zone=a,app=web")
        watches(client, own, nodes[2], f"app{kit.version}")
        sees_its_gray_version(client, own, nodes[2], f"gray{kit.version}")
        reports_metrics(kit.version, own, nodes[2], f"gray{kit.version}")
        if isinstance(kit, kits.Java33):
            keeps_unchanged_content(client, own, "unchanged")
        PROCESSES.end(client.process)
        print(f"{kit.name}: passed", flush=True)


if __name__ == "__main__":
    main(test, __doc__, install=install, own_network=False)
