"""Two ordinary events on three real nodes, for the pairs that depend most on the commands. No subscriber may lose its
usable list of a service, or have an instance after `offline --wait` has succeeded for it."""

import contextlib
import json
import signal
import sys

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import SLOWNESS, TIMEOUT_S, check, check_equal, wait_for
from tests.harness.commands import UNHEALTHY, Command
from tests.harness.processes import PROCESSES
from tests.harness.program import main
from tests.system.inspector.site import FIRST, SECOND, listed
from tests.system.pairs.scene import Scene

THIRD = "127.0.7.3"
REFUSED = 1
# As with Dubbo, which registers a service for each interface.
MANY_SERVICES = 300 // SLOWNESS
# For a command that must fail. A node needs several seconds to report that another one is silent.
GIVES_UP_S = 15 * SLOWNESS
# The cases mostly wait.
AT_A_TIME = 2
RACES = 4


def addresses(nodes):
    return ",".join(x.address for x in nodes)


def reason_of(command):
    return json.loads(command.output())["failure"]["reason"]


def race(scene):
    """Without --wait, the commands mostly make both changes, so that one or both must be undone."""
    jobs = zip(scene.nodes[1:], (FIRST, SECOND))
    commands = [Command(node, "offline", "--everywhere", ip, "-o", "json") for node, ip in jobs]
    failed = [x for x in commands if PROCESSES.wait(x.process, TIMEOUT_S) != 0]
    check(failed, "both commands have succeeded")
    scene.failed_commands += failed
    scene.watch()
    for ip in (FIRST, SECOND):
        Command(scene.nodes[0], "online", "--everywhere", ip).ends()
    scene.await_lists(FIRST, SECOND)


def test_silent_node_then_deployment(scene):
    silent, *_ = nodes = scene.begin(FIRST, SECOND)
    scene.subscribers = [x for x in scene.subscribers if x.served_by is not silent.process]
    silent.process.send_signal(signal.SIGSTOP)
    command = scene.deploy(FIRST, "--ignore-down", server=addresses(nodes))
    check(silent.address in command.errors(), f"the ignored node isn't named: {command}")
    scene.await_lists(FIRST, SECOND)

    command = scene.begin_offline(SECOND, "-o", "json", node=nodes[1], timeout_s=GIVES_UP_S).ends(UNHEALTHY)
    check_equal(reason_of(command), "node-down", command)
    check("--ignore-down" in command.errors(), f"the option isn't named: {command}")
    scene.offline(SECOND, scene.begin_offline(SECOND, "--ignore-down", server=addresses(nodes)))
    scene.await_lists(FIRST)


def test_local_deployment_then_drain(scene):
    """The command has only the local credential, which changes when its node restarts."""
    node, *_ = scene.begin(FIRST, SECOND, has_logins=True)
    late = scene.subscribers[-1]
    late.acknowledges = False
    command = scene.begin_offline(FIRST)
    wait_for(command.output, "the override is set")
    scene.drain_and_restart(node)
    command.check_runs()
    late.acknowledges = True
    scene.offline(FIRST, command)
    scene.replace(FIRST)
    scene.await_lists(FIRST, SECOND)


def test_offline_then_all_restart(scene):
    scene.begin(FIRST, SECOND)
    scene.offline(FIRST)
    with scene.restarted_without(SECOND):
        check_equal(listed(scene.nodes[0]), [], "the list for an unknown caller")
    scene.watch()
    scene.await_lists(SECOND)


def test_deployment_then_all_restart(scene):
    """The instance that returns first is offline, and then leaves."""
    scene.begin(FIRST, SECOND)
    scene.offline(FIRST)
    with scene.restarted_without(SECOND):
        scene.replace(FIRST)
    scene.await_lists(FIRST, SECOND)


def test_all_restart_then_deployment(scene):
    scene.begin(FIRST, SECOND)
    with scene.restarted_without(SECOND):
        command = scene.begin_offline(FIRST).ends(REFUSED)
        check("use --yes" in command.errors(), command)
    scene.deploy(FIRST)
    scene.await_lists(FIRST, SECOND)


