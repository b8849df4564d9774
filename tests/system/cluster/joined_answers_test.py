"""With `node=all`, a node joins the answers of all nodes, and a missing node is part of its conclusion."""

import concurrent.futures
import sys
import time

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import check, check_equal, wait_for
from tests.harness.commands import UNHEALTHY
from tests.harness.nodes import AUTH_ON, start_all
from tests.harness.processes import PROCESSES
from tests.harness.program import main
from tests.harness.sdk import Sdk
from tests.harness.users import add_user, create_admin

AUDIT, CALLERS, DRAIN = "/nacre/admin/audit", "/nacre/admin/callers", "/nacre/admin/drain"
GROUPS, MISSING = "/nacre/admin/connections/groups", "/nacre/admin/configs/missing"


def started(run):
    nodes = run.cluster()
    start_all(nodes)
    return nodes


def joined(node, path, **query):
    return node.get(path, node="all", **query)["joined"]


def missing_in(answer):
    check(all(x["why"] for x in answer["missingNodes"]), answer)
    return [x["node"] for x in answer["missingNodes"]]


def command(node, *words, status=0):
    seen, output = node.attempt(*words, "--server", node.port)
    check_equal(seen, status, f"exit status of {words}: {output}")
    return output


def test_applications_and_missing_configurations_are_added_up(run):
    first, _, third = nodes = started(run)
    first.publish("shop.yaml", "a: 1", group="OTHER")
    for node in nodes:
        Sdk(node, app="shop").listen("shop.yaml")
    Sdk(third, app="cart").listen("cart.yaml")

    def sums():
        groups, missing = joined(first, GROUPS), joined(first, MISSING)
        check_equal(missing_in(groups), missing_in(missing), "the missing nodes")
        return (groups["clients"], [(x["app"], x["clients"], x["withoutTls"], x["ips"]) for x in groups["groups"]],
                [(x["dataId"], x["clients"], x.get("cause")) for x in missing["configs"]], missing_in(groups))

    ips = ["127.0.0.1"]
    wait_for(lambda: all(x.get(MISSING)["configs"][0].get("cause") for x in nodes), "all have the configuration")
    check_equal(sums(), (4, [("shop", 3, 3, ips), ("cart", 1, 1, ips)],
                         [("shop.yaml", 3, "group"), ("cart.yaml", 1, None)], []), "the sums")
    check_equal(command(first, "connections", "--apps").splitlines()[1].split()[2], "3", "the clients of shop")
    check_equal(command(first, "configs", "missing").splitlines()[1].split()[2], "3", "the clients of shop.yaml")

    third.kill()
    check_equal(sums(), (2, [("shop", 2, 2, ips)], [("shop.yaml", 2, "group")], [third.address]), "the sums")
    for words in (["connections", "--apps"], ["configs", "missing"]):
        check(f"{third.address} is missing" in command(first, *words, status=UNHEALTHY), words)


def test_authentication_can_only_be_enabled_if_all_nodes_have_no_objection(run):
    first, second, third = started(run)

    def verdict(within_ms=1000):
        x = joined(first, CALLERS, withinMs=within_ms, accessToken=admin)
        return x["canEnable"], x["complete"], x["inTrouble"], [(one["code"], one["node"]) for one in x["obstacles"]]

    early = Sdk(second)
    check("nacre password nacos" in command(first, "users", "callers", status=1), "the advice")
    admin = create_admin(first)
    wait_for(lambda: verdict()[3] == [("earlier-connections", second.address)], "the earlier connection")
    early.close()
    wait_for(lambda: verdict() == (True, True, 0, []), "a second is recorded")
    check_equal({code for code, _ in verdict(3_600_000)[3]}, {"too-short"}, "the obstacles for an hour")
    command(first, "users", "callers", "--within", "1s")

    Sdk(third).listen("shop.yaml")
    check_equal(verdict(), (False, True, 1, []), "the verdict with a caller without a login")
    third.kill()
    check_equal(verdict(), (False, False, 0, [("node-missing", third.address)]), "the verdict without its node")
    output = command(first, "users", "callers", "--within", "1s", status=1)
    check(f"callers of {third.address} may be missing" in output, output)


