"""What `nacre apply` shows, publishes, refuses and prunes."""

import os
import pty
import shutil

from tests.harness.checks import TIMEOUT_S, check, check_equal, wait_for
from tests.harness.nodes import AUTH_ON, SHORT_WARM_UP
from tests.harness.processes import PROCESSES
from tests.system.folders.repository import FOLDER, REFUSED, WOULD_CHANGE, has, row_of
from tests.system.folders.site import TWO
from tests.system.publishing.command import NAMESPACE, ROLLOUTS, add_namespaces


def test_a_dry_run_shows_the_differences_and_a_run_shows_no_contents(site):
    repository = site.exported()
    site.publish({"details": "{}"}, type="json", desc="the description", appName="shop", configTags="x,y")
    repository.export("-g", "DEFAULT_GROUP")
    changed = {"a.yaml": "a: hush\n", "NEW/n.properties": "n=hush\n", "details": '{"d": "hush"}'}
    repository.write(changed | {"./README.md": "text", ".a.yaml.swp": "text", ".idea/workspace.xml": "<"})
    before = site.versions()
    has(repository.plan(status=WOULD_CHANGE), "- a: 1\n+ a: hush\n", "+ n=hush", "1 to add, 2 to replace", "1 unchanged")
    has(repository.nacre("apply", FOLDER, "-n", NAMESPACE, status=REFUSED), "--yes")
    check_equal(site.versions(), before, "the versions")

    commit = repository.commit()
    output = repository.apply("--message", commit)
    check("hush" not in output, output)
    site.check(changed)
    check_equal(len(site.versions()), 4, "the number of configurations")
    check_equal(site.details("NEW/n.properties")["type"], "properties", "the format of a new file")
    check_equal([site.details("details")[x] for x in ("type", "desc", "appName", "configTags")],
                ["json", "the description", "shop", "x,y"], "the details")
    wait_for(lambda: f"{commit} {repository.mark()}" in repository.nacre("configs", "history", "a.yaml", "-n", NAMESPACE),
             "the history has the commit")
    repository.plan()


def test_a_long_message_keeps_the_id_of_the_folder(site):
    repository = site.exported()
    for number, message in enumerate(("修" * 2000, "subject\n\nbody", "")):
        repository.write({"a.yaml": f"a: changed {number}\n"})
        repository.apply("--message", message)


def answer_after(repository, meanwhile, answer, *words):
    """Runs `apply` on a terminal, and calls `meanwhile` while it asks. @returns its status and output"""
    terminal, its_end = pty.openpty()
    log = repository.home / "output"
    with open(log, "w") as output:
        process = PROCESSES.start([repository.run.nacre, "apply", FOLDER, "-n", NAMESPACE, *words], cwd=repository.root,
                                  env=repository.environment(), stdin=its_end, stdout=output, stderr=output)
    wait_for(lambda: "[y/N]" in log.read_text() or process.poll() is not None, "the command asks")
    meanwhile()
    os.write(terminal, answer)
    status = PROCESSES.wait(process, TIMEOUT_S)
    os.close(its_end)
    os.close(terminal)
    return status, log.read_text()


def test_a_publish_between_plan_and_write_stays(site):
    repository = site.exported()
    repository.write({"a.yaml": "a: 2\n"})
    check_equal(answer_after(repository, lambda: None, b"n\n")[0], REFUSED, "exit status after a no")
    site.check(TWO)
    repository.write({"new.yaml": "n: 1\n"})
    repository.file("b.yaml").unlink()
    for name in ("a.yaml", "new.yaml", "b.yaml"):  # removals come last
        status, output = answer_after(repository, lambda x=name: site.publish({x: "by: hand\n"}), b"y\n", "--prune",
                                      "--overwrite")
        check_equal(status, REFUSED, f"exit status after a publish of {name}: {output}")
        has(output, "has changed")
        site.check({name: "by: hand\n"})
    repository.write({"a.yaml": "a: 3\n"})
    check_equal(answer_after(repository, lambda: None, b"y\n")[0], 0, "exit status after a yes")
    site.check({"a.yaml": "a: 3\n", "new.yaml": "n: 1\n"})


