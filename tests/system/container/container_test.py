"""Starts nacre like the container image does, with the variables, mounts and probes that the examples
for Nacos' image use: Compose files, Kubernetes manifests, the Helm chart and the operator.
examples.json has the values. Each example gets one more line, NACOS_AUTH_ENABLE=false, unless it is `unchanged`,
and a volume for its data, unless it has `no_volume`. refusals_test.py starts them without these additions."""

import os
import re
import signal
import socket

from tests.harness.cases import add_names
from tests.harness.checks import check, check_equal, eventually
from tests.harness.network import Network
from tests.harness.not_judged import not_judged
from tests.harness.program import main
from tests.harness.report import Report
from tests.system.container.container import NACOS_ID, START, Container
from tests.system.container.startup import EXAMPLES, OPTIONS, READINESS, STARTUP, TIMEOUT_S, has_several_users, request

SERVICE = "/nacos/v1/ns/instance"
PUBLISH = "dataId=a&group=G&groupName=G&content=1"


class Example:
    """The containers of one example."""

    def __init__(self, run, network, name, values):
        self.run, self.name, self.values = run, name, values
        self.containers = []
        for index, host_name in enumerate(values["hosts"]):
            label = re.sub(r"\W+", "-", f"{name} {index}")
            folder, log = run.new_folder(label), run.log(label)
            self.containers.append(Container(network.add_host(), host_name, folder, log, run.options.nacre, STARTUP))
        self.addresses = {x.name: x.host.address for x in self.containers}

    def start(self):
        addresses = list(self.addresses.values())
        variables = {
            key: re.sub(r"\{(\d)\}", lambda x: addresses[int(x[1])], value)
            for key, value in self.values["variables"].items()
        }
        if not self.values.get("unchanged"):
            variables["NACOS_AUTH_ENABLE"] = "false"
        for container in self.containers:
            container.write_names(self.addresses)
            for path in {*self.values.get("mounts", ()), *([] if self.values.get("no_volume") else ["data"])}:
                container.mount(path)
            for path, text in self.values.get("files", {}).items():
                container.mount(path, text)
            if "unreadable" in self.values:
                (container.home / self.values["unreadable"]).chmod(0)
            container.read_only = self.values.get("read_only", False)
            if self.values.get("user") and has_several_users():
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
            self.check_refusal()
        else:
            self.check_service()
        self.run.close_logs(x.log for x in self.containers)

    def check_service(self):
        for container in self.containers:
            for probe in self.values["probes"]:
                eventually(lambda: self.answers(container, probe), TIMEOUT_S, probe)
            for port in self.values.get("closed", ()):
                self.check_closed(container, port)
        for command in self.values.get("set_up", ()):
            output = self.containers[0].execute(["sh", "-c", f"{command} && echo succeeded"])
            check(output.endswith("succeeded\n"), f"{command}: {output}")
        self.check_registration()
        for call, status in self.values.get("publishes", {}).items():
            port, path = call.split("/", 1)
            seen = request(self.containers[0].host.address, int(port), "POST", f"/{path}?{PUBLISH}")
            check_equal(seen[0], status, f"a publish at {call} without a login: {seen[1]}")
        for container in self.containers:
            if "logs" in self.values.get("mounts", ()):
                eventually(lambda: (container.home / "logs/nacre.log").stat().st_size, TIMEOUT_S, "the log has lines")
            wanted = self.values.get("log", "")
            eventually(lambda: re.search(wanted, container.output()), TIMEOUT_S, f"the log has {wanted}")
            check("nacre import" not in container.output(), "the log advises an import")
            # Commands know the variables of the container, but not those of the start script.
            services = container.execute(["nacre", "services"])
            check(re.search(r"^s\b", services, re.M), f"nacre services: {services}")
            self.check_owner(container)
            container.process.send_signal(signal.SIGTERM)
        for container in self.containers:
            check_equal(container.process.wait(TIMEOUT_S), 0, "exit status")

    def check_refusal(self):
        for container in self.containers:
            check(container.process.wait(TIMEOUT_S) != 0, "the container must stop with an error")
            check(re.search(self.values["stops"], container.output()), f"the output is {container.output()!r}")
            if self.values.get("unchanged"):
                check_equal([*(container.home / "data").iterdir()], [], "files in the data folder")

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
        # A probe for liveness also succeeds while the node starts.
        for container in self.containers:
            eventually(lambda: self.answers(container, f"{port}{READINESS}"), TIMEOUT_S, f"{container.name} is ready")
        query = f"serviceName=s{self.values.get('login', '')}"
        instance = f"{SERVICE}?{query}&ip=10.9.9.9&port=80"
        first = self.containers[0].host.address
        check_equal(request(first, port, "POST", instance), (200, "ok"), "registration")
        for container in self.containers:
            address = container.host.address
            eventually(
                lambda: "10.9.9.9" in request(address, port, "GET", f"{SERVICE}/list?{query}")[1],
                TIMEOUT_S,
                f"the instance on {container.name}",
            )

    @staticmethod
    def check_owner(container):
        if has_several_users():
            wanted = NACOS_ID if container.user is None else container.user
            seen = os.stat(f"/proc/{container.process.pid}").st_uid
            check_equal(seen, wanted, "user of the node")
            check_equal((container.home / "data").stat().st_uid, wanted, "owner of data")


def test(run):
    network = Network(0)
    if not has_several_users():
        not_judged("the users of containers, and files that they can't read: needs root")
    examples = [
        Example(run, network, name, values)
        for name, values in EXAMPLES.items()
        if not run.options.names or any(x in name for x in run.options.names)
        if "unreadable" not in values or has_several_users()  # root can read everything
    ]
    check(examples, "no example has such a name")
    # All start together, as a cluster needs some seconds.
    for example in examples:
        example.start()
    report = Report()
    for example in examples:
        report.attempt(example.name, example.check)
    report.conclude()


if __name__ == "__main__":
    main(test, __doc__, add_names, own_network=False)
