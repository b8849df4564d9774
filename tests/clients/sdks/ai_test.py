"""Real SDKs and tools publish, find and follow MCP servers and A2A agents on three nodes with logins.

usage: ai_test.py --nacre PATH [--build FOLDER] [--only NAME]

A driver prints a line for each step. With `do: restart` or `do: remove KIND QUERY`, it asks the test
for something that SDKs can't do, and waits for a line.

Ends with exit status 1 if anything was wrong, 77 if no SDK can run here."""

import argparse
import os
import secrets
import subprocess
import sys
import tempfile
import threading
import urllib.parse
from pathlib import Path

HERE = Path(__file__).resolve().parent

from tests.clients.sdks import kits
from tests.harness.checks import Failed, check_equal, eventually
from tests.harness.nodes import cluster
from tests.harness.processes import PROCESSES
from tests.system.process.access import AUTH_ON, log_in, set_password

SKIPPED = 77
PATIENCE_S = 400
USER = "tools"


def python_driver(name):
    return lambda kit, addresses, folder: [kit.folder / "venv/bin/python", "-B", HERE / name, addresses, folder]


def java_driver(kit, addresses, folder):
    path = f"{kit.folder}/classes:{kit.folder}/dependency/*"
    subprocess.run(["javac", "-cp", path, "-d", folder, HERE / "java-ai/AiDriver.java"], check=True)
    return ["java", f"-Duser.home={folder}", "-cp", f"{folder}:{path}", "AiDriver", addresses]


DRIVERS = {
    kits.Java31: java_driver,
    kits.Java33: java_driver,
    kits.Python32: python_driver("python/ai_driver.py"),
    kits.McpTools: python_driver("python/mcp_tools_driver.py"),
}


def must(node, method, path, **parameters):
    status, text = node.request(method, path, **parameters)
    check_equal(status, 200, f"{method} {path}: {text}")


def start_cluster(program, folder, log, settings, password):
    """@param password of the administrator, and of a user who may use the AI registry and services"""
    nodes = cluster(str(program), folder, [log] * 3)
    for node in nodes:
        node.patience_s = 60
        node.launch(settings=settings)
    for node in nodes:
        node.await_ready()
    first = nodes[0]
    eventually(lambda: set_password(first, "nacos", password)[0] == 0, 60, "there is an administrator")
    first.token = log_in(first, "nacos", password)
    must(first, "POST", "/nacos/v3/auth/user", username=USER, password=password)
    must(first, "POST", "/nacos/v3/auth/role", username=USER, role=USER)
    for resource in ("public:*:ai/*", "public:*:naming/*"):
        must(first, "POST", "/nacos/v3/auth/permission", role=USER, resource=resource, action="rw")
    return nodes


def carry_out(request, nodes, settings):
    if request == "restart":
        for node in nodes:
            node.stop()
            node.start(same_data=True, settings=settings)
        return
    _, kind, query = request.split(" ", 2)
    must(nodes[0], "DELETE", f"/nacos/v3/admin/ai/{kind}", **dict(urllib.parse.parse_qsl(query)))


def run_driver(kit, program, folder, log):
    password = secrets.token_hex(8)
    can_log_in = not isinstance(kit, kits.Java33)  # its module for logins is from an older version
    settings = [AUTH_ON] if can_log_in else []
    nodes = start_cluster(program, folder, log, settings, password)
    command = DRIVERS[type(kit)](kit, ",".join(x.address for x in nodes), folder)
    login = {"DRIVER_USER": USER if can_log_in else "", "DRIVER_PASSWORD": password}
    driver = PROCESSES.start(command, env={**os.environ, "HOME": str(folder), **login}, text=True,
                             stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log)
    limit = threading.Timer(PATIENCE_S, driver.kill)
    limit.daemon = True
    limit.start()
    for line in driver.stdout:
        print(f"{kit.name}: {line}", end="", flush=True)
        if line.startswith("do: "):
            carry_out(line[4:].strip(), nodes, settings)
            print(file=driver.stdin, flush=True)
    check_equal(PROCESSES.wait(driver, 30), 0, f"exit status of {kit.name}")


def passes(kit, program):
    with tempfile.TemporaryDirectory() as folder, tempfile.TemporaryFile("w+") as log:
        try:
            kit.install(log)
            run_driver(kit, program, Path(folder), log)
            return True
        except (Failed, subprocess.CalledProcessError) as problem:
            log.seek(0)
            print(f"failed: {problem}\n{log.read()[-5000:]}")
            return False
        finally:
            PROCESSES.kill_all()


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--nacre", type=Path, required=True)
    parser.add_argument("--build", type=Path, default=HERE.parents[2] / "build/interop")
    parser.add_argument("--only", default="", help="a part of the name of an SDK")
    options = parser.parse_args()
    chosen = [kit(options.build.resolve()) for kit in DRIVERS if options.only in kit.name]
    results = [passes(kit, options.nacre.resolve()) for kit in chosen if not kit.missing_tool()]
    sys.exit(SKIPPED if not results else 0 if all(results) else 1)


if __name__ == "__main__":
    main()
