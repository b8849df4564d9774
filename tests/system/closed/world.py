"""Nodes on this program's host, and a second host that calls them."""

import http.client
import socket
import ssl

from tests.harness.cases import cases_of, run_cases
from tests.harness.checks import TIMEOUT_S, check, check_equal
from tests.harness.network import ROUTER, Network
from tests.harness.program import require
from tests.harness.web import Answer

MACHINE, MACHINE_V6, STRANGER_V6 = ROUTER, "fd00:231::254", "fd00:231::1"
SECRET = "password: of-the-database"
READ = "/nacos/v1/cs/configs?dataId=db.yaml&group=G"
REMEDY = ("nacos.core.auth.enabled", "NACOS_AUTH_ENABLE", "nacre password nacos",
          "anyone who reaches the ports can read and change all services and configurations")
AT_A_TIME = 4


def check_remedy(text, what):
    check(all(x in text for x in REMEDY), f"{what} lacks the remedy: {text}")


def check_refused(answer, what):
    check_equal((answer.status, answer.headers.get_content_type()), (503, "text/plain"), what)
    check_remedy(answer.body.decode(), what)


class Stranger:
    """The second host."""

    def __init__(self):
        self.host = Network(1).hosts[0]
        self.address = self.host.address

    def add_ipv6(self):
        Network.ip("address", "add", f"{MACHINE_V6}/64", "dev", self.host.device, "nodad")
        Network.ip("address", "add", f"{STRANGER_V6}/64", "dev", "eth0", "nodad", host=self.host)

    def connect(self, port, ip=MACHINE, kind=socket.SOCK_STREAM):
        sock = self.host.socket(socket.AF_INET6 if ":" in ip else socket.AF_INET, kind)
        try:
            sock.settimeout(TIMEOUT_S)
            sock.connect((ip, port))
        except OSError:
            sock.close()
            raise
        return sock

    def send(self, port, method, target, headers=None, body=None, ip=MACHINE, certificate=None):
        connection = http.client.HTTPConnection(ip, port)
        connection.sock = self.connect(port, ip)
        try:
            if certificate:
                context = ssl.create_default_context(cafile=certificate)
                connection.sock = context.wrap_socket(connection.sock, server_hostname=ip)
            connection.request(method, target, body, headers or {})
            answer = connection.getresponse()
            return Answer(answer.status, answer.read(), answer.headers)
        finally:
            connection.close()

    def gets_answer(self, port, data, **how):
        try:
            with self.connect(port, **how) as sock:
                sock.sendall(data)
                return bool(sock.recv(4096))
        except ConnectionError:
            return False


class World:
    """What a case gets."""

    def __init__(self, run, stranger, name):
        self.run, self.stranger, self.name = run, stranger, name
        self.nodes = []

    def node(self):
        """One that isn't started yet."""
        self.nodes.append(self.run.node(self.name))
        return self.nodes[-1]

    def start(self, *settings):
        node = self.node()
        node.start(settings=settings)
        node.publish("db.yaml", SECRET)
        return node


def run_modules(run, *modules):
    """`main` needs `own_network=False`."""
    require("ip")
    stranger = Stranger()

    def play(case):
        world = World(run, stranger, case.__name__.removeprefix("test_")[:40])
        try:
            case(world)
        finally:
            for node in world.nodes:
                if node.runs():
                    node.kill()
        run.close_logs(x.log for x in world.nodes)

    run_cases(cases_of(*modules, names=run.options.names), play, AT_A_TIME)
