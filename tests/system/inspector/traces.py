"""`nacre trace`: the steps of a change on all nodes, each after its cause."""

import itertools
import json
import re
import signal

from tests.harness.checks import Failed, check, check_equal, wait_for
from tests.harness.commands import NOT_FOUND, UNHEALTHY, Command
from tests.harness.grpc_wire import registration
from tests.harness.processes import PROCESSES
from tests.harness.program import ROOT
from tests.system.inspector.site import ACTORS, FIRST, SECOND, SERVICE, crash, currency, listed, trace, trace_path

REGISTER, DEREGISTER = "ClientRegisterServiceEvent", "ClientDeregisterServiceEvent"
REGISTERS, DEREGISTERS = "RegisterInstanceTraceEvent", "DeregisterInstanceTraceEvent"
VERIFY = ("DistroVerifyExecuteTask", "ClientVerifyFailedEvent")


def steps_of(change):
    return [(x["node"], x["actor"], x["event"], x.get("peer")) for x in change["steps"]]


def await_change(node, ip, event, ways_from, service=SERVICE):
    """Waits for the change of the instance that has the event and all steps of `ways_from(its first node)`, and checks
    the order of each way. @returns its steps"""
    changes = []

    def complete():
        changes[:] = trace(node, service)["changes"]
        for steps in (steps_of(x) for x in changes if x.get("instance", "").startswith(f"{ip}:8080")):
            if any(event in x for x in steps) and set(itertools.chain(*ways_from(steps[0][0]))) <= set(steps):
                return steps
        return None

    try:
        steps = wait_for(complete, f"the trace of {event} is complete")
    except Failed as error:
        raise Failed(f"{error}: {json.dumps(changes)}") from None
    for way in ways_from(steps[0][0]):
        places = [steps.index(x) for x in way]
        check_equal(places, sorted(places), f"the order of {way} in {steps}")
    return steps


def check_start(steps, actor, event):
    """Only the first node has a step of the client's actor, right before that of its service."""
    check_equal([x for x in steps if x[1] in ("client-shard", "connection-client")], [steps[0]], steps)
    check_equal((steps[0][1:3], steps[1][:2]), ((actor, event), (steps[0][0], "service")), steps)


def push(node):
    return [(node, "push-engine", "ServiceChangedEvent", None), (node, "push-engine", "PushDelayTask", None)]


def distro_ways(site, owner, event):
    """From the client's node to the subscribers of each node."""
    applied = (owner, "service", event, None)
    return [[applied, *push(owner)]] + [
        [applied, (owner, "distro-sync", "ClientChangedEvent", peer), (owner, "distro-sync", "DistroDelayTask", peer),
         (peer, "service", event, owner), *push(peer)]
        for peer in (x.address for x in site.nodes) if peer != owner]


def raft_ways(site, event):
    return [[(x.address, "state-publisher", "RaftCommit", None), (x.address, "service", event, None), *push(x.address)]
            for x in site.nodes]


def subscribed_cluster(site, **instance):
    nodes = site.cluster()
    site.provide(FIRST, **instance)
    for x in nodes:
        site.subscriber(x, "billing")
    return nodes


def test_a_frozen_node_is_unknown_in_a_trace(site):
    first, second, frozen = site.cluster()
    site.provide(FIRST)
    frozen.process.send_signal(signal.SIGSTOP)
    command = Command(first, "trace", SERVICE).ends(UNHEALTHY)
    check_equal([x.address in command.lines_with("Unknown:") for x in site.nodes], [False, False, True], command)
    check(second.address in command.lines_with(REGISTER), command)
    command = Command(first, "why", "typo").ends(NOT_FOUND)
    check_equal([x.address in command.errors() for x in site.nodes], [False, False, True], command)


def lose_a_sync(site, verify_ms):
    """@returns the node that lacks a service, the one that has it, and its name"""
    peer, _, owner = site.cluster(f"nacos.core.protocol.distro.data.verify.intervalMs={verify_ms}",
                                  last_binary=site.run.options.test_node)
    sdk, attempts = site.sdk(owner), itertools.count(1)

    def unsent_service():
        attempt = next(attempts)
        failed = crash(owner, "distro-sync", peer.address, attempt)
        sdk.register(service := f"lost-{attempt}", FIRST)
        wait_for(lambda: any(x["action"] == "sent" for x in owner.get(trace_path(service))["steps"]),
                 "the third node gets the change")
        rows = owner.get(ACTORS, kind="distro-sync", key=peer.address)["actors"]
        return [x["id"] for x in rows] == [failed["id"]] and service

    return peer, owner, wait_for(unsent_service, "a registration while the actor is down")