def all_pages(node, **query):
    entries, page = [], {}
    while True:
        answer = joined(node, AUDIT, **query, **page)
        entries += answer["entries"]
        if answer["continueTo"] is None:
            return [(x["parameters"]["dataId"], x["node"]) for x in entries]
        check(answer["continueTo"] != page.get("to"), f"the search does not get beyond {page}")
        page = {"to": answer["continueTo"]}


def test_the_audit_log_is_searched_on_all_nodes(run):
    first, second, third = nodes = started(run)
    sent = []
    for number, node in enumerate([*nodes * 4, *[second] * 9]):
        node.publish(f"Entry-{number:02}", "text", group="AUDITED")
        sent.insert(0, (f"Entry-{number:02}", node.address))
    wait_for(lambda: len(all_pages(first, text="audited")) == len(sent), "all entries are written")
    # Two nodes can record in the same millisecond.
    for limit in (1, 5, 100):
        check_equal(sorted(all_pages(first, text="audited", limit=limit), reverse=True), sent, f"pages of {limit}")
    first.register("shop", "10.0.0.7", 80, ephemeral="false")
    wait_for(lambda: joined(first, AUDIT, text="10.0.0.7:80")["entries"], "the instance is found by its address")
    times = [x["at"] for x in joined(first, AUDIT)["entries"]]
    check_equal(times, sorted(times, reverse=True), "the order")
    check_equal(all_pages(first, text="ENTRY-01", limit=1), [sent[-2]], "an old entry behind many others")
    check_equal(all_pages(first, text=["entry-00", "entry-20"]), [sent[0], sent[-1]], "either text")
    check_equal(all_pages(first, text="dataId"), [], "the name of a field")
    check_equal(all_pages(first, text="entry-00", result="refused"), [], "a text with another filter")
    for more in ({}, {"node": "all"}):
        check_equal(first.request("GET", AUDIT, text=["a"] * 65, **more)[0], 400, "the status for too many texts")

    third.kill()
    check_equal(missing_in(joined(first, AUDIT)), [third.address], "the missing nodes")
    check_equal(len(all_pages(first, text="audited", limit=5)), len(sent) - 4, "the entries of the others")


def test_a_drain_names_its_obstacles_with_codes(run):
    first, second, _ = started(run)

    def codes():
        answer = first.get(DRAIN)
        check_equal([x["text"] for x in answer["obstacles"]], answer["waitsFor"], "the texts")
        check_equal(answer["canStop"], not answer["obstacles"], "the verdict")
        return {x["code"]: x["count"] for x in answer["obstacles"]}

    client = Sdk(first)
    time.sleep(0.01)  # a connection from the millisecond in which the drain starts counts as a client that came back
    wait_for(lambda: first.request("POST", DRAIN)[0] == 200, "another node can take the client")
    found = codes()
    check("load-balancers" in found and found.get("clients") == 1, found)
    client.close()
    wait_for(lambda: not codes(), "the node can be stopped")
    second.kill()
    wait_for(lambda: "majority" in codes(), "the drain waits for a majority")


def test_the_status_of_a_peer_names_no_service_that_the_user_may_not_read(run):
    """A node shows the problem of a peer until it has the problem itself."""
    first, *_ = nodes = run.cluster()
    start_all(nodes, settings=[AUTH_ON, "nacre.auth.admin-password=of the test"])
    first.token = first.await_login("nacos", "of the test")
    user = {"Authorization": f"Bearer {add_user(first, first.token, 'reader', ('public:*:*', 'r'))}"}
    instance = {"serviceName": "payroll", "namespaceId": "hr", "ip": "10.0.0.1", "port": 9, "ephemeral": "false"}

    def register_and_remove():
        for method in ("POST", "DELETE") * 100:
            check_equal(first.request(method, "/nacos/v1/ns/instance", **instance, healthy="false")[0], 200, method)

    with concurrent.futures.ThreadPoolExecutor(1) as threads:
        changes = threads.submit(register_and_remove)
        while not changes.done():
            for node in nodes[1:]:
                check("payroll" not in (text := node.request("GET", "/nacre/admin/status", user)[1]), text)
        changes.result()


def test(run):
    def play(case):
        first_log = len(run.logs)
        try:
            case(run)
            run.close_logs(run.logs[first_log:])
        finally:
            PROCESSES.kill_all()

    run_cases(cases_of(sys.modules[__name__], names=run.options.names), play)


if __name__ == "__main__":
    main(test, __doc__, add_names)
