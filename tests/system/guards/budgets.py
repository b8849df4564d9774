"""Incomplete requests, open calls and long polls share one budget of memory, with a share for each address."""

import contextlib
import time

from tests.harness.checks import check, check_equal, eventually, wait_for
from tests.harness.grpc_wire import registration, subscription
from tests.harness.nodes import CONFIGS
from tests.harness.sdk import RESOURCE_EXHAUSTED, Sdk, envelope, message, on_loop, outcome_of
from tests.system.guards.requests import KIB, MIB, Request, answer_on, has_answer, long_poll

SHARE = 64 * MIB
GREEDY, OTHER = "127.0.2.1", "127.0.2.100"
# Unfinished requests must keep their memory until the case ends them.
PATIENT = "nacre.http.read-timeout-ms=600000"
NO_ROOM = [("http", 503), ("status", RESOURCE_EXHAUSTED)]
# For a busy machine, on top of a promised time.
MARGIN_S = 5
DEFAULT_READ_TIMEOUT_S = 60
CROWD = 3000


def padded_request(size):
    """In four fields, as each has a limit of its own."""
    fields = b"&".join(b"padding%d=%s" % (x, b"x" * (size // 4)) for x in range(4))
    return Request("POST", f"{CONFIGS}?dataId=a&group=G&content=x", fields)


def padded_message(node, size):
    body = b'{"dataId":"a","group":"G","content":"x","padding":"%s"}' % (b"x" * size)
    return message(envelope("ConfigPublishRequest", body, {"accessToken": node.token}))


def publishes(node, source, size):
    """The outcomes over HTTP and gRPC."""
    with contextlib.closing(Sdk(node, source=source)) as sdk:
        return [("http", padded_request(size).send(node.port, node.token, source)[0]),
                sdk.outcome(padded_message(node, size))]


def is_served(node, source, size):
    return publishes(node, source, size) == [("http", 200), ("error", 0)]


class Hoard:
    """What one address makes a node hold. Each kind of piece takes about 1 MiB, or less."""

    def __init__(self, node, source):
        self.node, self.source = node, source
        self.sockets, self.sdks, self.calls = [], [], []

    def add_body(self):
        self.sockets.append(padded_request(MIB).begin(self.node.port, self.node.token, self.source, withheld=1))

    def add_poll(self):
        poll = long_poll(f"name-{len(self.sockets)}-{x}" for x in range(3000))
        before = waiting_polls(self.node)
        self.sockets.append(sock := poll.begin(self.node.port, self.node.token, self.source))
        # A slow node would only queue the polls, which takes far less memory.
        wait_for(lambda: has_answer(sock) or waiting_polls(self.node) > before, "the poll waits or is refused")

    def add_message(self):
        self.sdks.append(Sdk(self.node, source=self.source))
        self.calls.append(self.sdks[-1].begin(padded_message(self.node, MIB)[:-1], ends=False))

    def add_calls(self):
        self.sdks.append(Sdk(self.node, source=self.source))
        self.calls += on_loop(lambda: [self.sdks[-1].connection.open_call() for _ in range(900)])

    def refusals(self):
        for sock in [x for x in self.sockets if has_answer(x)]:
            self.sockets.remove(sock)
            with sock:
                yield "http", answer_on(sock)[0]
        yield from map(outcome_of, [x for x in self.calls if x.done()][:1])

    def fill(self, add, pieces_max=600):
        """Until the node refuses a piece, and has no room for a request of 4 MiB. @returns the number of pieces"""
        refusals, tries = set(), 20
        for count in range(1, pieces_max):
            add(self)
            refusals.update(self.refusals())
            check(refusals <= set(NO_ROOM), f"{add.__name__} has got {refusals}")
            if refusals and publishes(self.node, self.source, 4 * MIB) == NO_ROOM:
                return count
            tries -= bool(refusals)
            if not tries or (self.node.judges_memory and self.node.resident() > 6 * SHARE):
                break
            self.node.is_ready()  # keeps pace with a slow node
        return check(False, f"{add.__name__}: after {count} pieces and {self.node.resident() // MIB} MiB, the "
                            f"refusals are {refusals}, and other requests of the address still fit")

    def close(self):
        for x in (*self.sockets, *self.sdks):
            x.close()


def check_share(site, add):
    node = site.start(PATIENT)
    node.forget_peak()
    most = node.peak() + 3 * SHARE
    hoard = site.closing(Hoard(node, GREEDY))
    count = hoard.fill(add)
    check(count > 16, f"only {count} pieces fit")
    node.check_peak(most, "the share of one address")
    check(is_served(node, OTHER, 4 * MIB), "another address is refused")
    check(is_served(node, GREEDY, 2 * KIB), "short requests of the same address are refused")
    hoard.close()
    wait_for(lambda: is_served(node, GREEDY, 4 * MIB), "the address has its share again")


def test_incomplete_bodies_use_the_share_of_their_address(site):
    check_share(site, Hoard.add_body)


def test_incomplete_messages_use_the_share_of_their_address(site):
    check_share(site, Hoard.add_message)


def test_open_calls_use_the_share_of_their_address(site):
    check_share(site, Hoard.add_calls)


def test_long_polls_use_the_share_of_their_address(site):
    check_share(site, Hoard.add_poll)


def test_four_addresses_use_the_whole_budget(site):
    node = site.start(PATIENT)
    hoards = []
    for number, add in enumerate((Hoard.add_body, Hoard.add_message, Hoard.add_calls, Hoard.add_poll), 1):
        hoards.append(site.closing(Hoard(node, f"127.0.2.{number}")))
        hoards[-1].fill(add)
    # Each has left less than 4 MiB.
    long_request = padded_request(24 * MIB)
    check_equal(long_request.send(node.port, node.token, OTHER)[0], 503, "a long request of a fifth address")
    check(is_served(node, OTHER, 2 * KIB), "short requests are refused")
    hoards[1].close()
    wait_for(lambda: long_request.send(node.port, node.token, OTHER)[0] == 200, "there is room again")


def test_incomplete_calls_end_after_the_read_timeout(site):
    timeout_s = 3
    node = site.start(f"nacre.http.read-timeout-ms={timeout_s * 1000}")
    caller, streamer, idle = (site.sdk(node, node.token) for _ in range(3))
    incomplete = padded_message(node, 100 * KIB)[:-1]
    began = time.monotonic()
    on_loop(streamer.connection.send, streamer.connection.stream, incomplete)
    waiting = {"a call without a message": caller.begin(), "an incomplete call": caller.begin(incomplete, ends=False),
               "an incomplete message on the stream": streamer.connection.stream_end}
    while waiting:
        for name in [name for name, x in waiting.items() if x.done()]:
            check(time.monotonic() - began > timeout_s - 0.1, f"{name} has ended too early")
            del waiting[name]
        check(time.monotonic() - began < DEFAULT_READ_TIMEOUT_S / 2, f"still open: {list(waiting)}")
        for sdk in (caller, streamer):  # their connections are not silent
            sdk.begin(message(envelope("HealthCheckRequest", {})))
        time.sleep(0.2)
    check(not idle.has_ended(), "a stream between two messages has ended")
    idle.call("HealthCheckRequest", {})


def waiting_polls(node):
    [count] = [x["use"] for x in node.get("/nacre/admin/limits")["limits"] if x.get("key") == "nacre.configs.polls-max"]
    return count


def test_a_long_poll_ends_with_its_connection(site):
    node = site.start()
    polls = [site.closing(long_poll([f"name-{x}"]).begin(node.port, node.token)) for x in range(20)]
    wait_for(lambda: waiting_polls(node) == len(polls), "all polls wait")
    for sock in polls[1:]:
        sock.close()
    eventually(lambda: waiting_polls(node) == 1, 3 + MARGIN_S, "only the poll with a connection waits")
    node.publish("name-0", "x")
    check_equal(answer_on(polls[0]), (200, "name-0%02G%01\n"), "the answer to that poll")


def test_a_crowd_of_polls_behind_one_address_is_not_refused(site):
    node = site.start()
    polls = []
    for number in range(CROWD):
        names = ["common.yml", *(f"application-{number}-profile-{x}.properties" for x in range(9))]
        polls.append(site.closing(long_poll(names).begin(node.port, node.token, GREEDY)))
    wait_for(lambda: waiting_polls(node) == CROWD or any(map(has_answer, polls)), "all polls wait")
    check(is_served(node, GREEDY, 4 * MIB), "a publish from the same address is refused")
    node.publish("common.yml", "x")
    check_equal({answer_on(x) for x in polls}, {(200, "common.yml%02G%01\n")}, "the answers")


def test_a_crowd_of_grpc_clients_behind_one_address_is_not_refused(site):
    node = site.start()
    sdks = [site.sdk(node, node.token, source=GREEDY) for _ in range(CROWD)]
    calls = [sdk.begin(message(envelope(kind, body, sdk.login))) for number, sdk in enumerate(sdks) for kind, body in (
        ("InstanceRequest", registration(f"service-{number}", "10.0.0.1")),
        ("SubscribeServiceRequest", subscription(f"service-{number // 10}")))]
    check_equal({outcome_of(x) for x in calls}, {("error", 0)}, "the answers")
    check(is_served(node, GREEDY, 4 * MIB), "a publish from the same address is refused")
    check(not any(x.has_ended() for x in sdks), "a stream has ended")
