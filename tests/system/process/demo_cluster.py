"""The cluster of `scripts/cluster`, as somebody who tries nacre out meets it."""

import os
import pathlib
import re
import shlex
import signal
import socket
import subprocess

from tests.harness.checks import TIMEOUT_S, check, check_equal, wait_for
from tests.harness.nodes import Node
from tests.harness.ports import PORTS, is_free
from tests.harness.processes import PROCESSES
from tests.harness.program import ROOT
from tests.system.process.timed import timed

SCRIPT = ROOT / "scripts" / "cluster"


def free_ports():
    """The script uses every tenth port."""
    while True:
        first = PORTS.take()
        if all(PORTS.claim(first + x) and is_free(first + x) for x in (10, 20, 1010, 1011, 1020, 1021)):
            return first


def start_script(node, first_port, **variables):
    return PROCESSES.start(
        [SCRIPT, "--set", f"nacre.health.denied-networks={node.unprobed}"],
        env={**os.environ, "NACRE": node.binary, "PORT": str(first_port), **variables},
        stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
    )


@timed
def test_the_demo_cluster_does_not_start_if_a_port_is_taken(node):
    """The script only waits for a fixed time, and the node must fail within it."""
    # The first node's HTTP port, and the last one's port for other nodes.
    for offset in (0, 1021):
        first = free_ports()
        with socket.create_server(("0.0.0.0", first + offset)):
            script = start_script(node, first)
            check_equal(PROCESSES.wait(script, TIMEOUT_S), 1, "exit status")
        text = script.stdout.read()
        check(f"port {first + offset}" in text.lower() and "Ctrl-C" not in text, text)


def test_the_demo_cluster_prints_how_to_start_a_killed_node_again(node):
    first, data = free_ports(), node.folder / "my data"
    script = start_script(node, first, DATA=str(data), http_proxy=f"http://127.0.0.1:{PORTS.take()}",
                          NACOS_AUTH_ENABLE="true")
    try:
        text = ""
        for line in script.stdout:
            text += line
            if line.startswith("Ctrl-C"):
                break
        pids = [int(x) for x in re.findall(r"process (\d+)", text)]
        commands = re.findall(r"start it again with: (.*)", text)
        check_equal((len(pids), len(commands)), (3, 3), text)
        os.kill(pids[1], signal.SIGKILL)
        wait_for(lambda: not pathlib.Path("/proc", str(pids[1])).exists(), "the killed node has ended")
        again = Node(node.binary, node.folder, node.log)
        again.port = first + 10
        again.process = PROCESSES.start(shlex.split(commands[1]), stdout=node.log, stderr=node.log)
        wait_for(again.is_ready, "the node that was killed is ready")
        wait_for(lambda: again.request("GET", "/nacre/admin/status")[0] != 503, "it knows its users")
        check_equal(again.request("GET", "/nacre/admin/status")[0], 403, "a request without a login")
        start_file = pathlib.Path(shlex.split(commands[1])[-1])
        secret = re.search(r"VALUE=(\w+)", start_file.read_text())[1]
        check_equal(start_file.stat().st_mode & 0o077, 0, "what others may do with the secret")
        command = pathlib.Path("/proc", str(again.process.pid), "cmdline").read_text()
        check(secret not in command, "the secret is in a command line")
        again.stop()
    finally:
        PROCESSES.end(script, signal.SIGTERM)
    check((data / str(first) / "store.db").exists(), "DATA keeps the data")