def test_a_node_that_lacks_a_change_is_unknown(site):
    peer, owner, service = lose_a_sync(site, verify_ms=600_000)  # so that nothing repairs it
    unknown = wait_for(lambda: [x["node"] for x in trace(owner, service)["nodes"] if "unknown" in x], "one is unknown")
    check_equal(unknown, [peer.address], "the unknown nodes")
    Command(peer, "trace", service).ends(UNHEALTHY)


def test_a_lost_sync_shows_as_a_repair_by_verify(site):
    peer, owner, service = lose_a_sync(site, verify_ms=1_000)  # it would otherwise wait for several rounds of 5 s
    way = [(owner.address, "service", REGISTER, None), (owner.address, "distro-sync", "DistroDelayTask", peer.address),
           (peer.address, "service", REGISTER, owner.address)]
    wait_for(lambda: listed(peer, service), "verify repairs the list")
    steps = await_change(peer, FIRST, REGISTER, lambda _: [way], service)
    before_sending = steps[:steps.index(way[1])]
    check(any(event in VERIFY and to == peer.address for _, _, event, to in before_sending), f"no repair in {steps}")
    command = Command(peer, "trace", service).ends()
    check(peer.address in command.lines_with("repair by verify"), command)


def test_a_registration_over_http_is_traced(site):
    nodes = subscribed_cluster(site)
    site.provide(SECOND)
    for x in nodes:
        steps = await_change(x, SECOND, REGISTER, lambda owner: distro_ways(site, owner, REGISTER))
        check_start(steps, "client-shard", REGISTERS)
    wait_for(lambda: currency(nodes[0]) == [("billing", True)] * 3, "all subscribers have the list")
    command = Command(nodes[-1], "trace", SERVICE, "--last", 1).ends()
    lines = command.output().splitlines()
    check(lines[0].startswith(f"{SECOND}:8080 registered at "), command)
    check_equal([tuple(x.replace(",", "").split()[2:5]) for x in lines if " ms " in x], [x[:3] for x in steps], command)
    check("3 subscribers have the current list" in lines[-1], command)
    Command(nodes[0], "trace", "unknown").ends(NOT_FOUND)


def test_a_registration_over_grpc_and_its_end_are_traced(site):
    first, owner, _ = subscribed_cluster(site)
    sdk = site.sdk(owner)
    sdk.register(SERVICE, SECOND)
    steps = await_change(first, SECOND, REGISTER, lambda _: distro_ways(site, owner.address, REGISTER))
    check_start(steps, "connection-client", REGISTERS)
    sdk.close()
    steps = await_change(first, SECOND, DEREGISTER, lambda _: distro_ways(site, owner.address, DEREGISTER))
    check_start(steps, "connection-client", DEREGISTERS)
    change = json.loads(Command(first, "trace", SERVICE, "-o", "json").ends().output())["changes"][-1]
    check_equal((change["what"], change["reason"]), ("removed", "connection closed"), change)


def test_a_replaced_instance_is_no_removal(site):
    node = site.node()
    node.start()
    sdk = site.sdk(node)
    for ip in (FIRST, SECOND):
        sdk.register(SERVICE, ip)
    check_equal([(x["what"], x["instances"]) for x in trace(node)["changes"]], [("registered", 1), ("updated", 2)],
                "the changes")


def test_a_batch_counts_all_instances_that_it_changes(site):
    node = site.node()
    node.start()
    sdk = site.sdk(node)
    for numbers, weight in ((range(1, 13), 1), (range(8, 20), 1), (range(8, 19), 2), (range(8, 12), 2)):
        instances = [{"ip": f"10.0.0.{x}", "port": 8080, "weight": weight} for x in numbers]
        sdk.call("BatchInstanceRequest",
                 {"serviceName": SERVICE, "type": "batchRegisterInstance", "instances": instances})
    check_equal([(x["what"], x["instances"]) for x in trace(node)["changes"]],
                [("registered", 12), ("updated", 14), ("updated", 12), ("removed", 7)], "the changes")


