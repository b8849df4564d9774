"""`nacre users callers` with real SDKs on three open nodes: authentication then refuses exactly what the command has
listed. After repairs that follow only its list, authentication refuses nothing."""

import collections
import concurrent.futures
import dataclasses
import json
import re
import time

from tests.clients.sdks import kits
from tests.clients.sdks.clients import Client
from tests.harness.cases import add_names
from tests.harness.checks import TIMEOUT_S, Failed, Unavailable, check, check_equal, throughout, wait_for
from tests.harness.commands import UNHEALTHY
from tests.harness.network import Network
from tests.harness.nodes import AUTH_OFF, AUTH_ON, CONFIGS, METRICS, Node, list_together, start_all
from tests.harness.ports import PORTS
from tests.harness.processes import PROCESSES
from tests.harness.program import main
from tests.harness.report import Report

KITS = (kits.Java14, kits.Java25, kits.Go, kits.Python32)
GROUP, PASSWORD = "DEFAULT_GROUP", "Closing-test-1"
# Longer than the timeout of `drain --wait`, so that the command reports its reason.
DRAIN_ENDS_WITHIN_S = 180 + TIMEOUT_S
# Two periods in which Java 1.4 queries its services, in case a refused subscriber is only late.
WATCHED_S = 20
# A long poll of Java 1.4 counts as a call until its timeout, even if the application has stopped.
LONG_POLL_S = 30
# How the SDKs report a missing login or permission. Go gives no reason for a refused registration.
REFUSAL = re.compile(r"\b403\b|user not found|token invalid|authorization failed|access token failed|'refused'")

Need = collections.namedtuple("Need", "resource action")
REGISTER = Need(f"public:{GROUP}:naming/orders", "w")
GET = Need(f"public:{GROUP}:config/orders.yaml", "r")
SUBSCRIBE = Need(f"public:{GROUP}:naming/stock", "r")
LISTEN = Need(f"public:{GROUP}:config/features.yaml", "r")
SILENT = frozenset({SUBSCRIBE, LISTEN})
EVERYTHING = SILENT | {REGISTER, GET}


@dataclasses.dataclass(frozen=True)
class Role:
    name: str
    does: frozenset
    # The permissions of its user.
    may: frozenset
    password: str | None = PASSWORD

    @property
    def login(self):
        return {PASSWORD: "valid", None: "none"}.get(self.password, "invalid")

    @property
    def lacks(self):
        return self.does - self.may if self.login == "valid" else self.does


ROLES = (
    Role("right", EVERYTHING, EVERYTHING),
    Role("wrong", EVERYTHING, EVERYTHING, password="Not-the-password-1"),
    # Its user has no permissions, so the repair depends on the needs that are listed for a caller without a login.
    Role("none", EVERYTHING, frozenset(), password=None),
    Role("too-few", EVERYTHING, frozenset({GET, LISTEN})),
    Role("silent", SILENT, SILENT),
    Role("silent-too-few", SILENT, frozenset({SUBSCRIBE})),
)


class Application:
    """It has a user and a host of its own. Only the address tells callers without a valid login apart."""

    def __init__(self, run, kit, role, host):
        self.run, self.kit, self.role, self.host = run, kit, role, host
        self.name = f"{kit.folder.name}-{role.name}"
        self.log = run.log(self.name)

    def start(self, nodes, password):
        self.client = Client(self.log)
        self.client.start(self.kit, ",".join(x.address for x in nodes), "public", self.run.new_folder("home"),
                          user=password and (self.name, password), host=self.host)
        self.errors, self.content = [], None
        wait_for(lambda: self.call("subscribe", service="stock"), f"{self.name} subscribes")
        wait_for(lambda: self.call("listen", dataId="features.yaml"), f"{self.name} listens")

    def call(self, do, **fields):
        """@returns the answer, or None"""
        line = self.client.ask(do, group=GROUP, **fields)
        if "error" in line or line["answer"] == "refused":
            self.errors.append(f"{do}: {line}")
        return line.get("answer")

    def work(self, version, needs=EVERYTHING):
        """A silent application makes no call."""
        if REGISTER in needs & self.role.does:
            self.call("register", service="orders", ip=self.host.address, port=8080, cluster="DEFAULT", weight=1.0,
                      healthy=True, metadata={"version": version})
        if GET in needs & self.role.does:
            self.content = self.call("get", dataId="orders.yaml")

    def misses(self, version, instances):
        """What hasn't worked for this version. SDKs hide some refusals behind their caches, so only results count."""
        changes = self.client.heard("changed")
        has_worked = {
            REGISTER: has_version([x for x in instances if x["ip"] == self.host.address], version),
            GET: self.content == version,
            SUBSCRIBE: any(has_version(x.get("hosts") or [], version) for x in changes),
            LISTEN: any(x.get("content") == version for x in changes),
        }
        return {x for x in self.role.does if not has_worked[x]}

    def refusals(self):
        """Other calls may fail while an SDK moves to another node."""
        return [x for x in self.errors if REFUSAL.search(x)]


