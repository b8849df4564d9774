"""Connections that come and go all the time, and what readers see of them: whoever lives is in
every list, whoever went is soon in none.

Clients connect over gRPC, register one instance, live 1 to 5 s and drop, in one of five ways; next
to them instances beat over HTTP. Lists are read all the time. A client counts as living from the
answer to its registration until it begins to drop."""

import asyncio
import collections
import ipaddress
import json
import random
import re
import time

from tests.harness import program
from tests.harness.checks import TIMEOUT_S, check
from tests.harness.fair_clock import FairClock
from tests.harness.grpc_wire import CallFailed, connect_sdk, registration, subscription
from tests.harness.not_judged import not_judged
from tests.system.hostile.node import Node

SERVICES = 20
BEATING_SERVICES = 5
BEAT_EVERY_S = 5.0
BEAT_TIMEOUT_S = 15.0  # the default of Nacos
TERM_S = 2.0  # how long an instance may be seen after its connection began to end
# The term is counted in ticks: a pause, then a write that the node answers. They slow down with the machine.
TICK_S = 0.05
TERM_TICKS = round(TERM_S / TICK_S)
# Clients send their first request without waiting for the setup, and don't repeat it.
SETTINGS = ["nacre.grpc.setup-patience-ms=60000"]
SHOWN_MAX = 20
IP = re.compile(rb'"ip":"([\d.]+)"')
# Each client connects from the address of its instance. Otherwise, the node would take their closes for a proxy's.
FIRST_IP = ipaddress.IPv4Address("127.1.0.0")
WAYS = ("close", "reset", "cancel_stream", "close_half", "deregister")


class Http:
    """One connection that is kept."""

    async def open(self, port):
        self.reader, self.writer = await asyncio.open_connection("127.0.0.1", port)
        return self

    async def ask(self, method, target):
        self.writer.write(f"{method} {target} HTTP/1.1\r\nHost: localhost\r\n\r\n".encode())
        head = await asyncio.wait_for(self.reader.readuntil(b"\r\n\r\n"), TIMEOUT_S)
        size = int(re.search(rb"(?i)content-length: (\d+)", head)[1])
        return await self.reader.readexactly(size)


