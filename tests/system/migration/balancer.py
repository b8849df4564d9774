"""The bridge only knows a load balancer, which passes each connection to another member of Nacos."""

from tests.clients.apps import stacks
from tests.harness.checks import check
from tests.harness.peers.haproxy import HaProxy
from tests.harness.proxy import GRPC_OFFSET
from tests.system.migration.applications import start_sdk
from tests.system.migration.commands import problems_in


def try_to_finish_behind_a_load_balancer(site):
    if not site.lists_clients:
        return
    operator, password = site.operator, site.bridge_user[1]
    balancer = HaProxy(site.run, [x.port for x in site.old], 1000, [GRPC_OFFSET])
    balancer.start()
    link = site.link(f"http://127.0.0.1:{balancer.port}")
    operator.type("bridge", "add", *link, typed=password)
    site.await_copies_in_both_directions()
    operator.await_output("status", "applications can move in either direction")
    operator.type("bridge", "accept")
    for member in site.old:
        check_refusals_while_it_is_used(site, member)
    if len(site.old) > 1:
        problems = problems_in(*operator.attempt("bridge", "check", *link, typed=password))
        unnamed = [x for x in site.old if x.address in problems]
        check(len(unnamed) >= len(site.old) - 1, f"members are missing in: {problems}")
    site.add_bridge()
    balancer.stop()
    operator.await_output("status", "applications can move in either direction")
    operator.type("bridge", "accept")


def check_refusals_while_it_is_used(site, member):
    """The application registers nothing, so no copy in nacre gives it away."""
    client = start_sdk(site.run, "forgotten", site.run.options.kits[1], member.address, site.app_user)
    client.call("subscribe", service="orders", group=stacks.GROUP)
    for _ in site.old:  # the balancer chooses each member once
        site.operator.refusal("bridge", "finish")
        status = site.operator.attempt("bridge", "status")[1]
        check("Nacos can be stopped" not in status, f"an application uses {member.address}, but: {status}")
    client.quit()
