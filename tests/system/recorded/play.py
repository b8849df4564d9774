"""Plays recorded scenarios against nodes of its own, which have default settings.

usage: play [--config] [--restarts stop|kill | --nodes N | --auth] NACRE FILE_OR_FOLDER...

Without an option replay.py plays against one node. `--restarts` plays the first step of every
scenario, restarts the node by SIGTERM or SIGKILL, plays every second step, and so on. Clients of
ephemeral instances come back after a restart: what they said until then is said again. `--nodes`
sends the steps of a scenario round the nodes of a cluster. A node learns a little later what
another one was told: a GET is repeated until its answer is right, for a second; a write is sent
once, half a second later. A scenario ends before a step that can't hold so. `--auth` plays
scenarios with logins, each folder with its own node. `--config` plays scenarios of configurations.

Ends with `N passed, N failed, N cut short` and exit status 1 if any failed."""

import argparse
import base64
import concurrent.futures
import json
import pathlib
import subprocess
import sys
import tempfile
import time

HERE = pathlib.Path(__file__).resolve().parent

from tests.harness.checks import eventually
from tests.harness.nodes import Node, cluster
from tests.harness.processes import PROCESSES
from tests.system.recorded import replay, replay_auth, replay_config

READ_PATIENCE_S = 1.0
WRITE_PAUSE_S = 0.5


def unfit_for_restarts(step):
    """Why the step can't hold if the node restarts before it, None if it can."""
    request = step["request"]
    if request.get("wait", 0) > 2:
        return "the time since the last beat begins anew with the node"
    if request["path"].endswith("/service/subscribers"):
        return "a node that restarts has no subscribers"
    return why_it_waits(step)


def why_it_waits(step):
    """Why the step is bound to a client that listens to one node, None if it isn't."""
    if "/listener" in step["request"]["path"]:
        return "only one node knows who listens"
    return None


def is_of_ephemeral_instance(step):
    """Whether it is what the client of an ephemeral instance says for it."""
    request = step["request"]
    says = request["path"].endswith("/ns/instance/beat") or (
        request["path"].endswith("/ns/instance") and request["method"] in ("POST", "DELETE")
    )
    accepted = step["response"]["status"] == 200
    return says and accepted and request["params"].get("ephemeral") != "false"


class Scenario:
    def __init__(self, path, unfit):
        self.path = path
        self.steps = json.loads(path.read_text())["steps"]
        self.cut = None
        self.complaints = []
        for number, step in enumerate(self.steps, 1):
            reason = unfit(step)
            if reason:
                self.cut = f"from step {number} on: {reason}"
                self.steps = self.steps[: number - 1]
                break

    def play(self, number, node, patience_s=0.0, also=""):
        """The step with this number, from 1."""
        step = self.steps[number - 1]
        request = step["request"]
        deadline = time.monotonic() + patience_s
        while True:
            found = replay.check(step, *replay.call(f"http://{node.address}", request))
            if not found or request["method"] != "GET" or time.monotonic() > deadline:
                break
            time.sleep(0.02)
        where = f"  step {number}{also} {request['method']} {request['path']}"
        self.complaints += [f"{where}: {x}" for x in found]

    def wait(self, number, least_s=0.0):
        time.sleep(max(least_s, self.steps[number - 1]["request"].get("wait", 0)))

    def play_after_restart(self, number, node):
        for earlier in range(1, number):
            if is_of_ephemeral_instance(self.steps[earlier - 1]):
                self.play(earlier, node, also=f" again, before step {number},")
        self.wait(number)
        self.play(number, node)

    def play_round(self, nodes):
        for number, step in enumerate(self.steps, 1):
            writes = number > 1 and step["request"]["method"] != "GET"
            self.wait(number, WRITE_PAUSE_S if writes else 0.0)
            self.play(number, nodes[number % len(nodes)], READ_PATIENCE_S)


class ConfigScenario(Scenario):
    def __init__(self, path, unfit):
        super().__init__(path, unfit)
        self.values = {}

    def play(self, number, node, patience_s=0.0, also=""):
        step = self.steps[number - 1]
        deadline = time.monotonic() + patience_s
        while True:
            found = replay_config.play(node.address, step, self.values)
            is_read = step["request"]["method"] == "GET"
            if not found or not is_read or time.monotonic() > deadline:
                break
            time.sleep(0.02)
        request = step["request"]
        where = f"  step {number}{also} {request['method']} {request['path']}"
        self.complaints += [f"{where}: {x}" for x in found]

    def play_all(self, node):
        for number in range(1, len(self.steps) + 1):
            self.wait(number)
            self.play(number, node)


def play_configs_on_one(binary, folder, log, files, pool):
    node = Node(binary, folder, log)
    node.start()
    scenarios = [ConfigScenario(x, lambda step: None) for x in files]
    list(pool.map(lambda x: x.play_all(node), scenarios))
    node.stop()
    return scenarios


