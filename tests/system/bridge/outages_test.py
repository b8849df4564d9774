"""A bridge between nacre and Nacos while something fails: a killed node of nacre, a cut link, a full disk,
a revoked permission. `nacre bridge status` has to explain each fault, and afterwards both sides have to
show the same. Nacos is a second nacre, or a real one."""

import time

from tests.harness.checks import check, eventually
from tests.harness.program import main
from tests.system.bridge.site import HEALED_S, READY, SETTLED_S, Site, shown
from tests.system.process.programs import on_full_disk


def a_node_is_killed(site, wanted):
    victim = site.nodes[1]
    victim.kill()
    site.await_status(f"{victim.address} is missing")
    wanted |= {site.register(site.nodes[0]), site.register(site.nacos)}
    site.await_all(wanted, SETTLED_S, "both sides show what was registered without the node")
    victim.launch(same_data=True)
    victim.await_ready()
    site.await_status(READY)


def the_link_is_cut(site, wanted, cut_s):
    copies = {x for x in wanted if x.startswith("10.1.")}
    site.link.cut()
    site.await_status("-problem: ")
    gone = site.register(site.nodes[0])
    wanted |= {site.register(site.nodes[2]), site.register(site.nacos)}
    site.deregister(site.nodes[0], gone)
    time.sleep(cut_s)
    kept = copies & set(shown(site.nodes[1]))
    check(kept == copies, f"nacre keeps the copies while Nacos can't be reached: {kept} of {copies}")
    site.link.restore()
    site.await_all(wanted, HEALED_S, "both sides show the same after the cut")
    site.await_status(READY)


def a_disk_is_full(site, wanted):
    node = site.nodes[2]
    node.stop()
    options, program = node.options, node.binary
    make_room = on_full_disk(node)
    node.options = options + node.options
    node.launch()
    # It serves instances, but is not ready without the replicated data.
    eventually(lambda: node.request("GET", "/nacos/actuator/health")[0] == 200, node.patience_s, "the node serves")
    wanted |= {site.register(node), site.register(site.nacos)}
    site.await_all(wanted, SETTLED_S, "both sides show what was registered with the full disk")
    site.await_status(f"{node.address} can't write to its disk")
    make_room()
    site.await_status(READY)
    node.stop()
    node.options, node.binary = options, program
    node.launch()
    node.await_ready()
    site.await_status(READY)


def a_permission_is_revoked(site, wanted):
    if not site.has_login:
        print("  needs authentication, so it only runs against nacre")
        return
    permission = {"role": "bridge", "resource": "*:*:*", "action": "rw"}
    site.change_access("DELETE", "permissions", **permission)
    wanted.add(site.register(site.nodes[0]))
    site.await_status("-problem: ")
    site.change_access("POST", "permissions", **permission)
    site.await_all(wanted, HEALED_S, "both sides show the same with the permission")
    site.await_status(READY)


def add_options(parser):
    parser.add_argument("--nacos", type=int, metavar="PORT",
                        help="a real Nacos on this machine, without authentication")
    parser.add_argument("--cut", type=int, default=60, metavar="SECONDS", help="how long the link is cut")


def test(run):
    site = Site(run, run.options.nacos)
    site.start(is_open=True)  # a node that starts with a full disk knows no users
    wanted = {site.register(site.nacos), site.register(site.nodes[0])}
    site.add_bridge()
    site.await_all(wanted, SETTLED_S, "both sides show both applications")
    site.await_status(READY)
    for trial, more in ((a_node_is_killed, ()), (the_link_is_cut, (run.options.cut,)),
                        (a_disk_is_full, ()), (a_permission_is_revoked, ())):
        print(trial.__name__.replace("_", " "))
        trial(site, wanted, *more)


if __name__ == "__main__":
    main(test, __doc__, add_options, own_network=lambda options: not options.nacos)