class Churn:
    def __init__(self, node, options, rng):
        self.node, self.options, self.rng = node, options, rng
        self.living = [set() for _ in range(SERVICES)]
        self.gone = {}  # ip -> when it began to drop: time and ticks
        self.begun = set()  # registration sent, and not yet known to be done
        self.last_push = {}
        self.beat_sent = {}  # instance -> when its last confirmed heartbeat or registration was sent
        self.excused_until = {}  # instance -> when a heartbeat ended its last excuse
        self.clock = FairClock(lambda: [node])
        self.lives = self.ticks = 0
        self.count = collections.Counter()
        self.complaints = []
        self.longest_ghost_s = self.latest_beat_s = 0.0
        self.stopping = asyncio.Event()

    def complain(self, text):
        self.count["complaints"] += 1
        if len(self.complaints) < SHOWN_MAX:
            self.complaints.append(text)
            print("FAILED", text, flush=True)

    async def pause(self, seconds):
        """Whether the test still goes on after a while."""
        try:
            await asyncio.wait_for(self.stopping.wait(), seconds)
        except TimeoutError:
            return True
        return False

    async def until(self, condition):
        """Whether it comes true."""
        deadline = time.monotonic() + TIMEOUT_S
        while not condition() and time.monotonic() < deadline:
            await asyncio.sleep(0.02)
        return condition()

    # --- those that come and go ---

    async def flap(self):
        await asyncio.sleep(self.rng.random() * 3)
        while not self.stopping.is_set():
            self.lives += 1
            ip = str(FIRST_IP + self.lives)
            try:
                await self.live_once(ip, self.lives % SERVICES)
            except (CallFailed, OSError) as error:
                self.complain(f"life of {ip}: {error!r}")
                self.gone[ip] = time.monotonic(), self.ticks

    async def live_once(self, ip, service):
        self.begun.add(ip)
        x = await connect_sdk(self.node.sdk_port, source=ip)
        kind, body = await x.call("InstanceRequest", registration(f"flap-{service}", ip))
        if kind != "InstanceResponse" or not body["success"]:
            x.close()
            raise CallFailed(0, f"{kind} {body}")
        self.living[service].add(ip)
        self.begun.discard(ip)
        await self.pause(self.rng.uniform(1, 5))
        if x.lost.done() or x.stream_end.done():
            self.complain(f"{ip}: the node ended its connection")
        self.living[service].discard(ip)
        self.gone[ip] = time.monotonic(), self.ticks
        way = self.rng.choice(WAYS)
        self.count[way] += 1
        if way == "deregister":
            await x.call(
                "InstanceRequest", registration(f"flap-{service}", ip, kind="deregisterInstance")
            )
            x.close()
            return
        getattr(x, way)()
        if way in ("cancel_stream", "close_half"):
            await asyncio.sleep(self.rng.random())
            x.close()

    # --- those that stay ---

    @staticmethod
    def beating_ip(i):
        return f"11.0.{i >> 8}.{i & 255}"

    def beating(self, i):
        return f"serviceName=beat-{i % BEATING_SERVICES}&ip={self.beating_ip(i)}&port=80"

    def is_excused(self, i):
        """Whether waits for a processor have delayed its heartbeat beyond the timeout. The node may then expire it."""
        sent = self.beat_sent[i]
        is_late = time.monotonic() - sent >= BEAT_TIMEOUT_S
        return is_late and not self.options.full and self.clock.measured_since(sent) < BEAT_TIMEOUT_S

    async def register(self, http, i):
        answer = await http.ask("POST", "/nacos/v1/ns/instance?" + self.beating(i))
        if answer != b"ok":
            self.complain(f"registration of a beating instance: {answer[:200]}")

    async def beat_once(self, http, i):
        sent = time.monotonic()
        answer = await http.ask("PUT", "/nacos/v1/ns/instance/beat?" + self.beating(i))
        self.count["beats"] += 1
        is_excused, silent_s = self.is_excused(i), time.monotonic() - self.beat_sent[i]
        if is_excused and b'"code":20404' in answer:
            await self.register(http, i)
        elif b'"code":10200' not in answer:
            self.complain(f"beat: {answer[:200]}")
        if is_excused:
            self.excused_until[i] = time.monotonic()
        elif silent_s >= BEAT_TIMEOUT_S:
            self.complain(f"{self.beating_ip(i)}: the node confirmed no heartbeat for {silent_s:.1f} s")
        self.beat_sent[i] = sent

    async def beat(self, mine):
        http = await Http().open(self.node.port)
        for i in mine:
            sent = time.monotonic()
            await self.register(http, i)
            self.beat_sent[i] = sent
        due = time.monotonic()
        while True:
            for i in mine:
                due += BEAT_EVERY_S / len(mine)
                if not await self.pause(max(due - time.monotonic(), 0)):
                    return
                self.latest_beat_s = max(self.latest_beat_s, time.monotonic() - due)
                await self.beat_once(http, i)

    async def watch_beating(self):
        http = await Http().open(self.node.port)
        while await self.pause(0.1):
            for service in range(BEATING_SERVICES):
                began = time.monotonic()
                seen = await http.ask("GET", f"/nacos/v1/ns/instance/list?serviceName=beat-{service}")
                hosts = json.loads(seen)["hosts"]
                self.count["samples of beating"] += 1
                members = range(service, self.options.beating, BEATING_SERVICES)
                excused = {
                    self.beating_ip(i) for i in members if self.is_excused(i) or self.excused_until.get(i, 0) > began
                }
                wanted = sorted((ip, True) for ip in map(self.beating_ip, members) if ip not in excused)
                found = sorted((x["ip"], x["healthy"]) for x in hosts if x["ip"] not in excused)
                if found != wanted:
                    self.complain(
                        f"beat-{service}: {len(found)} of {len(wanted)} instances,"
                        f" {sum(not healthy for _, healthy in found)} unhealthy"
                    )

    # --- those that look ---

    async def sample(self, http, service):
        began, ticks = time.monotonic(), self.ticks
        must = set(self.living[service])
        seen = await http.ask("GET", f"/nacos/v1/ns/instance/list?serviceName=flap-{service}")
        seen = {x.decode() for x in IP.findall(seen)}
        self.count["samples"] += 1
        self.count["instances seen"] += len(seen)
        for ip in (must & self.living[service]) - seen:
            self.complain(f"flap-{service}: {ip} lives and is missing")
        for ip in seen - must - self.living[service] - self.begun:
            if ip not in self.gone:
                self.complain(f"flap-{service}: {ip} never was")
                continue
            went, went_ticks = self.gone[ip]
            self.longest_ghost_s = max(self.longest_ghost_s, began - went)
            if ticks - went_ticks > TERM_TICKS or (self.options.full and began - went > TERM_S):
                self.complain(f"flap-{service}: {ip} went {began - went:.2f} s ago")

    async def watch_flapping(self):
        http = await Http().open(self.node.port)
        while await self.pause(0.02):
            await self.sample(http, self.count["samples"] % SERVICES)

    async def subscribe(self):
        """A client that hears of all services; what it was told last has to be true at the end."""

        def heard(kind, body):
            if kind == "NotifySubscriberRequest":
                self.count["pushes"] += 1
                info = body["serviceInfo"]
                self.last_push[info["name"]] = {x["ip"] for x in info["hosts"]}

        x = await connect_sdk(self.node.sdk_port, on_request=heard)
        for service in range(SERVICES):
            await x.call("SubscribeServiceRequest", subscription(f"flap-{service}"))
        return x

    async def keep_time(self):
        x = await connect_sdk(self.node.sdk_port)
        while True:
            await asyncio.sleep(TICK_S)
            await x.call("InstanceRequest", registration("clock", "12.0.0.1", 1 + self.ticks % 2))
            self.ticks += 1

    # --- all together ---

    async def run(self):
        subscriber = await self.subscribe()
        clocks = [asyncio.create_task(x) for x in (self.keep_time(), self.clock.run(lambda: False))]
        memory = self.node.memory_kib()
        share = self.options.beating // 10
        tasks = [
            *(self.beat(range(i * share, (i + 1) * share)) for i in range(10)),
            self.watch_flapping(),
            *(self.flap() for _ in range(self.options.clients)),
        ]
        tasks = [asyncio.create_task(x) for x in tasks]
        check(await self.until(lambda: len(self.beat_sent) == self.options.beating), "all instances register")
        tasks.append(asyncio.create_task(self.watch_beating()))
        await self.clock.sleep(self.options.seconds)
        self.count["most at once"] = sum(map(len, self.living))
        self.stopping.set()
        for outcome in await asyncio.gather(*tasks, return_exceptions=True):
            if isinstance(outcome, BaseException):
                self.complain(f"{outcome!r}")
        end = self.ticks + TERM_TICKS
        check(await self.until(lambda: self.ticks > end), "the node still answers writes")
        for clock in clocks:
            clock.cancel()
        await self.until(lambda: not any(self.last_push.values()))
        http = await Http().open(self.node.port)
        for service in range(SERVICES):
            await self.sample(http, service)
            if left := self.last_push.get(f"flap-{service}"):
                self.complain(f"flap-{service}: the subscriber was told last of {sorted(left)[:5]}")
        subscriber.close()
        print(f"memory: {memory} KiB at first, {self.node.memory_kib()} KiB at the end")


