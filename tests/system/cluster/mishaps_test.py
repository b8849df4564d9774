"""Trouble around a node must not stop its callers, let anybody in, or pass as health: a log that nobody reads,
a disk that hangs, too few file descriptors, a failing actor, a wrong name server, outdated users, and nodes
whose options for authentication differ."""

import base64
import contextlib
import fcntl
import http.client
import json
import os
import resource
import socket
import sys
import time

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import Failed, Unavailable, check, check_equal, eventually, throughout, wait_for
from tests.harness.disks import MIB, Disks
from tests.harness.nodes import AUTH_OFF, AUTH_ON, start_all
from tests.harness.program import absolute, main
from tests.harness.sdk import Sdk
from tests.harness.web import bearer
from tests.system.cluster.names import Names

READINESS = "/nacos/v1/console/health/readiness"
WITH_ADMIN = [AUTH_ON, "nacre.auth.admin-password=admin password"]


def register(node, service, headers=None):
    return node.request("POST", "/nacos/v1/ns/instance", headers, serviceName=service, ip="10.0.0.1", port=80)[0]


def test_a_log_that_nobody_reads_stops_no_caller(run):
    node = run.node()
    reading, writing = os.pipe()
    with open(reading, "rb", buffering=0) as collector, open(writing, "wb") as node.log:
        fcntl.fcntl(writing, fcntl.F_SETPIPE_SZ, 8192)
        os.set_blocking(reading, False)
        node.start()

        def log_a_line(number):
            answer = node.request("PUT", "/nacos/v1/ns/operator/switches", entry="defaultCacheMillis", value=5000 + number)
            check_equal(answer, (200, "ok"), "a change")

        for number in range(4500):  # more than the pipe and the queue hold
            log_a_line(number)
        wait_for(lambda: b"log-lines-lost" in (collector.read() or b""), "the log reports the gap")
        for number in range(200):
            log_a_line(number)
        node.stop()


def test_a_hanging_disk_stops_no_read_from_memory(run):
    node = run.node()
    disk = run.disks.add(node.folder / "disk", 64 * MIB)
    node.folder = disk.path
    node.start()
    disk.freeze()
    try:
        throughout(lambda: check_equal(node.request("GET", "/nacos/actuator/prometheus")[0], 200, "the metrics"), 12)
    finally:
        disk.thaw()
        node.stop()


def test_a_node_reports_missing_descriptors_while_they_are_missing(run):
    node = run.node()
    node.start()
    pid = node.process.pid
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", node.port, timeout=node.patience_s)) as kept:

        def get(path):
            kept.request("GET", path)
            return kept.getresponse().read().decode()

        check_equal(get(READINESS), "OK", "readiness")
        limits = resource.prlimit(pid, resource.RLIMIT_NOFILE)
        resource.prlimit(pid, resource.RLIMIT_NOFILE, (len(os.listdir(f"/proc/{pid}/fd")) + 12, limits[1]))
        with contextlib.ExitStack() as others:
            # The last connection gets the last descriptor, so that none is waiting afterwards.
            for _ in range(100):
                others.enter_context(socket.create_connection(("127.0.0.1", node.port)))
                time.sleep(0.05)
                if get(READINESS) != "OK":
                    break
            check("descriptors-exhausted" in get("/nacre/admin/status"), "the status has the error")
        wait_for(lambda: get(READINESS) == "OK", "the node is ready without a new connection")
    node.stop()


def test_an_actor_that_keeps_failing_is_an_error(run):
    if not run.options.test_node:
        raise Unavailable("needs --test-node")
    node = run.node()
    node.binary = run.options.test_node
    node.start()

    def keeper():
        return [x["id"] for x in node.get("/nacre/admin/actors", kind="change-keeper")["actors"]
                if x["state"] == "running"]

    def kill():
        (victim,) = keeper()
        node.request("POST", f"/nacre/test/actors/{victim}/kill")
        wait_for(lambda: keeper() not in ([], [victim]), "the actor is back")

    kill()
    check_equal(node.problem_names(), [], "problems after one failure")
    for _ in range(3):
        kill()
    check_equal(node.problem_names(), ["actor-keeps-failing"], "problems after four failures")
    wait_for(lambda: not node.problem_names(), "the error ends")
    node.stop()


