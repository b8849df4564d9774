"""Mirrors, and the configurations that Dubbo needs."""

import json
import os
import pathlib
import pty
import shutil
import subprocess
import uuid

from tests.harness.checks import TIMEOUT_S, check, check_equal, wait_for
from tests.harness.nodes import CONFIGS
from tests.harness.processes import PROCESSES
from tests.system.ai import resources
from tests.system.sites.services import FOLLOW_PROD, check_text, joined

HOME_EAST = ("sites", "home", "east", "-n", "prod", "--yes")
KEY = {"dataId": "a.yaml", "group": "DEFAULT_GROUP", "tenant": "prod"}


def test_a_mirror_has_all_of_its_home_and_refuses_changes(run):
    east, west = joined(run)
    contents = {"a.yaml": "name: 商城\r\n", "large.txt": "0123456789" * 300_000, **{f"c{x}": str(x) for x in range(120)}}
    for data_id, content in contents.items():
        east.publish(data_id, content, desc="a shop", type="yaml")
    west.follow(east)
    west.type(*HOME_EAST)
    for data_id, content in contents.items():
        west.await_content(data_id, content)
    details = west.nodes[0].get(CONFIGS, **KEY, show="all")
    check_equal((details["desc"], details["type"]), ("a shop", "yaml"), "the details")

    refusal = "prod/DEFAULT_GROUP is a copy; publish at east"
    for status, text in (west.try_to_publish("a.yaml", "b"), west.try_to_publish("new", "b"),
                         west.try_to_publish("a.yaml", "b", tag="gray"), west.nodes[0].request("DELETE", CONFIGS, **KEY)):
        check_equal(status, 403, text)
        check_text(text, refusal)
    check_text(west.type("configs", "publish", "a.yaml", "-", "-n", "prod", typed="b", status=1), refusal)
    check_text(west.type("sites", "remove", "east", status=1), "is the home of prod/DEFAULT_GROUP")
    west.publish("a.yaml", "local", group="LOCAL")

    east.nodes[0].request("DELETE", CONFIGS, **KEY)
    west.await_content("a.yaml", None)
    east.kill()
    west.restart(west.nodes[0])
    check_equal(west.content("c1"), "1", "a copy after a restart without the home")


def test_the_user_of_a_site_mirrors_prompts_and_skills(run):
    east, west = joined(run, is_secure=True)
    home, mirror, prod = east.nodes[0], west.nodes[0], {"namespaceId": "prod"}
    resources.release_prompt(home, "greeting", "0.0.1", "first", **prod)
    west.follow(east)
    west.type(*HOME_EAST, "-g", "*")
    packages = {resources.SKILLS: resources.skill("tool"), resources.SPECS: resources.agent_spec("reviewer")}
    for kind, files in packages.items():
        resources.release(home, kind, resources.packed(files), **prod)
    for kind, name in ((resources.PROMPT, "greeting"), (resources.SKILLS, "tool"), (resources.SPECS, "reviewer")):
        original = resources.as_client(home, kind, name, **prod)
        check_equal(original.status, 200, f"the status of {name} at its home")
        wait_for(lambda: resources.as_client(mirror, kind, name, **prod).body == original.body, f"the mirror has {name}")


def test_a_home_without_its_disks_removes_nothing(run):
    east, west = joined(run)
    east.publish("a.yaml", "a")
    west.follow(east)
    west.type(*HOME_EAST)
    west.await_content("a.yaml", "a")
    east.kill()
    east.start()
    east.publish("b.yaml", "b")
    wait_for(lambda: "site-store-changed" in west.problems(), "the status reports the new store")
    log = pathlib.Path(west.nodes[0].log.name)
    wait_for(lambda: "mirror-stopped prod/DEFAULT_GROUP: east has lost" in log.read_text(), "the log has the event")
    check_equal(west.report()["mirrors"][0]["state"], "stale", "the state of the mirror")
    check_text(west.type("status", status=10), "nacre sites home here -n NAMESPACE -g GROUP")
    check_equal((west.content("a.yaml"), west.content("b.yaml")), ("a", None), "the mirror")
    check_text(west.type(*HOME_EAST), "To be removed here (1): a.yaml")
    west.await_content("b.yaml", "b")
    west.await_content("a.yaml", None)


