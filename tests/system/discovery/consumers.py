"""Real consumers of DNS and xDS, with the settings of the guide. `members` returns the addresses that one
has for the service, and `call` the address of the provider that answers a request."""

import json
import os
import pathlib
import re
import socket
import subprocess
import threading

from tests.harness import web
from tests.harness.checks import TIMEOUT_S, check
from tests.harness.peers import java
from tests.harness.peers.peer import Peer
from tests.harness.ports import PORTS
from tests.harness.processes import PROCESSES
from tests.harness.program import require
from tests.system.discovery.guide import examples
from tests.system.discovery.tools import CLIENTS

NODES = ("127.0.0.1", "127.0.0.2", "127.0.0.3")


def dig(server, port, *query):
    command = ["dig", "+short", f"+time={TIMEOUT_S}", f"@{server}", "-p", str(port), *query]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode:
        raise ConnectionError(done.stdout)
    return [x for x in done.stdout.splitlines() if not x.startswith(";")]


def address_in(name):
    return ".".join(re.split("[-.]", name)[:4])


class Dig:
    name = "dig"

    def members(self):
        return set(dig(NODES[1], 5353, "shop.nacos"))


class Consumer(Peer):
    """A program with one file of settings. Subclasses define `settings` and `arguments`."""

    ip = "127.0.0.1"

    def __init__(self, run, program, file="settings"):
        require(program)
        super().__init__(run, type(self).__name__)
        self.program, self.port = program, PORTS.take()
        self.address = f"127.0.0.1:{self.port}"
        self.file = self.folder / file
        self.file.write_text(self.settings())

    def command(self):
        return [self.program, *self.arguments()]

    def is_ready(self):
        socket.create_connection((self.ip, self.port)).close()
        return True


class Resolver(Consumer):
    def members(self):
        """Those that A and SRV records agree on."""
        name = "shop.DEFAULT-GROUP.public.nacos"
        targets = {address_in(x.split()[3]) for x in dig(self.ip, self.port, f"_http._tcp.{name}", "SRV")}
        return targets & set(dig(self.ip, self.port, name))


class Unbound(Resolver):
    def settings(self):
        own = (f"port: {self.port}", 'username: ""', 'chroot: ""', 'pidfile: ""', "use-syslog: no",
               "do-not-query-localhost: no", "qname-minimisation-strict: yes")
        return "server:\n" + "\n".join(own) + "\n" + examples("unbound")[0]

    def arguments(self):
        return ["-d", "-c", self.file]


class Dnsmasq(Resolver):
    """The resolver of Prometheus, which can only use port 53."""

    def settings(self):
        self.port = 53
        return "no-resolv\nno-hosts\nstop-dns-rebind\nlisten-address=127.0.0.1\nbind-interfaces\n" + examples("dnsmasq")[0]

    def arguments(self):
        return ["--no-daemon", "-C", self.file]


class Bind(Resolver):
    def settings(self):
        options, zone = examples("BIND")
        return (f'options {{ directory "{self.folder}"; listen-on port {self.port} {{ 127.0.0.1; }}; listen-on-v6 {{ none; }};'
                f"pid-file none; session-keyfile none; dnssec-validation no; {options} }};\ncontrols {{ }};\n{zone}")

    def arguments(self):
        return ["-g", "-n", "1", "-c", self.file]


class CoreDns(Resolver):
    def settings(self):
        return examples("CoreDNS")[0].replace("nacos:53", f"nacos:{self.port}")

    def arguments(self):
        return ["-conf", self.file]


