"""Other servers, which a node, a command or the C++ client knows by name."""

import http.server
import pathlib
import socket
import subprocess
import threading

from tests.harness.checks import TIMEOUT_S, check_equal, eventually, wait_for
from tests.harness.nodes import AUTH_OFF, AUTH_ON, SHORT_WARM_UP, command_environment
from tests.harness.ports import PORTS
from tests.harness.processes import PROCESSES
from tests.harness.users import add_user, create_admin
from tests.system.names.members import LASTING

ZONES = ("slow", "dual")


def test_a_node_reaches_its_address_server(run, _):
    for zone in ZONES:
        [node] = run.cluster(1, zone)

        class MemberList(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                self.send_response(200)
                self.end_headers()
                self.wfile.write(f"{node.address}\n".encode())

        with http.server.HTTPServer(("127.0.0.1", 0), MemberList) as server:
            threading.Thread(target=server.serve_forever, daemon=True).start()
            node.options = ["--mode", "cluster", "--server-ip", node.ip]
            node.start(settings=[AUTH_OFF, "nacos.core.member.lookup.type=address-server",
                                 f"address.server.domain=list.{zone}.test", f"address.server.port={server.server_port}"])
            node.stop()
            server.shutdown()


def test_a_node_reaches_its_ldap_server(run, _):
    for zone in ZONES:
        node = run.node(zone)
        with socket.create_server(("127.0.0.1", 0)) as server:
            server.settimeout(TIMEOUT_S)
            node.start(settings=[AUTH_ON, "nacos.core.auth.system.type=ldap", "nacos.core.auth.ldap.basedc=dc=test",
                                 "nacre.auth.ldap.group-base-dn=dc=test", "nacre.auth.ldap.start-tls=true",
                                 f"nacos.core.auth.ldap.url=ldap://dc.{zone}.test:{server.getsockname()[1]}"])
            login = threading.Thread(target=node.log_in, args=("ann", "secret"))
            login.start()
            server.accept()[0].close()
        login.join()
        node.stop()


def test_commands_and_sites_reach_a_node(run, _):
    for zone in ZONES:
        followed, follower = run.node(zone), run.node(zone)
        followed.start(settings=[AUTH_OFF, SHORT_WARM_UP])
        follower.start(settings=[AUTH_OFF, SHORT_WARM_UP])
        follower.token = create_admin(follower)
        # Commands send no local credential to a name.
        status, text = follower.attempt("context", "add", "west", f"http://west.{zone}.test:{follower.port}",
                                        "--user", "nacos", typed="secret\n")
        check_equal(status, 0, text)
        followed.register("shop", "10.0.0.77", metadata=LASTING)
        status, text = follower.attempt("sites", "add", "east", f"east.{zone}.test:{followed.port}", "--services",
                                        "public", "--networks", "any", "--context", "west")
        check_equal(status, 0, text)
        wait_for(lambda: follower.get("/nacos/v1/ns/instance/list", serviceName="shop")["hosts"], "the list arrives")
        followed.stop()
        follower.stop()


def test_slow_lookups_delay_neither_health_checks_nor_a_stop(run, _):
    node = run.node()
    node.unprobed = ""
    node.start(settings=["nacre.health.allowed-networks=127.0.0.0/8"])
    ports = [PORTS.take() for _ in range(4)]
    for port in ports:
        node.register("db", f"db{port}.slow.test", port, ephemeral="false")

    def healthy():
        hosts = node.get("/nacos/v1/ns/catalog/instances", serviceName="db", clusterName="DEFAULT", pageNo=1,
                         pageSize=10)["list"]
        return [x["port"] for x in hosts if x["healthy"]]

    wait_for(lambda: not healthy(), "all instances are unhealthy")
    with socket.create_server(("127.0.0.1", ports[0])):
        # Three checks have to pass, and each would wait for all lookups.
        eventually(lambda: healthy() == ports[:1], 30, "the instance is healthy again")
    node.stop()


def test_the_cpp_client_logs_in(run, _):
    node = run.node()
    node.start(settings=[AUTH_ON])
    node.token = create_admin(node)
    add_user(node, node.token, "shop", ("public:*:*", "r"))
    node.publish("app.yaml", "limit: 7", group="DEFAULT_GROUP")
    for zone in ZONES:
        log = run.log(f"reader-{zone}")
        PROCESSES.start([run.options.reader, f"nacre.{zone}.test:{node.port}", "shop", "secret", "app.yaml"],
                        env=command_environment(node.folder), stdin=subprocess.PIPE, stdout=log, stderr=log)
        wait_for(lambda: "limit: 7" in pathlib.Path(log.name).read_text(), f"the client in {zone} has the content")
