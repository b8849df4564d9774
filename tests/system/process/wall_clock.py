"""A wall clock that is set back."""

import time

from tests.harness.checks import NeedsPlainBuild, Unavailable
from tests.harness.processes import is_emulated, is_sanitized
from tests.system.linearizable.clock import Clock, built_library

# The main loop of a node has run several times after this.
SOME_ROUNDS_S = 1


def test_a_node_stops_although_its_wall_clock_is_set_back(node):
    if is_sanitized(node.binary) or is_emulated(node.binary):
        raise NeedsPlainBuild("this node can't preload a library")
    library = built_library(node.folder)
    if not library:
        raise Unavailable("needs cc")
    Clock(node, library)
    node.environment["STEPPED_CLOCK_FALL_S"] = str(2 * node.patience_s)
    node.start()
    time.sleep(SOME_ROUNDS_S)
    node.stop()
