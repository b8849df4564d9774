"""The longest and the most deeply nested input of each format, 16 at a time, with and without a login. The node
stays below 512 MB, answers or refuses each, and loses no instance of its other clients.

Then each call of the tables gets large bodies and a flood of abandoned requests. These rounds have the name `tables`."""

import collections
import concurrent.futures
import contextlib
import functools
import http.client
import time

from tests.harness import xds_wire
from tests.harness.checks import Failed, check
from tests.harness.program import main
from tests.harness.sdk import (
    RESOURCE_EXHAUSTED,
    Sdk,
    XdsConnection,
    awaited,
    connect,
    envelope,
    message,
    on_loop,
    outcome_of,
)
from tests.system.guards import inputs, syntax_checks
from tests.system.guards.bystanders import Bystanders
from tests.system.guards.costs import MB, PEAK_MAX, TABLES, play_tables
from tests.system.guards.requests import MIB, Request, form
from tests.system.guards.site import Site

# Each sender has an address of its own, so that together they can use all of the node's budget.
SOURCES = [f"127.0.1.{x}" for x in range(1, 17)]
BEAT_INTERVAL_S = 5
NOBODY, WRITER = "nobody", "writer"
# INVALID_ARGUMENT, PERMISSION_DENIED, RESOURCE_EXHAUSTED, INTERNAL for invalid protobuf, and UNAUTHENTICATED.
CLEAR_STATUSES = (3, 7, 8, 13, 16)
NO_ROOM = {("http", 503), ("status", RESOURCE_EXHAUSTED)}


def is_clear(outcome):
    kind, code = outcome
    return {"http": code != 500, "error": True, "status": code in CLEAR_STATUSES, "no answer": False}[kind]


class Target:
    """A node with default limits, a user who may write, and other clients."""

    def __init__(self, run):
        self.site = Site(run, "node")
        self.node = node = self.site.node()
        self.xds_port = node.port - 1000
        node.killed_at = 2 * PEAK_MAX if node.judges_memory else node.killed_at
        node.start(settings=["nacos.core.auth.enabled=true", f"nacre.http.io-threads={run.options.io_threads}",
                             "nacos.istio.mcp.server.enabled=true", f"nacos.istio.mcp.server.port={self.xds_port}",
                             "nacre.discovery.namespaces=*"])
        node.create_administrator()
        self.tokens = {NOBODY: "", WRITER: node.add_user(WRITER, "public:*:*")}
        node.publish("original", "x" * MIB)
        self.config_id = node.get("/nacos/v3/admin/cs/config", dataId="original", groupName="G")["data"]["id"]
        self.bystanders = self.site.closing(Bystanders(node, BEAT_INTERVAL_S))

    def login(self, caller):
        return {"accessToken": self.tokens[caller]} if self.tokens[caller] else {}

    def request(self, request, caller, is_for_console, source):
        port = self.node.console_port if is_for_console else self.node.port
        return "http", request.send(port, self.tokens[caller], source)[0]

    def call(self, data, source):
        with contextlib.closing(Sdk(self.node, source=source)) as sdk:
            return sdk.outcome(data)

    def read_stored(self, read, source):
        """@param read a path, or the type of a gRPC request"""
        if not read.startswith("/"):
            return self.call(message(envelope(read, inputs.STORED, self.login(WRITER))), source)
        query = form(**inputs.STORED, search="blur").decode()
        return self.request(Request("GET", f"{read}?{query}"), WRITER, False, source)

    def write_to_stream(self, data, caller, is_setup, source):
        """Nothing answers such a message. So the client ends its stream, and the node has to end it too."""
        with contextlib.closing(Sdk(self.node, self.tokens[caller], source, set_up=not is_setup)) as sdk:
            if caller == WRITER and not is_setup:
                sdk.call("ServiceListRequest", {"namespace": "public", "groupName": "G", "pageNo": 1, "pageSize": 1})
            on_loop(sdk.connection.send, sdk.connection.stream, data, True)
            status = awaited(sdk.connection.stream_end)
            return ("error", 0) if status == 0 else ("status", status)

    def ask_xds(self, data, source):
        connection = connect(self.xds_port, source, XdsConnection)
        try:
            return outcome_of(on_loop(connection.open_call, data, False, xds_wire.AGGREGATED))
        finally:
            on_loop(connection.reset)


