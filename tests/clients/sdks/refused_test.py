"""Real SDKs and a node without a value for nacos.core.auth.enabled: it serves those on its own machine. Those on
other machines keep what they have while it refuses them, and recover without a restart."""

import json
import shutil

from tests.clients.sdks import kits
from tests.clients.sdks.clients import Client
from tests.harness.cases import add_names
from tests.harness.checks import Unavailable, check, check_equal, throughout, wait_for
from tests.harness.network import Network
from tests.harness.nodes import AUTH_OFF, INSTANCE
from tests.harness.processes import PROCESSES
from tests.harness.program import main
from tests.harness.report import Report

KITS = (kits.Java14, kits.Java25, kits.Go)
GROUP, DATA_ID = "DEFAULT_GROUP", "orders.yaml"
# Longer than Java 1.4 needs to repeat its long poll and its queries of services.
WATCHED_S = 40


def versions_of(instances):
    return [x["metadata"].get("version") for x in instances]


def change(node, version):
    """Of the configuration, and of the service that the applications subscribe to."""
    node.publish(DATA_ID, version, GROUP)
    node.register("stock", "127.0.7.1", ephemeral="false", metadata=json.dumps({"version": version}))


class Application:
    """Without a `host`, it runs on the node's machine."""

    def __init__(self, run, kit, role, server, host=None):
        self.kit, self.server, self.host = kit, server, host
        self.name = f"{kit.folder.name}-{role}"
        self.home = run.new_folder(self.name)
        self.client = Client(run.log(self.name))

    def start(self):
        self.client.start(self.kit, self.server, "public", self.home, host=self.host)

    def call(self, do, **fields):
        return self.client.call(do, group=GROUP, **fields)

    def content(self):
        return self.call("get", dataId=DATA_ID)

    def stock(self):
        return versions_of(self.call("list", service="stock", subscribed=True))

    def listen(self):
        self.call("listen", dataId=DATA_ID)

    def use_everything(self, version):
        check_equal(self.content(), version, f"the content at {self.name}")
        self.listen()
        self.call("subscribe", service="stock")
        wait_for(lambda: self.stock() == [version], f"{self.name} has the list")
        self.call("register", service=self.name, ip="127.0.7.2", port=8080, cluster="DEFAULT", weight=1.0, healthy=True)

    def heard_contents(self):
        return {x["content"] for x in self.client.heard("changed") if "dataId" in x}

    def heard_lists(self):
        return {tuple(versions_of(x["hosts"] or [])) for x in self.client.heard("changed") if "hosts" in x}

    def snapshots(self):
        """The contents of the SDK's files for the configuration."""
        return [x.read_text() for x in self.home.rglob(f"{DATA_ID}*") if "encrypted-data-key" not in x.parts]

    def saved_lists(self):
        files = (x for x in self.home.rglob(f"{GROUP}*stock") if "failover" not in x.parts)
        return [versions_of(json.loads(x.read_text())["hosts"]) for x in files]

    def await_content(self, version):
        wait_for(lambda: version in self.heard_contents(), f"the listener of {self.name} gets {version}")
        check_equal(self.content(), version, f"the content at {self.name}")

    def await_service(self, node, version):
        def is_registered():
            status, text = node.request("GET", f"{INSTANCE}/list", serviceName=self.name)
            return status == 200 and any(x["healthy"] for x in json.loads(text)["hosts"])

        self.await_content(version)
        wait_for(lambda: (version,) in self.heard_lists(), f"the subscriber of {self.name} gets {version}")
        wait_for(is_registered, f"{self.name} is registered")


def serves_its_own_machine(run, node, machine, _others):
    node.start()
    change(node, "v1")
    applications = [Application(run, kit, role, f"{ip}:{node.port}") for kit in run.options.kits
                    for role, ip in (("loopback", "127.0.0.1"), ("own-address", machine.address))]
    for x in applications:
        x.start()
        x.use_everything("v1")
    change(node, "v2")
    for x in applications:
        x.await_service(node, "v2")
    check("remote-refused" not in node.problem_names(), "the node has refused a caller")


def check_kept(application, version):
    """Also that no listener was told of a removal."""
    check_equal(application.content(), version, f"the content at {application.name}")
    check_equal(application.snapshots(), [version], f"the snapshots of {application.name}")
    check_equal(application.saved_lists(), [[version]], f"the saved lists of {application.name}")
    check_equal(application.heard_contents() - {version}, set(), f"other contents at {application.name}")
    check_equal(application.heard_lists() - {(version,)}, set(), f"other lists at {application.name}")


def refused_applications_recover(run, node, machine, others):
    def restart(*settings):
        node.stop()
        node.start(same_data=True, settings=settings)

    def check_all_kept():
        for x in (*running, *late):
            check_kept(x, "v1")
        for x in running:
            check_equal(x.stock(), ["v1"], f"the list at {x.name}")

    server = f"{machine.address}:{node.port}"
    running, late = ([Application(run, kit, role, server, others) for kit in run.options.kits]
                     for role in ("running", "late"))
    node.start(settings=[AUTH_OFF])
    change(node, "v1")
    for x in running:
        x.start()
        x.use_everything("v1")
        wait_for(lambda x=x: x.snapshots() and x.saved_lists(), f"{x.name} has written its files")

    restart()
    # An application that is served would get this version.
    change(node, "v2")
    wait_for(lambda: "remote-refused" in node.problem_names(), "the node refuses a caller")
    for earlier, x in zip(running, late):
        shutil.copytree(earlier.home, x.home, dirs_exist_ok=True)
        x.start()
        x.listen()
    throughout(check_all_kept, WATCHED_S)

    restart(AUTH_OFF)
    for version in ("v2", "v3"):
        change(node, version)
        for x in running:
            x.await_service(node, version)
        for x in late:
            x.await_content(version)


SCENARIOS = (serves_its_own_machine, refused_applications_recover)


def play(run, scenario, *hosts):
    first = len(run.logs)
    scenario(run, run.node(), *hosts)
    PROCESSES.kill_all()
    run.close_logs(run.logs[first:])


def install(options):
    options.kits = kits.install_usable(KITS, options)
    if not options.kits:
        raise Unavailable("no SDK can run here")


def test(run):
    machine, others = Network(2).hosts
    # Only there can this program reach a closed node.
    machine.enter_as("localhost")
    report = Report()
    for scenario in SCENARIOS:
        if not run.options.names or any(x in scenario.__name__ for x in run.options.names):
            report.attempt(scenario.__name__, play, run, scenario, machine, others)
            PROCESSES.kill_all()
    report.conclude()


if __name__ == "__main__":
    main(test, __doc__, add_names, install, own_network=False)
