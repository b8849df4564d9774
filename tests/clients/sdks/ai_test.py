"""Real SDKs and tools publish, find and follow MCP servers and A2A agents on three nodes with logins.

A driver prints a line for each step. With `do: restart` or `do: remove KIND QUERY`, it asks the test
for something that SDKs can't do, and waits for a line."""

import os
import secrets
import subprocess
import threading
import urllib.parse
from pathlib import Path

from tests.clients.sdks import kits
from tests.harness.checks import TIMEOUT_S, check_equal, wait_for
from tests.harness.network import become_a_host
from tests.harness.nodes import AUTH_ON, start_all
from tests.harness.processes import PROCESSES
from tests.harness.program import main
from tests.harness.report import Report

HERE = Path(__file__).resolve().parent
DRIVER_TIMEOUT_S = 400
RESOURCES = ("public:*:ai/*", "public:*:naming/*")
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


def has_permissions(node):
    _, text = node.request("GET", "/nacos/v3/auth/permission/list", role=USER, pageNo=1, pageSize=10)
    return all(x in text for x in RESOURCES)


def start_cluster(nodes, settings, password):
    """@param password of the administrator, and of a user who may use the AI registry and services"""
    start_all(nodes, settings=settings)
    first = nodes[0]
    wait_for(lambda: first.set_password("nacos", password)[0] == 0, "there is an administrator")
    first.token = first.log_in("nacos", password)
    must(first, "POST", "/nacos/v3/auth/user", username=USER, password=password)
    must(first, "POST", "/nacos/v3/auth/role", username=USER, role=USER)
    for resource in RESOURCES:
        must(first, "POST", "/nacos/v3/auth/permission", role=USER, resource=resource, action="rw")
    for node in nodes:
        node.token = first.token
        wait_for(lambda: has_permissions(node), f"{node.address} has the permissions")


def carry_out(request, nodes, settings):
    if request == "restart":
        for node in nodes:
            node.stop()
            node.start(same_data=True, settings=settings)
        return
    _, kind, query = request.split(" ", 2)
    must(nodes[0], "DELETE", f"/nacos/v3/admin/ai/{kind}", **dict(urllib.parse.parse_qsl(query)))


def run_driver(run, kit):
    folder, log = run.new_folder(kit.folder.name), run.log(kit.folder.name)
    nodes = run.cluster(3, f"{kit.folder.name}-node")
    try:
        drive(kit, nodes, folder, log)
    finally:
        PROCESSES.kill_all()  # the next driver has its own nodes
    run.close_logs([log, *(x.log for x in nodes)])


def drive(kit, nodes, folder, log):
    password = secrets.token_hex(8)
    can_log_in = not isinstance(kit, kits.Java33)  # its module for logins is from an older version
    settings = [AUTH_ON] if can_log_in else []
    start_cluster(nodes, settings, password)
    command = DRIVERS[type(kit)](kit, ",".join(x.address for x in nodes), folder)
    login = {"DRIVER_USER": USER if can_log_in else "", "DRIVER_PASSWORD": password}
    driver = PROCESSES.start(command, env={**os.environ, "HOME": str(folder), **login}, text=True,
                             stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log)
    limit = threading.Timer(DRIVER_TIMEOUT_S, driver.kill)
    limit.daemon = True
    limit.start()
    for line in driver.stdout:
        print(f"{kit.name}: {line}", end="", flush=True)
        if line.startswith("do: "):
            carry_out(line[4:].strip(), nodes, settings)
            print(file=driver.stdin, flush=True)
    check_equal(PROCESSES.wait(driver, TIMEOUT_S), 0, f"exit status of {kit.name}")


def add_options(parser):
    parser.add_argument("--only", default="", metavar="NAME", help="a part of the name of an SDK")


def install(options):
    options.kits = kits.install_usable([x for x in DRIVERS if options.only in x.name], options)


def test(run):
    become_a_host()
    report = Report()
    for kit in run.options.kits:
        report.attempt(kit.name, run_driver, run, kit)
    report.conclude()


if __name__ == "__main__":
    main(test, __doc__, add_options, install, own_network=False)
