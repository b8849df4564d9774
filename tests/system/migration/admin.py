"""The calls of an administrator, which differ between the versions of Nacos. nacre has all of them."""

import json
import time

from tests.harness.checks import TIMEOUT_S, check

V1 = {
    "namespaces": "/nacos/v1/console/namespaces",
    "services": "/nacos/v1/ns/catalog/services",
    "service": "/nacos/v1/ns/service",
    "cluster": "/nacos/v1/ns/cluster",
    "instance": "/nacos/v1/ns/instance",
    "instances": "/nacos/v1/ns/catalog/instances",
    "configs": "/nacos/v1/cs/configs",
    "user": "/nacos/v1/auth/users",
    "users": "/nacos/v1/auth/users",
    "role": "/nacos/v1/auth/roles",
    "roles": "/nacos/v1/auth/roles",
    "permission": "/nacos/v1/auth/permissions",
    "permissions": "/nacos/v1/auth/permissions",
}
V3 = {
    "namespaces": "/nacos/v3/admin/core/namespace/list",
    "services": "/nacos/v3/admin/ns/service/list",
    "service": "/nacos/v3/admin/ns/service",
    "cluster": "/nacos/v3/admin/ns/cluster",
    "instance": "/nacos/v3/admin/ns/instance",
    "instances": "/nacos/v3/admin/ns/instance/list",
    "configs": "/nacos/v3/admin/cs/config/list",
    "user": "/nacos/v3/auth/user",
    "users": "/nacos/v3/auth/user/list",
    "role": "/nacos/v3/auth/role",
    "roles": "/nacos/v3/auth/role/list",
    "permission": "/nacos/v3/auth/permission",
    "permissions": "/nacos/v3/auth/permission/list",
}


def version_of(nacos):
    """@returns numbers, such as (2, 5, 1)"""
    status, text = nacos.request("GET", "/nacos/v3/admin/core/state")
    state = json.loads(text)["data"] if status == 200 else nacos.get("/nacos/v1/console/server/state")
    return tuple(int(x) for x in state["version"].partition("-")[0].split(".")[:3])


class Admin:
    """Uses the API of Nacos `version` with `server`, which may also be a node of nacre."""

    def __init__(self, server, version):
        self.server = server
        self.is_v3 = version >= (3,)
        self.paths = V3 if self.is_v3 else V1

    def send(self, method, path, **fields):
        """Members learn of a new service or user one after another, and refuse its changes until then."""
        deadline = time.monotonic() + TIMEOUT_S
        while (answer := self.server.request(method, path, **fields))[0] != 200:
            check(time.monotonic() < deadline, f"{method} {path}: {answer}")
            time.sleep(0.2)

    def change(self, method, what, **fields):
        self.send(method, self.paths[what], **fields)

    def read(self, what, **parameters):
        answer = self.server.get(self.paths[what], **parameters)
        return answer["data"] if "code" in answer else answer

    def items(self, what, **parameters):
        """The first page of a list, which is large enough for all."""
        page = self.read(what, pageNo=1, pageSize=500, **parameters)
        return page if isinstance(page, list) else next(
            page[x] for x in ("pageItems", "serviceList", "list") if x in page)

    def service_key(self, name, group="DEFAULT_GROUP"):
        return {"serviceName": name, "groupName": group} if self.is_v3 else {"serviceName": f"{group}@@{name}"}

    def instances(self, service):
        """Also those that are offline."""
        return self.items("instances", clusterName="DEFAULT", **self.service_key(service))

    def add_namespace(self, namespace_id, name):
        if self.is_v3:
            self.send("POST", "/nacos/v3/admin/core/namespace", namespaceId=namespace_id, namespaceName=name)
        else:
            self.change("POST", "namespaces", customNamespaceId=namespace_id, namespaceName=name, namespaceDesc="")

    def add_user(self, name, password, permissions):
        self.change("POST", "user", username=name, password=password)
        self.change("POST", "role", username=name, role=name)
        for resource, action in permissions:
            self.change("POST", "permission", role=name, resource=resource, action=action)
