"""Whether each version and label is kept: by three nodes, in a backup, and in an export."""

import base64
import concurrent.futures
import contextlib
import http.client
import json
import random
import time

from tests.harness import commands, web
from tests.harness.checks import check, check_equal, wait_for
from tests.harness.nodes import CONFIGS
from tests.system.ai import resources
from tests.system.ai.concurrent_changes import catch_up, started_cluster
from tests.system.ai.registry import data_of, started
from tests.system.ai.resources import ADMIN, NAME, PROMPT, SKILLS, SPECS, change, packed, release, skill, upload

# Large contents reach the other nodes in another way than small ones.
ODD_FILES = {
    "scripts/__init__.py": b"",
    "all-bytes": bytes(range(256)),
    "zero.txt": b"a\0b",
    "gbk.txt": "说明".encode("gbk"),
    "参考/lines.md": "\ufeffa\r\nb\r\u2028\x7f😀 \n\n".encode(),
    "assets/large.bin": random.Random(1).randbytes(1_000_000),
}


def fill(node, suffix=""):
    """Each kind gets an offline and two online versions, a draft, and labels. `latest` isn't the highest."""
    # The name of the AgentSpec is no valid data ID.
    for kind, name in ((PROMPT, f"support{suffix}"), (SKILLS, f"pdf-tools{suffix}"), (SPECS, f"审查 a/b{suffix}")):
        for number in range(1, 5):
            files = {**ODD_FILES, "number": b"%d" % number}
            if kind == PROMPT:
                data_of(change(node, "POST", kind, "/draft", name, template=f"{number} 你好 {{{{name}}}}\r\n"))
            else:
                files = skill(name, f"0.0.{number}", files) if kind == SKILLS else resources.agent_spec(name, files)
                data_of(upload(node, kind, packed(files), commitMsg=f"change {number}"))
            if number < 4:
                data_of(change(node, "POST", kind, "/submit", name))
        labels = json.dumps({"old": "0.0.1", "latest": "0.0.2", "canary": "0.0.3"})
        data_of(change(node, "PUT", kind, "/labels", name, labels=labels))
        data_of(change(node, "POST", kind, "/offline", name, version="0.0.1"))
        data_of(change(node, "PUT", kind, "/biz-tags", name, bizTags='["team"]'))


def everything(node):
    """What administrators and clients read."""
    found = {"configurations": resources.configs(node)}
    for kind in NAME:
        for name in resources.names(node, kind):
            found[kind, name] = resources.details(node, kind, name)
            versions = resources.versions_of(node, kind, name)
            for version in versions:
                found[kind, name, version] = node.get(f"{ADMIN}/{kind}/version", version=version, **{NAME[kind]: name})
            labels = found[kind, name]["labels"]
            for query in ({}, *({"version": x} for x in versions), *({"label": x} for x in labels)):
                answer = resources.as_client(node, kind, name, **query)
                found[kind, name, str(query)] = answer.status, answer.headers["ETag"], answer.body
    check(sum(isinstance(x, tuple) and x[0] == 200 for x in found.values()) >= 15, f"only {list(found)}")
    return found


def check_has(node, wanted, what):
    seen = everything(node)
    check_equal([x for x in {**seen, **wanted} if seen.get(x) != wanted.get(x)], [], f"what differs {what}")


def restored(run, source):
    """A new node with a backup of `source`."""
    node = run.node()
    commands.run(source, "backup", node.folder / "backup")
    commands.run(node, "restore", node.folder / "backup", "--data-dir", node.data, server=False)
    node.start(same_data=True)
    return node


def test_a_backup_keeps_each_version_and_label(run):
    node = started(run)
    fill(node)
    check_has(restored(run, node), everything(node), "after the restore")


def test_an_export_keeps_each_version_and_label(run):
    node = started(run)
    fill(node)
    for form in ("export", "exportV2"):
        other = started(run)
        archive = node.send("GET", f"{CONFIGS}?{form}=true&tenant=&ids=").body
        data_of(other.import_archive(archive))
        check_has(other, everything(node), f"after the import of an {form}")
        check_equal(data_of(change(other, "POST", SKILLS, "/submit", "pdf-tools")), "0.0.4", "the submitted draft")


def files_in(resource):
    """Those in a JSON answer."""
    return {
        x["resourceIdentifier"].replace("::", "/"): (
            base64.b64decode(x["content"]) if x["metadata"].get("encoding") == "base64" else x["content"].encode()
        )
        for x in resource.values()
    }


