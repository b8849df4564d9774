"""Many clients at the same moment, as after a failure, and the threads that serve them."""

import itertools
import os
import pathlib
import re
import resource
from concurrent.futures import ThreadPoolExecutor

from tests.harness.checks import check, check_equal, wait_for
from tests.harness.nodes import AUTH_ON
from tests.harness.sdk import NamingSdk
from tests.harness.users import create_admin, manage
from tests.system.process.large_answers import batch
from tests.system.process.timed import timed

LISTED, ARRIVING = 500, 30


def test_clients_of_a_long_changing_list_see_their_own_registrations(node):
    node.start()
    provider = NamingSdk(node)
    provider.call(*batch("shop", LISTED))
    ways = (lambda sdk: sdk.subscribe("shop"),
            lambda sdk: sdk.call("ServiceQueryRequest", {"serviceName": "shop"})["serviceInfo"],
            lambda _: node.get("/nacos/v1/ns/instance/list", serviceName="shop"))

    def arrive(number):
        sdk, ip = NamingSdk(node), f"10.0.1.{number}"
        sdk.register("shop", ip)
        first = ways[number % len(ways)](sdk)
        check(ip in [x["ip"] for x in first["hosts"]], f"the list of client {number} lacks its instance")
        return sdk

    with ThreadPoolExecutor(ARRIVING) as pool:
        clients = list(pool.map(arrive, range(ARRIVING)))
    for sdk in clients[::len(ways)]:
        wait_for(lambda: len(sdk.pushed() or []) == LISTED + ARRIVING, "the subscriber has the full list")
        # The node repeats a push that a busy client acknowledges too late.
        times = [x["lastRefTime"] for x, _ in itertools.groupby(sdk.pushes())]
        check_equal(times, sorted(set(times)), "times of its pushes")


def restart_with_users(node):
    """@returns the user of each client. The node has not checked their passwords yet"""
    node.start(settings=[AUTH_ON])
    admin = create_admin(node)
    users = [f"app-{x}" for x in range(20)]
    for user in users:
        manage(node, admin, "POST", "user", username=user, password="secret")
    node.stop()
    node.start(same_data=True, settings=[AUTH_ON])
    return 30 * users


def log_in_together(node, users):
    """@returns the user and the status of each refused login"""
    with ThreadPoolExecutor(len(users)) as pool:
        answers = pool.map(lambda user: node.log_in(user, "secret"), users)
        return [(user, x) for user, x in zip(users, answers) if not isinstance(x, str)]


@timed
def test_a_restarted_node_refuses_no_right_password(node):
    """A login waits for at most 6 s, so the node must check all passwords in that time."""
    check_equal([status for _, status in log_in_together(node, restart_with_users(node))], [],
                "statuses of refused logins")


def test_all_clients_of_a_restarted_node_log_in_if_they_try_again(node):
    waiting = restart_with_users(node)

    def have_tokens():
        refused = log_in_together(node, waiting)
        check_equal({status for _, status in refused} - {503}, set(), "statuses of refused logins, except 503")
        waiting[:] = [user for user, _ in refused]
        return not waiting

    wait_for(have_tokens, "all clients have logged in")


def thread_names(node):
    return [x.read_text().strip() for x in pathlib.Path(f"/proc/{node.process.pid}/task").glob("*/comm")]


def test_threads_have_names(node):
    node.start()
    names = thread_names(node)
    check({"nacre-io", "nacre-actors", "store-writer", "access-keeper", "queue-list"} <= set(names), names)


def test_the_most_threads_leave_the_promised_descriptors(node):
    files_max = 256
    node.launch(settings=["nacre.http.io-threads=16", "nacre.actor-threads=8"],
                preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_NOFILE, (files_max, files_max)))
    node.await_ready()
    promised = re.search(r"at most (\d+) clients over HTTP and (\d+) over gRPC", node.log_text())
    left = files_max - len(os.listdir(f"/proc/{node.process.pid}/fd"))
    check(int(promised[1]) + int(promised[2]) < left, f"{promised[0]}, with {left} free descriptors")
