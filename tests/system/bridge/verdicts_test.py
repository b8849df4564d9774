"""For each obstacle of a bridge, the REST answers and the commands agree, and the take-over refuses.

bridge_verdict_test.cpp also has the obstacles that only last for a moment, or need a full disk."""

import json
import sys
import threading

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import check, check_equal, wait_for
from tests.harness.nodes import AUTH_ON, CONFIGS, INSTANCE
from tests.harness.processes import PROCESSES
from tests.harness.program import main
from tests.harness.proxy import Proxy
from tests.harness.sdk import Sdk
from tests.system.bridge.site import READY, TERMS, UNHEALTHY, shown
from tests.system.bridge.verdicts import BRIDGES, Move, codes_in

# As Nacos before 2.3.
LENIENT = ["nacos.core.param.check.enabled=false"]
OVERSIZED = json.dumps({**json.loads(TERMS), "long": "x" * 2000})
# The proxy sees no path in gRPC.
ONLY_GRPC = "^$"
# Longer than `finish` waits before its comparison, and shorter than the delay that is an obstacle.
SLOW_CONNECTION_S = 3.5


def pause(move):
    move.command("pause")


def kill_a_node(move):
    leader = move.verdict()["leader"]
    next(x for x in move.nodes[1:] if x.address != leader).kill()


def refuse_the_services(move):
    move.link.refuse(503, path="/ns/catalog/|/ns/service/list")
    move.compare()


def register_what_nacos_refuses(move):
    move.node.register("shop", "10.2.0.1", metadata=OVERSIZED)
    move.compare()


def register_what_nacre_refuses(move):
    move.nacos.register("shop", "10.1.0.1", metadata=OVERSIZED, ephemeral="false")
    move.compare()


def change_both_sides(move):
    move.command("pause")
    wait_for(lambda: move.verdict()["equalConfigurations"] is None, "the exchange stops")
    move.nacos.publish("first", "theirs")
    move.node.publish("first", "ours")
    move.command("resume")


def publish_a_chinese_name(move):
    move.nacos.publish("订单.yaml", "a: 1")
    move.compare()


def lose_one_and_hide_another(move):
    check_equal(move.nacos.request("DELETE", CONFIGS, dataId="first", group="G"), (200, "true"), "the removal")
    wait_for(lambda: move.verdict()["heldConfigurations"], "the removal is held")
    move.link.refuse(404, path="dataId=unreadable")
    move.nacos.publish("unreadable", "text")
    move.compare()
    wait_for(lambda: len(move.verdict()["obstacles"]) > 1 and move.verdict()["failedConfigurations"], "it has failed")
    status = move.command("status", status=UNHEALTHY)
    check("nacre bridge accept" in status and "unreadable can't be exchanged" in status, status)


def change_the_weight_of_a_copy(move):
    move.nacos.register("shop", "10.1.0.1", ephemeral="false")
    wait_for(lambda: shown(move.node), "nacre has the copy")
    status, output = move.node.attempt("weight", "shop", "10.1.0.1:8080", "5", "--server", move.node.port)
    check_equal(status, 0, output)
    move.compare()


def connect_a_client(move):
    Sdk(move.nacos)


def hide_the_clients(move):
    move.link.refuse(503, path="/loader/")


def cause_three(move):
    connect_a_client(move)
    change_both_sides(move)
    publish_a_chinese_name(move)


# The cause, its obstacles, whether waiving them is enough to finish, and how the nodes start.
ROWS = [
    (pause, ["paused", "not-compared"], True, {}),
    (kill_a_node, ["node-missing"], True, {"count": 3}),
    (refuse_the_services, ["services-problem"], False, {}),
    (register_what_nacos_refuses, ["refused-by-nacos", "differences"], True, {"in_nacre": LENIENT}),
    (register_what_nacre_refuses, ["refused-by-nacre", "differences"], True, {"in_nacos": LENIENT}),
    (change_both_sides, ["conflicts"], True, {}),
    (publish_a_chinese_name, ["configs-refused"], True, {"count": 3, "in_nacos": LENIENT}),
    (lose_one_and_hide_another, ["configs-problem"], True, {}),
    (change_the_weight_of_a_copy, ["differences"], True, {}),
    (connect_a_client, ["clients"], True, {}),
    (hide_the_clients, ["clients-unknown"], True, {}),
    (cause_three, ["clients", "conflicts", "configs-refused"], True, {"in_nacos": LENIENT}),
]


def started(run, count=1, **settings):
    move = Move(run, count)
    move.start(**settings)
    verdict = move.await_obstacles()
    check(verdict["canMove"] and verdict["canStop"], verdict)
    return move


