"""Callers without a login take no places from other clients, and spoil no reports."""

import contextlib
import time

from tests.harness.checks import check, check_equal
from tests.system.guards.busy_node import paused
from tests.system.guards.crowd import sent
from tests.system.guards.requests import Request, answer_on, has_answer, long_poll

STRANGER = "127.0.4.1"
# The node delays the error of a long poll, so these keep a connection busy.
FALSE_POLLS = [Request(*x, headers={"Long-Pulling-Timeout": 1}).head("") * 20
               for x in (("GET", "/x"), ("POST", "/nacos/v1/cs/configs/listener"))]


def occupy(site, node, port, count, data):
    for _ in range(count):
        with contextlib.suppress(ConnectionError):
            site.closing(sent(port, data, STRANGER))
    node.is_ready()
    time.sleep(0.5)  # nothing shows when the node has read them


def test_long_polls_keep_their_places_among_delayed_errors(site):
    node = site.start("nacre.configs.polls-max=200")
    for data in FALSE_POLLS:
        occupy(site, node, node.port, 250, data)
    polls = [site.closing(long_poll(["awaited"]).begin(node.port, node.token)) for _ in range(170)]
    time.sleep(1)
    node.publish("awaited", "text")
    check_equal({answer_on(x) for x in polls}, {(200, "awaited%02G%01\n")}, "the answers")


def test_one_address_cannot_fill_the_console_port(site):
    """With default limits, which the limit of open files may lower."""
    node = site.start()
    occupy(site, node, node.console_port, 2100, FALSE_POLLS[0])
    for target in ("/actuator/health", "/nacre/admin/status"):
        status, text = Request("GET", target).send(node.console_port, node.token)
        check_equal(status, 200, f"{target}: {text}")


def test_a_path_with_invalid_text_does_not_spoil_the_limits(site):
    node = site.start_open()
    data = b"GET /nacos/v1/ns/" + b"\xff" * 500_000 + b" HTTP/1.1\r\nHost: localhost\r\n\r\n"
    for _ in range(20):
        with sent(node.port, data, STRANGER) as sock:
            while not has_answer(sock):
                with paused(node):  # only requests that take long are listed
                    time.sleep(0.025)
                time.sleep(0.001)
            check(answer_on(sock)[0] >= 400, "the path is not refused")
    check(node.get("/nacre/admin/limits")["limits"], "no limits")
    node.command("limits")
