"""A site moves from real Nacos to nacre with the commands of docs/migration/bridge.md, while things fail: see README.md."""

import itertools
import os
import signal
import time

from tests.clients.apps import stacks
from tests.clients.sdks import kits
from tests.harness.checks import Unavailable, check, check_equal, eventually, throughout, wait_for
from tests.harness.network import become_a_host
from tests.harness.nodes import CONFIGS, INSTANCE
from tests.harness.peers import haproxy, nacos, peer
from tests.harness.program import main, require
from tests.system.migration import balancer, empty_store, old_data
from tests.system.migration.admin import Admin
from tests.system.migration.applications import DubboPair, Listener, SdkPair
from tests.system.migration.commands import UNHEALTHY
from tests.system.migration.draining_pair import DrainingPair
from tests.system.migration.inventory import differences, inventory
from tests.system.migration.moving_site import BRIDGE_PERMISSIONS, SETTLED_S, Site, await_permission
from tests.system.peers.steps import deregister, ports_of, publish, register

# Longer than Nacos waits for a silent connection.
FROZEN_S = 40
# Longer than a copy needs to reach the other side, and to be read there.
COPIED_S = 5


# --- the steps, in their order ---


def run_on_nacos(site):
    site.database_ports = old_data.fill(site.admin)
    site.admin.add_user(*site.bridge_user, BRIDGE_PERMISSIONS)
    site.admin.add_user(*site.app_user, [("*:*:*", "rw")])
    for server in site.old:
        await_permission(server, site.app_user)
    java_1, java_2, dubbo, dubbo_for_nacos_1 = site.run.options.kits
    has_grpc = site.version >= (2,)
    site.draining_pair = DrainingPair(site.run, "billing", (java_1, java_2 if has_grpc else java_1), site.app_user)
    site.pairs = [
        SdkPair(site.run, "orders", java_1, site.app_user),
        SdkPair(site.run, "stock", java_2 if has_grpc else java_1, site.app_user),
        DubboPair(site.run, "dubbo", dubbo if has_grpc else dubbo_for_nacos_1, site.app_user),
        site.draining_pair,
    ]
    site.for_each_pair(lambda x: x.deploy_provider(site.old))
    for server, service in itertools.product(site.old, ("orders", "stock", "providers:stack.Ports::")):
        eventually(lambda: ports_of(server, service), peer.TIMEOUT_S, f"{server.address} has {service}")
    site.for_each_pair(lambda x: x.deploy_consumer(site.old))


def start_the_bridge(site):
    operator = site.operator
    print(operator.type("bridge", "check", *site.link(), typed=site.bridge_user[1]))
    site.add_bridge()
    site.draining_pair.servers = [*site.old, *site.new]
    print(operator.await_output("status", "applications can move in either direction"))
    print(operator.type("bridge", "users", typed=site.old[0].password))
    operator.type("bridge", "accept")
    print(operator.type("bridge", "clients"))
    key = {"tenant": old_data.UNLISTED_NAMESPACE, "dataId": "app.yaml", "group": "DEFAULT_GROUP"}
    wait_for(lambda: site.new[0].request("GET", CONFIGS, **key)[0] == 200, "a configuration of an unlisted namespace")


def copy_prompts_and_skills(site):
    status, output = site.operator.attempt("bridge", "ai", typed=site.old[0].password)
    if site.version >= (3, 2):
        check_equal(status, 0, output)
    else:  # a missing list must not count as an empty one
        check(status == UNHEALTHY and "not copied: the list of the kind Skill" in output, f"status {status}: {output}")


def resolve_a_conflict(site):
    operator, old, new = site.operator, site.old[0], site.new[0]
    operator.type("bridge", "pause")
    operator.await_output("status", "paused")
    for server in (old, new):
        publish(server, "app-3.yaml", f"changed at {server.address}")
    operator.type("bridge", "resume")
    operator.await_output("status", "1 conflict")
    operator.await_output("diff", "app-3.yaml")
    operator.type("bridge", "resolve", "app-3.yaml", "--keep", "nacos")
    site.await_content(new, "app-3.yaml", f"changed at {old.address}")


def move_the_consumers(site):
    site.for_each_pair(lambda x: x.deploy_consumer(site.new))


def restart_an_application_that_drains_itself(site):
    site.draining_pair.deploy_provider(site.old)


