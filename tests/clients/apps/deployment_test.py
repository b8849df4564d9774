"""The script and the Kubernetes hook of docs/applications/deployments.md replace providers under calls: see README.md."""

import pathlib
import signal

from tests.clients.apps import stacks
from tests.clients.apps.stacks import START_S
from tests.harness.checks import check, check_equal, eventually, wait_for
from tests.harness.commands import NOT_FOUND
from tests.harness.guides import blocks_in
from tests.harness.network import ROUTER, Network
from tests.harness.nodes import AUTH_ON, INSTANCE, Node, command_environment, list_together
from tests.harness.processes import PROCESSES
from tests.harness.program import main, require
from tests.harness.report import Report
from tests.system.overrides.guide import PAGE, held, hook_of_the_page, script_of_the_page

STACKS = {"spring": stacks.SpringWithCache, "dubbo": stacks.Dubbo}
# As in the page.
NODES, NODE_PORT, APPLICATIONS = ("10.0.0.11", "10.0.0.12", "10.0.0.13"), 8848, "10.0.1.12"
DEPLOYER_PERMISSIONS = [("*:naming/*", "rw")]
PAUSE = "--grace 40"
# Longer than the script retries a step, so that it reports its reason.
STEP_S = 800
# Only ends a test that would hang. A new instance gets calls once Spring's cache has expired.
SERVED_S = 180
# How many calls each provider serves at the end of a step.
CALLS = 20
CONTROL_ATTEMPTS = 3
# A service without applications.
LONELY = stacks.Service("lonely", stacks.GROUP)
NO_HEARTBEATS = "preserved.heart.beat.timeout=3600000,preserved.ip.delete.timeout=3600000"


class Job:
    """A shell on the machine of the applications, with the deployer's contexts."""

    def __init__(self, site, shell, text, *arguments, typed="", **environment):
        self.folder, self.log = site.run.new_folder("job"), site.run.log("job")
        (self.folder / "script").write_text(text)
        (self.folder / "typed").write_text(typed)
        with open(self.folder / "typed") as keys:
            self.process = PROCESSES.start(
                [*shell.split(), "script", *arguments],
                cwd=self.folder,
                env=command_environment(site.home, PATH=f"{site.home}:/usr/bin:/bin", **environment),
                stdin=keys,
                stdout=self.log,
                stderr=self.log,
                preexec_fn=site.host.enter,
            )

    def output(self):
        return pathlib.Path(self.log.name).read_text()

    def runs(self):
        return self.process.poll() is None

    def ends(self, status=0):
        check_equal(PROCESSES.wait(self.process, STEP_S), status, f"exit status after:\n{self.output()}")
        return self


class Deployment(Job):
    """A run of the script. The test does the work of its commands STOP and START."""

    def __init__(self, site, address, script=None):
        super().__init__(site, "bash", script or script_of_the_page(), "public", address, held("stop"), held("start"))

    def is_at(self, command):
        check(self.runs(), f"the script ended with status {self.process.returncode}:\n{self.output()}")
        return (self.folder / command).exists()

    def reach(self, command):
        eventually(lambda: self.is_at(command), STEP_S, f"the script runs its command {command}")

    def finish(self, command):
        (self.folder / command).unlink()

    def await_output(self, text):
        wait_for(lambda: self.is_at("stop") or text in self.output(), f"the script prints: {text}")
        check(not self.is_at("stop"), f"the script stops the instance:\n{self.output()}")


