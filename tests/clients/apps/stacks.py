"""The stacks: how each is built, how its processes are started and what its consumer tells."""

import collections
import contextlib
import pathlib
import re
import subprocess
import threading
import time

from tests.clients.sdks.kits import Kit
from tests.harness.checks import check
from tests.harness.processes import PROCESSES
from tests.harness.program import ROOT

HERE = pathlib.Path(__file__).resolve().parent
GROUP = "DEFAULT_GROUP"
PASSWORD = "stack-secret"
# A JVM that starts on a busy machine.
START_S = 300

Service = collections.namedtuple("Service", "service group")
Call = collections.namedtuple("Call", "at port text")


def add_user(node, user, permissions):
    def post(path, **parameters):
        status, text = node.request("POST", f"/nacos/v1/auth/{path}", **parameters)
        check(status == 200, f"{path}: {status} {text}")

    post("users", username=user, password=PASSWORD)
    post("roles", username=user, role=user)
    for resource, action in permissions:
        post("permissions", role=user, resource=f"public:{resource}", action=action)


class Stack(Kit):
    """A framework with default settings, or in a variant: see README.md."""

    tools = ("java", "javac", "mvn")
    versions = {}

    def __init__(self, build, variant=""):
        super().__init__(build)
        self.variant = variant
        self.label = f"{self.name}, {variant}" if variant else self.name
        self.source = HERE / self.language
        self.inputs = sorted(path for path in self.source.iterdir() if path.is_file())

    def install_commands(self):
        properties = {"stacks.build": self.folder, **self.versions}
        defines = [f"-D{key}={value}" for key, value in properties.items()]
        goals = ["compiler:compile", "dependency:copy-dependencies"]
        yield ["mvn", "-B", "-q", "-f", str(self.source / "pom.xml"), *defines, *goals]

    def command(self, folder, main, properties=None, arguments=()):
        path = f"{self.folder}/classes:{self.folder}/dependency/*"
        thrift = ["-Xmx192m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"]
        properties = {"user.home": folder, **(properties or {})}
        defines = [f"-D{key}={value}" for key, value in properties.items()]
        return ["java", *thrift, *defines, "-cp", path, f"stack.{main}", *arguments]

    def add_users(self, node):
        """One for each kind of application, with just enough permissions."""
        for user, permissions in self.permissions.items():
            add_user(node, user, permissions)


class Spring(Stack):
    language = "spring"
    # With its cache, the load balancer notices each change only after up to 35 s.
    has_cache = False
    services = [[Service("stack-provider", GROUP)]]
    permissions = {
        "provider": [("DEFAULT_GROUP:naming/stack-provider", "w")],
        "consumer": [
            ("DEFAULT_GROUP:naming/stack-provider", "r"),
            ("DEFAULT_GROUP:naming/stack-consumer", "w"),
        ],
        "configured": [
            ("DEFAULT_GROUP:config/app*", "r"),
            ("DEFAULT_GROUP:naming/stack-configured", "w"),
        ],
    }

    def provider(self, folder, address, port, password=PASSWORD):
        return self.app(folder, address, "provider", port, password)

    def consumer(self, folder, address):
        return self.app(folder, address, "consumer", 0, PASSWORD)

    def configured(self, folder, address):
        return self.app(folder, address, "configured", 0, PASSWORD)

    def app(self, folder, address, role, port, password):
        properties = {
            "spring.application.name": f"stack-{role}",
            "spring.cloud.nacos.server-addr": address,
            "spring.cloud.nacos.discovery.ip": "127.0.0.1",
            "server.port": port,
            "spring.cloud.nacos.discovery.ephemeral": str(self.variant != "persistent").lower(),
        }
        if not self.has_cache:
            properties["spring.cloud.loadbalancer.cache.enabled"] = "false"
        if role == "configured":
            properties["spring.config.import"] = "nacos:app.yaml,optional:nacos:app-missing.yaml"
        else:
            properties["spring.cloud.nacos.config.enabled"] = "false"
        if self.variant == "users":
            properties["spring.cloud.nacos.username"] = role
            properties["spring.cloud.nacos.password"] = password
        return self.command(folder, role.title(), properties)


class Spring2023(Spring):
    name = "spring 2023"


class SpringWithCache(Spring2023):
    has_cache = True


class Spring2021(Spring):
    """The client of this one registers 100 ms after its setup, whether that was read or not."""

    name = "spring 2021"
    versions = {
        "boot.version": "2.6.13",
        "cloud.version": "2021.0.5",
        "alibaba.version": "2021.0.5.0",
    }


def dubbo_permissions_in_the_guide(role):
    text = (ROOT / "docs/applications/configurations.md").read_text(encoding="utf-8")
    rows = re.finditer(r"^\| `public:(?P<resource>\S+)` \| `(?P<consumer>\w+)` \| `(?P<provider>\w+)` \|$", text, re.M)
    return [(x["resource"].replace("APP", f"stack-{role}"), x[role]) for x in rows]


