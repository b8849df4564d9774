"""A wall clock that is set back."""

import time

from tests.harness.checks import Unavailable
from tests.harness.processes import is_emulated, is_sanitized
from tests.system.linearizable.clock import Clock, built_library

# The main loop of a node has run several times after this.
SOME_ROUNDS_S = 1


def test_a_node_stops_although_its_wall_clock_is_set_back(node):
    library = built_library(node.folder)
    if not library or is_sanitized(node.binary) or is_emulated(node.binary):
        raise Unavailable("needs cc, and a node that can preload a library")
    Clock(node, library)
    node.environment["STEPPED_CLOCK_FALL_S"] = str(2 * node.patience_s)
    node.start()
    time.sleep(SOME_ROUNDS_S)
    node.stop()
