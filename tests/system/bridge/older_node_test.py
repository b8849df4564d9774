"""Verdicts while a cluster with a bridge is upgraded, with the commands of both releases. Another nacre plays Nacos."""

import sys

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import check, check_equal, wait_for
from tests.harness.nodes import CONFIGS
from tests.harness.processes import PROCESSES
from tests.harness.program import main
from tests.harness.releases import add_previous, install_previous
from tests.harness.sdk import Sdk
from tests.harness.users import create_admin
from tests.system.ai import resources as ai
from tests.system.bridge.ai_model import AiMove, is_file_of_nacos
from tests.system.bridge.site import READY, UNHEALTHY
from tests.system.bridge.verdicts import BRIDGES, Move
from tests.system.cluster.growth import grow_without_the_third

LEFTOVERS = "/nacre/admin/ai/leftovers"
NEED_A_VERDICT = (["bridge", "status"], ["bridge", "finish"], ["bridge", "finish", "--yes"],
                  ["bridge", "remove", "--yes"], ["users", "callers"], ["configs", "missing"],
                  ["connections", "--apps"])


def command(run, binary, node, *words, status=0):
    """Runs this program, whichever release the node has. @returns the output"""
    operator = run.node("operator")
    operator.binary = str(binary)
    seen, output = operator.attempt(*words, "--server", node.port)
    check_equal(seen, status, f"exit status of {words}: {output}")
    return output


def upgrade(run, node):
    node.stop()
    node.binary = run.nacre
    node.start(same_data=True)


def started(run, **settings):
    move = Move(run, 3)
    for node in move.nodes:
        node.binary = str(run.options.previous)
    move.start(**settings)
    return move


def test_commands_never_succeed_without_a_verdict(run):
    move = started(run)
    for words in (*NEED_A_VERDICT, ["bridge", "add", move.link.url, "--name", "second"]):
        output = command(run, run.nacre, move.node, *words, status=1)
        check("gives no verdict, because it runs 0.2.0" in output or "It may be older" in output, f"{words}: {output}")
    states = [(x["name"], x["finished"]) for x in move.node.get(BRIDGES)["bridges"]]
    check_equal(states, [("nacos", False)], "the bridges")
    # The package drains the old node with the new command.
    check("can be stopped" in command(run, run.nacre, move.node, "drain", "--wait"), "the drain")


def test_a_new_node_judges_the_reports_of_old_members(run):
    move = started(run, in_nacos=["nacos.core.param.check.enabled=false"])
    old = move.nodes[1]
    upgrade(run, move.node)
    move.await_obstacles()
    check(READY in move.command("status"), "the status")
    Sdk(old, app="shop").listen("absent")
    check("shop" in command(run, run.nacre, move.node, "connections", "--apps"), "the application of an old member")
    check("absent" in command(run, run.nacre, move.node, "configs", "missing"), "what its client waits for")
    for name in ("wanted", "other"):
        old.publish(name, "text")
    found = wait_for(lambda: move.node.get("/nacre/admin/audit", node="all", text="WANTED")["joined"]["entries"],
                     "the entry is written")
    check_equal({x["parameters"].get("dataId") for x in found}, {"wanted"}, "what an old member has found")

    move.nacos.publish("订单.yaml", "a: 1")
    move.compare()
    move.check_all_refuse("configs-refused")
    check("Nacos can be stopped" in move.command("finish", "--waive", "configs-refused"), "the end")


def test_old_commands_work_with_new_nodes(run):
    move = Move(run, 3)
    move.start()
    move.await_obstacles()

    def old(*words, status=0):
        return command(run, run.options.previous, move.node, *words, status=status)

    Sdk(move.nodes[1], app="shop").listen("absent")
    check("shop" in old("connections", "--apps") and "absent" in old("configs", "missing"), "the lists")
    check("/bridges" in old("audit"), "the audit log")
    check(READY in old("bridge", "status"), "the status")
    client = Sdk(move.nacos)
    check("1 client" in old("bridge", "finish", status=UNHEALTHY), "the refusal")
    client.close()
    move.await_obstacles()
    check("Nacos can be stopped" in old("bridge", "finish"), "the end")
    old("bridge", "remove", "--yes")
    create_admin(move.node)
    check("may be missing" in old("users", "callers", status=1), "the callers")
    check("can be stopped" in old("drain", "--wait"), "the drain")