def test_a_repeated_registration_shows_no_request(site):
    """A connection repeats it for a service that was down."""
    node = site.cluster(last_binary=site.run.options.test_node)[-1]
    site.provide(FIRST)
    sdk, attempts = site.sdk(node), itertools.count(1)

    def repeated():
        crash(node, "service", SERVICE, attempt := next(attempts))
        ip = f"127.0.8.{attempt}"
        sdk.try_to_call("InstanceRequest", registration(SERVICE, ip))
        wait_for(lambda: ip in listed(node), "the service has the instance")
        return [x for x in trace(node)["changes"] if x.get("reason") == "restart"]

    [change] = wait_for(repeated, "a registration while the service is down")
    check_equal(change["steps"][0]["actor"], "service", change)


def test_persistent_instances_and_overrides_start_with_their_commit(site):
    node = subscribed_cluster(site, ephemeral="false")[0]
    site.provide(SECOND, ephemeral="false")
    await_change(node, SECOND, REGISTER, lambda _: raft_ways(site, REGISTER))
    Command(node, "offline", SERVICE, f"{SECOND}:8080", "--yes").ends()
    await_change(node, SECOND, "InstanceMetadataEvent", lambda _: raft_ways(site, "InstanceMetadataEvent"))


def test_a_snapshot_is_one_step(site):
    first, _, restarted = site.cluster()
    restarted.kill()
    ips = [f"127.0.7.{x}" for x in range(1, 6)]
    for ip in ips:
        site.sdk(first).register(SERVICE, ip)
    wait_for(lambda: listed(site.nodes[1]) == ips, "both running nodes have the instances")
    restarted.start(same_data=True)
    wait_for(lambda: listed(restarted) == ips, "the node has the instances")
    steps = restarted.get(trace_path())["steps"]
    check_equal({x["event"] for x in steps}, {"DistroLoadDataTask"}, steps)
    check_equal(len({x["peer"] for x in steps}), len(steps), f"one step for each snapshot in {steps}")
    check_equal(max(x["records"] for x in steps), len(ips), steps)
    command = Command(restarted, "trace", SERVICE).ends()
    check(restarted.address in command.lines_with("DistroLoadDataTask, 5 records"), command)


def test_follow_prints_each_step_once(site):
    node = site.cluster()[0]
    site.provide(FIRST)
    command = Command(node, "trace", SERVICE, "--follow")
    for count, ip in enumerate((FIRST, SECOND, "127.0.7.3"), 1):
        if ip != FIRST:
            site.provide(ip)
        wait_for(lambda: command.lines_with(f"{ip}:8080 registered") and command.output().count(REGISTER) >= 3 * count,
                 f"the steps of {ip} are printed")
    command.check_runs()
    PROCESSES.end(command.process, signal.SIGTERM)
    check_equal(command.output().count(REGISTER), 9, command)


def test_a_heartbeat_has_no_step(site):
    node = site.node()
    node.start()
    site.provide(FIRST)
    _, text = node.request("PUT", "/nacos/v1/ns/instance/beat", serviceName=SERVICE, ip=FIRST, port=8080)
    check_equal(json.loads(text)["code"], 10200, text)
    site.provide(SECOND)
    await_change(node, SECOND, REGISTER, lambda _: [])
    check_equal([x["event"] for x in node.get(trace_path())["steps"]], [REGISTERS, REGISTER] * 2, "the steps")


def test_the_manual_shows_a_real_trace(site):
    def shape(text):
        return sorted(re.sub(r"[+-]?\d+", "0", x).split() for x in text.splitlines())

    node = site.cluster()[0]
    site.provide(FIRST)
    await_change(node, FIRST, REGISTER, lambda owner: [x[:-2] for x in distro_ways(site, owner, REGISTER)])
    output = Command(node, "trace", SERVICE).ends().output()
    for page in ("README.md", "docs/operations/inspecting-actors.md"):
        shown = re.search(r"nacre trace shop\n(.*?)```", (ROOT / page).read_text(encoding="utf-8"), re.DOTALL)[1]
        # Verify may compare the nodes while the change is on its way, which adds steps.
        check(shown and all(x in shape(output) for x in shape(shown)), f"{page} differs from:\n{output}")
