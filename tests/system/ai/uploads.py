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
UTF8_FLAG = 0x800
UNREADABLE, INVALID = 100004, 20002
# In GBK, the second byte of 淺 is a backslash.
FILES = skill("pdf-tools", files={"参考/淺 说明.md": "你好\r\n".encode(), "run.sh": b"true\n", ".env.sample": b"A=1\n"})
# A name in GBK is only certain if the skill mentions it.
FILES["SKILL.md"] += "Read 参考/淺 说明.md.\n".encode()

# --- real archives ---


def entries(rows, encoding, system):
    """An archive whose names lack the flag for UTF-8, which `zipfile` would set."""

    class Entry(zipfile.ZipInfo):
        def _encodeFilenameFlags(self):
            return self.filename.encode(encoding), self.flag_bits & ~UTF8_FLAG

    file = io.BytesIO()
    with zipfile.ZipFile(file, "w") as archive:
        for path, content in rows.items():
            entry = Entry(path)
            entry.create_system = system
            archive.writestr(entry, content, zipfile.ZIP_DEFLATED)
    check(not any(x.flag_bits & UTF8_FLAG for x in zipfile.ZipFile(file).infolist()), "a name has the flag for UTF-8")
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


def test_the_shallowest_main_file_counts_at_any_depth(run):
    files = FILES | {"examples/other/SKILL.md": skill("other")["SKILL.md"]}
    check_arrives(run, packed(files, "repository/skills/pdf/"), files=files)


def test_a_download_that_ends_with_small_archives_can_be_uploaded(run):
    node = started(run)
    files = skill("a", files={f"templates/{x}.xlsx": packed({"sheet.xml": b"%d" % x}) for x in range(8)})
    release(node, SKILLS, packed(files))
    release(node, SKILLS, resources.as_client(node, SKILLS, "a").body, namespaceId="other")
    check_equal(downloaded(node, "a", namespaceId="other"), files, "the files")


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


def test_a_symbolic_link_is_refused(run):
    node, file = started(run), io.BytesIO(packed(skill("a")))
    link = zipfile.ZipInfo("shared.md")
    link.create_system, link.external_attr = 3, (stat.S_IFLNK | 0o777) << 16
    with zipfile.ZipFile(file, "a") as archive:
        archive.writestr(link, "SKILL.md")
    for reason in ("shared.md", "symbolic link"):
        check_refused(node, lambda: upload(node, SKILLS, file.getvalue()), reason, UNREADABLE)


def test_a_name_with_an_uncertain_encoding_is_refused(run):
    node = started(run)
    for path, encoding in (("Übersicht.md", "cp850"), ("説明.md", "cp932"), ("淺.md", "gbk"), ("範例.md", "cp950"),
                           ("說明.md", "cp950"), ("參考.md", "cp950"), ("说明.md", "gbk")):
        archive = entries(skill("a", files={path: b"x"}), encoding, system=0)
        check_refused(node, lambda: upload(node, SKILLS, archive), "UTF-8", UNREADABLE)
    # In the Korean code page, the first name is also valid GBK.
    korean, chinese = (skill("a", files={x: b"x"}) for x in ("보고서.md", "参考/说明.md"))
    korean["SKILL.md"] += "Read 보고서.md.\n".encode()
    chinese["SKILL.md"] += "Read 参考/说明.md.\n".encode()
    check_refused(node, lambda: upload(node, SKILLS, entries(korean, "cp949", system=0)), "UTF-8", UNREADABLE)
    for files, archive in ((korean, packed(korean)), (chinese, entries(chinese, "gbk", system=0))):
        release(node, SKILLS, archive)
        check_equal(downloaded(node, "a"), files, "the files")


def test_what_clients_would_misread_is_refused(run):
    node, main = started(run), skill("a")["SKILL.md"].decode()
    for files, reason in (
        ({"SKILL.md": main.replace("things", "表格").encode("gbk")}, "not UTF-8"),
        ({"SKILL.md": main.replace("things", "résumés").encode("cp1252")}, "not UTF-8"),
        ({"SKILL.md": main.encode("utf-16")}, "not UTF-8"),
        (skill("a", files={"skill.md": b"x"}), "differ only in case"),
        (skill("a--b"), "single hyphens"),
        ({f"skills/{x}/SKILL.md": skill(x)["SKILL.md"] for x in "ab"}, "needs one SKILL.md"),
    ):
        check_refused(node, lambda: upload(node, SKILLS, packed(files)), reason, code=None)