def test_each_node_returns_binary_and_empty_files_unchanged(run):
    nodes = started_cluster(run)
    release(nodes[0], SKILLS, packed(skill("a", files=ODD_FILES)))
    release(nodes[1], SPECS, packed(resources.agent_spec("a", ODD_FILES)))
    for node in nodes:
        catch_up(node)
        check(resources.downloaded(node, "a") == skill("a", files=ODD_FILES), f"the download from {node.address}")
        for answer in (
            node.get(f"{ADMIN}/{SKILLS}/version", skillName="a", version="1.0.0"),
            node.get(f"{resources.CLIENT}/{SPECS}", name="a"),
        ):
            check(files_in(answer["data"]["resource"]) == ODD_FILES, f"the JSON from {node.address}")
    answers = [resources.as_client(x, SKILLS, "a") for x in nodes]
    check_equal(len({(x.body, x.headers["X-Nacos-Skill-Md5"]) for x in answers}), 1, "different archives")


def draft_of(node, name, version):
    answer = node.send("GET", f"{ADMIN}/{SKILLS}/version/download?skillName={name}&version={version}")
    check_equal(answer.status, 200, f"the draft of {name}: {answer.body[:200]}")
    return resources.unpacked(answer.body, f"{name}/")


def test_one_of_two_uploads_at_once_gets_409(run):
    nodes = started_cluster(run)
    for number in range(12):
        name, pair = f"skill-{number}", (nodes[number % 3], nodes[number // 3 % 3])
        versions = ("1.0.0", "2.0.0" if number % 2 else "1.0.0")
        both = [skill(name, version, {"from": b"%d" % i}) for i, version in enumerate(versions)]
        with concurrent.futures.ThreadPoolExecutor(2) as threads:
            answers = list(threads.map(lambda node, x: upload(node, SKILLS, packed(x)), pair, both))
        statuses = [x[0] for x in answers]
        check_equal(sorted(statuses), [200, 409], f"the statuses of {answers}")
        winner = statuses.index(200)
        for node in nodes:
            catch_up(node)
            check_equal(resources.versions_of(node, SKILLS, name), {versions[winner]: "draft"}, "the versions")
            check_equal(draft_of(node, name, versions[winner]), both[winner], "the files")
    check_equal(len(resources.configs(nodes[0])), 2 * 12, "configurations")


def leader_of(nodes):
    return wait_for(lambda: [x for x in nodes if x.get("/nacre/admin/store").get("role") == "leader"], "a leader")[0]


def upload_and_kill(node, archive, victim, after_s):
    """Without `after_s`, only half of the request is sent. @returns whether it was acknowledged"""
    body = web.multipart(file=archive)
    with contextlib.closing(http.client.HTTPConnection(node.address, timeout=node.patience_s)) as connection:
        headers = {"Content-Type": web.MULTIPART, "Content-Length": len(body)}
        connection.request("POST", f"{ADMIN}/{SKILLS}/upload", body[: None if after_s else len(body) // 2], headers)
        time.sleep(after_s)
        victim.kill()
        with contextlib.suppress(ConnectionError, http.client.HTTPException):
            return connection.getresponse().status == 200
    return False


def test_no_version_is_half_there_after_a_node_was_killed(run):
    nodes = started_cluster(run)
    archive = packed(skill("first", files=ODD_FILES))
    began = time.monotonic()
    data_of(upload(nodes[0], SKILLS, archive))
    upload_s = time.monotonic() - began
    acknowledged = {"first"}
    # The moments only spread the kills over an upload. Any of them is right.
    for number, share in enumerate((0, 0.2, 0.4, 0.6, 0.8, 1, 1.2)):
        name, node = f"skill-{number}", nodes[number % 3]
        victim = leader_of(nodes) if number % 2 else node
        if upload_and_kill(node, packed(skill(name, files=ODD_FILES)), victim, share * upload_s):
            acknowledged.add(name)
        victim.start(same_data=True)
        for x in nodes:
            catch_up(x)
    for node in nodes:
        stored = resources.names(node, SKILLS)
        check(
            acknowledged <= set(stored) and "skill-0" not in stored,
            f"{stored} are stored, {acknowledged} were acknowledged",
        )
        for name in stored:
            check(draft_of(node, name, "1.0.0") == skill(name, files=ODD_FILES), f"{name} differs on {node.address}")
        wanted = {x for name in stored for x in (("nacre-skill", name), ("nacre-skill-version", f"{name}:1.0.0"))}
        check_equal(set(resources.configs(node)), wanted, "the configurations")
    print(f"  of 7 interrupted uploads, {len(acknowledged) - 1} were acknowledged, and {len(stored) - 1} stored")
