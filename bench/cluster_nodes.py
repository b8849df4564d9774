"""Three nodes of a registry, which share the first core."""

import time
from typing import Any

from bench.server import SETTINGS, Server, on_first_core
from tests.harness.checks import check, eventually
from tests.harness.nodes import Node, cluster
from tests.harness.processes import PROCESSES

LIST = "/nacos/v1/ns/instance/list"
TIMEOUT_S = 120


class Cluster:
    def __init__(self, run: Any, program: str) -> None:
        self.nodes: list[Node] = cluster(program, run.new_folder("nodes"), [run.log("node") for _ in range(3)])
        self.start(self.nodes)

    def launch(self, node: Node) -> None:
        node.launch(same_data=True, settings=SETTINGS)

    def is_ready(self, node: Node) -> bool:
        return bool(node.is_ready())

    def start(self, nodes: list[Node]) -> None:
        with on_first_core():
            for node in nodes:
                self.launch(node)
        eventually(lambda: all(map(self.is_ready, nodes)), TIMEOUT_S, "the nodes are ready")

    def close(self) -> None:
        for node in self.nodes:
            node.kill()

    def servers(self) -> list[Server]:
        return [Server(x.address, x.process.pid, x.port) for x in self.nodes if x.runs()]

    def cpu_us(self) -> float:
        return sum(x.cpu_ns() for x in self.servers()) / 1e3

    def memory_mb(self) -> float:
        return max(x.memory() for x in self.servers()) / 1e6

    def await_list(self, service: str, count: int, text: str = '"healthy":true', pause_s: float = 0.1) -> None:
        """Waits until the list on each running node has this text `count` times."""
        deadline = time.monotonic() + TIMEOUT_S
        for node in filter(Node.runs, self.nodes):
            while (found := node.request("GET", LIST, serviceName=service)[1].count(text)) != count:
                check(time.monotonic() < deadline, f"{node.address} has {text} {found} times in {service}, not {count}")
                time.sleep(pause_s)


class OtherCluster(Cluster):
    """Its program is a script that starts one node of any registry. README.md describes it."""

    def launch(self, node: Node) -> None:
        ports = [str(x.port) for x in (node, *self.nodes)]
        node.process = PROCESSES.start([node.binary, *ports], cwd=node.folder, stdout=node.log, stderr=node.log)

    def is_ready(self, node: Node) -> bool:
        return bool(node.request("GET", LIST, serviceName="ready")[0] == 200)
