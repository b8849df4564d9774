"""The other site runs the previous release."""

from tests.harness.checks import check_equal
from tests.harness.snapshots import write_snapshots
from tests.system.sites.homes import SLOW, following_each_other, home
from tests.system.sites.services import check_text


def test_a_move_to_an_older_site_and_back(run):
    east, west = following_each_other(run, settings=SLOW, previous="west")
    east.publish("a", "1")
    home(west, "east")
    east.publish("a", "2")
    home(east, "west")
    check_equal(west.content("a"), "2", "the content when the old home's command returns")
    home(west, "here")
    west.publish("a", "3")
    east.await_content("a", "3")

    east.kill()
    west.publish("a", "4")
    east.start(same_data=True)
    home(east, "here", "-g", "*")
    check_equal(east.content("a"), "4", "the content at the new home")
    east.publish("a", "5")
    check_text(home(east, "west", status=1), "west lacks changes of this site (1): a.")
    home(west, "east")
    west.await_content("a", "5")


def test_a_site_keeps_its_mirrors_and_moves_through_an_upgrade_and_back(run):
    east, west = following_each_other(run, previous="west")
    [node] = west.nodes
    east.publish("a", "0")
    home(west, "east")
    for number, binary in enumerate((run.nacre, run.options.previous), 1):
        write_snapshots([node])
        node.binary = binary
        west.restart(node)
        node.await_warm_up()
        check_equal(west.try_to_publish("a", "refused")[0], 403, "the status of a publish at the mirror")
        east.publish("a", f"east {number}")
        home(east, "west")
        home(west, "here")
        check_equal(west.content("a"), f"east {number}", "the content at the new home")
        west.publish("a", f"west {number}")
        home(west, "east")
        home(east, "here")
        check_equal(east.content("a"), f"west {number}", "the content after the way back")
