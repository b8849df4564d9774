"""The SDKs: how each is installed with the client of its registry, and how its driver is run."""

import functools
import pathlib
import platform
import re
import shutil
import subprocess

from tests.harness.checks import Unavailable
from tests.harness.downloads import fetch, installed
from tests.harness.not_judged import not_judged
from tests.harness.ports import PORTS

HERE = pathlib.Path(__file__).resolve().parent

# A kit is skipped if one of its tools is older.
OLDEST_VERSIONS = {
    "cargo": (1, 100),
    "go": (1, 27),
    "java": (25,),
    "javac": (25,),
    "mvn": (3, 10),
    "node": (26,),
    "python3": (3, 15),
}
# Without batch mode, Maven may print colour codes, which contain digits.
VERSION_OPTIONS = {"go": ["version"], "mvn": ["--batch-mode", "--version"]}


def install_usable(kinds, options):
    """Installs the kits whose tools are here. Needs the machine's network. @returns these kits"""
    usable = []
    for kit in (kind(options.downloads / "sdks") for kind in kinds):
        if tool := kit.missing_tool():
            not_judged(f"{kit.name}, there is no {tool}")
            continue
        kit.install()
        usable.append(kit)
    return usable


@functools.cache
def version_of(tool):
    """@returns its major and minor version. The first release of a JDK prints only the major one"""
    command = [tool, *VERSION_OPTIONS.get(tool, ["--version"])]
    text = subprocess.run(command, capture_output=True, text=True, check=False).stdout
    found = re.search(r"(\d+)(?:\.(\d+))?", text)
    return (int(found[1]), int(found[2] or 0)) if found else (0, 0)


class Kit:
    # What it keeps its instances by: "http" by beats, "grpc" by a connection.
    protocol = "http"
    # Whether the node pushes to it; else it polls.
    is_pushed_to = True
    # Whether it gets long lists compressed.
    gets_gzip = False
    # Whether it registers anew when a beat is answered with 20404.
    registers_anew = False
    # Whether an empty list counts as news to it.
    hears_of_empty_lists = False
    # Whether it can register many instances of a service at once.
    registers_batches = False
    # Whether the node hears that nobody listens any more.
    unsubscribes_at_the_node = True
    # Whether it is also put through what happens to a cluster.
    meets_clusters = False
    # What its objects do not tell of a host.
    host_lacks = ()
    # Whether it is also tested with configurations.
    is_tested_with_configs = True
    # The number of characters that it can publish.
    largest_config = 2**20
    # Whether it can replace a configuration by the md5 of the old content.
    compares_and_sets = False
    # Whether a new listener is called with the content at that time.
    reports_current_config = False
    # How long a new listener may miss changes.
    starts_to_listen_within_s = 0
    # How long it may drop notifications after a listen request or a change.
    drops_notifications_for_s = 0
    # Whether a listener is called when a configuration is created or removed.
    reports_config_existence = True
    # The content that it returns and reports if there is no configuration.
    missing_config = None
    # From the return of its node to the call of a listener.
    catches_up_within_s = 10
    # How many of its calls for one service may return no instances when all nodes have restarted.
    # None: any number. docs/applications/sdks.md has the reasons.
    empty_lists_after_restart = 0
    # The environment variables of each further run in the restart test, by its name.
    variants = {}

    def __init__(self, build):
        self.folder = pathlib.Path(build) / self.name.replace(" ", "-")

    def is_missing_config(self, line):
        """Whether the driver's answer to `get` means that there is no such configuration."""
        return line == {"answer": self.missing_config}

    def missing_tool(self):
        for tool in self.tools:
            if shutil.which(tool) is None:
                return tool
            if (oldest := OLDEST_VERSIONS.get(tool)) and version_of(tool) < oldest:
                return f"{tool} {'.'.join(map(str, oldest))} or newer"
        return None

    def install(self, log=None):
        """Installs what is not there yet. Without `log`, the tools write to the output of this program."""
        if tool := self.missing_tool():
            raise Unavailable(f"not installed: {tool}")

        def run_commands(folder):
            print(f"installing {self.name}", flush=True)
            for command in self.install_commands():
                fetch(command, folder, log)

        installed(self.folder, [self.name, *map(str, self.inputs), *self.inputs], run_commands)


class Java(Kit):
    gets_gzip = True
    language = "java"
    tools = ("java", "javac", "mvn")
    inputs = tuple(HERE / "java" / name for name in ("pom.xml", "Driver.java", "Configs.java", "ConnectionSwitch.java"))
    hears_of_empty_lists = True

    def install_commands(self):
        pom = str(self.inputs[0])
        settings = [f"-Dnacos.client.version={self.version}", f"-Dinterop.build={self.folder}"]
        goals = ["compiler:compile", "dependency:copy-dependencies"]
        yield ["mvn", "-B", "-q", "-f", pom, *settings, *goals]

    def command(self, folder, address, namespace):
        path = f"{self.folder}/classes:{self.folder}/dependency/*"
        thrift = ["-Xmx96m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"]
        home = f"-Duser.home={folder}"
        return ["java", *thrift, home, "-cp", path, "Driver", address, namespace], {}


