"""A move opens nothing: bridges to a Nacos that needs a login. Another nacre plays Nacos."""

import base64
import sys

from tests.harness import web
from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import check, check_equal, wait_for
from tests.harness.nodes import AUTH_ON, BACKUP, CONFIGS, start_all
from tests.harness.ports import PORTS
from tests.harness.processes import PROCESSES
from tests.harness.program import main
from tests.harness.proxy import Proxy
from tests.system.bridge.site import UNHEALTHY

PASSWORD = "of the administrator"
WITH_ADMIN = f"nacre.auth.admin-password={PASSWORD}"
ADMIN_ONLY = "nacos.core.auth.admin.enabled=true"
BOTH_APIS = ADMIN_ONLY, "nacos.core.auth.console.enabled=true"
ALLOWED = "nacre.auth.allow-open-bridges=true"
CURRENT = base64.b64encode(b"b" * 32).decode()
OLD_NAME, NEW_NAME = "nacos.core.auth.plugin.nacos.token.secret.key", "nacos.plugin.auth.nacos.token.secret.key"
KEY = {"dataId": "db.yaml", "group": "G"}


def start_nacos(run, switch=AUTH_ON):
    nacos = run.node("nacos")
    nacos.start(settings=[switch, WITH_ADMIN, f"{OLD_NAME}={CURRENT}"])
    nacos.token = nacos.await_login("nacos", PASSWORD)
    nacos.publish(KEY["dataId"], "secret")
    return nacos


def as_nacos_3(nacos):
    """A bridge recognises it by the lack of a version in the first API. @returns its URL"""
    link = Proxy(nacos.port, grpc=True)
    link.refuse(410, path="/v1/console/server/state")
    return link.url


def started(run, *settings):
    node = run.node()
    node.start(settings=settings)
    return node


def nacre(node, *words, status=0):
    """As with sudo on the node's machine. @returns the output"""
    seen, output = node.attempt(*words, "--server", node.port, typed=f"{PASSWORD}\n")
    check_equal(seen, status, f"exit status of {words}: {output}")
    return output


def bridge(node, command, url, status=0):
    return nacre(node, "bridge", command, url, "--user", "nacos", status=status)


def severities(node):
    return [x["severity"] for x in node.get("/nacre/admin/status")["problems"] if x["name"] == "bridge-open"]


def await_copy(node, content="secret"):
    wait_for(lambda: node.request("GET", CONFIGS, **KEY) == (200, content), "nacre has the copy")


def names_options(output):
    check(AUTH_ON in output and ALLOWED in output, f"the options are not named: {output}")


def test_an_open_node_refuses_a_bridge_to_a_closed_nacos(run):
    url, node = f"http://{start_nacos(run).address}", started(run)
    names_options(bridge(node, "check", url, UNHEALTHY))
    names_options(bridge(node, "add", url, 1))
    answer = node.send_form("POST", "/nacre/admin/bridges", servers=url, username="nacos", password=PASSWORD)
    check_equal(answer[0], 409, "the status of the call")
    check_equal(node.get("/nacre/admin/bridges")["bridges"], [], "the bridges")


def test_a_nacos_that_does_not_answer_is_not_taken_for_open(run):
    link, node = Proxy(start_nacos(run).port), started(run)
    for fault in (link.cut, lambda: link.refuse(502, path="/instance/list")):
        fault()
        check("it is unknown whether Nacos needs a login" in bridge(node, "add", link.url, 1), "the reason")
    check_equal(node.get("/nacre/admin/bridges")["bridges"], [], "the bridges")


def test_a_nacos_without_calls_for_services_is_asked_for_a_configuration(run):
    for switch, status in ((AUTH_ON, 1), (ADMIN_ONLY, 0)):
        link = Proxy(start_nacos(run, switch).port, grpc=True)
        link.refuse(404, path="/v1/ns/")
        output = bridge(started(run), "add", link.url, status)
        check("unknown" not in output, output)


def test_an_open_console_port_counts_too(run):
    node = started(run, AUTH_ON, "nacos.core.auth.console.enabled=false", f"nacos.console.port={PORTS.take()}")
    output = bridge(node, "add", f"http://{start_nacos(run).address}", 1)
    check("nacos.core.auth.console.enabled=true" in output, output)


def test_the_check_notes_that_an_open_nacos_opens_nacre(run):
    url, node = f"http://{start_nacos(run, ADMIN_ONLY).address}", started(run, AUTH_ON, f"{NEW_NAME}={CURRENT}")
    check("note: the clients of Nacos need no login" in bridge(node, "check", url), "the check has no note")


