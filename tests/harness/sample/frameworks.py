"""What Spring Cloud Alibaba and Dubbo 3 write to a registry."""

import json

from tests.harness.sample import texts
from tests.harness.sample.model import Config, Instance, Service

# No client sends heartbeats for the sample.
DAY_MS = "86400000"
LASTING = {"preserved.heart.beat.timeout": DAY_MS, "preserved.ip.delete.timeout": DAY_MS}

DUBBO_PORT, DUBBO_RELEASE, DUBBO_VERSION, DUBBO_GROUP = 20880, "3.3.5", "1.0.0", "prod"
STARTED_AT_MS = "1767225600000"


def spring_instance(ip, metadata=None, **more):
    usual = {"preserved.register.source": "SPRING_CLOUD", "management.endpoints.web.base-path": "/actuator"}
    return Instance(ip, 8080, {**usual, **LASTING, **(metadata or {})}, **more)


def dubbo_key(interface):
    return f"{interface}:{DUBBO_VERSION}:{DUBBO_GROUP}"


def dubbo_provider_name(interface):
    return f"providers:{dubbo_key(interface)}"


def dubbo_definition_id(interface, application):
    return f"{dubbo_key(interface)}:provider:{application}"


def dubbo_parameters(application, interface, methods):
    return {
        "application": application,
        "category": "providers",
        "dubbo": "2.0.2",
        "group": DUBBO_GROUP,
        "interface": interface,
        "methods": ",".join(methods),
        "path": interface,
        "protocol": "dubbo",
        "release": DUBBO_RELEASE,
        "revision": DUBBO_VERSION,
        "side": "provider",
        "timestamp": STARTED_AT_MS,
        "version": DUBBO_VERSION,
    }


def dubbo_services(namespace, application, interfaces, ips):
    """A provider registers itself, and each of its interfaces. `interfaces` has their methods by name."""
    own = {
        "dubbo.endpoints": json.dumps([{"port": DUBBO_PORT, "protocol": "dubbo"}], separators=(",", ":")),
        "dubbo.metadata.revision": texts.noise(application, 32),
        "dubbo.metadata.storage-type": "local",
        "timestamp": STARTED_AT_MS,
    }
    yield Service(namespace, application, tuple(Instance(x, DUBBO_PORT, {**own, **LASTING}) for x in ips))
    for interface, methods in interfaces.items():
        metadata = {**dubbo_parameters(application, interface, methods), **LASTING,
                    "dynamic": "true", "generic": "false", "prefer.serialization": "hessian2,fastjson2"}
        yield Service(namespace, dubbo_provider_name(interface), tuple(Instance(x, DUBBO_PORT, metadata) for x in ips))


def dubbo_configs(namespace, application, interfaces):
    """The definition of each interface, and the application that provides it."""
    for interface, methods in interfaces.items():
        definition = {
            "canonicalName": interface,
            "methods": [{"name": x, "parameterTypes": ["java.lang.String"], "returnType": "java.util.Map"}
                        for x in methods],
            "parameters": dubbo_parameters(application, interface, methods),
        }
        one_line = json.dumps(definition, separators=(",", ":"))
        yield Config(namespace, dubbo_definition_id(interface, application), "text", one_line, group="dubbo")
        yield Config(namespace, interface, "text", application, group="mapping")
