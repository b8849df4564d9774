"""Spring and Go applications keep the right lists behind a proxy or a firewall, and with new disks: see README.md."""

import collections
import concurrent.futures
import contextlib
import signal
import subprocess
import sys
import time

from tests.clients.apps import stacks
from tests.clients.sdks import applications, kits
from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import TIMEOUT_S, check, check_equal, eventually, throughout, wait_for
from tests.harness.network import Network
from tests.harness.nodes import AUTH_OFF, SHORT_WARM_UP, Node, list_together
from tests.harness.processes import PROCESSES
from tests.harness.program import main, require

PORT, GRPC_PORT = 8848, 9848
SPRING_SERVICE, GO_SERVICE = stacks.Spring.services[0][0], stacks.Service(**applications.SERVICE)
# Only ends a test that would hang. `drain --wait` gives its reason after three minutes.
COMMAND_S = 200
# How many calls each consumer makes before a scenario continues.
CALLS = 50

PROXY_RESTARTS = 6
# Longer than nodes keep the instances of a proxy's closed connections.
AFTER_PROXY_RESTART_S = 10
PROXY_LISTENER = f"""
listen port-{{port}}
    mode tcp
    bind :{{port}}
    balance roundrobin
    timeout connect 10s
    timeout client 10m
    timeout server 10m
    option httpchk GET /nacos/v1/console/health/readiness
    default-server check port {PORT}
"""

STOPS_WITHIN_S, GONE_WITHIN_S, STAYS_GONE_S = 1, 2, 5
STOP_ATTEMPTS = 5

GO_PROVIDERS = 30
# Longer than nodes keep the instances of a client that has moved, or whose node has crashed.
EXPIRED_S = 50


class Site:
    """Three nodes. Each node, proxy and application has a host of its own, unless a scenario shares one."""

    def __init__(self, run, network):
        self.run, self.network = run, network
        self.endings = contextlib.ExitStack()
        self.machines = {}
        for number in (1, 2, 3):
            host = network.add_host()
            self.machines[Node(run.nacre, run.new_folder("node"), run.log(f"node-{number}"), host.address, PORT)] = host
        self.nodes = list(self.machines)

    def start(self, nodes, same_data=False, settings=()):
        for node in nodes:
            node.launch(same_data, [AUTH_OFF, *settings], preexec_fn=self.machines[node].enter)
        for node in nodes:
            node.await_ready()

    def found(self, nodes):
        """Only this first warm-up is shortened. It must be over, or it could hide an empty list."""
        self.start(list_together(*nodes) if len(nodes) > 1 else nodes, settings=[SHORT_WARM_UP])
        for node in nodes:
            node.await_warm_up()

    def command(self, node, *words):
        """Runs it on the node's machine."""
        status, output = node.attempt(*words, timeout_s=COMMAND_S, preexec_fn=self.machines[node].enter)
        check_equal(status, 0, f"exit status of {words} after:\n{output}")

    def nft(self, node, script):
        subprocess.run(["nft", "-f", "-"], input=script, text=True, check=True, preexec_fn=self.machines[node].enter)

    def reject(self, nodes, hosts, ports=(PORT, GRPC_PORT), table="firewall"):
        """The firewalls of these nodes reject connections from these hosts."""
        sources, ports = ", ".join(x.address for x in hosts), ", ".join(map(str, ports))
        for node in nodes:
            self.nft(node, f"""table ip {table} {{
                chain input {{
                    type filter hook input priority filter
                    ip saddr {{ {sources} }} tcp dport {{ {ports} }} reject with tcp reset
                }}
            }}""")

    def running(self):
        return [x for x in self.nodes if x.runs()]

    def await_listed(self, service, addresses, within_s=TIMEOUT_S):
        eventually(lambda: all(listed(x, service) >= set(addresses) for x in self.running()), within_s,
                   f"all nodes list {addresses}")


def addresses_of(hosts):
    return {f"{x['ip']}:{x['port']}" for x in hosts}


def listed(node, service):
    return addresses_of(x for x in node.hosts(service) if x["healthy"])


def clients_of(node):
    """The IP address of each gRPC client."""
    return [x["ip"] for x in node.get("/nacre/admin/connections")["connections"]]


def servers(nodes):
    return ",".join(x.address for x in nodes)


def start_spring(app, host, command):
    app.start([*command, f"--spring.cloud.nacos.discovery.ip={host.address}"],
              preexec_fn=lambda: host.enter_as("localhost"))