class Java14(Java):
    version = "1.4.8"
    name = f"java {version}"
    registers_anew = True
    meets_clusters = True


class GrpcJava(Java):
    protocol = "grpc"
    compares_and_sets = True
    # It looks every 3 s for what is to be done again.
    is_back_within_s = 10
    empty_lists_after_restart = 1


class Java20(GrpcJava):
    """The only one that tells of no abilities."""

    version = "2.0.4"
    name = f"java {version}"
    # It exchanges service and group when it unsubscribes.
    unsubscribes_at_the_node = False
    is_tested_with_configs = False


class Java22(GrpcJava):
    """Only the drill of joined sites uses it. Unlike later ones, it keeps a token that a node has refused."""

    version = "2.2.3"
    name = f"java {version}"


class Java25(GrpcJava):
    version = "2.5.1"
    name = f"java {version}"
    registers_batches = True
    meets_clusters = True


class Java31(GrpcJava):
    version = "3.1.1"
    name = f"java {version}"
    registers_batches = True


class Java33(GrpcJava):
    """Only ai_test.py and configs_test.py use it."""

    version = "3.3.2"
    name = f"java {version}"
    inputs = (HERE / "java-configs/pom.xml", HERE / "java-configs/ConfigDriver.java")


class Java32ForSkills(GrpcJava):
    """The SDK in AgentScope 2.0, and the maintainer client in HiMarket.
    Only ai_test.py uses it, and compiles its own drivers."""

    version = "3.2.1-2026.03.30"
    name = f"java {version}"
    inputs = (HERE / "java-skills/pom.xml",)

    def install_commands(self):
        settings = [f"-Dnacos.client.version={self.version}", f"-Dinterop.build={self.folder}"]
        yield ["mvn", "-B", "-q", "-f", str(self.inputs[0]), *settings, "dependency:copy-dependencies"]


class NacosCli(Kit):
    """Only ai_test.py uses it."""

    version = "1.1.4"
    name = f"nacos-cli {version}"
    tools = ("node", "npm")
    inputs = ()

    def install_commands(self):
        package = f"@nacos-group/cli@{self.version}"
        yield ["npm", "install", "--prefix", ".", "--ignore-scripts", "--no-audit", "--no-fund", package]

    def program(self):
        """Without the package's script, which would start it as another process."""
        processor = {"x86_64": "amd64", "aarch64": "arm64"}[platform.machine()]
        return self.folder / f"node_modules/@nacos-group/cli/build/nacos-cli-{self.version}-linux-{processor}"


class NodeJs(Kit):
    name = "node 2.6.3"
    language = "node"
    tools = ("node", "npm")
    inputs = (HERE / "node/package.json",)
    reports_current_config = True

    def install_commands(self):
        shutil.copy(HERE / "node/package.json", self.folder)
        yield ["npm", "install", "--no-package-lock", "--no-audit", "--no-fund"]

    def command(self, folder, address, namespace):
        environment = {
            "NODE_PATH": f"{self.folder}/node_modules",
            # Processes with the same port share a config client, and thereby its server.
            "NODE_CLUSTER_CLIENT_PORT": str(PORTS.take()),
        }
        return ["node", str(HERE / "node/driver.js"), address, namespace], environment


class Python(Kit):
    language = "python"
    tools = ("python3",)
    inputs = ()
    package = "nacos-sdk-python"
    driver = "driver.py"

    def missing_tool(self):
        if tool := super().missing_tool():
            return tool
        probe = ["python3", "-c", "import venv, ensurepip"]
        return "venv with pip" if subprocess.run(probe, stderr=subprocess.DEVNULL).returncode else None

    def install_commands(self):
        yield ["python3", "-m", "venv", "venv"]
        package = f"{self.package}=={self.version}"
        yield ["venv/bin/python", "-m", "pip", "install", "--disable-pip-version-check", package]

    def command(self, folder, address, namespace):
        python = str(self.folder / "venv/bin/python")
        return [python, str(HERE / "python" / self.driver), address, namespace], {}


class Python01(Python):
    version = "0.1.17"
    name = f"python {version}"
    is_pushed_to = False
    empty_lists_after_restart = None
    # It publishes in the query string, which is limited to 512 KiB with its escapes.
    largest_config = 450_000


class Python10(Python):
    version = "1.0.0"
    name = f"python {version}"
    is_pushed_to = False
    empty_lists_after_restart = None
    # Only its version number differs from 0.1.17.
    is_tested_with_configs = False


HEART_BEAT_FIELDS = ("instanceHeartBeatInterval", "instanceHeartBeatTimeOut", "ipDeleteTimeout")


