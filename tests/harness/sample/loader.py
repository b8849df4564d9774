"""Writes a sample to a server, with calls that Nacos 3.1 has too."""

import json
import secrets


def load(server, sample):
    """Writes everything but the users."""
    for x in sample.namespaces:
        if x.is_created:
            server.change("POST", "v3/admin/core/namespace", namespaceId=x.id, namespaceName=x.name,
                          namespaceDesc=x.description)
    for x in sample.mcp_servers:
        server.change("POST", "v3/admin/ai/mcp", namespaceId=x.namespace,
                      serverSpecification=json.dumps(x.specification),
                      toolSpecification=json.dumps({"tools": x.tools}),
                      endpointSpecification=json.dumps({"type": "DIRECT", "data": x.endpoint}))
    for x in sample.agents:
        server.change("POST", "v3/admin/ai/a2a", namespaceId=x.namespace, agentCard=json.dumps(x.card))
    for x in sample.services:
        load_service(server, x)
    for x in sample.configs:
        load_config(server, x)


def load_users(server, sample):
    """@returns their new passwords, by name"""
    passwords = {x.name: secrets.token_hex(8) for x in sample.users}
    for x in sample.users:
        server.change("POST", "v3/auth/user", username=x.name, password=passwords[x.name])
        if x.permissions:
            server.change("POST", "v3/auth/role", username=x.name, role=x.name)
        for resource, action in x.permissions:
            server.change("POST", "v3/auth/permission", role=x.name, resource=resource, action=action)
    return passwords


def service_key(service):
    return {"namespaceId": service.namespace, "groupName": service.group, "serviceName": service.name}


def config_key(config):
    return {"namespaceId": config.namespace, "groupName": config.group, "dataId": config.data_id}


def load_service(server, service):
    form = {**service_key(service), "ephemeral": json.dumps(service.ephemeral)}
    if service.metadata:
        server.change("POST", "v3/admin/ns/service", **form, metadata=json.dumps(service.metadata))
    for x in service.instances:
        server.change("POST", "v3/client/ns/instance", **form, ip=x.ip, port=x.port, clusterName=x.cluster,
                      weight=x.weight, enabled=json.dumps(x.enabled), metadata=json.dumps(x.metadata))


def load_config(server, config):
    details = {"desc": config.description, "appName": config.application,
               "encryptedDataKey": config.encrypted_data_key}
    for content in (*config.earlier_contents, config.content):
        server.change("POST", "v3/admin/cs/config", **config_key(config), type=config.type, content=content,
                      **{name: value for name, value in details.items() if value})
