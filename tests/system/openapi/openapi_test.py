"""The OpenAPI document against a real node, and the tour of docs/applications/tour.md."""

import json
import os
import re
import subprocess
import sys

from tests.harness import cases, openapi, program
from tests.harness.checks import TIMEOUT_S, Failed, Unavailable, check, check_equal, wait_for
from tests.harness.ports import PORTS
from tests.system.openapi import guide, server_errors, world
from tests.system.openapi.examples import Examples

SERVED = "/nacre/admin/openapi.json"
# Reads find what was created, and removals come last.
METHODS = ("POST", "GET", "PUT", "PATCH", "DELETE")
MISSING_PARAMETER = re.compile(r'"code":10000\b|is required|is not present')
# By the start of operation IDs: parameters that are needed unless another is sent, which OpenAPI can't express.
ALTERNATIVES = {
    "createUser": {"password": "my-password"},
    "listPermissionsV1": {"search": "accurate", "pageNo": 1, "pageSize": 10},
    "(get|delete)McpServer": {"mcpName": "weather"},
    "(get|set)ConfigCapacity": {"group": "pay", "groupName": "pay", "quota": 100},
    "(set|remove)Overrides|explainInstances": {"service": "shop", "weight": 2},
    "submitDraft|checkConfig": {"content": "timeout: 3s"},
}


def printed(run):
    return openapi.Document(openapi.printed_document(run.nacre))


def play_tour(node, skips_login=False):
    program.require("curl", "jq")
    lines = guide.tour_lines()
    commands = [x[2:].replace("localhost:8848", node.address) for x in lines if x.startswith("$ ")]
    check(commands, "the page has no tour")
    if skips_login:
        del commands[1]
    script = "\necho\n".join([*commands, "wait"])  # responses end without a line break
    (node.folder / ".curlrc").touch()  # that of the user may name a proxy
    environment = {"PATH": os.environ["PATH"], "PASSWORD": world.PASSWORD, "CURL_HOME": node.folder}
    output = subprocess.check_output(["bash", "-ec", script], env=environment, text=True, timeout=TIMEOUT_S)
    check_equal([x for x in output.splitlines() if x], [x for x in lines if not x.startswith("$ ")], "the tour")
    content = node.request("GET", "/nacos/v1/cs/configs", dataId="app.yaml", group="DEFAULT_GROUP")[1]
    check_equal(content, "timeout: 5s", "the configuration after the tour")
    node.stop()


def test_tour(run):
    play_tour(world.start_with_login(run.node()))


def test_tour_without_authentication(run):
    node = run.node()
    node.start()
    play_tour(node, skips_login=True)


def test_every_operation_with_its_examples(run):
    document = printed(run)
    node = run.node()
    node.binary = str(run.options.test_node)
    world.start_with_login(node)
    # Bridges get a port of this test.
    examples = Examples(document, {"servers": f"127.0.0.1:{PORTS.take()}"})
    exchanges, faults = [], []
    for method, path in sorted(document.operations, key=lambda x: METHODS.index(x[0])):
        if not exchanges or method == "DELETE" or method != exchanges[-1].method:
            world.add_example_data(node)
        name = document.operations[method, path]["operationId"]
        more = next((values for pattern, values in ALTERNATIVES.items() if re.match(pattern, name)), {})
        resource = world.prepare_resource(node, method, path)
        examples.file = world.ARCHIVES.get(resource, b"any file")
        try:
            x = examples.send(node, method, path, **more)
        except Failed as reason:
            faults.append(f"{method} {path}: {reason}")
            continue
        exchanges.append(x)
        if run.options.verbose:
            print(f"{x.status} {method} {x.target} {x.text[:160]!r}")
        lacks_parameter = x.status == 400 and MISSING_PARAMETER.search(x.text)
        if lacks_parameter or (resource and x.status != 200) or server_errors.is_fault(method, path, x.status, x.text):
            faults.append(f"{method} {x.target}: {x.status} {x.text}")
        if method == "GET" and path.startswith("/nacre/admin"):
            exchanges.append(examples.send(node, method, path, node="all", **more))
        if (method, path) == ("PUT", "/nacre/admin/review"):
            examples.send(node, "DELETE", path)  # or nothing could be published afterwards
    check(not faults, "\n".join(["examples that don't work:", *faults]))
    document.check_answers(exchanges)
    openapi.check_nothing_undescribed(node)
    check(node.get("/nacre/admin/me")["admin"], "the login is lost")
    node.stop()


