"""Reviews of configurations on three real nodes with logins: the commands, a killed leader, restarts
from snapshots, and a backup."""

import json
import os
import pty
import re
import time
import urllib.error
import urllib.parse
import urllib.request

from tests.harness import commands, program
from tests.harness.checks import TIMEOUT_S, check, check_equal, wait_for
from tests.harness.nodes import AUTH_ON, CONFIGS, command_environment, start_all
from tests.harness.processes import PROCESSES

DELAY_S = 15
SETTINGS = [AUTH_ON]
DRAFTS = "/nacre/admin/drafts"
USERS = ("ann", "bob", "dubbo")
BUSY = 503


def key(name, group="DEFAULT_GROUP"):
    return {"namespaceId": "prod", "groupName": group, "dataId": name}


class Site:
    def __init__(self, nodes):
        self.nodes = nodes
        self.logins = {}
        self.home = nodes[0]

    def start(self, nodes, same_data=True):
        start_all(nodes, same_data=same_data, settings=SETTINGS)

    def ask(self, node, user, method, path, **form):
        """Tries again while the cluster has no leader. @returns status and text"""

        def answer():
            status, text = node.request(method, path, self.logins.get(user), **form)
            return status != BUSY and (status, text)

        return wait_for(answer, f"an answer to {method} {path}")

    def send(self, node, user, method, path, **form):
        status, text = self.ask(node, user, method, path, **form)
        check(status == 200, f"{method} {path} {form}: {status} {text}")
        return text

    def log_in(self, user):
        self.logins[user] = {"accessToken": self.home.await_login(user, "secret")}

    def add_users(self):
        code = self.home.read_secret("first-admin-code")
        self.send(self.home, "", "POST", "/nacos/v1/auth/users/admin", code=code, password="secret")
        self.log_in("nacos")
        self.send(self.home, "nacos", "POST", "/nacos/v3/console/core/namespace", customNamespaceId="prod",
                  namespaceName="prod")
        for user in USERS:
            self.send(self.home, "nacos", "POST", "/nacos/v3/auth/user", username=user, password="secret")
            self.send(self.home, "nacos", "POST", "/nacos/v3/auth/role", username=user, role="team")
        self.send(self.home, "nacos", "POST", "/nacos/v3/auth/permission", role="team", resource="prod:*:*",
                  action="rw")
        for user in USERS:
            self.log_in(user)
        for user in ("nacos", *USERS):
            commands.run(self.home, "context", "add", user, self.home.address, "--user", user, text="secret\n",
                         server=False)

    def run(self, user, *words, **more):
        return commands.run(self.home, *words, "--context", user, "-n", "prod", server=False, **more)

    def leader(self):
        def leads(node):
            status, text = node.request("GET", "/nacre/admin/store", self.logins["nacos"])
            return status == 200 and json.loads(text).get("role") == "leader"

        return wait_for(lambda: next(filter(leads, self.nodes), None), "there is a leader")

    def submit(self, node, name, content):
        """@returns the parameters that approve the draft"""
        number = json.loads(self.send(node, "ann", "POST", DRAFTS, content=content, **key(name)))["id"]
        shown = json.loads(self.send(node, "bob", "GET", f"{DRAFTS}/comparison", id=number))
        return {"id": number, "digest": shown["digest"]}

    def schedule(self, node, approval):
        """@returns the time in milliseconds"""
        at_ms = int((time.time() + DELAY_S) * 1000)
        answer = json.loads(self.send(node, "bob", "POST", f"{DRAFTS}/approve", publishAt=at_ms, **approval))
        check_equal(answer["state"], "scheduled", "state after the approval")
        return at_ms

    def await_one_publish(self, nodes, name, content, not_before_ms=0):
        """The history of each node has one change, which names author and approver."""
        for node in nodes:
            wait_for(lambda x=node: x.request("GET", CONFIGS, self.logins["ann"], **key(name)) == (200, content),
                     f"{node.address} has {name}")

            def history(x=node):
                text = self.send(x, "ann", "GET", "/nacos/v3/admin/cs/history/list", **key(name))
                return json.loads(text)["data"]["pageItems"]

            changes = wait_for(history, f"{node.address} has the history of {name}")
            check_equal([(x["srcUser"], x["approvedBy"]) for x in changes], [("ann", "bob")], f"history of {name}")
            check(changes[0]["createTime"] >= not_before_ms, f"{name} was published too early: {changes}")

    def check_refusals(self, nodes):
        for node in nodes:
            status, text = self.ask(node, "nacos", "POST", CONFIGS, content="direct", **key("other"))
            check(status == 403 and "prod requires a review" in text, f"a direct publish: {status} {text}")


