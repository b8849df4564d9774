"""Real SDKs and tools use the AI registry on three nodes with logins.

A driver prints a line for each step. It asks the test for what SDKs can't do, and waits for a line:

do: restart                 restarts all nodes
do: remove KIND QUERY       removes an MCP server or an agent
do: release KIND VERSION    of a prompt, a skill or an AgentSpec. The first version gets the label `stable`
do: await-304 TEXT          waits until a call with this text in its path or type has got 304"""

import os
import re
import secrets
import subprocess
import sys
import threading
import urllib.parse
from pathlib import Path

from tests.clients.sdks import kits
from tests.harness.checks import TIMEOUT_S, Failed, check_equal, wait_for
from tests.harness.network import become_a_host
from tests.harness.nodes import AUTH_ON, METRICS, start_all
from tests.harness.processes import PROCESSES
from tests.harness.program import main
from tests.harness.report import Report
from tests.system.ai import resources
from tests.system.ai.concurrent_changes import catch_up
from tests.system.ai.registry import data_of

HERE = Path(__file__).resolve().parent
DRIVER_TIMEOUT_S = 400
RESOURCES = ("public:*:ai/*", "public:*:naming/*")
USER = "tools"


def python_driver(name):
    return lambda kit, addresses, folder: [kit.folder / "venv/bin/python", "-B", HERE / name, addresses, folder]


def java_driver(name):
    def command(kit, addresses, folder):
        # The SDK has its own copies of classes that are also in other modules.
        path = f"{kit.folder}/dependency/nacos-client-{kit.version}.jar:{kit.folder}/classes:{kit.folder}/dependency/*"
        sources = [HERE / f"java-ai/{x}.java" for x in (name, "Steps")]
        subprocess.run(["javac", "-encoding", "UTF-8", "-cp", path, "-d", folder, *sources], check=True)
        return ["java", f"-Duser.home={folder}", "-cp", f"{folder}:{path}", name, addresses]

    return command


def cli_driver(kit, addresses, folder):
    return [sys.executable, "-B", HERE / "python/nacos_cli_driver.py", kit.program(), addresses.split(",")[0], folder]


DRIVERS = {
    kits.Java31: [java_driver("AiDriver")],
    kits.Java33: [java_driver("AiDriver"), java_driver("ListeningDriver")],
    kits.Python32: [python_driver("python/ai_driver.py")],
    kits.McpTools: [python_driver("python/mcp_tools_driver.py")],
    kits.Java32ForSkills: [java_driver("LoadingDriver"), java_driver("MaintainerDriver")],
    kits.NacosCli: [cli_driver],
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


def release(nodes, kind, version):
    node, files = nodes[0], {"ref/version.txt": version.encode()}
    name = {resources.PROMPT: "support", resources.SKILLS: "pdf-tools", resources.SPECS: "reviewer"}[kind]
    if kind == resources.PROMPT:
        variables = '[{"name":"name","defaultValue":"you"}]'
        resources.release_prompt(node, name, version, "你好 {{name}}, from " + version, variables=variables)
    else:
        files = resources.skill(name, version, files) if kind == resources.SKILLS else resources.agent_spec(name, files)
        check_equal(resources.release(node, kind, resources.packed(files)), version, "the new version")
    data_of(resources.change(node, "PUT", kind, "/labels", name, labels='{"stable":"0.0.1"}'))
    for x in nodes:
        catch_up(x)


def has_sent_304(node, text):
    series = re.findall(r"^nacre_\w+_request_seconds_count({.*}) [1-9]", node.request("GET", METRICS)[1], re.MULTILINE)
    return any('"304"' in x and text in x for x in series)


def carry_out(request, nodes, settings):
    match request.split(" ", 2):
        case ["restart"]:
            for node in nodes:
                node.stop()
                node.start(same_data=True, settings=settings)
        case ["remove", kind, query]:
            must(nodes[0], "DELETE", f"/nacos/v3/admin/ai/{kind}", **dict(urllib.parse.parse_qsl(query)))
        case ["release", kind, version]:
            release(nodes, kind, version)
        case ["await-304", text]:
            wait_for(lambda: any(has_sent_304(x, text) for x in nodes), f"{text} gets 304")
        case _:
            raise Failed(f"the driver asks for {request}")


def run_drivers(run, kit):
    for command_of in DRIVERS[type(kit)]:
        folder, log = run.new_folder(kit.folder.name), run.log(kit.folder.name)
        nodes = run.cluster(3, f"{kit.folder.name}-node")
        try:
            drive(kit, command_of(kit, ",".join(x.address for x in nodes), folder), nodes, folder, log)
        finally:
            PROCESSES.kill_all()  # the next driver has its own nodes
        run.close_logs([log, *(x.log for x in nodes)])


def drive(kit, command, nodes, folder, log):
    password = secrets.token_hex(8)
    settings = [AUTH_ON]
    start_cluster(nodes, settings, password)
    login = {"DRIVER_USER": USER, "DRIVER_PASSWORD": password}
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
        report.attempt(kit.name, run_drivers, run, kit)
    report.conclude()


if __name__ == "__main__":
    main(test, __doc__, add_options, install, own_network=False)