def test_a_wrong_name_server_does_not_shrink_the_group(run):
    nodes = run.cluster()
    first, second, third = nodes
    members = [f"member{number}:{first.port}" for number in (1, 2, 3)]
    for number, node in enumerate(nodes, 1):
        node.ip, node.port = f"127.0.0.1{number}", first.port
        node.options = ["--mode", "cluster", "--members", ",".join(members), "--server-ip", f"member{number}"]
        node.options += ["--set", f"nacre.http.address={node.ip}", "--set", AUTH_OFF]  # names count as other hosts
        run.names.give(f"member{number}", node.ip)
    start_all(nodes)
    wait_for(lambda: not first.problem_names() and not second.problem_names(), "all nodes vote")
    third.stop()
    run.names.give("member3", "127.0.0.12")
    second.stop()
    start_all([second], same_data=True)
    for node in (first, second):
        wait_for(lambda x=node: "an old address" in x.request("GET", "/nacre/admin/cluster")[1], "the node has dialled")
    run.names.give("member3", "127.0.0.13")
    start_all([third], same_data=True)
    for node in nodes:
        listed = [x["address"] for x in node.get("/nacre/admin/cluster")["members"] if x["listed"]]
        check_equal(sorted(listed), members, "the listed members")
    for node in nodes:
        node.stop()


def change(node, admin, method, what, **fields):
    answer = node.request(method, f"/nacos/v3/auth/{what}", bearer(admin), **fields)
    check_equal(answer[0], 200, f"{method} {what}: {answer[1]}")


def start_with_user(nodes):
    """@returns the tokens of the administrator and of the user"""
    start_all(nodes, settings=WITH_ADMIN)
    admin = nodes[0].await_login("nacos", "admin password")
    change(nodes[0], admin, "POST", "user", username="shop", password="old")
    change(nodes[0], admin, "POST", "role", username="shop", role="shop")
    change(nodes[0], admin, "POST", "permission", role="shop", resource="public:*:*", action="rw")
    user = nodes[0].await_login("shop", "old")
    for node in nodes:
        wait_for(lambda x=node: register(x, "orders", bearer(user)) == 200, "each node knows the user")
    return admin, user


def test_the_same_password_revokes_no_token(run):
    node = run.node()
    admin, user = start_with_user([node])
    change(node, admin, "PUT", "user", username="shop", newPassword="old")
    check_equal(register(node, "orders", bearer(user)), 200, "the token after the same password")
    change(node, admin, "PUT", "user", username="shop", newPassword="new")
    check_equal(register(node, "orders", bearer(user)), 403, "the token after another password")
    node.stop()


def test_an_old_password_gets_no_lasting_token_from_an_outdated_node(run):
    *others, outdated = nodes = run.cluster()
    admin, _ = start_with_user(nodes)
    outdated.stop()
    form = {"username": "shop", "newPassword": "new"}
    wait_for(lambda: others[0].request("PUT", "/nacos/v3/auth/user", bearer(admin), **form)[0] == 200, "the change")
    for node in others:
        node.kill()
    time.sleep(2)  # tokens are dated in seconds
    start_all([outdated], same_data=True, settings=WITH_ADMIN)
    late = outdated.await_login("shop", "old")

    def use(node):
        """Needs no permission. A node that starts alone may not know that its last change is committed."""
        return node.request("GET", "/nacre/admin/namespaces", bearer(late))[0]

    check_equal(use(outdated), 200, "the token while the node is alone")
    start_all(others, same_data=True, settings=WITH_ADMIN)
    for node in nodes:
        node.await_login("shop", "new")
        wait_for(lambda x=node: use(x) == 403, "the token is refused")
    for node in nodes:
        node.stop()


def test_a_node_without_data_does_not_deny_users(run):
    keeper, lost, empty = nodes = run.cluster()
    keeper.token, user = start_with_user(nodes)
    lost.kill()
    empty.kill()
    wait_for(lambda: "no-leader" in keeper.problem_names(), "the last node has no leader")
    empty.launch(False, WITH_ADMIN)
    eventually(empty.is_ready, 120, "the node is ready without a leader")
    check_equal(register(empty, "orders", bearer(user)), 503, "a registration over HTTP")
    try:
        Sdk(empty, user).close()
        refusal = ""
    except Failed as failed:
        refusal = str(failed)
    check("Server is starting" in refusal, f"a gRPC client is sent to another node: {refusal}")
    local = dict([empty.read_secret("local-credential").split(": ")])
    users = empty.request("GET", "/nacos/v3/auth/user/list", local, pageNo=1, pageSize=9)
    check_equal(users[0], 503, "the list of users")
    for node in (keeper, empty):
        node.stop()