def test_a_home_on_an_old_copy_of_its_disks_undoes_nothing(run):
    east, west = joined(run)
    data, snapshot = east.nodes[0].folder / "node-data-1", east.folder / "snapshot"
    east.publish("a.yaml", "old")
    west.follow(east)
    west.type(*HOME_EAST)
    east.kill()
    shutil.copytree(data, snapshot)
    east.start(same_data=True)
    for data_id in ("a.yaml", "b.yaml"):
        east.publish(data_id, "new")
        west.await_content(data_id, "new")
    east.kill()
    west.restart(west.nodes[0])
    shutil.rmtree(data)
    snapshot.rename(data)
    east.start(same_data=True)
    wait_for(lambda: "site-store-changed" in west.problems(), "the status reports the old data")
    for number in range(5):
        east.publish("a.yaml", f"later {number}")
    west.restart(west.nodes[0])
    wait_for(lambda: "site-store-changed" in west.problems(), "the problem outlasts further changes and a restart")
    check_equal((west.content("a.yaml"), west.content("b.yaml")), ("new", "new"), "the mirror")
    check_text(west.type(*HOME_EAST), "To be removed here (1): b.yaml")
    west.await_content("a.yaml", "later 4")


def test_a_home_that_publishes_on_an_old_copy_of_its_disks_undoes_nothing(run):
    east, west = joined(run)
    data, snapshot = east.nodes[0].data, east.folder / "snapshot"
    east.publish("a.yaml", "old")
    west.follow(east)
    west.type(*HOME_EAST)
    east.kill()
    shutil.copytree(data, snapshot)
    east.start(same_data=True)
    for data_id in ("a.yaml", "b.yaml"):
        east.publish(data_id, "new")
        west.await_content(data_id, "new")
    for x in (east, west):
        x.kill()
    shutil.rmtree(data)
    snapshot.rename(data)
    east.start(same_data=True)
    for number in range(5):
        east.publish(f"provider{number}", "{}", group="dubbo")
    west.start(same_data=True)
    wait_for(lambda: "site-store-changed" in west.problems() or west.content("a.yaml") != "new", "the mirror compares")
    check_equal((west.content("a.yaml"), west.content("b.yaml")), ("new", "new"), "the mirror")
    check_text(west.type(*HOME_EAST), "To be removed here (1): b.yaml")
    east.publish("a.yaml", "later")
    west.await_content("a.yaml", "later")
    wait_for(lambda: not west.problems(), "the mirror is healthy")


def test_rollouts_and_other_changes_at_the_home_stop_no_mirror(run):
    east, west = joined(run)
    node = east.nodes[0]
    east.publish("a.yaml", "v: 0")
    west.follow(east)
    west.type(*HOME_EAST)

    def check_copies(content):
        """The mirror judges a copy when it makes the next one."""
        west.await_content("a.yaml", content)
        marker = uuid.uuid4().hex
        east.publish("marker", marker)
        west.await_content("marker", marker)

    def change_rollout(path, **fields):
        status, text = node.send_form("POST", f"/nacre/admin/rollouts{path}", **KEY, **fields)
        check_equal(status, 200, text)
        return json.loads(text)

    rollout = change_rollout("", content="v: 1")["id"]
    change_rollout("/widen", id=rollout, addresses="127.0.0.7")
    check_copies("v: 0")
    change_rollout("/finish", id=rollout)
    check_copies("v: 1")
    east.publish("a.yaml", "v: 2")
    west.await_content("a.yaml", "v: 2")
    east.publish("a.yaml", "v: gray", tag="gray")
    check_copies("v: 2")
    east.publish("a.yaml", "v: 2", desc="only a detail")
    wait_for(lambda: west.nodes[0].get(CONFIGS, **KEY, show="all").get("desc"), "the mirror has the detail")
    check_copies("v: 2")
    east.publish("a.yaml", "v: 3")
    west.await_content("a.yaml", "v: 3")
    east.restart(node)
    check_equal(node.request("DELETE", CONFIGS, **KEY), (200, "true"), "the removal")
    check_copies(None)


