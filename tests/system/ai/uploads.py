"""Archives as real programs make them, and those that a node has to refuse."""

import io
import json
import os
import random
import stat
import subprocess
import warnings
import zipfile

from tests.harness.checks import TIMEOUT_S, check, check_equal, wait_for
from tests.harness.nodes import AUTH_ON, CONFIGS
from tests.harness.program import require
from tests.harness.users import add_user, create_admin
from tests.system.ai import resources
from tests.system.ai.registry import data_of, started
from tests.system.ai.resources import PROMPT, SKILLS, SPECS, change, configs, downloaded, packed, release, skill, upload

MIB = 1 << 20
UNREADABLE, INVALID = 100004, 20002
# In GBK, the second byte of 淺 is a backslash.
FILES = skill("pdf-tools", files={"参考/淺 说明.md": "你好\r\n".encode(), "run.sh": b"true\n", ".env.sample": b"A=1\n"})

# --- real archives ---


def entries(rows, encoding, system):
    """An archive whose names lack the flag for UTF-8, which `zipfile` would set."""

    class Entry(zipfile.ZipInfo):
        def _encodeFilenameFlags(self):
            return self.filename.encode(encoding), self.flag_bits

    file = io.BytesIO()
    with zipfile.ZipFile(file, "w") as archive:
        for path, content in rows.items():
            entry = Entry(path)
            entry.create_system = system
            archive.writestr(entry, content, zipfile.ZIP_DEFLATED)
    check(not any(x.flag_bits & 0x800 for x in zipfile.ZipFile(file).infolist()), "a name has the flag for UTF-8")
    return file.getvalue()


def check_arrives(run, *archives, files=FILES):
    node = started(run)
    for archive in archives:
        release(node, SKILLS, archive)
        check_equal(downloaded(node, "pdf-tools"), files, "the files")
        data_of(change(node, "DELETE", SKILLS, "", "pdf-tools"))


def test_an_archive_of_macos(run):
    rows = {"My Skill/": b"", "My Skill/参考/": b"", "My Skill/.DS_Store": b"\0\0\0\1Bud1", "__MACOSX/": b""}
    for path, content in FILES.items():
        folder, slash, name = path.rpartition("/")
        rows |= {f"My Skill/{path}": content, f"__MACOSX/My Skill/{folder}{slash}._{name}": b"\0\5\x16\7"}
    check_arrives(run, entries(rows, "utf-8", system=3))


def test_archives_of_windows(run):
    """The Explorer writes slashes, and PowerShell 5 backslashes. Notepad adds a byte order mark."""
    files = FILES | {"SKILL.md": b"\xef\xbb\xbf" + FILES["SKILL.md"].replace(b"\n", b"\r\n")}
    rows = {f"技能/{path}": content for path, content in {"参考/": b"", **files}.items()}
    with_backslashes = {path.replace("/", "\\"): content for path, content in rows.items()}
    archives = entries(rows, "gbk", system=0), entries(with_backslashes, "gbk", system=0), packed(with_backslashes)
    check_arrives(run, *archives, files=files)


def test_archives_of_git(run):
    require("git")
    folder = run.new_folder("repository")
    for path, content in FILES.items():
        (folder / path).parent.mkdir(exist_ok=True)
        (folder / path).write_bytes(content)
    (folder / "run.sh").chmod(0o755)

    def git(*words):
        command = ["git", "-c", "user.name=test", "-c", "user.email=test@example.org", *words]
        environment = {"PATH": os.environ["PATH"], "GIT_CONFIG_NOSYSTEM": "1"}
        return subprocess.check_output(command, cwd=folder, env=environment, timeout=TIMEOUT_S)

    git("init", "-q", "-b", "main")
    git("add", ".")
    git("commit", "-q", "-m", "first")
    check_arrives(run, *(git("archive", "--format=zip", f"--prefix={x}", "HEAD") for x in ("", "pdf-tools-main/")))


# --- limits and paths ---


def check_refused(node, ask, reason, code=INVALID, status=400):
    """`ask` returns a status and a text."""
    before = configs(node)
    seen, text = ask()
    check(
        seen == status and reason in text and code in (None, json.loads(text).get("code")), f"{reason}: {seen} {text}"
    )
    check_equal(configs(node), before, f"the configurations after {text}")


