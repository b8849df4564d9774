"""Rollouts to three Spring Boot and five Go applications, each on a host of its own, with three nodes.

The check is the script in docs/applications/safe-publishing.md."""

import pathlib
import signal
import subprocess
import time

from tests.clients.sdks.kits import install_usable
from tests.harness.checks import SLOWNESS, Unavailable, check, check_equal, eventually, wait_for
from tests.harness.guides import blocks_of
from tests.harness.network import ROUTER, Network
from tests.harness.nodes import AUTH_OFF, start_all
from tests.harness.processes import PROCESSES
from tests.harness.program import ROOT, main, require
from tests.system.publishing.command import (
    NAMESPACE, PUBLISHED, REFUSED, STOPPED, Command, add_namespaces, await_addresses, await_end, key,
    named_addresses, open_rollout)
from tests.system.publishing.shops import DATA_ID, GoShop, SpringShop

COUNTS = {SpringShop: 3, GoShop: 5}
# Shorter than the default, but longer than the pause between two checks.
WAIT = ("--wait", "6s")
# For a rollout that only a person ends.
LONG_WAIT = ("--wait", "1h")
CHECK = ("--check", "sh healthy.sh")
# For JVMs that start on a busy machine, and for commands. It only ends a test that would hang.
PATIENCE_S = 300 * SLOWNESS
ATTEMPTS_MAX = 20
FAILING, CRASHING = "failing", "crashing"


def content_of(release, workers="workers: 4"):
    return f"shop:\n  release: {release}\n  {workers}\n"


def script_of_the_guide():
    text = (ROOT / "docs/applications/safe-publishing.md").read_text(encoding="utf-8")
    scripts = [x for _, x in blocks_of(text) if x.startswith("#!") and "/actuator/health" in x]
    check_equal(len(scripts), 1, "scripts for /actuator/health in the guide")
    return scripts[0]


class App:
    def __init__(self, run, kit, host, servers):
        self.kit, self.host, self.address = kit, host, host.address
        self.folder, self.log = run.new_folder("shop"), run.log(f"shop-{host.address}")
        self.command = kit.shop(self.folder, servers)
        self.start()

    def start(self):
        self.process = PROCESSES.start(self.command, cwd=self.folder, stdin=subprocess.DEVNULL, stdout=self.log,
                                       stderr=self.log, preexec_fn=lambda: self.host.enter_as("localhost"))

    def values(self):
        """All that it has printed, also before a restart."""
        lines = pathlib.Path(self.log.name).read_text(errors="replace").splitlines()
        return [x.removeprefix("value ") for x in lines if x.startswith("value ")]

    def has(self, release):
        check(self.process.poll() is None, f"the application at {self.address} has ended")
        return self.values()[-1:] == [release]


class Site:
    def __init__(self, run, network):
        self.nodes = run.cluster()
        start_all(self.nodes, settings=[AUTH_OFF])
        # Commands talk to this node.
        self.node = self.nodes[0]
        for node in self.nodes:
            (node.folder / "healthy.sh").write_text(script_of_the_guide())
        self.release = "first"
        add_namespaces(self.node, NAMESPACE)
        self.run("configs", "publish", DATA_ID, text=content_of(self.release)).ends_with(0)
        servers = ",".join(f"{ROUTER}:{x.port}" for x in self.nodes)
        kits = [kit for kit in run.options.kits for _ in range(COUNTS[type(kit)])]
        self.apps = {host.address: App(run, kit, host, servers) for kit, host in zip(kits, network.hosts)}
        self.settle()

    def listeners_of(self, node):
        return {x["ip"] for x in node.get("/nacre/admin/configs", key=DATA_ID, **key(DATA_ID))["listeners"]}

    def settle(self):
        """All applications have the formal version, listen, and are healthy."""

        def are_healthy():
            return subprocess.run(["sh", "healthy.sh"], cwd=self.node.folder, capture_output=True, check=False,
                                  env={"PATH": "/usr/bin:/bin", "NACRE_ADDRESSES": " ".join(self.apps)}).returncode == 0

        for probe, what in (
            (lambda: all(x.has(self.release) for x in self.apps.values()), f"all have the release {self.release}"),
            (lambda: set().union(*map(self.listeners_of, self.nodes)) == set(self.apps), "all listen"),
            (are_healthy, "all are healthy"),
        ):
            eventually(lambda: time.sleep(0.2) or probe(), PATIENCE_S, what)
        check_equal(self.run("configs", "get", DATA_ID).ends_with(0).output, content_of(self.release), "the content")
        self.marks = {address: len(x.values()) for address, x in self.apps.items()}

    def changes(self):
        """Address -> the values since `settle`, if it has any."""
        values = {address: x.values()[self.marks[address]:] for address, x in self.apps.items()}
        return {address: x for address, x in values.items() if x}

    def await_changes(self, wanted):
        wait_for(lambda: all(len(self.changes().get(x, ())) >= len(wanted[x]) for x in wanted), f"the values {wanted}")
        check_equal(self.changes(), wanted, "the values of the applications")

    def run(self, *words, **more):
        return Command(self.node, *words, **more)

    def start(self, content, *words):
        return self.run("rollouts", "start", DATA_ID, *words, text=content)

    def reach_the_first(self, release, wait=LONG_WAIT):
        """@returns the running command, and the address"""
        command = self.start(content_of(release), *CHECK, *wait)
        [first] = await_addresses(self.node, DATA_ID)
        self.await_changes({first: [release]})
        return command, first

    def check_published(self, command, release):
        check(f"published: {DATA_ID}" in command.ends_with(PUBLISHED, PATIENCE_S).output, command.output)
        await_end(self.node, DATA_ID, command, "finished")
        self.await_changes({x: [release] for x in self.apps})
        self.release = release

    def check_taken_back(self, command, release, first):
        await_end(self.node, DATA_ID, command, "stopped")
        self.await_changes({first: [release, self.release]})


