"""A deployment under calls: a script replaces three providers with `nacre offline --wait`, while consumers with real
SDKs call them all the time. No call may reach a stopped provider or find none."""

import concurrent.futures
import random
import time

from tests.clients.sdks import kits
from tests.clients.sdks.applications import SERVICE, Consumer, Provider
from tests.harness.cases import add_names
from tests.harness.checks import TIMEOUT_S, Failed, Unavailable, check, check_equal, eventually, wait_for
from tests.harness.commands import UNHEALTHY, Command
from tests.harness.network import become_a_host
from tests.harness.nodes import start_all
from tests.harness.processes import PROCESSES
from tests.harness.program import main
from tests.harness.report import Report

# Python subscribes again every 30 s. It starts last, so that most of this time is left when its node stops.
KITS = (kits.Java14, kits.Java25, kits.Go, kits.Python32)
NAME = SERVICE["service"]
# Longer than the default timeout of `offline --wait`, so that the command reports its reason.
OFFLINE_ENDS_WITHIN_S = 120 + TIMEOUT_S
REFUSED = 1
LONGEST_RETRY_PAUSE_S = 2
# Each consumer makes this many calls while a provider is stopped, and to each version of each provider.
REASON = ("--reason", "deployment")
MANY_CALLS = 30


class Scene:
    """A new cluster with providers and consumers."""

    def __init__(self, run):
        self.nodes = run.cluster()
        start_all(self.nodes)
        self.providers = [Provider(run, kit, self.nodes) for kit in run.options.kits[:3]]
        for x in self.providers:
            x.start()
        self.consumers = [Consumer(run, kit, self.nodes) for kit in run.options.kits]
        for x in self.consumers:
            wait_for(lambda: len(x.addresses()) == len(self.providers), f"{x.kit.name} has all providers")
            x.thread.start()
        self.refusals = []

    def await_calls(self, count):
        goals = [(x, x.calls + count) for x in self.consumers]
        wait_for(lambda: all(x.calls >= goal for x, goal in goals), f"each consumer makes {count} calls")

    def await_current_versions(self):
        for x in self.consumers:
            wait_for(lambda: all(x.reached[y.identity] >= MANY_CALLS for y in self.providers),
                     f"{x.kit.name} calls the current version of each provider")

    def node_of_python(self):
        subscribers = self.nodes[0].get(f"/nacre/admin/services/{NAME}/trace", joined="true")["subscribers"]
        [address] = [x["node"] for x in subscribers if "Python" in x["agent"]]
        return next(x for x in self.nodes if x.address == address)

    def node_for(self, provider):
        """The commands for different providers go to different nodes."""
        running = [x for x in self.nodes if x.runs()]
        return running[self.providers.index(provider) % len(running)]

    def try_offline(self, provider):
        command = Command(self.node_for(provider), "offline", NAME, provider.address, "--wait", *REASON)
        return PROCESSES.wait(command.process, OFFLINE_ENDS_WITHIN_S), command

    def offline(self, provider):
        status, command = self.try_offline(provider)
        check_equal(status, 0, f"exit status of {command}")

    def offline_with_retries(self, provider):
        """Repeats only a command that has left no override. Any other failure fails the test."""

        def attempt():
            status, command = self.try_offline(provider)
            if status != 0:
                overrides = Command(self.node_for(provider), "overrides", NAME).ends()
                check(status in (REFUSED, UNHEALTHY) and not overrides.lines_with(provider.address),
                      f"status {status} of {command}{overrides}")
                self.refusals.append(status)
                time.sleep(random.uniform(0, LONGEST_RETRY_PAUSE_S))  # commands that race may all back out
            return status == 0

        eventually(attempt, OFFLINE_ENDS_WITHIN_S, f"{provider.address} is taken offline")

    def replace(self, provider, take_offline):
        """The main steps of docs/applications/deployments.md. These consumers have no cache to wait for."""
        take_offline(provider)
        self.await_calls(1)  # a call in progress may have chosen its provider before the command
        provider.stop()
        self.await_calls(MANY_CALLS)
        provider.start()
        Command(self.node_for(provider), "overrides", NAME, "--clear", provider.address, *REASON).ends()

    def replace_in_turn(self, take_offline):
        for x in self.providers:
            self.replace(x, take_offline)

    def summary(self):
        calls = ", ".join(f"{x.kit.name} {x.failures.total()}/{x.calls}" for x in self.consumers)
        return f"failed/all calls: {calls}" + (f"; retries after {self.refusals}" if self.refusals else "")

    def end(self):
        for x in (*self.consumers, *self.providers):
            x.stop()


def on_a_quiet_cluster(scene):
    scene.replace_in_turn(scene.offline)


def after_a_restart(scene):
    node = scene.node_of_python()
    node.stop()
    node.start(same_data=True)
    scene.replace_in_turn(scene.offline)


def with_a_stopped_node(scene):
    scene.node_of_python().stop()
    scene.replace_in_turn(scene.offline)


def in_parallel(scene):
    with concurrent.futures.ThreadPoolExecutor(len(scene.providers)) as pool:
        list(pool.map(lambda x: scene.replace(x, scene.offline_with_retries), scene.providers))


def without_offline(scene):
    """The control. The provider with Java 1 stays in the lists until its heartbeats are overdue."""
    scene.replace_in_turn(lambda _: None)


SCENARIOS = (on_a_quiet_cluster, after_a_restart, with_a_stopped_node, in_parallel, without_offline)


def play(run, scenario):
    scene = Scene(run)
    try:
        scene.await_current_versions()
        scenario(scene)
        scene.await_current_versions()
    except Failed as failure:
        raise Failed(f"{failure}\n{scene.summary()}") from None
    finally:
        scene.end()
    failures = {x.kit.name: dict(x.failures) for x in scene.consumers if x.failures}
    if scenario is without_offline:
        check(len(failures) == len(scene.consumers), f"each consumer must fail calls; {scene.summary()}")
    else:
        check(not failures, f"{failures}\n{scene.summary()}")
    run.close_logs(x.log for x in (*scene.nodes, *scene.providers, *scene.consumers))
    return scene.summary()


def install(options):
    options.kits = kits.install_usable(KITS, options)
    if not {kits.Java14, kits.Python32} <= {type(x) for x in options.kits}:
        raise Unavailable("the scenarios need the SDKs for Java and Python")


def test(run):
    become_a_host()
    report = Report()
    for scenario in SCENARIOS:
        if not run.options.names or any(x in scenario.__name__ for x in run.options.names):
            report.attempt(scenario.__name__, play, run, scenario)
            PROCESSES.kill_all()
    report.conclude()


if __name__ == "__main__":
    main(test, __doc__, add_names, install, own_network=False)
