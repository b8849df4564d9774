"""What a user may do on three nodes. The same checks apply to local and outside users."""

import asyncio
import json
import re
import time

from tests.harness import grpc_wire
from tests.harness.checks import check, check_equal, eventually
from tests.harness.web import bearer
from tests.system.logins.site_of_company import TIMEOUT_S, caller

SERVICES, CONFIGS = "public:DEFAULT_GROUP:naming/mine*", "public:DEFAULT_GROUP:config/mine*"
INSTANCE, CONFIG = "/nacos/v1/ns/instance", "/nacos/v1/cs/configs"


def await_permissions(site, token, count):
    for node in site.nodes:
        eventually(lambda: len(caller(node, token)["permissions"]) == count, TIMEOUT_S, f"{count} permissions")


def statuses(node, token, name):
    """Of registering and finding a service, and of publishing and reading a configuration."""
    config = {"dataId": name, "group": "DEFAULT_GROUP"}
    return [node.request(method, path, bearer(token), **form)[0] for method, path, form in (
        ("POST", INSTANCE, {"serviceName": name, "ip": "10.0.0.1", "port": 80}),
        ("GET", f"{INSTANCE}/list", {"serviceName": name}),
        ("POST", CONFIG, {**config, "content": "a=1"}),
        ("GET", CONFIG, config),
    )]


def check_http(site, token, name):
    for node in site.nodes:
        check_equal(caller(node, token)["user"], name, "the caller")
        check_equal(statuses(node, token, "mine"), [200] * 4, "own resources")
        check_equal(statuses(node, token, "foreign"), [403] * 4, "other resources")
        for method, path in (("GET", "/nacre/admin/audit"), ("POST", "/nacos/v3/auth/user"),
                             ("GET", "/nacre/admin/store/copy")):
            check_equal(node.request(method, path, bearer(token))[0], 403, path)
        answer = node.request("PUT", "/nacos/v3/auth/user", bearer(token), username="nacos", newPassword="taken")
        check_equal(answer[0], 403, "a change of the administrator's password")


def check_relays(site, token, name):
    first, *others = site.nodes
    check_equal(statuses(first, site.admin, "foreign"), [200] * 4, "the administrator's requests")

    def found(user, node):
        status, text = first.request("GET", "/nacre/admin/services", bearer(user), node=node.address)
        check_equal(status, 200, text)
        return set(re.findall(r"\b(?:mine|foreign)\b", text))

    for node in others:
        eventually(lambda: found(site.admin, node) == {"mine", "foreign"}, TIMEOUT_S, "both services are listed")
        check_equal(found(token, node), {"mine"}, f"the services that {node.address} lists")
    # Each node has recorded the publish that it got.
    for node in site.nodes:
        eventually(lambda: any(x["result"] == "ok" for x in first.get(
            "/nacre/admin/audit", accessToken=site.admin, node=node.address, user=name, action=CONFIG)["entries"]),
            TIMEOUT_S, "the audit log names the user")


async def error_of(sdk, kind, body, headers):
    deadline = time.monotonic() + TIMEOUT_S
    while True:
        code = (await sdk.call(kind, {**body, "headers": headers}))[1]["errorCode"]
        if code != 301 or time.monotonic() > deadline:  # 301: the setup of the connection is under way
            return code


async def check_grpc(site, token, holder):
    sdk = await grpc_wire.connect_sdk(site.nodes[2].port + 1000)

    async def register_and_await_push(ip):
        answer = site.nodes[0].request("POST", INSTANCE, bearer(site.admin), serviceName="mine", ip=ip, port=80)
        check_equal(answer, (200, "ok"), "a registration")
        await until(lambda: ip in json.dumps(sdk.requests), "a push")

    for headers in (bearer(token), {"accessToken": token}):
        for service, wanted in (("mine-too", 0), ("foreign", 403)):
            body = grpc_wire.registration(service, "10.0.0.2")
            check_equal(await error_of(sdk, "InstanceRequest", body, headers), wanted, f"registering {service}")
    subscription = "SubscribeServiceRequest", grpc_wire.subscription("mine"), bearer(token)
    check_equal(await error_of(sdk, *subscription), 0, "subscribing")
    await register_and_await_push("10.0.1.1")
    site.manage("DELETE", "role", role=holder, username=holder)
    await_permissions(site, token, 0)
    check_equal(await error_of(sdk, *subscription), 403, "subscribing without the role")
    sdk.close()


async def until(condition, what):
    deadline = time.monotonic() + TIMEOUT_S
    while not condition():
        check(time.monotonic() < deadline, f"not within {TIMEOUT_S} s: {what}")
        await asyncio.sleep(0.05)


def check_permissions(site, token, name, holder):
    """@param name the user of the token
    @param holder the existing entry that gets the permissions: the user, or one of its groups"""
    for node in site.nodes:
        eventually(lambda: caller(node, token)["user"], TIMEOUT_S, "the node accepts the token")
        check_equal(statuses(node, token, "mine"), [403] * 4, "requests of a new user")
    site.command("users", "allow", holder, SERVICES, "rw")
    site.command("users", "allow", holder, CONFIGS, "rw")
    await_permissions(site, token, 2)
    check_http(site, token, name)
    check_relays(site, token, name)
    asyncio.run(check_grpc(site, token, holder))
    for node in site.nodes:
        check_equal(statuses(node, token, "mine"), [403] * 4, "requests without the role")