def test_a_change_while_the_operator_reads_the_differences_is_not_replaced(run):
    east, west = joined(run)
    east.publish("a.yaml", "a")
    west.follow(east)

    def confirm_after(meanwhile):
        terminal, its_end = pty.openpty()
        process = PROCESSES.start([run.nacre, *HOME_EAST[:-1]], stdin=its_end, stderr=subprocess.PIPE,
                                  env=west.environment)
        check(any(b"read-only" in x for x in process.stderr), "the differences are not shown")
        meanwhile()
        os.write(terminal, b"y\n")
        status = PROCESSES.wait(process, TIMEOUT_S)
        for x in (terminal, its_end):
            os.close(x)
        return status

    check_equal(confirm_after(lambda: west.publish("late.yaml", "b")), 1, "the status after a change")
    check_equal((west.content("late.yaml"), west.report()["mirrors"]), ("b", []), "the group")
    check_equal(confirm_after(lambda: None), 0, "the status without a change")
    west.await_content("late.yaml", None)


def test_a_review_can_exempt_the_copies_for_dubbo(run):
    east, west = joined(run, is_secure=True)
    east.publish("a.Shop", "shop-east", group="mapping")
    west.type("namespaces", "add", "prod")
    west.type("review", "on", "-n", "prod", "--yes")
    west.follow(east, *FOLLOW_PROD, "--dubbo")
    wait_for(lambda: "Add site-east to nacre review on" in west.report()["sites"][0]["problem"], "the review is named")
    check_equal(west.content("a.Shop", group="mapping"), None, "the mapping during the review")
    check("site-dubbo" in west.problems(), "the status has no warning")
    west.type("review", "on", "-n", "prod", "--exempt-users", "site-east", "--yes")
    west.await_content("a.Shop", "shop-east", group="mapping")


def test_some_groups_cannot_be_mirrors(run):
    east, west = joined(run)
    west.follow(east)
    check_text(west.type(*HOME_EAST, "-g", "mapping", status=1), "--dubbo")
    west.publish("a.yaml", "a", tag="gray")
    check_text(west.type(*HOME_EAST, status=1), "a.yaml has a gray version here")


def test_a_provider_of_dubbo_is_listed_once_its_metadata_is_here(run):
    east, west = joined(run)
    revision = "0a1b2c3d"
    east.publish("a.Shop", "shop-east", group="mapping")
    west.publish("a.Shop", "shop-west", group="mapping")
    east.register("shop-east", "10.1.0.1", metadata={"dubbo.metadata.storage-type": "remote",
                                                      "dubbo.metadata.revision": revision})
    west.follow(east, *FOLLOW_PROD)
    west.await_ips("shop-east", "10.1.0.1")
    check_text(west.type("sites", "add", "east", "--dubbo", status=1), "would lose instances of east")
    west.type("sites", "add", "east", "--dubbo", "--yes")
    wait_for(lambda: west.report()["sites"][0]["leftOut"]["withoutDubboMetadata"] == 1, "the provider waits")
    check_equal(west.ips("shop-east"), [], "the list without the metadata")
    east.publish("shop-east", "{}", group=revision)
    west.await_ips("shop-east", "10.1.0.1")
    check_equal(west.content("shop-east", group=revision), "{}", "the metadata")
    wait_for(lambda: sorted(west.content("a.Shop", group="mapping").split(",")) == ["shop-east", "shop-west"],
             "the mapping has both applications")
    check(east.content("a.Shop", group="mapping") == "shop-east", "the follower has written at the other site")
