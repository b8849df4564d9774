"""The worst minute of three nodes with authentication: the clients of a large service and of many small ones return.

kill     one node is killed. Its clients go to the two others, with their tokens
restart  all nodes are killed and started again. All clients return, and log in again
"""

import argparse
import os
import subprocess
import time
from typing import Any

from bench.go_clients import PASSWORD, SMALL_SIZE, Clients, add_users, cpu_ms, site, small_service
from bench.rounds import Figures, add_rounds, compare_builds
from bench.server import on_first_core
from tests.harness import program
from tests.harness.checks import check_equal
from tests.harness.nodes import AUTH_ON, Node, cluster, start_all
from tests.harness.users import create_admin

# Pushes that follow the last full list count too.
AFTERMATH_S = 2
STORM_S = 45


def tls_settings(run: Any) -> list[str]:
    if not run.options.key_bits:
        return []
    key, certificate = (run.folder / x for x in ("key.pem", "certificate.pem"))
    subprocess.run(["openssl", "req", "-x509", "-newkey", f"rsa:{run.options.key_bits}", "-nodes", "-subj", "/CN=localhost",
                    "-keyout", key, "-out", certificate], check=True, capture_output=True)
    tls = "nacos.remote.server.rpc.tls"
    return [f"{tls}.enableTls=true", f"{tls}.certChainFile={certificate}", f"{tls}.certPrivateKey={key}"]


def start_nodes(nodes: list[Node], settings: list[str]) -> None:
    with on_first_core():
        for node in nodes:
            node.environment["OPENSSL_CONF"] = os.devnull
        start_all(nodes, same_data=True, settings=settings)


def storm(crowd: Clients, nodes: list[Any], lost: list[Any], **how: Any) -> Figures:
    """The clients of the `lost` nodes connect to the running ones."""
    nodes_ms, generator_ms = cpu_ms(*nodes), cpu_ms(crowd)
    crowd.join(nodes, lost, **how)
    report = crowd.await_lists(STORM_S)
    if not report["waiting"]:
        time.sleep(AFTERMATH_S)
        report = crowd.await_lists(STORM_S)
    return {"CPU ms of the nodes": cpu_ms(*nodes) - nodes_ms,
            "CPU ms of the generator": cpu_ms(crowd) - generator_ms,
            "seconds until all lists are full": report["fullSeconds"],
            "lists that never got full": report["waiting"],
            "dropped connections": report["dropped"],
            "calls that failed": report["failedCalls"],
            "calls over 3 s": report["slowCalls"],
            "failed attempts to connect": report["failedAttempts"],
            "wasted handshakes": report["wasted"]}


def kill_one(run: Any, crowd: Clients, nodes: list[Node], user: str, **how: Any) -> Figures:
    killed, *others = nodes
    # They have a process of their own, so that their queries don't queue behind the crowd there.
    observers = Clients(run)
    observer = {"needs": small_service(0), "asks": "grpc", "listSize": SMALL_SIZE, "user": user, "password": PASSWORD}
    observers.settle([observer] * 50, others, tls=how["tls"])
    observers.ask("query")
    killed.kill()
    figures = storm(crowd, others, [killed], **how)
    waits_ms = sorted(observers.ask("report")["waitsMs"])
    observers.close()
    check_equal(crowd.ask("report")["lacking"], 0, "clients whose list lacked an instance")
    return figures | {"ms of other queries, 99th percentile": waits_ms[len(waits_ms) * 99 // 100]}


def measure_build(run: Any, binary: str) -> Figures:
    options = run.options
    nodes: list[Node] = cluster(binary, run.new_folder("nodes"), [run.log("node") for _ in range(3)])
    settings = [AUTH_ON, *tls_settings(run)]
    start_nodes(nodes, settings)
    users = add_users(nodes, create_admin(nodes[0]), options.users)
    crowd = Clients(run)
    how = {"tls": bool(options.key_bits), "spreadMs": options.spread_ms, "pauseMs": options.pause_ms}
    crowd.settle(site(options.providers, options.subscribers, options.others, users), nodes, tls=how["tls"])
    crowd.await_full_lists()
    time.sleep(AFTERMATH_S)
    parts = {}
    if options.only != "restart":
        parts["kill"] = kill_one(run, crowd, nodes, users[0], **how)
    if options.only != "kill":
        for node in filter(Node.runs, nodes):
            node.kill()
        start_nodes(nodes, settings)
        parts["restart"] = storm(crowd, nodes, nodes, logsIn=True, **how)
    for figures in parts.values():
        check_equal((figures["lists that never got full"], figures["dropped connections"]), (0, 0), "lists and connections")
    crowd.close()
    for node in filter(Node.runs, nodes):
        node.kill()
    return {f"{part}: {what}": x for part, figures in parts.items() for what, x in figures.items()}


def add_options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--only", choices=["kill", "restart"], help="one part (default: both)")
    add_rounds(parser,
               ("providers", 3_000, "instances of the large service"),
               ("subscribers", 1_500, "subscribers of the large service"),
               ("others", 1_500, "further clients"),
               ("users", 100, "users that the clients share"),
               ("key-bits", 0, "size of the nodes' RSA key, or 0 for no TLS"),
               ("spread-ms", 3_000, "time within which the clients start to return"),
               ("pause-ms", 0, "pause of each client after it has connected"))


if __name__ == "__main__":
    program.main(lambda run: compare_builds(run, measure_build), __doc__, add_options)
