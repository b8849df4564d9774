"""What a running node shows of its stored data."""

import json

from tests.data.going_back.site import send
from tests.harness.nodes import CONFIGS

PAGE = {"pageNo": 1, "pageSize": 500}


def answers_of(node):
    """@returns them by request, without what depends on the time or on other servers"""
    found = {}

    def get(path, only=None, **fields):
        answer = json.loads(send(node, "GET", path, **fields).body)
        found[f"{path} {fields}"] = only(answer) if only else answer
        return answer

    def settings(*lists, keys):
        return lambda answer: [[{key: x[key] for key in keys if key in x} for x in answer[name]] for name in lists]

    for path in ("users", "review"):
        get(f"/nacre/admin/{path}")
    get("/nacos/v1/ns/operator/switches")
    get("/nacre/admin/bridges", settings("bridges", keys=("name", "servers", "paused", "finished")))
    get("/nacre/admin/sites",
        settings("sites", "mirrors", keys=("name", "servers", "namespaceId", "groupName", "home")))
    for space in get("/nacre/admin/namespaces")["namespaces"]:
        where = {"namespaceId": space["namespaceId"]}
        for path in ("overrides", "rollouts", "configs/list"):
            get(f"/nacre/admin/{path}", **where)
        get("/nacre/admin/drafts", **where, state="all")
        for x in get(CONFIGS, search="blur", dataId="", group="", tenant=space["namespaceId"], **PAGE)["pageItems"]:
            get("/nacos/v3/admin/cs/history/list", **where, groupName=x["group"], dataId=x["dataId"], **PAGE)
        for x in get("/nacos/v1/ns/catalog/services", **where, hasIpCount=True, **PAGE)["serviceList"]:
            service = {**where, "groupName": x["groupName"], "serviceName": x["name"]}
            get("/nacos/v3/admin/ns/service", **service)
            get("/nacos/v1/ns/instance/list", **service)
    return found