def test_an_interrupted_run_can_be_repeated(site):
    repository = site.exported()
    contents = {f"{x}.txt": str(x) * 3_000_000 for x in range(5)}  # they need several requests
    repository.write(contents)
    status, output = answer_after(repository, lambda: site.publish({"4.txt": contents["4.txt"]}), b"y\n")
    check_equal(status, REFUSED, f"exit status: {output}")
    has(output, "run it again")
    check(site.content("0.txt") == contents["0.txt"], "the first request has not written its file")
    repository.apply()
    check(all(site.content(x) == contents[x] for x in contents), "a content differs from its file")


def test_all_refused_files_are_named_and_nothing_is_written(site):
    site.start(AUTH_ON)
    site.publish(TWO | {"rolling.yaml": "r: 1\n", "READ/r.yaml": "r: 1\n", "old-broken.json": "{",
                        "READ/same.yaml": "s: 1\n"})
    repository = site.repository("ci", ("prod:DEFAULT_GROUP:config/*", "rw"), ("prod:READ:config/*", "r"))
    repository.export()
    site.send("POST", ROLLOUTS, "rolling.yaml", content="r: 2\n")
    repository.write({"a.yaml": "a: 2\n"})
    repository.apply()  # the problems of unchanged files don't count

    site.publish({"b.yaml": "b: hotfix\n"})
    refused = {"broken.yaml": ("a: hush\n\tb: [", "not valid YAML"), "empty.yaml": ("", "content"),
               "blank.yaml": (" \n", "content"), "latin.txt": (b"hush \xe4\xf6", "UTF-8"),
               "cipher-db": ("hush", "encrypted"), "rolling.yaml": ("r: hush\n", "rollout"),
               "READ/r.yaml": ("r: hush\n", "permission"), "CLOSED/c.yaml": ("c: hush\n", "permission"),
               "a name.yaml": ("n: hush\n", ""), "b.yaml": ("b: hush\n", "nacos changed it at 20")}
    repository.write({"a.yaml": "a: 3\n"} | {x: content for x, (content, _) in refused.items()})
    output = site.refuses(repository)
    for path, (_, reason) in refused.items():
        has(row_of(output, path.rpartition("/")[2]), "refuse", reason)
    check("hush" not in output, output)
    has(site.refuses(repository, "--overwrite", "--force"), f"{len(refused) - 2} refused")


def test_a_broken_file_is_refused_after_many_that_are_slow_to_check(site):
    repository = site.exported()
    repository.write({f"slow-{x}.yaml": f"k: [{'1,' * 50_000}1]\n" for x in range(38)} | {"z.yaml": "a: ["})
    has(row_of(repository.apply(status=REFUSED), "z.yaml"), "refuse")
    check_equal(len(site.versions()), len(TWO), "the number of configurations")


def test_a_wrong_namespace_or_folder_is_refused(site):
    repository = site.exported()
    has(repository.nacre("apply", FOLDER, "-n", "prdo", "--yes", status=REFUSED), "no namespace prdo")
    has(repository.nacre("export", "other", "-n", "prdo", status=3), "prdo")
    check(not (repository.root / "other").exists(), "the export of an unknown namespace has made a folder")
    repository.nacre("apply", "config", "-n", NAMESPACE, "--yes", "--prune", status=REFUSED)
    repository.write({"G/deep/c.yaml": "c: 1\n"})
    has(site.refuses(repository), "G/deep/c.yaml")
    for group in ("G", "DEFAULT_GROUP"):
        shutil.rmtree(repository.folder / group)
    has(site.refuses(repository, "--prune"), "no configurations")


