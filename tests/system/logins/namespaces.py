"""Namespaces with one of everything, and the parameters that ask for it."""

import json
import re

from tests.harness.checks import check_equal
from tests.system.ai import resources
from tests.system.ai.registry import card, data_of, direct, store_agent, store_server

# All names contain the word, and all addresses the network. Requests only contain the names that start with `named`.
HIDDEN = re.compile(r"\S{0,30}(?:hidden|127\.77\.)\S{0,30}")
SPACE, GROUP, NAME = "named-space", "named-group", "named-thing"
NAMED = {"namespaceId": SPACE, "tenant": SPACE, "from": SPACE, "to": SPACE, "groupName": GROUP, "group": GROUP,
         "serviceName": NAME, "service": NAME, "dataId": NAME, "mcpName": NAME, "agentName": NAME, "config": NAME,
         "promptKey": NAME, "skillName": NAME, "agentSpecName": NAME, "name": NAME, "version": "0.0.1"}
USUAL = {"pageNo": 1, "pageSize": 100, "search": "blur", "text": "i", "id": 1, "nid": 1, "state": "all",
         "inContent": "true", "ip": "127.0.0.1", "onlyStatus": "false", "withInstances": "true"}
ROLLOUTS = "/nacre/admin/rollouts"
GRPC_TYPES = re.compile(r'"(\w+Request)"')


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
    data_of(store_server(node, "POST", NAME, "0.0.1", endpoint=direct(1, "127.77.0.2"), form=ids, description="hidden"))
    data_of(store_agent(node, "POST", card(NAME, "0.0.1", description="hidden"), **ids))
    for name in (NAME, "hidden-thing"):
        resources.release_prompt(node, name, "0.0.1", "hidden", description="hidden", **ids)
        packages = {resources.SKILLS: resources.skill(name, "0.0.1"), resources.SPECS: resources.agent_spec(name)}
        for kind, files in packages.items():
            resources.release(node, kind, resources.packed(files | {"hidden": b"hidden"}), commitMsg="hidden", **ids)
    check_equal(node.request("PUT", "/nacre/admin/review", **ids, exemptGroups="hidden-mapping")[0], 200, "a review")
    draft = node.request("POST", "/nacre/admin/drafts", **ids, groupName=GROUP, dataId=NAME, content="hidden draft")
    check_equal(draft[0], 200, draft[1])


def variants(path, actor_ids):
    if "{id}" in path:
        return [path.replace("{id}", str(x)) for x in actor_ids]
    path = path.replace("{group@@name}", f"{GROUP}@@{NAME}").replace("namespaceId/*", f"namespaceId/{SPACE}")
    return [path.replace("*", NAME)]
