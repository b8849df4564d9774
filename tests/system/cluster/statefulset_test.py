"""The life of a Kubernetes StatefulSet with real nodes: pods start one by one, are replaced at the
pace of readiness and get new addresses, with and without volumes, while clients use them. No ready
node may miss an instance that lives, no subscriber may hear that one is gone, nothing that the
nodes agreed on gets lost, and a node that is ready stays so.

usage: statefulset_test.py --nacre PATH [--from PATH] [--full] [--sdks] [--seed N]
                           [--scenarios NAME,...] [--steps NAME,...]

Ends with exit status 1 if anything was seen wrong, 77 if this machine gives it no network."""

import argparse
import asyncio
import os
import sys
import time
from pathlib import Path

SYSTEM_TESTS = Path(__file__).resolve().parent.parent

from tests.harness.checks import Unavailable
from tests.harness.network import Network
from tests.system.cluster import sdks
from tests.system.cluster.agreed_writes import AgreedWrites
from tests.system.cluster.clients import Beating, Connected
from tests.system.cluster.complaints import Complaints
from tests.system.cluster.continuity import Continuity
from tests.system.cluster.controller import Controller, NeverReady
from tests.system.cluster.fair_clock import FairClock
from tests.system.cluster.names import Names
from tests.system.cluster.scene import Interrupted, Scene, show_logs
from tests.system.cluster.sdk_like import Subscriber, Unhurried

SKIPPED = 77
CLIENTS = {Beating: 40, Connected: 20, Unhurried: 10}
SUBSCRIBERS = 5
# All clients are back after so long when all nodes were away; the Python SDK looks every 30 s.
BACK_S = 60.0
CALM_S = 8.0  # after the last change, so that writes have to work
REGISTERED_S = 35.0  # until all clients that lost a node have registered again
LATE_NAME_S = 4.0
# The previous release may do this; what the nodes agreed on has to stay in any case.
OF_OLD_NODES = frozenset({"missing", "unhealthy", "told to be gone", "list refused",
                          "write refused", "no longer ready"})


class Cluster(Scene):
    """One StatefulSet and all its clients."""

    def __init__(self, network, names, options, scenario, kits):
        super().__init__(f"{options.seed} {scenario}")
        self.network, self.names, self.options = network, names, options
        self.clock = FairClock(lambda: [x.process.pid for x in self.nodes if not x.stopping])
        self.complaints = Complaints(self.say, self.clock)
        self.watch = Continuity(self)
        self.writes = AgreedWrites(self)
        self.controller = Controller(self, keeps_volumes=scenario != "without_volumes")
        self.sdks = sdks.Sdks(self, kits, options.logs) if kits else None
        self.all_pods = []
        self.names_all_members = scenario == "upgrade"

    @property
    def nodes(self):
        return [x for x in self.controller.pods if x.host]

    def look_after(self, pod):
        self.all_pods.append(pod)
        self.tasks += [asyncio.create_task(x) for x in (pod.keep(), self.watch.watch(pod))]

    def begin(self, step):
        self.complaints.step = step
        self.say(f"step: {step}")

    async def add_clients(self):
        for kind, count in CLIENTS.items():
            self.add(kind, count)
        await asyncio.sleep(self.spread_s + 1)
        self.add(Subscriber, SUBSCRIBERS)
        self.tasks.append(asyncio.create_task(self.writes.run()))
        if self.sdks:
            await self.sdks.start()
            self.tasks.append(asyncio.create_task(self.sdks.watch()))

    async def calm(self, seconds=CALM_S):
        """Nothing happens for a while, in which everything has to be as it should."""
        changed = self.controller.changed
        while self.clock.between(changed, time.monotonic()) < seconds:
            self.go_on_only_if_wanted()
            await asyncio.sleep(0.1)


# --- steps ---


async def restart(cluster):
    """Each pod is replaced as soon as the one before is ready."""
    await cluster.controller.replace()
    await cluster.calm()


async def grow(cluster):
    """From three pods to five. The list of members changes only with the pod."""
    await cluster.controller.apply(cluster.controller.template[0], 5)
    await cluster.calm()  # clients settle on all pods


async def shrink(cluster):
    """Back to three. The first pods that stop are still on the lists of the others."""
    await cluster.controller.apply(cluster.controller.template[0], 3)
    await cluster.calm()


async def late_names(cluster):
    """A pod's name leads to it only some seconds after it began."""
    cluster.controller.name_after_s = LATE_NAME_S
    await cluster.controller.replace()
    cluster.controller.name_after_s = 0


async def shutdown(cluster):
    """All pods stop and start again one by one: what the nodes agreed on is still there."""
    await cluster.controller.shut_down()
    cluster.watch.dark_until = time.monotonic()
    await cluster.controller.start_again()
    await cluster.watch.until_complete(BACK_S)


STEPS = {x.__name__: x for x in (restart, grow, shrink, late_names, shutdown)}


async def life(cluster):
    """Start and all steps."""
    await start(cluster, cluster.options.nacre)
    for name in cluster.options.steps:
        if name == "shutdown" and not cluster.controller.keeps_volumes:
            continue
        cluster.begin(name)
        await STEPS[name](cluster)
    if cluster.options.full:
        cluster.begin("end")
        await cluster.calm(REGISTERED_S)


