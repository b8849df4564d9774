"""Restarts each actor that `nacre actors ID --restart` accepts, on three nodes that real SDKs use. No call may fail,
and no instance, push or write may be lost."""

import json

from tests.clients.sdks import kits
from tests.clients.sdks.used_cluster import GROUP, LONG_LIFE, SERVICE, User, Watch, check_published, make_members
from tests.harness.checks import check, check_equal, wait_for
from tests.harness.network import become_a_host
from tests.harness.nodes import start_all
from tests.harness.program import main

KITS = (kits.Java14, kits.Java25, kits.Go, kits.Python32)
KINDS = {"service", "push-engine", "distro-peer", "distro-sync", "distro-verify", "distro-load"}
ACTORS = "/nacre/admin/actors"


class Subscriber(User):
    """Its driver handles one call at a time, so the test only reads what the listener has heard."""

    def follow(self):
        self.call("subscribe", **self.place(SERVICE, self.ip))

    def lists(self):
        return [{x["ip"] for x in event["hosts"]} for event in self.client.heard("changed")]


def offered(node):
    """The services that the SDKs create and empty all the time have no subscribers."""
    return [(x["kind"], x["key"]) for x in node.get(ACTORS)["actors"]
            if x["restartable"] and (x["kind"] != "service" or x["key"].endswith(f"@@{SERVICE}"))]


def write(node, method, ip):
    answer = node.request(method, "/nacos/v1/ns/instance", serviceName=SERVICE, groupName=GROUP, ip=ip, port=8080,
                          metadata=LONG_LIFE)
    check_equal(answer, (200, "ok"), f"{method} {ip}")


def restart_with_pending_work(node, kind, key, ip):
    """Adds `ip`. The removal of another instance still waits in the merge windows of the push engine and of Distro."""
    [actor] = [x for x in node.get(ACTORS, kind=kind)["actors"] if x["key"] == key]
    passing = ip.replace("10.3.3.", "10.4.4.")
    for method, address in (("POST", ip), ("POST", passing), ("DELETE", passing)):
        write(node, method, address)
    header, credential = node.read_secret("local-credential").split(": ")
    status, text = node.request("POST", f"{ACTORS}/{actor['id']}/restart", {header: credential})
    check_equal(status, 200, text)
    successor = json.loads(text)["actor"]
    check(successor["id"] != actor["id"] and successor["state"] == "running", text)


def await_list(members, users, ips, after):
    wait_for(lambda: all(x.listed() == ips for x in members), f"all nodes have the list after {after}")
    for x in users:
        wait_for(lambda: x.lists()[-1:] == [ips], f"the listener of {x.kit.name} has the list after {after}")


def test(run):
    become_a_host()
    members = make_members(run, run.options.nacre)
    start_all(members)
    users = [Subscriber(run, kit, n, members) for n, kit in enumerate(run.options.kits, 1)]
    for x in users:
        x.register()
        x.follow()
    watch = Watch(members, users)
    ips = set(watch.wanted)
    await_list(members, users, ips, "the start")
    for x in (*users, watch):
        x.start()
    for node in members:
        actors = offered(node)
        check_equal({kind for kind, _ in actors}, KINDS, "the kinds that can be restarted")
        for kind, key in actors:
            ips.add(ip := f"10.3.3.{len(ips)}")
            restart_with_pending_work(node, kind, key, ip)
            await_list(members, users, ips, f"the restart of {kind} {key} on {node.address}")
    steps = [step for x in members for step in x.get(f"/nacre/admin/services/{SERVICE}/trace")["steps"]]
    check(any(x["action"] in ("compared", "requested") for x in steps), "a restart has dropped a pending change")
    for x in users:  # before any of them stops, which removes its instance
        complete = [watch.wanted <= heard for heard in x.lists()]
        check(all(complete[complete.index(True):]), f"the listener of {x.kit.name} never misses a provider")
    watch.stop()
    wrong = watch.wrong
    for x in users:
        x.stop()
        print(f"{x.kit.name}: {x.calls} calls, the longest took {x.longest_s:.1f} s", flush=True)
        wrong += [f"{x.kit.name}: {text}" for text in x.wrong]
    for x in members:
        wrong += check_published(x, users)
    check(not wrong, "\n  ".join(wrong[:50]))


def install(options):
    options.kits = kits.install_usable(KITS, options)


if __name__ == "__main__":
    main(test, __doc__, install=install, own_network=False)