def test_a_mirror_is_refused(site):
    repository = site.exported(TWO | {"OWN/o.yaml": "o: 1\n"}, [SHORT_WARM_UP])
    home = site.new_node()
    home.start(settings=[SHORT_WARM_UP])
    add_namespaces(home, NAMESPACE)
    for name, content in TWO.items():
        home.publish(name, content, "DEFAULT_GROUP", NAMESPACE)
    for node in site.nodes:
        node.await_warm_up()
    repository.nacre("sites", "add", "east", home.address)
    repository.nacre("sites", "home", "east", "-n", NAMESPACE, "-g", "DEFAULT_GROUP", "--yes")
    repository.write({"a.yaml": "a: 2\n", "OWN/o.yaml": "o: 2\n"})
    has(row_of(repository.apply("--overwrite", status=REFUSED), "a.yaml"), "refuse", "east")
    site.check(TWO | {"OWN/o.yaml": "o: 1\n"})


def test_a_renamed_file_and_its_revert(site):
    repository = site.exported()
    repository.commit()
    repository.git("mv", repository.file("a.yaml"), repository.file("c.yaml"))
    repository.commit()
    repository.apply()
    site.check({"a.yaml": "a: 1\n", "c.yaml": "a: 1\n"})
    has(row_of(repository.plan("--prune", status=WOULD_CHANGE), "a.yaml"), "remove")
    repository.apply("--prune")
    site.check({"a.yaml": None, "c.yaml": "a: 1\n"})
    repository.git("revert", "--no-edit", "HEAD")
    repository.apply("--prune")
    site.check(TWO | {"c.yaml": None})


def test_prune_leaves_what_the_folder_does_not_know(site):
    repository = site.exported(TWO | {"gray.yaml": "g: 1\n", "OLD/o.yaml": "o: 1\n"})
    site.publish({"b.yaml": "b: hotfix\n", "foreign.yaml": "f: 1\n", "OTHER/x.yaml": "x: 1\n"})
    site.node.publish("gray.yaml", "g: blue\n", "DEFAULT_GROUP", NAMESPACE, tag="blue")
    shutil.rmtree(repository.folder / "OLD")
    for name in ("b.yaml", "gray.yaml"):
        repository.file(name).unlink()
    output = repository.apply("--prune", "--overwrite")
    for name in ("b.yaml", "gray.yaml", "foreign.yaml"):
        has(row_of(output, name), "skip")
    site.check({"OLD/o.yaml": None, "b.yaml": "b: hotfix\n", "gray.yaml": "g: 1\n", "foreign.yaml": "f: 1\n",
                "OTHER/x.yaml": "x: 1\n"})
    repository.plan("--prune")


def test_a_review_gets_each_draft_once(site):
    admin = site.exported(settings=[AUTH_ON])
    admin.nacre("review", "on", "-n", NAMESPACE)
    repository = site.repository("ci", ("prod:DEFAULT_GROUP:config/*", "rw"))
    repository.export()
    repository.commit()

    def drafts():
        return admin.nacre("drafts", "-n", NAMESPACE, "-o", "name").split()

    def approve_all():
        for number in drafts():
            digest = site.node.get("/nacre/admin/drafts/comparison", id=number)["digest"]
            admin.nacre("drafts", "approve", number, "--digest", digest)

    repository.write({"a.yaml": "a: 2\n", "new.yaml": "n: 1\n"})
    repository.file("b.yaml").unlink()
    commit = repository.commit()
    has(repository.apply("--prune", "--message", commit), "3 drafts")
    has(row_of(repository.apply("--prune"), "a.yaml"), "waits")
    check_equal(len(drafts()), 3, "the number of open drafts")
    site.check(TWO | {"new.yaml": None})
    approve_all()
    site.check({"a.yaml": "a: 2\n", "b.yaml": None, "new.yaml": "n: 1\n"})
    wait_for(lambda: commit in admin.nacre("configs", "history", "a.yaml", "-n", NAMESPACE), "the history has the commit")

    repository.git("revert", "--no-edit", "HEAD")  # what an approval has published is no change by hand
    has(repository.apply("--prune"), "3 drafts")
    approve_all()
    site.check(TWO | {"new.yaml": None})

    repository.write({"a.yaml": "a: 3\n"})
    has(repository.apply(), "1 draft")
    admin.nacre("review", "off", "-n", NAMESPACE)
    repository.apply()
    site.check({"a.yaml": "a: 3\n"})
