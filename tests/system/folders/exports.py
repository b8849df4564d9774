"""What `nacre export` writes, and what it leaves alone."""

import shutil

from tests.harness.checks import check, check_equal
from tests.system.folders.repository import FOLDER, REFUSED, VERSIONS, WRONG_USAGE, has, row_of
from tests.system.folders.site import TWO

BOM = "\ufeff"
TEXTS = {
    "unix.yaml": "a: 1\nb: 2\n",
    "windows.properties": "a=1\r\nb=2\r\n",
    "mixed.txt": "one\r\ntwo\nthree\r  ",
    "marked.properties": f"{BOM}a=1\n",
    "SHOP/chinese.yaml": "问候: 你好，世界\n",
    "SHOP/large.txt": "一行 of text\n" * 140_000,
}


def test_an_export_and_an_apply_change_nothing_also_through_a_clone_for_windows(site):
    repository = site.exported(TEXTS)
    check(len(TEXTS["SHOP/large.txt"].encode()) > 2_000_000, "the large file is too small")
    check(repository.files() == TEXTS, "the files differ from the contents")
    (repository.root / "notes.txt").write_text("converted\n")
    repository.git("init", "--initial-branch", "main")
    repository.git("config", "core.autocrlf", "true")
    repository.commit()
    clone = repository.clone("--config", "core.autocrlf=true")
    check_equal((clone.root / "notes.txt").read_bytes(), b"converted\r\n", "a file outside of the folder")
    check(clone.files() == TEXTS, "Git has changed a file")
    before = site.versions()
    for x in (repository, clone):
        has(x.plan("--prune"), "6 unchanged")
        x.apply("--prune")
        x.export("--overwrite")
        check_equal(x.git("status", "--porcelain"), "", "changes by a second export")
    check_equal(site.versions(), before, "the versions")

    changed = {x: TEXTS[x] + "# 再见\n" for x in ("windows.properties", "SHOP/chinese.yaml", "SHOP/large.txt")}
    clone.write(changed)
    clone.apply()
    check(all(site.content(x) == changed[x] for x in changed), "a content differs from its file")


def test_what_git_ignores_is_neither_exported_nor_pruned(site):
    ignored = {"app-local.yaml": "a: 1\n", "SECRETS/db.properties": "password=1"}
    site.start()
    site.publish(TWO | ignored)
    repository = site.repository()
    (repository.root / ".gitignore").write_text("*-local.yaml\nSECRETS/\n")
    repository.commit()
    output = repository.export()
    for name in ("app-local.yaml", "db.properties"):
        has(row_of(output, name), "skip", "Git ignores it")
    repository.commit()
    clone = repository.clone()
    check_equal(clone.files(), TWO, "the files of a clone")
    clone.apply("--prune")
    site.check(TWO | ignored)
    (repository.root / ".gitignore").write_text("")  # a rule that comes after the export
    repository.export("-g", "SECRETS")
    (repository.root / ".gitignore").write_text("SECRETS/\n")
    repository.commit()
    repository.clone().apply("--prune")
    site.check(ignored)
    (repository.root / ".gitignore").write_text("copy/\n")
    has(repository.nacre("export", "copy", "-n", "prod"), "exported 4 configurations")


def test_apply_neither_shows_nor_publishes_the_target_of_a_link(site):
    repository = site.exported()
    (repository.home / "secret").write_text("password=of this machine")
    repository.file("link.properties").symlink_to(repository.home / "secret")
    has(row_of(site.refuses(repository), "link.properties"), "refuse", "link")
    check("of this machine" not in repository.plan(status=REFUSED), "the dry run shows the target")


def test_the_byte_order_mark_of_an_editor_is_no_change(site):
    repository = site.exported()
    repository.write({"a.yaml": BOM + TWO["a.yaml"], "b.yaml": TWO["b.yaml"].encode("utf-16")})
    has(repository.plan(), "2 unchanged")
    repository.write({"a.yaml": f"{BOM}a: 2\n"})
    repository.apply()
    site.check({"a.yaml": "a: 2\n"})
    repository.plan()


def test_an_export_names_what_it_leaves_out(site):
    site.start("nacos.core.param.check.enabled=false")
    left_out = ["cipher-aes-db", "mapping/org.Service", "dubbo/rule", "mcp-server/weather", "a:b", "nul.yaml", "COM1",
                ".hidden", "dot.", "app.yaml", "../up", "./here", ".git/config", "G/..", "default_group/other"]
    site.publish({x: "a: 1" for x in ("App.yaml", *left_out)})
    site.publish({"keyed": "c2VjcmV0"})
    site.node.publish("cipher-keyed", "c2VjcmV0", "DEFAULT_GROUP", "prod", encryptedDataKey="key")
    repository = site.repository()
    output = repository.export()
    for path in (*left_out, "cipher-keyed"):
        has(row_of(output, path.rpartition("/")[2]), "skip")
    written = {str(x.relative_to(repository.root)) for x in repository.root.rglob("*") if x.is_file()}
    names = (VERSIONS, ".gitattributes", "DEFAULT_GROUP/App.yaml", "DEFAULT_GROUP/keyed")
    check_equal(written, {f"{FOLDER}/{x}" for x in names}, "the files")
    before = site.versions()
    repository.apply("--prune")
    check_equal(site.versions(), before, "the versions after --prune")


