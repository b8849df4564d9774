"""The commands that manage a running node, as people and scripts use them."""

import json
import os
import pty
import stat
import subprocess

from tests.harness.checks import TIMEOUT_S, check, check_equal, wait_for
from tests.harness.commands import run
from tests.harness.nodes import AUTH_ON, cluster
from tests.harness.ports import PORTS
from tests.harness.processes import PROCESSES


def await_lines(node, count, *words):
    """Repeats a command until it prints that many lines. @returns them"""
    lines = wait_for(lambda: len(x := run(node, *words).splitlines()) >= count and x, f"{count} lines of {words}")
    check_equal(len(lines), count, f"lines of {words}")
    return lines


def register(node, service, ip, **more):
    """Persistent, as the instance would become unhealthy without heartbeats."""
    node.register(service, ip, 80, ephemeral="false", **more)


def test_completion_warns_of_an_unknown_shell(node):
    bash, fish = (subprocess.run([node.binary, "completion", x], capture_output=True, text=True, check=True)
                  for x in ("bash", "fish"))
    check_equal((bash.stderr, fish.stdout), ("", bash.stdout), "the output")
    check("only bash and zsh" in fish.stderr, fish.stderr)


def test_commands_list_what_a_node_has(node):
    node.start()
    register(node, "shop", "10.0.0.1", metadata='{"zone":"a"}')
    register(node, "shop", "10.0.0.2", enabled="false", weight="5")
    register(node, "money@@pay", "10.0.0.3")
    check_equal(sorted(run(node, "services", "-o", "name").split()), ["money@@pay", "shop"], "services")
    check_equal(run(node, "services", "sho").split(), "SERVICE CLUSTERS INSTANCES HEALTHY shop 1 2 2".split(),
                "services with a text")
    instances = run(node, "instances", "shop").splitlines()
    check_equal(instances[0].split(), "INSTANCE STATE WEIGHT CLUSTER KIND METADATA".split(), "header")
    check_equal(sorted(x.split() for x in instances[1:]),
                ["10.0.0.1:80 healthy 1.0 DEFAULT persistent zone=a".split(),
                 "10.0.0.2:80 offline 5.0 DEFAULT persistent".split()], "instances")
    check_equal(run(node, "instances", "money@@pay", "-o", "name"), "10.0.0.3:80\n", "instances of a group")
    check_equal(run(node, "-g", "money", "instances", "pay", "-o", "name"), "10.0.0.3:80\n", "the same with -g")
    check_equal(len(json.loads(run(node, "instances", "shop", "-o", "json"))["data"]), 2, "JSON")
    check("is not found" in run(node, "instances", "unknown", status=3), "an unknown service is reported")
    run(node, "subscribers", "unknown", status=3)
    check_equal(run(node, "subscribers", "shop").split(), "ADDRESS APPLICATION CLIENT LIST".split(), "subscribers")
    check("public" in run(node, "namespaces"), "the public namespace is listed")
    check(run(node, "status").startswith("The node is healthy."), "the node is healthy")
    check("services" in run(node, "limits"), "limits")
    actors = run(node, "actors", "--kind", "service").splitlines()
    check("public@@DEFAULT_GROUP@@shop" in "".join(actors), "the actor of a service")
    check("messagesHandled" in run(node, "actors", actors[1].split()[0]), "one actor")
    check("leader" in run(node, "store"), "the store")
    check("REQUEST" in run(node, "top", "--interval", "0.5"), "top")
    wait_for(lambda: "POST /nacos/v1/ns/instance" in run(node, "audit", "--result", "ok"), "the audit log")
    check("APPLICATION" in run(node, "connections", "--apps"), "clients by application")
    run(node, "cluster", status=1)
    run(node, "diff", status=1)
    unknown = "x" * 120
    check(unknown in run(node, "offline", unknown, "10.0.0.1", status=3), "a long error is shown completely")