def has_version(instances, version):
    return any(x["metadata"].get("version") == version for x in instances)


def await_token(node, user):
    """An open node that doesn't know the user yet accepts the login too, but with a placeholder."""
    return wait_for(lambda: (x := node.await_login(user, PASSWORD)) != "AUTH_DISABLED" and x,
                    f"{node.address} knows {user}")


class Site:
    """A new cluster without authentication, with users and running applications."""

    def __init__(self, run, network):
        self.network, self.changes = network, 0
        self.start_nodes(run)
        self.applications = [Application(run, kit, role, network.add_host())
                             for kit in run.options.kits for role in ROLES]
        for x in self.applications:
            self.nacre("users", "add", x.name, typed=f"{PASSWORD}\n")
            self.allow(x, x.role.may)
        for node in self.nodes:
            await_token(node, self.applications[-1].name)
        # `features.yaml` doesn't exist until the switch is over. So no SDK fetches it, and only its listener shows
        # that it needs the permission.
        self.change("orders.yaml")
        for x in self.applications:
            x.start(self.nodes, x.role.password)
        self.await_requests()

    def start_nodes(self, run):
        """Each has an address of its own, because SDKs that are moved tell servers apart by it."""
        port = PORTS.take()
        nodes = (Node(run.nacre, run.new_folder("node"), run.log(f"node-{x}"), f"10.231.1.{x}", port) for x in "123")
        self.nodes = list_together(*nodes)
        for x in self.nodes:
            Network.ip("address", "replace", f"{x.ip}/32", "dev", "lo")
            x.options += ["--set", f"nacre.http.address={x.ip}"]
            x.environment = x.environment | {"NACRE_AUTH_ADMIN_PASSWORD": PASSWORD}
        start_all(self.nodes, settings=[AUTH_OFF])
        for x in self.nodes:
            x.token = await_token(x, "nacos")
            self.nacre("context", "add", "site", x.address, "--user", "nacos", node=x, typed=f"{PASSWORD}\n")
            self.nacre("context", "use", "site", node=x)

    def nacre(self, *words, node=None, status=0, **how):
        """Runs a command as the administrator. @returns its output"""
        done = (node or self.nodes[0]).execute(*words, **how)
        check_equal(done.returncode, status, f"exit status of {words}: {done.stdout}{done.stderr}")
        return done.stdout

    def allow(self, application, needs):
        for x in needs:
            self.nacre("users", "allow", application.name, x.resource, x.action)

    def each(self, action):
        """At the same time, because nodes delay repeated logins with a wrong password."""
        with concurrent.futures.ThreadPoolExecutor(len(self.applications)) as pool:
            list(pool.map(action, self.applications))

    def change(self, *data_ids):
        self.changes += 1
        self.version = f"v{self.changes}"
        for x in data_ids:
            self.nodes[0].publish(x, self.version, GROUP)
        self.nodes[0].register("stock", "127.0.7.1", ephemeral="false", metadata=json.dumps({"version": self.version}))

    def instances(self):
        return self.nodes[0].get("/nacos/v1/ns/instance/list", serviceName="orders")["hosts"]

    def misses(self):
        instances = self.instances()
        return {x: x.misses(self.version, instances) for x in self.applications}

    def await_results(self, excused):
        """Waits until all has worked for the current version, except the needs in `excused[application]`."""
        missing = {}

        def have_arrived():
            self.each(lambda x: x.work(self.version, missing.get(x, set())))
            missing.update({x: needs - excused[x] for x, needs in self.misses().items()})
            return not any(missing.values())

        self.each(lambda x: x.work(self.version))
        try:
            wait_for(have_arrived, f"the applications have {self.version}")
        except Failed as failure:
            raise Failed(f"{failure}; missing: {by_name(missing)}") from None

    def await_requests(self):
        """Until the nodes have seen all that the applications do. Some SDKs start to listen seconds after the call."""
        self.await_results({x: {LISTEN} for x in self.applications})

        def listeners():
            answers = (x.get(f"{CONFIGS}/listener", dataId="features.yaml", group=GROUP) for x in self.nodes)
            return {address for x in answers for address in x["lisentersGroupkeyStatus"]}

        wait_for(lambda: listeners() >= {x.host.address for x in self.applications}, "all applications listen")

    def listed(self):
        """The callers in trouble, by their application. Each has one for every node or connection that it uses."""
        by_address = {x.host.address: x for x in self.applications}
        found = {x: [] for x in self.applications}
        for node in json.loads(self.nacre("users", "callers", "-o", "json", status=UNHEALTHY))["nodes"]:
            for x in node["answer"]["callers"]:
                if x["login"] != "valid" or x["needs"]:
                    check(x["address"] in by_address, f"this caller is no application: {x}")
                    found[by_address[x["address"]]].append(x)
        return found

    def switch(self):
        """As in docs/operations/security.md. The applications work after each restart."""
        for node in self.nodes:
            self.nacre("drain", "--wait", node=node, timeout_s=DRAIN_ENDS_WITHIN_S)
            node.stop()
            node.start(same_data=True, settings=[AUTH_ON])
            self.each(lambda x: x.work(self.version))

    def count_403(self):
        """Of all nodes, since they have authentication."""
        series = r'^nacre_(?:http|grpc)_request_seconds_count{.*(?:status|error)="403".*} (\S+)$'
        return sum(float(x) for node in self.nodes
                   for x in re.findall(series, node.request("GET", METRICS)[1], re.MULTILINE))

    def end(self):
        for x in self.applications:
            x.client.kill()