def add_options(parser):
    parser.add_argument("--full", action="store_true",
                        help="2000 clients and 1000 instances with heartbeats for a minute, on an idle machine "
                             "(default: 200 of each for 12 s)")
    parser.add_argument("--clients", type=int)
    parser.add_argument("--seed", type=int, default=random.getrandbits(32), help="repeats a run (default: random)")


def test(run):
    options = run.options
    options.clients = options.clients or (2000 if options.full else 200)
    options.beating = 1000 if options.full else 200
    options.seconds = 60 if options.full else 12
    print(f"seed {options.seed}")
    node = Node(run, SETTINGS)
    churn = Churn(node, options, random.Random(options.seed))
    asyncio.run(churn.run())
    node.stop()
    if bad := node.bad_log_lines():
        churn.complain(f"{len(bad)} bad lines in the log, such as {bad[:3]}")
    print(f"{churn.lives} lives; " + ", ".join(f"{n} {x}" for x, n in churn.count.items()))
    print(f"an instance stayed at most {churn.longest_ghost_s:.2f} s after its end began;"
          f" heartbeats were late by at most {churn.latest_beat_s:.2f} s;"
          f" processes waited {churn.clock.lost_s:.1f} s for a processor")
    if churn.excused_until:
        not_judged(f"{len(churn.excused_until)} instances, while a busy machine delayed their heartbeats")
    check(not churn.complaints, f"{churn.count['complaints']} complaints with seed {options.seed}")


if __name__ == "__main__":
    program.main(test, __doc__, add_options)
