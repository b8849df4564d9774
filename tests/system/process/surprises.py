"""Commands say what they do and where, and ask before something disappears."""

import os
import pty
import subprocess

from tests.harness.checks import TIMEOUT_S, check, check_equal, wait_for
from tests.harness.commands import Command, run
from tests.harness.nodes import AUTH_ON
from tests.harness.processes import PROCESSES
from tests.harness.proxy import Proxy
from tests.harness.users import create_admin
from tests.system.process.commands import register
from tests.system.process.timed import timed


def run_on_terminal(node, *words, answer):
    """Types an answer to the question of a command. @returns its exit status, output and question"""
    terminal, its_end = pty.openpty()
    os.write(terminal, answer.encode() + b"\n")
    process = PROCESSES.start([node.binary, *words, "--server", str(node.port)], stdin=its_end,
                              stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
    os.close(its_end)
    output, errors = process.communicate(timeout=TIMEOUT_S)
    os.close(terminal)
    return PROCESSES.wait(process, TIMEOUT_S), output, errors


def publish(node, name, *contents):
    """@returns the numbers of the changes, the oldest first"""
    for content in contents:
        run(node, "configs", "publish", name, text=content)

    def changes():
        found = [x.split()[0] for x in run(node, "configs", "history", name).splitlines()[:0:-1]]
        return found if len(found) == len(contents) else None

    return wait_for(changes, "the history is complete")


def test_a_configuration_is_only_removed_on_request(node):
    node.start()
    first, second = publish(node, "app.yaml", "a: 1\n", "a: 2\n")
    refusal = run(node, "configs", "undo", "app.yaml", first, status=1)
    check(f"app.yaml was created by change {first}, so this deletes it" in refusal, refusal)
    check_equal(run(node, "configs", "get", "app.yaml"), "a: 2\n", "content after a refusal")

    status, _, question = run_on_terminal(node, "configs", "undo", "app.yaml", first, answer="n")
    check_equal(status, 1, "exit status after no")
    check(f"so this deletes it from the namespace public on {node.address}." in question, question)
    status, _, question = run_on_terminal(node, "configs", "remove", "app.yaml", answer="n")
    check(status == 1 and "Delete app.yaml from the namespace public" in question, question)
    check_equal(run(node, "configs", "get", "app.yaml"), "a: 2\n", "content after no")

    check_equal(run(node, "configs", "undo", "app.yaml", second), f"rolled back to the content before change {second}\n",
                "output")
    check_equal(run(node, "configs", "undo", "app.yaml", first, "--yes"), "removed: app.yaml\n", "output")
    check("there is no configuration 'app.yaml'" in run(node, "configs", "get", "app.yaml", status=3), "it is removed")
    check("has no change '99'" in run(node, "configs", "undo", "app.yaml", "99", status=3), "an unknown change")
    run(node, "configs", "history", "other.yaml", status=3)


def test_each_version_of_a_configuration_can_be_restored(node):
    node.start()
    first, second = publish(node, "app.yaml", "a: 1\n", "a: 2\n")
    check_equal(run(node, "configs", "restore", "app.yaml", first), f"rolled back to the content of change {first}\n",
                "output")
    check_equal(run(node, "configs", "get", "app.yaml"), "a: 1\n", "the first version")
    run(node, "configs", "remove", "app.yaml")
    run(node, "configs", "restore", "app.yaml", second)
    check_equal(run(node, "configs", "get", "app.yaml"), "a: 2\n", "the second version")
    removal = wait_for(lambda: removal_of(node, "app.yaml"), "the removal is in the history")
    check("deleted the configuration" in run(node, "configs", "restore", "app.yaml", removal, status=1), "no content")


def removal_of(node, name):
    """@returns the number of the change that removed it"""
    lines = run(node, "configs", "history", name).splitlines()
    return next((x.split()[0] for x in lines if " removed " in x), None)


def test_a_new_content_keeps_the_description_and_the_format(node):
    node.start()
    node.request("POST", "/nacos/v1/cs/configs", dataId="app", group="DEFAULT_GROUP", content="{}", type="json",
                 desc="prices", effect="restart")
    run(node, "configs", "publish", "app", text="[]")
    found = node.get("/nacos/v1/cs/configs", dataId="app", group="DEFAULT_GROUP", show="all")
    check_equal([found[x] for x in ("content", "type", "desc", "effect")], ["[]", "json", "prices", "restart"],
                "configuration")
    check("the content is empty" in run(node, "configs", "publish", "app", text="\n", status=1), "no content")


def test_a_misspelled_namespace_is_reported(node):
    node.start()
    run(node, "namespaces", "add", "production", "Shops", "--description", "real customers")
    check("real customers" in run(node, "namespaces"), "the namespace is listed")
    wrong = ["-n", "produciton"]
    for words in (["configs"], ["services"], ["overrides"], ["instances", "shop"], ["subscribers", "shop"],
                  ["why", "shop"], ["why", "10.0.0.1"], ["configs", "get", "app"],
                  ["configs", "remove", "app"], ["configs", "history", "app"], ["configs", "undo", "app", "1"],
                  ["offline", "shop", "10.0.0.1"],
                  ["overrides", "--clear", "10.0.0.1"]):
        error = run(node, *words, *wrong, status=3, text="a")
        check_equal(error, "nacre: there is no namespace 'produciton', did you mean 'production'?\n",
                    f"error of {words}")
    check("did you mean 'production', which has this name?" in run(node, "services", "-n", "Shops", status=3), "a name")
    check_equal(len(run(node, "configs", "-n", "production").splitlines()), 1, "lines of an empty list")

    # Nobody has created this one.
    register(node, "shop", "10.0.0.1", namespaceId="other")
    check("10.0.0.1:80" in run(node, "instances", "shop", "-n", "other"), "its instances are listed")
    check_equal(len(run(node, "services", "unknown", "-n", "other").splitlines()), 1, "lines of an empty list")
    run(node, "configs", "publish", "app", "-n", "other", text="a")
    check("published" in run(node, "configs", "publish", "app", "-n", "new", text="a"), "scripts can publish first")


def test_a_namespace_is_removed_without_its_content_only_on_request(node):
    node.start()
    run(node, "namespaces", "add", "test")
    run(node, "configs", "publish", "app", "-n", "test", text="a")
    refusal = run(node, "namespaces", "remove", "test", status=1)
    check("would leave its 1 configuration; use --yes" in refusal, refusal)
    check_equal(run(node, "namespaces", "remove", "test", "--yes").splitlines()[0], "namespace removed: test", "output")
    check_equal(run(node, "configs", "get", "app", "-n", "test"), "a", "content")
    for name in ("test", "unknown"):
        run(node, "namespaces", "remove", name, "--yes", status=3)
    run(node, "namespaces", "remove", "public", "--yes", status=1)


def test_a_publish_behind_a_failing_proxy_reports_what_it_knows(node):
    node.start()
    proxy = Proxy(node.port)

    def publish(*more, status):
        return run(node, "configs", "publish", "routes.yaml", "--server", proxy.url, *more, text="{}", status=status,
                   server=False)

    def stored_type():
        return run(node, "configs").splitlines()[1].split()[1]

    proxy.refuse(403, "/v3/admin/cs/config")
    publish(status=0)
    check_equal(stored_type(), "yaml", "type from a user who may only write")
    publish("--type", "json", status=0)
    proxy.refuse(503, "/v3/admin/cs/config")
    check("nothing was published" in publish(status=1), "a failed read stops the command")
    check_equal(stored_type(), "json", "type after a failed read")
    proxy.refuse(403, "/v3/admin/cs/config")
    run(node, "configs", "publish", "rules", "--type", "json", text="{}")
    run(node, "configs", "publish", "rules", "--server", proxy.url, text="[]", server=False)
    check_equal(run(node, "configs", "list", "rules").splitlines()[1].split()[1], "json", "type without an extension")
    proxy.refuse(200, "/v1/cs/configs")
    check("like a nacre node" in publish(status=1), "an empty answer confirms nothing")
    proxy.restore()
    node.stop()
    error = run(node, "configs", "publish", "a", "--type", "json", text="{}", status=1)
    check("can't be reached" in error, f"a write that was never sent: {error}")


def test_a_publish_that_loses_its_connection_reports_what_it_knows(node):
    node.start()
    file = node.folder / "routes.yaml"
    file.write_text("{}")
    for more, wanted in ((["--type", "json"], "may still take effect"), ([], "can't be reached")):
        proxy = Proxy(node.port)
        proxy.delay(10 * TIMEOUT_S)
        command = Command(node, "configs", "publish", file.name, file, "--timeout", TIMEOUT_S, *more, server=proxy.url)
        wait_for(lambda: proxy.hits, "the request has arrived")
        proxy.cut()
        check(wanted in command.ends(1).errors(), str(command))


@timed
def test_a_publish_behind_a_frozen_proxy_reports_what_it_knows(node):
    """The command must send its request before its time limit."""
    node.start()
    proxy = Proxy(node.port)
    proxy.freeze()

    def publish(*more):
        return run(node, "configs", "publish", "routes.yaml", "--server", proxy.url, "--timeout", "0.3", *more,
                   text="{}", status=1, server=False)

    check("may still take effect" in publish("--type", "json"), "a late write")
    check("can't be reached" in publish(), "a late read")
    proxy.restore()


def test_a_removed_user_takes_their_permissions_along(node):
    node.start()
    everything = ["public:*:*", "rw"]

    def add(name):
        run(node, "users", "add", name, text="long-enough\n")

    def permissions():
        return [x.split() for x in run(node, "users", "permissions").splitlines()[1:]]

    add("bob")
    run(node, "users", "allow", "bob", *everything)
    check_equal(run(node, "users", "remove", "bob"), "user removed: bob\n", "output")
    check_equal(permissions(), [], "permissions")

    # Nacos' API keeps them for the next user with this role.
    add("bob")
    run(node, "users", "allow", "bob", *everything)
    node.request("DELETE", "/nacos/v1/auth/users", username="bob",
                 headers=local_credential(node))
    check_equal(permissions(), [["bob", *everything]], "permissions after a removal over the API")
    add("bob")
    run(node, "users", "allow", "bob", "public:*:naming/x", "r")
    check_equal(permissions(), [["bob", "public:*:naming/x", "r"]], "permissions of the new user")

    # The command also removes what Nacos' API has left.
    add("eve")
    run(node, "users", "allow", "eve", *everything)
    node.request("DELETE", "/nacos/v1/auth/users", username="eve", headers=local_credential(node))
    run(node, "users", "remove", "eve")
    check_equal(permissions(), [["bob", "public:*:naming/x", "r"]], "permissions without those of eve")
    run(node, "users", "forbid", "x" * 500, "no resource", "no action")

    # Another user has the same role.
    add("ann")
    node.request("POST", "/nacos/v1/auth/roles", username="ann", role="bob", headers=local_credential(node))
    check("because others have it: ann" in run(node, "users", "remove", "bob"), "the role stays")
    check_equal(len(permissions()), 1, "number of permissions")
    run(node, "users", "remove", "bob")  # a script can run twice
    run(node, "users", "forbid", "ann", *everything)
    check_equal(len(permissions()), 1, "permissions after removing one that doesn't exist")

    add("bob")
    status, _, question = run_on_terminal(node, "users", "allow", "bob", *everything, answer="n")
    check(status == 1 and "Others have the role bob: ann" in question, f"joining the role of others: {question}")
    check_equal(len(permissions()), 1, "permissions after declining")
    check("too: ann" in run(node, "users", "allow", "bob", *everything), "a script isn't asked")


def test_forbid_fails_while_another_role_allows_the_same(node):
    node.start()
    for user in ("shop", "team"):
        run(node, "users", "add", user, text="a long password")
        run(node, "users", "allow", user, "prod:*:*", "w")
    node.request("POST", "/nacos/v1/auth/roles", username="shop", role="team", headers=local_credential(node))
    said = run(node, "users", "forbid", "shop", "prod:*:*", "w", status=1)
    check("still has the permission 'prod:*:* w'" in said, said)
    run(node, "users", "forbid", "team", "prod:*:*", "w")
    run(node, "users", "forbid", "shop", "prod:*:*", "w")
    create_admin(node)
    run(node, "users", "forbid", "nacos", "prod:*:*", "w", status=1)


def local_credential(node):
    name, value = (node.data / "local-credential").read_text().strip().split(": ", 1)
    return {name: value}


def test_an_override_says_first_when_it_ends(node):
    node.start()
    for ip in ("10.0.0.1", "10.0.0.2"):
        register(node, "shop", ip)
    done = run(node, "offline", "shop", "10.0.0.1", "--for", "60").splitlines()
    check(done[0].startswith("This override expires in 60 s, at "), done[0])
    check_equal(done[1], "shop: 1 available (before: 2)", "summary")
    done = run(node, "weight", "shop", "10.0.0.1", "2")
    check("expire" not in done, done)
    done = run(node, "offline", "shop", "10.0.0.1")
    check("Now it doesn't expire" in done, done)


def test_a_context_is_added_with_a_password_that_works(node):
    def add(password, *more, status=0):
        return run(node, "context", "add", "test", node.address, "--user", "ann", *more, text=password + "\n",
                   server=False, status=status)

    add("ann-secret")  # the node doesn't run, so the password stays untested
    run(node, "context", "remove", "test", server=False)
    check("was not tested" in add("ann-secret", "--untested"), "stored on request")
    node.start(settings=[AUTH_ON])
    run(node, "users", "add", "ann", text="ann-secret\n")
    run(node, "context", "remove", "test", server=False)
    for wrong in ("", "wrong"):
        check("refuses the login" in add(wrong, status=1), "a wrong password")
    check("test" not in run(node, "context", "list", server=False), "nothing was stored")
    add("ann-secret")


def test_a_short_password_gets_a_warning(node):
    node.start()
    for password, warned in (("x", True), ("long-enough", False)):
        done = subprocess.run([node.binary, "users", "add", password, "--server", str(node.port)], input=password,
                              capture_output=True, text=True)
        check_equal((done.returncode, "warning: " in done.stderr), (0, warned), f"result for {password}")
