"""When scripts/release refuses to build, and when the workflow publishes.

Each test has a small repository with the real scripts. Shell scripts replace the build and GitHub's CLI."""

import os
import re
import shutil
import subprocess
import sys

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import Unavailable, check, check_equal
from tests.harness.program import ROOT, main, require
from tests.system.package.machine import execute

COPIED = ("scripts/release", "packaging/version.sh", "packaging/release/publish")


class Repository:
    def __init__(self, run, version="1.2.3", image='touch "$3"'):
        self.root = run.new_folder("repository")
        self.dist = self.root / "build/dist"
        for path in COPIED:
            shutil.copy(ROOT / path, self.write(path, ""))
        self.write(".gitignore", "/build/\n")
        self.write("config/version.hpp", f'#define NACRE_VERSION "{version}"\n')
        self.write("packaging/emulation.sh", "emulate_arm64() { true; }\n")
        self.script("scripts/packages", "true")
        self.script("scripts/require", "true")
        self.script("scripts/portable", "mkdir -p build/portable/$1 && echo new >build/portable/$1/nacre.tar.gz")
        self.script("packaging/release/components", "true")
        self.script("packaging/release/image", image)
        self.script("build/bin/gh", 'echo "$@" >build/published')
        self.git("init")
        self.commit()

    def write(self, path, text):
        file = self.root / path
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
        return file

    def script(self, path, command):
        self.write(path, f"#!/bin/sh\n{command}\n").chmod(0o755)

    def git(self, *arguments):
        alone = {"PATH": os.environ["PATH"]}  # without the developer's settings, such as signed tags
        author = ("-c", "user.name=test", "-c", "user.email=test@example.org")
        execute("git", *author, *arguments, cwd=self.root, env=alone)

    def commit(self):
        self.git("add", ".")
        self.git("commit", "-m", "test")

    def call(self, *command):
        variables = {"PATH": f"{self.root}/build/bin:{os.environ['PATH']}"}
        return subprocess.run(command, cwd=self.root, env=variables, capture_output=True, text=True, check=False)

    def check_refused(self, *words):
        done = self.call("scripts/release")
        check(done.returncode == 1 and all(x in done.stderr for x in words), f"no refusal with {words}: {done}")
        check(not (self.root / "build/portable").exists(), "nothing is built")

    def check_builds(self, *options, status=0):
        if os.geteuid() != 0 or os.uname().machine != "x86_64":
            raise Unavailable("needs root on x86-64")
        done = self.call("scripts/release", *options)
        check_equal(done.returncode, status, f"exit status after {done.stderr!r}")

    def add_release(self, version=None):
        version = version or self.call("bash", "-c", "source packaging/version.sh; echo -n $version").stdout
        self.archive = self.write(f"build/dist/nacre-{version}-amd64.tar.gz", "old")
        self.write("build/dist/SHA256SUMS", execute("sha256sum", self.archive.name, cwd=self.dist))

    def publish(self):
        """@returns the exit status, and the arguments that GitHub's CLI got"""
        status = self.call("packaging/release/publish", "v1.2.3").returncode
        record = self.root / "build/published"
        return status, record.read_text().split() if record.exists() else None


def test_uncommitted_changes_are_refused(run):
    for path in ("config/version.hpp", "new.cpp"):
        repository = Repository(run)
        repository.write(path, "")
        repository.check_refused("uncommitted changes", path)


def test_a_tag_must_match_the_version(run):
    for version, tag in (("1.2.3", "v1.2.4"), ("1.2.3-dev", "v1.2.3"), ("1.2.3-dev", "v1.2.3-dev")):
        repository = Repository(run, version)
        repository.git("tag", tag)
        repository.check_refused(tag, "config/version.hpp")


def test_a_release_candidate_is_refused(run):
    repository = Repository(run, "1.2.3-rc1")
    repository.git("tag", "v1.2.3-rc1")
    repository.check_refused("v1.2.3-rc1", "suffix")


def test_a_matching_tag_and_a_snapshot_are_built(run):
    repository = Repository(run)
    repository.git("tag", "v1.2.3")
    repository.git("tag", "client-1.0.0")
    repository.check_builds()
    repository.git("tag", "v9.9.9")
    repository.write("new.cpp", "")
    release = (repository.dist / "SHA256SUMS").stat()
    repository.check_builds("--snapshot")
    check_equal((repository.dist / "SHA256SUMS").stat(), release, "the release after a snapshot")


def test_a_failure_or_a_change_during_the_build_keeps_the_previous_release(run):
    for image, status in (('[ "$1" = amd64 ] || exit 42', 42), ("touch new.cpp", 1)):
        repository = Repository(run, image=image)
        repository.add_release()
        repository.check_builds(status=status)
        check_equal(list(repository.root.glob("build/dist*")), [repository.dist], "folders with a release")
        check_equal(repository.archive.read_text(), "old", "the archive")


def test_nothing_is_published_without_a_licence(run):
    repository = Repository(run)
    for other in ("licences/of-a-library.txt", "LICENSE-THIRD-PARTY.txt", "licence.cmake"):
        repository.write(other, "text")
    repository.commit()
    repository.add_release()
    check_equal(repository.publish(), (0, None), "without a licence")
    repository.write("LICENSE", "text")
    check_equal(repository.publish(), (0, None), "with a licence that is not committed")


def test_intact_files_of_this_commit_are_published_with_a_licence(run):
    for name in ("LICENSE", "LICENCE.md", "COPYING"):
        repository = Repository(run)
        repository.write(name, "text")
        repository.commit()
        repository.add_release("1.2.3+20000101000000")
        check_equal(repository.publish(), (1, None), "with the files of another commit")
        repository.archive.unlink()
        repository.add_release()
        repository.archive.write_text("damaged")
        check_equal(repository.publish(), (1, None), "with a wrong checksum")
        repository.add_release()
        status, arguments = repository.publish()
        check_equal((status, arguments[:3]), (0, ["release", "create", "v1.2.3"]), f"with {name}")
        check_equal(arguments[-2:], ["build/dist/SHA256SUMS", f"build/dist/{repository.archive.name}"], "the files")


def test_workflows_have_no_other_way_to_publish(_run):
    text = "".join(x.read_text() for x in (ROOT / ".github/workflows").iterdir())
    check_equal(set(re.findall(r"uses: ([^@\s]+)", text)),
                {"actions/checkout", "actions/cache/restore", "actions/cache/save"}, "actions")
    check("actions/cache" not in text.split("\n  release:\n")[1], "a release uses objects of earlier runs")
    check_equal(text.count("persist-credentials: false"), text.count("actions/checkout"), "checkouts that keep no token")
    with_token = [x.splitlines()[0] for x in text.split("\n      - ") if re.search(r"github\.token|secrets\.", x)]
    check_equal(with_token, ['run: packaging/release/publish "$GITHUB_REF_NAME"'], "steps with a token")


def test(run):
    require("git")
    run_cases(cases_of(sys.modules[__name__], names=run.options.names), lambda case: case(run))


if __name__ == "__main__":
    main(test, __doc__, add_names)
