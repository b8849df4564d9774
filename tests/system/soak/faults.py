"""The faults and their order. Each is a generator: it starts the fault, yields its victim and symptoms once, and then
repairs it."""

import collections
import json
import random
import signal

from tests.harness.checks import check
from tests.system.sites.site import RECOVERY_S

UNHEALTHY = 10
LOST_SHARE = 0.2
DRAIN_S = 300

# `nacre status` on each of `nodes` must have a problem whose name starts with `name`, with one of the texts `about`.
Symptom = collections.namedtuple("Symptom", "nodes name about exit_status", defaults=[UNHEALTHY])


def schedule(kinds, count, rng):
    """Rounds in random order. Only the first round may restart every node."""
    order = rng.sample(kinds, len(kinds))
    later = [x for x in kinds if x != "kill_all"] or kinds
    while len(order) < count:
        order += rng.sample(later, len(later))
    return order[:count]


class Faults:
    KINDS = ["kill_leader", "kill_follower", "kill_all", "rolling_restart", "freeze", "partition", "one_way_partition",
             "packet_loss", "lose_site_link"]
    # These can take the leadership from a node that keeps running.
    DEPOSING = {"freeze", "partition", "one_way_partition", "packet_loss"}

    def __init__(self, world, services, rng):
        self.world, self.network, self.nodes = world, world.network, world.nodes
        self.services, self.rng = services, rng
        # This node is no longer restarted, so that a leak adds up.
        self.spared = None
        self.reported = 0

    def others(self, *nodes):
        return [x for x in self.nodes if x not in nodes]

    def await_report(self, symptom):
        def lacking(node):
            exit_status, problems = self.world.status(node)
            texts = [json.dumps(x) for x in problems if x["name"].startswith(symptom.name)]
            if exit_status == symptom.exit_status and any(x in text for x in symptom.about for text in texts):
                return []
            return [f"nacre status on {node.ip} lacks {symptom.name} of {symptom.about}: {exit_status}, {problems}"]

        for node in symptom.nodes:
            self.world.clock.await_none(lambda node=node: lacking(node), RECOVERY_S)
            self.reported += 1

    # --- processes ---

    def down(self, node):
        return Symptom(self.others(node), "member-down", [node.address])

    def kill(self, node):
        node.kill()
        yield node.ip, [self.down(node)]
        self.world.start_again(node)

    def kill_leader(self):
        def move_leadership():
            if self.world.leader() is not self.spared:
                return []
            return [f"the leader stays: {self.world.command(self.spared, 'store', 'transfer').stderr}"]

        self.world.clock.await_none(move_leadership, RECOVERY_S)
        yield from self.kill(self.world.leader())

    def kill_follower(self):
        yield from self.kill(self.rng.choice(self.others(self.world.leader(), self.spared)))

    def kill_all(self):
        # Ephemeral instances are missing until their clients return. Lists must still not be empty.
        for service in self.services:
            service.require_none()
        self.world.east.kill()
        yield "all nodes", [Symptom([x], "no answer", [x.address], exit_status=1) for x in self.nodes]
        self.world.start_again(*self.nodes)

    def rolling_restart(self):
        nodes = self.others(self.spared)
        for node in nodes:
            done = self.world.command(node, "drain", "--wait", patience_s=DRAIN_S)
            check(done.returncode == 0, f"nacre drain --wait on {node.ip}: {done.stdout}{done.stderr}")
            self.await_report(Symptom(self.others(node)[:1], "draining", [node.address], exit_status=0))
            node.stop()
            if node is nodes[0]:
                yield ", ".join(x.ip for x in nodes), [self.down(node)]
            self.world.start_again(node)

    def freeze(self):
        node = self.rng.choice(self.nodes)
        node.process.send_signal(signal.SIGSTOP)
        yield node.ip, [Symptom(self.others(node), "member-", [node.address])]
        node.process.send_signal(signal.SIGCONT)

    # --- network ---

    def separate(self, host, others):
        for other in others:
            self.network.cut(host, other)
            self.network.cut(other, host)

    def partition(self):
        node = self.rng.choice(self.nodes)
        self.separate(self.nodes.index(node), map(self.nodes.index, self.others(node)))
        yield node.ip, [Symptom(self.others(node), "member-", [node.address]),
                        *(Symptom([node], "member-", [x.address]) for x in self.others(node))]
        self.network.heal()

    def one_way_partition(self):
        source, target = self.rng.sample(self.nodes, 2)
        self.network.cut(self.nodes.index(source), self.nodes.index(target))
        yield f"{source.ip} to {target.ip}", [Symptom(self.nodes, "member-", [source.address, target.address])]
        self.network.heal()

    def packet_loss(self):
        """TCP may hide the loss, so the status need not report it."""
        self.world.clock.in_loop(self.network.lose, LOST_SHARE, random.Random(self.rng.random()))
        yield f"{LOST_SHARE:.0%}", []
        self.world.clock.in_loop(self.network.lose_nothing)
        check(self.network.lost, "no packet was lost")

    def lose_site_link(self):
        self.separate(self.network.hosts.index(self.world.west_host), range(len(self.nodes)))
        yield "west", [Symptom(self.nodes, "site-stale", ["west"])]
        self.network.heal()