def test_an_old_member_records_the_end_beside_a_new_node(run):
    """Without one, it can't while it has never reached a listed member."""
    nacos, first = run.node("nacos"), run.node("first")
    first.binary = str(run.options.previous)
    nacos.start()
    first.start()
    nacos.publish("a", "text")
    command(run, first.binary, first, "bridge", "add", f"http://{nacos.address}")
    wait_for(lambda: first.request("GET", CONFIGS, dataId="a", group="G") == (200, "text"), "nacre has the copy")
    nodes = grow_without_the_third(run, first)

    def leaders():
        return [x for x in nodes if (x.get(BRIDGES)["bridges"][0]["services"] or {}).get("comparison")]

    # The node that compares both sides also takes over.
    [leader] = wait_for(lambda: len(x := leaders()) == 1 and x, "one node compares both sides")
    [other] = [x for x in nodes if x is not leader]
    upgrade(run, other)
    output = command(run, run.nacre, other, "bridge", "finish", "--waive", "node-missing")
    check("Nacos can be stopped" in output and "still follow" not in output, output)
    check_equal(leaders(), [leader], "the node that has taken over")
    wait_for(lambda: all(x.get(BRIDGES)["bridges"][0]["finished"] for x in nodes), "both have recorded the end")


def with_leftovers(run):
    """A bridge of 0.2.0 has copied the files of Nacos. @returns the move, and the number of leftovers"""
    move = AiMove(run, 3, binary=run.options.previous)
    move.model.release(ai.SKILLS, "pdf", ai.skill("pdf", files={"a.txt": b"a"}))
    move.model.release_prompt("support", "1.0.0", "Hello")
    move.nacos.publish("app.yaml", "a: 1", group="skill_center")
    move.command("add", move.link.url)
    files = set(filter(is_file_of_nacos, ai.configs(move.nacos)))
    wait_for(lambda: files < set(ai.configs(move.node)), "0.2.0 has copied the files")
    move.command("ai", typed="none\n")
    ai.release_prompt(move.node, "翻译", "1.0.0", "你好")
    return move, len(files) + 1


def check_cleans(run, move, count):
    theirs, ours = ai.configs(move.nacos), ai.configs(move.node)
    check(f"removed {count} configurations" in command(run, run.nacre, move.node, "ai", "clean"), "the count")
    kept = {key: x for key, x in ours.items() if not is_file_of_nacos(key) and key[1] != "翻译.json"}
    check_equal(ai.configs(move.node), kept, "what stays in nacre")
    check("Hello" in ai.served_text(move.node, ai.PROMPT, "support"), "the prompt")
    return theirs, kept


def test_leftovers_are_only_removed_after_the_last_upgrade(run):
    move, count = with_leftovers(run)
    for node in move.nodes[:2]:
        upgrade(run, node)
    before = ai.configs(move.node)
    check("First upgrade all nodes" in command(run, run.nacre, move.node, "ai", "clean", status=1), "the refusal")
    check_equal(ai.configs(move.node), before, "the configurations after the refusal")
    upgrade(run, move.nodes[2])
    wait_for(lambda: move.node.request("DELETE", LEFTOVERS, move.node.credential(), dryRun="true")[0] == 200,
             "the node knows of the last upgrade")
    theirs, kept = check_cleans(run, move, count)
    move.exchange()
    check_equal([move.data_of(x) for x in (move.nacos, move.node)], [theirs, kept], "both sides after an exchange")
    check("Nacos can be stopped" in move.command("finish"), "the end")


def test_leftovers_are_removed_beside_an_old_member_without_a_bridge(run):
    move, count = with_leftovers(run)
    move.command("remove", "--yes")
    upgrade(run, move.node)
    theirs, _ = check_cleans(run, move, count)
    check_equal(ai.configs(move.nacos), theirs, "the configurations of Nacos")


def add_options(parser):
    add_previous(parser)
    add_names(parser)


def test(run):
    def play(case):
        first_log = len(run.logs)
        try:
            case(run)
            run.close_logs(run.logs[first_log:])
        finally:
            PROCESSES.kill_all()

    run_cases(cases_of(sys.modules[__name__], names=run.options.names), play)


if __name__ == "__main__":
    main(test, __doc__, add_options, install_previous)
