"""The life of a Kubernetes StatefulSet with real nodes: pods start one by one, are replaced at the
pace of readiness and get new addresses, with and without volumes, while clients use them. No ready
node may miss an instance that lives, no subscriber may hear that one is gone, nothing that the
nodes agreed on gets lost, and a node that is ready stays so."""

import asyncio
import json
import time

from tests.clients.sdks import kits
from tests.harness.fair_clock import FairClock
from tests.harness.network import Network
from tests.harness.not_judged import not_judged
from tests.harness.program import main
from tests.harness.releases import add_previous, install_previous
from tests.system.cluster import sdks
from tests.system.cluster.agreed_writes import LARGE_BYTES, AgreedWrites
from tests.system.cluster.clients import Beating, Connected
from tests.system.cluster.complaints import Complaints
from tests.system.cluster.continuity import Continuity
from tests.system.cluster.controller import Controller, NeverReady
from tests.system.cluster.names import Names
from tests.system.cluster.scene import Scene, add_seed, conclude, play_to_end, some_of
from tests.system.cluster.sdk_like import Subscriber, Unhurried
from tests.system.cluster.upgraded_rollouts import UpgradedRollouts

CLIENTS = {Beating: 40, Connected: 20, Unhurried: 10}
SUBSCRIBERS = 5
# All clients are back after so long when all nodes were away; the Python SDK looks every 30 s.
BACK_S = 60.0
CALM_S = 8.0  # after the last change, so that writes have to work
REGISTERED_S = 35.0  # until all clients that lost a node have registered again
LATE_NAME_S = 4.0
# So many large configurations make the nodes replace their logs by snapshots.
LONG_LOG_CONFIGS = 120
FETCHED = "store-configs-complete"  # a node logs this when it has the contents of a snapshot


class Cluster(Scene):
    """One StatefulSet and all its clients."""

    def __init__(self, run, network, names, scenario):
        super().__init__(f"{run.options.seed} {scenario}")
        self.run, self.network, self.names, self.options = run, network, names, run.options
        self.clock = FairClock(lambda: self.nodes)
        self.complaints = Complaints(self.say, self.clock)
        self.watch = Continuity(self)
        self.writes = AgreedWrites(self)
        self.controller = Controller(self, keeps_volumes=scenario != "without_volumes")
        self.sdks = sdks.Sdks(self, run.options.kits) if run.options.kits else None
        self.all_pods = []

    @property
    def nodes(self):
        return [x for x in self.controller.pods if x.host]

    def look_after(self, pod):
        self.all_pods.append(pod)
        self.tasks += [asyncio.create_task(x) for x in (pod.keep(), self.watch.watch(pod))]

    async def end_step(self):
        """The step lasts until clients had the time to repair what a busy machine has caused."""
        began = time.monotonic()
        while self.complaints.postponed and self.clock.since(began) < REGISTERED_S:
            await asyncio.sleep(0.1)
        self.complaints.end_step()

    async def begin(self, step):
        await self.end_step()
        self.complaints.step = step
        self.say(f"step: {step}")

    async def add_clients(self):
        for kind, count in CLIENTS.items():
            self.add(kind, count)
        await self.clock.sleep(self.spread_s + 1)
        self.add(Subscriber, SUBSCRIBERS)
        self.tasks.append(asyncio.create_task(self.writes.run()))
        if self.sdks:
            await self.sdks.start()
            self.tasks.append(asyncio.create_task(self.sdks.watch()))

    async def calm(self, seconds=CALM_S):
        """Nothing happens for a while, in which everything has to be as it should."""
        changed = self.controller.changed
        while self.clock.since(changed) < seconds:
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
    """Back to three, with the steps of the guide. The first pods that stop are still on the lists of
    the others."""
    program, members, _ = cluster.controller.template
    for replicas in (members, 3):
        await cluster.controller.apply(program, replicas, NACRE_CLUSTER_SHRINK_ON_STOP="true")
    await cluster.controller.apply(program, 3)
    await cluster.calm()


async def late_names(cluster):
    """A pod's name leads to it only some seconds after it began."""
    cluster.controller.name_after_s = LATE_NAME_S
    for pod in reversed(cluster.controller.pods):
        await cluster.controller.replace(lambda x, wanted=pod: x is wanted)
        await check_links(cluster, pod)
    cluster.controller.name_after_s = 0


async def check_links(cluster, pod):
    """The next pod stops now, so this one must not depend on it to reach another."""
    members = json.loads(await pod.get("/nacre/admin/cluster"))["members"]
    if unlinked := [x["address"] for x in members if "peer" in x and not x["peer"]["connected"]]:
        cluster.complaints.add("ready without a link", pod.name, pod.name, str(unlinked))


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
    for name in cluster.options.steps or (STEPS if cluster.options.full else SHORT):
        if name == "shutdown" and not cluster.controller.keeps_volumes:
            continue
        await cluster.begin(name)
        await STEPS[name](cluster)
    if cluster.options.full:
        await cluster.begin("end")
        await cluster.calm(REGISTERED_S)


async def start(cluster, program):
    starting = asyncio.create_task(cluster.controller.apply(program, 3))
    while not any(x.is_up() for x in cluster.nodes) and not starting.done():
        await asyncio.sleep(0.02)
    if not starting.done():
        await cluster.add_clients()
    await starting
    await cluster.calm()