def move_an_instance_with_its_address(site):
    node, where = site.new[0], {"serviceName": "shop", "ip": "127.0.0.1", "port": old_data.CANARY_PORT}

    def has_values(server):
        [host] = server.get(f"{INSTANCE}/list", serviceName="shop")["hosts"]
        return host["weight"] == 3 and host["metadata"].get("lane") == "canary"

    for server in (*site.old, node):
        wait_for(lambda server=server: has_values(server), f"{server.address} still has what an operator has set")
    register(node, "shop", old_data.CANARY_PORT)
    site.admin.send("DELETE", INSTANCE, **where)
    wait_for(lambda: "set in Nacos" in node.request("GET", "/nacre/admin/overrides")[1], "an override")
    wait_for(lambda: has_values(node), "the instance keeps what an operator has set")


def check_that_it_is_offline(site):
    for server in (*site.new, *site.old):
        check_equal(ports_of(server, "reports"), [], f"the offline instance at {server.address}")


def offline_instance(site):
    """@returns `enabled` and the weight of each entry in nacre"""
    return [(x["enabled"], x["weight"]) for x in Admin(site.new[0], site.version).instances("reports")]


def move_an_offline_instance(site):
    """Its application knows nothing of what an operator has set."""
    deregister(site.old[0], "reports", old_data.OFFLINE_PORT)
    time.sleep(COPIED_S)
    register(site.new[0], "reports", old_data.OFFLINE_PORT)
    throughout(lambda: check_that_it_is_offline(site), COPIED_S)
    wait_for(lambda: offline_instance(site) == [(False, 2)], "the instance is offline, with its weight")
    wait_for(lambda: [x["reason"] for x in site.new[0].get("/nacre/admin/overrides")["overrides"]
                      if "reports" in x["service"]] == ["set in Nacos"], "the hold has become an override")


def check_overrides_in(output):
    """Only operators have set something."""
    for port in (old_data.CANARY_PORT, old_data.OFFLINE_PORT):
        check(f"127.0.0.1:{port}" in output, f"the override of port {port} is missing:\n{output}")
    check("billing" not in output, f"an override of an application that drains itself:\n{output}")


def pause_nacre(site):
    for node in site.new:
        os.kill(node.process.pid, signal.SIGSTOP)
    publish(site.old[0], "app-4.yaml", "changed while nacre was paused")
    time.sleep(FROZEN_S)
    for node in site.new:
        os.kill(node.process.pid, signal.SIGCONT)
    site.await_content(site.new[0], "app-4.yaml", "changed while nacre was paused")
    site.await_copies_in_both_directions()
    wait_for(lambda: ports_of(site.old[0], "shop") == [old_data.CANARY_PORT], "Nacos has its copy again")


def restart_nacos(site):
    site.kill_nacos()
    site.start_nacos_again()
    site.await_copies_in_both_directions()
    wait_for(lambda: ports_of(site.old[0], "shop") == [old_data.CANARY_PORT], "Nacos has its copy again")


def move_the_providers(site):
    site.for_each_pair(lambda x: x.deploy_provider(site.new))


def deploy_twice_more(site):
    for _ in range(2):
        site.draining_pair.deploy_provider(site.new)


def return_one_application_of_each_pair(site):
    """From now on, all calls depend on copies, and in both directions."""
    stock = site.pairs[1]
    site.for_each_pair(lambda x: (x.deploy_provider if x is stock else x.deploy_consumer)(site.old))


def be_silent(site):
    def lost_connections():
        return sum(x.log_text().count("bridge-disconnected") for x in site.new)

    before = lost_connections()
    time.sleep(site.run.options.silence)
    print(f"the bridge lost {lost_connections() - before} connections")
    site.await_copies_in_both_directions()


def delay_answers(site):
    for seconds, path in ((1.5, ""), (8, r"/service/(list|names)|/catalog/services")):
        for proxy in site.proxies:
            proxy.hits.clear()
            proxy.delay(seconds, path)
        wait_for(lambda: any(x.hits for x in site.proxies), "a delayed answer")
        site.await_copies_in_both_directions()


def refuse_requests(site):
    operator = site.operator
    configs = r"/cs/configs?\?"
    # Without gRPC, refusing all requests would be an outage, in which Nacos loses the copies.
    for status, path in ((404, configs), (503, "" if site.version >= (2, 2) else configs)):
        for proxy in site.proxies:
            proxy.refuse(status, path)
        publish(site.old[0], "app-5.yaml", f"changed behind status {status}")
        operator.await_output("status", "can't be exchanged")
        operator.await_output("diff", "app-5.yaml")
        for proxy in site.proxies:
            proxy.restore()
        site.await_content(site.new[0], "app-5.yaml", f"changed behind status {status}")


def return_the_other_applications(site):
    stock = site.pairs[1]
    site.for_each_pair(lambda x: (x.deploy_consumer if x is stock else x.deploy_provider)(site.old))


def move_all_applications(site):
    move_the_providers(site)
    move_the_consumers(site)


