"""The other site runs the previous release."""

from tests.harness.checks import check_equal
from tests.system.cluster.growth import grow_without_the_third
from tests.system.sites.homes import SLOW, following_each_other, home, remove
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


def test_a_site_that_records_no_moves_only_becomes_the_home_of_an_empty_group(run):
    east, west = following_each_other(run, previous="west")
    east.publish("own", "east", group="USED")
    west.publish("a", "1", group="USED")
    for node in grow_without_the_third(run, west.nodes[0], west.settings):
        node.await_warm_up()

    for groups in ("USED", "*", "DEFAULT_GROUP,USED"):
        check_text(home(east, "west", "-g", groups, status=1), "west can't record a move")
    check_equal(east.report()["mirrors"], [], "the mirrors after the refusals")
    check_equal(east.content("own", group="USED"), "east", "the content after the refusals")

    check_text(home(east, "west"), "the home of prod/DEFAULT_GROUP is west")
    west.publish("a", "2")
    east.await_content("a", "2")
    check_equal(east.try_to_publish("a", "3")[0], 403, "the status of a publish at the mirror")


def test_the_first_copy_of_a_site_that_records_no_moves_is_reported(run):
    east, west = following_each_other(run, previous="west")
    west.publish("a", "1")
    for node in grow_without_the_third(run, west.nodes[0], west.settings):
        node.await_warm_up()
    for _ in range(2):  # the second command finds a mirror with contents
        check_text(home(east, "west"), "the home of prod/DEFAULT_GROUP is west")
        check_equal(east.content("a"), "1", "the content when the command returns")


def test_a_site_that_records_no_moves_undoes_no_removal(run):
    east, west = following_each_other(run, previous="west")
    east.publish("a", "1")
    for node in grow_without_the_third(run, west.nodes[0], west.settings):
        node.await_warm_up()
    home(west, "east")
    home(west, "here")
    remove(east, "a")
    check_text(home(east, "west", status=1), "west can't record a move")
    check_equal((east.content("a"), east.report()["mirrors"]), (None, []), "the group after the refusal")