def test_commands_change_configurations(node):
    node.start()
    content = "greeting: hello\n"
    run(node, "configs", "publish", "app.yaml", text=content)
    check_equal(run(node, "configs", "get", "app.yaml"), content, "content")
    listed = run(node, "configs").splitlines()
    check_equal(listed[1].split()[:2], ["app.yaml", "yaml"], "list of configurations")
    (node.folder / "new.yaml").write_text("greeting: bye\n")
    run(node, "configs", "publish", "app.yaml", "new.yaml", "--message", "say goodbye")
    history = await_lines(node, 3, "configs", "history", "app.yaml")
    check(history[1].endswith("formal   say goodbye") and history[2].endswith("-"), f"messages in {history}")
    run(node, "-n", "staging", "configs", "publish", "app.yaml", text=content)
    check("app.yaml  content" in run(node, "configs", "compare", "public", "staging", status=10), "contents differ")
    run(node, "configs", "undo", "app.yaml", history[1].split()[0])
    check("the same" in run(node, "configs", "compare", "public", "staging"), "contents are the same")
    check_equal(run(node, "configs", "clients", "app.yaml").split(),
                "CLIENT APPLICATION CURRENT VERSION MD5 NODE".split(), "clients of a configuration")
    check_equal(run(node, "configs", "get", "app.yaml"), content, "content after undo")
    run(node, "configs", "remove", "app.yaml")
    for command in ("get", "remove", "clients"):
        run(node, "configs", command, "app.yaml", status=3)


def test_commands_need_no_login_on_the_machine_of_the_node(node):
    node.start(settings=[AUTH_ON])
    check("nacre password nacos" in run(node, "status", status=10), "the status says that nobody can log in")
    run(node, "password", "nacos", "--port", str(node.port), text="secret\n", server=False)
    run(node, "status")
    run(node, "users", "add", "ann", text="ann-secret\n")
    run(node, "users", "allow", "ann", "public:*:*", "rw")
    check_equal(sorted(x.split() for x in run(node, "users").splitlines()[1:]),
                [["ann", "ann"], ["nacos", "ROLE_ADMIN"]], "users")
    check("public:*:*" in run(node, "users", "permissions"), "the permission is listed")
    run(node, "backup", "a.copy", "--port", str(node.port), server=False)
    run(node, "backup", "b.copy")
    for name in ("a.copy", "b.copy"):
        check_equal(stat.S_IMODE((node.folder / name).stat().st_mode), 0o600, f"permissions of {name}")
        check("is sound" in run(node, "store", "check", name, server=False), f"{name} is a backup")

    # Other machines need a user.
    address = f"http://{node.address}"
    credential = node.data / "local-credential"
    credential.rename(node.folder / "hidden")
    check("needs a login" in run(node, "services", status=1), "the secret of the node can't be read")
    run(node, "context", "add", "test", address, "--user", "ann", text="ann-secret\n", server=False)
    file = node.folder / ".config" / "nacre" / "contexts.json"
    check_equal(stat.S_IMODE(file.stat().st_mode), 0o600, "permissions of the file with passwords")
    run(node, "context", "use", "test", server=False)
    check("SERVICE" in run(node, "services", server=False), "the context is in use")
    check("refuses this" in run(node, "users", status=1, server=False), "ann is no administrator")
    check("ann-secret" not in run(node, "context", "list", "-o", "json", server=False), "no password is shown")
    run(node, "context", "add", "wrong", address, "--user", "ann", "--untested", text="wrong\n", server=False)
    check("refuses the login" in run(node, "services", "--context", "wrong", status=1, server=False), "wrong password")
    run(node, "context", "remove", "test", server=False)
    check_equal(run(node, "context", "list", "-o", "name", server=False), "local\nwrong\n", "contexts")


def test_commands_report_errors_in_one_line(node):
    check("can't be reached" in run(node, "services", status=1), "no node")
    check("did you mean 'services'" in run(node, "servics", status=2), "a typing error")
    run(node, "services", "--unknown", status=2)
    run(node, "services", "--context", "unknown", status=3, server=False)


