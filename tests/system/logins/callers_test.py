"""`nacre users callers` predicts what authentication refuses, and knows when its list is incomplete."""

import http.client
import json
import sys
import time
import urllib.parse

from tests.harness import grpc_wire
from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import check, check_equal, wait_for
from tests.harness.commands import UNHEALTHY
from tests.harness.nodes import AUTH_OFF, AUTH_ON, CONFIGS, start_all
from tests.harness.program import main
from tests.harness.sdk import Sdk
from tests.harness.users import add_user, create_admin, manage
from tests.harness.web import MULTIPART, multipart
from tests.system.ai.resources import agent_spec, packed, skill
from tests.system.guards.rows import grpc_types, http_rows
from tests.system.logins.namespaces import GROUP, NAME, NAMED, SPACE, USUAL, fill

CALLERS, INCOMPLETE = "/nacre/admin/callers", 1
LISTENED = f"{NAME}\2{GROUP}\2\2{SPACE}\1"
# What handlers look at before they check a permission themselves.
FOR_HANDLERS = {"Listening-Configs": LISTENED, "match": f"{SPACE}>>{GROUP}>>*", "digest": "0"}
UPLOADS = {"skills/upload": multipart(file=packed(skill(NAME))),
           "agentspecs/upload": multipart(file=packed(agent_spec(NAME)))}
# A rule of reviews, which no permission changes.
NOT_THE_AUTHOR = b"only the author can withdraw"
# An open node refuses these before it looks for the draft, so no caller can depend on them.
ONLY_WITH_LOGINS = ("/drafts/approve", "/drafts/reject")
GRPC_BODY = {**NAMED, "namespace": SPACE, "pageNo": 1, "pageSize": 100, "subscribe": True, "watchType": "WATCH",
             "groupKeyPattern": f"{SPACE}>>{GROUP}>>*", "listen": True,
             "configListenContexts": [{"tenant": SPACE, "group": GROUP, "dataId": NAME}]}


def in_trouble(node, admin):
    answer = node.get(CALLERS, accessToken=admin, limit=10_000)
    check_equal(len(answer["callers"]), answer["found"], "callers in the list")
    return [x for x in answer["callers"] if x["login"] != "valid" or x["needs"]]


def callers(node, *words, status):
    """With the local credential."""
    done = node.execute("users", "callers", *words, "--server", node.port)
    check_equal(done.returncode, status, f"exit status: {done.stdout}{done.stderr}")
    return done.stdout + done.stderr


# --- all calls ---


def send_all(node, tokens):
    """Each call has a caller of its own, named by its address or application. @returns the refused ones"""
    refused = set()
    query = urllib.parse.urlencode(USUAL | NAMED | FOR_HANDLERS)
    # Reads come first, because an open node really makes the changes.
    rows = sorted((x for x in http_rows() if x.needs != "nothing"), key=lambda x: x.method != "GET")
    check(len(rows) > 300, f"only {len(rows)} rows")
    for user, token in tokens.items():
        for kind in grpc_types():
            sdk = Sdk(node, token, app=f"{user} {kind}")
            if sdk.try_to_call(kind, GRPC_BODY)["errorCode"] == 403:
                refused.add(f"{user} {kind}")
            sdk.close()
    for number, row in enumerate(rows):
        for user, token in tokens.items():
            name = f"{user} {number} {row}"[:60]
            headers = {"X-Real-IP": name, "accessToken": token}
            body = UPLOADS.get(row.path.partition("/ai/")[2])
            headers |= {"Content-Type": MULTIPART} if body else {}
            answer = node.send(row.method, f"{row.target()}?{query}", headers, body)
            if answer.status == 403 and NOT_THE_AUTHOR not in answer.body:
                refused.add(name)
    return refused


def names_of(found):
    return {x["address"] if " " in x["address"] else x["app"] for x in found}


