"""The state that the cluster must reach after each fault."""

import collections
import contextlib

from tests.harness.checks import Failed
from tests.system.sites.applications import START_S
from tests.system.sites.site import RECOVERY_S
from tests.system.soak.writers import Configurations

# docs/reference/failures.md: the longest time that a stopped instance stays listed, and one query of a 1.x consumer.
INSTANCES_S = 190 + 10
# Of each writer between two checks, so that histories fill up as early on a slow machine.
PUBLISHES_MIN = 30


class Verdicts:
    def __init__(self, world, services, writers, consumers, resolvers):
        self.world, self.clock = world, world.clock
        self.services, self.writers, self.consumers, self.resolvers = services, writers, consumers, resolvers
        self.ledgers = [x for writer in writers for x in writer.ledgers]
        self.counts = collections.Counter()
        # They describe earlier faults, and so outlast a repair.
        self.lasting_warnings = set()

    def check_recovery(self):
        self.clock.await_none(self.status_problems, RECOVERY_S)
        self.clock.await_none(lambda: [f"{x.application.name} is stuck" for x in self.writers
                                       if len(x.configurations.unchecked) < PUBLISHES_MIN], START_S)
        try:
            self.clock.await_none(self.wrong_lists, INSTANCES_S)
            # Last, so that the writers have keys left for the next fault.
            with contextlib.ExitStack() as pauses:
                for writer in self.writers:
                    pauses.enter_context(writer.pause)
                for ledger in self.ledgers:
                    self.check_writes(ledger)
                self.check_listeners()
                for ledger in self.ledgers:
                    ledger.unchecked.clear()
                before = {x: x.acknowledged for x in self.ledgers}
        except Failed as failure:
            raise Failed(f"{failure}\n  nacre status: {self.status_problems() or 'healthy'}") from None
        for service in self.services:
            service.require_all()
        self.clock.await_none(lambda: [f"no write of {x.kind} succeeds" for x, count in before.items()
                                       if x.acknowledged == count], RECOVERY_S)
        self.counts["recoveries"] += 1

    def status_problems(self):
        """Warnings count too, except for `lasting_warnings`."""
        reports = {x: self.world.status(x) for x in self.world.nodes}
        return [f"nacre status on {node.ip}: {exit_status}, {problems}"
                for node, (exit_status, problems) in reports.items()
                if exit_status != 0 or any(x["name"] not in self.lasting_warnings for x in problems)]

    def check_writes(self, ledger):
        def still_wrong():
            problems = ledger.problems(self.world.east, keys)
            keys[:] = problems
            return list(problems.values())

        keys = list(ledger.allowed)
        self.clock.await_none(still_wrong, RECOVERY_S)
        self.counts["keys compared on all nodes"] += len(ledger.allowed)

    def check_listeners(self):
        def outdated():
            contents = Configurations.read(self.world.east, self.world.nodes[0], data_ids)
            return [f"{consumer.name} has {consumer.contents.get(key)} instead of {content} in {key}"
                    for consumer in self.consumers for key, content in contents.items()
                    if consumer.contents.get(key) != content]

        data_ids = [x for writer in self.writers for x in writer.configurations.listened]
        self.clock.await_none(outdated, RECOVERY_S)
        self.counts["last contents of listeners"] += len(data_ids) * len(self.consumers)

    def wrong_lists(self):
        return [f"{x.name} lists {listed} instead of {service.living()} for {service.name}"
                for x in (*self.consumers, *self.resolvers) for service in self.services
                if (listed := x.listed(service)) != service.living()]