async def start(cluster, program):
    starting = asyncio.create_task(cluster.controller.apply(program, 3))
    while not any(x.is_up() for x in cluster.nodes) and not starting.done():
        await asyncio.sleep(0.02)
    if not starting.done():
        await cluster.add_clients()
    await starting
    await cluster.calm()


async def upgrade(cluster):
    """From the previous release to this one, pod by pod, and back."""
    old, new = cluster.options.previous, cluster.options.nacre
    cluster.complaints.tolerated = OF_OLD_NODES
    await start(cluster, old)
    cluster.begin("upgrade")
    await cluster.controller.apply(new, 3)
    await cluster.watch.until_complete(BACK_S)
    cluster.complaints.tolerated = frozenset()
    cluster.begin("restart after the upgrade")
    await cluster.controller.replace()
    await cluster.calm()
    cluster.begin("downgrade")
    cluster.complaints.tolerated = OF_OLD_NODES
    await cluster.controller.apply(old, 3)
    await cluster.calm()


SCENARIOS = {"without_volumes": life, "with_volumes": life, "upgrade": upgrade}
SHORT = ("restart", "grow", "shrink")


# --- all together ---


async def play(cluster, scenario):
    cluster.end_on_signals()
    cluster.tasks.append(asyncio.create_task(cluster.clock.run(lambda: cluster.stopping)))
    try:
        await SCENARIOS[scenario](cluster)
    except NeverReady:
        pass  # it was told, and Kubernetes would do nothing more
    await asyncio.gather(*cluster.watch.questions)
    cluster.stop()
    for outcome in await asyncio.gather(*cluster.tasks, return_exceptions=True):
        if isinstance(outcome, BaseException):
            cluster.complaints.add("the test itself", text=repr(outcome))
    for pod in cluster.nodes:
        if not pod.stopping:
            await cluster.controller.stop(pod)
    for pod in cluster.all_pods:
        if bad := pod.bad_log_lines():
            cluster.complaints.add("bad log", text=f"{pod.name}: {len(bad)} lines, as {bad[:3]}")


def run(scenario, network, names, options, kits):
    """@returns how many complaints there are"""
    cluster = Cluster(network, names, options, scenario, kits)
    cluster.say(f"scenario: {scenario}")
    try:
        asyncio.run(play(cluster, scenario))
        if cluster.complaints.count:
            show_logs(cluster.all_pods)
    except (asyncio.CancelledError, Interrupted):
        cluster.complaints.count += 1
        print("interrupted")
        raise SystemExit(1) from None
    finally:
        if cluster.sdks:
            cluster.sdks.end()
        for pod in cluster.all_pods:
            pod.kill()
            pod.remove()
    show_sums(cluster)
    return cluster.complaints.count


def show_sums(cluster):
    for text in cluster.complaints.sums():
        print(text)
    print(", ".join(f"{n} {x}" for x, n in cluster.count.items()))
    heard = f", SDKs heard {cluster.sdks.heard}" if cluster.sdks else ""
    print(
        f"{cluster.watch.reads} lists were read{heard}; {cluster.writes.written} writes, at most"
        f" {cluster.writes.longest_s:.1f} s without one; processes waited"
        f" {cluster.clock.lost_s:.1f} s for a processor",
        flush=True,
    )


def parse_arguments():
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--nacre", required=True, help="the node's program")
    parser.add_argument(
        "--from", dest="previous", default=os.environ.get("NACRE_PREVIOUS"), metavar="PATH",
        help="the program of the previous release, for the upgrade (default: $NACRE_PREVIOUS)",
    )
    parser.add_argument("--full", action="store_true", help="everything, with real SDKs")
    parser.add_argument("--sdks", action="store_true", help="with real SDKs")
    parser.add_argument(
        "--build", type=Path, default=SYSTEM_TESTS.parents[1] / "build/interop",
        help="where SDKs are installed and logs written (default: build/interop)",
    )
    parser.add_argument("--seed", type=int, default=int.from_bytes(os.urandom(4), "big"))
    parser.add_argument("--scenarios", help=f"some of {','.join(SCENARIOS)}")
    parser.add_argument("--steps", help=f"some of {','.join(STEPS)}, in this order")
    options = parser.parse_args()
    options.scenarios = (
        options.scenarios.split(",") if options.scenarios
        else list(SCENARIOS) if options.full else ["without_volumes"]
    )
    options.steps = (
        options.steps.split(",") if options.steps else list(STEPS) if options.full else SHORT
    )
    for name in {*options.scenarios, *options.steps} - {*SCENARIOS, *STEPS}:
        parser.error(f"there is no {name}")
    options.build = options.build.resolve()
    options.logs = options.build / "logs"
    if "upgrade" in options.scenarios and not options.previous:
        print("skipped: upgrade, there is no program to upgrade from (--from)")
        options.scenarios.remove("upgrade")
    return options


def main():
    options = parse_arguments()
    print(f"seed {options.seed}", flush=True)
    kits = sdks.install(options.build) if options.full or options.sdks else []
    try:
        network = Network(0)
        names = Names()
    except Unavailable as error:
        print(f"skipped: {error}")
        return SKIPPED
    complaints = sum(run(x, network, names, options, kits) for x in options.scenarios)
    print(f"seed {options.seed}, {complaints} complaints")
    return 1 if complaints else 0


if __name__ == "__main__":
    sys.exit(main())