def test_the_status_names_the_only_node_without_an_administrator(run):
    *others, odd = nodes = run.cluster()
    start_all(nodes, settings=WITH_ADMIN)
    odd.stop()
    as_member, odd.options = odd.options, []
    odd.start()
    check_equal(odd.request("POST", "/nacos/v1/cs/configs", dataId="a", group="G", content="1")[0], 200, "a publish")
    odd.stop()
    asked = others[0]
    asked.token = asked.await_login("nacos", "admin password")
    odd.options = as_member
    odd.launch(True, [AUTH_ON])  # its data keeps it in a cluster of its own

    def missing():
        return [x["node"] for x in asked.get("/nacre/admin/status")["problems"] if x["name"] == "admin-missing"]

    check_equal(wait_for(missing, "the status reports it"), [odd.address], "the nodes without an administrator")
    for node in (*others, odd):
        node.stop()


def test_a_change_that_fails_on_another_node_is_audited_as_failed(run):
    asked, other, dead = nodes = run.cluster()
    admin, _ = start_with_user(nodes)
    dead.kill()
    check_equal(asked.request("POST", "/nacre/admin/drain", bearer(admin), node=dead.address)[0], 503, "the drain")
    entries = asked.get("/nacre/admin/audit", accessToken=admin, action="drain")["entries"]
    check_equal([x["result"] for x in entries], ["failed"], "the audit log")
    for node in (asked, other):
        node.stop()


def add_options(parser):
    add_names(parser)
    parser.add_argument("--test-node", type=absolute, metavar="PROGRAM", help="a node whose actors can be killed")


def test_nodes_with_other_options_for_authentication_are_reported(run):
    old, new = (base64.b64encode(x * 32).decode() for x in (b"a", b"b"))
    key, previous = "nacos.core.auth.plugin.nacos.token.secret.key", "nacre.auth.previous-token-secret-key"
    *_, odd = nodes = run.cluster()
    start_all(nodes, settings=[*WITH_ADMIN, f"{key}={old}", f"{previous}={new}"])

    def reported(node):
        local = dict([node.read_secret("local-credential").split(": ")])
        status = json.loads(node.request("GET", "/nacre/admin/status", local)[1])
        return {(x["name"], x["node"], x["severity"]) for x in status["problems"] if x["name"] != "link-refused"}

    for settings, expected in (
        ([*WITH_ADMIN, f"{key}={old}"], {("token-keys-differ", odd.address, "warning")}),
        # With a key, its admin API still needs tokens.
        ([f"{key}={old}"], {("auth-differs", odd.address, "error"), ("token-keys-differ", odd.address, "warning")}),
        ([*WITH_ADMIN, f"{key}={old}", f"{previous}={new}", "nacos.core.auth.console.enabled=false"],
         {("auth-differs", odd.address, "warning")}),  # the main port still needs a login
        ([*WITH_ADMIN, f"{key}={old}", f"{previous}={new}", "nacos.core.auth.console.enabled=false",
          f"nacos.console.port={odd.port + 1}"], {("auth-differs", odd.address, "error")}),
        (WITH_ADMIN, {("token-keys-differ", x.address, "error" if x is odd else "warning") for x in nodes}),
        ([*WITH_ADMIN, f"{key}={new}"], {("token-keys-differ", odd.address, "warning")}),
        ([*WITH_ADMIN, f"{key}={new}", f"{previous}={old}"], set()),  # a step of the documented rotation
    ):
        odd.stop()
        (odd.data / "token-key-configured").unlink(missing_ok=True)  # as on a node that never had a key
        start_all([odd], same_data=True, settings=settings)
        for node in nodes:
            wait_for(lambda x=node, wanted=expected: reported(x) == wanted, f"the problems are {expected}")
    for node in nodes:
        node.stop()


def test_an_open_console_port_of_one_node_is_reported_although_the_switches_are_equal(run):
    settings = [*WITH_ADMIN, "nacos.core.auth.console.enabled=false"]
    closed, odd = run.cluster(2)
    closed.launch(settings=settings)
    start_all([odd], settings=[*settings, f"nacos.console.port={odd.port + 1}"])
    closed.token = closed.read_secret("local-credential").split()[-1]
    wait_for(lambda: "auth-differs" in closed.problem_names(), "the status has the open node")
    for node in (closed, odd):
        node.stop()


def test(run):
    run.names = Names(run.folder)
    with Disks(run.folder) as run.disks:
        run_cases(cases_of(sys.modules[__name__], names=run.options.names), lambda case: case(run))


if __name__ == "__main__":
    main(test, __doc__, add_options)
