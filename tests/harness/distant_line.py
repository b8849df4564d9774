"""A long line between two groups of hosts of a `Network`. Its packets pass this program, because some kernels
have no netem."""

import collections
import os
import random
import select
import threading
import time

from tests.harness.network import LOSSY_TABLE

# Like a router, the line drops packets that would wait longer than this for their turn.
QUEUE_S = 0.25


class DistantLine:
    def __init__(self, network, left, right, round_trip_s):
        """`left` and `right` are the indices of hosts."""
        self.network = network
        self.ways = [way for a in left for b in right for way in ((a, b), (b, a))]
        self.left_ends = {int(network.hosts[x].address.rsplit(".", 1)[1]) for x in left}
        self.delay_s = round_trip_s / 2
        # Of each direction. 0: no limit.
        self.bits_per_s = 0
        self.loss = 0.0
        self.bytes = 0
        self.random = random.Random(1)
        # Both by direction: packets with the time of their arrival, and when the line is free again.
        self.on_the_way = [collections.deque(), collections.deque()]
        self.free_at = [0.0, 0.0]
        network.open_lossy_way()
        for way in self.ways:
            network.ip("rule", "add", "pref", "200", *network.way(*way), "lookup", LOSSY_TABLE)
        threading.Thread(target=self.carry, daemon=True).start()

    def cut(self):
        """Drops all packets until `Network.heal`."""
        for way in self.ways:
            self.network.cut(*way)

    def carry(self):
        device = self.network.lossy
        while True:
            due = min((x[0][0] for x in self.on_the_way if x), default=None)
            if select.select([device], [], [], None if due is None else max(0.0, due - time.monotonic()))[0]:
                self.take(os.read(device, 65536))
            for packets in self.on_the_way:
                while packets and packets[0][0] <= time.monotonic():
                    os.write(device, packets.popleft()[1])

    def take(self, packet):
        last_byte_of_source = packet[15]
        direction = int(last_byte_of_source in self.left_ends)
        now = time.monotonic()
        start = max(now, self.free_at[direction])
        self.bytes += len(packet)
        if self.random.random() < self.loss or start - now > QUEUE_S:
            return
        self.free_at[direction] = start + (8 * len(packet) / self.bits_per_s if self.bits_per_s else 0)
        self.on_the_way[direction].append((self.free_at[direction] + self.delay_s, packet))
