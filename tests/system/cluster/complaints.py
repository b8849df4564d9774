"""What was seen wrong: each trouble is told once, with how long it lasted."""

import collections
import dataclasses
import time

SHOWN_MAX = 4  # of each kind during each step
# The kinds that a delay can explain. Lost data is none of them.
OF_DELAYS = frozenset({"missing", "unhealthy", "told to be gone", "list refused", "write refused", "no write works",
                       "does not answer", "no longer ready", "no longer healthy"})


@dataclasses.dataclass
class Tally:
    count: int = 0
    places: set = dataclasses.field(default_factory=set)
    longest_s: float = 0.0


class Complaints:
    def __init__(self, say, clock):
        self.say, self.clock = say, clock
        self.step = "start"
        self.running = {}  # (what, who, place) -> (since when, tally)
        self.tallies = collections.defaultdict(Tally)
        self.count = 0
        self.postponed = {}  # (what, who, place) -> text, if it began on a busy machine and isn't over
        self.excused = collections.Counter()  # of each kind: postponed, and over within their step

    def add(self, what, who="", place="", text=""):
        """`who` and `place` may be empty: then it is over at once. @returns whether it is a new failure"""
        key = what, who, place
        if key in self.running or key in self.postponed:
            return False
        # Other places may notice the same delay later.
        if what in OF_DELAYS and who and (self.clock.is_busy() or any(x[:2] == key[:2] for x in self.postponed)):
            self.postponed[key] = text
            return False
        self.fail(what, who, place, text)
        return True

    def fail(self, what, who, place, text):
        self.count += 1
        tally = self.tallies[self.step, what]
        tally.count += 1
        if place:
            tally.places.add(place)
        if who:
            self.running[what, who, place] = time.monotonic(), tally
        if tally.count <= SHOWN_MAX:
            words = "FAILED", what, who, place and f"at {place}:", text
            self.say(" ".join(x for x in words if x))

    def end_step(self):
        """An excuse only postpones the verdict until here."""
        for key, text in self.postponed.items():
            self.fail(*key, f"{text}; it began on a busy machine, but has not ended".lstrip("; "))
        self.postponed.clear()

    def excuse(self, key):
        if self.postponed.pop(key, None) is not None:
            self.excused[key[0]] += 1

    def is_fine(self, what, who, place):
        self.excuse((what, who, place))
        since, tally = self.running.pop((what, who, place), (0, None))
        if tally is None:
            return
        lasted = time.monotonic() - since
        tally.longest_s = max(tally.longest_s, lasted)
        if tally.count <= SHOWN_MAX:
            self.say(f"over: {what} {who} at {place} after {lasted:.1f} s")

    def end(self, place):
        """It stopped, so whatever was wrong there is over."""
        for key in [x for x in self.postponed if x[2] == place]:
            self.excuse(key)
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
