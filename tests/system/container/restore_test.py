"""Restores a backup with the commands of docs/start/container.md and docs/start/kubernetes.md, while a client reads at all nodes.

The nodes have logins, and the commands inside the containers are real.
This module does what the guides ask of docker and kubectl."""

import concurrent.futures
import contextlib
import http.client
import os
import shlex
import shutil
import subprocess
import sys
import threading

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import TIMEOUT_S, Failed, Unavailable, check, check_equal, wait_for
from tests.harness.guides import blocks_in
from tests.harness.network import Network
from tests.harness.program import main
from tests.system.container.container import NACOS_ID, START, Container
from tests.system.container.startup import OPTIONS, READINESS, STARTUP, has_several_users, request

PASSWORD = "admin-password"
CONFIG = f"/nacos/v1/cs/configs?dataId=db&group=G&username=nacos&password={PASSWORD}"
LOGINS = {"NACOS_AUTH_ENABLE": "true", "NACRE_AUTH_ADMIN_PASSWORD": PASSWORD}
SECRET = {"NACOS_AUTH_IDENTITY_KEY": "x-node", "NACOS_AUTH_IDENTITY_VALUE": "a secret for this test", **LOGINS}
POD_DATA = {"NACRE_DATA_DIR": "/home/nacos/data/nacre"}


class Engine:
    """Runs one node for each name. Only the folder `data` outlives a container."""

    def __init__(self, run, network, names, variables):
        self.run, self.variables = run, variables
        self.folder = run.new_folder("operator")
        self.nodes = [Container(network.add_host(), x, run.new_folder("node"), run.log("node"), run.options.nacre,
                                STARTUP) for x in names]
        for node in self.nodes:
            node.mount("data")
            node.write_names({})

    def renew(self, container):
        container.tmp = self.run.new_folder("tmp")
        container.tmp.chmod(0o1777)

    def running(self):
        return [x for x in self.nodes if x.process and x.process.poll() is None]

    def start(self, nodes):
        """Only the names of running nodes resolve."""
        running = self.running()
        hosts = "".join(f"{x.host.address} {x.name}\n" for x in self.nodes if x in running or x in nodes)
        for node in self.nodes:
            (node.folder / "etc/hosts").write_text(f"127.0.0.1 localhost\n{hosts}")
        for node in (x for x in nodes if x not in running):
            self.renew(node)
            node.start(["bash", START, *OPTIONS], self.variables)

    def stop(self, nodes):
        running = [x for x in nodes if x in self.running()]
        for node in running:
            node.process.terminate()
        for node in running:
            node.process.wait(TIMEOUT_S)

    def execute(self, container, command, variables):
        """In a process with the mounts of the container. A last word `<FILE` is its input."""
        source = self.folder / command.pop()[1:] if command[-1].startswith("<") else os.devnull
        with open(source, "rb") as file:
            done = subprocess.run(command, env=container.environment(variables), preexec_fn=container.enter,
                                  stdin=file, capture_output=True, text=True, check=False)
        check_equal(done.returncode, 0, f"exit status of {command}, with {done.stdout}{done.stderr}")

    def follow(self, *blocks):
        for line in "".join(blocks).replace("\\\n", "").splitlines():
            self.obey(shlex.split(line.removesuffix("&&")))

    def await_content(self, content):
        for node in self.nodes:
            wait_for(lambda: ask(node, "GET", CONFIG) == (200, content), f"{node.name} has the content {content}")

    def publish(self, content):
        wait_for(lambda: ask(self.nodes[0], "POST", f"{CONFIG}&content={content}")[0] == 200, "a write")
        self.await_content(content)


class Docker(Engine):
    def obey(self, words):
        named = {x.name: x for x in self.nodes}
        match words[1:]:
            case ["stop", "nacre"] | ["compose", "down"]:
                self.stop(self.nodes)
            case ["start", "nacre"] | ["compose", "up", "-d"]:
                self.start(self.nodes)
            case ["exec", name, *command] | ["compose", "exec", name, *command]:
                self.execute(named[name], command, self.variables)
            case ["cp", source, target]:
                shutil.copy(self.nodes[0].tmp / source.removeprefix("nacre:/tmp/"), self.folder / target)
            case (["run", "--rm", "-i", "-v", "nacre-data:/home/nacos/data", "--entrypoint", program, name, *rest]
                  | ["compose", "run", "--rm", "-T", "--entrypoint", program, name, *rest]
                  | ["compose", "run", "--rm", "--entrypoint", program, name, *rest]):
                self.renew(named[name])
                self.execute(named[name], [program, *rest], self.variables)
            case _:
                raise Failed(f"unknown command: {words}")


