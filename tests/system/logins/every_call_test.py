"""No call shows a user without permissions what a namespace contains. The calls come from their reference."""

import asyncio
import json
import re
import sys
import urllib.parse

from tests.harness import grpc_wire
from tests.harness.cases import cases_of, run_cases
from tests.harness.checks import check, check_equal, wait_for
from tests.harness.program import ROOT, main
from tests.harness.web import bearer
from tests.system.ai.registry import card, data_of, direct, store_agent, store_server
from tests.system.logins.permissions import error_of
from tests.system.logins.site_of_company import play

# All names contain the word, and all addresses the network. Requests only contain the names that start with `named`.
HIDDEN = re.compile(r"\S{0,30}(?:hidden|127\.77\.)\S{0,30}")
SPACE, GROUP, NAME = "named-space", "named-group", "named-thing"
NAMED = {"namespaceId": SPACE, "tenant": SPACE, "from": SPACE, "to": SPACE, "groupName": GROUP, "group": GROUP,
         "serviceName": NAME, "service": NAME, "dataId": NAME, "mcpName": NAME, "agentName": NAME, "config": NAME}
USUAL = {"pageNo": 1, "pageSize": 100, "search": "blur", "text": "i", "id": 1, "nid": 1, "state": "all",
         "inContent": "true", "ip": "127.0.0.1", "onlyStatus": "false", "withInstances": "true"}
ROLLOUTS = "/nacre/admin/rollouts"
GRPC_TYPES = re.compile(r'"(\w+Request)"')


def rows():
    """The method, the path, and whether the reference admits that it shows all names."""
    for line in (ROOT / "docs/http-api.md").read_text(encoding="utf-8").splitlines():
        for method, path in re.findall(r"`([A-Z]+) (/[^`]*)`", line.rpartition(" | ")[2]):
            yield method, path if path.startswith("/nacre") else f"/nacos{path}", "shows all names" in line


def fill(node, space):
    """Gives the namespace one of everything."""
    ids = {"namespaceId": space}
    steps = [("POST", "/nacos/v1/console/namespaces", {"customNamespaceId": space, "namespaceName": "hidden-title"})]
    for group, name in ((GROUP, NAME), ("hidden-group", "hidden-thing")):
        service = {**ids, "groupName": group, "serviceName": name, "service": name}
        steps += [
            ("POST", "/nacos/v1/ns/instance", {**service, "ip": "127.77.0.1", "port": 1, "ephemeral": "false",
                                               "metadata": '{"key":"hidden-value"}'}),
            ("PUT", "/nacre/admin/overrides", {**service, "instance": "127.77.0.1:1", "weight": 2, "reason": "hidden"}),
            ("POST", "/nacos/v1/cs/configs", {"tenant": space, "group": group, "dataId": name, "content": "hidden"}),
            ("POST", ROLLOUTS, {**ids, "groupName": group, "dataId": name, "content": "hidden 2", "message": "hidden"}),
        ]
    for method, path, form in steps:
        status, text = node.request(method, path, **form)
        check_equal(status, 200, f"{method} {path}: {text}")
        if path == ROLLOUTS:
            widened = node.request("POST", f"{ROLLOUTS}/widen", **form, **json.loads(text), addresses="127.77.0.4")
            check_equal(widened[0], 200, widened[1])
    data_of(store_server(node, "POST", NAME, endpoint=direct(1, "127.77.0.2"), form=ids, description="hidden"))
    data_of(store_agent(node, "POST", card(NAME, "1", description="hidden"), **ids))
    check_equal(node.request("PUT", "/nacre/admin/review", **ids, exemptGroups="hidden-mapping")[0], 200, "a review")
    draft = node.request("POST", "/nacre/admin/drafts", **ids, groupName=GROUP, dataId=NAME, content="hidden draft")
    check_equal(draft[0], 200, draft[1])


def variants(path, actor_ids):
    if "{id}" in path:
        return [path.replace("{id}", str(x)) for x in actor_ids]
    path = path.replace("{group@@name}", f"{GROUP}@@{NAME}").replace("namespaceId/*", f"namespaceId/{SPACE}")
    return [path.replace("*", NAME)]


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


def test(run):
    run_cases(cases_of(sys.modules[__name__]), lambda case: play(run, case))


if __name__ == "__main__":
    main(test, __doc__)