def test_store_check_names_the_variable_for_temporary_files(node):
    node.start()
    node.stop()
    done = subprocess.run([node.binary, "store", "check", node.data], env={"TMPDIR": str(node.folder / "missing")},
                          capture_output=True, text=True, timeout=TIMEOUT_S, check=False)
    check(done.returncode == 1 and "TMPDIR" in done.stderr, done)


def test_commands_show_a_cluster(node):
    nodes = cluster(node.binary, node.folder, [node.log] * 3)
    try:
        for x in nodes:
            x.launch()
        for x in nodes:
            wait_for(x.is_ready, "the node is ready")
        wait_for(lambda: (is_healthy(nodes[0]) or "").count(" UP ") == 3, "a healthy cluster with three members")
        check_equal(len(run(nodes[0], "cluster").splitlines()), 4, "members")
        register(nodes[1], "shop", "10.0.0.1")
        for x in nodes:
            wait_for(lambda: "10.0.0.1" in x.request("GET", "/nacos/v1/ns/instance/list", serviceName="shop")[1],
                     "the instance is on all nodes")
        check("10.0.0.1:80" in run(nodes[2], "instances", "shop"), "another node lists the instance")
        check_equal(run(nodes[0], "diff", "shop").count("yes"), 2, "nodes with the same instances")
        check_equal(run(nodes[0], "diff"), "No service differs.\n", "services that differ")
        wait_for(lambda: transfers(leader_of(nodes)), "the leader hands its role over")
        leader = leader_of(nodes)
        other = next(x for x in nodes if x is not leader)
        leader.kill()
        report = wait_for(lambda: unhealthy_report(other, leader), "the missing node is reported")
        check("The cluster is NOT healthy." in report, report)
    finally:
        for x in nodes:
            if x.process and x.process.poll() is None:
                PROCESSES.end(x.process)


def is_healthy(node, *options):
    done = node.execute("status", *options, "--server", node.port)
    return done.stdout if done.returncode == 0 else None


def unhealthy_report(node, missing):
    done = node.execute("status", "--server", node.port)
    return done.stdout if done.returncode == 10 and f"error: {missing.address}" in done.stdout else None


def leader_of(nodes):
    def named():
        lines = [x for x in run(nodes[0], "store").splitlines() if " leader " in x]
        return next((x for x in nodes if lines and x.address in lines[0]), None)

    return wait_for(named, "there is a leader")


def transfers(leader):
    """A leader gives up if its successor is slow to answer."""
    command = [leader.binary, "store", "transfer", "--server", str(leader.port)]
    return subprocess.run(command, stdout=leader.log, stderr=leader.log).returncode == 0


def test_a_terminal_gets_no_control_characters_of_strangers(node):
    node.start()
    run(node, "configs", "publish", "app", text="a\x1b]0;title\x07b\n")
    terminal, its_end = pty.openpty()
    process = PROCESSES.start([node.binary, "configs", "get", "app", "--server", str(node.port)], stdout=its_end)
    os.close(its_end)
    check_equal(PROCESSES.wait(process, TIMEOUT_S), 0, "exit status")
    check_equal(os.read(terminal, 1000), b"a?]0;title?b\r\n", "output on the terminal")
    os.close(terminal)


def test_forbid_fails_while_an_overlapping_permission_stays(node):
    node.start()
    resource = "prod:*:config/*"
    run(node, "users", "add", "ci", text="a long password")

    def actions():
        return sorted(x.split()[-1] for x in run(node, "users", "permissions").splitlines()[1:])

    run(node, "users", "allow", "ci", resource, "rw")
    for action in ("r", "w"):
        check(f"{resource} rw" in run(node, "users", "forbid", "ci", resource, action, status=1), "it names the grant")
    run(node, "users", "forbid", "ci", "test:*:config/*", "w")
    run(node, "users", "allow", "ci", resource, "r")
    check(f"{resource} r'" in run(node, "users", "forbid", "ci", resource, "rw", status=1), "it names what stays")
    run(node, "users", "forbid", "ci", resource, "w")
    check_equal(actions(), ["r"], "the actions")
    for _ in range(2):
        run(node, "users", "forbid", "ci", resource, "r")
    check_equal(actions(), [], "the actions in the end")


