"""Compares what a server returns with a sample."""

import hashlib
import os
import time

from tests.harness.checks import TIMEOUT_S, check
from tests.harness.sample.loader import config_key, service_key

PAGE = {"pageNo": 1, "pageSize": 500}
SHOWN_CHARACTERS = 200


def await_sample(server, sample):
    """Waits until the server returns all of the sample but its users. It may have other things too."""
    await_no_differences(server, lambda: differences(server, sample))


def await_users(server, sample):
    await_no_differences(server, lambda: user_differences(server, sample))


def await_no_differences(server, compare):
    deadline = time.monotonic() + TIMEOUT_S
    while found := list(compare()):
        check(time.monotonic() < deadline, "\n".join([f"{server.address} differs from the sample:", *found]))
        time.sleep(0.2)


def differences(server, sample):
    """Yields a text for each."""
    yield from namespace_differences(server, sample.namespaces)
    for x in sample.services:
        yield from service_differences(server, x)
    for x in sample.configs:
        yield from config_differences(server, x)
    for x in sample.mcp_servers:
        seen = server.read("v3/admin/ai/mcp", namespaceId=x.namespace, mcpName=x.specification["name"])
        endpoint = {**x.endpoint, "port": int(x.endpoint["port"])}
        wanted = {**x.specification, "toolSpec": {"tools": list(x.tools)}, "backendEndpoints": [endpoint]}
        yield from lacks(seen, wanted, f"MCP server in {x.namespace}")
    for x in sample.agents:
        seen = server.read("v3/admin/ai/a2a", namespaceId=x.namespace, agentName=x.card["name"])
        yield from lacks(seen, x.card, f"agent in {x.namespace}")


def namespace_differences(server, namespaces):
    listed = {x["namespace"]: x for x in server.read("v3/admin/core/namespace/list") or []}
    for x in namespaces:
        if x.is_created:
            wanted = {"namespaceShowName": x.name, "namespaceDesc": x.description}
            yield from lacks(listed.get(x.id), wanted, f"namespace {x.id}")
        elif x.id != "public":
            yield from differs(listed.get(x.id), None, f"namespace {x.id}")


def service_differences(server, service):
    key, what = service_key(service), f"service {service.name} in {service.namespace}"
    details = server.read("v3/admin/ns/service", **key) or {}
    yield from differs(details.get("metadata"), service.metadata, f"{what}: metadata")
    for cluster in sorted({x.cluster for x in service.instances}):
        listed = server.read("v3/admin/ns/instance/list", **key, clusterName=cluster) or []
        seen = {f"{x['ip']}:{x['port']}": x for x in listed}
        wanted = {x.address: x for x in service.instances if x.cluster == cluster}
        yield from differs(sorted(seen), sorted(wanted), f"{what}: instances of {cluster}")
        for address in seen.keys() & wanted.keys():
            x = wanted[address]
            for name, value in (("weight", x.weight), ("enabled", x.enabled), ("metadata", x.metadata),
                                ("ephemeral", service.ephemeral)):
                yield from differs(seen[address][name], value, f"{what}: {name} of {address}")


def config_differences(server, config):
    key, what = config_key(config), f"configuration {config.data_id} in {config.namespace}"
    for_clients = {
        "content": config.content,
        "md5": hashlib.md5(config.content.encode()).hexdigest(),
        "contentType": config.type,
        "encryptedDataKey": config.encrypted_data_key,
    }
    yield from lacks(server.read("v3/client/cs/config", **key), for_clients, what)
    details = {"desc": config.description, "appName": config.application}
    yield from lacks(server.read("v3/admin/cs/config", **key), details, what)


def user_differences(server, sample):
    users, roles, permissions = ((server.read(f"v3/auth/{x}/list", **PAGE) or {}).get("pageItems", [])
                                 for x in ("user", "role", "permission"))
    for user in sample.users:
        yield from differs(any(x["username"] == user.name for x in users), True, f"user {user.name} exists")
        own = {x["role"] for x in roles if x["username"] == user.name}
        seen = sorted((x["resource"], x["action"]) for x in permissions if x["role"] in own)
        yield from differs(seen, sorted(user.permissions), f"permissions of {user.name}")


def lacks(seen, wanted, what):
    """Like `differs`, but objects may have further fields, and null counts as an empty text."""
    if isinstance(wanted, dict) and isinstance(seen, dict):
        for name, value in wanted.items():
            yield from lacks(seen.get(name), value, f"{what}: {name}")
    elif isinstance(wanted, list) and isinstance(seen, list) and len(seen) == len(wanted):
        for x, y in zip(seen, wanted):
            yield from lacks(x, y, what)
    elif not (seen is None and wanted == ""):
        yield from differs(seen, wanted, what)


def differs(seen, wanted, what):
    if seen != wanted:
        seen, wanted = repr(seen), repr(wanted)
        start = max(0, len(os.path.commonprefix([seen, wanted])) - SHOWN_CHARACTERS // 2)
        part = slice(start, start + SHOWN_CHARACTERS)
        yield f"{what}:\n  seen   {seen[part]}\n  wanted {wanted[part]}"
