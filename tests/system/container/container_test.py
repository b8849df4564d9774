"""Starts nacre like the container image does, with the variables, mounts and probes that the examples
for Nacos' image use: Compose files, Kubernetes manifests, the Helm chart and the operator.

usage: container_test.py --nacre PATH [--keep] [NAME...]     only examples that contain one of the names

examples.json has the values. Ends with exit status 1 if any example fails, and 77 if this machine
doesn't allow network namespaces."""

import argparse
import http.client
import json
import os
import pathlib
import re
import shutil
import signal
import socket
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
REPOSITORY = HERE.parent.parent.parent

from tests.harness.checks import Failed, Unavailable, check, check_equal, eventually
from tests.harness.network import Network
from tests.system.container.container import NACOS_ID, START, Container

SKIPPED = 77
READY_WITHIN_S = 300
# The tests register addresses that don't exist.
OPTIONS = ["--set", "nacre.health.denied-networks=0.0.0.0/0,::/0"]
SERVICE = "/nacos/v1/ns/instance"


def request(address, port, method, path):
    """@returns status and text"""
    connection = http.client.HTTPConnection(address, port, timeout=10)
    try:
        connection.request(method, path)
        answer = connection.getresponse()
        return answer.status, answer.read().decode()
    finally:
        connection.close()


class Example:
    """The containers of one example."""

    def __init__(self, name, values, network, options, folder):
        self.name, self.values = name, values
        self.containers = []
        for index, host_name in enumerate(values["hosts"]):
            self.containers.append(
                Container(
                    network.add_host(),
                    host_name,
                    folder / re.sub(r"\W+", "-", f"{name} {index}"),
                    options.nacre.resolve(),
                    REPOSITORY / "packaging/container/docker-startup.sh",
                )
            )
        self.addresses = {x.name: x.host.address for x in self.containers}

    def start(self):
        addresses = list(self.addresses.values())
        variables = {
            key: re.sub(r"\{(\d)\}", lambda x: addresses[int(x[1])], value)
            for key, value in self.values["variables"].items()
        }
        for container in self.containers:
            container.write_names(self.addresses)
            for path in self.values.get("mounts", ()):
                container.mount(path)
            for path, text in self.values.get("files", {}).items():
                container.mount(path, text)
            container.read_only = self.values.get("read_only", False)
            if self.values.get("user") and os.geteuid() == 0:
                container.user = self.values["user"]
                self.give_to_user(container)
            command = self.values.get("command", ["bash", START])
            container.start([*command, *OPTIONS], variables)

    @staticmethod
    def give_to_user(container):
        for folder in (container.home, *container.home.iterdir()):
            os.chown(folder, container.user, container.user)

    def check(self):
        if "stops" in self.values:
            return self.check_refusal()
        for container in self.containers:
            for probe in self.values["probes"]:
                eventually(lambda: self.answers(container, probe), READY_WITHIN_S, probe)
            for port in self.values.get("closed", ()):
                self.check_closed(container, port)
        self.check_registration()
        for container in self.containers:
            if "logs" in self.values.get("mounts", ()):
                check((container.home / "logs/nacre.log").stat().st_size > 0, "the log is empty")
            log = container.log.read_text()
            check(re.search(self.values.get("log", ""), log), f"the log lacks {self.values.get('log')}")
            # Commands know the variables of the container, but not those of the start script.
            services = container.execute(["nacre", "services"])
            check(re.search(r"^s\b", services, re.M), f"nacre services: {services}")
            self.check_owner(container)
            container.process.send_signal(signal.SIGTERM)
        for container in self.containers:
            check_equal(container.process.wait(60), 0, "exit status")
        return None

    def check_refusal(self):
        for container in self.containers:
            check(container.process.wait(60) != 0, "the container must stop with an error")
            text = container.log.read_text().strip()
            last = text.splitlines()[-1] if text else ""
            check(re.search(self.values["stops"], last), f"the last line is {last!r}")

    @staticmethod
    def answers(container, probe):
        status = container.process.poll()
        check(status is None, f"{container.name} ended with status {status}")
        port, path = probe.split("/", 1)
        return request(container.host.address, int(port), "GET", f"/{path}")[0] == 200

    @staticmethod
    def check_closed(container, port):
        with socket.socket() as client:
            check(client.connect_ex((container.host.address, port)) != 0, f"port {port} is open")

    def check_registration(self):
        """An instance that registers at the first node is visible on all."""
        port = int(self.values["probes"][-1].split("/")[0])
        port = 8848 if port == 8080 else port
        instance = f"{SERVICE}?serviceName=s&ip=10.9.9.9&port=80"
        first = self.containers[0].host.address
        check_equal(request(first, port, "POST", instance), (200, "ok"), "registration")
        for container in self.containers:
            address = container.host.address
            eventually(
                lambda: "10.9.9.9" in request(address, port, "GET", f"{SERVICE}/list?serviceName=s")[1],
                READY_WITHIN_S,
                f"the instance on {container.name}",
            )

    @staticmethod
    def check_owner(container):
        """Without root, the container's users are all the same."""
        if os.geteuid() == 0:
            wanted = NACOS_ID if container.user is None else container.user
            seen = os.stat(f"/proc/{container.process.pid}").st_uid
            check_equal(seen, wanted, "user of the node")
            check_equal((container.home / "data").stat().st_uid, wanted, "owner of data")

    def end(self):
        for container in self.containers:
            if container.process and container.process.poll() is None:
                container.process.kill()
                container.process.wait()


def play(examples):
    """All examples at the same time, as a cluster needs some seconds to start. @returns failures"""
    failed = 0
    try:
        for example in examples:
            example.start()
        for example in examples:
            try:
                example.check()
                print("passed", example.name, flush=True)
            except (Failed, OSError, http.client.HTTPException) as error:
                failed += 1
                print("failed", example.name, error, flush=True)
                for container in example.containers:
                    print(f"--- {container.name}\n{container.log.read_text()[-3000:]}")
    finally:
        for example in examples:
            example.end()
    return failed


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--nacre", type=pathlib.Path, required=True)
    parser.add_argument("--keep", action="store_true", help="keep the folders of the containers")
    parser.add_argument("names", nargs="*")
    options = parser.parse_args()
    all_values = json.loads((HERE / "examples.json").read_text())
    chosen = {
        name: values
        for name, values in all_values.items()
        if not options.names or any(part in name for part in options.names)
    }
    try:
        network = Network(0)
    except Unavailable as error:
        print(f"skipped: {error}")
        return SKIPPED
    folder = pathlib.Path(tempfile.mkdtemp(prefix="nacre-container-"))
    folder.chmod(0o755)
    try:
        examples = [Example(name, values, network, options, folder) for name, values in chosen.items()]
        failed = play(examples)
    finally:
        if options.keep:
            print(f"kept: {folder}")
        else:
            shutil.rmtree(folder)
    print(f"{len(examples) - failed} passed, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