def case_of(cause, codes, can_finish, how):
    def case(run):
        move = started(run, **how)
        cause(move)
        move.check_all_refuse(*codes)
        output = move.command("finish", "--waive", ",".join(codes), status=0 if can_finish else 1)
        check(all(f"warning: {x}: " in output for x in codes), output)
        check_equal(("Nacos can be stopped" in output, move.verdict()["finished"]), (can_finish,) * 2, output)

    case.__name__ = f"test_{codes[0]}_{cause.__name__}"
    return case


def test_an_open_node_is_an_obstacle(run):
    move, password = Move(run), "of the administrator"
    move.nacos.start(settings=[AUTH_ON, f"nacre.auth.admin-password={password}"])
    move.nacos.await_login("nacos", password)
    move.node.start(settings=["nacre.auth.allow-open-bridges=true"])
    answer = move.node.send_form("POST", BRIDGES, servers=move.link.url, username="nacos", password=password)
    check_equal(answer[0], 200, answer[1])
    wait_for(lambda: move.await_obstacles()["openWarning"], "the option makes it a warning")
    move.node.stop()
    move.node.start(True)
    move.check_all_refuse("open")


def test_a_waiver_covers_only_its_own_obstacle(run):
    move = started(run)
    change_both_sides(move)
    connect_a_client(move)
    output = move.command("finish", "--waive", "conflicts,no-such-code", status=UNHEALTHY)
    check("warning: conflicts: " in output and "--waive clients," in output, output)
    check("warning: clients: " in move.command("finish", "--yes"), "--yes names no obstacle")


def test_a_waived_problem_of_configurations_hides_no_new_difference(run):
    move = started(run)
    lose_one_and_hide_another(move)
    change_the_weight_of_a_copy(move)
    output = move.command("finish", "--waive", "configs-problem", status=UNHEALTHY)
    check("--waive differences," in output, output)


def test_a_waived_problem_of_configurations_loses_no_new_one(run):
    move = started(run)
    lose_one_and_hide_another(move)
    move.link.delay(SLOW_CONNECTION_S, path="dataId=new")
    move.nacos.publish("new", "text")
    move.command("finish", "--waive", "configs-problem")
    check_equal(move.node.request("GET", CONFIGS, dataId="new", group="G"), (200, "text"), "the new configuration")


def test_a_take_over_waits_for_a_configuration_that_the_bridge_has_not_found_yet(run):
    move = started(run)
    move.link.delay(SLOW_CONNECTION_S, path="dataId=new")
    move.nacos.publish("new", "text")
    status, answer = move.take_over()
    check(status == 409 and codes_in(answer) <= {"not-copied", "copying"}, answer)
    move.compare()
    wait_for(lambda: move.take_over()[0] == 200, "the take-over succeeds")
    check_equal(move.node.request("GET", CONFIGS, dataId="new", group="G"), (200, "text"), "the new configuration")


def test_a_later_persistent_instance_needs_another_finish(run):
    move = started(run)
    move.command("finish")
    move.nacos.register("database", "10.1.0.1", ephemeral="false")
    wait_for(lambda: shown(move.node, "database"), "nacre has the copy")
    move.await_obstacles()
    check("can be stopped after nacre bridge finish" in (output := move.command("status")), output)
    move.command("finish")
    check(move.verdict()["finished"], "the second take-over has not finished the move")


def test_a_take_over_only_skips_its_checks_on_request(run):
    move = started(run)
    change_both_sides(move)
    move.await_obstacles("conflicts")
    status, answer = move.take_over()
    check_equal((status, move.verdict()["finished"]), (409, False), f"the take-over: {answer}")
    status, answer = move.take_over(complete="false")
    check_equal((status, move.verdict()["finished"]), (200, True), f"the take-over without checks: {answer}")


def test_a_persistent_instance_can_only_be_deleted_once_nacos_lacks_it(run):
    move, ips = started(run), ["10.1.0.1", "10.1.0.2"]

    def delete(server, ip):
        return server.request("DELETE", INSTANCE, serviceName="database", ip=ip, port=8080, ephemeral="false")

    def listed():
        return sorted(x["ip"] for x in move.node.get(f"{INSTANCE}/list", serviceName="database")["hosts"])

    for ip in ips:
        move.nacos.register("database", ip, ephemeral="false")
    wait_for(lambda: listed() == ips, "nacre has the copies")
    move.command("finish")
    move.node.register("database", "10.2.0.1", ephemeral="false")
    check_equal(delete(move.node, "10.2.0.1"), (200, "ok"), "the deletion of an instance that Nacos never had")
    status, text = delete(move.node, ips[0])
    check(status == 400 and "delete it in Nacos first" in text, f"the deletion: {status} {text}")
    check_equal(delete(move.nacos, ips[0]), (200, "ok"), "the deletion in Nacos")
    # A new bridge holds removals back for 90 s, unless they are accepted.
    wait_for(lambda: move.command("accept") and delete(move.node, ips[0]) == (200, "ok"), "nacre accepts the deletion")
    move.command("finish")
    check_equal(listed(), ips[1:], "the instances after another take-over")
    move.command("remove", "--yes")
    wait_for(lambda: delete(move.node, ips[1]) == (200, "ok"), "nacre accepts a deletion without the bridge")
    wait_for(lambda: not listed(), "the service is empty")