def test_parallel_deployment_then_drain(scene):
    leader, second, third = scene.begin(FIRST, SECOND, services=MANY_SERVICES)
    with scene.deploying_in_parallel({FIRST: second.address, SECOND: third.address}):
        wait_for(lambda: scene.failed_commands or len(listed(leader)) < 2, "a command has made or refused its change")
        scene.drain_and_restart(leader)
    scene.await_lists(FIRST, SECOND)


def test_killed_node_then_parallel_deployment(scene):
    leader, second, third = scene.begin(FIRST, SECOND, services=MANY_SERVICES)
    leader.kill()
    with scene.deploying_in_parallel({FIRST: addresses([leader, second]), SECOND: addresses([leader, third])}):
        pass
    scene.await_lists(FIRST, SECOND)


def test_weight_0_then_parallel_deployment(scene):
    """The instance without weight is in every list, but must not count as the one that remains."""
    leader, second, third = scene.begin(FIRST, SECOND, THIRD, services=MANY_SERVICES)
    Command(leader, "weight", "--everywhere", f"{THIRD}:8080", 0).ends()
    for _ in range(RACES):
        race(scene)
    with scene.deploying_in_parallel({FIRST: second.address, SECOND: third.address}, "-o", "json"):
        pass
    scene.await_lists(FIRST, SECOND)
    for x in scene.failed_commands:
        check(x.process.returncode == REFUSED or reason_of(x) == "undone", x)


# A job deploys all instances, also the one that is in maintenance.


def test_deployment_during_maintenance_then_all_restart(scene):
    scene.begin(FIRST, SECOND, THIRD)
    with scene.maintaining(THIRD):
        scene.deploy(THIRD)
        scene.offline(FIRST)
        with scene.restarted_without(SECOND):
            scene.replace(FIRST)
        scene.await_lists(FIRST, SECOND)
    scene.await_lists(FIRST, SECOND, THIRD)


def test_all_restart_then_deployment_during_maintenance(scene):
    """The instance in maintenance returns, but must not count as the one that remains."""
    scene.begin(FIRST, SECOND, THIRD)
    with scene.maintaining(THIRD):
        with scene.restarted_without(SECOND):
            command = scene.begin_offline(FIRST).ends(REFUSED)
            check("use --yes" in command.errors(), command)
        for ip in (THIRD, FIRST):
            scene.deploy(ip)
        scene.await_lists(FIRST, SECOND)
    scene.await_lists(FIRST, SECOND, THIRD)


def test_parallel_deployment_during_maintenance_then_drain(scene):
    leader, second, third = scene.begin(FIRST, SECOND, THIRD, services=MANY_SERVICES)
    with scene.maintaining(THIRD):
        with scene.deploying_in_parallel({FIRST: second.address, SECOND: third.address, THIRD: third.address}):
            wait_for(lambda: scene.failed_commands or len(listed(leader)) < 2, "a command has made or refused a change")
            scene.drain_and_restart(leader)
        scene.await_lists(FIRST, SECOND)
    scene.await_lists(FIRST, SECOND, THIRD)


def test_killed_node_then_deployment_during_maintenance(scene):
    leader, *_ = nodes = scene.begin(FIRST, SECOND, THIRD)
    with scene.maintaining(THIRD):
        leader.kill()
        for ip in (THIRD, FIRST):
            scene.deploy(ip, server=addresses(nodes))
        scene.await_lists(FIRST, SECOND)
    scene.await_lists(FIRST, SECOND, THIRD)


def test_silent_node_then_deployment_during_maintenance(scene):
    silent, *_ = nodes = scene.begin(FIRST, SECOND, THIRD)
    scene.subscribers = [x for x in scene.subscribers if x.served_by is not silent.process]
    with scene.maintaining(THIRD):
        silent.process.send_signal(signal.SIGSTOP)
        for ip in (THIRD, FIRST):
            scene.deploy(ip, "--ignore-down", server=addresses(nodes))
        scene.await_lists(FIRST, SECOND)
    scene.await_lists(FIRST, SECOND, THIRD)


def test(run):
    def play(case):
        with contextlib.closing(Scene(run, case.__name__.removeprefix("test_"))) as scene:
            case(scene)
            scene.judge()
        run.close_logs(x.log for x in scene.nodes)

    run_cases(cases_of(sys.modules[__name__], names=run.options.names), play, AT_A_TIME)


if __name__ == "__main__":
    main(test, __doc__, add_names)
