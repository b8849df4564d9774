"""A recorded scenario, and the ways to play its steps."""

import json
import time

from tests.harness.checks import wait_for
from tests.system.recorded import answers, replay, replay_config, replay_grpc

# Shorter waits gave the recorded server time to catch up. Longer ones let a timeout of an instance pass.
CATCH_UP_WAIT_S = 2
# Less than an instance lives without heartbeats, so that no answer becomes right because it expires.
READ_TIMEOUT_S = 10
REPLICATION_S = 1
WRITE_PAUSE_S = 0.5
# Scenarios that set a short timeout of heartbeats leave about this much time for each step.
LATE_S = 0.5
ATTEMPTS = 5


def awaits_timeout(step):
    return step["request"].get("wait", 0) > CATCH_UP_WAIT_S


def unfit_for_restarts(step):
    """Why the step can't hold if the node restarts before it, None if it can."""
    if awaits_timeout(step):
        return "the time since the last beat begins anew with the node"
    if step["request"]["path"].endswith("/service/subscribers"):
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
    return says and step["response"]["status"] == 200 and request["params"].get("ephemeral") != "false"


def await_earlier_writes(node, nodes):
    """Returns when `node` knows what any of `nodes` has acknowledged, with Distro or with Raft."""

    def has_sent_all(x):
        members = x.get("/nacre/admin/cluster")["members"]
        return not any(member["peer"]["pendingTasks"] for member in members if "peer" in member)

    for x in nodes:
        wait_for(lambda: has_sent_all(x), f"{x.address} has sent its changes")
    wait_for(lambda: node.request("GET", "/nacos/v1/console/namespaces", consistency="linearizable")[0] == 200,
             f"{node.address} has all committed changes")


class Scenario:
    """Steps count from 1. It ends before the first step for which `unfit` has a reason."""

    def __init__(self, path, unfit=lambda step: None):
        self.path = path
        text = path.read_text()
        recording = json.loads(text)
        self.steps = recording["steps"] + replay_grpc.steps_of(recording.get("sessions", ()))
        self.has_short_timeout = "preserved.heart.beat.timeout" in text
        self.cut = None
        self.complaints = []
        self.due = 0.0  # when the next request should be sent
        self.was_late = False
        for number, step in enumerate(self.steps, 1):
            if reason := unfit(step):
                self.cut = f"from step {number} on: {reason}"
                self.steps = self.steps[: number - 1]
                break

    def differences(self, step, node):
        answer = replay.call(f"http://{node.address}", step["request"])
        answers.keep(step["request"], *answer)
        return replay.check(step, *answer)

    def play(self, number, node, timeout_s=0.0, also=""):
        """A GET is repeated for `timeout_s` until its answer is right."""
        step = self.steps[number - 1]
        request = step["request"]
        began = time.monotonic()
        found = self.differences(step, node)
        self.was_late |= not self.complaints and time.monotonic() > self.due + LATE_S
        self.due = began
        while found and request["method"] == "GET" and time.monotonic() < began + timeout_s:
            time.sleep(0.02)
            found = self.differences(step, node)
        where = f"  step {number}{also} {request['method']} {request['path']}"
        self.complaints += [f"{where}: {x}" for x in found]

    def wait(self, number, least_s=0.0):
        seconds = max(least_s, self.steps[number - 1]["request"].get("wait", 0))
        self.due += seconds
        time.sleep(seconds)

    def wait_and_play(self, number, node):
        """A node shows its own writes immediately, so only steps that were recorded with a wait get time."""
        step = self.steps[number - 1]
        self.wait(number)
        self.play(number, node, READ_TIMEOUT_S if step["request"].get("wait") and not awaits_timeout(step) else 0)

    def in_time(self, play):
        """A step that comes late finds an instance with a short timeout in another state than the recorded
        one. That says nothing about the node, so only then the steps are played again."""
        earlier = self.complaints
        for _ in range(ATTEMPTS):
            self.complaints, self.due, self.was_late = [], time.monotonic(), False
            play(self)
            if not (self.complaints and self.has_short_timeout and self.was_late):
                break
            print(f"a step of {self.path} came late")
        self.complaints = earlier + self.complaints

    def play_all(self, node):
        for number in range(1, len(self.steps) + 1):
            self.wait_and_play(number, node)

    def play_after_restart(self, number, node):
        for earlier in range(1, number):
            if is_of_ephemeral_instance(self.steps[earlier - 1]):
                self.play(earlier, node, also=f" again, before step {number},")
        self.wait_and_play(number, node)

    def play_round(self, nodes):
        for number, step in enumerate(self.steps, 1):
            node = nodes[number % len(nodes)]
            writes = number > 1 and step["request"]["method"] != "GET"
            self.wait(number, WRITE_PAUSE_S if writes else 0.0)
            if writes:
                await_earlier_writes(node, nodes)
            self.play(number, node, REPLICATION_S if awaits_timeout(step) else READ_TIMEOUT_S)


class ConfigScenario(Scenario):
    def __init__(self, *arguments):
        super().__init__(*arguments)
        self.values = {}

    def differences(self, step, node):
        if "message" in step["request"]:
            return replay_grpc.play(node, step, self.values)
        return replay_config.play(node.address, step, self.values)