def test_forbid_fails_while_a_wider_pattern_stays(node):
    node.start()
    resource = "prod:SHOP:config/db.yaml"
    run(node, "users", "add", "ci", text="a long password")
    for wider in ("prod:SHOP:config/*", "prod:*:*", "*:*:*"):
        run(node, "users", "allow", "ci", resource, "w")
        run(node, "users", "allow", "ci", wider, "rw")
        for _ in range(2):  # with and without a grant of its own
            check(f"'{wider} rw'" in run(node, "users", "forbid", "ci", resource, "w", status=1), f"it names {wider}")
        run(node, "users", "forbid", "ci", wider, "rw")
        run(node, "users", "forbid", "ci", resource, "w")

    others = [("prod:*:*", "r"), ("prod:*:naming/*", "rw"), ("prod:SHOP:config/db.yaml", "w"), ("test:*:*", "rw")]
    for permission in [*others, ("prod:SHOP:config/*", "w")]:
        run(node, "users", "allow", "ci", *permission)
    run(node, "users", "forbid", "ci", "prod:SHOP:config/*", "w")
    left = sorted(tuple(x.split()[1:]) for x in run(node, "users", "permissions").splitlines()[1:])
    check_equal(left, others, "the permissions for other actions, for other resources and for a part")


def test_forbid_knows_both_names_of_the_public_namespace(node):
    node.start()
    run(node, "users", "add", "ci", text="a long password")
    for wider, resource in ((":*:*", "public:*:config/*"), ("public:*:*", ":*:config/*")):
        run(node, "users", "allow", "ci", wider, "rw")
        check(f"'{wider} rw'" in run(node, "users", "forbid", "ci", resource, "w", status=1), f"it names {wider}")
        run(node, "users", "forbid", "ci", "prod:*:config/*", "w")
        run(node, "users", "forbid", "ci", wider, "rw")


def test_a_user_can_be_added_again_with_the_same_password(node):
    node.start(settings=[AUTH_ON])
    run(node, "users", "add", "tom", text="a long password")
    run(node, "users", "allow", "tom", "public:*:*", "r")
    token = node.await_login("tom", "a long password")
    run(node, "users", "add", "tom", text="a long password")
    check("exist" in run(node, "users", "add", "tom", text="another password", status=1), "the refusal")
    check_equal(node.log_in("tom", "another password"), 403, "a login with the refused password")
    node.get("/nacos/v1/ns/instance/list", serviceName="shop", accessToken=token)
    for _ in range(2):
        run(node, "users", "add", "group:ops")


def test_a_namespace_can_be_added_again_with_the_same_details(node):
    node.start()
    for words in (["test"], ["prod", "Production", "--description", "for customers"]) * 2:
        run(node, "namespaces", "add", *words)
    before = run(node, "namespaces", "-o", "json")
    for words in (["test", "Test"], ["test", "--description", "other"], ["prod", "Production"]):
        check("exists already" in run(node, "namespaces", "add", *words, status=1), f"the refusal of {words}")
    check_equal(run(node, "namespaces", "-o", "json"), before, "the namespaces")


def test_scripts_for_users_and_contexts_can_run_twice(node):
    node.start()
    run(node, "users", "add", "tom", text="a long password")
    run(node, "users", "remove", "nobody")
    run(node, "users", "forbid", "tom", "a:*:*", "r")
    check("no password" in run(node, "users", "add", "group:ops", text="dropped"), "the output for an entry")
    run(node, "context", "add", "down", f"127.0.0.1:{PORTS.take()}", "--user", "ann", text="secret", server=False)
    check("down" in run(node, "context", "list", server=False), "the context is missing")
