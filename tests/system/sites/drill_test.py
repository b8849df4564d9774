"""A disaster drill by docs/operations/sites.md, with its commands and its times. `east` and the standby `west` have three nodes
each, with logins. Java 1.x, Java 2.x and Dubbo make calls, and a publisher writes, while `east` is lost and returns."""

import math
import re
import time

from tests.clients.apps import stacks
from tests.clients.sdks import kits
from tests.harness.checks import check, eventually, wait_for
from tests.harness.program import main, require
from tests.harness.report import Report
from tests.system.sites.drill_apps import SHARED, only_at_east
from tests.system.sites.drill_world import World
from tests.system.sites.guide import page
from tests.system.sites.publisher import Publisher
from tests.system.sites.site import RECOVERY_S

# Longer than a site needs to count as current again.
WITHOUT_PROVIDERS_S = 45
LARGE_PUBLISHES = 6
DUBBO = "stack-dubbo"
DROP = "--drop-changes"


def stated_s(words):
    """The first time after these words at the start of a row or a sentence of the guide."""
    found = re.search(rf"(?:^\| |, ){words}\D*(\d+) s", page(), re.MULTILINE)
    check(found, f"the guide has no time for '{words}'")
    return int(found[1])


class Drill:
    def __init__(self, run):
        self.world, self.report = World(run), Report()
        self.east, self.west = self.world.east, self.world.west
        self.east_apps, self.west_apps = self.world.east_apps, self.world.west_apps
        self.publisher = None
        self.judged_until = 0

    # --- steps ---

    def prepare(self):
        world = self.world
        world.start()
        for section in ("Share services", "Mirror a whole namespace", "Dubbo", "A standby site"):
            world.follow(section)
        self.publisher = Publisher([self.east, self.west])
        for apps in (self.east_apps, self.west_apps):
            apps.start_providers()
        for apps in (self.east_apps, self.west_apps):
            self.start_callers(apps)
        self.await_calls("east")
        world.follow("Check the standby")
        self.judge_calls("at the start")

    def lose_the_site(self):
        world = self.world
        lost = time.monotonic()
        world.isolate([*world.hosts_of(self.east), self.east_apps.host])
        self.publisher.await_publishes(self.east, 4)  # west never gets these
        self.east.kill()
        self.east_apps.kill()
        for caller in self.west_apps.callers:
            if caller.is_at_both_sites:
                caller.await_calls(lost, ["west"])
        self.take_over(may_lose_since=lost - stated_s("a publish"))
        self.judge_listeners([self.west_apps], time.monotonic(), stated_s("a publish"))

        self.restart_the_registry()
        self.report.attempt("east keeps what it had not passed on", self.check_refusal)
        self.fail_back(DROP)
        self.report.attempt("east has the dropped publishes in its history", self.publisher.check_history, self.east)
        time.sleep(WITHOUT_PROVIDERS_S)
        self.east_apps.start_providers()
        provided = time.monotonic()
        self.start_callers(self.east_apps)
        self.await_calls("east")
        failover_s, return_s = stated_s("a site is lost"), stated_s("a provider returns")
        # A call is dated by the end of the one before it, so the first failure may seem older than the loss.
        self.judge_calls("after the loss of the site", lambda caller, call: lost - 1 <= call.began <= (
            lost + failover_s if caller.is_at_both_sites else provided + return_s))

    def lose_the_registry(self):
        world = self.world
        # This time, the home passes everything on. So nothing may be lost, and the way back needs no option.
        with self.publisher.pause:
            time.sleep(stated_s("a publish"))
            world.isolate(world.hosts_of(self.east))
            self.east.kill()
        self.west.await_state("east", "stale")
        self.east_apps.point_name_at(self.west)
        renamed = time.monotonic()
        self.take_over(may_lose_since=math.inf)
        move_s = stated_s("the DNS name changes")
        self.report.attempt("the providers of east move to west", self.await_providers, self.west, renamed, move_s)
        self.judge_listeners([self.east_apps], renamed, move_s)
        self.judge_calls("after the loss of the registry")

        self.restart_the_registry()
        self.fail_back()
        time.sleep(WITHOUT_PROVIDERS_S)
        self.report.attempt("east lists the providers that have moved", self.check_providers_are_listed, self.east)
        self.judge_calls("after the return of the registry")

        self.east_apps.point_name_at(self.east)
        time.sleep(stated_s("Java caches a name"))
        for node in self.west.nodes:
            self.west.restart(node)
        self.report.attempt("the providers return to east", self.await_providers, self.east, time.monotonic(), move_s)
        self.judge_listeners([self.east_apps, self.west_apps], time.monotonic(), move_s)
        eventually(lambda: not self.registered_ports(self.west), RECOVERY_S, "the old registrations at west end")
        self.await_calls("east")
        self.judge_calls("while the applications returned")

    def take_over(self, may_lose_since):
        self.world.follow("Failover")
        self.report.attempt("west has what east had passed on", self.publisher.excuse_what_was_not_passed_on, self.west,
                            may_lose_since)
        self.publisher.await_publishes(self.west, 10)

    def restart_the_registry(self):
        self.publisher.large_left = LARGE_PUBLISHES
        wait_for(lambda: not self.publisher.large_left, "large configurations are published")
        self.world.network.heal()
        self.east.start(same_data=True)

    def check_refusal(self):
        check(DROP in self.world.follow("When the site returns", status=1), f"the refusal doesn't name {DROP}")

    def fail_back(self, option=""):
        self.world.follow("When the site returns", option)
        self.world.follow("Move the home")
        self.world.follow("Failback")
        self.publisher.await_publishes(self.east, 10)
        self.report.attempt("no publish is lost by the failback", self.publisher.check_nothing_is_lost)

    def conclude(self):
        self.world.follow("Check the standby")
        self.report.attempt("no publish is lost in the end", self.publisher.check_nothing_is_lost)
        self.report.attempt("no listener at west has got an older content", self.check_versions_rise)
        self.report.conclude()

    # --- services ---

    def start_callers(self, apps):
        site = self.world.sites[apps.site]
        wait_for(lambda: all(site.lists(x) for x in (SHARED, DUBBO, *self.billing())), f"{site.name} lists all services")
        apps.start_callers()

    def billing(self):
        return [only_at_east(x.kit) for x in self.east_apps.sdks]

    def callers(self):
        return [*self.east_apps.callers, *self.west_apps.callers]

    def await_calls(self, site):
        since = time.monotonic()
        for caller in self.callers():
            caller.await_calls(since, [site])

    def registered_ports(self, site):
        """The providers of east that are registered at this site itself."""
        return {x["port"] for service in (DUBBO, *self.billing()) for x in self.world.own_hosts(site, service)
                if x["ip"] == self.east_apps.host.address}

    def await_providers(self, site, since, within_s):
        while len(ports := self.registered_ports(site)) < len(self.east_apps.sdks) + 1:
            check(time.monotonic() < since + within_s, f"after {within_s} s, {site.name} only has the ports {ports}")
            time.sleep(0.5)
        return f"after {time.monotonic() - since:.0f} s"

    def check_providers_are_listed(self, site):
        absent = [x for x in self.billing() if not site.ips(x)]
        check(not absent, f"no instance of {absent}")

    def judge_calls(self, when, may_fail=lambda _caller, _call: False):
        """Judges each call since the last verdict."""
        since, now = self.judged_until, time.monotonic()
        self.judged_until = now

        def judge():
            problems, notes, count = [], [], 0
            for caller in self.callers():
                calls = caller.calls(since)
                count += len(calls)
                failed = [x for x in calls if not x.site]
                if wrong := [x for x in failed if not may_fail(caller, x)]:
                    problems.append(f"{caller.name}: {len(wrong)} of {len(calls)}, from {now - wrong[0].began:.0f} to "
                                    f"{now - wrong[-1].began:.0f} s ago: {wrong[-1].text[:300]}")
                elif failed:
                    notes.append(f"{caller.name} failed for {failed[-1].began - failed[0].began:.0f} s")
                elif not calls:
                    problems.append(f"{caller.name}: no calls")
            check(not problems, "\n  ".join(["calls have failed", *problems]))
            return "; ".join([f"{count} calls", *notes])

        self.report.attempt(f"calls {when}", judge)

    # --- configurations ---

    def judge_listeners(self, sites_apps, since, within_s):
        """In this time, each listener must get a content that is published from now on."""
        newer_than = self.publisher.acknowledged[-1].number

        def judge(sdk):
            while not (times := [at for at, version in sdk.versions() if version > newer_than]):
                check(time.monotonic() < since + within_s, f"no change within {within_s} s")
                time.sleep(0.1)
            return f"after {times[0] - since:.1f} s"

        for sdk in (sdk for apps in sites_apps for sdk in apps.sdks):
            self.report.attempt(f"{sdk.name} gets changes", judge, sdk)

    def check_versions_rise(self):
        for sdk in self.west_apps.sdks:
            versions = [version for _, version in sdk.versions()]
            falls = [(a, b) for a, b in zip(versions, versions[1:], strict=False) if b < a]
            check(not falls, f"{sdk.name}: {falls}")


LOSSES = {"site": Drill.lose_the_site, "registry": Drill.lose_the_registry}


def add_options(parser):
    parser.add_argument("--only", choices=LOSSES, help="only this loss")


def install(options):
    require("java", "mvn", "openssl", "nsenter")
    folder = options.downloads / "sdks"
    options.sdks, options.dubbo = [kits.Java14(folder), kits.Java22(folder)], stacks.Dubbo(folder)
    for kit in (*options.sdks, options.dubbo):
        kit.install()


def test(run):
    begin, drill = time.monotonic(), Drill(run)
    losses = [step for name, step in LOSSES.items() if run.options.only in (None, name)]
    for step in (Drill.prepare, *losses, Drill.conclude):
        print(f"{time.monotonic() - begin:4.0f} s  {step.__name__.replace('_', ' ')}")
        step(drill)


if __name__ == "__main__":
    main(test, __doc__, add_options, install, own_network=False)
