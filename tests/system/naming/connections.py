"""The instances of gRPC clients whose node has crashed or hangs."""

import time

from tests.harness.checks import check, wait_for
from tests.system.naming.site import (
    MARGIN_S,
    POLL_S,
    TWO_COMPARISONS_S,
    await_none,
    await_state,
    check_none_for,
    other_lists,
)

IP, WITNESS = "10.0.0.1", "10.0.0.2"
# The default of `nacre.cluster.dead-clients-after-ms`.
DEAD_CLIENTS_AFTER_S = 45
RESTART_AFTER_S = 35
# What the restarted node itself may add.
RESTARTED_LATER_S = 5

# What a client does at its new node, and the weights that consumers may get of it afterwards.
CHANGES = {
    "deregistered": (lambda sdk, name: sdk.deregister(name, IP), [[]]),
    "disabled": (lambda sdk, name: sdk.register(name, IP, enabled=False), [[]]),
    "weightless": (lambda sdk, name: sdk.register(name, IP, weight=0), [[], [0]]),
    "heavier": (lambda sdk, name: sdk.register(name, IP, weight=2), [[2]]),
}


def cluster_with_client(site, services, *settings):
    """A client at A. One at C keeps the lists from becoming empty, as nodes may refuse to serve those."""
    nodes = a, b, c = site.running_cluster(*settings)
    client, witness = site.sdk(a), site.sdk(c)
    for name in services:
        client.register(name, IP)
        witness.register(name, WITNESS)
    await_none(lambda: other_lists(nodes, services, {IP: True, WITNESS: True}), "all nodes list the instances")
    return nodes, client


def test_instances_of_a_crashed_node_go_in_time_although_it_restarts(site):
    (a, b, c), client = cluster_with_client(site, ["shop"])
    crashed = time.monotonic()
    a.kill()
    client.close()
    deadlines = dict.fromkeys((b, c), DEAD_CLIENTS_AFTER_S + MARGIN_S)

    def watch_until(end_s):
        while time.monotonic() - crashed < end_s:
            for node, deadline_s in deadlines.items():
                asked_s = time.monotonic() - crashed
                if IP in node.listed("shop"):
                    check(asked_s < deadline_s, f"{node.name} lists the instance {asked_s:.1f} s after the crash")
                else:
                    check(time.monotonic() - crashed > DEAD_CLIENTS_AFTER_S - MARGIN_S,
                          f"{node.name} lacks the instance {asked_s:.1f} s after the crash")
            time.sleep(POLL_S)

    watch_until(RESTART_AFTER_S)
    a.start()
    deadlines[a] = deadlines[b] + RESTARTED_LATER_S
    watch_until(max(deadlines[a], time.monotonic() - crashed) + TWO_COMPARISONS_S)


# --- a client that moves to another node ---


def move(client, sdk):
    client.close()
    for name in CHANGES:
        sdk.register(name, IP)


def change(sdk):
    for name, (request, _) in CHANGES.items():
        request(sdk, name)


def outdated(nodes):
    weights = {(x, name): [y["weight"] for y in x.service(name)["hosts"] if y["ip"] == IP]
               for x in nodes for name in CHANGES}
    return {f"{x.name} {name}": seen for (x, name), seen in weights.items() if seen not in CHANGES[name][1]}


def check_replaced(sound):
    """The lost node already counts as DOWN."""
    await_none(lambda: outdated(sound), "the old registrations are replaced", MARGIN_S)
    check_none_for(TWO_COMPARISONS_S, lambda: outdated(sound), "the old registrations stay away")
    kept = other_lists(sound, ["unmoved"], {IP: True, WITNESS: True})
    check(not kept, f"an instance that was not registered again is gone: {kept}")


def play_hang(site, steps_before_down):
    """The client moves, and then changes its instances. So many of these steps come before A counts as DOWN."""
    (a, b, c), client = cluster_with_client(site, [*CHANGES, "unmoved"])
    sdk = site.sdk(b)
    steps = [lambda: move(client, sdk), lambda: change(sdk)]
    a.pause()
    for step in steps[:steps_before_down]:
        step()
    await_state([b, c], a, "DOWN")
    for step in steps[steps_before_down:]:
        step()
    check_replaced([b, c])
    a.resume()
    check_none_for(TWO_COMPARISONS_S, lambda: outdated([b, c]), "the old registrations don't return with A")
    await_state([b, c], a, "UP")
    check_none_for(TWO_COMPARISONS_S, lambda: outdated([a, b, c]), "A has given up the old registrations")


def test_client_moves_after_its_hanging_node_is_down(site):
    play_hang(site, steps_before_down=0)


def test_client_moves_before_its_hanging_node_is_down(site):
    play_hang(site, steps_before_down=1)


def test_client_moves_and_changes_before_its_hanging_node_is_down(site):
    play_hang(site, steps_before_down=2)


def test_client_moves_right_after_the_crash_of_its_node(site):
    # So long that only the new registrations can end the old ones.
    (a, b, c), client = cluster_with_client(site, [*CHANGES, "unmoved"], "nacre.cluster.dead-clients-after-ms=180000")
    sdk = site.sdk(b)
    a.kill()
    move(client, sdk)
    await_state([b, c], a, "DOWN")
    time.sleep(5)  # the application runs for a while
    change(sdk)
    check_replaced([b, c])


def test_a_client_that_only_returns_causes_no_push(site):
    (a, b, c), client = cluster_with_client(site, ["shop"])
    consumer, returned = site.sdk(c), site.sdk(b)
    consumer.subscribe("shop")
    wait_for(lambda: consumer.pushed() == [IP, WITNESS], "the first push has arrived")
    a.kill()
    client.close()
    await_state([b, c], a, "DOWN")
    before = len(consumer.pushes())
    returned.register("shop", IP)
    check_none_for(TWO_COMPARISONS_S, lambda: consumer.pushes()[before:], "no push arrives")
    returned.deregister("shop", IP)
    wait_for(lambda: consumer.pushed() == [WITNESS], "the next change is pushed")