def test_the_prediction_of_each_call_equals_the_decision(run):
    node = run.node()
    node.start(settings=[AUTH_ON])
    node.token = admin = create_admin(node)
    fill(node, SPACE)
    node.token = ""
    tokens = {"nobody": "", "stranger": "AUTH_DISABLED", "visitor": add_user(node, admin, "visitor"),
              "reader": add_user(node, admin, "reader", (f"{SPACE}:*:*", "r"))}
    refused = send_all(node, tokens)
    check(len(refused) > 1000, f"only {len(refused)} refusals")
    check_equal(sorted(names_of(in_trouble(node, admin)) ^ refused), [], "differences with authentication")

    node.stop()
    node.start(same_data=True, settings=[AUTH_OFF])  # the callers have the header of a proxy
    send_all(node, tokens)
    predicted = in_trouble(node, admin)
    differences = [x for x in sorted(names_of(predicted) ^ refused) if not x.endswith(ONLY_WITH_LOGINS)]
    check_equal(differences, [], "differences without authentication")

    of_visitor = [x for x in predicted if x["user"] == "visitor"]
    for resource, action in {(x["resource"], x["action"]) for one in of_visitor for x in one["needs"]}:
        if resource != "admin":
            manage(node, admin, "POST", "permission", role="visitor", resource=resource, action=action)
    left = [x for x in in_trouble(node, admin) if x["user"] == "visitor"]
    check_equal({x["resource"] for one in left for x in one["needs"]}, {"admin"}, "needs after granting the listed ones")


def test_a_standby_needs_some_permission_in_its_namespace(run):
    node, path = run.node(), "/nacre/sites/standby"
    node.start()
    admin = create_admin(node)
    token = add_user(node, admin, "west", (path, "r"), ("prod:G:config/*", "r"))
    for space, wanted in (("prod", []), ("test", ["test:*:naming/*"])):
        node.get(path, namespace=space, accessToken=token)
        check_equal([x["resource"] for one in in_trouble(node, admin) for x in one["needs"]], wanted, f"needs in {space}")


# --- the command ---


def test_the_command_follows_repairs(run):
    node = run.node()
    node.start()
    check("nacre password nacos" in callers(node, status=INCOMPLETE), "the advice without an administrator")
    early = Sdk(node)
    admin = create_admin(node)
    check("1 connection from before" in callers(node, "--within", "1s", status=INCOMPLETE), "an earlier connection")
    early.close()
    wait_for(lambda: node.get(CALLERS, accessToken=admin, withinMs=1000)["complete"], "a second is recorded")
    wait_for(lambda: node.get(CALLERS, accessToken=admin)["earlierConnections"] == 0, "the connection has closed")
    callers(node, "--within", "1s", status=0)
    check("shorter --within" in callers(node, status=INCOMPLETE), "the advice for an hour")

    silent = Sdk(node, add_user(node, admin, "shop"), app="shop-app")
    silent.listen("shop.yaml")
    time.sleep(1)
    row = callers(node, "--within", "1s", status=UNHEALTHY).splitlines()[1]
    check_equal(row.split(), ["shop", "127.0.0.1", "shop-app", "connected", "r", "public:G:config/shop.yaml"], "row")
    manage(node, admin, "POST", "permission", role="shop", resource="public:G:config/shop.yaml", action="r")
    check("shop-app" not in callers(node, "--within", "1s", status=0), "a repaired caller is listed")
    check("shop-app" in callers(node, "shop", "--within", "1s", status=0), "the callers of a user")
    check("there is no user" in callers(node, "shpo", "--within", "1s", status=1), "a mistyped user")
    manage(node, admin, "PUT", "user", username="shop", newPassword="another")
    check("(invalid login)" in callers(node, "--within", "1s", status=UNHEALTHY), "a revoked token")


def await_recorded(node, admin, span_ms):
    wait_for(lambda: json.loads(node.request("GET", CALLERS, accessToken=admin, withinMs=span_ms)[1]).get("complete"),
             f"{node.address} has recorded")