def test_the_removal_of_an_open_bridge_warns_of_what_stays(run):
    url, node = f"http://{start_nacos(run).address}", started(run, ALLOWED)
    bridge(node, "add", url)
    node.stop()
    node.start(True)
    wait_for(lambda: severities(node), "the status reports it")
    check("anybody can read the configurations" in nacre(node, "bridge", "remove", "--yes"), "there is no warning")


def test_a_nacos_whose_admin_api_alone_needs_a_login_is_not_opened(run):
    """The stock switches of Nacos 3."""
    url, node = as_nacos_3(start_nacos(run, ADMIN_ONLY)), started(run)

    def names_switches(output):
        check("the admin API of Nacos needs a login" in output and ALLOWED in output
              and "nacos.core.auth.admin.enabled and nacos.core.auth.console.enabled" in output, output)

    names_switches(bridge(node, "check", url, UNHEALTHY))
    names_switches(bridge(node, "add", url, 1))
    check_equal(node.get("/nacre/admin/bridges")["bridges"], [], "the bridges")
    node.stop()
    node.start(True, [*BOTH_APIS, WITH_ADMIN, f"{NEW_NAME}={CURRENT}"])
    bridge(node, "check", url)
    bridge(node, "add", url)
    await_copy(node)
    check_equal(node.problem_names(), [], "the problems after the remedy")
    for target in (BACKUP, *(f"/nacos/v3/{x}/cs/config/list?pageNo=1&pageSize=9" for x in ("admin", "console"))):
        check_equal(web.send(node.address, "GET", target).status, 403, f"a stranger's {target} after the remedy")
    node.stop()
    (node.data / "token-key-configured").unlink()  # the next start has no key
    node.start(True, [ADMIN_ONLY])
    check_equal(wait_for(lambda: severities(node), "the status reports it"), ["error"], "the problems")
    for words in (["status"], ["bridge", "status"]):
        names_switches(nacre(node, *words, status=UNHEALTHY))


def test_an_operator_can_allow_it(run):
    url, node = f"http://{start_nacos(run).address}", started(run, ALLOWED)
    check("note: Nacos needs a login" in bridge(node, "check", url), "the check has no note")
    bridge(node, "add", url)
    await_copy(node)
    check_equal(wait_for(lambda: severities(node), "the status reports it"), ["warning"], "the problems")
    check(AUTH_ON in nacre(node, "status"), "the warning names no option")


def test_a_running_bridge_reports_that_nacos_was_closed(run):
    nacos, node = start_nacos(run, ADMIN_ONLY), started(run)
    bridge(node, "check", f"http://{nacos.address}")
    bridge(node, "add", f"http://{nacos.address}")
    await_copy(node)
    check_equal(node.problem_names(), [], "problems while the clients of Nacos need no login")
    nacos.stop()
    nacos.start(True, [AUTH_ON, f"{OLD_NAME}={CURRENT}"])
    check_equal(wait_for(lambda: severities(node), "the status reports it"), ["error"], "the problems")
    for words in (["status"], ["bridge", "status"], ["bridge", "finish"]):
        names_options(nacre(node, *words, status=UNHEALTHY))
    check(node.is_ready(), "the node is not ready")
    node.stop()
    node.start(True, [AUTH_ON, WITH_ADMIN])
    check_equal(node.request("GET", CONFIGS, **KEY)[0], 403, "a stranger's read after the remedy")
    node.token = node.await_login("nacos", PASSWORD)
    nacos.publish(KEY["dataId"], "later")
    await_copy(node, "later")
    check_equal(severities(node), [], "the problems after the remedy")


def test_an_open_bridge_keeps_running_and_prevents_no_drain(run):
    nacos, nodes = start_nacos(run, ADMIN_ONLY), run.cluster()
    start_all(nodes, settings=[ALLOWED])
    bridge(nodes[0], "add", as_nacos_3(nacos))
    for number, restarted in enumerate(nodes):
        nacre(restarted, "drain", "--wait")
        restarted.stop()
        restarted.start(True)
        nacos.publish(KEY["dataId"], f"version {number}")
        for node in nodes:
            await_copy(node, f"version {number}")
        wait_for(lambda: "error" in severities(nodes[0]), "the status reports it")
    check_equal(severities(nodes[0]), ["error"], "the problems")
    nacre(nodes[0], "drain", "--wait")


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
