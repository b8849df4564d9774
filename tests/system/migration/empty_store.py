"""Nacos returns without its data, as it does with the wrong database. Only the bridge's user exists there."""

from tests.harness.checks import check, check_equal, eventually, throughout
from tests.system.migration import old_data
from tests.system.migration.admin import Admin
from tests.system.migration.inventory import configurations
from tests.system.migration.moving_site import BRIDGE_PERMISSIONS, SETTLED_S, await_permission
from tests.system.peers.steps import deregister, ports_of, register

# Longer than the bridge needs to miss a configuration or an instance, and then waits before it removes that.
REMOVED_S = 100
PROBE, PROBE_PORT = "in-the-empty-store", 9100


def start_nacos_with_the_wrong_store(site):
    """The operator notices it, and starts Nacos with the right one."""
    before = configurations_in_nacre(site)
    site.kill_nacos()
    start_empty(site, "wrong")
    throughout(lambda: check_same(before, configurations_in_nacre(site)), REMOVED_S)
    status = site.operator.refusal("bridge", "status")
    check("nacre bridge accept" in status and "Nacos can be stopped" not in status, status)
    site.operator.refusal("bridge", "finish")

    site.kill_nacos()
    use_store(site, "first")
    site.start_nacos_again()
    site.await_copies_in_both_directions()
    site.operator.type("bridge", "accept")  # what has returned must not be removed now


def clear_nacos(site):
    """After `finish`, only ephemeral copies still end."""

    def kept():
        return configurations_in_nacre(site) | {("instances", x): instances_in_nacre(site, x) for x in ("db", "last")}

    before = kept()
    check_equal(sum(len(before["instances", x]) for x in ("db", "last")), len(site.database_ports) + 1,
                "persistent instances")
    site.kill_nacos("the move is finished, and Nacos doesn't answer")
    start_empty(site, "cleared")
    throughout(lambda: check_same(before, kept()), REMOVED_S)
    eventually(lambda: not ports_of(site.new[0], PROBE), SETTLED_S, "the copy of an ephemeral instance ends")


def use_store(site, name):
    for server in site.old:
        server.use_store(name)


def start_empty(site, store):
    """Returns when the bridge reads the empty Nacos. It leaves a copy of an instance that has ended there."""
    use_store(site, store)
    site.launch_nacos()
    site.old[0].create_admin()
    for server in site.old:
        server.await_login()
    site.admin.add_user(*site.bridge_user, BRIDGE_PERMISSIONS)
    for server in site.old:
        await_permission(server, site.bridge_user)
    register(site.old[0], PROBE, PROBE_PORT)
    eventually(lambda: ports_of(site.new[0], PROBE), SETTLED_S, "the bridge copies from the empty Nacos")
    deregister(site.old[0], PROBE, PROBE_PORT)


def configurations_in_nacre(site):
    admin, found = Admin(site.new[0], site.version), {}
    for namespace in ("public", old_data.NAMESPACE, old_data.UNLISTED_NAMESPACE):
        found |= configurations(admin, namespace)
    return found


def instances_in_nacre(site, service):
    found = Admin(site.new[0], site.version).instances(service)
    return sorted((x["port"], x["ephemeral"], x["enabled"]) for x in found)


def check_same(before, now):
    changed = sorted(x for x in before if now.get(x) != before[x])
    check(not changed, f"nacre has lost or changed {len(changed)} of {len(before)} things: {changed[:5]}")