def test_a_version_is_completed_or_refused_but_never_replaced(run):
    node = started(run)
    for written, wanted in (('"1.0"', "1.0.0"), ("1.1", "1.1.0"), ("1.10", "1.10.0"), ("2", "2.0.0")):
        check_equal(release(node, SKILLS, packed(skill("a", written))), wanted, f"the version for {written}")
    in_metadata = skill("a", "X")["SKILL.md"].replace(b"version: X", b'metadata:\n  version: "3.1"')
    check_equal(release(node, SKILLS, packed({"SKILL.md": in_metadata})), "3.1.0", "the version in the metadata")
    check_equal(release(node, SKILLS, packed(skill("a", "")), targetVersion="4.1"), "4.1.0", "the target version")
    for version in ("v1.2.0", "1.0.0+b5"):
        check_refused(node, lambda: upload(node, SKILLS, packed(skill("a", version))), f"{version} is invalid")


def test_paths_are_checked_again_in_a_download(run):
    """Anybody who may publish configurations can write a version."""
    node = started(run)
    release(node, SKILLS, packed(skill("a", files={"inside": b"x"})))
    resources.edit_stored(node, "nacre-skill-version", "a:1.0.0", "inside", "../../outside")
    check_equal(resources.as_client(node, SKILLS, "a").status, 503, "the status while the list names another content")
    resources.forget_md5s(node, SKILLS, "a")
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


# --- lists ---


def test_the_search_has_the_description_of_the_version_that_clients_get(run):
    node = started(run)

    def described(version, text):
        return packed({"SKILL.md": skill("a", version)["SKILL.md"].replace(b"Does things", text.encode())})

    def check_finds_only_the_first(when):
        for query, wanted in (("", ["First"]), ("first", ["First"]), ("second", [])):
            items = node.get(f"{resources.CLIENT}/skills/search", query=query)["data"]["pageItems"]
            check_equal([x["description"] for x in items], wanted, f"the search for '{query}' {when}")

    release(node, SKILLS, described("1.0.0", "First"))
    data_of(upload(node, SKILLS, described("2.0.0", "Second")))
    check_finds_only_the_first("beside a draft")
    data_of(change(node, "DELETE", SKILLS, "/draft", "a"))
    check_finds_only_the_first("after a deleted draft")
    release(node, SKILLS, described("2.0.0", "Second"))
    data_of(change(node, "POST", SKILLS, "/offline", "a", version="2.0.0"))
    check_finds_only_the_first("beside an offline version")


def test_none_is_private_or_has_an_owner(run):
    node = started(run)
    for kind in (SKILLS, SPECS):
        release(node, kind, packed(resources.files_with(kind, "a", "1.0.0", "text")))
        for query, count in (({"scope": "PUBLIC"}, 1), ({"scope": "PRIVATE"}, 0), ({"owner": "ann"}, 0)):
            page = node.get(f"{resources.ADMIN}/{kind}/list", pageNo=1, pageSize=10, **query)["data"]
            check_equal((page["totalCount"], len(page["pageItems"])), (count, count), f"{kind} with {query}")


# --- who may change something ---


def test_a_permission_for_services_or_configurations_covers_no_name(run):
    node = started(run, AUTH_ON)
    admin = create_admin(node)
    for part, status in (("naming", 403), ("config", 403), ("ai", 200)):
        node.token = add_user(node, admin, part, (f"public:*:{part}/*", "rw"))
        name = "x:config/y" if part == "config" else "x:naming/y"
        answers = [change(node, "POST", PROMPT, "", name, version="1.0.0", template="text"),
                   upload(node, SPECS, packed(resources.agent_spec(name)))]
        check_equal([x[0] for x in answers], [status] * 2, f"the statuses with {part}/*")
        node.token = ""


def test_the_status_warns_that_downloads_need_a_login(run):
    for variables, settings, warns in (
        ({"NACOS_AUTH_ALLOW_ANONYMOUS_AI_ENABLED": "true"}, [AUTH_ON], True),
        ({}, [AUTH_ON, "nacos.plugin.auth.nacos.anonymous.ai.enabled=true"], True),
        ({}, [AUTH_ON, "nacos.core.auth.nacos.anonymous.ai.enabled=false"], False),
    ):
        node = run.node()
        node.environment = variables
        node.start(settings=settings)
        check_equal(resources.as_client(node, SKILLS, "a").status, 403, "the status without a login")
        node.token = create_admin(node)
        check_equal("anonymous-ai-ignored" in node.problem_names(), warns, f"the warning with {variables} {settings}")
    node = started(run, "nacos.core.auth.nacos.anonymous.ai.enabled=true")
    check("anonymous-ai-ignored" not in node.problem_names(), "a warning without authentication")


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


def test_the_audit_log_names_what_was_uploaded(run):
    node = started(run)
    data_of(upload(node, SKILLS, packed(skill("pdf-tools"))))
    data_of(upload(node, SKILLS, packed(skill("real", "")), skillName="other" * 100, targetVersion="7.0.0"))
    for name in ("pdf-tools", "real"):
        wait_for(lambda x=name: f'"skillName":"{x}"' in node.request("GET", "/nacre/admin/audit")[1], f"{name}'s entry")
    check_equal(list(resources.versions_of(node, SKILLS, "real")), ["7.0.0"], "the version from the next parameter")