class Kubernetes(Engine):
    """With the user, the mounts and the variables of deploy/kubernetes."""

    def __init__(self, run, network):
        variables = {"MODE": "cluster", "SERVICE_NAME": "nacre-headless", "POD_NAMESPACE": "default",
                     "NACOS_REPLICAS": "3", **POD_DATA, **SECRET}
        super().__init__(run, network, [f"nacre-{i}.nacre-headless.default.svc.cluster.local" for i in range(3)],
                         variables)
        self.has_restore_pod = False
        for pod in self.nodes:
            pod.user, pod.read_only = NACOS_ID, True
            self.new_volume(pod)

    @staticmethod
    def new_volume(pod):
        """As fsGroup leaves it."""
        volume = pod.home / "data"
        shutil.rmtree(volume)
        volume.mkdir()
        os.chown(volume, 0, NACOS_ID)
        volume.chmod(0o2775)

    def obey(self, words):
        first = self.nodes[0]
        match words[1:]:
            case ["scale", "statefulset/nacre", replicas]:
                check(not self.has_restore_pod, "the volume is free")
                count = int(replicas.removeprefix("--replicas="))
                self.stop(self.nodes[count:])
                self.start(self.nodes[:count])
            case ["wait", *_]:
                pass
            case ["rollout", "status", "statefulset/nacre"]:
                wait_for(lambda: all(ask(x, "GET", READINESS)[0] == 200 for x in self.running()), "the pods are ready")
            case ["apply", "-f", "deploy/kubernetes/restore.yaml"]:
                self.has_restore_pod = True
                self.renew(first)
            case ["delete", "pod", "nacre-restore"]:
                self.has_restore_pod = False
            case ["cp", source, target] if target.startswith("nacre-restore:/tmp/"):
                self.execute(first, ["sh", "-c", f"cat >{target.partition(':')[2]}", f"<{source}"], POD_DATA)
            case ["exec", "nacre-restore", "--", *command]:
                self.execute(first, command, POD_DATA)
            case ["delete", "pvc", *claims, "--ignore-not-found"]:
                for pod in (self.nodes[int(x.removeprefix("data-nacre-"))] for x in claims):
                    check(pod not in self.running(), "no pod uses the volume")
                    self.new_volume(pod)
            case _:
                raise Failed(f"unknown command: {words}")

    def back_up(self):
        self.execute(self.nodes[0], ["nacre", "backup", "/tmp/store.copy"], self.variables)
        shutil.copy(self.nodes[0].tmp / "store.copy", self.folder)


def ask(node, method, path):
    return request(node.host.address, 8848, method, path)


def check_restore(engine, back_up, restore):
    """With the data of the nodes, and then after all volumes were lost."""
    engine.start(engine.nodes)
    engine.publish("old")
    back_up()
    is_done = threading.Event()

    def read(node):
        while not is_done.wait(0.02):
            with contextlib.suppress(OSError, http.client.HTTPException):
                check(ask(node, "GET", CONFIG)[0] != 404, f"{node.name} denies that the configuration exists")

    with concurrent.futures.ThreadPoolExecutor() as threads:
        readers = [threads.submit(read, x) for x in engine.nodes]
        try:
            engine.publish("new")
            engine.follow(*restore)
            engine.await_content("old")
            engine.publish("newer")
            engine.stop(engine.nodes)
            for node in engine.nodes:
                subprocess.run(["find", node.home / "data", "-mindepth", "1", "-delete"], check=True)
            engine.follow(*restore)
            engine.await_content("old")
            engine.publish("newest")
        finally:
            is_done.set()
            engine.stop(engine.nodes)
    for reader in readers:
        reader.result()
    engine.run.close_logs(x.log for x in engine.nodes)


def test_a_single_container(run, network):
    back_up, restore, _ = blocks_in("start/container.md", "Restore a backup")
    docker = Docker(run, network, ["nacre"], LOGINS)
    check_restore(docker, lambda: docker.follow(back_up), [restore])


def test_compose(run, network):
    back_up, _, restore = blocks_in("start/container.md", "Restore a backup")
    names = ["nacre1", "nacre2", "nacre3"]
    docker = Docker(run, network, names, {"NACOS_SERVERS": " ".join(f"{x}:8848" for x in names), **SECRET})
    check_restore(docker, lambda: docker.follow(back_up.replace("exec nacre", "compose exec nacre1")), [restore])


def test_a_statefulset(run, network):
    if not has_several_users():
        raise Unavailable("needs root")
    kubernetes = Kubernetes(run, network)
    check_restore(kubernetes, kubernetes.back_up, blocks_in("start/kubernetes.md", "Restore a backup"))


def test(run):
    network = Network(0)
    run_cases(cases_of(sys.modules[__name__], names=run.options.names), lambda case: case(run, network))


if __name__ == "__main__":
    main(test, __doc__, add_names, own_network=False)
