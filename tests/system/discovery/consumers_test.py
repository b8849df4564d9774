"""Real resolvers, proxies, Prometheus and gRPC clients follow a service on three nodes, as in docs/applications/dns-xds.md."""

import collections
import concurrent.futures
import contextlib
import shlex
import socket
import subprocess
import threading
import time

from tests.harness import dns_wire as dns
from tests.harness.checks import check, check_equal, eventually, wait_for
from tests.harness.linux import leave_the_machines_network
from tests.harness.nodes import SHORT_WARM_UP, start_all
from tests.harness.processes import PROCESSES
from tests.harness.program import main, require
from tests.system.discovery import consumers, tools
from tests.system.discovery.guide import examples
from tests.system.discovery.instances import register
from tests.system.peers.steps import command

WEIGHTS = {"127.0.1.1": 0.5, "127.0.1.2": 1, "127.0.1.3": 1, "127.0.1.4": 2.5}
# gRPC chooses at random. With this many calls, chance can't miss the weights by three percentage points.
CALLS = 8_000
# Several times the TTL.
WATCHED_S = 16
FOLLOW_S = 120
# Long enough that unbound gives up on the nodes, and that HAProxy would drop its list by default.
OUTAGE_S = 200
# The guide's time for gRPC clients. Java backs off twice: for its connection, and then for its stream.
RETURN_S = 300


class Site:
    """Each provider is an instance of `shop` with its port for HTTP, and of `stock` with that for gRPC."""

    def __init__(self, run):
        self.run = run
        self.nodes = run.cluster()
        members = ",".join(f"{ip}:{x.port}" for ip, x in zip(consumers.NODES, self.nodes))
        for ip, node in zip(consumers.NODES, self.nodes):
            file = node.folder / "application.properties"
            file.write_text(examples("Enable DNS and xDS")[0].replace("0.0.0.0", ip) + f"nacos.remote.grpc.listen.ip={ip}\n")
            node.options = ["--config", file, "--members", members, "--server-ip", ip]
        start_all(self.nodes, settings=[SHORT_WARM_UP])  # the test waits for its end. Restarts have the default
        for node in self.nodes:
            node.await_warm_up()
        self.providers = {}
        self.instances = set()
        self.registered = {}

    def start_provider(self, ip, number):
        ports = 9000 + number, 9100 + number
        self.providers[ip] = PROCESSES.start([self.run.options.python, tools.CLIENTS / "provider.py", ip, *map(str, ports)],
                                             stderr=self.run.log("provider"))
        wait_for(lambda: socket.create_connection(("127.0.0.1" if ip == "0.0.0.0" else ip, ports[0])).close() is None,
                 "a provider listens")
        return ports

    def register(self, ip, ports, weight=1):
        for service, port in zip(("shop", "stock"), ports):
            register(self.nodes[len(self.instances) % 3], service, ip, port, weight=weight)
        self.instances.add(ip)
        self.registered[ip] = ports, weight

    def await_lists(self, followers, within_s=FOLLOW_S):
        for x in followers:
            seen = None

            def has_all(x=x):
                nonlocal seen
                return (seen := x.members()) == self.instances

            try:
                eventually(has_all, within_s, f"{x.name} has the instances")
            finally:
                if seen != self.instances:
                    print(f"{x.name} differs in {sorted((seen or set()) ^ self.instances)[:10]}")

    def xds_responses(self):
        return [x.metric("nacre_xds_responses_total") for x in self.nodes]


@contextlib.contextmanager
def steady_calls(callers, during):
    """No call may fail."""
    stop = threading.Event()

    def failures(x):
        answers = [x.call() for _ in iter(lambda: stop.wait(0.01), True)]
        check(answers, f"{x.name} has made no call")
        return [answer for answer in answers if answer.startswith("failed")][:3]

    with concurrent.futures.ThreadPoolExecutor(len(callers)) as pool:
        results = {x.name: pool.submit(failures, x) for x in callers}
        try:
            yield
        finally:
            stop.set()
        check_equal({name: x.result() for name, x in results.items() if x.result()}, {}, f"failed calls {during}")
    print(f"no call has failed {during}")


def type_first_commands(site):
    node = site.nodes[0]
    lines = examples("Enable DNS and xDS")[1].replace("$ ", "").replace("8848", str(node.port))
    lines = lines.replace("=shop", "=first").replace(" shop.", " first.")
    for line, wanted in zip(*[iter(lines.splitlines())] * 2):
        check_equal(subprocess.run(shlex.split(line), capture_output=True, text=True, check=True).stdout.strip(), wanted, line)
    # Otherwise, it would expire later, and change Envoy's clusters while the lists are watched.
    register(node, "first", "10.0.1.7")