def test_a_removed_permission_leaves_the_list_incomplete(run):
    node = run.node()
    node.start()
    admin = create_admin(node)
    tokens = {x: add_user(node, admin, x, ("*", "rw")) for x in ("shop", "web", "unused")}
    silent = Sdk(node, tokens["shop"])
    silent.listen("shop.yaml")
    await_recorded(node, admin, 1000)
    manage(node, admin, "DELETE", "permission", role="unused", resource="*", action="rw")
    callers(node, "--within", "1s", status=0)

    before = node.get(CALLERS, accessToken=admin)["completeSince"]
    node.request("GET", CONFIGS, dataId="a", group="G", accessToken=tokens["web"])
    manage(node, admin, "DELETE", "role", role="web", username="web")
    check(node.get(CALLERS, accessToken=admin)["completeSince"] >= before + 990, "the list has the call over HTTP")

    manage(node, admin, "DELETE", "permission", role="shop", resource="*", action="rw")
    await_recorded(node, admin, 1000)
    check("a permission was removed" in callers(node, "--within", "1s", status=INCOMPLETE), "the silent listener")
    silent.close()
    wait_for(lambda: node.get(CALLERS, accessToken=admin)["earlierConnections"] == 0, "the connection has closed")
    check(node.get(CALLERS, accessToken=admin)["completeSince"] >= before + 1990, "the list has that connection")


def test_a_need_lasts_as_long_as_it_is_asked_for(run):
    node = run.node()
    node.start()
    admin = create_admin(node)
    token = add_user(node, admin, "shop", ("public:G:config/right", "r"))

    def count_after_a_right_call(span_ms):
        node.request("GET", CONFIGS, dataId="right", group="G", accessToken=token)
        answer = node.get(CALLERS, accessToken=admin, withinMs=span_ms, user="shop")
        return answer["found"], answer["inTrouble"]

    node.request("GET", CONFIGS, dataId="typo", group="G", accessToken=token)
    check_equal(count_after_a_right_call(600_000), (1, 1), "callers, and those in trouble")
    wait_for(lambda: count_after_a_right_call(1000) == (1, 0), "the need is too old")

    silent = Sdk(node, token, app="silent")
    silent.listen("typo")
    time.sleep(1)
    closed_ms = time.time() * 1000
    silent.close()
    wait_for(lambda: any(x["app"] == "silent" and not x["connected"] and x["lastAt"] > closed_ms - 500
                         for x in in_trouble(node, admin)),
             "the connection has had its need until it closed")


def test_a_user_may_be_behind_an_unchecked_password(run):
    node = run.node()
    node.start()
    admin = create_admin(node)
    manage(node, admin, "POST", "user", username="old", password="secret")
    node.request("GET", CONFIGS, dataId="a", group="G", username="old", password="secret")
    check("unchecked password" in callers(node, "old", status=INCOMPLETE), "the advice")


def test_the_local_credential_of_an_earlier_run_is_no_caller(run):
    node = run.node()
    node.start()
    admin = create_admin(node)
    earlier = node.read_secret("local-credential").split()[-1]
    node.stop()
    node.start(same_data=True)
    node.request("GET", "/nacre/admin/status", accessToken=earlier)
    check_equal(in_trouble(node, admin), [], "callers in trouble")
    check_equal(node.request("GET", CALLERS, accessToken=earlier)[0], 403, "status with that credential")
    node.request("GET", CONFIGS, dataId="a", group="G", accessToken=earlier)
    check_equal([x["login"] for x in in_trouble(node, admin)], ["invalid"], "a script that has kept it")


def test_a_waiting_long_poll_is_listed_for_any_time(run):
    node = run.node()
    node.start()
    admin = create_admin(node)
    connection = http.client.HTTPConnection(node.address)
    connection.request("POST", f"{CONFIGS}/listener", urllib.parse.urlencode({"Listening-Configs": LISTENED}),
                       {"Content-Type": "application/x-www-form-urlencoded", "Long-Pulling-Timeout": "600000"})
    wait_for(lambda: in_trouble(node, admin), "the poll has arrived")
    time.sleep(1)
    check(NAME in callers(node, "--within", "1s", status=UNHEALTHY), "the need of the poll")


