"""Three nodes with authentication, TLS, a followed site and DNS run under SDK clients, deployments, publishes and a
fault every minute. README.md has the verdicts."""

import collections
import concurrent.futures
import random
import time

from tests.clients.sdks import kits
from tests.harness.checks import check
from tests.harness.not_judged import not_judged
from tests.harness.program import main, require
from tests.harness.report import Report
from tests.system.sites.site import RECOVERY_S
from tests.system.soak.consumers import Consumer, Findings, Resolver
from tests.system.soak.faults import Faults, schedule
from tests.system.soak.growth import Resources, open_log_of_refusals
from tests.system.soak.services import FollowedService, OwnService
from tests.system.soak.verdicts import Verdicts
from tests.system.soak.world import World
from tests.system.soak.writers import Writer

# Long enough for the other nodes to declare a silent one down.
FAULT_S = (12, 25)
# In a shorter run, caches and histories still fill up when growth would be judged.
GROWTH_MINUTES = 45


class Soak:
    def __init__(self, run):
        self.options, self.world, self.report, self.findings = run.options, World(run), Report(), Findings()
        self.threads = concurrent.futures.ThreadPoolExecutor(max_workers=16)
        self.background = []

    def random(self, purpose):
        """Each purpose has its own numbers, so that the timing of one doesn't change the others."""
        return random.Random(f"{self.options.seed} {purpose}")

    def start(self):
        world, sdks = self.world, self.options.sdks
        world.start()
        self.own = [OwnService(world, x, f"10.{11 + i}", self.random(x.name)) for i, x in enumerate(sdks)]
        self.followed = FollowedService(world.west, "10.10")
        services = [*self.own, self.followed]
        for service in services * 2:
            service.start_instance()
        resolvers = [Resolver(x, services, self.findings) for x in world.nodes]
        world.clock.await_none(lambda: [f"{x.name} lacks {service.name}" for x in resolvers for service in services
                                        if x.listed(service) != service.living()], RECOVERY_S)
        writers = [Writer(world, x, self.random(f"writes of {x.name}")) for x in sdks]
        data_ids = [x for writer in writers for x in writer.configurations.listened]
        consumers = [Consumer(world, x, services, data_ids, self.findings) for x in sdks]
        self.resources = Resources(world.nodes, ["self", consumers[0].application.client.process.pid])
        self.faults = Faults(world, services, self.random("victims"))
        self.verdicts = Verdicts(world, services, writers, consumers, resolvers)
        loops = [*(x.write_for_ever for x in writers), *(x.follow_for_ever for x in (*consumers, *resolvers))]
        self.background = [self.threads.submit(x) for x in (*loops, self.resources.measure_for_ever)]
        self.verdicts.check_recovery()

    def play(self, order):
        """Ends early if the cluster doesn't recover. @returns when each fault began"""
        began, starts, durations = time.monotonic(), [], self.random("durations")
        for number, kind in enumerate(order):
            if number == len(self.faults.KINDS):
                self.faults.spared = self.random("spared").choice(self.world.nodes)
                open_log_of_refusals(self.faults.spared, self.world.clock)
            starts.append(time.monotonic())
            title = f"{time.strftime('%H:%M:%S')} fault {number + 1} of {len(order)}, {kind}"
            deployed = [self.own[number % len(self.own)], self.followed]
            has_recovered = self.report.attempt(title, self.survive, kind, durations.uniform(*FAULT_S), deployed)
            self.judge_lists(title)
            check(has_recovered, f"{title}, with --seed {self.options.seed}")
            time.sleep(max(0, began + (number + 1) * self.options.interval - time.monotonic()))
        self.report.attempt("the end", self.verdicts.check_recovery)
        self.judge_lists("the end")
        return starts

    def survive(self, kind, duration_s, deployed):
        """One fault, with a deployment while it lasts. @returns a note"""
        def deploy():
            return [self.threads.submit(x.start_instance) for x in deployed]

        if any(x.is_exhausted() for x in self.verdicts.ledgers):
            not_judged(f"writes during {kind}, because all keys were used before it")
        if kind in Faults.DEPOSING:
            self.verdicts.lasting_warnings.add("leader-unstable")
        for victim, symptoms in getattr(self.faults, kind)():
            note, repair_at = victim, time.monotonic() + duration_s
            for service in deployed:
                service.stop_oldest()
            # An SDK that starts while no node runs may register before it has logged in. The status rightly warns.
            deployments = [] if kind == "kill_all" else deploy()
            for symptom in symptoms:
                self.faults.await_report(symptom)
            time.sleep(max(0, repair_at - time.monotonic()))
        for deployment in deployments or deploy():
            deployment.result()
        self.verdicts.check_recovery()
        return note

    def judge_lists(self, title):
        for loop in self.background:
            if loop.done():
                loop.result()  # raises the error that has ended it
        if wrong := self.findings.take():
            self.report.line("failed", "\n  ".join([f"{title}: wrong lists", *wrong]))

    def print_figures(self):
        self.resources.print_table(self.faults.spared)
        counts = collections.Counter({"faults reported by a node": self.faults.reported})
        counts["started instances"] = sum(x.deployments for x in self.faults.services)
        for ledger in self.verdicts.ledgers:
            counts[f"acknowledged writes of {ledger.kind}"] += ledger.acknowledged
            counts["writes with an unknown outcome"] += ledger.unknown
        for what, count in {**self.verdicts.counts, **counts, **self.findings.counts}.items():
            print(f"{count:8} {what}")
        print(f"{self.world.clock.fair.lost_s:8.0f} s of waits for a processor")


def add_options(parser):
    parser.add_argument("--minutes", type=float, default=60, help="length of the run (default: 60)")
    parser.add_argument("--seed", type=int, default=random.randrange(10**6), help="of the faults (default: random)")
    parser.add_argument("--interval", type=float, default=60, metavar="SECONDS",
                        help="from one fault to the next, unless the recovery takes longer (default: 60)")
    parser.add_argument("--only", nargs="+", choices=Faults.KINDS, default=Faults.KINDS, metavar="FAULT",
                        help=f"only these of {', '.join(Faults.KINDS)}")


def install(options):
    require("java", "keytool", "mvn", "openssl", "nsenter", "ip")
    options.sdks = [kind(options.downloads / "sdks") for kind in (kits.Java14, kits.Java25)]
    for kit in options.sdks:
        kit.install()


def test(run):
    options, soak = run.options, Soak(run)
    print(f"--seed {options.seed}")
    order = schedule(options.only, max(1, round(options.minutes * 60 / options.interval)), soak.random("order"))
    soak.start()
    try:
        starts = soak.play(order)
    finally:
        soak.print_figures()
    if left_out := [x for x in Faults.KINDS if x not in order]:
        not_judged(f"the faults {', '.join(left_out)}")
    first_judged = len(order) // 3
    if options.minutes < GROWTH_MINUTES or first_judged <= len(Faults.KINDS) or "kill_all" in order[first_judged:]:
        not_judged(f"growth, which needs {GROWTH_MINUTES} minutes and a node that keeps running")
    else:
        soak.resources.judge(soak.report, soak.faults.spared, starts[first_judged])
    soak.report.conclude()


if __name__ == "__main__":
    main(test, __doc__, add_options, install, own_network=False)
