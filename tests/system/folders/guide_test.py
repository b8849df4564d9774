"""Follows docs/applications/git.md with a Git server's repository, three nodes, and a Spring application.

A shell runs the scripts of the guide's jobs in a new clone, with the variables that GitLab would set."""

import re
import sys

from tests.clients.apps import stacks
from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import check, check_equal, eventually, wait_for
from tests.harness.guides import blocks_in
from tests.harness.nodes import AUTH_ON, start_all
from tests.harness.processes import PROCESSES
from tests.harness.program import ROOT, main, require
from tests.harness.users import add_user, create_admin
from tests.system.folders.repository import REFUSED, Configs, Repository, has, row_of
from tests.system.publishing.command import NAMESPACE, add_namespaces

GUIDE, WORDS_MAX = "applications/git.md", 500
GOOD, BAD = "stack.value: good\n", "stack.value: bad\n"


def script_of(job):
    [jobs] = blocks_in(GUIDE, "Apply in a pipeline")
    lines = re.search(rf"^{job}:\n(?:  .*\n)+", jobs, re.MULTILINE)[0]
    return "\n".join(re.findall(r"^    - (.*)", lines, re.MULTILINE))


class Team:
    def __init__(self, run, has_logins):
        self.run, self.nodes = run, run.cluster()
        self.settings = [AUTH_ON] if has_logins else []
        self.has_logins, self.app = has_logins, None

    def start(self):
        start_all(self.nodes, settings=self.settings)
        servers = ",".join(x.address for x in self.nodes)
        variables = {"NACRE_SERVER": servers}
        properties = {"spring.application.name": "shop", "server.port": 0, "spring.config.import": "nacos:app.yaml",
                      "spring.cloud.nacos.server-addr": servers, "spring.cloud.nacos.config.namespace": NAMESPACE,
                      "spring.cloud.nacos.discovery.enabled": "false"}
        node = self.nodes[-1]  # the jobs use the first one
        if self.has_logins:
            node.token = create_admin(node)
            for user, action in (("ci", "rw"), ("shop", "r")):
                add_user(node, node.token, user, ("prod:DEFAULT_GROUP:config/*", action))
            variables |= {"NACRE_USER": "ci", "NACRE_PASSWORD": "secret"}
            properties |= {"spring.cloud.nacos.username": "shop", "spring.cloud.nacos.password": "secret"}
        add_namespaces(node, NAMESPACE)
        self.operator = Configs(node)
        self.operator.publish({"app.yaml": GOOD, "other.yaml": "other: 1\n"})
        self.origin = Repository(self.run, **variables)
        self.origin.git("init", "--bare", "--initial-branch", "main")
        self.developer = self.origin.clone()
        self.developer.git("symbolic-ref", "HEAD", "refs/heads/main")
        self.app = stacks.Configured(self.run.new_folder("shop") / "home", self.run.log("shop"))
        self.app.start(self.run.options.stack.command(self.app.folder, "Configured", properties))

    def end(self):
        for process in (x.process for x in (self.app, *self.nodes) if x and x.process):
            PROCESSES.end(process)

    def follow(self, heading):
        [commands] = blocks_in(GUIDE, heading)
        self.developer.execute("sh", "-ec", commands)

    def push(self, contents):
        self.developer.write(contents)
        commit = self.developer.commit()
        self.developer.git("push")
        return commit

    def job(self, name, commit="main", status=0):
        clone = self.origin.clone()
        clone.git("checkout", "--detach", commit)
        return clone.execute("sh", "-ec", script_of(name), status=status, CI_COMMIT_SHA=clone.git("rev-parse", "HEAD"))

    def await_values(self, *values):
        eventually(lambda: self.app.check_alive() or len(self.app.values) >= len(values), stacks.START_S, f"{values}")
        check_equal(tuple(self.app.values), values, "the values of the application")

    def lose_the_history(self):
        for node in self.nodes:
            node.stop()
            node.start(same_data=True, settings=[*self.settings, "nacre.configs.history-total-bytes=1"])
        self.operator.publish({"OTHER/filler": "1"})
        for node in self.nodes:
            node.token = self.operator.node.token
            wait_for(lambda x=node: not Configs(x).history("app.yaml"), "the history is gone")


def follow_the_guide(run, has_logins, loses_history=False):
    team = Team(run, has_logins)
    try:
        team.start()
        play_the_story(team, loses_history)
    finally:
        team.end()
    run.close_logs(run.logs)


def play_the_story(team, loses_history):
    operator = team.operator
    team.await_values("good")
    team.follow("Export once")
    team.developer.git("push", "--set-upstream", "origin", "main")
    has(team.job("apply"), "2 unchanged")

    bad = team.push({"app.yaml": BAD})
    has(team.job("plan"), "+ stack.value: bad")
    team.job("apply")
    team.await_values("good", "bad")
    wait_for(lambda: bad in str(operator.history("app.yaml")), "the history has the commit")
    operator.roll_back("app.yaml", changes=2)
    team.await_values("good", "bad", "good")
    if loses_history:
        team.lose_the_history()

    before = operator.versions()
    team.push({"other.yaml": "other: 2\n"})
    team.job("plan", status=REFUSED)
    who = "nacos" if team.has_logins else "127.0.0.1"
    has(row_of(team.job("apply", status=REFUSED), "app.yaml"), "refuse", f"{who} changed it at 20")
    check_equal(operator.versions(), before, "the versions after the refused job")

    team.follow("Keep a hotfix")
    check_equal(team.developer.files(), {"app.yaml": GOOD, "other.yaml": "other: 2\n"}, "the files")
    team.job("apply")
    check_equal([x["dataId"] for x in operator.versions() if x not in before], ["other.yaml"], "what was published")
    team.job("apply", commit=bad)  # somebody retries an old pipeline
    operator.check({"app.yaml": GOOD, "other.yaml": "other: 2\n"})

    team.push({"app.yaml": "stack.value: better\n"})
    team.job("apply")
    team.await_values("good", "bad", "good", "better")


def test_with_logins(run):
    follow_the_guide(run, has_logins=True)


def test_without_logins(run):
    follow_the_guide(run, has_logins=False)


def test_once_the_history_is_gone(run):
    follow_the_guide(run, has_logins=True, loses_history=True)


def test_the_guide_is_short(_run):
    check(len((ROOT / "docs" / GUIDE).read_text().split()) <= WORDS_MAX, f"it has more than {WORDS_MAX} words")


def install(options):
    require("git")
    options.stack = stacks.Spring2023(options.downloads / "sdks")
    options.stack.install()


def test(run):
    run_cases(cases_of(sys.modules[__name__], names=run.options.names), lambda case: case(run))


if __name__ == "__main__":
    main(test, __doc__, add_names, install)
