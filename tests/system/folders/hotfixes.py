"""Which versions a folder may replace."""

from tests.harness.checks import check, check_equal, wait_for
from tests.harness.commands import run
from tests.system.folders.repository import VERSIONS, Configs, has, row_of
from tests.system.folders.site import TWO
from tests.system.publishing.command import NAMESPACE, add_namespaces


def test_each_way_back_is_a_change_by_hand(site):
    names = ("rollback", "undo", "restore", "publish")
    repository = site.exported(dict.fromkeys(names, "exported"))
    for content in ("good", "bad"):
        repository.write(dict.fromkeys(names, content))
        repository.apply()
    site.roll_back("rollback", changes=3)
    for name, place in (("undo", 0), ("restore", 1)):
        repository.nacre("configs", name, name, site.history(name)[place]["id"], "-n", NAMESPACE)
    site.publish({"publish": "exported"})  # the MD5 of a recorded version
    output = site.refuses(repository)
    for name in names:
        has(row_of(output, name), "refuse", "127.0.0.1 changed it at 20", "export --overwrite", "add --overwrite")
    repository.apply("--overwrite")
    site.check(dict.fromkeys(names, "bad"))


def test_a_revert_after_a_rollback_passes_and_an_export_records_it(site):
    repository = site.exported()
    repository.commit()
    repository.write({"a.yaml": "a: bad\n"})
    repository.commit()
    repository.apply()
    site.roll_back("a.yaml", changes=2)
    repository.git("revert", "--no-edit", "HEAD")
    has(repository.apply(), "2 unchanged")
    forgetful = repository.clone()
    forgetful.write({"a.yaml": "a: 2\n"})
    site.refuses(forgetful)
    repository.export("--overwrite")
    repository.write({"a.yaml": "a: 2\n"})
    repository.apply()
    site.check({"a.yaml": "a: 2\n"})


def test_a_deletion_by_hand_counts_while_the_history_has_it(site):
    repository = site.exported()
    site.delete("a.yaml")
    has(row_of(site.refuses(repository), "a.yaml"), "deleted it at 20", "delete the file")
    repository.apply("--overwrite")
    site.check(TWO)
    site.delete("a.yaml")
    site.node.stop()
    site.node.start(same_data=True, settings=["nacre.configs.history-total-bytes=1"])
    site.publish({"OTHER/filler": "1"})
    wait_for(lambda: not site.history("a.yaml"), "the history is gone")
    repository.apply()
    site.check(TWO)


def test_two_repositories_share_a_group(site):
    site.start()
    first, second = site.repository(), site.repository()
    for repository, name in ((first, "a.yaml"), (second, "b.yaml")):
        repository.write({name: TWO[name], f"old-{name}": "old: 1\n"})
        repository.export()
        repository.apply("--prune")
    check(first.mark() != second.mark(), "the folders have the same ID")
    first.export("--overwrite")
    first.file("old-a.yaml").unlink()
    first.apply("--prune")
    site.check(TWO | {"old-a.yaml": None, "old-b.yaml": "old: 1\n"})
    first.write({"b.yaml": "b: taken\n"})
    has(row_of(site.refuses(first), "b.yaml"), "refuse")


def test_a_restored_cluster_gets_the_later_commits_and_keeps_its_hotfix(site):
    repository = site.exported(TWO | {"c.yaml": "c: 1\n"})
    repository.write({"a.yaml": "a: 2\n"})
    repository.apply()
    backup = repository.home / "nacre.backup"
    run(site.node, "backup", backup, "--data-dir", site.node.data, "--port", site.node.port, server=False)
    later = {"a.yaml": "a: 3\n", "b.yaml": "b: 2\n", "new.yaml": "n: 1\n"}
    repository.write(later)
    repository.apply()
    site.node.stop()
    run(site.node, "restore", backup, "--replace", "--data-dir", site.node.data, "--port", site.node.port, server=False)
    site.node.start(same_data=True)
    site.check({"a.yaml": "a: 2\n", "b.yaml": "b: 1\n", "new.yaml": None})
    site.publish({"c.yaml": "c: hotfix\n"})
    has(site.refuses(repository), "1 refused")
    repository.export("--overwrite")
    repository.apply()
    site.check(later | {"c.yaml": "c: hotfix\n"})


def test_one_folder_serves_two_clusters(site):
    repository = site.exported()
    other = Configs(site.new_node())
    other.node.start()
    add_namespaces(other.node, NAMESPACE)
    other.publish({"OTHER/filler": "1"} | TWO)
    repository.export(NACRE_SERVER=other.node.address)
    check_equal((repository.folder / VERSIONS).read_text().count("/a.yaml\t"), 2, "recorded versions of a file")
    repository.write({"a.yaml": "a: 2\n"})
    for x in (site, other):
        repository.apply(NACRE_SERVER=x.node.address)
        x.check({"a.yaml": "a: 2\n"})
