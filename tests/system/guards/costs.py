"""What each call of the tables can cost the other clients of a node."""

import concurrent.futures
import contextlib
import http.client
import itertools
import json
import signal
import time

from tests.harness.checks import SLOWNESS, TIMEOUT_S, Failed, check, check_equal
from tests.harness.grpc_wire import CallFailed
from tests.harness.linux import has_own_network
from tests.harness.nodes import SHORT_WARM_UP
from tests.harness.not_judged import not_judged
from tests.harness.ports import PORTS
from tests.harness.sdk import PATIENCE_S, PlainConnection
from tests.system.ai import resources
from tests.system.ai.registry import card, direct, ref, store_agent, store_server
from tests.system.guards.bystanders import Bystanders
from tests.system.guards.calls import AWAITED, INSTANCE, LARGE_FILES, REFERRING, all_calls
from tests.system.guards.crowd import PROMPT_PUSHES, Late, Watcher, add_listeners, call_all
from tests.system.guards.requests import JSON
from tests.system.guards.site import Site
from tests.system.guards.stopwatch import Stopwatch, is_working
from tests.system.logins.namespaces import GROUP, NAME, SPACE

TABLES = "tables"
GUEST, ANYBODY = "guest", "no authentication"
MB = 1_000_000
PEAK_MAX = 512 * MB
SERVICES, CONFIGURATIONS, INSTANCES = 2000, 2000, 200
FLOOD, SHORT_FLOOD, SENDERS = 2000, 100, 16
# A sample is repeated at full size if that may need more than this.
HARMLESS_S, HARMLESS_BYTES = 1, PEAK_MAX / 2
# Callers leave after this time, and a node that then works for as long again has to stop.
WAIT_S = 2
STOP_S = 20 * SLOWNESS
CONNECTING_TOPICS = ("Bridges to Nacos", "Joined sites")
# The rows after these topics get a new node.
LASTING_TOPICS = (*CONNECTING_TOPICS, "Overrides of operators")


class FullNode:
    """A node with default limits, and with enough data and clients to make scans expensive."""

    def __init__(self, run, caller):
        self.site = site = Site(run, TABLES)
        settings = [f"nacre.http.io-threads={run.options.io_threads}", PROMPT_PUSHES, SHORT_WARM_UP]
        self.node = node = site.start(*settings) if caller == GUEST else site.start_open(*settings)
        self.token = node.add_user(GUEST) if caller == GUEST else ""
        node.killed_at = 2 * PEAK_MAX if node.judges_memory else node.killed_at
        self.add_named_things()
        store_server(node, "POST", REFERRING, endpoint=ref(REFERRING), form={"namespaceId": SPACE})
        sdk = site.sdk(node, node.token, kind=PlainConnection)
        place = {"namespace": SPACE, "groupName": GROUP}
        configs = [{"namespaceId": SPACE, "groupName": GROUP, "dataId": f"config-{x}", "content": f"key: {x}\n" * 20}
                   for x in range(CONFIGURATIONS)]
        node.request("POST", "/nacre/admin/import", {"Content-Type": JSON}, json.dumps({"configs": configs}))
        check(node.get("/nacre/admin/configs/list", namespaceId=SPACE)["total"] > CONFIGURATIONS, "the import has failed")
        call_all(sdk, "InstanceRequest", ({**place, "serviceName": f"service-{x}", "type": "registerInstance",
                                           "instance": INSTANCE} for x in range(SERVICES)))
        sdk.call("BatchInstanceRequest", {**place, "serviceName": NAME, "type": "batchRegisterInstance",
                                          "instances": [{**INSTANCE, "port": 1 + x} for x in range(INSTANCES)]})
        [self.client_id] = [x for x in node.get("/nacos/v2/ns/client/list")["data"] if "#" not in x]
        add_listeners(site, node, AWAITED, GROUP, SPACE)
        self.bystanders = site.closing(Bystanders(node, interval_s=5))
        self.comes_to_rest()
        self.watcher = Watcher(site, node)

    def add_named_things(self):
        """Those that exist are refused."""
        self.node.request("POST", "/nacos/v1/console/namespaces", customNamespaceId=SPACE, namespaceName=SPACE)
        self.node.request("POST", "/nacos/v1/cs/configs", dataId=NAME, group=GROUP, tenant=SPACE, content="first")
        store_server(self.node, "POST", NAME, endpoint=direct(1), form={"namespaceId": SPACE})
        store_agent(self.node, "POST", card(NAME, "1"), namespaceId=SPACE)
        self.add_resources(namespaceId=SPACE)

    def add_resources(self, **place):
        resources.change(self.node, "POST", resources.PROMPT, "", NAME, version="0.0.1", template="a", **place)
        packages = {resources.SKILLS: resources.skill(NAME, "0.0.1"), resources.SPECS: resources.agent_spec(NAME)}
        for kind, files in packages.items():
            if resources.as_client(self.node, kind, NAME, **place).status == 404:
                resources.change(self.node, "DELETE", kind, "", NAME, **place)
                resources.upload(self.node, kind, resources.packed(files | LARGE_FILES), **place)
                resources.change(self.node, "POST", kind, "/submit", NAME, **place)

    def comes_to_rest(self):
        def rests():
            return not is_working(self.node) and not is_working(self.node)  # work moves between threads

        return rests() or Stopwatch(self.node).within(WAIT_S, rests)

    def stop(self):
        watch = Stopwatch(self.node)
        self.node.process.terminate()
        check(watch.within(STOP_S, lambda: not self.node.runs()), f"no stop within {STOP_S} s")
        check_equal(self.node.process.returncode, 0, "the exit status")


