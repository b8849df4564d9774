"""The script with which the Debian packages and the rpm restart a running node after an upgrade."""

import os
import subprocess
import sys

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import TIMEOUT_S, check, check_equal, eventually
from tests.harness.nodes import start_all
from tests.harness.program import ROOT, main

RESTARTED, KEPT = "the command has run", "NOT restarted"
# Each drain waits this long.
SETTINGS = ["nacre.drain.notice-ms=500"]


def upgrade(run, port, command=("echo", RESTARTED), properties=""):
    """@returns the output of the script"""
    folder = run.new_folder("machine")
    (folder / "nacre").symlink_to(run.nacre)
    (folder / "properties").write_text(f"server.port={port}\n{properties}")
    variables = {"PATH": f"{folder}:{os.environ['PATH']}", "HOME": folder, "NACRE_CONFIG": folder / "properties"}
    done = subprocess.run([ROOT / "packaging/restart-service", *command], env=variables, cwd=folder, text=True,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=2 * TIMEOUT_S, check=False)
    check_equal(done.returncode, 0, f"exit status, with the output {done.stdout}")
    return done.stdout


def cluster(run, count):
    nodes = run.cluster(count)
    start_all(nodes, settings=SETTINGS)
    return nodes


def is_drained(node):
    return node.get("/nacre/admin/drain")["draining"]


def check_kept(node, output, reason):
    check(reason in output and KEPT in output and RESTARTED not in output, output)
    check(not is_drained(node), "the node is in service")


def test_a_node_is_drained_before_its_restart(run):
    node = cluster(run, 3)[0]
    output = upgrade(run, node.port)
    check(RESTARTED in output and "can be stopped" in output and is_drained(node), output)


def test_a_failed_restart_undoes_the_drain(run):
    node = cluster(run, 3)[0]
    output = upgrade(run, node.port, ["false"])
    check("can be stopped" in output and "systemctl status" in output and not is_drained(node), output)


def test_a_node_that_its_cluster_needs_keeps_running(run):
    node, _, third = cluster(run, 3)
    third.kill()
    eventually(lambda: "DOWN" in node.request("GET", "/nacre/admin/cluster")[1], TIMEOUT_S, "the node is down")
    check_kept(node, upgrade(run, node.port), "can't be stopped")


def test_a_node_that_would_not_start_again_keeps_running(run):
    node = cluster(run, 3)[0]
    check_kept(node, upgrade(run, node.port, properties="server.prot=1"), "unknown key 'server.prot'")


def test_a_node_without_others_restarts(run):
    alone, only_member = run.node(), run.cluster(1)[0]
    only_member.environment["MODE"] = "cluster"
    for node in (alone, only_member):
        node.start()
        check_equal(upgrade(run, node.port), f"{RESTARTED}\n", "output")


def test(run):
    run_cases(cases_of(sys.modules[__name__], names=run.options.names), lambda case: case(run), at_a_time=3)


if __name__ == "__main__":
    main(test, __doc__, add_names)