def test_paths_that_leave_the_folder_are_refused(run):
    node = started(run)
    paths = ("../x", "a/../../x", "a/..", "..\\x", "a\\..\\..\\x", "/etc/x", "\\x", "C:\\x", "C:/x", "\\\\host\\x")
    for kind, files in ((SKILLS, skill("a")), (SPECS, resources.agent_spec("a"))):
        for path in paths:
            # Other files outside of the main file's folder are only dropped.
            for rows in (files, {f"a/{x}": content for x, content in files.items()}):
                archive = packed(rows | {path: b"x"})
                check_refused(node, lambda: upload(node, kind, archive), "the path", UNREADABLE)


def test_ambiguous_and_broken_archives_are_refused(run):
    node = started(run)
    whole = packed(skill("a", files={"data": random.Random(1).randbytes(1000)}))
    twice = io.BytesIO(whole)
    with zipfile.ZipFile(twice, "a") as archive, warnings.catch_warnings(action="ignore"):
        archive.writestr("SKILL.md", skill("b")["SKILL.md"])
    for data in (
        twice.getvalue(),
        packed(skill("a", files={"x/y": b"1", "x\\y": b"2"})),
        packed(skill("a", files={"x": b"1", "x/y": b"2"})),
        whole[:-30],
        whole[:600] + bytes([whole[600] ^ 1]) + whole[601:],
        b"no archive",
    ):
        check_refused(node, lambda: upload(node, SKILLS, data), "", UNREADABLE)


def test_paths_are_checked_again_in_a_download(run):
    """Anybody who may publish configurations can write a version."""
    node = started(run)
    release(node, SKILLS, packed(skill("a", files={"inside": b"x"})))
    stored = node.request("GET", CONFIGS, dataId="a:1.0.0", group="nacre-skill-version")[1]
    node.publish("a:1.0.0", stored.replace("inside", "../../outside"), group="nacre-skill-version")
    answer = resources.as_client(node, SKILLS, "a")
    check(answer.status == 500 and b"no valid files" in answer.body, f"{answer.status} {answer.body[:200]}")


def test_a_version_has_at_most_500_files(run):
    node = started(run)
    files = skill("a", files={f"ref/{x}": b"x" for x in range(499)})
    check_refused(node, lambda: upload(node, SKILLS, packed(files | {"more": b"x"})), "500 files")
    release(node, SKILLS, packed(files))
    check_equal(downloaded(node, "a"), files, "the files")


def test_a_version_has_7_mib_of_binary_files(run):
    node = started(run)
    # The second one is only too large in Base64.
    for size in (11 * MIB, 8 * MIB):
        archive = packed(skill("a", files={"data": bytes(size)}))
        check_refused(node, lambda: upload(node, SKILLS, archive), f"{10 * MIB} bytes", code=None)
    files = skill("a", files={"data": random.Random(1).randbytes(7 * MIB)})
    release(node, SKILLS, packed(files))
    check(downloaded(node, "a") == files, "the files differ")


def test_a_resource_has_at_most_200_versions_and_50_labels(run):
    node = started(run)
    for number in range(200):
        release(node, SKILLS, packed(skill("a", f"1.0.{number}")))
    labels = {f"label-{x}": "1.0.0" for x in range(50)}
    too_many = json.dumps(labels | {"more": "1.0.0"})
    check_refused(node, lambda: change(node, "PUT", SKILLS, "/labels", "a", labels=too_many), "50 labels")
    data_of(change(node, "PUT", SKILLS, "/labels", "a", labels=json.dumps(labels)))
    data_of(change(node, "POST", SKILLS, "/offline", "a", version="1.0.0"))
    next_one = packed(skill("a", "2.0.0"))
    check_refused(node, lambda: upload(node, SKILLS, next_one), "offline")
    for version in ("1.0.9", "1.0.7"):
        data_of(change(node, "POST", SKILLS, "/offline", "a", version=version))
    release(node, SKILLS, next_one)
    wanted = {"2.0.0", *(f"1.0.{x}" for x in range(200) if x != 7)}
    check_equal(set(resources.versions_of(node, SKILLS, "a")), wanted, "the versions")
    stored = {name for group, name in configs(node) if group == "nacre-skill-version"}
    check_equal(stored, {f"a:{x}" for x in wanted}, "the stored versions")


