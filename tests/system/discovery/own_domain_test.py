"""BIND follows the guide's delegation of a subdomain to three nodes, whose member list has names that it doesn't know."""

from tests.harness.checks import check, check_equal, eventually
from tests.harness.linux import leave_the_machines_network
from tests.harness.nodes import AUTH_OFF, start_all
from tests.harness.program import main, require
from tests.system.cluster.names import Names
from tests.system.discovery.consumers import NODES, Consumer, address_in, dig
from tests.system.discovery.guide import examples
from tests.system.discovery.instances import register

DOMAIN = "services.example.org"
INSTANCES = {f"10.0.1.{x}" for x in range(120)}


class ParentZone(Consumer):
    def settings(self):
        (self.folder / "zone").write_text("$TTL 300\n@ SOA ns admin 1 300 300 300 5\n@ NS ns\nns A 127.0.0.9\n"
                                          + examples("Your own domain")[1])
        return (f'options {{ directory "{self.folder}"; listen-on port {self.port} {{ 127.0.0.1; }}; listen-on-v6 {{ none; }};'
                "pid-file none; session-keyfile none; dnssec-validation no; max-records-per-type 0; };\n"
                'controls { };\nzone example.org { type primary; file "zone"; };')

    def arguments(self):
        return ["-g", "-n", "1", "-c", self.file]

    def ask(self, name, kind="A"):
        return set(dig(self.ip, self.port, name, kind))


def start(nodes, **how):
    start_all(nodes, settings=[AUTH_OFF], **how)
    for ip in INSTANCES:
        register(nodes[0], "shop", ip)


def test(run):
    require("dig")
    leave_the_machines_network(as_root=True)
    names = Names(run.new_folder("names"))
    nodes = run.cluster()
    members = ",".join(f"node{number}:{x.port}" for number, x in enumerate(nodes))
    for number, (ip, node) in enumerate(zip(NODES, nodes)):
        names.give(f"node{number}", ip)
        file = node.folder / "application.properties"
        file.write_text(examples("Enable DNS and xDS")[0].replace("0.0.0.0", ip) + examples("Your own domain")[0]
                        + f"nacos.remote.grpc.listen.ip={ip}\n")
        node.options = ["--config", file, "--members", members, "--server-ip", f"node{number}"]
    start(nodes)
    bind = ParentZone(run, "/usr/sbin/named")
    bind.start()
    eventually(lambda: bind.ask(f"shop.{DOMAIN}") == INSTANCES, 60, "BIND has all instances")
    eventually(lambda: {address_in(x) for x in dig(NODES[0], 53, DOMAIN, "NS")} == set(NODES), 60, "NS records name all nodes")
    check(bind.ask(DOMAIN, "NS"), "BIND has no NS records")
    check_equal(bind.ask(f"shop.default-group.public.{DOMAIN}"), INSTANCES, "instances after a query for the NS records")
    for node in nodes:
        node.kill()
    eventually(lambda: not bind.ask(f"shop.{DOMAIN}"), 60, "the records expire")
    start(nodes, same_data=True)
    eventually(lambda: bind.ask(f"shop.{DOMAIN}") == INSTANCES, 60, "BIND has all instances after an outage")


if __name__ == "__main__":
    main(test, __doc__, own_network=False)