def play_on_one(binary, folder, log, files):
    node = Node(binary, folder, log)
    node.start()
    command = [sys.executable, str(HERE / "replay.py"), f"http://{node.address}", *files]
    status = subprocess.run(command).returncode
    node.stop()
    return status


def play_with_restarts(binary, folder, log, scenarios, how, pool):
    node = Node(binary, folder, log)
    node.start()
    for number in range(1, max(len(x.steps) for x in scenarios) + 1):
        if number > 1:
            node.stop() if how == "stop" else node.kill()
            node.start(same_data=True)
        ongoing = [x for x in scenarios if len(x.steps) >= number]
        list(pool.map(lambda x: x.play_after_restart(number, node), ongoing))
    node.stop()


def play_on_cluster(binary, folder, log, scenarios, count, pool):
    nodes = cluster(binary, folder, [log] * count)
    for node in nodes:
        node.launch()
    for node in nodes:
        node.await_ready()
    list(pool.map(lambda x: x.play_round(nodes), scenarios))
    for node in nodes:
        node.stop()


# What the scenarios' `settings` mean.
AUTH_SETTINGS = {
    "auth": ["nacos.core.auth.enabled=true"],
    "default": ["nacos.core.auth.admin.enabled=true", "nacos.core.auth.console.enabled=true"],
    "off": [],
}


def play_with_logins(binary, folder, log, files, pool):
    """Creates an administrator with the first scenario, if it does so, and restarts the node if the
    scenarios need other settings than that."""
    node = Node(binary, folder, log)
    key = base64.b64encode(replay_auth.TOKEN_KEY).decode()
    node.options = ["--set", f"nacos.core.auth.plugin.nacos.token.secret.key={key}"]
    node.start(settings=AUTH_SETTINGS["auth"])
    code_file = node.folder / "node-data-1" / "first-admin-code"
    eventually(code_file.exists, 10, "the node waits for an administrator")
    code = code_file.read_text().strip()
    scenarios = [replay_auth.Scenario(x, code) for x in files]
    fresh = [x for x in scenarios if x.content.get("fresh")]
    for x in fresh:
        x.play(node.address)
    if not fresh:
        password = replay_auth.ADMIN_PASSWORD
        node.request("POST", "/nacos/v1/auth/users/admin", code=code, password=password)
    settings = scenarios[0].content["settings"]
    if settings != "auth":
        node.stop()
        node.start(same_data=True, settings=AUTH_SETTINGS[settings])
    others = [x for x in scenarios if x not in fresh]
    list(pool.map(lambda x: x.play(node.address), others))
    node.stop()
    return scenarios


def files_of(arguments):
    for x in map(pathlib.Path, arguments):
        yield from sorted(x.rglob("*.json")) if x.is_dir() else [x]


def report(scenarios):
    cut = [x for x in scenarios if x.cut]
    for x in cut:
        print(f"left out {x.path} {x.cut}")
    failed = [x for x in scenarios if x.complaints]
    for x in failed:
        print(f"FAILED {x.path}", *x.complaints, sep="\n")
    passed = len(scenarios) - len(failed)
    print(f"{passed} passed, {len(failed)} failed, {len(cut)} cut short")
    return 1 if failed else 0


def play(options, folder, log):
    binary = str(options.nacre.resolve())
    if options.config and not (options.restarts or options.nodes):
        with concurrent.futures.ThreadPoolExecutor(64) as pool:
            files = files_of(options.files)
            return report(play_configs_on_one(binary, folder, log, files, pool))
    if not (options.restarts or options.nodes or options.auth):
        return play_on_one(binary, folder, log, options.files)
    if options.auth:
        with concurrent.futures.ThreadPoolExecutor(8) as pool:
            groups = [
                play_with_logins(binary, tempfile.mkdtemp(dir=folder), log, files_of([x]), pool)
                for x in options.files
            ]
        return report([x for group in groups for x in group])
    unfit = unfit_for_restarts if options.restarts else why_it_waits
    kind = ConfigScenario if options.config else Scenario
    scenarios = [kind(x, unfit) for x in files_of(options.files)]
    with concurrent.futures.ThreadPoolExecutor(64) as pool:
        if options.restarts:
            play_with_restarts(binary, folder, log, scenarios, options.restarts, pool)
        else:
            play_on_cluster(binary, folder, log, scenarios, options.nodes, pool)
    return report(scenarios)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    ways = parser.add_mutually_exclusive_group()
    ways.add_argument("--restarts", choices=("stop", "kill"))
    ways.add_argument("--nodes", type=int)
    ways.add_argument("--auth", action="store_true")
    parser.add_argument("--config", action="store_true")
    parser.add_argument("nacre", type=pathlib.Path)
    parser.add_argument("files", nargs="+")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder, tempfile.TemporaryFile("w+") as log:
        try:
            status = play(options, folder, log)
        except Exception:
            log.seek(0)
            print("the nodes' log:", log.read()[-4000:], sep="\n")
            raise
        finally:
            PROCESSES.kill_all()
    sys.exit(status)


if __name__ == "__main__":
    main()
