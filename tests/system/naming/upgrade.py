"""What a cluster brings along from the previous release, and takes back to it."""

from tests.system.naming.clocks import WRONG_BY_S, Reader, restart_all
from tests.system.naming.site import start_together


def test_time_that_got_ahead_before_an_upgrade_survives_restarts(site):
    nodes = site.cluster()
    clocks = [site.wall_clock(x, WRONG_BY_S) for x in nodes]
    for node in nodes:
        node.binary = str(site.run.options.previous)
    start_together(*nodes)
    reader = Reader(nodes)
    reader.read("with all clocks ahead", lead_s=WRONG_BY_S)
    for clock in clocks:
        clock.step_to(0)
    for step, binary in (("the upgrade", site.run.nacre), ("going back", site.run.options.previous)):
        for node in nodes:
            node.stop()
            node.binary = str(binary)
            node.start()
            reader.read(f"after {step} at {node.name}")
        restart_all(nodes, reader)
