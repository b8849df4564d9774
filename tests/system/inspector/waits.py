"""Who has the current list, and `nacre offline --wait`, which never counts silence as success."""

import signal

from tests.harness.checks import SLOWNESS, TIMEOUT_S, check, check_equal, throughout, wait_for
from tests.harness.commands import UNHEALTHY, Command
from tests.system.inspector.site import FIRST, SECOND, SERVICE, currency, listed

# For commands that must fail.
GIVES_UP_S = 6 * SLOWNESS
# A command polls several times within this time.
WATCHED_S = 2
SURVEY_S = 5


def offline(node, timeout_s=TIMEOUT_S, where=SERVICE):
    return Command(node, "offline", where, f"{SECOND}:8080", "--wait", "--yes", "--timeout", timeout_s)


def provided_cluster(site, **options):
    nodes = site.cluster(**options)
    site.provide(FIRST, SECOND)
    return nodes


def test_a_frozen_node_is_never_done(site):
    nodes = provided_cluster(site)
    leader = wait_for(lambda: nodes[0].get("/nacre/admin/status").get("leader"), "there is a leader")
    node, frozen = (x for x in nodes if x.address != leader)
    frozen.process.send_signal(signal.SIGSTOP)
    command = offline(node, SURVEY_S + GIVES_UP_S).ends(UNHEALTHY)
    check(frozen.address in command.lines_with("Unknown:"), command)
    check_equal(listed(node), [FIRST], "the list")


def test_a_frozen_subscriber_is_named(site):
    first, second, third = provided_cluster(site)
    site.subscriber(second, "mall")
    frozen = site.subscriber(third, "billing", acknowledges=False)
    check_equal(currency(first), [("billing", True), ("mall", True)], "the answer to a subscription counts")

    def finish(command, status=0):
        """The node would close a connection that is silent for long."""
        wait_for(lambda: frozen.call("HealthCheckRequest", {}) and command.process.poll() is not None, "its end")
        return command.ends(status)

    for command in (finish(offline(first, GIVES_UP_S), UNHEALTHY), finish(Command(first, "trace", SERVICE))):
        check("billing at 127.0.0.1" in command.lines_with("Late:") and not command.lines_with("mall"), command)
    check_equal(listed(third), [FIRST], "the instance stays offline")
    command = finish(Command(first, "subscribers", SERVICE))
    check("late for" in command.lines_with("billing") and command.lines_with("mall").endswith("current"), command)


def test_a_twin_does_not_confirm_for_a_subscriber_that_vanishes(site):
    first, second, _ = provided_cluster(site)
    site.subscriber(second, "billing")
    twin = site.subscriber(second, "billing", acknowledges=False)
    command = offline(first, GIVES_UP_S)
    wait_for(lambda: listed(second) == [FIRST], "the override is applied")
    twin.close()
    check("billing at 127.0.0.1" in command.ends(UNHEALTHY).lines_with("Unknown:"), command)


def test_everywhere_waits_for_each_service(site):
    first, second, third = provided_cluster(site)
    site.provide(FIRST, SECOND, service="stock")
    mall = site.subscriber(second, "mall")
    billing = site.subscriber(third, "billing", acknowledges=False, service="stock")
    command = offline(first, where="--everywhere")
    wait_for(lambda: mall.pushed() == [FIRST], "the subscriber of one service has the list")
    throughout(command.check_runs, WATCHED_S)
    billing.connection.acknowledges = True
    check("All 2 subscribers have the new list." in command.ends().errors(), command)
    check_equal(billing.pushed(), [FIRST], "the list of the other service")


def test_a_moving_subscriber_is_awaited(site):
    first, second, third = provided_cluster(site)
    moving = site.subscriber(second, "billing", acknowledges=False)
    command = offline(first)
    wait_for(lambda: currency(first) == [("billing", False)], "the subscriber is late")
    moving.close()
    wait_for(lambda: not currency(first), "the subscriber is on no node")
    throughout(command.check_runs, WATCHED_S)
    site.subscriber(third, "billing")
    command.ends()


def test_a_poll_at_any_node_confirms_a_list(site):
    first, second, third = provided_cluster(site)
    subscriber = site.udp_subscriber("billing")
    for x in (second, third):
        subscriber.poll(x)
    wait_for(lambda: currency(first) == [("billing", True)], "the subscriber is listed once")
    command = offline(first)
    wait_for(lambda: currency(first) == [("billing", False)], "the subscriber is late")
    throughout(command.check_runs, WATCHED_S)
    wait_for(lambda: subscriber.poll(third) == [FIRST], "the poll has the new list")
    command.ends()
    check_equal(currency(first), [("billing", True)], "the subscribers")


def test_all_subscribers_have_the_list_after_the_wait(site):
    nodes = provided_cluster(site)
    subscribers = [site.subscriber(x, "billing") for x in nodes]
    site.provide("127.0.7.3")  # so that the next push is delayed
    for _ in range(2):  # a script may repeat the command
        command = offline(nodes[0]).ends()
        check_equal([x.pushed() for x in subscribers], [[FIRST, "127.0.7.3"]] * 3, "the lists")
        check("All 3 subscribers have the new list." in command.errors() and "Spring" in command.errors(), command)
        check(not command.lines_with("empty"), command)


def test_a_change_in_another_cluster_makes_nobody_late(site):
    node = site.node()
    node.start()
    site.provide(FIRST, clusterName="east")
    site.provide(SECOND, clusterName="west")
    site.subscriber(node, "billing", acknowledges=False, clusters="east")
    offline(node).ends()
    check_equal(currency(node), [("billing", True)], "the subscribers")


def test_an_empty_list_has_a_warning(site):
    node = site.node()
    node.start()
    site.provide(SECOND)
    subscriber = site.subscriber(node, "billing")
    command = offline(node).ends()
    check("empty" in command.lines_with("warning:"), command)
    check_equal(subscriber.pushed(), [], "the list")


def waiting_command(site):
    """Without --yes. @returns the node, the subscriber that it waits for, and the command"""
    node = site.node()
    node.start()
    site.provide(FIRST, SECOND)
    subscriber = site.subscriber(node, "billing", acknowledges=False)
    command = Command(node, "offline", SERVICE, SECOND, "--wait", "--timeout", TIMEOUT_S)
    wait_for(lambda: listed(node) == [FIRST], "the override is applied")
    return node, subscriber, command


def test_the_wait_ends_with_its_override(site):
    node, _, command = waiting_command(site)
    Command(node, "online", SERVICE, SECOND).ends()
    check("no longer offline" in command.ends(UNHEALTHY).errors(), command)


def test_the_wait_fails_if_no_other_instance_remains(site):
    node, subscriber, command = waiting_command(site)
    Command(node, "offline", SERVICE, FIRST, "--yes").ends()
    subscriber.connection.acknowledges = True
    check("lost its other instances" in command.ends(UNHEALTHY).errors(), command)


def test_the_instance_may_deregister_during_the_wait(site):
    node, subscriber, command = waiting_command(site)
    node.request("DELETE", "/nacos/v1/ns/instance", serviceName=SERVICE, ip=SECOND, port=8080)
    subscriber.connection.acknowledges = True
    command.ends()
