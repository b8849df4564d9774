"""A node misses changes, and starts alone. Running listeners with real SDKs keep their contents, and a new Spring
application starts."""

import time

from tests.clients.apps import stacks
from tests.clients.sdks import kits
from tests.clients.sdks.clients import Client
from tests.harness.checks import TIMEOUT_S, check_equal, eventually, throughout, wait_for
from tests.harness.network import become_a_host
from tests.harness.nodes import start_all
from tests.harness.program import main, require

KITS = (kits.Java14, kits.Java25, kits.Go)
CHANGED, CREATED = "app.yaml", "created.yaml"
# Longer than a long poll of Java 1.4.
WATCHED_S = 35
# The SDKs try the nodes in turn, with growing pauses.
RECONNECTED_S = 3 * TIMEOUT_S
# While its listen request is under way, the Go SDK loses new listeners and notifications.
PAUSE_S = max(x.drops_notifications_for_s for x in KITS)


def content(version):
    return f"stack.value: {version}"


class Listener:
    def __init__(self, run, kit, servers):
        self.name = kit.folder.name
        self.client = Client(run.log(self.name))
        self.client.start(kit, servers, "public", run.new_folder(self.name))
        for data_id in (CHANGED, CREATED):
            self.call("get", data_id)
            self.call("listen", data_id)
            time.sleep(PAUSE_S)

    def call(self, do, data_id):
        return self.client.call(do, group=stacks.GROUP, dataId=data_id)

    def heard(self, data_id, since):
        """The contents from the first `since` on. Some SDKs repeat one."""
        contents = [x["content"] for x in self.client.heard("changed") if x["dataId"] == data_id]
        contents = contents[contents.index(since):] if since in contents else []
        return [x for number, x in enumerate(contents) if not number or x != contents[number - 1]]

    def check_heard(self, *versions):
        wanted = [content(x) for x in versions]
        for data_id in (CHANGED, CREATED):
            wait_for(lambda: wanted[-1] in self.heard(data_id, wanted[0]), f"{self.name} gets {wanted[-1]}")
            check_equal(self.heard(data_id, wanted[0]), wanted, f"the contents of {data_id} at {self.name}")


def start_spring(run, name, servers):
    """It has no snapshot files, and also imports an optional configuration that doesn't exist."""
    app = stacks.Configured(run.folder / name, run.log(name))
    app.start(run.options.spring.configured(str(app.folder), servers))
    eventually(lambda: app.check_alive() or app.values, stacks.START_S, f"{name} has started")
    return app


def check_values(app, *versions):
    wait_for(lambda: app.check_alive() or versions[-1] in app.values, f"{app.folder.name} gets {versions[-1]}")
    check_equal(app.values, list(versions), f"the values of {app.folder.name}")


def await_listeners(node, count):
    def listeners():
        return len(node.get("/nacre/admin/configs", key=f"{stacks.GROUP}@@{CHANGED}")["listeners"])

    eventually(lambda: listeners() >= count, RECONNECTED_S, f"{count} applications listen at {node.address}")


def publish(node, version):
    for data_id in (CHANGED, CREATED):
        time.sleep(PAUSE_S)
        node.publish(data_id, content(version), stacks.GROUP)


def test(run):
    become_a_host()
    first, *others = nodes = run.cluster()
    servers = ",".join(x.address for x in nodes)
    start_all(nodes)
    first.publish(CHANGED, content("v1"), stacks.GROUP)
    listeners = [Listener(run, kit, servers) for kit in run.options.kits]
    running = start_spring(run, "running-spring", servers)

    def check_kept():
        for x in listeners:
            x.check_heard("v2")
        check_values(running, "v1", "v2")

    first.stop()
    publish(others[0], "v2")
    check_kept()
    for node in others:
        node.stop()
    first.start(same_data=True)
    await_listeners(first, len(listeners) + 1)
    new = start_spring(run, "new-spring", servers)
    check_values(new, "v1")
    throughout(check_kept, WATCHED_S)
    for x in listeners:
        check_equal(x.call("get", CREATED), content("v2"), f"the content that {x.name} takes from its snapshot")
    print("passed: the node that runs alone takes nobody back, and a new application starts")

    start_all(others, same_data=True)
    check_values(new, "v1", "v2")
    publish(first, "v3")
    for x in listeners:
        x.check_heard("v2", "v3")
    check_values(running, "v1", "v2", "v3")
    check_values(new, "v1", "v2", "v3")
    print("passed: all applications get changes after the others have returned")


def install(options):
    require(*stacks.Stack.tools)
    options.kits = kits.install_usable(KITS, options)
    options.spring = stacks.Spring2023(options.downloads / "sdks")
    options.spring.install()


if __name__ == "__main__":
    main(test, __doc__, install=install, own_network=False)