def needs_of(callers):
    return {Need(**need) for x in callers for need in x["needs"]}


def by_name(needs):
    return {x.name: sorted(f"{y.action} {y.resource}" for y in needs[x]) for x in needs if needs[x]}


def check_table(site, listed):
    """The JSON and the table both have the fault of each role, and nothing else."""
    table = site.nacre("users", "callers", status=UNHEALTHY)
    for x, callers in listed.items():
        login = {(x.role.login, x.name if x.role.login == "valid" else None)} if x.role.lacks else set()
        check_equal({(y["login"], y["user"]) for y in callers}, login, f"the logins that are listed for {x.name}")
        check_equal(needs_of(callers), x.role.lacks, f"the needs that are listed for {x.name}")
        rows = "\n".join(y for y in table.splitlines() if x.host.address in y.split())
        shown = {Need(resource, action) for action, resource in re.findall(r"\b([rw]) (public:[^,\s]+)", rows)}
        check_equal(shown, x.role.lacks, f"the needs of {x.name} in\n{table}")


def refuses_what_is_listed(site):
    listed = site.listed()
    check_table(site, listed)
    predicted = {x: needs_of(callers) for x, callers in listed.items()}
    site.switch()
    site.change("orders.yaml", "features.yaml")
    site.await_results(excused=predicted)
    throughout(lambda: check_equal(by_name(site.misses()), by_name(predicted), "what the applications miss"), WATCHED_S)
    # These also show that the other scenario would notice refusals.
    for x in site.applications:
        check_equal(bool(x.refusals()), REGISTER in predicted[x], f"whether calls of {x.name} are refused: {x.errors}")
    check(site.count_403() > 0, "the nodes have counted no 403")
    return f"{sum(map(bool, predicted.values()))} of {len(predicted)} applications are refused"


def refuses_nothing_after_repairs(site):
    listed = site.listed()
    restarted = [x for x, callers in listed.items() if any(y["login"] != "valid" for y in callers)]
    for x, callers in listed.items():
        site.allow(x, needs_of(callers))
    for x in restarted:
        x.client.kill()
    silent_at = time.monotonic() + LONG_POLL_S
    for x in restarted:
        x.start(site.nodes, PASSWORD)
    time.sleep(max(silent_at - time.monotonic(), 0))
    site.await_requests()

    def report():
        """For the whole time since the last call with a bad login has ended."""
        return site.nodes[0].attempt("users", "callers", "--within", f"{max(int(time.monotonic() - silent_at), 1)}s")

    try:
        wait_for(lambda: report()[0] == 0, "nacre users callers succeeds")
    except Failed as failure:
        raise Failed(f"{failure}\n{report()[1]}") from None
    site.switch()
    site.change("orders.yaml", "features.yaml")
    site.await_results(excused={x: set() for x in site.applications})
    check_equal({x.name: x.refusals() for x in site.applications if x.refusals()}, {}, "refused calls")
    check_equal(site.count_403(), 0, "answers with 403")
    return f"{len(restarted)} applications were restarted"


SCENARIOS = (refuses_what_is_listed, refuses_nothing_after_repairs)


def play(run, network, scenario):
    site = Site(run, network)
    note = scenario(site)
    site.end()
    run.close_logs(x.log for x in (*site.nodes, *site.applications))
    return note


def install(options):
    options.kits = kits.install_usable(KITS, options)
    if not options.kits:
        raise Unavailable("no SDK can run here")


def test(run):
    network = Network(0)
    report = Report()
    for scenario in SCENARIOS:
        if not run.options.names or any(x in scenario.__name__ for x in run.options.names):
            report.attempt(scenario.__name__, play, run, network, scenario)
            PROCESSES.kill_all()
    report.conclude()


if __name__ == "__main__":
    main(test, __doc__, add_names, install, own_network=False)