class Resolved(Resolver):
    """Its machine has an interface with a name server for all other names."""

    ip = "127.0.0.53"
    OTHER_NAME, OTHER_IP = "www.example.org", "192.0.2.80"

    def __init__(self, run):
        super().__init__(run, run.options.resolved / "lib/systemd/systemd-resolved")
        self.port = 53
        self.environment = {"LD_LIBRARY_PATH": str(next(run.options.resolved.glob("usr/lib/*/systemd")))}
        for words in ("link add lan type veth", "address add 192.0.2.1/24 dev lan", "link set lan up", "link set veth0 up"):
            self.run_tool("ip", *words.split())
        PROCESSES.start(["/usr/sbin/dnsmasq", "--no-daemon", "-C", "/dev/null", "--no-resolv", "--bind-interfaces",
                         "--listen-address=192.0.2.1", "--local=/#/", f"--host-record={self.OTHER_NAME},{self.OTHER_IP}"],
                        stderr=self.log)

    def settings(self):
        return examples("systemd-resolved")[0]

    def command(self):
        (self.folder / "passwd").write_text("systemd-resolve:x:0:0::/:\n")
        (self.folder / "resolv.conf").write_text(f"nameserver {self.ip}\n")
        (self.folder / "link").write_text("ADMIN_STATE=configured\nOPER_STATE=routable\nDNS=192.0.2.1\n")  # as from networkd
        script = f"""for x in passwd resolv.conf; do mount --bind $x /etc/$x; done
                     for x in /run /etc/systemd; do mount -t tmpfs none $x; done
                     install -D link /run/systemd/netif/links/{socket.if_nametoindex("lan")}
                     install -D {self.file.name} /etc/systemd/resolved.conf.d/nacre.conf
                     exec "$0" """
        return ["unshare", "--mount", "sh", "-ec", script, self.program]

    def members(self):
        check(dig(self.ip, self.port, self.OTHER_NAME) == [self.OTHER_IP], "systemd-resolved has lost the other names")
        return super().members()


class Prometheus(Consumer):
    def settings(self):
        return examples("Prometheus")[0]

    def command(self):
        (self.folder / "resolv.conf").write_text("nameserver 127.0.0.1\n")
        return ["unshare", "--mount", "sh", "-ec", 'mount --bind resolv.conf /etc/resolv.conf; exec "$@"', "-", self.program,
                f"--config.file={self.file}", "--storage.tsdb.path=data", f"--web.listen-address={self.address}"]

    def members(self):
        status, text = web.request(self.address, "GET", "/api/v1/targets", None)
        targets = json.loads(text)["data"]["activeTargets"] if status == 200 else []
        return {address_in(x["labels"]["instance"]) for x in targets}


class Proxy(Consumer):
    def call(self):
        status, text = web.request(self.address, "GET", "/", None)
        return text if status == 200 else f"failed: {status} {text}"


class HaProxy(Proxy):
    def settings(self):
        example = examples("HAProxy")[0].replace(":8080", f":{self.port}").replace("shop 100", "shop 400")
        return f"global\n    stats socket ipv4@127.0.0.1:{self.port + 1}\n{example}"

    def arguments(self):
        return ["-db", "-f", self.file]

    def members(self):
        with socket.create_connection(("127.0.0.1", self.port + 1), TIMEOUT_S) as admin:
            admin.sendall(b"show servers state shop\n")
            rows = [x.split() for x in admin.makefile().read().splitlines()[2:] if x]
        return {address for _, _, _, _, address, state, *_ in rows if state == "2"}

    def changes(self):
        return os.path.getsize(self.log.name)


class Nginx(Proxy):
    def settings(self):
        paths = "".join(f"{x}_temp_path {x};" for x in ("client_body", "proxy", "fastcgi", "scgi", "uwsgi"))
        example = examples("nginx")[0].replace("8080", str(self.port))
        return f"user root root; daemon off; pid pid; error_log stderr; events {{}} http {{ access_log off; {paths} {example} }}"

    def arguments(self):
        return ["-p", self.folder, "-c", self.file, "-e", "stderr"]

    def members(self):
        """It has no API, but gives each server its turn. The margin is for the calls of other threads."""
        seen, calls = set(), 0
        while calls < 3 * len(seen) + 50:
            seen.add(self.call())
            calls += 1
        return seen