def approve_on_terminal(site, number):
    """@returns what the command has printed"""
    terminal, its_end = pty.openpty()
    environment = command_environment(site.home.folder)
    process = PROCESSES.start([site.home.binary, "drafts", "approve", number, "--context", "bob"], env=environment,
                              stdin=its_end, stdout=its_end, stderr=its_end)
    os.write(terminal, b"y\n")
    check_equal(PROCESSES.wait(process, TIMEOUT_S), 0, "exit status")
    os.write(its_end, b"\0")
    text = b""
    while not text.endswith(b"\0"):
        text += os.read(terminal, 10_000)
    os.close(its_end)
    os.close(terminal)
    return text.decode()


def use_the_commands(site):
    site.run("ann", "configs", "publish", "app.yaml", text="a: 1\nb: 1\n")
    check("refuses" in site.run("ann", "review", "on", status=1), "only administrators switch it on")
    site.run("nacos", "review", "on", "--exempt-users", "dubbo")
    site.run("nacos", "review", "on", "--exempt-groups", "mapping")
    check_equal(site.run("nacos", "review").split()[-3:], ["prod", "dubbo", "mapping"], "the setting")
    check("nacre drafts submit" in site.run("ann", "configs", "publish", "app.yaml", text="x", status=1), "the reason")
    site.run("dubbo", "configs", "publish", "runtime", text="1")
    site.check_refusals(site.nodes)

    check("draft 1" in site.run("ann", "drafts", "submit", "app.yaml", "--message", "more", text="a: 1\nb: 2\n"), "id")
    site.run("ann", "drafts", "submit", "app.yaml", "--at", "2h", text="a: 3\n")
    shown = site.run("bob", "drafts", "show", "1")
    check("  a: 1\n- b: 1\n+ b: 2\n" in shown and "more" in shown, shown)
    digest = re.search(r"Digest: +(\w+)", shown)[1]
    check("another user" in site.run("ann", "drafts", "approve", "1", "--digest", digest, status=1), "own draft")
    check(digest in site.run("bob", "drafts", "approve", "1", text="", status=1), "a script must name the digest")
    text = approve_on_terminal(site, "1")
    check("+ b: 2" in text and "publish app.yaml in the namespace prod now?" in text, text)
    check_equal(site.run("ann", "configs", "get", "app.yaml"), "a: 1\nb: 2\n", "content after the approval")
    wait_for(lambda: "ann, approved by bob" in site.run("ann", "configs", "history", "app.yaml"), "the history")
    wait_for(lambda: re.search(r'"author": ?"ann",\s*"approvedBy": ?"bob"',
                               site.send(site.home, "nacos", "GET", "/nacre/admin/audit")), "the audit log")

    check("pending, outdated" in site.run("bob", "drafts"), "the other draft is outdated")
    check("has changed" in site.run("bob", "drafts", "approve", "2", status=1), "approval of an outdated draft")
    check("rejected: draft 2" in site.run("bob", "drafts", "reject", "2", "--reason", "old"), "rejection")
    check("to remove app.yaml" in site.run("ann", "drafts", "submit-removal", "app.yaml"), "a removal")
    check("withdrawn: draft 3" in site.run("ann", "drafts", "withdraw", "3"), "withdrawal")
    check_equal(site.run("ann", "drafts", "--all", "-o", "name").split(), ["3", "2", "1"], "closed drafts")

    site.send(site.home, "dubbo", "POST", CONFIGS, content="for blue", tag="blue", **key("gray"))
    site.run("ann", "drafts", "submit-removal", "gray")
    shown = site.run("bob", "drafts", "show", "4")
    check("- for blue" in shown and "is removed, with any gray versions" in shown, shown)
    site.run("ann", "drafts", "withdraw", "4")


def write_until_snapshot(site, nodes):
    def has_snapshot(node):
        return json.loads(site.send(node, "nacos", "GET", "/nacre/admin/store"))["firstIndex"] > 1

    for number in range(40):
        if all(map(has_snapshot, nodes)):
            return
        form = urllib.parse.urlencode({**key("filler", "mapping"), "content": f"{number}" + "x" * 1_000_000})
        request = urllib.request.Request(f"http://{nodes[0].address}{CONFIGS}", form.encode(), site.logins["ann"])
        try:
            urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=TIMEOUT_S).close()
        except urllib.error.HTTPError as refused:
            check_equal(refused.code, BUSY, "status of a long publish")
    wait_for(lambda: all(map(has_snapshot, nodes)), "the nodes have written snapshots")


