"""Schemathesis sends valid and invalid requests for the operations of the OpenAPI document to a new node."""

import json
import re
import subprocess

from tests.harness import openapi, program
from tests.harness.checks import TIMEOUT_S, Unavailable, check, check_equal
from tests.harness.linux import has_own_network
from tests.system.openapi import tools, world

# These drain the node, make an actor fail, or make the node call others.
LEFT_OUT = re.compile(r"POST /nacre/admin/(drain|actors/\{id}/restart|(bridges|sites)(/preview)?)")
CHECKS = ("status_code_conformance", "response_headers_conformance", "body_conforms", "no_fault_of_the_server",
          "still_logged_in")


def write_document(run, node):
    document = node.get("/nacre/admin/openapi.json")
    for path, methods in document["paths"].items():
        for method in list(methods):
            route = f"{method.upper()} {path}"
            if LEFT_OUT.fullmatch(route) or not re.search(run.options.only, route):
                del methods[method]
    file = run.folder / "openapi.json"
    file.write_text(json.dumps(document))
    return file


def fuzz(run, node):
    """@returns the exit status"""
    options, url = run.options, f"http://{node.address}"
    command = [options.tools / "schemathesis", "run", write_document(run, node), f"--url={url}", "--no-color",
               f"--header=Authorization: Bearer {node.token}", "--generation-with-security-parameters=false",
               f"--seed={options.seed}", f"--max-examples={options.examples}", f"--phases={options.phases}",
               f"--checks={','.join(CHECKS)}", f"--request-timeout={TIMEOUT_S}", "--max-redirects=0", "--mode=all",
               "--generation-database=none", "--no-shrink", "--suppress-health-check=all", "--warnings=off"]
    environment = {"PYTHONPATH": str(program.ROOT), "PYTHONHASHSEED": "0", "PYTHONUTF8": "1", "COLUMNS": "120",
                   "SCHEMATHESIS_HOOKS": "tests.system.openapi.schemathesis_hooks",
                   "FUZZED_NODE": url, "FUZZED_TOKEN": node.token}
    return subprocess.run(command, cwd=run.folder, env=environment, check=False).returncode


def test(run):
    if not has_own_network():
        raise Unavailable("random requests need a network with only loopback")
    node = run.node()
    node.binary = str(run.options.test_node)
    world.start_with_login(node)
    world.add_example_data(node)
    for kind in world.RESOURCES:
        world.reset_resource(node, kind)
    status = fuzz(run, node)
    check(node.is_ready(), "the node is no longer ready")
    check(node.get("/nacre/admin/me")["admin"] and world.log_in(node), "the login no longer works")
    actors = node.get("/nacre/admin/actors", limit=10_000)["actors"]
    check_equal([x for x in actors if x["restarts"] or x["state"] != "running"], [], "failed actors")
    openapi.check_nothing_undescribed(node)
    node.stop()
    check_equal(status, 0, "exit status of Schemathesis")


def add_options(parser):
    parser.add_argument("--test-node", type=program.absolute, metavar="PROGRAM", help="nacre with routes for tests",
                        default=program.ROOT / "build/release/tests/nacre_test_node")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--examples", type=int, default=15, metavar="COUNT", help="random requests for each operation")
    parser.add_argument("--phases", default="examples,fuzzing", help="those of Schemathesis (default: %(default)s)")
    parser.add_argument("--only", default="", metavar="PATTERN", help="only routes that match, such as 'GET /nacre'")


def install(options):
    options.tools = tools.python_tools(options.downloads)


if __name__ == "__main__":
    program.main(test, __doc__, add_options, install)
