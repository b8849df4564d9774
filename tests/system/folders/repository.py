"""A Git repository with a folder of configurations, and a site that it is applied to."""

import re
import subprocess

from tests.harness.checks import TIMEOUT_S, check, check_equal, wait_for
from tests.harness.nodes import CONFIGS, command_environment
from tests.system.publishing.command import GROUP, NAMESPACE

FOLDER, VERSIONS = "config/prod", ".nacre-versions"
UNCHANGED, REFUSED, WRONG_USAGE, WOULD_CHANGE = 0, 1, 2, 10
GIT = {"GIT_CONFIG_NOSYSTEM": "1", "GIT_AUTHOR_NAME": "Ann", "GIT_AUTHOR_EMAIL": "ann@example.org",
       "GIT_COMMITTER_NAME": "Ann", "GIT_COMMITTER_EMAIL": "ann@example.org"}


def has(text, *parts):
    check(all(x in text for x in parts), f"{[x for x in parts if x not in text]} is missing in:\n{text}")


def row_of(text, name):
    """The line of a plan or an export about this data ID."""
    rows = [x for x in text.splitlines() if re.search(rf"(@@|/){re.escape(name)}( |$)", x)]
    check(rows, f"no line names {name}:\n{text}")
    return rows[0]


class Configs:
    """What people do by hand. A path is `GROUP/DATA_ID`, or a data ID of the default group."""

    def __init__(self, node):
        self.node = node

    @staticmethod
    def key(path):
        group, _, data_id = path.rpartition("/")
        return {"namespaceId": NAMESPACE, "groupName": group or GROUP, "dataId": data_id}

    def send(self, method, call, path, **more):
        status, text = self.node.send_form(method, call, **self.key(path), **more)
        check_equal(status, 200, f"{method} {call} for {path}: {text}")

    def publish(self, contents, **more):
        for path, content in contents.items():
            self.send("POST", "/nacos/v3/admin/cs/config", path, content=content, **more)

    def delete(self, path):
        check_equal(self.node.request("DELETE", "/nacre/admin/configs", **self.key(path))[0], 200, "the deletion")

    def content(self, path):
        """@returns None if it doesn't exist"""
        key = self.key(path)
        status, text = self.node.request("GET", CONFIGS, tenant=NAMESPACE, group=key["groupName"], dataId=key["dataId"])
        check(status in (200, 404), f"{path}: {status} {text}")
        return text if status == 200 else None

    def check(self, contents):
        check_equal({x: self.content(x) for x in contents}, contents, "the contents")

    def details(self, path):
        return self.node.get("/nacos/v3/admin/cs/config", **self.key(path), withVersion="true")["data"]

    def history(self, path):
        """The newest change first."""
        return self.node.get("/nacos/v3/console/cs/history/list", **self.key(path), pageNo=1,
                             pageSize=100)["data"]["pageItems"]

    def versions(self):
        """Changes with each write in the namespace."""
        return self.node.get("/nacre/admin/folder", namespaceId=NAMESPACE, folder="0" * 12)["configs"]

    def roll_back(self, path, changes):
        """With the console's call. @param changes how many the history has"""
        newest = wait_for(lambda: len(x := self.history(path)) == changes and x[0], "the history is complete")
        self.send("POST", "/nacre/admin/configs/rollback", path, nid=newest["id"],
                  ifVersion=self.details(path)["version"])


class Repository:
    """Its commands get their server and login from `variables`."""

    def __init__(self, run, **variables):
        self.run, self.variables = run, variables
        self.home = run.new_folder("home")
        self.root = self.home / "repository"
        self.root.mkdir()
        self.folder = self.root / FOLDER
        (self.home / "nacre").symlink_to(run.nacre)

    def environment(self, **more):
        environment = command_environment(self.home, TZ="UTC", **GIT) | self.variables | more
        return environment | {"PATH": f"{self.home}:{environment['PATH']}"}

    def execute(self, *words, status=0, typed="", **variables):
        """@returns all output"""
        done = subprocess.run([str(x) for x in words], cwd=self.root, env=self.environment(**variables), input=typed,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace",
                              timeout=10 * TIMEOUT_S, check=False)
        check_equal(done.returncode, status, f"exit status of {words}:\n{done.stdout[-3000:]}")
        return done.stdout

    def nacre(self, *words, **how):
        return self.execute(self.run.nacre, *words, **how)

    def export(self, *words, **how):
        return self.nacre("export", FOLDER, "-n", NAMESPACE, *words, **how)

    def plan(self, *words, **how):
        return self.nacre("apply", FOLDER, "-n", NAMESPACE, "--dry-run", *words, **how)

    def apply(self, *words, **how):
        return self.nacre("apply", FOLDER, "-n", NAMESPACE, "--yes", *words, **how)

    def git(self, *words):
        return self.execute("git", *words).strip()

    def commit(self):
        """@returns its hash"""
        if not (self.root / ".git").exists():
            self.git("init", "--initial-branch", "main")
        self.git("add", "--all")
        self.git("commit", "--message", "Change the configurations")
        return self.git("rev-parse", "HEAD")

    def clone(self, *options, source=None):
        other = Repository(self.run, **self.variables)
        other.git("clone", *options, source or self.root, ".")
        return other

    def file(self, path):
        return self.folder / (path if "/" in path else f"{GROUP}/{path}")

    def write(self, contents):
        for path, content in contents.items():
            self.file(path).parent.mkdir(parents=True, exist_ok=True)
            self.file(path).write_bytes(content if isinstance(content, bytes) else content.encode())

    def files(self):
        """Path -> content, without the hidden ones and the name of the default group."""
        return {str(x.relative_to(self.folder)).removeprefix(f"{GROUP}/"): x.read_bytes().decode()
                for x in self.folder.glob("*/*") if x.is_file()}

    def mark(self):
        return f"[{re.search(r'^folder \w+', (self.folder / VERSIONS).read_text(), re.MULTILINE)[0]}]"