class Trial:
    def __init__(self, run):
        self.run = run
        self.target = Target(run)
        self.sources = SOURCES if self.target.node.judges_memory else SOURCES[:2]
        self.pool = concurrent.futures.ThreadPoolExecutor(len(SOURCES))
        self.peaks = {}
        self.faults = []

    def wants(self, name):
        return not self.run.options.names or any(x in name for x in self.run.options.names)

    def rounds(self):
        """The name of each, and a function that sends the input from an address."""
        for port, requests in (("main port", inputs.main_port_requests(self.target.config_id)),
                               ("main port", syntax_checks.largest_requests()),
                               ("console port", inputs.console_port_requests())):
            for name, request in requests:
                for caller in (NOBODY, WRITER):
                    yield (f"{port}, {name}, {caller}",
                           functools.partial(self.target.request, request, caller, port == "console port"))
        for name, kind, body, headers in inputs.grpc_calls():
            for caller, coding, data in self.messages(kind, body, headers):
                yield f"gRPC {kind}, {name}, {coding}, {caller}", functools.partial(self.target.call, data)
        yield "gRPC, 1 GiB after decompression", functools.partial(self.target.call, inputs.gzip_bomb())
        for name, kind, body in inputs.stream_messages():
            for caller, coding, data in self.messages(kind, body):
                yield (f"gRPC stream, {kind}, {name}, {coding}, {caller}",
                       functools.partial(self.target.write_to_stream, data, caller, kind == "ConnectionSetupRequest"))
        for name, request in inputs.xds_requests():
            for coding in ("plain", "gzip"):
                data = message(request, coding == "gzip")
                yield f"xDS, {name}, {coding}", functools.partial(self.target.ask_xds, data)
        yield from self.reads_of_stored_contents()

    def reads_of_stored_contents(self):
        agents = (inputs.A2A, f"{inputs.A2A}/version/list", f"{inputs.A2A}/list", "QueryAgentCardRequest")
        servers = (inputs.MCP, f"{inputs.MCP}/list", "QueryMcpServerRequest")
        for amount, count in (("most versions", inputs.MOST_VERSIONS), ("versions below the limit", inputs.VALUES)):
            for store, reads in ((inputs.store_as_agent, agents), (inputs.store_as_server, servers)):
                for read in reads:
                    if self.wants(name := f"stored content, {amount}, {read}"):
                        store(self.target.node, inputs.versions(count))
                        yield name, functools.partial(self.target.read_stored, read)

    def messages(self, kind, body, headers=b""):
        for caller in (NOBODY, WRITER):
            for coding in ("plain", "gzip"):
                data = envelope(kind, body, self.target.login(caller), headers)
                yield caller, coding, message(data, coding == "gzip")

    def outcomes_of(self, send):
        def outcome(source):
            try:
                return send(source)
            except (OSError, http.client.HTTPException, Failed) as error:
                return "no answer", type(error).__name__

        outcomes = collections.Counter(self.pool.map(outcome, self.sources))
        if set(outcomes) <= NO_ROOM:  # none may have reached the parser
            outcomes[outcome(SOURCES[0])] += 1
        return outcomes

    def play(self, name, send):
        node, began = self.target.node, time.monotonic()
        outcomes = self.outcomes_of(send)
        faults = [f"{count} times {x}" for x, count in outcomes.items() if not is_clear(x)]
        try:
            if lost := self.target.bystanders.lost():
                faults.append(f"lost the instances {lost}")
            peak = node.peak()
            node.forget_peak()
        except (OSError, TypeError):
            peak = node.killed_at if node.is_too_large else 0
            faults = ["the node was killed for its size" if node.is_too_large else "the node has ended"]
        if node.judges_memory and peak >= PEAK_MAX:
            faults.append(f"{peak // MB} MB")
        self.peaks[name] = peak
        summary = ", ".join(f"{count} x {kind} {code}" for (kind, code), count in outcomes.most_common())
        print(f"{peak // MB:5} MB {time.monotonic() - began:5.1f} s  {name}: {summary}")
        if faults:
            self.faults.append(f"{name}: {'; '.join(faults)}")
            self.target.site.close()  # the next input gets a verdict of its own
            self.run.close_logs([node.log] if len(self.faults) > 1 else [])
            self.target = Target(self.run)


def add_options(parser):
    parser.add_argument("--io-threads", type=int, default=2, metavar="COUNT",
                        help="of the node, so that the verdict is the same on all machines (default: 2)")
    parser.add_argument("--errors", action="store_true", help="print the errors that the calls of the tables get")
    parser.add_argument("names", nargs="*", metavar="NAME", help="only the inputs whose names contain this")


def test(run):
    trial = Trial(run)
    names = run.options.names
    if not names or not all(x.startswith(TABLES) for x in names):  # it takes long to make the inputs
        for name, send in trial.rounds():
            if trial.wants(name):
                trial.play(name, send)
    trial.target.node.stop()
    trial.target.site.close()
    run.close_logs([trial.target.node.log])
    for name, peak, fault in play_tables(run, trial.wants):
        trial.peaks[name] = peak
        if fault:
            trial.faults.append(f"{name}: {fault}")
    check(trial.peaks, "no input has such a name")
    highest = max(trial.peaks, key=trial.peaks.__getitem__)
    print(f"{len(trial.peaks)} rounds. The highest peak is {trial.peaks[highest] // MB} MB: {highest}")
    check(not trial.faults, "".join(f"\n{x}" for x in trial.faults))


if __name__ == "__main__":
    main(test, __doc__, add_options)