class Dubbo(Stack):
    name = "dubbo 3.3"
    language = "dubbo"
    # Registered by interface and by application.
    services = [[Service("providers:stack.Ports::", GROUP)], [Service("stack-provider", GROUP)]]
    permissions = {
        "provider": [
            *dubbo_permissions_in_the_guide("provider"),
            ("DEFAULT_GROUP:naming/providers:stack.Ports:*", "rw"),
            ("DEFAULT_GROUP:naming/stack-provider", "w"),
        ],
        "consumer": [
            *dubbo_permissions_in_the_guide("consumer"),
            ("DEFAULT_GROUP:naming/providers:stack.Ports:*", "r"),
            ("DEFAULT_GROUP:naming/stack-provider", "r"),
        ],
    }

    def __init__(self, build, variant=""):
        super().__init__(build, variant)
        if variant == "by application":
            self.services = [[Service(f"stack-provider-{i}", GROUP) for i in (1, 2)]]

    def provider(self, folder, address, port, password=PASSWORD):
        return self.app(folder, address, "provider", password, str(port))

    def consumer(self, folder, address):
        return self.app(folder, address, "consumer", PASSWORD)

    def app(self, folder, address, role, password, *arguments):
        login = f"{role}:{password}@" if self.variant == "users" else ""
        registry = f"nacos://{login}{address}"
        properties = {
            "org.slf4j.simpleLogger.showDateTime": "true",
            "org.slf4j.simpleLogger.dateTimeFormat": "HH:mm:ss.SSS",
        }
        if self.variant == "by application":
            properties |= {
                "dubbo.application.name": f"stack-{pathlib.Path(folder).name}",
                "dubbo.application.register-mode": "instance",
                "dubbo.application.service-discovery.migration": "FORCE_APPLICATION",
                "dubbo.config-center.address": registry,
                "dubbo.metadata-report.address": registry,
            }
        if self.variant == "persistent":
            registry += "?ephemeral=false"
        return self.command(folder, role.title(), properties, [registry, *arguments])


class DubboOverHttp(Dubbo):
    """For Nacos 1.4. Only tests/system/migration uses it."""

    name = "dubbo 3.3 over http"
    versions = {"nacos.version": "1.4.8"}

    def command(self, folder, main, properties=None, arguments=()):
        # Discovery by application needs a compare-and-set, which this SDK lacks.
        registry, *others = arguments
        registry += ("&" if "?" in registry else "?") + "register-mode=interface&use-as-metadata-center=false"
        return super().command(folder, main, properties, [registry, *others])


class Dubbo27(Dubbo):
    name = "dubbo 2.7"
    versions = {"dubbo.version": "2.7.15"}
    services = Dubbo.services[:1]

    def command(self, folder, main, properties=None, arguments=()):
        java, *rest = super().command(folder, main, properties, arguments)
        return [java, *(f"--add-opens=java.base/java.{x}=ALL-UNNAMED" for x in ("lang", "math", "util")), *rest]


ALL = (
    (Spring2023, ""),
    (Spring2023, "users"),
    (Spring2021, ""),
    (Spring2023, "persistent"),
    (Dubbo, ""),
    (Dubbo, "by application"),
    (Dubbo, "users"),
    (Dubbo, "persistent"),
    (Dubbo27, "rules"),
)


class App:
    """A process of a stack; started again, it appends to its log."""

    def __init__(self, folder, log):
        self.folder = folder
        self.log = log
        self.process = None
        folder.mkdir(parents=True)

    def start(self, command, **process):
        self.process = PROCESSES.start(
            command,
            cwd=self.folder,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=self.log,
            text=True,
            encoding="utf-8",
            **process,
        )
        threading.Thread(target=self.read, args=[self.process.stdout], daemon=True).start()

    def read(self, output):
        for line in output:
            self.hear(line)
            with contextlib.suppress(ValueError):  # the log is closed when its stack has passed
                print(line, end="", file=self.log, flush=True)

    def hear(self, line):
        pass

    def check_alive(self):
        check(self.process.poll() is None, f"{self.folder.name} ended; see its log")


class Configured(App):
    """Keeps the values that its configuration had."""

    def __init__(self, folder, log):
        super().__init__(folder, log)
        self.values = []

    def hear(self, line):
        if line.startswith("value "):
            self.values.append(line.split()[1])


class Provider(App):
    def __init__(self, folder, log, port):
        super().__init__(folder, log)
        self.port = port


class Consumer(App):
    """Keeps every call that the consumer tells of."""

    def __init__(self, folder, log):
        super().__init__(folder, log)
        self.calls = []

    def hear(self, line):
        outcome, _, rest = line.rstrip().partition(" ")
        if outcome == "served":
            self.calls.append(Call(time.monotonic(), int(rest), line))
        elif outcome == "failed":
            self.calls.append(Call(time.monotonic(), None, rest))

    def since(self, moment):
        """The calls that ended after it."""
        return [call for call in self.calls if call.at >= moment]

    def served(self, moment):
        """How often each port has served since."""
        return collections.Counter(call.port for call in self.since(moment) if call.port)

    def failed(self, moment):
        return [call for call in self.since(moment) if call.port is None]