def kill_the_leader_before_the_time(site):
    """@returns the approval of a draft that the old leader only gets with a snapshot"""
    leader = site.leader()
    others = [x for x in site.nodes if x is not leader]
    at_ms = site.schedule(leader, site.submit(leader, "timed", "on time"))
    leader.kill()
    site.await_one_publish(others, "timed", "on time", at_ms)
    late = site.submit(others[0], "late", "after the restart")
    write_until_snapshot(site, others)
    site.start([leader])
    site.await_one_publish(site.nodes, "timed", "on time", at_ms)
    wait_for(lambda: site.ask(leader, "bob", "GET", f"{DRAFTS}/comparison", id=late["id"])[0] == 200,
             "the old leader has the new draft")
    return late


def restart_from_snapshots(site, late):
    """The time passes while no node runs."""
    at_ms = site.schedule(site.home, late)
    for node in site.nodes:
        node.kill()
    time.sleep(max(0, at_ms / 1000 - time.time()))
    site.start(site.nodes)
    site.await_one_publish(site.nodes, "late", "after the restart", at_ms)
    site.await_one_publish(site.nodes, "timed", "on time")
    site.check_refusals(site.nodes)


def restore_a_backup(site, restored):
    approval = site.submit(site.home, "saved", "from the backup")
    file = str(restored.folder / "backup.db")
    commands.run(site.home, "backup", file, "--context", "nacos", server=False)
    commands.run(restored, "restore", file, "--data-dir", str(restored.data), server=False)
    site.start([restored])
    site.check_refusals([restored])
    site.send(restored, "bob", "POST", f"{DRAFTS}/approve", **approval)
    site.await_one_publish([restored], "saved", "from the backup")
    site.run("nacos", "review", "off")
    site.run("ann", "configs", "publish", "other", text="direct")


def restore_scheduled_drafts(site, restored):
    """Two drafts are closed after the backup, and their time passes before the restore. A third is not due yet."""
    site.run("nacos", "review", "on")
    rejected, planned = (site.submit(site.home, "other", x) for x in ("rejected", "planned"))
    site.run("ann", "drafts", "submit-removal", "app.yaml")
    number = site.run("ann", "drafts", "-o", "name").split()[0]
    shown = json.loads(site.send(site.home, "bob", "GET", f"{DRAFTS}/comparison", id=number))
    site.send(site.home, "bob", "POST", f"{DRAFTS}/approve", publishAt=int((time.time() + 3600) * 1000), **planned)
    site.schedule(site.home, rejected)
    at_ms = site.schedule(site.home, {"id": number, "digest": shown["digest"]})
    file = str(restored.folder / "backup.db")
    commands.run(site.home, "backup", file, "--context", "nacos", server=False)
    site.run("bob", "drafts", "reject", rejected["id"], "--reason", "wrong")
    site.run("ann", "drafts", "withdraw", number)
    time.sleep(max(0, at_ms / 1000 - time.time()))
    said = commands.run(restored, "restore", file, "--data-dir", str(restored.data), server=False)
    check("scheduled drafts that won't be published: 3" in said, f"the output of the restore: {said}")
    site.start([restored])

    drafts = json.loads(site.send(restored, "bob", "GET", DRAFTS, state="all"))["drafts"][:3]
    check_equal([x["state"] for x in drafts], ["failed"] * 3, f"the newest drafts: {drafts}")
    check(all("backup that has been restored" in x["reason"] for x in drafts), f"the reasons: {drafts}")
    for name, content in (("other", "direct"), ("app.yaml", "a: 1\nb: 2\n")):
        check_equal(site.send(restored, "ann", "GET", CONFIGS, **key(name)), content, f"the content of {name}")


def test(run):
    site = Site(run.cluster())
    site.start(site.nodes, same_data=False)
    site.add_users()
    use_the_commands(site)
    print("passed: commands")
    late = kill_the_leader_before_the_time(site)
    print("passed: killed leader")
    restart_from_snapshots(site, late)
    print("passed: restart from snapshots")
    restore_a_backup(site, run.node("restored"))
    print("passed: backup")
    restore_scheduled_drafts(site, run.node("restored-late"))
    print("passed: scheduled drafts in a backup")


if __name__ == "__main__":
    program.main(test, __doc__)