def test_only_the_owner_may_change_unpacked_files(run):
    """`unzip` applies the modes in an archive, whatever the umask."""
    node = started(run)
    release(node, SKILLS, packed(skill("tool", files={"run.sh": b"#!/bin/sh\n", "notes.txt": b"text"})))

    def modes(answer):
        check_equal(answer.status, 200, "status of the download")
        with zipfile.ZipFile(io.BytesIO(answer.body)) as archive:
            return {x.filename: stat.filemode(x.external_attr >> 16) for x in archive.infolist()}

    wanted = {"tool/SKILL.md": "-rw-r--r--", "tool/notes.txt": "-rw-r--r--", "tool/run.sh": "-rwxr-xr-x"}
    check_equal(modes(resources.as_client(node, SKILLS, "tool")), wanted, "the modes in the skill")
    node.publish("script", "#!/bin/sh\n")
    for target in (f"{CONFIGS}?export=true&ids=", f"{CONFIGS}?exportV2=true&ids=", "/nacos/v3/admin/cs/config/export",
                   "/nacre/admin/configs/export"):
        check_equal(set(modes(node.send("GET", target)).values()), {"-rw-r--r--"}, f"the modes in {target}")


# --- who may change something ---


def test_the_name_in_the_archive_needs_the_permission(run):
    node = started(run, AUTH_ON)
    admin = create_admin(node)
    writer = add_user(node, admin, "writer", ("public:*:ai/a", "rw"), ("public:*:ai/b", "r"))

    def as_user(token, *arguments, **query):
        node.token = token
        answer = upload(node, *arguments, **query)
        node.token = admin
        return answer

    node.token = admin
    for api in (resources.ADMIN, "/nacos/v3/console/ai"):
        for kind, files_of in ((SKILLS, skill), (SPECS, resources.agent_spec)):
            own, foreign = (packed(files_of(x), "a/") for x in "ab")
            claim = {resources.NAME[kind]: "a", "name": "a", "overwrite": "true"}
            check_refused(node, lambda: as_user(writer, kind, foreign, api, **claim), "", None, 403)
            check_refused(node, lambda: as_user("", kind, own, api), "", None, 403)
            check_equal(as_user(writer, kind, own, api, namespaceId="other")[0], 403, "status in another namespace")
            check_equal(data_of(as_user(writer, kind, own, api, overwrite="true")), "a", "the name")


def test_a_namespace_with_a_review_refuses_changes(run):
    node = started(run, AUTH_ON)
    node.token = create_admin(node)
    release(node, SKILLS, packed(skill("a")))
    data_of(upload(node, SKILLS, packed(skill("a", "2.0.0"))))
    resources.release_prompt(node, "a", "1.0.0", "One")
    check_equal(node.request("PUT", "/nacre/admin/review", namespaceId="public")[0], 200, "status of the review")
    for ask in (
        lambda: upload(node, SKILLS, packed(skill("a", "2.0.0", {"x": b"x"})), overwrite="true"),
        lambda: upload(node, SPECS, packed(resources.agent_spec("a"))),
        lambda: change(node, "POST", SKILLS, "/submit", "a"),
        lambda: change(node, "POST", SKILLS, "/force-publish", "a", version="2.0.0"),
        lambda: change(node, "POST", SKILLS, "/offline", "a"),
        lambda: change(node, "PUT", SKILLS, "/labels", "a", labels='{"stable":"1.0.0"}'),
        lambda: change(node, "DELETE", SKILLS, "/draft", "a"),
        lambda: change(node, "DELETE", SKILLS, "", "a"),
        lambda: change(node, "POST", PROMPT, "", "a", version="2.0.0", template="Two"),
        lambda: change(node, "DELETE", PROMPT, "", "a"),
    ):
        check_refused(node, ask, "review", None, 403)
    check_equal(downloaded(node, "a"), skill("a"), "the skill")


def test_the_audit_log_names_what_was_uploaded(run):
    node = started(run)
    data_of(upload(node, SKILLS, packed(skill("pdf-tools"))))
    data_of(upload(node, SKILLS, packed(skill("real", "")), skillName="other" * 100, targetVersion="7.0.0"))
    for name in ("pdf-tools", "real"):
        wait_for(lambda x=name: f'"skillName":"{x}"' in node.request("GET", "/nacre/admin/audit")[1], f"{name}'s entry")
    check_equal(list(resources.versions_of(node, SKILLS, "real")), ["7.0.0"], "the version from the next parameter")
