"""Nacos' calls on an override with several parts."""

from tests.harness.checks import check_equal
from tests.harness.nodes import INSTANCE
from tests.system.inspector.site import SECOND, register
from tests.system.overrides.parts import DISK, METADATA, WEIGHT
from tests.system.overrides.shop import without

UPDATES = INSTANCE, "/nacos/v2/ns/instance", "/nacos/v3/admin/ns/instance", "/nacos/v3/admin/ns/instance/partial"


def of_other_kinds(parts, kind):
    return {key: x for key, x in parts.items() if key[0] != kind}


def test_an_update_with_enabled_replaces_the_whole_override_and_pins_both_values(site):
    node = site.open()
    site.set_all_parts(**{"for": "1h"})
    site.nacos("PUT", weight=4, enabled="true")
    site.await_second(4)
    check_equal({key: x["until"] for key, x in site.parts().items()}, {("online", ""): None, ("weight", ""): None},
                "the parts")
    register(node, SECOND, enabled="false", weight=2)
    reported = node.get("/nacre/admin/why", instance=SECOND)["instances"][0]["reported"]
    check_equal(reported["enabled"], False, "what the application has registered")
    site.await_second(4)


def test_an_update_without_enabled_keeps_an_instance_offline(site):
    site.open()
    for weight, path in enumerate(UPDATES, 2):
        site.command("offline", "--reason", "new disk")
        entry = site.parts()[DISK]
        site.nacos("PUT", path, weight=weight, metadata=f'{{"lane":"{weight}"}}')
        check_equal(site.parts().get(DISK), entry, f"the offline entry after {path}")
        site.await_second(None)
        site.clear("--reason", "new disk")
        site.await_second(weight, str(weight))


def test_an_update_enables_an_instance_on_request_or_if_an_update_has_disabled_it(site):
    site.open()
    for weight, path in enumerate(UPDATES, 2):
        site.nacos("PUT", path, enabled="false")
        site.await_second(None)
        site.nacos("PUT", path, weight=weight)
        site.await_second(weight)
        site.command("offline", "--reason", "new disk")
        site.await_second(None)
        site.nacos("PUT", path, weight=weight, enabled="true")
        site.await_second(weight)


def test_a_patch_changes_only_what_it_names(site):
    site.open(nodes=3)
    site.set_all_parts(**{"for": "1h"})
    before = site.parts()
    site.nacos("PATCH", weight=4)
    check_equal(of_other_kinds(site.parts(), "weight"), without(before, WEIGHT), "after a weight")
    site.await_second(None)
    site.nacos("PATCH", enabled="true")
    site.await_second(4, "blue")
    check_equal(site.parts()[METADATA], before[METADATA], "the metadata")


def test_a_metadata_batch_changes_only_the_metadata(site):
    site.open()
    site.set_all_parts(**{"for": "1h"})
    before = site.parts()
    site.nacos("PUT", f"{INSTANCE}/metadata/batch", metadata='{"zone":"a"}')
    check_equal(site.override()["metadata"], {"lane": "blue", "zone": "a"}, "the metadata")
    site.nacos("DELETE", f"{INSTANCE}/metadata/batch", metadata='{"lane":""}')
    check_equal(site.override()["metadata"], {"zone": "a"}, "the metadata after a removal")
    check_equal(of_other_kinds(site.parts(), "metadata"), without(before, METADATA), "the other parts")
    site.await_second(None)


def test_a_command_keeps_what_an_update_has_set(site):
    site.open()
    site.nacos("PUT", weight=4, enabled="false", metadata='{"lane":"blue"}')
    site.command("offline", "--reason", "new disk")
    check_equal(set(site.parts()), {DISK, ("offline", ""), ("weight", ""), ("metadata", "")}, "the parts")
    site.clear("--reason", "new disk")
    check_equal(site.override()["enabled"], False, "enabled after the command's entry has ended")
    site.command("online")
    site.await_second(4, "blue")
