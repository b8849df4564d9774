"""Kills one of three nodes, whose gRPC clients then return to the two others, with TLS and logins.

Each client has one instance and one subscription. A tenth as many clients were on the other nodes before, and stay.
"""

import argparse
import http.client
import json
import os
import subprocess
import time
from functools import partial
from typing import Any

from bench.figures import say, say_waits
from bench.http_load import Fleet
from bench.server import ROOT, Server, on_first_core
from tests.harness import program
from tests.harness.checks import check, check_equal, eventually
from tests.harness.nodes import Node, cluster
from tests.harness.processes import PROCESSES

PER_SERVICE = 11  # instances: ten of the crowd, and one of a client that stays
PASSWORD = "bench"


class Clients:
    """A process of crowd_return.go, which describes the commands."""

    def __init__(self, run: Any, nodes: list[Node], fleet: Fleet, numbers: range, list_size: int = 0) -> None:
        """Logs in, and joins without overloading the nodes."""
        connection = http.client.HTTPConnection("127.0.0.1", nodes[0].port)

        def token() -> str:
            connection.request("POST", f"/nacos/v1/auth/login?username=nacos&password={PASSWORD}")
            return str(json.load(connection.getresponse())["accessToken"])

        self.process = PROCESSES.start([run.folder / "clients"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.ask("create", clients=[{"service": fleet.service(x), "ip": fleet.ip(x), "token": token(), "listSize": list_size}
                                    for x in numbers])
        check_equal(self.join(nodes, atOnce=100, limitMs=600_000)["missing"], 0, "clients that could not join")

    def ask(self, command: str, **arguments: Any) -> Any:
        print(json.dumps({"do": command, **arguments}), file=self.process.stdin, flush=True)
        answer = self.process.stdout.readline()
        check(answer, "the load generator has exited")
        return json.loads(answer)

    def join(self, nodes: list[Node], **arguments: int) -> Any:
        return self.ask("join", ports=[x.port + 1000 for x in nodes], **arguments)


def cpu_ms(*owners: Node | Clients) -> float:
    return sum(Server("", x.process.pid, 0).cpu_ns() for x in owners) / 1e6


def start_nodes(run: Any, binary: str) -> list[Node]:
    key, certificate = (run.folder / x for x in ("key.pem", "certificate.pem"))
    subprocess.run(["openssl", "req", "-x509", "-newkey", f"rsa:{run.options.key_bits}", "-nodes", "-subj", "/CN=localhost",
                    "-keyout", key, "-out", certificate], check=True, capture_output=True)
    tls = "nacos.remote.server.rpc.tls"
    settings = [f"{tls}.enableTls=true", f"{tls}.certChainFile={certificate}", f"{tls}.certPrivateKey={key}",
                "nacos.core.auth.enabled=true"]
    nodes: list[Node] = cluster(binary, run.new_folder("nodes"), [run.log("node") for _ in range(3)])
    with on_first_core():
        for node in nodes:
            node.environment["OPENSSL_CONF"] = os.devnull
            node.launch(settings=settings)
    for node in nodes:
        node.await_ready()
    subprocess.run([binary, "password", "nacos", "--port", str(nodes[0].port), "--data-dir", nodes[0].folder / "node-data-1"],
                   input=PASSWORD.encode(), check=True, capture_output=True)
    for node in nodes:
        eventually(partial(accepts_logins, node), 60, "logins work")
    return nodes


def accepts_logins(node: Node) -> bool:
    return bool(node.request("POST", "/nacos/v1/auth/login", username="nacos", password=PASSWORD)[0] == 200)


def measure_program(run: Any, binary: str) -> list[str]:
    """Returns what went wrong."""
    options = run.options
    services = options.clients // (PER_SERVICE - 1)
    fleet, (killed, *nodes) = Fleet(services, PER_SERVICE * services), start_nodes(run, binary)
    size = fleet.instances - services
    crowd = Clients(run, [killed], fleet, range(size))
    # They have a process of their own, so that their queries don't queue behind the crowd there.
    others = Clients(run, nodes, fleet, range(size, fleet.instances), PER_SERVICE)
    eventually(lambda: others.ask("report")["complete"] == services, 60, "all lists are complete")
    time.sleep(2)
    others.ask("query")
    nodes_ms, generator_ms = cpu_ms(*nodes), cpu_ms(crowd, others)
    killed.kill()
    back = crowd.join(nodes, atOnce=size, limitMs=1000 * options.limit_s, spreadMs=options.spread_ms, pauseMs=options.pause_ms)
    time.sleep(2)  # pushes count too
    nodes_ms, generator_ms = cpu_ms(*nodes) - nodes_ms, cpu_ms(crowd, others) - generator_ms
    returned, stayed = crowd.ask("report"), others.ask("report")
    for x in (others.process, crowd.process, *(node.process for node in nodes)):
        PROCESSES.end(x)
    say("return", seconds=back["seconds"], missing=back["missing"], failed_attempts=returned["failed"],
        wasted_handshakes=returned["wasted"])
    say("CPU per client", nodes_ms=nodes_ms / size, generator_ms=generator_ms / size)
    say_waits("queries of others", stayed["waitsMs"])
    faults = {f"clients were not back after {options.limit_s} s": back["missing"],
              "lists lacked an instance": stayed["lacking"],
              "clients lost their connection": returned["lost"] + stayed["lost"]}
    return [f"{count} {what}" for what, count in faults.items() if count]


def measure(run: Any) -> None:
    program.require("go")
    subprocess.run(["go", "build", "-o", run.folder / "clients", ROOT / "bench/crowd_return.go"], check=True)
    faults = []
    for name, binary in ("nacre", run.nacre), ("before", run.options.before):
        if binary:
            print(name)
            faults += [f"{name}: {x}" for x in measure_program(run, os.path.abspath(binary))]
    run.close_logs(run.logs)  # they would bury the figures
    check(not faults, "; ".join(faults))


def add_options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--before", default=os.environ.get("BEFORE"), help="another build (default: $BEFORE)")
    parser.add_argument("--clients", type=int, default=10_000, help="that return (default: 10000)")
    parser.add_argument("--key-bits", type=int, default=2048, help="of the RSA key of the nodes (default: 2048)")
    parser.add_argument("--limit-s", type=int, default=90, help="after which they stop trying (default: 90)")
    parser.add_argument("--spread-ms", type=int, default=0, help="within which they start (default: 0)")
    parser.add_argument("--pause-ms", type=int, default=0, help="of each after its TLS handshake (default: 0)")


if __name__ == "__main__":
    program.main(measure, __doc__, add_options)
