"""Containers that a user starts again with other options, as with `docker run --rm`."""

import os
import re
import signal
import subprocess
import threading

from tests.harness.checks import check, check_equal, eventually
from tests.harness.guides import blocks_in
from tests.system.container.container import START, Container
from tests.system.container.startup import OPTIONS, READINESS, STARTUP, TIMEOUT_S, has_several_users, request

STARTED = "Nacos started successfully"
# As in the kubelet's folder.
EMPTY_DIR = "pods/1/volumes/kubernetes.io~empty-dir/data"
PERSISTENCE = ["--set", "persistence.enabled=true"]
DUMP = "INSERT INTO config_info (data_id, group_id, content) VALUES ('app.yml', 'G', 'a: 1');"
NEW_HOSTS = threading.Lock()


def shell_words(line, folder):
    """The arguments that a command gets from this line."""
    done = subprocess.run(["sh", "-c", f"printf '%s\\0' {line}"], cwd=folder, capture_output=True, text=True,
                          env=os.environ | {"NACOS_PASSWORD": "password-of-the-applications"}, check=False)
    check_equal((done.returncode, done.stderr), (0, ""), f"a shell's result for {line}")
    return done.stdout.split("\0")[:-1]


def commands_of_the_guide():
    """@returns the `docker run` for a test, and the one for production"""
    blocks = "".join(blocks_in("start/container.md", "Build and run")).replace("\\\n", "")
    return re.findall(r"^docker run .*", blocks, re.M)


class Deployment:
    """The containers of one example, with values as in examples.json. All get the same options."""

    def __init__(self, run, network, values):
        self.run, self.values = run, values
        with NEW_HOSTS:
            self.hosts = {name: network.add_host() for name in values.get("hosts", ["nacos"])}
        self.address = next(iter(self.hosts.values())).address
        addresses = [x.address for x in self.hosts.values()]
        self.variables = {key: re.sub(r"\{(\d)\}", lambda x: addresses[int(x[1])], value)
                          for key, value in values.get("variables", {}).items()}
        self.files = dict(values.get("files", {}))
        # The name of the volume at each path. `None` stands for a tmpfs.
        self.volumes = {x: x for x in values.get("mounts", ())}
        # The user's working folder.
        self.folder = run.new_folder("user")
        (self.folder / "nacos.sql").write_text(DUMP)
        self.containers, self.logs = [], []

    def volume(self, host, path):
        folder = self.folder / "volumes" / host / self.volumes[path]
        folder.mkdir(parents=True, exist_ok=True)
        return folder

    def start(self):
        self.containers = [self.create(name) for name in self.hosts]
        for container in self.containers:
            container.start([*self.values.get("command", ["bash", START]), *OPTIONS], self.variables)

    def create(self, name):
        container = Container(self.hosts[name], name, self.run.new_folder("container"), self.run.log(name),
                              self.run.options.nacre, STARTUP)
        self.logs.append(container.log)
        container.write_names({x: host.address for x, host in self.hosts.items()})
        for path, volume in self.volumes.items():
            container.mount_volume(path, volume and self.volume(name, path))
        for path, text in self.files.items():
            container.mount(path, text)
        container.read_only = self.values.get("read_only", False)
        if self.values.get("user") and has_several_users():
            container.user = self.values["user"]
            for folder in (container.home, *container.volumes.values()):
                os.chown(folder, container.user, container.user)
        return container

    def attempt(self):
        """Starts the containers. @returns the first one's refusal, or nothing when all serve clients"""
        self.start()
        for container in self.containers:
            eventually(lambda: container.process.poll() is not None or self.is_ready(container), TIMEOUT_S,
                       f"{container.name} exits or gets ready")
        statuses = {x.process.poll() for x in self.containers}
        check(statuses in ({None}, {1}), f"the exit statuses are {statuses}")
        return self.containers[0].output() if statuses == {1} else ""

    @staticmethod
    def is_ready(container):
        port = re.search(r"node-started http://\S+:(\d+)", container.output())
        return port and request(container.host.address, int(port[1]), "GET", READINESS)[0] == 200

    def serve(self):
        check_equal(self.attempt(), "", "the refusal")

    def refuse(self, *reasons):
        """Expects one refusal for each reason, and that nothing is written. @returns the output"""
        before = self.files_in_volumes()
        said = self.attempt()
        refusals = [x for x in said.splitlines() if x.startswith("nacre: ")]
        check(len(refusals) == len(reasons) and all(any(x in line for line in refusals) for x in reasons),
              f"wanted the refusals {reasons}, got: {said or 'a start'}")
        self.check_nothing_written(before)
        return said

    def files_in_volumes(self):
        return {x: x.read_bytes() for x in (self.folder / "volumes").rglob("*") if x.is_file()}

    def check_nothing_written(self, before):
        check_equal(self.files_in_volumes(), before, "files in the volumes after a refusal")
        for container in self.containers:
            check_equal([*(container.home / "data").iterdir()], [], "files in the container after a refusal")

    def paste(self, refusal):
        """Applies its indented lines, as a shell passes them on."""
        lines = [x.strip() for x in refusal.splitlines() if x.startswith(" ")]
        check(lines, f"there is no line to paste: {refusal}")
        for line in lines:
            words = shell_words(line, self.folder)
            check_equal(shell_words(line, self.folder), words, "the options for another member, or the next start")
            if words == PERSISTENCE:
                self.volumes["data"] = "pods/1/volumes/kubernetes.io~csi/data/mount"
            else:
                for option, value in zip(words[::2], words[1::2], strict=True):
                    self.add_option(option, value)

    def add_option(self, option, value):
        if option == "-e":
            name, value = value.split("=", 1)
            self.variables[name] = value
            return
        check_equal(option, "-v", "an option of docker run")
        source, target, *_ = value.split(":")
        path = target.removeprefix("/home/nacos").lstrip("/")
        if source.startswith("/"):
            with open(source, encoding="utf-8") as file:
                self.files[path] = file.read()
        else:
            self.volumes[path] = source

    def follow(self, command):
        """Takes the variables and volumes of a `docker run`."""
        words = shell_words(command, self.folder)
        for option, value in zip(words, words[1:], strict=False):
            if option in ("-e", "-v"):
                self.add_option(option, value)

    def await_message(self):
        for container in self.containers:
            eventually(lambda: STARTED in container.output() or container.process.poll() is not None, 60,
                       "Nacos' start message")
            check(STARTED in container.output(), f"the container has exited: {container.output()}")

    def request(self, method, path):
        return request(self.address, 8848, method, path)

    def stop(self):
        for container in self.containers:
            container.process.send_signal(signal.SIGTERM)
        for container in self.containers:
            container.process.wait(TIMEOUT_S)

    def remove(self):
        for container in self.containers:
            container.process.kill()
            container.process.wait()