def check_weights(callers):
    for x in callers:
        counts = collections.Counter(x.call() for _ in range(CALLS if isinstance(x, consumers.GrpcClient) else 500))
        shares = {ip: 100 * count / counts.total() for ip, count in sorted(counts.items())}
        print(f"{x.name}: {', '.join(f'{share:.1f} %' for share in shares.values())}")
        check(shares.keys() == WEIGHTS.keys()
              and all(abs(shares[ip] - 100 * weight / sum(WEIGHTS.values())) <= 3 for ip, weight in WEIGHTS.items()),
              f"{x.name} doesn't follow the weights: {shares}")


def check_steady_lists(site, followers):
    (haproxy,) = (x for x in followers if isinstance(x, consumers.HaProxy))
    before = haproxy.changes(), site.xds_responses()
    end = time.monotonic() + WATCHED_S
    while time.monotonic() < end:
        for x in followers:
            check_equal(x.members() ^ site.instances, set(), f"changes in the list of {x.name}")
        time.sleep(0.2)
    check_equal((haproxy.changes(), site.xds_responses()), before, "the size of HAProxy's log, and responses over xDS")
    print(f"no list has changed with {len(site.instances)} instances")


def stop_a_provider(site, followers):
    ip = "127.0.1.4"
    for service in ("shop", "stock"):
        command(site.nodes[0], "offline", service, ip, "--yes")
    site.instances.remove(ip)
    site.await_lists(followers)
    PROCESSES.end(site.providers[ip])
    time.sleep(1)


def restart_in_turn(site):
    for node in site.nodes:
        node.stop()
        time.sleep(6)  # longer than the TTL
        node.start(same_data=True)


def lose_all_nodes(site, followers):
    for node in site.nodes:
        node.kill()
    with socket.socket(type=socket.SOCK_DGRAM) as client:
        for _ in range(OUTAGE_S):
            for x in followers:
                if isinstance(x, consumers.Resolver):
                    client.sendto(dns.query("shop.nacos"), (x.ip, x.port))
            time.sleep(1)
    start_all(site.nodes, same_data=True)
    began = time.monotonic()
    for ip in sorted(site.instances):  # as providers do
        site.register(ip, *site.registered[ip])
    site.register("127.0.1.6", site.start_provider("127.0.1.6", 6))
    for x in followers:
        site.await_lists([x], RETURN_S if isinstance(x, consumers.GrpcClient) else FOLLOW_S)
        print(f"{x.name} has a new instance, {time.monotonic() - began:.0f} s after the return")


def test(run):
    require("dig", "curl", "ip")
    # The examples have fixed ports, and Prometheus needs port 53 and its own resolv.conf.
    leave_the_machines_network(as_root=True)
    site = Site(run)
    type_first_commands(site)
    for number, (ip, weight) in enumerate(WEIGHTS.items(), 1):
        site.register(ip, site.start_provider(ip, number), weight)
    servers, clients = consumers.start_all(run)
    callers = [x for x in (*servers, *clients) if hasattr(x, "call")]
    site.await_lists([*servers, *clients])
    check_weights(callers)
    check_steady_lists(site, [*servers, *clients])
    with steady_calls(callers, "while a provider was taken offline and stopped"):
        stop_a_provider(site, [*servers, *clients])
    with steady_calls(callers, "while the nodes restarted in turn"):
        restart_in_turn(site)
    site.register("127.0.1.5", site.start_provider("127.0.1.5", 5))
    site.await_lists([*servers, *clients])
    with steady_calls(callers, "during an outage of all nodes, and their return"):
        lose_all_nodes(site, [*servers, *clients])
    ports = site.start_provider("0.0.0.0", 0)  # for all further addresses
    for number in range(300 - len(site.instances)):
        site.register(f"127.0.{2 + number // 200}.{1 + number % 200}", ports)
    site.await_lists(servers)
    with steady_calls(clients, "with 300 instances"):
        check_steady_lists(site, servers)
    check_equal([x.metric("nacre_xds_rejections_total") for x in site.nodes], [0] * 3, "rejected responses")


if __name__ == "__main__":
    main(test, __doc__, install=tools.install, own_network=False)