class SpringProvider(stacks.Provider):
    def __init__(self, site, nodes, port):
        name = f"spring-provider-{port}"
        super().__init__(site.run.new_folder("app") / name, site.run.log(name), port)
        self.host = site.network.add_host()
        self.address = f"{self.host.address}:{port}"
        start_spring(self, self.host, site.run.options.spring.provider(str(self.folder), servers(nodes), port))

    def has_registered_again(self):
        return "Redo instance operation REGISTER" in (self.folder / "logs/nacos/naming.log").read_text()


class SpringConsumer(stacks.Consumer):
    service = SPRING_SERVICE
    kit = kits.GrpcJava
    empty_list = "No instances available"

    def __init__(self, site, nodes, name):
        self.name = f"spring-{name}"
        super().__init__(site.run.new_folder("app") / self.name, site.run.log(self.name))
        self.host = site.network.add_host()
        start_spring(self, self.host, site.run.options.spring.consumer(str(self.folder), servers(nodes)))

    def tally(self):
        """@returns the calls that were served, by provider, and those that failed, by reason"""
        self.check_alive()
        return self.served(0), collections.Counter(x.text for x in self.failed(0))


class GoConsumer(applications.Consumer):
    service = GO_SERVICE
    empty_list = "no provider"

    def __init__(self, site, nodes, name):
        self.name, self.host = f"go-{name}", site.network.add_host()
        kit = site.run.options.go
        # By default, the SDK would hide an empty list.
        super().__init__(site.run, kit, nodes, kit.variants["accepting-empty"], self.host)
        site.endings.callback(self.stop)
        self.thread.start()

    def tally(self):
        return self.reached.copy(), self.failures.copy()


class Applications:
    """Spring and Go each have two providers, and a consumer for each entry of `consumers`: its name and servers."""

    def __init__(self, site, nodes, consumers):
        self.site = site
        spring = [SpringProvider(site, nodes, port) for port in (8080, 8081)]
        go_hosts = [site.network.add_host() for _ in spring]
        go = [applications.Provider(site.run, site.run.options.go, nodes, x) for x in go_hosts]
        for provider in go:
            provider.start()
            site.endings.callback(provider.stop)
        self.provider_hosts = [*(x.host for x in spring), *go_hosts]
        self.providers = {SPRING_SERVICE: [x.address for x in spring], GO_SERVICE: [x.address for x in go]}
        self.await_providers(stacks.START_S)
        self.groups = {name: [SpringConsumer(site, via, name)] for name, via in consumers.items()}
        for group in self.groups.values():
            eventually(lambda: group[0].tally()[0], stacks.START_S, f"{group[0].name} has started")
        for name, via in consumers.items():
            self.groups[name].append(GoConsumer(site, via, name))
        self.consumers = [x for group in self.groups.values() for x in group]
        self.await_calls()
        self.at_start = {x: x.tally() for x in self.consumers}

    def hosts_of(self, group):
        return [x.host for x in self.groups[group]]

    def await_providers(self, within_s=TIMEOUT_S):
        for service, addresses in self.providers.items():
            self.site.await_listed(service, addresses, within_s)

    def await_subscribed(self):
        def is_subscribed(consumer):
            return any(consumer.host.address == x["addrStr"].partition(":")[0]
                       for node in self.site.running() for x in node.subscribers(consumer.service))

        for consumer in self.consumers:
            wait_for(lambda: is_subscribed(consumer), f"{consumer.name} has subscribed")

    def await_attempts(self):
        """Until each consumer has made further calls, with any result."""
        before = {x: sum(y.total() for y in x.tally()) for x in self.consumers}
        for x in self.consumers:
            wait_for(lambda: sum(y.total() for y in x.tally()) >= before[x] + CALLS, f"{x.name} makes calls")

    def await_calls(self):
        """Until each consumer has reached both of its providers again."""
        before = {x: x.tally()[0] for x in self.consumers}
        for x in self.consumers:
            wait_for(lambda: len(x.tally()[0] - before[x]) == 2, f"{x.name} reaches both providers")

    def judge(self, restarts_of_all_nodes=0):
        """After such a restart, the call that subscribes may find no instances: see docs/applications/sdks.md."""
        wrong = {}
        for x in self.consumers:
            served, failed = (now - before for now, before in zip(x.tally(), self.at_start[x]))
            empty = sum(count for reason, count in failed.items() if x.empty_list in reason)
            excused = min(empty, restarts_of_all_nodes * x.kit.empty_lists_after_restart)
            print(f"  {x.name}: {failed.total()} of {served.total() + failed.total()} calls failed, "
                  f"{excused} of them by a documented fault of the SDK")
            if failed.total() > excused:
                wrong[x.name] = dict(failed)
        check(not wrong, f"failed calls: {wrong}")


