"""A standalone node or all three nodes restart while a provider is out of service, and that provider returns first.
Consumers with real SDKs must fail no call. Yet an operator can take the last instance offline during the warm-up."""

import collections
import signal

from tests.clients.sdks import kits
from tests.clients.sdks.applications import SERVICE, Consumer, Provider
from tests.harness.cases import add_names
from tests.harness.checks import Unavailable, check, wait_for
from tests.harness.commands import Command
from tests.harness.network import become_a_host
from tests.harness.nodes import start_all
from tests.harness.processes import PROCESSES
from tests.harness.program import main
from tests.harness.report import Report

KITS = (kits.Go, kits.Java31, kits.Java14, kits.Python32)
NAME = SERVICE["service"]
# They take longer than a node delays a push.
MANY_CALLS = 100


class Scene:
    """New nodes with two providers, and a consumer with each SDK."""

    def __init__(self, run, count):
        self.nodes = run.cluster(count) if count > 1 else [run.node()]
        start_all(self.nodes)
        self.fast, self.slow = self.providers = [Provider(run, kit, self.nodes) for kit in run.options.kits[:2]]
        for x in self.providers:
            x.start()
        # By default, Go and Python would hide an empty list.
        self.consumers = [Consumer(run, x, self.nodes, x.variants.get("accepting-empty")) for x in run.options.kits]
        self.await_lists(*self.providers)

    def command(self, *words):
        Command(self.nodes[0], *words).ends()

    def await_lists(self, *providers):
        wanted = sorted(x.address for x in providers)
        for x in self.consumers:
            wait_for(lambda: x.addresses() == wanted, f"{x.kit.name} has the list {wanted}")

    def await_calls(self):
        goals = [(x, x.calls + MANY_CALLS) for x in self.consumers]
        wait_for(lambda: all(x.calls >= goal for x, goal in goals), f"each consumer makes {MANY_CALLS} calls")

    def await_return(self, provider):
        def has_it(node):
            return provider.address in node.attempt("instances", NAME, "--server", node.address)[1]

        wait_for(lambda: all(has_it(x) for x in self.nodes), f"the provider with {provider.kit.name} has returned")

    def await_subscribers(self):
        path = f"/nacre/admin/services/{NAME}/trace"
        wait_for(
            lambda: len({x["agent"] for x in self.nodes[0].get(path, joined="true")["subscribers"]}) == len(KITS),
            "all consumers have subscribed again",
        )

    def restart(self):
        """Only the fast provider returns. The slow one still serves calls, because only its SDK is frozen."""
        for x in self.nodes:
            x.await_remembered(NAME)
        self.slow.client.process.send_signal(signal.SIGSTOP)
        for x in self.nodes:
            x.kill() if len(self.nodes) > 1 else x.stop()
        start_all(self.nodes, same_data=True)
        self.await_return(self.fast)

    def check_warms_up(self):
        check(all("warmUp" in x.get("/nacre/admin/status") for x in self.nodes), "the warm-up has ended too early")


def fails_no_call(scene):
    scene.await_lists(scene.slow)
    for x in scene.consumers:
        x.thread.start()
    scene.restart()
    scene.await_subscribers()
    scene.await_calls()
    scene.slow.client.process.send_signal(signal.SIGCONT)
    scene.await_return(scene.slow)
    scene.await_calls()
    for x in scene.consumers:
        x.stop()
    summary = ", ".join(f"{x.kit.name} {x.failures.total()}/{x.calls}" for x in scene.consumers)
    for x in scene.consumers:
        excused = collections.Counter({"no provider": x.kit.empty_lists_after_restart})
        check(x.failures <= excused, f"{x.kit.name}: {dict(x.failures)}; failed/all calls: {summary}")
        check(list(x.reached) == [scene.slow.identity], f"{x.kit.name} has called {dict(x.reached)}")
    return f"failed/all calls: {summary}"


def offline_returns_first(scene):
    scene.command("offline", NAME, scene.fast.address)
    return fails_no_call(scene)


def weight_0_returns_first(scene):
    scene.command("weight", NAME, scene.fast.address, 0)
    return fails_no_call(scene)


def first_to_return_goes_offline(scene):
    scene.restart()
    scene.command("offline", NAME, scene.fast.address, "--yes")
    scene.await_lists()
    scene.check_warms_up()


def only_instance_goes_offline(scene):
    scene.slow.stop()
    scene.await_lists(scene.fast)
    first_to_return_goes_offline(scene)


SCENARIOS = (offline_returns_first, weight_0_returns_first, first_to_return_goes_offline, only_instance_goes_offline)


def play(run, scenario, count):
    scene = Scene(run, count)
    try:
        note = scenario(scene)
    finally:
        for x in scene.consumers:
            x.stop()
        PROCESSES.kill_all()
    run.close_logs(x.log for x in (*scene.nodes, *scene.providers, *scene.consumers))
    return note


def install(options):
    options.kits = kits.install_usable(KITS, options)
    if len(options.kits) < len(KITS):
        raise Unavailable("the scenarios need the SDKs for Java, Go and Python")


def test(run):
    become_a_host()
    report = Report()
    for scenario in SCENARIOS:
        for where, count in (("standalone", 1), ("cluster", 3)):
            name = f"{scenario.__name__}_{where}"
            if not run.options.names or any(x in name for x in run.options.names):
                report.attempt(name, play, run, scenario, count)
    report.conclude()


if __name__ == "__main__":
    main(test, __doc__, add_names, install, own_network=False)