class Rounds:
    """All calls of one caller."""

    def __init__(self, run, caller):
        self.run, self.caller = run, caller
        self.full = None
        # Limits per address that one round has reached don't protect the node from the next one.
        self.sources = itertools.cycle(f"127.3.{x}.{y}" for x in range(250) for y in range(1, 250))
        self.pool = concurrent.futures.ThreadPoolExecutor(SENDERS)
        self.stage, self.answers, self.peak, self.delay_s = "", [], 0, 0

    def prepared(self):
        self.stage = "the start"
        self.full = self.full or FullNode(self.run, self.caller)
        return self.full

    def discard_node(self, stops=True):
        full, self.full = self.full, None
        if full:
            with contextlib.closing(full.site):
                if stops:
                    full.stop()
            if stops or full.node.process.returncode == -signal.SIGKILL:  # only a crash needs the log
                self.run.close_logs([full.node.log])

    def measure(self, stage, load, times=1):
        """Judges `load(node, token)`. @returns whether so many times this load might harm the node"""
        full, self.stage = self.prepared(), stage
        node = full.node
        node.forget_peak()
        resident, used_s = node.resident(), node.cpu_s()
        load(node, full.token)
        rests = full.comes_to_rest()
        peak, used_s = node.peak(), node.cpu_s() - used_s
        self.peak = max(self.peak, peak)
        check(peak < PEAK_MAX or not node.judges_memory, f"{peak // MB} MB")
        if not rests:
            self.discard_node()
        return node.judges_memory and (used_s * times > HARMLESS_S or (peak - resident) * times > HARMLESS_BYTES)

    def writes(self, call):
        return self.caller == ANYBODY and not call.is_read

    def check_delay(self):
        if self.full.node.judges_memory:
            self.delay_s = max(self.delay_s, self.full.watcher.check_delay())
        else:
            self.full.watcher.notification_s(PATIENCE_S)

    def ask_once(self, call, request, node, token):
        with contextlib.closing(call.begin(node, token, request, next(self.sources))) as caller:
            time.sleep(0.001)
            check(caller.is_answered() or Stopwatch(node).within(TIMEOUT_S, caller.is_answered),
                  f"no answer within {TIMEOUT_S} s")
            status, text = caller.answer()
        self.answers.append(f"{status} {text[:200]!r}" if self.run.options.errors and status != 200 else str(status))

    def ask_together(self, call, request, node, token):
        sources = itertools.islice(self.sources, SENDERS)
        with closing_all(self.pool.map(lambda x: call.begin(node, token, request, x), sources)) as callers:
            self.check_delay()
            Stopwatch(node).within(WAIT_S, lambda: all(x.is_answered() for x in callers))

    def flood(self, call, requests, count, node, token):
        with closing_all(call.flood(node, token, requests, count, next(self.sources))):
            self.check_delay()

    def try_call(self, call):
        requests = call.short_requests(self.prepared().client_id)
        for request in requests:
            self.measure("one request", lambda *x: self.ask_once(call, request, *x))
        requests = [x for x, answer in zip(requests, self.answers) if answer == "200"] or requests
        if requests and self.measure("short flood", lambda *x: self.flood(call, requests, SHORT_FLOOD, *x),
                                     FLOOD / SHORT_FLOOD):
            self.answers[-1] += "*"
            self.measure("flood", lambda *x: self.flood(call, requests, FLOOD, *x))
        for number, request in enumerate(call.large_requests(), 1):
            if self.measure(f"large body {number}", lambda *x: self.ask_once(call, request, *x), SENDERS):
                self.answers[-1] += "*"
                self.measure(f"{SENDERS} times large body {number}", lambda *x: self.ask_together(call, request, *x))
        if self.full and not self.full.node.is_ready():
            check(self.writes(call), "the node is out of service")
            self.discard_node()
        if self.full:
            check_equal(self.full.bystanders.lost(), [], "lost instances")
            if self.writes(call):
                self.full.add_named_things()

    def fault_of(self, call):
        """@returns its text, or an empty one, and whether the machine may have caused it"""
        self.answers, self.peak, self.delay_s = [], 0, 0
        began, fault, is_late = time.monotonic(), "", False
        try:
            self.try_call(call)
        except (OSError, TypeError, http.client.HTTPException, CallFailed, Failed) as error:
            is_killed = self.full and self.full.node.is_too_large
            fault = f"{self.stage}: {'the node was killed for its size' if is_killed else str(error) or repr(error)}"
            is_late = isinstance(error, Late) and self.full is not None and self.full.node.runs()
            self.discard_node(stops=False)
        print(f"{self.peak // MB:5} MB {time.monotonic() - began:5.1f} s  {self.name_of(call)}: "
              f"{' '.join(self.answers)}; {fault or f'delay {self.delay_s:.2f} s'}")
        return fault, is_late

    def name_of(self, call):
        return f"{TABLES}, {call.name}, {self.caller}"

    def play(self, calls):
        """Yields the name, the peak and the fault of each."""
        for topic, some in itertools.groupby(calls, lambda x: x.topic):
            if topic in CONNECTING_TOPICS and not has_own_network():
                not_judged(f"{topic}, {self.caller}: the test has no network of its own")
                continue
            for call in sorted(some, key=lambda x: x.name.startswith("DELETE")):  # the others need what these remove
                fault, is_late = self.fault_of(call)
                if is_late:  # a slow disk can delay a publish too
                    fault, _ = self.fault_of(call)
                yield self.name_of(call), self.peak, fault
            if topic in LASTING_TOPICS and self.caller == ANYBODY:
                self.discard_node()
        self.discard_node()


@contextlib.contextmanager
def closing_all(callers):
    with contextlib.ExitStack() as stack:
        yield [stack.enter_context(contextlib.closing(x)) for x in callers]


def play_tables(run, wants):
    """Yields the name, the peak and the fault of each round whose name is wanted."""
    calls = all_calls(PORTS.take())
    topics = [x.topic for x in calls]
    check(len(calls) > 320 and topics.count("gRPC") > 20, "calls of the tables are missing")
    check(set(LASTING_TOPICS) <= set(topics), "a topic was renamed")
    for caller in (GUEST, ANYBODY):
        rounds = Rounds(run, caller)
        yield from rounds.play(x for x in calls if wants(rounds.name_of(x)))
