"""A client is not silent while its data waits unread in the node."""

import contextlib
import signal
import time

from tests.harness.checks import SLOWNESS, check, check_equal, wait_for
from tests.harness.sdk import PlainConnection, Sdk, await_all, connect, envelope, message, on_loop, outcome_of
from tests.system.guards.bystanders import Bystanders
from tests.system.guards.inputs import MESSAGE, VALUES, numbers

SILENCE_S = 5
LOAD_S = 2.5 * SILENCE_S
# Enough to keep a thread busy for longer than clients may be silent.
CROWD = 24 // SLOWNESS


@contextlib.contextmanager
def paused(node):
    node.process.send_signal(signal.SIGSTOP)
    try:
        yield
    finally:
        node.process.send_signal(signal.SIGCONT)


def check_load(site, threads, has_login):
    node = site.start(f"nacre.http.io-threads={threads}", "nacre.grpc.detect-after-ms=3000",
                      "nacre.grpc.detect-timeout-ms=2000")
    bystanders = site.closing(Bystanders(node, interval_s=0.5, removed_after_ms=SILENCE_S * 1000))
    body = b'{"serverSpecification":{"x":' + numbers(VALUES if has_login else MESSAGE // 3) + b"}}"
    data = message(envelope("ReleaseMcpServerRequest", body, {"accessToken": node.token} if has_login else {}), True)
    # A writer has many connections with two calls each. A stranger has one for each thread, with many calls.
    count, calls_each = (CROWD * threads, 2) if has_login else (threads, CROWD)
    calls = {site.closing(Sdk(node)): [] for _ in range(count)}
    node.register("dead", "10.4.0.1", removed_after_ms=SILENCE_S * 1000)
    end = time.monotonic() + LOAD_S
    while time.monotonic() < end:
        for sdk, begun in calls.items():
            begun[:] = [x for x in begun if not x.done()]
            if not begun and not sdk.connection.lost.done():
                begun += [sdk.begin(data) for _ in range(calls_each)]
        time.sleep(0.05)
    await_all([x for begun in calls.values() for x in begun])
    wait_for(lambda: not node.addresses("dead"), "an instance without heartbeats is removed")
    check_equal(bystanders.lost(), [], "lost instances")
    check(not any(x.has_ended() for x in bystanders.sdks), "a stream has ended")


def test_strangers_remove_no_instance_with_one_thread(site):
    check_load(site, threads=1, has_login=False)


def test_strangers_remove_no_instance_with_two_threads(site):
    check_load(site, threads=2, has_login=False)


def test_writers_remove_no_instance_with_one_thread(site):
    check_load(site, threads=1, has_login=True)


def test_writers_remove_no_instance_with_two_threads(site):
    check_load(site, threads=2, has_login=True)


def test_a_client_with_long_messages_gets_its_turns_among_new_strangers(site):
    node = site.start("nacre.http.io-threads=1", "nacre.grpc.detect-after-ms=3000", "nacre.grpc.detect-timeout-ms=2000")
    bystanders = site.closing(Bystanders(node, interval_s=0.5))
    body = b'{"serverSpecification":{"x":' + numbers(MESSAGE // 3) + b"}}"
    data = message(envelope("ReleaseMcpServerRequest", body), packed=True)

    def send_newcomers(seconds):
        end = time.monotonic() + seconds
        while time.monotonic() < end:
            newcomer = connect(node.port + 1000)  # its setup would have to wait too
            site.opened.callback(on_loop, newcomer.reset)
            for _ in range(8):
                on_loop(newcomer.open_call, data)
            time.sleep(0.1)

    send_newcomers(SILENCE_S / 2)
    publishes = []
    for number, sdk in enumerate(bystanders.sdks):
        config = {"dataId": f"long-{number}", "group": "G", "content": "x" * 300_000}
        publishes.append(sdk.begin(message(envelope("ConfigPublishRequest", config, sdk.login), packed=True)))
    send_newcomers(LOAD_S)
    check_equal([outcome_of(x) for x in publishes], [("error", 0)] * len(publishes), "publishes")
    check_equal(bystanders.lost(), [], "lost instances")


def test_a_crowd_of_strangers_with_one_message_each_delays_no_other_client(site):
    node = site.start("nacre.http.io-threads=1")
    other = site.sdk(node, node.token, kind=PlainConnection)
    body = b'{"serverSpecification":{"x":' + numbers(MESSAGE // 3) + b"}}"
    data = message(envelope("ReleaseMcpServerRequest", body), packed=True)
    strangers = [site.sdk(node) for _ in range(200)]
    with paused(node):
        calls = [sdk.begin(data) for sdk in strangers]
    for _ in range(10):
        other.call("HealthCheckRequest", {})
    check(sum(x.done() for x in calls) < len(calls) / 2, "the calls of another client have waited for the strangers")