class Site:
    """Three nodes with logins, each on its own machine. Another machine has two providers and a consumer."""

    def __init__(self, run, network, stack):
        self.run, self.network, self.stack = run, network, stack
        self.machines = [network.add_host(x) for x in NODES]
        self.host = network.add_host(APPLICATIONS)
        self.nodes = list_together(
            *(Node(run.nacre, run.new_folder("node"), run.log(f"node-{x}"), x, NODE_PORT) for x in NODES)
        )
        # Never fails. The test asks this one.
        self.node = self.nodes[-1]
        self.servers = ",".join(x.address for x in self.nodes)
        self.home = run.new_folder("deployer")
        (self.home / "nacre").symlink_to(run.nacre)
        apps = run.new_folder("apps")
        self.providers = [stacks.Provider(apps / f"provider-{x}", run.log(f"provider-{x}"), x) for x in (8080, 8081)]
        self.consumer = stacks.Consumer(apps / "consumer", run.log("consumer"))

    def launch_node(self, index):
        self.nodes[index].launch(same_data=True, settings=[AUTH_ON], preexec_fn=self.machines[index].enter)

    def start_nodes(self):
        for index in range(len(self.nodes)):
            self.launch_node(index)
        for node in self.nodes:
            self.await_node(node)

    @staticmethod
    def await_node(node):
        node.token = ""  # each start has a new credential
        node.await_ready()
        node.token = node.read_secret("local-credential").split()[-1]

    def add_users(self):
        [setup] = blocks_in(PAGE, "Prepare the job")
        self.stack.add_users(self.node)
        stacks.add_user(self.node, "deployer", DEPLOYER_PERMISSIONS)
        for node in self.nodes:
            node.await_login("deployer", stacks.PASSWORD)
        Job(self, "sh -e", setup, typed=f"{stacks.PASSWORD}\n").ends()

    def start_app(self, app, command):
        app.start(command, preexec_fn=lambda: self.host.enter_as("localhost"))

    def start_provider(self, provider):
        self.start_app(provider, self.stack.provider(str(provider.folder), self.servers, provider.port))

    def start(self):
        self.start_nodes()
        self.add_users()
        for provider in self.providers:
            self.start_provider(provider)
        for services in self.stack.services:
            eventually(lambda: len(self.node.hosts(services[0])) == 2, START_S, "both providers are listed")
        self.ip = self.node.hosts(self.stack.services[0][0])[0]["ip"]
        self.start_app(self.consumer, self.stack.consumer(str(self.consumer.folder), self.servers))
        self.await_calls(self.providers, START_S)

    def address_of(self, provider):
        return f"{self.ip}:{provider.port}"

    def overrides(self):
        return self.node.get("/nacre/admin/overrides")["overrides"]

    def failures(self, first):
        return [call.text for call in self.consumer.calls[first:] if call.port is None]

    def await_calls(self, providers, within_s=SERVED_S):
        """Until each of these has served further calls."""
        first = len(self.consumer.calls)

        def have_served():
            self.consumer.check_alive()
            ports = [call.port for call in self.consumer.calls[first:]]
            return all(ports.count(x.port) >= CALLS for x in providers)

        eventually(have_served, within_s, f"calls reach {[x.port for x in providers]}")

    def replace(self, provider, deployment):
        """SIGKILL, so that no graceful shutdown hides a call that comes too late."""
        deployment.reach("stop")
        PROCESSES.end(provider.process, signal.SIGKILL)
        deployment.finish("stop")
        deployment.reach("start")
        check(not all(self.registrations(provider)), "the script hasn't waited until the old registration is gone")
        self.start_provider(provider)
        deployment.finish("start")
        deployment.ends()
        check(any(self.registrations(provider)), "the script hasn't waited for the new registration")
        return deployment

    def registrations(self, provider):
        """What each running node has. The one that the script asks may be ahead of the others."""
        address = self.address_of(provider)
        return [x.get("/nacre/admin/why", instance=address)["instances"] for x in self.nodes if x.runs()]

    def deploy(self, provider, script=None):
        return self.replace(provider, Deployment(self, self.address_of(provider), script))

    def move_clients_to_the_first_node(self):
        def have_moved():
            left = 0
            for node in self.nodes[1:]:
                for x in node.get("/nacre/admin/connections")["connections"]:
                    node.request("POST", "/nacre/admin/connections/move", id=x["id"], to=self.nodes[0].address)
                    left += 1
            return not left

        wait_for(have_moved, "all clients are at the first node")

    def lose_the_first_machine(self):
        """Like a loss of power: nothing answers at its address, and no connection is closed."""
        for other in range(1, len(self.network.hosts)):
            self.network.cut(0, other)
            self.network.cut(other, 0)
        self.nodes[0].kill()

    def repair_the_first_machine(self):
        self.network.heal()
        self.launch_node(0)
        self.await_node(self.nodes[0])


def in_turn(site):
    """the script replaces one provider right after the other"""
    for provider in site.providers:
        site.deploy(provider)


def in_parallel(site):
    """two scripts start at the same time"""
    waiting = {x: Deployment(site, site.address_of(x)) for x in site.providers}
    outputs = ""
    while waiting:
        provider = eventually(
            lambda: next((x for x, job in waiting.items() if job.is_at("stop")), None), STEP_S, "a script has its turn"
        )
        deployment = waiting.pop(provider)
        check_equal(len(site.node.hosts(site.stack.services[0][0])), 1, "providers that are online")
        outputs += site.replace(provider, deployment).output()
    check("would have no available instance" in outputs, f"neither has waited for the other:\n{outputs}")


