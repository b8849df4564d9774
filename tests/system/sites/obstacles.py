"""One request or one content never stops the other copies."""

import itertools
import random
import uuid

from tests.harness.bit_rot import flip_bits
from tests.harness.checks import check_equal, eventually, wait_for
from tests.harness.nodes import AUTH_OFF
from tests.harness.peers import nginx
from tests.system.sites.homes import home
from tests.system.sites.services import check_text, joined
from tests.system.sites.site import RECOVERY_S, Site


def behind_nginx(run):
    east, west = Site(run, "east", is_secure=False, settings=[AUTH_OFF]), Site(run, "west", is_secure=False)
    east.start()
    west.start()
    west.type("sites", "add", "east", nginx.start(run, east.nodes).url)
    return east, west


def test_long_data_ids_pass_nginx(run):
    east, west = behind_nginx(run)
    data_ids = [f"com.example.mall.catalog.api.ProductQueryService{x}:1.0.0:prod.condition-router" for x in range(120)]
    for x in data_ids:
        east.publish(x, x)
    home(west, "east")
    for x in data_ids:
        west.await_content(x, x)


def test_many_groups_pass_nginx(run):
    east, west = behind_nginx(run)
    namespace, groups = str(uuid.uuid4()), [f"order-service-{x}" for x in range(100)]
    for x in groups:
        east.publish("a", "1", namespace=namespace, group=x)
        home(west, "east", "-n", namespace, "-g", x)
    for x in groups:
        east.publish("a", "2", namespace=namespace, group=x)
    for x in groups:
        west.await_content("a", "2", namespace=namespace, group=x)


def test_a_missing_content_is_no_removal_and_blocks_nothing(run):
    east, west = joined(run)
    east.publish("b", "old")
    west.follow(east)
    home(west, "east")
    west.await_content("b", "old")
    west.kill()
    damaged = "damaged " * 100
    for data_id, content in (("a", "1"), ("b", damaged), ("c", "1")):
        east.publish(data_id, content)
    fillers = itertools.count()

    def has_shortened_its_log():
        """Otherwise, the node would repair the content."""
        east.publish("filler", f"{next(fillers):08}" * 25_000, group="OTHER")
        return east.nodes[0].get("/nacre/admin/store")["firstIndex"] > 20

    eventually(has_shortened_its_log, RECOVERY_S, "the log is shortened")
    east.nodes[0].stop()
    check_equal(flip_bits(east.nodes[0].folder / "node-data-1", [damaged], random.Random(1)), [damaged], "the damage")
    east.start(same_data=True)
    west.start(same_data=True)
    for data_id in "ac":
        west.await_content(data_id, "1")
    (mirror,) = wait_for(lambda: [x for x in west.report()["mirrors"] if x["problem"]], "the problem is reported")
    check_text(mirror["problem"], "b has no intact content at east")
    check_equal((mirror["state"], west.content("b")), ("stale", "old"), "the mirror")
    east.publish("b", "new")
    west.await_content("b", "new")
    west.await_state("prod/DEFAULT_GROUP", "current", "mirrors")
