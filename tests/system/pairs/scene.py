"""Three nodes with providers and subscribers, and the events that happen to them."""

import concurrent.futures
import contextlib
import random
import time

from tests.harness.checks import TIMEOUT_S, check, check_equal, throughout, wait_for
from tests.harness.commands import Command
from tests.harness.nodes import start_all
from tests.harness.processes import PROCESSES
from tests.harness.sdk import on_loop
from tests.system.inspector.site import SERVICE, Site
from tests.system.pairs.applications import GO, JAVA, Provider, Subscriber

WRONG_USAGE = 2
# The default of `offline --wait`, unless the nodes are slow.
WAIT_S = 2 * TIMEOUT_S
LONGEST_RETRY_PAUSE_S = 2
# A node delays a push for less than this.
WATCHED_S = 3
SHOWN_FAULTS = 5
REASON = ("--reason", "deployment")


class Scene(Site):
    def __init__(self, run, name):
        super().__init__(run, None, name)
        self.providers, self.subscribers = {}, []
        # The attempts of deployments that have failed.
        self.failed_commands = []
        self.in_maintenance = set()

    def begin(self, *ips, services=1, has_logins=False):
        """Each address provides all services, and each node has subscribers. @returns the nodes, leader first"""
        self.services = [SERVICE] + [f"{SERVICE}-{x}" for x in range(1, services)]
        self.cluster(has_logins=has_logins)
        leader = wait_for(lambda: self.nodes[0].get("/nacre/admin/status").get("leader"), "there is a leader")
        self.nodes.sort(key=lambda x: x.address != leader)
        for number, ip in enumerate(ips):
            self.start_provider(ip, number)
        self.subscribers = [Subscriber(self.nodes, x, agent, self.services) for x in range(3) for agent in (JAVA, GO)]
        self.clients += self.subscribers
        self.await_lists(*ips)
        return self.nodes

    def start_provider(self, ip, first_node=0):
        self.providers[ip] = Provider(self.nodes, first_node, ip, self.services)
        self.clients.append(self.providers[ip])
        wait_for(self.providers[ip].is_served, f"{ip} has registered")

    # --- verdicts ---

    def await_lists(self, *ips):
        for x in self.subscribers:
            wait_for(
                lambda: x.is_served() and all(x.usable(service) == sorted(ips) for service in self.services),
                f"{x.name} can use exactly {ips}",
            )

    def judge(self):
        faults = sorted(fault for x in self.subscribers for fault in x.faults)
        check(not faults, "\n  ".join([f"{len(faults)} wrong lists", *faults[:SHOWN_FAULTS]]))

    def watch(self):
        throughout(self.judge, WATCHED_S)

    # --- events of instances ---

    def begin_offline(self, ip, *options, node=None, server=None, timeout_s=WAIT_S):
        words = "offline", SERVICE if len(self.services) == 1 else "--everywhere", f"{ip}:8080", "--wait"
        return Command(node or self.nodes[0], *words, *REASON, "--timeout", timeout_s, *options, server=server)

    def end_offline(self, ip, command):
        """After a success, no list may have the instance until it is replaced. @returns the exit status"""
        status = PROCESSES.wait(command.process, WAIT_S + TIMEOUT_S)
        if status == 0:
            on_loop(lambda: [x.expect_offline(ip) for x in self.subscribers])
        return status

    def offline(self, ip, command=None):
        command = command or self.begin_offline(ip)
        check_equal(self.end_offline(ip, command), 0, f"exit status of {command}")

    def replace(self, ip, server=None):
        """Stops a provider that is offline, starts another one at its address, and ends the deployment's entry."""
        self.providers[ip].close()
        self.watch()
        self.start_provider(ip, first_node=1)
        if ip not in self.in_maintenance:
            self.allow(ip)
        Command(self.nodes[0], "overrides", "--clear", f"{ip}:8080", *REASON, server=server).ends()

    def allow(self, ip):
        on_loop(lambda: [x.offline.discard(ip) for x in self.subscribers])

    @contextlib.contextmanager
    def maintaining(self, ip):
        """No list may have the instance during the block, even after a deployment has replaced it."""
        words = "--everywhere", f"{ip}:8080"
        self.offline(ip, Command(self.nodes[0], "offline", *words, "--wait", "--reason", "new disk"))
        self.in_maintenance.add(ip)
        yield
        self.watch()
        self.in_maintenance.remove(ip)
        self.allow(ip)
        Command(self.nodes[-1], "online", *words).ends()

    def deploy(self, ip, *options, server=None):
        """Repeats `offline` like a deployment job. @returns the command that has succeeded"""
        deadline = time.monotonic() + WAIT_S
        while True:
            command = self.begin_offline(ip, *options, server=server)
            if (status := self.end_offline(ip, command)) == 0:
                break
            self.failed_commands.append(command)
            self.judge()
            check(status != WRONG_USAGE and time.monotonic() < deadline, f"status {status} of {command}")
            time.sleep(random.uniform(0, LONGEST_RETRY_PAUSE_S))  # commands that race may all back out
        self.replace(ip, server)
        return command

    @contextlib.contextmanager
    def deploying_in_parallel(self, servers, *options):
        """`servers` has the `--server` of each provider's job. The end of the block waits for all jobs."""
        with concurrent.futures.ThreadPoolExecutor(len(servers)) as pool:
            jobs = [pool.submit(self.deploy, ip, *options, server=x) for ip, x in servers.items()]
            yield
            for x in jobs:
                x.result()

    # --- events of nodes ---

    def drain_and_restart(self, node):
        Command(node, "drain", "--wait").ends()
        node.stop()
        node.start(same_data=True)

    @contextlib.contextmanager
    def restarted_without(self, ip):
        """Restarts all nodes. This provider runs all the time, but only returns after the block."""
        slow = self.providers[ip]
        for node in self.nodes:
            node.await_remembered(SERVICE)
        slow.connects = False
        for node in self.nodes:
            node.kill()
        start_all(self.nodes, same_data=True)
        for x in (*self.providers.values(), *self.subscribers):
            wait_for(lambda: x is slow or x.is_served(), f"{x.name} has returned")
        self.watch()
        yield
        slow.connects = True
        wait_for(slow.is_served, f"{ip} has returned")