async def change_program(cluster, ordinal, program, falls_behind=False):
    """Replaces one pod. If it falls behind, it needs a snapshot, and has to fetch contents from the others."""
    controller, pod = cluster.controller, cluster.controller.pods[ordinal]
    controller.template = program, 3, {}
    await controller.stop(pod)
    earlier_lines = len(pod.log_lines())
    if falls_behind:
        await cluster.writes.add_configs(LONG_LOG_CONFIGS)
    controller.start(pod)
    await controller.until_ready(pod)
    if falls_behind:
        await cluster.writes.check_all()
        if not any(FETCHED in x for x in pod.log_lines()[earlier_lines:]):
            cluster.complaints.add("the test itself", text=f"{pod.name} has not logged {FETCHED}")


async def upgrade(cluster):
    """From the previous release to this one and back, first with two pods and then with all."""
    old, new = cluster.options.previous, cluster.options.nacre
    cluster.writes.config_bytes = LARGE_BYTES
    rollouts = UpgradedRollouts(cluster)
    await start(cluster, old)
    await rollouts.start()
    await cluster.writes.add_configs(LONG_LOG_CONFIGS)
    await cluster.begin("a new node catches up with old nodes")
    await change_program(cluster, 2, new, falls_behind=True)
    await rollouts.check_running()
    await cluster.begin("an old node catches up with new nodes")
    await change_program(cluster, 1, new)
    await change_program(cluster, 0, old, falls_behind=True)
    await rollouts.check_running()
    await cluster.calm()
    await cluster.begin("back to the previous release")
    await change_program(cluster, 2, old)
    await change_program(cluster, 1, old)
    await cluster.calm()
    await cluster.writes.check_all()
    await cluster.begin("upgrade")
    await change_program(cluster, 2, new)
    await change_program(cluster, 1, new)
    await change_program(cluster, 0, new, falls_behind=True)
    await cluster.calm()
    await cluster.begin("a new node catches up with new nodes")
    await change_program(cluster, 1, new, falls_behind=True)
    await cluster.begin("restart after the upgrade")
    await restart(cluster)
    await rollouts.check_running()
    await cluster.begin("back after the upgrade")
    await change_program(cluster, 2, old)
    await change_program(cluster, 1, old)
    await change_program(cluster, 0, old)
    await cluster.calm()
    await cluster.writes.check_all()
    await rollouts.check_running()
    await cluster.begin("the rollout ends at a new node")
    await change_program(cluster, 2, new)
    await cluster.calm()
    await rollouts.finish()


SCENARIOS = {"without_volumes": life, "with_volumes": life, "upgrade": upgrade}
SHORT = ("restart", "grow", "shrink")


# --- all together ---


async def play(cluster, scenario):
    cluster.tasks.append(asyncio.create_task(cluster.clock.run(lambda: cluster.stopping)))
    try:
        await SCENARIOS[scenario](cluster)
        await cluster.begin("all acknowledged writes are read")
        await cluster.writes.check_all()
        await cluster.end_step()
    except NeverReady:
        cluster.complaints.end_step()  # Kubernetes would do nothing more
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


def run_scenario(run, network, names, scenario):
    """@returns how many complaints there are"""
    earlier_logs = len(run.logs)
    cluster = Cluster(run, network, names, scenario)
    cluster.say(f"scenario: {scenario}")
    play_to_end(play(cluster, scenario))
    if cluster.sdks:
        cluster.sdks.end()
    show_sums(cluster)
    if not cluster.complaints.count:
        run.close_logs(run.logs[earlier_logs:])
    return cluster.complaints.count


def show_sums(cluster):
    for text in cluster.complaints.sums():
        print(text)
    for what, count in cluster.complaints.excused.items():
        not_judged(f"{count} times {what}, on a busy machine")
    print(", ".join(f"{n} {x}" for x, n in cluster.count.items()))
    heard = f", SDKs heard {cluster.sdks.heard}" if cluster.sdks else ""
    print(
        f"{cluster.watch.reads} lists were read{heard}; {cluster.writes.written} writes, at most"
        f" {cluster.writes.longest_s:.1f} s without one; processes waited"
        f" {cluster.clock.lost_s:.1f} s for a processor",
        flush=True,
    )


def add_options(parser):
    add_previous(parser)
    parser.add_argument("--full", action="store_true", help="all steps, with and without volumes, with real SDKs")
    parser.add_argument("--sdks", action="store_true", help="with real SDKs")
    parser.add_argument("--scenarios", type=some_of(SCENARIOS), metavar="NAME,...",
                        help=f"some of {','.join(SCENARIOS)}")
    parser.add_argument("--steps", type=some_of(STEPS), metavar="NAME,...",
                        help=f"some of {','.join(STEPS)}, in this order")
    add_seed(parser)


def install(options):
    options.kits = kits.install_usable(sdks.KITS, options) if options.full or options.sdks else []
    options.scenarios = options.scenarios or ["without_volumes", *(["with_volumes"] if options.full else [])]
    if "upgrade" in options.scenarios:
        install_previous(options)


def test(run):
    print(f"seed {run.options.seed}")
    network = Network(0)
    names = Names(run.new_folder("names"))
    conclude(run, sum(run_scenario(run, network, names, x) for x in run.options.scenarios))


if __name__ == "__main__":
    main(test, __doc__, add_options, install, own_network=False)
