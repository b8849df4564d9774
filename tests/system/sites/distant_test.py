"""Two sites of three nodes, 150 ms apart, with logins and TLS. Spring and Dubbo applications make calls while
providers, nodes, the line and the home fail."""

import concurrent.futures
import time

from tests.clients.apps import stacks
from tests.harness.checks import check, check_equal, eventually, wait_for
from tests.harness.distant_line import DistantLine
from tests.harness.network import Network
from tests.harness.program import main, require
from tests.system.sites.applications import Applications
from tests.system.sites.site import RECOVERY_S, Site

SPRING_SERVICE = "stack-provider"
FOLLOW = ("--services", "public", "--networks", "10.231.0.0/16", "--dubbo")
PUBLIC = {"namespace": "public"}
# The logins of the SDKs are the only requests without TLS.
SETTINGS = ["nacre.http.tls-compatibility=true"]


class World:
    def __init__(self, run):
        self.network = Network(8)
        hosts = self.network.hosts
        self.line = DistantLine(self.network, range(4), range(4, 8), round_trip_s=0.15)
        self.east, self.west = Site(run, "east", hosts[:3], settings=SETTINGS), Site(run, "west", hosts[4:7], settings=SETTINGS)
        self.east_apps, self.west_apps = Applications(run, self.east, hosts[3]), Applications(run, self.west, hosts[7])


def follow_each_other(world):
    east, west = world.east, world.west
    east.start()
    west.start()
    world.east_apps.start_providers()
    west.follow(east, *FOLLOW, "--force", **PUBLIC)
    east.follow(west, *FOLLOW, **PUBLIC)
    west.await_state("east", "current")


def call_providers_that_never_ran_here(world):
    world.west_apps.start_consumers()
    world.west_apps.await_calls(world.east_apps)


def kill_the_local_providers(world):
    here, there = world.west_apps, world.east_apps
    here.start_providers()
    here.await_calls(here)
    killed = time.monotonic()
    here.kill(here.providers)
    for node in range(3):
        eventually(lambda node=node: world.west.ips(SPRING_SERVICE, node, **PUBLIC) == [there.host.address],
                   killed + 2 - time.monotonic(), "the list has the other site")
    here.await_calls(there)
    print(f"calls reached the other site after {here.first_call_to(there, killed):.1f} s")
    since = time.monotonic()
    here.start_providers()
    here.await_calls(here)
    here.check_no_failure(since, "while the local providers returned")


def evacuate_and_restart(world):
    east, west, here, there = world.east, world.west, world.west_apps, world.east_apps
    since = time.monotonic()
    west.type("sites", "evacuate", "--yes")
    here.await_calls(there)
    west.type("sites", "evacuate", "--undo")
    here.await_calls(here)
    west.type("sites", "min", "100%")
    here.await_calls(here, there)
    east.type("sites", "evacuate", "--yes")
    here.await_calls(here)
    east.type("sites", "evacuate", "--undo")
    here.await_calls(here, there)
    here.check_no_failure(since, "during the evacuations")
    for site in (east, west):
        for node in site.nodes:
            site.restart(node)
            time.sleep(5)
    here.await_calls(here, there)
    here.check_no_failure(since, "while both sites restarted in turn")


def cut_the_line(world):
    here, there = world.west_apps, world.east_apps
    world.line.cut()
    time.sleep(25)
    since = time.monotonic()
    here.await_calls(here)
    time.sleep(10)
    world.network.heal()
    print(f"both sites served again after {here.await_calls(here, there, within_s=45):.0f} s")
    here.check_no_failure(since, "from 25 s after the cut")
    for apps in (here, there):
        apps.kill([*apps.consumers.values(), *apps.providers])


def load_over_a_bad_line(world):
    east, west, line = world.east, world.west, world.line
    west.type("sites", "remove", "east", "--yes")
    east.type("sites", "remove", "west", "--yes")
    with concurrent.futures.ThreadPoolExecutor(4) as pool:
        list(pool.map(lambda x: east.register(f"s{x}", *(f"10.231.{10 + x // 25}.{x % 25 * 10 + i}" for i in range(10))),
                      range(1_000)))
    line.bits_per_s, line.loss = 1_000_000, 0.02
    began, before = time.monotonic(), line.bytes
    west.follow(east, "--services", "prod", "--networks", "10.231.0.0/16", "--force")
    for node in range(3):
        eventually(lambda node=node: west.metric('nacre_site_instances{site="east"}', node) == 10_000, RECOVERY_S,
                   "all instances are loaded")
    print(f"three nodes loaded 10,000 instances in {time.monotonic() - began:.0f} s, with {line.bytes - before} bytes")
    west.await_state("east", "current")
    began, before, oldest = time.monotonic(), line.bytes, 0
    while time.monotonic() < began + 30:
        (site,) = west.report()["sites"]
        check_equal(site["state"], "current", "the state")
        oldest = max(oldest, site["ageMs"])
        time.sleep(0.5)
    print(f"at rest: {(line.bytes - before) / 3 / (time.monotonic() - began):.0f} bytes per second and node, "
          f"and an age of at most {oldest} ms")
    east.register("late", "10.231.9.2")
    west.await_ips("late", "10.231.9.2")
    line.bits_per_s, line.loss = 0, 0


def lose_the_home(world):
    east, west = world.east, world.west
    group = ("-n", "prod", "-g", "SHARED", "--yes")
    where = {"group": "SHARED"}
    east.follow(west)
    east.publish("a", "1", **where)
    west.type("sites", "home", "east", *group)
    west.await_content("a", "1", **where)
    east.kill()
    west.type("sites", "home", "here", *group)
    west.publish("a", "2", **where)
    world.line.cut()  # or the old home would refuse the change
    east.start(same_data=True)
    east.publish("a", "a change of the old home", **where)
    world.network.heal()
    wait_for(lambda: "site-home-taken" in east.problems(), "the old home reports the new one")
    check("site-second-home" in west.problems(), "the status doesn't warn of the second home")
    east.type("sites", "home", "west", *group, status=1)
    east.type("sites", "home", "west", *group, "--drop-changes")
    east.await_content("a", "2", **where)
    check_equal(west.content("a", **where), "2", "the content at the new home")
    wait_for(lambda: "site-second-home" not in west.problems(), "the warning ends")

    west.kill()
    west.start()
    east.follow(west)
    wait_for(lambda: "site-store-changed" in east.problems(), "the status reports a home without its disks")
    check_equal(east.content("a", **where), "2", "the mirror of a home without its disks")


STEPS = (follow_each_other, call_providers_that_never_ran_here, kill_the_local_providers,
         evacuate_and_restart, cut_the_line, load_over_a_bad_line, lose_the_home)


def install(options):
    require("java", "mvn", "openssl", "nsenter")
    options.kits = [x(options.downloads / "sdks") for x in (stacks.Spring2023, stacks.Dubbo)]
    for kit in options.kits:
        kit.install()


def test(run):
    begin, world = time.monotonic(), World(run)
    for step in STEPS:
        print(f"{time.monotonic() - begin:4.0f} s  {step.__name__.replace('_', ' ')}")
        step(world)


if __name__ == "__main__":
    main(test, __doc__, install=install, own_network=False)
