"""Prompts, skills and AgentSpecs are stored as configurations, but a permission for those is not enough."""

import json
import re
import urllib.parse

from tests.harness import web
from tests.harness.checks import check, check_equal, wait_for
from tests.harness.nodes import AUTH_ON, CONFIGS
from tests.harness.sdk import Sdk
from tests.harness.users import add_user, create_admin
from tests.system.ai import resources
from tests.system.ai.registry import started
from tests.system.guards.requests import FORM, JSON, Request
from tests.system.guards.rows import http_rows

NAME, MARK = "thing", "hidden"
V3 = "/nacos/v3/admin/cs"
ROWS = [x for x in http_rows() if re.search(r"/cs/|/nacre/admin/(configs|import|drafts|rollouts)", x.path)]
# What selects other work in the rows of `/v1/cs/configs`, and values that only look like that.
SELECTORS = [{key: x} for key, values in {
    "export": ("true", "false"), "exportV2": ("true", "false"), "search": ("accurate", "blur", "other", ""),
    "show": ("all",), "beta": ("true", "false"), "import": ("false",), "clone": ("false",), "delType": ("ids", "other"),
}.items() for x in values]


def start(run):
    """@returns the node, the stored configurations, and the tokens of a user with one permission and with both"""
    node = started(run, AUTH_ON)
    node.token = create_admin(node)
    resources.release_prompt(node, NAME, "0.0.1", MARK, description=MARK, commitMsg=MARK)
    for kind, files in ((resources.SKILLS, resources.skill(NAME)), (resources.SPECS, resources.agent_spec(NAME))):
        resources.release(node, kind, resources.packed(files | {MARK: MARK.encode()}), commitMsg=MARK)
    # As in Nacos, this copy of the latest prompt is an ordinary configuration.
    node.publish(f"{NAME}.json", "ordinary", group="nacos-ai-prompt")
    stored = [x for x in listed(node) if x["groupName"].startswith("nacre-")]
    check_equal(len({x["groupName"] for x in stored}), 6, "the groups")
    for x in stored:
        [x["nid"], *_] = (y["id"] for y in node.get(f"{V3}/history/list", **key_of(x))["data"]["pageItems"])
    configs = ("*:*:config/*", "rw")
    return node, stored, add_user(node, node.token, "one", configs), add_user(node, node.token, "both", configs,
                                                                             (f"*:*:ai/{NAME}", "rw"))


def listed(node):
    return node.get(f"{V3}/config/list", pageNo=1, pageSize=500)["data"]["pageItems"]


def key_of(config):
    return {"dataId": config["dataId"], "group": config["groupName"], "groupName": config["groupName"]}


def request(method, path, query, body=b"", content_type=FORM):
    return Request(method, f"{path}?{urllib.parse.urlencode(query)}", body, content_type)


def requests_about(config, rows):
    """By its name, by its id, and among all."""
    usual = {"namespaceId": "public", "pageNo": 1, "pageSize": 100, "from": "public", "to": "public"}
    named = {**usual, **key_of(config), "id": config["id"], "nid": config["nid"], "content": "changed", "desc": "changed",
             "key": f"{config['groupName']}@@{config['dataId']}", "grayName": "gray", "grayRuleExp": "a=b",
             "grayMatchRuleExp": "a=b", "grayVersion": "1.0.0", "message": "changed"}
    among_all = {**usual, "dataId": "", "group": "", "groupName": "", "ids": ""}
    by_id = {**named, "dataId": "other", "group": "other", "groupName": "other", "ids": config["id"]}
    for row in rows:
        for query in (named, {**named, "ids": ""}, by_id, among_all):
            for selector in [{}, *(SELECTORS if row.path == "/v1/cs/configs" else [])]:
                yield request(row.method, row.target(), {**query, **selector})


def transfers(body, content_type, kind):
    query = {"namespaceId": "public", "targetNamespaceId": "public", "tenant": "public", "policy": "OVERWRITE"}
    yield request("POST", CONFIGS, {**query, kind: "true"}, body, content_type)
    for api in ("admin", "console"):
        yield request("POST", f"/nacos/v3/{api}/cs/config/{kind}", query, body, content_type)


def clones(source, group, data_id):
    item = {"cfgId": source["id"], "group": group, "dataId": data_id}
    return transfers(json.dumps([item]).encode(), JSON, "clone")


def imports(config):
    archive = resources.packed({f"{config['groupName']}/{config['dataId']}": "imported"})
    yield from transfers(web.multipart(file=archive), web.MULTIPART, "import")
    item = {"namespaceId": "public", **key_of(config), "content": "imported"}
    yield request("POST", "/nacre/admin/import", {"overwrite": "true"}, json.dumps({"configs": [item]}).encode(), JSON)


