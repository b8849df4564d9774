"""Commands that run in the background, and what the tests ask a node about rollouts."""

import re
import subprocess
import tempfile

from tests.harness.checks import TIMEOUT_S, check, check_equal, wait_for
from tests.harness.nodes import command_environment
from tests.harness.processes import PROCESSES

ROLLOUTS = "/nacre/admin/rollouts"
NAMESPACE, GROUP = "prod", "DEFAULT_GROUP"
PUBLISHED, REFUSED, STOPPED = 0, 1, 10


def key(data_id, namespace=NAMESPACE):
    return {"namespaceId": namespace, "groupName": GROUP, "dataId": data_id}


def add_namespaces(node, *names):
    for name in names:
        wait_for(lambda: node.request("POST", "/nacos/v1/console/namespaces", customNamespaceId=name,
                                      namespaceName=name) == (200, "true"), f"the namespace {name} is created")


def open_rollout(node, data_id):
    """@returns it, or None"""
    return next(iter(node.get(ROLLOUTS, **key(data_id))["rollouts"]), None)


def await_addresses(node, data_id, count=1):
    """@returns those of the open rollout, once it has that many"""

    def addresses():
        found = (open_rollout(node, data_id) or {}).get("addresses", [])
        return len(found) >= count and found

    return wait_for(addresses, f"the rollout has {count} addresses")


def history(node, data_id):
    """The newest change first."""
    return node.get("/nacos/v3/admin/cs/history/list", **key(data_id), pageNo=1, pageSize=100)["data"]["pageItems"]


def await_end(node, data_id, command, end):
    """No rollout is open, and the history says how that of this command has ended."""
    number = int(re.match(r"rollout (\d+) of", command.output)[1])

    def ends():
        return [x["rolloutEnd"] for x in history(node, data_id) if "rolloutEnd" in x and x["rolloutId"] == number]

    check_equal(wait_for(ends, "the history has the end of the rollout"), [end], "the end of the rollout")
    check_equal(open_rollout(node, data_id), None, "the open rollout")


def named_addresses(output):
    """Those that the command asks people to look at after a stop."""
    line = re.search(r"Restart these if they don't recover: (.*)", output)
    check(line, f"no addresses are named: {output}")
    return re.findall(r"\d+(?:\.\d+){3}", line[1])


class Command:
    """`nacre WORDS` in the folder of the node. `text` is its standard input."""

    def __init__(self, node, *words, text="", namespace=NAMESPACE):
        self.words = words
        self.files = [tempfile.NamedTemporaryFile("a+", dir=node.folder, errors="replace") for _ in range(3)]
        print(text, end="", file=self.files[0], flush=True)
        self.files[0].seek(0)
        environment = command_environment(node.folder)
        self.process = PROCESSES.start([node.binary, *words, "-n", namespace, "--server", str(node.port)],
                                       cwd=node.folder, env=environment, stdin=self.files[0], stdout=self.files[1],
                                       stderr=self.files[2])

    def read(self, number):
        with open(self.files[number].name, errors="replace") as file:
            return file.read()

    @property
    def output(self):
        return self.read(1)

    @property
    def errors(self):
        return self.read(2)

    def ends_with(self, status, within_s=TIMEOUT_S):
        """@returns itself"""
        try:
            seen = self.process.wait(within_s)
        except subprocess.TimeoutExpired:
            seen = f"none within {within_s} s"
        PROCESSES.end(self.process)
        check_equal(seen, status, f"exit status of {self.words}:\n{self.output[-2000:]}{self.errors[-2000:]}")
        return self