def hook(site):
    """the hook for Kubernetes, and then the end of the provider"""
    provider, other = site.providers
    # As the page says for authentication.
    text = hook_of_the_page().replace("--server nacre:8848", "--context production")
    Job(site, "sh", text, POD_IP=site.ip).ends()
    PROCESSES.end(provider.process, signal.SIGKILL)
    site.await_calls([other])
    check(site.overrides() and all(x["until"] for x in site.overrides()), f"no expiry: {site.overrides()}")
    site.start_provider(provider)
    eventually(lambda: not site.overrides(), STEP_S, "the override expires")


def with_a_dead_machine(site):
    """the machine that has all clients, and is first in the context, dies before the deployments"""
    site.move_clients_to_the_first_node()
    site.lose_the_first_machine()
    for provider in site.providers:
        output = site.deploy(provider).output()
        check(site.nodes[0].address in output, f"the ignored node isn't named:\n{output}")
    site.await_calls(site.providers)
    site.repair_the_first_machine()


def with_a_dying_machine(site):
    """that machine dies just before the provider stops, so the old registration stays for minutes"""
    provider = site.providers[0]
    site.move_clients_to_the_first_node()
    deployment = Deployment(site, site.address_of(provider))
    deployment.reach("stop")
    site.lose_the_first_machine()
    site.replace(provider, deployment)
    site.await_calls(site.providers)
    site.repair_the_first_machine()


def refusals(site):
    """the script exits for an unknown address, and retries a change that was undone"""
    unknown = Deployment(site, "10.0.1.99:8080").ends(NOT_FOUND)
    check(not (unknown.folder / "stop").exists(), "the script has stopped an unknown instance")

    first, second = ({"serviceName": LONELY.service, "ip": APPLICATIONS, "port": x} for x in (1, 2))
    for instance in (first, second):
        check_equal(site.node.request("POST", INSTANCE, **instance, metadata=NO_HEARTBEATS), (200, "ok"), instance)
    wait_for(lambda: all(len(x.hosts(LONELY)) == 2 for x in site.nodes), "all nodes have both instances")
    # This subscriber confirms nothing, so the command is still waiting when the second instance goes.
    sdk = {"User-Agent": "Nacos-Java-Client:v1.4.8"}
    site.node.get(f"{INSTANCE}/list", headers=sdk, serviceName=LONELY.service, clientIP=ROUTER, udpPort=9)
    deployment = Deployment(site, f"{APPLICATIONS}:1")
    wait_for(site.overrides, "the first instance is offline")
    check_equal(site.node.request("DELETE", INSTANCE, **second), (200, "ok"), second)
    deployment.await_output("undone")
    deployment.await_output("would have no available instance")
    PROCESSES.end(deployment.process)


def without_the_pause(site):
    """the control: without its pause, the script fails calls"""
    script = script_of_the_page()
    check(PAUSE in script, f"the script has no {PAUSE}")
    first = len(site.consumer.calls)
    # By chance, the cache may expire just before the stop.
    for _ in range(CONTROL_ATTEMPTS):
        site.deploy(site.providers[0], script.replace(PAUSE, ""))
        site.await_calls(site.providers)
        if site.failures(first):
            return
    check(False, "no call has failed")


FOR_BOTH = (in_turn, in_parallel, hook, with_a_dead_machine)
STEPS = {"spring": (*FOR_BOTH, with_a_dying_machine, refusals, without_the_pause), "dubbo": FOR_BOTH}


def play(site, step):
    first = len(site.consumer.calls)
    step(site)
    site.await_calls(site.providers)
    wait_for(lambda: not site.overrides(), "no override is left")
    failures = site.failures(first)
    summary = f"{len(failures)} of {len(site.consumer.calls) - first} calls failed"
    check(step is without_the_pause or not failures, f"{summary}, such as {failures[:1]}")
    return summary


def add_options(parser):
    parser.add_argument("framework", choices=STACKS)
    parser.add_argument("steps", nargs="*", metavar="STEP", help="default: all of this framework")


def install(options):
    require("bash", "ip", "jq", *stacks.Stack.tools)
    steps = {x.__name__: x for x in STEPS[options.framework]}
    check(set(options.steps) <= set(steps), f"the steps are: {', '.join(steps)}")
    options.steps = [steps[x] for x in options.steps or steps]
    options.stack = STACKS[options.framework](options.downloads / "sdks", "users")
    options.stack.install()


def test(run):
    site = Site(run, Network(0), run.options.stack)
    site.start()
    report = Report()
    for step in run.options.steps:
        if not report.attempt(step.__doc__, play, site, step):
            break  # the next step needs a working site
    report.conclude()


if __name__ == "__main__":
    main(test, __doc__, add_options, install, own_network=False)
