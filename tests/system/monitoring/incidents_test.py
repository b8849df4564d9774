"""What the status, `nacre why` and a real Prometheus report about a dead service, a partition, an open node and a
locked-out application, and that maintenance raises no alert."""

from tests.harness.checks import check, check_equal, eventually, throughout, wait_for
from tests.harness.network import ROUTER
from tests.harness.nodes import INSTANCE
from tests.harness.program import main, require
from tests.system.durability.site import COMMAND_PATIENCE_S, UNHEALTHY, await_leader, run_on_sites, start
from tests.system.monitoring.callers import PAYMENT, repeating, subscribing
from tests.system.monitoring.prometheus import Prometheus

AUTH_ON = ["nacos.core.auth.enabled=true"]
# So that the tests don't wait a minute for the end of an empty service.
SHORT_EXPIRY = ["nacos.naming.clean.empty-service.expired-time=1000"]
# The longest time until an instance expires while nodes restart.
EXPIRY_S = 200
# The wait of NacreServiceUnavailable, and two scrapes.
SERVICE_ALERT_S = 200


def watched_cluster(site, is_hasty, settings=()):
    nodes = site.cluster()
    start(*nodes, settings=settings)
    await_leader(*nodes)
    prometheus = Prometheus(site.folder, nodes, nodes[0].log, is_hasty)
    wait_for(lambda: len(prometheus.query("nacre_ready == 1")) == len(nodes), "Prometheus has scraped all nodes")
    return nodes, prometheus


def operate(node, *words, status=0):
    """Runs a command on the machine of the node. @returns its output"""
    where = ["--data-dir", node.data, "--port"] if words[0] == "password" else ["--server"]
    seen, output = node.attempt(*words, *where, node.port, typed="admin password\n", timeout_s=COMMAND_PATIENCE_S,
                                preexec_fn=node.host.enter)
    check(status in (None, seen), f"{words} exits with {seen}: {output}")
    return output


def restart(node, settings=()):
    operate(node, "drain", "--wait")
    node.stop()
    node.start(settings=settings)


def dead_service_and_partition(site):
    (a, b, c), prometheus = watched_cluster(site, True, SHORT_EXPIRY)
    with subscribing(a, "payment"):
        b.request("POST", INSTANCE, **PAYMENT)
        wait_for(lambda: f"{ROUTER}:5000" in operate(b, "why", "payment"), "`why` names the subscriber")
        b.request("DELETE", INSTANCE, **PAYMENT)
        prometheus.expect("NacreServiceUnavailable")
        restart(a, SHORT_EXPIRY)
        wait_for(lambda: a.metric("nacre_services_unavailable") == 1, "the outage outlasts a restart")
        check("payment" in str(c.get("/nacre/admin/services/unavailable", node="all")), "any node lists it")
        check_equal(c.request("DELETE", "/nacos/v1/ns/service", serviceName="payment"), (200, "ok"), "the deletion")
        prometheus.expect_calm()
    site.isolate(c, [a, b])
    prometheus.expect("NacreMemberUnreachable", instance=a.address, member=c.address)


def authentication_node_by_node(site):
    (a, b, c), prometheus = watched_cluster(site, True)
    operate(a, "password", "nacos")
    with repeating(a, "POST", INSTANCE, **PAYMENT):
        wait_for(lambda: "10.0.0.1" in operate(b, "why", "payment", status=None), "the application registers")
        restart(a, AUTH_ON)
        prometheus.expect("NacreNodeNeedsNoLogin", instance=b.address)
        prometheus.expect("NacreRegistrationsRefused")
        for node in (b, c):
            status = operate(node, "status", status=UNHEALTHY)
            check(f"error: {node.address}: it allows access without a login" in status, status)
            restart(node, AUTH_ON)
        wait_for(lambda: "works, with 1 warning" in operate(b, "status", status=None), "only a warning is left")
        check("refused registrations" in operate(b, "status"), "the warning is about the refusals")
        for service in ("payment", "new"):
            eventually(lambda: "nacre audit --result refused" in operate(b, "why", service, status=None), EXPIRY_S,
                       f"`why` has a hint for {service}")
        check("payment" in operate(b, "audit", "--result", "refused"), "the audit log has the application")
        for node in (a, b, c):
            restart(node)
    wait_for(lambda: "is healthy" in operate(b, "status", status=None), "the cluster is healthy")


def maintenance_with_real_waits(site):
    nodes, prometheus = watched_cluster(site, False)

    def check_calm():
        check_equal(prometheus.query('count_over_time(ALERTS{alertstate="firing"}[1h])'), [], "alerts")

    with subscribing(nodes[0], "never"), subscribing(nodes[1], "payment"), repeating(nodes[2], "POST", INSTANCE, **PAYMENT):
        for node in nodes:
            restart(node)
        throughout(check_calm, SERVICE_ALERT_S)


def test(run):
    require("prometheus", "promtool")
    cases = [dead_service_and_partition, authentication_node_by_node, maintenance_with_real_waits]
    run_on_sites(run, cases, len(cases))


if __name__ == "__main__":
    main(test, __doc__, own_network=False)