def parts_with_examples(part, place=""):
    """The place, the schema and the example of each."""
    if isinstance(part, dict) and "example" in part:
        yield place, part.get("schema", part), part["example"]
    children = part.items() if isinstance(part, dict) else enumerate(part) if isinstance(part, list) else ()
    for name, child in children:
        if name != "example":
            yield from parts_with_examples(child, f"{place} {name}")


def require_jsonschema():
    if not openapi.jsonschema:
        raise Unavailable("this Python lacks jsonschema")


def test_examples_match_their_schemas(run):
    require_jsonschema()
    document = printed(run)
    found = [f"{place}: {why}" for place, schema, example in parts_with_examples(document.root)
             for why in document.violations(schema, example)]
    check(not found, "\n".join(found))


def test_wrong_answers_are_noticed(run):
    require_jsonschema()
    document = printed(run)
    route = "GET", "/nacos/v3/client/ns/instance/list"
    for answer in (
        (200, "application/json", '{"code":0,"data":[{"ip":"10.0.0.1","port":"80"}]}'),
        (200, "application/json", '{"code":null}'),
        (200, "application/json", "ok"),
        (200, "text/plain", "ok"),
        (201, "application/json", '{"code":0}'),
        (400, "application/json", "{}"),
    ):
        found = document.contradictions(document.operations[route], openapi.Exchange(*route, *answer))
        check(found, f"{answer} passes")


def test_served_document_needs_a_login(run):
    node = world.start_with_login(run.node())
    wanted = printed(run).root
    check_equal(wanted["servers"][0]["url"], "http://127.0.0.1:8848", "the printed server")
    served = node.get(SERVED)
    check_equal(served["servers"][0]["url"], "/", "the served server")
    check(served | {"servers": wanted["servers"]} == wanted, "the served document differs from the printed one")
    node.token = ""
    check_equal(node.request("GET", SERVED)[0], 403, "status without a login")
    node.stop()


def test_served_document_has_the_context_path(run):
    paths = printed(run).root["paths"]
    for context in ("/registry", ""):
        node = run.node()
        node.launch(settings=[f"server.servlet.contextPath={context or '/'}"])
        wait_for(lambda: node.request("GET", f"{context}/v1/console/health/readiness")[0] == 200, "the node is ready")
        wanted = {re.sub("^/nacos", context, x) or "/" for x in paths}
        check_equal(wanted ^ set(node.get(SERVED)["paths"]), set(), f"paths that differ with '{context}'")
        node.stop()


def test_console_port_describes_only_its_calls(run):
    node, port = run.node(), PORTS.take()
    node.start(settings=[f"nacos.console.port={port}"])
    node.get(SERVED)  # the main port's document must not be reused
    node.port = port
    document = openapi.Document(json.dumps(node.get(SERVED)))
    routes = {x["operationId"]: route for route, x in document.operations.items()}
    check("registerInstanceClientV3" not in routes, "the console port describes a call for clients")
    for name in ("listActors", "listNamespacesConsoleV3"):
        check_equal(node.request(*routes[name])[0], 200, name)
    node.stop()


def add_options(parser):
    parser.add_argument("--test-node", type=program.absolute, metavar="PROGRAM", help="nacre with routes for tests",
                        default=program.ROOT / "build/release/tests/nacre_test_node")
    parser.add_argument("--verbose", action="store_true", help="print the answer to each example")
    cases.add_names(parser)


def test(run):
    cases.run_cases(cases.cases_of(sys.modules[__name__], names=run.options.names), lambda case: case(run), at_a_time=2)


if __name__ == "__main__":
    program.main(test, __doc__, add_options)