class Python32(Python):
    gets_gzip = True
    version = "3.2.0"
    name = f"python {version}"
    driver = "async_driver.py"
    protocol = "grpc"
    registers_batches = True
    host_lacks = HEART_BEAT_FIELDS
    compares_and_sets = True
    missing_config = ""
    # It looks every 30 s for what is to be done again.
    is_back_within_s = 40
    variants = {"accepting-empty": {"DRIVER_ACCEPTS_EMPTY_LISTS": "1"}}


class McpTools(Kit):
    """nacos-mcp-wrapper and nacos-mcp-router. Only ai_test.py uses them."""

    name = "mcp tools"
    tools = ("micromamba",)
    inputs = ()

    def install_commands(self):
        # The wrapper pins pydantic 2.11.3, which has no build for a newer Python. It also needs mcp 1.x.
        prefix = str(self.folder.absolute() / "venv")
        yield ["micromamba", "create", "-y", "-q", "-p", prefix, "-c", "conda-forge", "python=3.13", "pip"]
        packages = ["nacos-mcp-wrapper-python==1.1.0", "nacos-mcp-router==0.2.2", "mcp==1.30.0"]
        yield ["venv/bin/python", "-m", "pip", "install", "--disable-pip-version-check", *packages]


class Go(Kit):
    name = "go 2.3.6"
    language = "go"
    tools = ("go",)
    inputs = tuple(HERE / "go" / name for name in ("go.mod", "driver.go", "configs.go"))
    protocol = "grpc"
    registers_batches = True
    compares_and_sets = True
    missing_config = ""
    drops_notifications_for_s = 1
    is_back_within_s = 10
    empty_lists_after_restart = 1
    variants = {"accepting-empty": {"DRIVER_ACCEPTS_EMPTY_LISTS": "1"}}

    def install_commands(self):
        for path in self.inputs:
            shutil.copy(path, self.folder)
        # The sums, which are not kept here, come with the build.
        yield ["go", "build", "-mod=mod", "-buildvcs=false", "-o", "driver", "."]

    def command(self, _, address, namespace):
        return [str(self.folder / "driver"), address, namespace], {}


class Go11(Go):
    """Only restart_test.py uses it."""

    name = "go 1.1.6"
    inputs = (HERE / "go1/go.mod", HERE / "go1/driver.go")
    protocol = "http"
    is_tested_with_configs = False
    empty_lists_after_restart = 0
    variants = {}


class Rust(Kit):
    name = "rust 0.8.3"
    language = "rust"
    tools = ("cargo",)
    inputs = tuple(HERE / "rust" / x for x in ("Cargo.toml", "src/main.rs", "src/configs.rs"))
    protocol = "grpc"
    registers_batches = True
    host_lacks = HEART_BEAT_FIELDS
    # It connects again after 1, 2, 4 … s and then looks every 3 s for what is to be done again.
    is_back_within_s = 20
    compares_and_sets = True
    reports_config_existence = False
    # It calls no listener while it saves the first content to its disk.
    starts_to_listen_within_s = 1
    # It only asks for changes every 60 s.
    catches_up_within_s = 70
    variants = {"accepting-empty": {"NACOS_CLIENT_NAMING_PUSH_EMPTY_PROTECTION": "false"}}

    def is_missing_config(self, line):
        return line.get("error", "").startswith("config not found")

    def install_commands(self):
        # Copied: the lock file and all that is built are left beside the sources.
        shutil.copytree(HERE / "rust", self.folder / "source")
        manifest = str(self.folder / "source/Cargo.toml")
        yield ["cargo", "build", "--manifest-path", manifest, "--target-dir", "target"]

    def command(self, _, address, namespace):
        return [str(self.folder / "target/debug/driver"), address, namespace], {}


class Cpp(Kit):
    """The client library of this repository."""

    gets_gzip = True
    name = "cpp"
    language = "cpp"
    tools = ("g++", "cmake", "ninja")
    inputs = (HERE / "cpp/CMakeLists.txt",)
    protocol = "grpc"
    registers_batches = True
    meets_clusters = True
    compares_and_sets = True
    reports_current_config = True
    is_back_within_s = 10
    variants = {"over-http": {"DRIVER_PROTOCOL": "http"}}

    def is_missing_config(self, line):
        return line.get("error", "").startswith("not found")

    def install_commands(self):
        yield ["cmake", "-S", str(HERE / "cpp"), "-B", ".", "-G", "Ninja"]

    def install(self, log=None):
        """Also compiles what has changed. Other test programs may do so at the same time."""
        super().install(log)
        build = ["flock", "build.lock", "cmake", "--build", "."]
        subprocess.run(build, cwd=self.folder, stdout=log, stderr=log, check=True)

    def command(self, _, address, namespace):
        return [str(self.folder / "driver"), address, namespace], {}


# What takes longest to install comes last.
ALL = (Java14, NodeJs, Python01, Python10, Java20, Java25, Java31, Python32, Go, Cpp, Rust)