def test_an_export_follows_no_link_out_of_its_folder(site):
    repository = site.exported(TWO | {"LINKED/c.yaml": "c: 1\n"})
    outside = repository.home / "outside"
    shutil.move(repository.folder / "LINKED", outside)
    (repository.folder / "LINKED").symlink_to(outside)
    for file in (repository.file("a.yaml"), repository.folder / VERSIONS, repository.folder / ".gitattributes"):
        file.rename(outside / f".{file.name}")
        file.symlink_to(outside / f".{file.name}")
    (outside / ".hard").hardlink_to(repository.file("b.yaml"))
    (repository.folder / "DANGLING").symlink_to(outside / "missing")
    before = {x.name: x.read_bytes() for x in outside.iterdir()}
    site.publish({x: "new: 1\n" for x in (*TWO, "LINKED/c.yaml", "LINKED/d.yaml", "DANGLING/e.yaml")})
    output = repository.export("--overwrite", "-g", "DEFAULT_GROUP", "-g", "LINKED", "-g", "DANGLING")
    for name in ("a.yaml", "c.yaml", "d.yaml", "e.yaml"):
        has(row_of(output, name), "skip", "link")
    check_equal({x.name: x.read_bytes() for x in outside.iterdir()}, before, "the files outside")


def test_an_existing_folder_keeps_its_files_and_the_commits_that_wait(site):
    repository = site.exported(TWO | {"deleted.yaml": "d: 1\n", "gone.yaml": "g: 1\n"})
    repository.write({"b.yaml": "b: waits\n", "new.yaml": "n: waits\n"})
    repository.file("gone.yaml").unlink()
    site.publish({"a.yaml": "a: hotfix\n", "more.yaml": "m: 1\n", "OTHER/o.yaml": "o: 1\n"})
    site.delete("deleted.yaml")
    files = repository.files()
    output = repository.export()
    has(row_of(output, "a.yaml"), "--overwrite")
    has(row_of(output, "more.yaml"), "-g DEFAULT_GROUP")
    check_equal(repository.files(), files, "the files without --overwrite")
    has(row_of(site.refuses(repository), "a.yaml"), "refuse")  # so the export has not recorded it

    repository.export("--overwrite")
    files["a.yaml"] = "a: hotfix\n"
    check_equal(repository.files(), files, "the files with --overwrite")
    repository.export("-g", "OTHER")
    files["OTHER/o.yaml"] = "o: 1\n"
    check_equal(repository.files(), files, "the files with another group")
    repository.export("-g", "DEFAULT_GROUP")
    check_equal(repository.files(), files | {"more.yaml": "m: 1\n"}, "the files with their own group")


def test_a_repository_that_has_its_files_already_gets_only_the_hidden_ones(site):
    site.start()
    site.publish(TWO | {"OTHER/o.yaml": "o: 1\n"})
    repository = site.repository()
    repository.write(TWO)
    (repository.folder / ".gitattributes").write_text("*.yaml diff=yaml")
    has(site.refuses(repository), "nacre export")
    repository.export()
    check_equal(repository.files(), TWO, "the files")
    has((repository.folder / ".gitattributes").read_text(), "*.yaml diff=yaml\n", "\n* -text\n")
    repository.write({"a.yaml": "a: 2\n"})
    repository.apply()
    site.check({"a.yaml": "a: 2\n"})


def test_a_merge_conflict_in_the_hidden_file_is_refused(site):
    repository = site.exported()
    with open(repository.folder / VERSIONS, "a") as file:
        file.write("<<<<<<< HEAD\n")
    has(site.refuses(repository), VERSIONS, "merge")
    has(repository.export(status=1), VERSIONS)


def test_a_forgotten_namespace_spoils_no_folder(site):
    site.start()
    site.publish({"a.yaml": "a: 1\n"})
    repository = site.repository()
    has(repository.nacre("export", FOLDER), "exported 0 configurations from the namespace public")
    repository.export()
    check_equal(repository.files(), {"a.yaml": "a: 1\n"}, "the files after the corrected command")
    for words in (["export", FOLDER, "--overwrite"], ["apply", FOLDER, "--yes"]):
        has(repository.nacre(*words, status=WRONG_USAGE), "-n")
    repository.nacre("apply", FOLDER, "--yes", "-n", "public")


def test_a_broken_link_to_a_group_prunes_nothing(site):
    repository = site.exported({"a.yaml": "a: 1\n", "SHARED/b.yaml": "b: 1\n"})
    shutil.rmtree(repository.folder / "SHARED")
    (repository.folder / "SHARED").symlink_to("../missing")
    has(site.refuses(repository, "--prune"), "SHARED")