def test_only_administrators_get_the_list(run):
    node = run.node()
    node.start()
    visitor = add_user(node, create_admin(node), "visitor", ("*", "rw"))
    for token in ("", visitor):
        check_equal(node.request("GET", CALLERS, accessToken=token)[0], 403, "status on an open node")


def test_a_stopped_or_restarted_node_leaves_the_list_incomplete(run):
    nodes = run.cluster()
    start_all(nodes)
    first, last = nodes[0], nodes[2]
    admin = create_admin(first)

    for node in nodes:
        await_recorded(node, admin, 1000)
    callers(first, "--within", "1s", status=0)
    last.stop()
    check(last.address in callers(first, "--within", "1s", status=INCOMPLETE), "the stopped node is named")
    began = time.monotonic()
    last.start(same_data=True)
    await_recorded(last, admin, 0)
    check(last.address in callers(first, "--within", f"{int(time.monotonic() - began) + 60}s", status=INCOMPLETE),
          "the restarted node is named")
    last.request("GET", CONFIGS, dataId="a", group="G")
    check("r public:G:config/a" in callers(first, status=UNHEALTHY), "the caller of another node")


def test_strangers_neither_grow_the_table_nor_write_to_the_terminal(run):
    node = run.node()
    node.start(settings=[AUTH_OFF])
    admin = create_admin(node)
    node.request("GET", CONFIGS, {"X-Real-IP": "\xff'<b>"}, dataId="a\x1b[2J", group="G", app="\x1b[31m" + "x" * 5000)
    text = callers(node, status=UNHEALTHY)
    check("\x1b" not in text and len(text) < 1000 and "r public:*:config/*" in text, text)
    before = node.get(CALLERS, accessToken=admin)["completeSince"]
    connection = http.client.HTTPConnection(node.address, timeout=node.patience_s)
    for number in range(20_100):
        connection.request("GET", f"{CONFIGS}?dataId=a&group=G", headers={"X-Real-IP": f"stranger-{number}"})
        response = connection.getresponse()
        check_equal((response.status, bool(response.read())), (404, True), "the answer to a stranger")
    after = node.get(CALLERS, accessToken=admin, withinMs=round(time.time() * 1000) - before - 2)
    check(after["found"] <= 20_000 and after["completeSince"] > before + 2 and not after["complete"], after["found"])


def test_refused_reads_are_a_warning(run):
    node = run.node()
    node.start(settings=[AUTH_ON])
    admin = create_admin(node)
    visitor = add_user(node, admin, "visitor")
    node.request("GET", "/nacre/admin/status")
    node.request("GET", "/nacos/v3/admin/cs/config", dataId="a", groupName="G")
    check_equal(node.metric("nacre_reads_refused_total"), 0, "refused reads of operators")
    for token in ("", visitor):
        node.request("GET", CONFIGS, dataId="a", group="G", accessToken=token)
        node.request("GET", "/nacos/v1/ns/instance/list", serviceName="shop", accessToken=token)
        node.send_form("POST", f"{CONFIGS}/listener", {"accessToken": token}, **{"Listening-Configs": LISTENED})
        Sdk(node, token).try_to_call("SubscribeServiceRequest", grpc_wire.subscription("shop"))
    check_equal(node.metric("nacre_reads_refused_total"), 8, "refused reads of applications")
    status = node.get("/nacre/admin/status", accessToken=admin)
    [warning] = [x for x in status["problems"] if x["name"] == "reads-refused"]
    check(status["healthy"] and "nacre users callers" in warning["remedy"], status)


def test(run):
    run_cases(cases_of(sys.modules[__name__], names=run.options.names), lambda case: case(run), 3)


if __name__ == "__main__":
    main(test, __doc__, add_names)