class Proxy:
    """HAProxy with the settings of docs/operations/proxies.md."""

    def __init__(self, site):
        self.host, self.log = site.network.add_host(), site.run.log("haproxy")
        self.address = f"{self.host.address}:{PORT}"
        self.config = site.run.new_folder("haproxy") / "haproxy.cfg"
        text = "global\n    maxconn 100\n"
        for port in (PORT, GRPC_PORT):
            text += PROXY_LISTENER.format(port=port)
            text += "".join(f"    server {x.ip} {x.ip}:{port}\n" for x in site.nodes)
        self.config.write_text(text)
        self.start()

    def start(self):
        self.process = PROCESSES.start(["haproxy", "-db", "-f", self.config], stdin=subprocess.DEVNULL,
                                       stdout=self.log, stderr=self.log, preexec_fn=self.host.enter)

    def restart(self):
        """Like `systemctl restart`."""
        check(self.process.poll() is None, "HAProxy has ended; see its log")
        PROCESSES.end(self.process, signal.SIGTERM)
        self.start()


def test_proxy_restarts(site):
    site.found(site.nodes)
    proxy = Proxy(site)
    apps = Applications(site, [proxy], {"behind-the-proxy": [proxy], "direct": site.nodes})
    for _ in range(PROXY_RESTARTS):
        proxy.restart()
        time.sleep(AFTER_PROXY_RESTART_S)
        apps.await_providers()
        apps.await_calls()
    apps.judge()


@contextlib.contextmanager
def consumers_return_first(site, apps):
    """For a block that starts the stopped nodes. Firewalls decide the races against the consumers: they subscribe
    before any provider is back, some at the first node and some at the others."""
    first, *others = site.nodes
    site.reject(others, apps.hosts_of("at-the-first-node"))
    site.reject([first], apps.hosts_of("at-another-node"))
    site.reject(site.nodes, apps.provider_hosts, table="providers")
    yield
    apps.await_subscribed()
    apps.await_attempts()
    for node in site.nodes:
        site.nft(node, "delete table ip providers")
    apps.await_providers()
    apps.await_calls()


def start_at_all_addresses(site):
    return Applications(site, site.nodes, dict.fromkeys(("at-the-first-node", "at-another-node"), site.nodes))


def test_restore_on_new_disks(site):
    """Follows "Restore the whole cluster" in docs/operations/backup.md, with three replacement machines."""
    first, *others = site.nodes
    site.found(site.nodes)
    first.publish("app.yaml", "restored")
    apps = start_at_all_addresses(site)
    site.command(first, "backup", "nacre.backup", "--data-dir", first.data)
    for node in site.nodes:
        node.kill()
    with consumers_return_first(site, apps):
        first.starts += 1  # a new data folder
        site.command(first, "restore", "nacre.backup", "--replace", "--data-dir", first.data)
        site.start([first], same_data=True)
        site.start(others)
    check_equal(others[0].request("GET", "/nacos/v1/cs/configs", dataId="app.yaml", group="G"), (200, "restored"),
                "the configuration of the backup")
    apps.judge(restarts_of_all_nodes=1)


def become_a_cluster(site, has_data):
    """Follows "Add a node" in docs/operations/cluster.md. The applications already list the new nodes."""
    first, *others = site.nodes
    site.found([first])
    if has_data:
        first.publish("app.yaml", "kept")
    apps = start_at_all_addresses(site)
    for service in apps.providers:
        first.await_remembered(service.service)
    first.stop()
    with consumers_return_first(site, apps):
        list_together(*site.nodes)
        for node in others:
            node.starts += 1  # an empty data folder
        site.start(site.nodes, same_data=True)
    apps.judge(restarts_of_all_nodes=1)


def test_standalone_node_with_data_becomes_a_cluster(site):
    become_a_cluster(site, has_data=True)


def test_standalone_node_without_data_becomes_a_cluster(site):
    """It only has ephemeral instances, so the three nodes found an empty cluster, as in a first start."""
    become_a_cluster(site, has_data=False)