def failing(site):
    """a version that makes them fail hurts only the first, and is taken back"""
    hurt = set()
    # The id of a rollout decides which application is the first.
    for attempt in range(ATTEMPTS_MAX):
        command = site.start(content_of(f"misspelled-{attempt}", "wrokers: 4"), *CHECK, *WAIT)
        command.ends_with(STOPPED, PATIENCE_S)
        check("the check failed 3 times" in command.output, command.output)
        [first] = named_addresses(command.output)
        await_end(site.node, DATA_ID, command, "stopped")
        site.await_changes({first: [FAILING, site.release]})
        hurt.add(type(site.apps[first].kit))
        if hurt == set(COUNTS):
            return
        site.settle()
    check(False, f"the first application was always one of {hurt}")


def crashing(site):
    """a version that crashes them is noticed without a check"""
    command = site.start(content_of("idle", "workers: 0"), "--no-check", *WAIT).ends_with(STOPPED, PATIENCE_S)
    [first] = named_addresses(command.output)
    await_end(site.node, DATA_ID, command, "stopped")
    site.await_changes({first: [CRASHING]})
    check(PROCESSES.wait(site.apps[first].process, PATIENCE_S), "the application has ended normally")
    site.apps[first].start()


def hanging(site):
    """a check that hangs before the first step changes nothing"""
    site.start(content_of("unchecked"), "--check", "sleep 3600", *WAIT).ends_with(REFUSED, PATIENCE_S)
    check_equal((open_rollout(site.node, DATA_ID), site.changes()), (None, {}), "the rollout and the changes")


def good(site):
    """a good version reaches all"""
    command = site.start(content_of("good"), *CHECK, *WAIT)
    site.check_published(command, "good")
    for line in ("step 1 of 3: 1 of 8 addresses", "step 2 of 3: 2 of 8 addresses", "step 3 of 3: "):
        check(line in command.output, f"{line!r} is missing: {command.output}")


def killed_leader(site):
    """a good version reaches all while the leader is killed"""
    leader = wait_for(lambda: next((x for x in site.nodes if x.get("/nacre/admin/store")["role"] == "leader"), None),
                      "there is a leader")
    site.node = next(x for x in site.nodes if x is not leader)
    command, _ = site.reach_the_first("leaderless", WAIT)
    leader.kill()
    site.check_published(command, "leaderless")
    leader.start(same_data=True, settings=[AUTH_OFF])


def continued(site):
    """a killed command can be continued"""
    command, first = site.reach_the_first("continued")
    PROCESSES.end(command.process, signal.SIGKILL)
    check_equal(open_rollout(site.node, DATA_ID)["addresses"], [first], "the addresses of the abandoned rollout")
    site.node = next(x for x in site.nodes if x is not site.node)
    command = site.run("rollouts", "continue", DATA_ID, *CHECK, *WAIT)
    site.check_published(command, "continued")
    check(f"1 of 8 addresses ({first}): passed" in command.output, f"the open step is skipped: {command.output}")


def stopped(site):
    """a killed command can be stopped"""
    command, first = site.reach_the_first("abandoned")
    PROCESSES.end(command.process, signal.SIGKILL)
    site.run("rollouts", "stop", DATA_ID, "--reason", "nobody drives it").ends_with(0)
    site.check_taken_back(command, "abandoned", first)
    check("nobody drives it" in site.run("configs", "history", DATA_ID).ends_with(0).output, "the reason is missing")


def terminated(site):
    """SIGTERM stops the rollout"""
    command, first = site.reach_the_first("terminated")
    command.process.terminate()
    check_equal(named_addresses(command.ends_with(STOPPED).output), [first], "the addresses to look at")
    site.check_taken_back(command, "terminated", first)


def replaced(site):
    """a formal publish ends the rollout immediately"""
    command, first = site.reach_the_first("replaced")
    warning = site.run("configs", "publish", DATA_ID, text=content_of("urgent")).ends_with(0).errors
    check("rollout" in warning, f"the publish doesn't mention the rollout: {warning}")
    check_equal(open_rollout(site.node, DATA_ID), None, "the rollout after the publish")
    command.ends_with(STOPPED)
    await_end(site.node, DATA_ID, command, "replaced")
    site.await_changes({**{x: ["urgent"] for x in site.apps}, first: ["replaced", "urgent"]})
    site.release = "urgent"


STEPS = {x.__name__: x for x in (failing, crashing, hanging, good, killed_leader, continued, stopped, terminated,
                                 replaced)}


def add_options(parser):
    parser.add_argument("steps", nargs="*", default=list(STEPS), metavar="STEP", help=f"some of {', '.join(STEPS)}")


def install(options):
    require("curl", "ip")
    options.kits = install_usable(COUNTS, options)
    if len(options.kits) < len(COUNTS):
        raise Unavailable("it needs both Java and Go")


def test(run):
    site = Site(run, Network(sum(COUNTS.values())))
    for step in (STEPS[x] for x in run.options.steps):
        began = time.monotonic()
        step(site)
        site.settle()
        print(f"passed {step.__doc__} ({time.monotonic() - began:.0f} s)")


if __name__ == "__main__":
    main(test, __doc__, add_options, install, own_network=False)