def correct_the_kind_of_instances(site):
    """As the guide says for Nacos 2.0."""
    if not (2,) <= site.version < (2, 2):
        return
    site.operator.type("bridge", "pause")
    site.operator.await_output("status", "configurations: not compared yet")
    old_data.register_database(site.admin, site.database_ports[0])
    wait_for(lambda: not site.old[0].get(f"{INSTANCE}/list", serviceName="db")["hosts"][0]["ephemeral"], "the kind")
    time.sleep(2)  # all nodes have to notice the pause
    site.operator.type("bridge", "resume")


def look_at_the_overrides(site):
    site.await_the_end()
    for command in ("status", "diff"):
        check_overrides_in(site.operator.attempt("bridge", command)[1])


def try_to_finish_without_a_configuration(site):
    site.await_the_end()
    for proxy in site.proxies:
        proxy.refuse(404, "dataId=unreadable")
    publish(site.old[0], "unreadable.yaml", "a: 1")
    status, output = site.operator.attempt("bridge", "finish")
    check(status == UNHEALTHY and ("unreadable.yaml" in output or not site.lists_clients), f"finish: {output}")
    for proxy in site.proxies:
        proxy.restore()


def finish(site):
    site.await_the_end()
    operator, anyway = site.operator, [] if site.lists_clients else ["--yes"]
    publish(site.old[0], "last.yaml", "published right before the end")
    site.admin.send("POST", INSTANCE, serviceName="last", ip="127.0.0.1", port=Listener().port, ephemeral="false")
    output = operator.type("bridge", "finish", *anyway)
    print(output)
    check(f"taken over {len(site.database_ports) + 1} persistent instances" in output, output)
    check_overrides_in(output)
    check("Nacos refuses" not in operator.attempt("bridge", "status")[1], "the status after the end")


def compare_both_sides(site):
    deadline = time.monotonic() + SETTLED_S
    while True:
        sides = [inventory(Admin(x[-1], site.version), [old_data.UNLISTED_NAMESPACE]) for x in (site.old, site.new)]
        sides[0] = {key: x for key, x in sides[0].items() if key[1] != site.bridge_user[0]}  # it is not copied
        if not (found := differences(*sides)) or time.monotonic() > deadline:
            break
        time.sleep(2)
    check(not found, "\n  ".join(["the sides differ", *found]))
    kinds = {key[0] for key in sides[0]}
    wanted = {"namespace", "service", "health check", "instance", "configuration", "users", "roles", "permissions"}
    check_equal(kinds, wanted, "what was compared")
    print(f"{len(sides[0])} things are equal")


def stop_nacos(site):
    for server in site.old:
        server.kill()
    site.operator.type("bridge", "remove", "nacos", "--yes")
    check_equal(offline_instance(site), [(False, 2)], "the instance that an operator has set offline")
    site.operator.check_that_all_commands_were_used()


STEPS = (run_on_nacos, start_the_bridge, copy_prompts_and_skills, resolve_a_conflict, move_the_consumers,
         restart_an_application_that_drains_itself, move_an_instance_with_its_address, move_an_offline_instance,
         pause_nacre, restart_nacos, move_the_providers, deploy_twice_more, return_one_application_of_each_pair,
         be_silent, delay_answers, refuse_requests, return_the_other_applications, move_all_applications,
         empty_store.start_nacos_with_the_wrong_store, correct_the_kind_of_instances,
         balancer.try_to_finish_behind_a_load_balancer, look_at_the_overrides, try_to_finish_without_a_configuration,
         finish, compare_both_sides, empty_store.clear_nacos, stop_nacos)


def add_options(parser):
    nacos.add_options(parser)
    parser.add_argument("--members", type=int, default=3, help="the number of Nacos servers (default: 3)")
    parser.add_argument("--silence", type=int, default=600, metavar="SECONDS", help="default: 600")


def install(options):
    if options.nacos:
        raise Unavailable("needs a Nacos of its own")
    require(haproxy.PROGRAM)
    nacos.install(options)
    kinds = (kits.Java14, kits.Java25, stacks.Dubbo, stacks.DubboOverHttp)
    options.kits = [x(options.downloads / "sdks") for x in kinds]
    for kit in options.kits:
        kit.install()


def test(run):
    become_a_host()
    begin, site = time.monotonic(), Site(run)
    for step in STEPS:
        print(f"{time.monotonic() - begin:4.0f} s  {step.__name__.replace('_', ' ')}")
        step(site)
        site.for_each_pair(lambda x: x.await_call())
    print(f"none of {sum(x.check_calls() for x in site.pairs)} calls has failed")


if __name__ == "__main__":
    main(test, __doc__, add_options, install, own_network=False)
