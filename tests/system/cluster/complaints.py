"""What was seen wrong: each trouble is told once, with how long it lasted."""

import collections
import dataclasses
import time

SHOWN_MAX = 4  # of each kind during each step
# A busy machine explains none of these.
NEVER_EXCUSED = frozenset({"the test itself", "bad log", "bad end", "ended by itself", "never ready", "never back"})


@dataclasses.dataclass
class Tally:
    count: int = 0
    places: set = dataclasses.field(default_factory=set)
    longest_s: float = 0.0


class Complaints:
    def __init__(self, say, clock):
        self.say, self.clock = say, clock
        self.step = "start"
        self.tolerated = frozenset()  # kinds that are no fault of the nodes under test
        self.running = {}  # (what, who, place) -> (since when, tally)
        self.tallies = collections.defaultdict(Tally)
        self.count = 0
        self.not_judged = collections.Counter()
        self.excused = set()  # (what, who) that began while the machine was busy, and isn't over

    def add(self, what, who="", place="", text=""):
        """`who` and `place` may be empty: then it is over at once. @returns whether it is new"""
        key = what, who, place
        if key in self.running:
            return False
        is_excused = what not in NEVER_EXCUSED and (self.clock.is_busy() or (what, who) in self.excused)
        if is_excused and who:
            self.excused.add((what, who))
        if is_excused or what in self.tolerated:
            self.not_judged[what] += 1
            return False
        self.count += 1
        tally = self.tallies[self.step, what]
        tally.count += 1
        if place:
            tally.places.add(place)
        if who:
            self.running[key] = time.monotonic(), tally
        if tally.count <= SHOWN_MAX:
            words = "FAILED", what, who, place and f"at {place}:", text
            self.say(" ".join(x for x in words if x))
        return True

    def is_fine(self, what, who, place):
        self.excused.discard((what, who))
        since, tally = self.running.pop((what, who, place), (0, None))
        if tally is None:
            return
        lasted = time.monotonic() - since
        tally.longest_s = max(tally.longest_s, lasted)
        if tally.count <= SHOWN_MAX:
            self.say(f"over: {what} {who} at {place} after {lasted:.1f} s")

    def end(self, place):
        """It stopped, so whatever was wrong there is over."""
        for what, who, where in [x for x in self.running if x[2] == place]:
            since, tally = self.running.pop((what, who, where))
            tally.longest_s = max(tally.longest_s, time.monotonic() - since)

    def sums(self):
        now = time.monotonic()
        for since, tally in self.running.values():
            tally.longest_s = max(tally.longest_s, now - since)
        for (step, what), x in self.tallies.items():
            where = f" at {', '.join(sorted(x.places))}" if x.places else ""
            longest = f", for {x.longest_s:.1f} s at most" if x.longest_s else ""
            yield f"FAILED {step}: {x.count} times {what}{where}{longest}"
        for what, count in self.not_judged.items():
            yield f"not judged: {count} times {what}"
