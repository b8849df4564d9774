"""`nacre offline --wait` with real SDKs on three nodes: each has the new list when the command succeeds, also after a
move to another node, and a frozen one is named."""

import signal

from tests.clients.sdks import kits
from tests.clients.sdks.clients import Client
from tests.clients.sdks.used_cluster import LONG_LIFE
from tests.harness.checks import TIMEOUT_S, check, check_equal, throughout, wait_for
from tests.harness.commands import UNHEALTHY, Command
from tests.harness.network import become_a_host
from tests.harness.nodes import start_all
from tests.harness.program import main
from tests.harness.report import Report

KITS = (kits.Java14, kits.Java25, kits.Go, kits.Python32)
SERVICE = {"service": "orders", "group": "DEFAULT_GROUP"}
GIVES_UP_S, WATCHED_S = 5, 2


class Scene:
    """A cluster with one subscriber."""

    def __init__(self, run, kit):
        self.nodes = run.cluster(name=kit.folder.name)
        self.online = [f"127.0.7.{x}" for x in range(1, 5)]
        start_all(self.nodes)
        for ip in self.online:
            answer = self.nodes[0].request("POST", "/nacos/v1/ns/instance", serviceName="orders", ip=ip, port=8080,
                                           metadata=LONG_LIFE)
            check_equal(answer, (200, "ok"), "the registration")
        self.client = Client(run.log(kit.folder.name))
        self.client.start(kit, ",".join(x.address for x in self.nodes), "public", run.new_folder("home"))
        wait_for(lambda: "answer" in self.client.ask("services", **SERVICE, page=1, size=1), "the SDK is connected")
        self.client.call("subscribe", **SERVICE)
        wait_for(lambda: self.cached() == self.online and self.subscribers(), "the SDK has subscribed")

    def cached(self):
        return sorted(x["ip"] for x in self.client.call("list", **SERVICE, subscribed=True))

    def subscribers(self):
        return self.nodes[0].get("/nacre/admin/services/orders/trace", joined="true")["subscribers"]

    def offline(self, ip, timeout_s=TIMEOUT_S):
        return Command(self.nodes[0], "offline", "orders", f"{ip}:8080", "--wait", "--timeout", timeout_s)

    def check_success(self, command):
        command.ends()
        check_equal(self.cached(), self.online, f"the list of the SDK after {command}")


def names_a_frozen_sdk(scene):
    [subscriber], ip = scene.subscribers(), scene.online.pop()
    scene.client.process.send_signal(signal.SIGSTOP)
    command = scene.offline(ip, GIVES_UP_S).ends(UNHEALTHY)
    check(subscriber["address"] in command.lines_with("Late:"), command)
    scene.client.process.send_signal(signal.SIGCONT)
    scene.check_success(scene.offline(ip))


def awaits_a_moving_sdk(scene):
    """Its node restarts while it is frozen, so that it is on no node for a while."""
    [subscriber] = scene.subscribers()
    scene.nodes.sort(key=lambda x: x.address == subscriber["node"])
    scene.client.process.send_signal(signal.SIGSTOP)
    command = scene.offline(scene.online.pop(), TIMEOUT_S + 30)  # Python subscribes again every 30 s
    wait_for(lambda: not any(x["current"] for x in scene.subscribers()) and command.output(), "the SDK is late")
    scene.nodes[-1].kill()
    scene.nodes[-1].start(same_data=True)
    throughout(command.check_runs, WATCHED_S)
    scene.client.process.send_signal(signal.SIGCONT)
    scene.check_success(command)


def play(run, kit):
    scene = Scene(run, kit)
    scene.check_success(scene.offline(scene.online.pop()))
    names_a_frozen_sdk(scene)
    awaits_a_moving_sdk(scene)
    for x in (scene.client, *scene.nodes):
        x.kill()
    run.close_logs(x.log for x in (scene.client, *scene.nodes))


def install(options):
    options.kits = kits.install_usable(KITS, options)


def test(run):
    become_a_host()
    report = Report()
    for kit in run.options.kits:
        report.attempt(kit.name, play, run, kit)
    report.conclude()


if __name__ == "__main__":
    main(test, __doc__, install=install, own_network=False)