class Envoy(Proxy):
    # The two ways of the guide to declare a cluster.
    OWN_CLUSTERS = {
        "own": ("shop.DEFAULT-GROUP.public.nacos", "{ads: {}, resource_api_version: V3}"),
        "apart": ("shop", "{resource_api_version: V3, api_config_source: {api_type: GRPC, transport_api_version: V3, "
                          "grpc_services: [{envoy_grpc: {cluster_name: nacre}}]}}"),
    }

    def settings(self):
        admin = f"admin: {{address: {{socket_address: {{address: 127.0.0.1, port_value: {self.port + 1}}}}}}}\n"
        example = examples("Envoy")[0].replace("8080", str(self.port))
        return admin + example.replace("  clusters:\n", "  clusters:\n" + "".join(
            f"    - {{name: {name}, type: EDS, eds_cluster_config: {{service_name: {service}, eds_config: {source}}}}}\n"
            for name, (service, source) in self.OWN_CLUSTERS.items()))

    def arguments(self):
        return ["-c", self.file, "--concurrency", "1", "--disable-hot-restart", "-l", "warn"]

    def members(self):
        text = web.request(f"127.0.0.1:{self.port + 1}", "GET", "/clusters", None)[1]
        check("initial fetch timed out" not in pathlib.Path(self.log.name).read_text(), "Envoy has waited for endpoints in vain")
        return set.intersection(*(set(re.findall(rf"^{x}::([\d.]+):\d+::health_flags::healthy", text, re.M))
                                  for x in (r"shop\.[^:]*", *self.OWN_CLUSTERS)))


class GrpcClient:
    def __init__(self, run, name, server, command):
        self.name, self.lock = name, threading.Lock()
        folder = run.new_folder(name)
        (folder / "bootstrap.json").write_text(examples("gRPC clients")[0].replace("nacre.example.org:18848", server))
        (folder / "hosts").write_text("".join(f"{x} nacre.example.org\n" for x in NODES))
        self.process = PROCESSES.start(command, cwd=folder, env={**os.environ, "GRPC_XDS_BOOTSTRAP": "bootstrap.json"},
                                       stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=run.log(name), text=True)

    def call(self):
        with self.lock:
            print(file=self.process.stdin, flush=True)
            line = self.process.stdout.readline()
        check(line, f"{self.name} has ended")
        return line.strip()

    def members(self):
        """It chooses at random, so this makes enough calls for the lowest weight."""
        return {self.call() for _ in range(300)}


def start_all(run):
    """@returns the consumers that have a list, and the gRPC clients"""
    options = run.options
    servers = [Unbound(run, "/usr/sbin/unbound"), Dnsmasq(run, "/usr/sbin/dnsmasq"), Bind(run, "/usr/sbin/named"),
               CoreDns(run, options.conda / "bin/coredns"), Resolved(run), Prometheus(run, "prometheus"),
               HaProxy(run, "/usr/sbin/haproxy"), Nginx(run, options.conda / "bin/nginx")]
    if options.envoy:
        servers.append(Envoy(run, options.envoy, "envoy.yaml"))
    for x in servers:
        x.start()
    # Only Java can be given its own file of host names.
    addresses = "ipv4:" + ",".join(f"{x}:18848" for x in NODES)
    clients = [
        GrpcClient(run, "grpcio", addresses, [options.python, CLIENTS / "consumer.py"]),
        GrpcClient(run, "grpc-js", addresses, ["env", f"NODE_PATH={options.node_modules}", "node", CLIENTS / "consumer.js"]),
        GrpcClient(run, "grpc-java", "nacre.example.org:18848",
                   ["java", *java.SMALL_JVM, "-Djdk.net.hosts.file=hosts", "-cp", options.class_path, "Consumer"]),
    ]
    return [Dig(), *servers], clients
