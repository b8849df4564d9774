"""The nodes and clients of one case, and verdicts about what the nodes list."""

import contextlib
import json
import os
import signal
import subprocess
import time

from tests.harness.checks import TIMEOUT_S, NeedsPlainBuild, Unavailable, check, check_equal
from tests.harness.linux import system_call, write_text
from tests.harness.nodes import AUTH_OFF, INSTANCE, Node
from tests.harness.processes import is_emulated, is_sanitized
from tests.harness.sdk import NamingSdk
from tests.system.durability.site import Machine, Site, await_answer, await_leader, start
from tests.system.linearizable.clock import Clock
from tests.system.naming.clients import PORT, Heartbeats

CLONE_NEWTIME = 0x80
# What a busy machine may add to a promised time.
MARGIN_S = 5
# Nodes have compared their data twice after this.
TWO_COMPARISONS_S = 12
POLL_S = 0.5


class Member(Machine):
    def __init__(self, run, name, host):
        super().__init__(run, name, host)
        # For each of its starts.
        self.settings = []
        # How far its monotonic clock is ahead of that of the machine.
        self.phase_us = 0

    def launch(self, same_data=True, settings=()):
        try:
            Node.launch(self, same_data, [AUTH_OFF, *self.settings, *settings], preexec_fn=self.enter)
        except subprocess.SubprocessError as error:
            if self.phase_us:
                raise Unavailable("no time namespaces") from error
            raise

    def enter(self):
        self.host.enter()
        if self.phase_us:
            system_call("unshare", CLONE_NEWTIME)
            write_text("/proc/self/timens_offsets", f"monotonic 0 {self.phase_us * 1000}")
            system_call("setns", os.open("/proc/self/ns/time_for_children", os.O_RDONLY), 0)

    def pause(self):
        self.process.send_signal(signal.SIGSTOP)

    def resume(self):
        self.process.send_signal(signal.SIGCONT)

    # --- instances over HTTP ---

    def change(self, method, service, ip, port=PORT, **more):
        answer = await_answer(lambda: self.request(method, INSTANCE, serviceName=service, ip=ip, port=port, **more),
                              lambda x: x[0] != 503, f"{self.name} accepts {method} of {ip} in {service}")
        check_equal(answer, (200, "ok"), f"{method} of {ip} in {service} at {self.name}")

    def register(self, service, ip, **more):
        self.change("POST", service, ip, **more)

    def deregister(self, service, ip, **more):
        self.change("DELETE", service, ip, **more)

    def service(self, name):
        """The answer to a query. Waits while the node refuses it, as after a stall of the machine."""
        status, text = await_answer(lambda: self.request("GET", f"{INSTANCE}/list", serviceName=name),
                                    lambda x: x[0] != 503, f"{self.name} answers for {name}")
        check_equal(status, 200, f"query of {name} at {self.name}: {text}")
        return json.loads(text)

    def listed(self, service):
        """Whether it is healthy, by the IP address of each instance."""
        return {x["ip"]: x["healthy"] for x in self.service(service)["hosts"]}

    # --- the cluster ---

    def state_of(self, other):
        return next(x["state"] for x in self.get("/nacre/admin/cluster")["members"] if x["address"] == other.address)

    def problems(self, name):
        return [x for x in self.get("/nacre/admin/status")["problems"] if x["name"] == name]


class NamingSite(Site):
    """What a case gets."""

    def __init__(self, run, network, disks, name, clock_library):
        super().__init__(run, network, disks, name)
        self.clock_library = clock_library
        self.at_end = contextlib.ExitStack()

    def node(self):
        host = self.network.add_host()
        self.nodes.append(Member(self.run, f"{self.name}-{'ABCDEF'[len(self.nodes)]}", host))
        return self.nodes[-1]

    def running_cluster(self, *settings):
        nodes = self.cluster()
        for node in nodes:
            node.settings += settings
        start_together(*nodes)
        return nodes

    def break_link(self, a, b):
        self.cut(a, b)
        self.cut(b, a)

    def wall_clock(self, node, ahead_s=0):
        """Gives the node a clock of its own from its next start on."""
        if is_sanitized(node.binary) or is_emulated(node.binary):
            raise NeedsPlainBuild("this node can't preload a library")
        if not self.clock_library:
            raise Unavailable("needs cc")
        environment = node.environment
        clock = Clock(node, self.clock_library)
        node.environment.update(environment)
        clock.step_to(ahead_s)
        return clock

    def sdk(self, node):
        return self.at_end.enter_context(contextlib.closing(NamingSdk(node)))

    def heartbeats(self, service, nodes_by_ip):
        """Registers each instance at its node, and sends heartbeats there until the case ends."""
        for ip, node in nodes_by_ip.items():
            node.register(service, ip)
        return self.at_end.enter_context(contextlib.closing(Heartbeats(service, nodes_by_ip)))

    def close(self):
        try:
            self.at_end.close()
        finally:
            super().close()


def start_together(*nodes):
    start(*nodes)
    if len(nodes) > 1:
        await_leader(*nodes)
        for node in nodes:
            await_state(nodes, node, "UP")


def await_state(nodes, member, state, within_s=TIMEOUT_S):
    await_answer(lambda: {x.name: x.state_of(member) for x in nodes}, lambda x: set(x.values()) == {state},
                 f"{member.name} is {state}", within_s)


def await_none(find, what, within_s=TIMEOUT_S):
    """`find` returns what is wrong."""
    await_answer(find, lambda x: not x, what, within_s, POLL_S)


def check_none_for(seconds, find, what):
    began = time.monotonic()
    while True:
        passed_s = time.monotonic() - began
        wrong = find()
        check(not wrong, f"{what}, but after {passed_s:.1f} s: {wrong}")
        if passed_s > seconds:
            return
        time.sleep(2 * POLL_S)


def settle(find, what, within_s=TIMEOUT_S):
    """Nothing is wrong in the end, and the next comparisons of the nodes don't change that."""
    await_none(find, what, within_s)
    check_none_for(TWO_COMPARISONS_S, find, what)


def other_lists(nodes, services, wanted):
    """The lists that differ from `wanted`, by node and service."""
    return {f"{x.name} {name}": seen for x in nodes for name in services if (seen := x.listed(name)) != wanted}
