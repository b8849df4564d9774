"""Runs a deployment script or a hook for Kubernetes in a shell."""

import subprocess

from tests.harness.checks import TIMEOUT_S, check, check_equal, eventually
from tests.harness.nodes import command_environment
from tests.harness.processes import PROCESSES
from tests.harness.program import require
from tests.system.inspector.site import SECOND, register
from tests.system.overrides.guide import held
from tests.system.overrides.shop import ADDRESS

# After the restart of a node, `offline --wait` also waits for its clients.
STEP_S = 3 * TIMEOUT_S


def replaced(text, old, new):
    check(old in text, f"no {old} in:\n{text}")
    return text.replace(old, new)


class Job:
    """Its command `nacre` is `binary`, and talks to `node`."""

    def __init__(self, node, binary, shell, text, *arguments, folder):
        require("bash", "jq")
        self.folder = folder
        (folder / "nacre").symlink_to(binary)
        # These tests have no load balancer with a cache to wait for.
        (folder / "script").write_text(replaced(text, "--grace 40", "--grace 1"))
        environment = command_environment(folder, PATH=f"{folder}:/usr/bin:/bin", POD_IP=SECOND)
        for words in (["add", "test", node.address], ["use", "test"]):
            subprocess.run([binary, "context", *words], env=environment, capture_output=True, check=True,
                           stdin=subprocess.DEVNULL, timeout=TIMEOUT_S)
        with open(folder / "output", "w") as output:
            self.process = PROCESSES.start([shell, "script", *arguments], cwd=folder, env=environment,
                                           stdin=subprocess.DEVNULL, stdout=output, stderr=output)

    def output(self):
        return (self.folder / "output").read_text()

    def is_at(self, command):
        check(self.process.poll() is None, f"the script ended with {self.process.returncode}:\n{self.output()}")
        return (self.folder / command).exists()

    def carry_out(self, command, work):
        eventually(lambda: self.is_at(command), STEP_S, f"the script runs its command {command}")
        work()
        (self.folder / command).unlink()

    def ends(self):
        check_equal(PROCESSES.wait(self.process, STEP_S), 0, f"exit status after:\n{self.output()}")


def begin_deployment(site, script, binary=None):
    arguments = "public", ADDRESS, held("stop"), held("start")
    return Job(site.nodes[0], binary or site.run.nacre, "bash", script, *arguments, folder=site.run.new_folder("job"))


def finish_deployment(site, job):
    def stop_it():
        check(SECOND not in site.consumers_get(), "the script stops an instance that gets calls")
        site.stop(SECOND)

    job.carry_out("stop", stop_it)
    job.carry_out("start", lambda: register(site.nodes[0], SECOND))
    job.ends()


def deploy(site, script, binary=None):
    finish_deployment(site, begin_deployment(site, script, binary))


def run_hook(site, hook, lasts_s, binary=None):
    """`lasts_s` replaces the hook's minutes, which the test would have to wait for."""
    node = site.nodes[0]
    text = replaced(replaced(hook, "nacre:8848", node.address), "--for 3m", f"--for {lasts_s}s")
    Job(node, binary or site.run.nacre, "sh", text, folder=site.run.new_folder("job")).ends()
