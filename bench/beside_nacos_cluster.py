"""The part of beside_nacos.py with three nodes and authentication. Both clusters get the same load."""

import secrets
import statistics
import time
from typing import Any

from bench.crowd_return import AFTERMATH_S, storm
from bench.go_clients import PASSWORD, Clients, add_users, cpu_ms, site
from bench.http_load import Fleet
from bench.rounds import Figures
from tests.harness.nodes import AUTH_ON, start_all
from tests.harness.peers import nacos, nacos_server
from tests.harness.processes import memory_kib
from tests.harness.users import create_admin

# The options of Nacos' start script for a cluster. The last three undo those of the tests.
JVM = ["-Xms2g", "-Xmx2g", "-Xmn1g", "-XX:TieredStopAtLevel=4", "-XX:-UseSerialGC", "-XX:+UseG1GC"]
USERS, WRITERS = 10, 32
ROUNDS_OF_WRITERS = {"register": 200, "publish": 15}


def write_cost_us(run: Any, writers: Clients, nodes: list[Any], command: str) -> float:
    """The JVM compiles during the first half of the rounds, so only the second half counts."""
    costs = []
    for _ in range(2 * run.options.rounds):
        before_ms = cpu_ms(*nodes)
        calls = writers.ask(command, rounds=ROUNDS_OF_WRITERS[command])
        time.sleep(1)  # Nacos replicates instances after a delay
        costs.append(1e3 * (cpu_ms(*nodes) - before_ms) / calls)
    return statistics.median(costs[run.options.rounds:])


def measure_cluster(run: Any, nodes: list[Any], admin: str) -> Figures:
    users = add_users(nodes, admin, USERS)
    writers = Clients(run)
    writers.settle([{"provides": f"written-{x}", "ip": Fleet.ip(x), "user": users[0], "password": PASSWORD}
                    for x in range(WRITERS)], nodes)
    figures = {f"cluster: CPU µs, {x}": write_cost_us(run, writers, nodes, x) for x in ROUNDS_OF_WRITERS}
    writers.close()

    crowd, size = Clients(run), run.options.providers
    tokens = {x: nodes[0].log_in(x, PASSWORD) for x in users}  # Nacos would check the password of each client
    clients = [x | {"token": tokens[x["user"]]} for x in site(size, size // 2, size // 2, users)]
    crowd.add(clients)
    # The second time warms up what returning clients need.
    for lost in ([], nodes[:1]):
        crowd.join(nodes, lost, atOnce=10)
        crowd.await_full_lists()
    time.sleep(5 * AFTERMATH_S)
    figures[f"cluster: MB per node, {len(clients):,} clients"] = max(memory_kib(x.process.pid) for x in nodes) * 1024 / 1e6
    killed, *others = nodes
    killed.kill()
    returned = storm(crowd, others, [killed], spreadMs=3000)
    del returned["CPU ms of the generator"], returned["wasted handshakes"]
    crowd.close()
    for node in others:
        node.kill()
    return figures | {f"kill: {what}": x for what, x in returned.items()}


def cluster_of_nacre(run: Any) -> Figures:
    nodes = run.cluster()
    start_all(nodes, settings=[AUTH_ON])
    return measure_cluster(run, nodes, create_admin(nodes[0]))


def cluster_of_nacos(run: Any) -> Figures:
    java, *arguments = nacos.command_of(run.options)
    members = nacos.start_members(run, 3, [java, *JVM, *arguments], secrets.token_hex(16), nacos_server.auth_properties(True))
    return measure_cluster(run, members, members[0].token)
