"""No call shows a user without permissions what a namespace contains. The calls come from their reference."""

import asyncio
import base64
import json
import re
import sys
import urllib.parse

from tests.harness import grpc_wire
from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import check, check_equal, wait_for
from tests.harness.nodes import METRICS
from tests.harness.program import ROOT, main
from tests.harness.users import add_user
from tests.harness.web import bearer
from tests.system.logins.namespaces import (GROUP, GRPC_TYPES, HIDDEN, NAME, NAMED, ROLLOUTS, SPACE, USUAL, fill,
                                            variants)
from tests.system.logins.permissions import error_of
from tests.system.logins.site_of_company import play


def rows():
    """The method, the path, and whether the reference admits that it shows all names."""
    for line in (ROOT / "docs/reference/http-api.md").read_text(encoding="utf-8").splitlines():
        for method, path in re.findall(r"`([A-Z]+) (/[^`]*)`", line.rpartition(" | ")[2]):
            yield method, path if path.startswith("/nacre") else f"/nacos{path}", "shows all names" in line


def answers_of(node, console, token, method, path):
    """Each way in which the call can be sent, with its answer."""
    for query in ({**USUAL, **NAMED}, USUAL, {}):
        yield "main port", node.request(method, path, bearer(token), **query)[1]
        yield "console port", console.request(method, path, bearer(token), **query)[1]
        if method != "GET":
            continue
        part = f"{path.removeprefix('/nacos')[1:]}?{urllib.parse.urlencode(query)}"
        yield "live", node.request("GET", "/nacre/admin/live", bearer(token), part=part)[1]
        if path.startswith("/nacre"):
            yield "all nodes", node.request("GET", path, bearer(token), node="all", **query)[1]


def leaks_over_http(node, console, token, actor_ids):
    for method, pattern, shows_all_names in rows():
        for path in () if shows_all_names else variants(pattern, actor_ids):
            for way, text in answers_of(node, console, token, method, path):
                if found := HIDDEN.search(text):
                    yield f"{method} {pattern} ({way}): {found[0]}"


async def leaks_over_grpc(node, token):
    sdk = await grpc_wire.connect_sdk(node.port + 1000)
    await error_of(sdk, "HealthCheckRequest", {}, {})
    kinds = {x for file in (ROOT / "grpc/sdk").glob("*_handlers.cpp") for x in GRPC_TYPES.findall(file.read_text())}
    check(len(kinds) > 20, f"types of requests: {kinds}")
    body = {**NAMED, "namespace": SPACE, "pageNo": 1, "pageSize": 100, "subscribe": True, "watchType": "WATCH",
            "groupKeyPattern": f"{SPACE}>>*>>*", "isInitializing": True, "headers": {"accessToken": token}}
    answers = [await sdk.call(kind, body) for kind in sorted(kinds)]
    sdk.close()
    return HIDDEN.findall(json.dumps([answers, sdk.requests]))


def test_no_call_shows_another_namespace(site):
    node = site.start([], 3)[0]
    console = site.run.node("console")  # only for its requests
    node.stop()
    node.start(same_data=True, settings=[*site.settings, f"nacos.console.port={console.port}"])
    node.token = site.admin
    wait_for(lambda: node.get("/nacre/admin/status")["healthy"], "the cluster is complete")
    for space in (SPACE, "hidden-space"):
        fill(node, space)
    site.manage("POST", "user", username="visitor", password="visitor")

    async def with_a_client():
        sdk = await grpc_wire.connect_sdk(node.port + 1000)
        for kind, body in (("InstanceRequest", grpc_wire.registration("hidden-app", "127.77.0.3")),
                           ("SubscribeServiceRequest", grpc_wire.subscription("hidden-app"))):
            check_equal(await error_of(sdk, kind, {**body, "namespace": "hidden-space"}, {"accessToken": site.admin}),
                        0, kind)
        actor_ids = [x["id"] for x in node.get("/nacre/admin/actors")["actors"]]
        check(HIDDEN.search(node.request("GET", "/nacre/admin/actors")[1]), "an administrator sees nothing")
        node.token = ""
        token = node.log_in("visitor", "visitor")
        leaks = await asyncio.to_thread(lambda: sorted(set(leaks_over_http(node, console, token, actor_ids))))
        return leaks + await leaks_over_grpc(node, token)

    leaks = asyncio.run(with_a_client())
    check(not leaks, "\n".join(leaks))


def test_lists_show_what_a_user_may_read(site):
    [node] = site.start([])
    tokens = {}
    for user in ("ann", "bob"):
        site.manage("POST", "user", username=user, password=user)
        site.manage("POST", "role", username=user, role="team")
        tokens[user] = node.log_in(user, user)
    node.token = site.admin
    fill(node, SPACE)
    site.manage("POST", "permission", role="team", resource=f"{SPACE}:{GROUP}:*", action="r")
    node.request("PUT", "/nacre/admin/review", namespaceId=SPACE, exemptUsers="ann")
    for user, exempt in (("ann", ["ann"]), ("bob", [])):
        node.token = tokens[user]
        [part] = node.get("/nacre/admin/live", part="nacre/admin/review")["parts"]
        check_equal(part["answer"]["namespaces"][0]["exemptUsers"], exempt, f"exempt users for {user}")
    for path in ("/nacre/admin/health", "/nacre/admin/overrides", "/nacre/admin/actors", ROLLOUTS, "/nacos/prometheus"):
        text = node.request("GET", path)[1]
        check(NAME in text and "hidden-thing" not in text, f"{path}: {text}")
    check(node.get(f"/nacre/admin/services/{SPACE}@@{GROUP}@@{NAME}/history")["events"], "the history is empty")
    site.restart("nacre.auth.filter-prometheus-discovery=false")
    check("hidden-thing" in node.request("GET", "/nacos/prometheus")[1], "the discovery is still filtered")


def test_the_metrics_show_names_only_to_those_who_may_read_everything(site):
    [node] = site.start([])
    tokens = {"all": add_user(node, site.admin, "all", ("*:*:*", "r")),
              "some": add_user(node, site.admin, "some", ("public:*:*", "r")),
              "no-ai": add_user(node, site.admin, "no-ai", ("*:*:config/*", "r"), ("*:*:naming/*", "r"))}
    node.token = site.admin
    node.publish("hidden-config", "text")
    node.register("hidden-service", "127.77.0.1", ephemeral="false")
    node.token = ""

    def names(headers):
        status, text = node.request("GET", METRICS, headers)
        check(status == 200 and "nacre_raft_has_leader" in text, f"the metrics with {headers}: {status} {text[:200]}")
        return set(re.findall(r"hidden-\w+", text))

    def basic(user, password):
        return {"Authorization": f"Basic {base64.b64encode(f'{user}:{password}'.encode()).decode()}"}

    both = {"hidden-config", "hidden-service"}
    wait_for(lambda: names(bearer(site.admin)) == both, "the administrator sees the names")
    for user, token in tokens.items():
        for login in (bearer(token), basic(user, "secret")):
            check_equal(names(login), both if user == "all" else set(), f"the names for {user} with {login}")
    for login in ({}, basic("all", "wrong"), basic("unknown", "secret"), bearer("invalid")):
        check_equal(names(login), set(), f"the names with {login}")


def test(run):
    run_cases(cases_of(sys.modules[__name__], names=run.options.names), lambda case: play(run, case))


if __name__ == "__main__":
    main(test, __doc__, add_names)
