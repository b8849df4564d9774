"""Data folders that released versions wrote (tests/data/README.md)."""

import json
import pathlib
import shutil
import time

from tests.harness.checks import check, wait_for
from tests.harness.nodes import Node, cluster

DATA = pathlib.Path(__file__).resolve().parents[2] / "data"

# Values that differ from one process run to the next.
CHANGING = {"cacheMillis", "checksum", "lastRefTime", "lastUpdatedTime", "revision", "timestamp"}


def contains(answer, expected):
    """Whether `answer` has everything that `expected` has. It may have more keys, and lists in
    another order."""
    if isinstance(expected, dict) and isinstance(answer, dict):
        return all(
            key in answer and contains(answer[key], value)
            for key, value in expected.items()
            if key not in CHANGING
        )
    if isinstance(expected, list) and isinstance(answer, list):
        rest = list(answer)
        for wanted in expected:
            found = next((x for x in rest if contains(x, wanted)), None)
            if found is None:
                return False
            rest.remove(found)
        return not rest
    return answer == expected


def unpack(archive, home):
    """@returns the folder that the archive contains"""
    shutil.unpack_archive(archive, home)
    return home / archive.name.removesuffix(".tar.xz")


def stored_folders(folder):
    """The data folder of each node."""
    return sorted(folder.glob("node-*")) or [folder / "data"]


def read(file):
    return json.loads(file.read_text()) if file.exists() else {}


def without_ended(answer):
    """The answer without the overrides that have ended since it was written."""
    if not isinstance(answer, dict) or "overrides" not in answer:
        return answer
    left = [x for x in answer["overrides"] if not x["until"] or x["until"] > time.time() * 1000]
    return {**answer, "overrides": left, "found": len(left)}


def log_in(node, user, password):
    path = "/nacos/v1/auth/login"
    status, text = node.request("POST", path, username=user, password=password)
    return status == 200 and json.loads(text)["accessToken"]


def check_answers(node, folder):
    """Each user gets what they got from the version that wrote the folder."""
    protected = read(folder / "protected.json")
    tokens = {
        user: wait_for(lambda: log_in(node, user, password), f"{folder.name}: {user} logs in")
        for user, password in protected.get("passwords", {}).items()
    }
    expected = {**read(folder / "expected.json"), **protected.get("requests", {})}
    for name, wanted in expected.items():
        node.token = tokens.get(wanted.get("user", "nacos"), "")

        def answers_alike():
            status, text = node.request("GET", wanted["path"], **wanted["params"])
            if status != 200 or wanted["status"] != 200:
                return status == wanted["status"]
            return contains(json.loads(text), without_ended(wanted["json"]))

        wait_for(answers_alike, f"{folder.name}: the old answer to '{name}'")


def start_together(nodes, settings=()):
    """Members that all start on old data first look for one that still runs."""
    for node in nodes:
        node.launch(same_data=True, settings=settings)
    for node in nodes:
        wait_for(node.is_ready, "the node is ready")


def open_folders(nodes, folder):
    """Starts each node on its data folder."""
    for node, stored in zip(nodes, stored_folders(folder)):
        stored.rename(node.folder / f"node-data-{node.starts}")
    settings = []
    if (folder / "protected.json").exists():
        # By default, the history is deleted after 30 days.
        settings = ["nacos.core.auth.enabled=true", "nacos.config.retention.days=0"]
    start_together(nodes, settings)


def test_a_lone_node_opens_the_data_of_released_versions(node):
    archives = sorted(DATA.glob("store-*-lone.tar.xz"))
    check(archives, f"no data in {DATA}")
    for archive in archives:
        folder = unpack(archive, node.folder)
        lone = Node(node.binary, folder, node.log)
        open_folders([lone], folder)
        check_answers(lone, folder)
        lone.stop()


def test_a_cluster_opens_the_data_of_released_versions(node):
    archives = sorted(DATA.glob("store-*-three.tar.xz"))
    check(archives, f"no data in {DATA}")
    for archive in archives:
        folder = unpack(archive, node.folder)
        home = node.folder / f"{folder.name}-nodes"
        home.mkdir()
        nodes = cluster(node.binary, home, [node.log] * 3)
        open_folders(nodes, folder)
        for member in nodes:
            check_answers(member, folder)
        for member in nodes:
            member.stop()
