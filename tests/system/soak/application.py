"""A process with a Java SDK. It logs in, uses TLS for all requests, and verifies the nodes' certificate."""

from tests.clients.sdks.clients import Client
from tests.system.sites.applications import START_S
from tests.system.sites.publisher import NAMESPACE, USER
from tests.system.sites.site import RECOVERY_S, on_host
from tests.system.soak.world import TRUST_STORE_PASSWORD

GROUP = "DEFAULT_GROUP"


class Application:
    def __init__(self, world, kit, role):
        self.world, self.kit = world, kit
        self.name = f"{role}-java-{kit.version}"
        self.client = Client(world.run.log(self.name))
        home = world.run.new_folder(self.name) / "home"
        self.client.start(self, world.east.servers, NAMESPACE, home, USER, START_S)

    def command(self, *arguments):
        """Lets this object stand in for a kit in `Client`."""
        (java, *words), environment = self.kit.command(*arguments)
        properties = {
            "javax.net.ssl.trustStore": self.world.trust_store,
            "javax.net.ssl.trustStorePassword": TRUST_STORE_PASSWORD,
            "nacos.remote.client.rpc.tls.enable": "true",
            "nacos.remote.client.rpc.tls.trustAll": "false",
            "nacos.remote.client.rpc.tls.trustCollectionChainPath": f"file:{self.world.east.certificate}",
            # Otherwise, 1.x asks for pushes to loopback.
            "com.alibaba.nacos.client.naming.local.ip": self.world.app_host.address,
            # By default, 1.x waits so long for a frozen node that it sends no heartbeat in time.
            "com.alibaba.nacos.client.naming.rtimeout": 4000,
        }
        options = [f"-D{key}={value}" for key, value in properties.items()]
        return [*on_host(self.world.app_host), java, *options, *words], environment

    def attempt(self, command, **more):
        """@returns whether the SDK has reported success"""
        self.client.send(command, group=GROUP, **more)
        return self.client.answer(START_S) == {"answer": "ok"}

    def do(self, command, **more):
        """Repeats the command until it succeeds."""
        self.world.clock.await_none(lambda: [] if self.attempt(command, **more) else [f"{self.name}: {command} {more}"],
                                    RECOVERY_S)

    def take_changes(self):
        """@returns the calls of its listeners since the last time"""
        with self.client.news:
            changes = self.client.heard("changed")
            self.client.events.clear()
        return changes

    def kill(self):
        self.client.kill()
        self.client.log.close()
