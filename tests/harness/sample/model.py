"""The kinds of things in the sample, as plain data."""

from dataclasses import dataclass, field, replace

DEFAULT_GROUP = "DEFAULT_GROUP"


@dataclass(frozen=True)
class Namespace:
    id: str
    name: str = ""
    description: str = ""
    # Clients can use a namespace that nobody has created.
    is_created: bool = True


@dataclass(frozen=True)
class Instance:
    ip: str
    port: int
    metadata: dict = field(default_factory=dict)
    weight: float = 1.0
    enabled: bool = True
    cluster: str = "DEFAULT"

    @property
    def address(self):
        return f"{self.ip}:{self.port}"


@dataclass(frozen=True)
class Service:
    """An operator has created it if it has metadata. Otherwise, its first instance creates it."""

    namespace: str
    name: str
    instances: tuple = ()
    group: str = DEFAULT_GROUP
    ephemeral: bool = True
    metadata: dict = field(default_factory=dict)


@dataclass(frozen=True)
class Config:
    namespace: str
    data_id: str
    type: str
    content: str = field(repr=False)
    group: str = DEFAULT_GROUP
    description: str = ""
    application: str = ""
    encrypted_data_key: str = ""
    # Published before `content`, oldest first.
    earlier_contents: tuple = field(default=(), repr=False)


@dataclass(frozen=True)
class McpServer:
    namespace: str
    specification: dict
    tools: tuple
    endpoint: dict


@dataclass(frozen=True)
class Agent:
    namespace: str
    card: dict


@dataclass(frozen=True)
class User:
    """A user with permissions has a role of the same name."""

    name: str
    # Pairs of resource and action.
    permissions: tuple = ()


@dataclass(frozen=True)
class Sample:
    namespaces: tuple = ()
    services: tuple = ()
    configs: tuple = ()
    mcp_servers: tuple = ()
    agents: tuple = ()
    users: tuple = ()

    def stored_part(self):
        """What is left after all nodes have stopped."""
        return replace(self, services=tuple(x for x in self.services if not x.ephemeral))

    def service(self, namespace, name):
        [found] = (x for x in self.services if (x.namespace, x.name) == (namespace.id, name))
        return found

    def config(self, namespace, data_id):
        [found] = (x for x in self.configs if (x.namespace, x.data_id) == (namespace.id, data_id))
        return found