def test_reading_them_as_configurations_needs_both_permissions(run):
    node, stored, one, both = start(run)

    def reads(token, config):
        """The calls that show it."""
        content = node.request("GET", CONFIGS, **key_of(config))[1]
        signs = (MARK, content, json.dumps(content)[1:-1], config["md5"])
        sdk = Sdk(node, token)
        answers = [("gRPC", json.dumps(sdk.try_to_call("ConfigQueryRequest", key_of(config))))]
        sdk.close()
        for x in requests_about(config, [x for x in ROWS if x.method == "GET"]):
            answers.append((x.target, x.send(node.port, token)[1]))
        return {call for call, text in answers if any(x in text for x in signs)}

    for config in stored:
        check_equal(reads(one, config), set(), f"the calls that show {key_of(config)}")
        allowed = {x.partition("?")[0] for x in reads(both, config)}
        wanted = {"gRPC", CONFIGS, "/nacos/v2/cs/config/searchDetail", f"{V3}/config/export", f"{V3}/history",
                  f"{V3}/history/configs", "/nacre/admin/configs/export"}
        check_equal(wanted - allowed, set(), f"the calls that hide {key_of(config)} from a user with both permissions")
        for token, may_read in ((one, False), (both, True)):
            for clone in clones(config, "G", "copy"):
                clone.send(node.port, token)
                key = {"dataId": "copy", "group": "G"}
                check_equal(node.request("GET", CONFIGS, **key)[0] == 200, may_read, f"a copy by {clone.target}")
                node.request("DELETE", CONFIGS, **key)
            search = request("GET", "/nacre/admin/configs/list", {"text": MARK, "inContent": "true"})
            found = search.send(node.port, token)
            check_equal("nacre-" in found[1], may_read, f"a search in the contents: {found}")


def test_a_fuzzy_watch_only_gets_their_names_with_both_permissions(run):
    node, stored, one, _ = start(run)
    group = stored[0]["groupName"]

    def watch(sdk, pattern):
        body = {"groupKeyPattern": f"public>>{pattern}", "watchType": "WATCH", "initializing": True}
        return sdk.try_to_call("ConfigFuzzyWatchRequest", body)["errorCode"]

    def await_name(sdk, name):
        """@returns all that it has received"""
        return wait_for(lambda: name in (text := json.dumps(sdk.received())) and text, f"the watch reports {name}")

    sdk = Sdk(node, one)
    check_equal([watch(sdk, x) for x in ("*>>*", "nacre-*>>*", f"{group}>>*")], [0, 0, 403], "the answers with one permission")
    await_name(sdk, f"{NAME}.json")
    resources.release(node, resources.SKILLS, resources.packed(resources.skill("later")))
    node.publish("last", "ordinary")
    text = await_name(sdk, "last+")
    check(not any(f"+{x['groupName']}" in text for x in stored), text)
    sdk.close()

    sdk = Sdk(node, node.token)
    check_equal(watch(sdk, f"{group}>>*"), 0, "the answer for an administrator")
    await_name(sdk, f"+{group}")
    sdk.close()


def test_changing_them_as_configurations_needs_both_permissions(run):
    node, stored, one, both = start(run)
    [ordinary] = [x for x in listed(node) if x["groupName"] == "nacos-ai-prompt"]

    def history():
        return [node.get(f"{V3}/history/list", **key_of(x))["data"]["totalCount"] for x in stored]

    def writes(config):
        return [request("POST", CONFIGS, {**key_of(config), "content": "changed"}), *imports(config),
                *clones(ordinary, config["groupName"], config["dataId"])]

    def write_over_grpc(token, config):
        sdk = Sdk(node, token)
        codes = [sdk.try_to_call(x, {**key_of(config), "content": "changed"})["errorCode"]
                 for x in ("ConfigPublishRequest", "ConfigRemoveRequest")]
        sdk.close()
        return codes

    before = history()
    for config in stored:
        for x in (*writes(config), *requests_about(config, [x for x in ROWS if x.method != "GET"])):
            x.send(node.port, one)
        removal = request("DELETE", CONFIGS, {"delType": "ids", "ids": config["id"]})
        check_equal(removal.send(node.port, one)[0], 403, f"a removal by the id of {key_of(config)}")
        check_equal(write_over_grpc(one, config), [403, 403], f"the answers over gRPC for {key_of(config)}")
    check_equal(history(), before, "the number of changes")
    check_equal([x for x in node.get("/nacre/admin/drafts", state="all")["drafts"] if "nacre-" in json.dumps(x)], [],
                "the drafts")

    for config in stored:
        for x in writes(config):
            node.publish(config["dataId"], "before", group=config["groupName"])
            answer = x.send(node.port, both)
            check(node.request("GET", CONFIGS, **key_of(config))[1] != "before", f"{x.target} has no effect: {answer}")
        check_equal(write_over_grpc(both, config), [0, 0], f"the answers over gRPC for {key_of(config)}")