def test_a_hanging_server_of_nacos_blocks_no_command(run):
    move = started(run)
    second = Proxy(move.nacos.port, grpc=True)
    move.command("add", f"{move.link.url},{second.url}")
    second.freeze()
    check("clients-unknown" in codes_in(move.verdict()), "the hanging server is no obstacle")
    move.command("remove", "--yes")


def test_a_copy_on_its_way_is_no_difference(run):
    move = started(run)
    move.link.delay(SLOW_CONNECTION_S, path=ONLY_GRPC)
    threading.Timer(SLOW_CONNECTION_S, move.link.restore).start()
    move.node.register("shop", "10.2.0.1", metadata=TERMS)
    move.compare()
    check("warning" not in (output := move.command("finish")), output)
    check_equal(shown(move.nacos), ["10.2.0.1"], "the copies in Nacos")


def test_the_commands_know_that_the_move_is_finished(run):
    move = started(run)
    move.nacos.register("database", "10.1.0.1", ephemeral="false")
    wait_for(lambda: shown(move.node, "database"), "nacre has the copy")
    output = move.command("remove", status=1)
    check("finish has not run. nacre has copies of 1 instance that only Nacos has" in output, output)
    check("taken over 1 persistent instance" in move.command("finish"), "the take-over")
    move.await_obstacles()
    output = move.command("status")
    check("): Nacos can be stopped\n" in output and READY in output, output)

    move.nacos.stop()
    output = move.command("status")
    check("the move is finished" in output and "nacre bridge remove nacos" in output and "yet" not in output, output)
    [verdict] = json.loads(move.command("status", "-o", "json"))["verdicts"]
    check(verdict["nacosStopped"] and not verdict["canStop"] and not verdict["canMove"], verdict)
    check("Configurations, and what was taken over, stay" in move.command("remove"), "what stays")
    check_equal(move.node.request("GET", CONFIGS, dataId="first", group="G"), (200, "text"), "the configuration")
    hosts = move.node.get("/nacos/v1/ns/instance/list", serviceName="database")["hosts"]
    check("10.1.0.1" in [x["ip"] for x in hosts if not x["ephemeral"]], hosts)
    check_equal(move.node.request("GET", f"{BRIDGES}/verdict", name="nacos")[0], 404, "the verdict without a bridge")


def test_a_nacos_that_stops_before_the_end_is_no_finished_move(run):
    move = started(run)
    move.nacos.stop()
    verdict = move.verdict()
    check(not verdict["nacosStopped"] and not verdict["canStop"], verdict)
    check_equal(move.take_over()[0], 409, "the status of the take-over")


def test_commands_never_succeed_without_a_verdict(run):
    move = Move(run)
    move.start()
    move.await_obstacles()
    front = Proxy(move.node.port)
    front.rewrite(lambda _, body: body.replace(b'"joined":', b'"other":'), "node=all")
    for words in (["bridge", "status"], ["configs", "missing"], ["connections", "--apps"]):
        status, output = move.node.attempt(*words, "--server", front.url)
        check(status == 1 and "no verdict" in output, f"{words}: {status} {output}")

    front.refuse(404, path="/verdict")
    for words in (["finish"], ["finish", "--yes"], ["remove", "--yes"]):
        status, output = move.node.attempt("bridge", *words, "--server", front.url)
        check(status == 1 and "404" in output, f"{words}: {status} {output}")
    states = [(x["name"], x["finished"]) for x in move.node.get(BRIDGES)["bridges"]]
    check_equal(states, [("nacos", False)], "the bridges")


def test(run):
    def play(case):
        first_log = len(run.logs)
        try:
            case(run)
            run.close_logs(run.logs[first_log:])
        finally:
            PROCESSES.kill_all()

    names = run.options.names
    rows = [x for x in (case_of(*row) for row in ROWS) if not names or any(one in x.__name__ for one in names)]
    run_cases(rows + cases_of(sys.modules[__name__], names=names), play)


if __name__ == "__main__":
    main(test, __doc__, add_names)