def stop_after_a_move(site, port):
    """@returns whether the provider has stopped in time, and before its SDK registered again"""
    provider = SpringProvider(site, site.nodes, port)
    site.await_listed(SPRING_SERVICE, [provider.address], stacks.START_S)
    [drained] = [x for x in site.nodes if provider.host.address in clients_of(x)]
    others = [x for x in site.nodes if x is not drained]

    # It also is a provider, because an empty list would be a special case.
    subscriber = applications.start_sdk(site.run, site.run.options.go, others, site.run.log("subscriber"))
    site.endings.callback(subscriber.kill)
    service = SPRING_SERVICE._asdict()
    subscriber.call("register", **service, ip="127.0.0.1", port=port, weight=1.0, healthy=True)
    subscriber.call("subscribe", **service)

    def listers():
        lists = {x.address: addresses_of(x.hosts(SPRING_SERVICE)) for x in site.nodes}
        lists["the subscriber"] = addresses_of(subscriber.call("list", **service))
        return [name for name, addresses in lists.items() if provider.address in addresses]

    wait_for(lambda: len(listers()) == len(site.nodes) + 1, "the subscriber has the provider")
    last_unmoved = time.monotonic()

    def has_moved():
        nonlocal last_unmoved
        asked = time.monotonic()
        if any(provider.host.address in clients_of(x) for x in others):
            return True
        last_unmoved = asked

    site.command(drained, "drain", "--server", PORT)
    wait_for(has_moved, "the provider connects to another node")
    provider.process.send_signal(signal.SIGTERM)
    stopped = time.monotonic()
    # Waits beyond the limit, to report the time.
    eventually(lambda: not listers(), 2 * TIMEOUT_S, "the provider leaves all lists")
    gone_s = time.monotonic() - stopped
    is_early = not provider.has_registered_again()
    print(f"  stopped at most {stopped - last_unmoved:.2f} s after its move, {'before' if is_early else 'after'} "
          f"it registered again, and left all lists {gone_s:.2f} s later")
    check(gone_s <= GONE_WITHIN_S, f"the provider was listed for {gone_s:.2f} s after SIGTERM")
    throughout(lambda: check_equal(listers(), [], "who lists the stopped provider again"), STAYS_GONE_S)
    PROCESSES.wait(provider.process, TIMEOUT_S)
    site.command(drained, "drain", "--undo", "--server", PORT)
    drained.await_ready()
    return is_early and stopped - last_unmoved <= STOPS_WITHIN_S


def test_provider_stops_after_a_move(site):
    site.found(site.nodes)
    # The SDK looks every 3 s for what it must register again, so it may be faster than the signal.
    check(any(stop_after_a_move(site, 8080 + x) for x in range(STOP_ATTEMPTS)),
          "no provider has stopped before it registered again")


def test_firewalled_node(site):
    *reachable, hidden = site.nodes
    site.found(site.nodes)
    host = site.network.add_host()
    site.reject([hidden], [host], [GRPC_PORT])
    providers = [applications.Provider(site.run, site.run.options.go, site.nodes, host) for _ in range(GO_PROVIDERS)]
    for provider in providers:
        provider.start()
        site.endings.callback(provider.stop)
    everyone = {x.address for x in providers}
    site.await_listed(GO_SERVICE, everyone)

    def check_listed(nodes):
        for node in nodes:
            check_equal(len(listed(node, GO_SERVICE) & everyone), GO_PROVIDERS, f"providers that {node.address} lists")

    def watch(event, action, affected=None):
        """Reads the lists during the action, and until instances without a client have expired."""
        with concurrent.futures.ThreadPoolExecutor() as pool:
            acting = pool.submit(action)
            while concurrent.futures.wait([acting], 0.1).not_done:
                check_listed(x for x in site.nodes if x is not affected)
            acting.result()
        if affected:
            site.start([affected], same_data=True)
        throughout(lambda: check_listed(site.nodes), EXPIRED_S)
        counts = [len(clients_of(x)) for x in site.nodes]
        print(f"  {GO_PROVIDERS} providers stayed listed through {event}, and the nodes have {counts} clients")
        check_equal((sum(counts), counts[-1]), (GO_PROVIDERS, 0), "clients of all nodes, and of the firewalled one")

    idle, busy = sorted(reachable, key=lambda x: len(clients_of(x)))

    def drain():
        site.command(busy, "drain", "--wait", "--server", PORT)
        busy.stop()

    def crash():
        idle.kill()
        wait_for(lambda: len(clients_of(busy)) == GO_PROVIDERS, "all providers connect to the remaining node")

    def rebalance():
        site.command(busy, "connections", "rebalance", "--server", PORT)
        wait_for(lambda: len(clients_of(busy)) < GO_PROVIDERS, "clients move")

    watch("a drain", drain, busy)
    watch("a crash", crash, idle)
    watch("a rebalance", rebalance)


def install(options):
    require("ip", "nft", "haproxy")
    options.spring, options.go = stacks.Spring2023(options.downloads / "sdks"), kits.Go(options.downloads / "sdks")
    options.spring.install()
    options.go.install()


def test(run):
    network = Network(0)

    def play(case):
        first_log = len(run.logs)
        site = Site(run, network)
        site.endings.callback(PROCESSES.kill_all)
        with site.endings:
            case(site)
        run.close_logs(run.logs[first_log:])

    run_cases(cases_of(sys.modules[__name__], names=run.options.names), play)


if __name__ == "__main__":
    main(test, __doc__, add_names, install, own_network=False)
