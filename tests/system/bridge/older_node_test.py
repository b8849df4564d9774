"""Verdicts while a cluster with a bridge is upgraded, with the commands of both releases. Another nacre plays Nacos."""

import sys

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import check, check_equal, wait_for
from tests.harness.processes import PROCESSES
from tests.harness.program import main
from tests.harness.releases import add_previous, install_previous
from tests.harness.sdk import Sdk
from tests.harness.users import create_admin
from tests.system.bridge.site import READY, UNHEALTHY
from tests.system.bridge.verdicts import Move


def command(run, binary, node, *words, status=0):
    """Runs this program, whichever release the node has. @returns the output"""
    operator = run.node("operator")
    operator.binary = str(binary)
    seen, output = operator.attempt(*words, "--server", node.port)
    check_equal(seen, status, f"exit status of {words}: {output}")
    return output


def test_a_new_node_judges_the_reports_of_old_members(run):
    move = Move(run, 3)
    for node in move.nodes:
        node.binary = str(run.options.previous)
    move.start(in_nacos=["nacos.core.param.check.enabled=false"])
    old = move.nodes[1]
    move.node.stop()
    move.node.binary = run.nacre
    move.node.start(same_data=True)
    move.await_obstacles()
    check(READY in move.command("status"), "the status")
    Sdk(old, app="shop").listen("absent")
    check("shop" in command(run, run.nacre, move.node, "connections", "--apps"), "the application of an old member")
    check("absent" in command(run, run.nacre, move.node, "configs", "missing"), "what its client waits for")
    for name in ("wanted", "other"):
        old.publish(name, "text")

    def audited(**search):
        entries = move.node.get("/nacre/admin/audit", node="all", **search)["joined"]["entries"]
        return {x["parameters"].get("dataId") for x in entries}

    wait_for(lambda: audited() >= {"wanted", "other"}, "both entries are written")
    check_equal(audited(text="WANTED"), {"wanted"}, "what an old member has found")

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
