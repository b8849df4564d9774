"""Compares the instructions per request of two builds of nacre, counted by Valgrind's callgrind.

One client sends one request at a time, so the figures hardly depend on the load of this machine.
They include all threads of the node, but not the kernel. The cheapest of several rounds counts,
because the others contain periodic work.
"""

import argparse
import http.client
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import urllib.parse
from collections.abc import Callable, Iterator
from contextlib import contextmanager

from bench.grpc_load import Client, query, registration
from bench.http_load import Fleet
from bench.server import ROOT, SETTINGS, await_ready, stop_on_signals
from tests.harness.grpc_wire import payload
from tests.harness.nodes import AUTH_ON, Node
from tests.harness.processes import PROCESSES
from tests.harness.users import add_user, create_admin
from tests.system.ai import resources

Cases = dict[str, Callable[[int], None]]  # each sends the request with this number
FLEET = Fleet(100, 1000)
HEADERS = {"User-Agent": "Nacos-Java-Client:v1.4.2", "Client-Version": "1.4.2",
           "Content-Type": "application/x-www-form-urlencoded;charset=UTF-8"}


def weight_of(number: int) -> int:
    """Each pass over the instances has another weight, so that each registration is a change."""
    return 2 + number // FLEET.instances


def yaml_of(number: int) -> str:
    """4 kB of settings as applications have them, for the cost of the syntax check."""
    routes = "".join(f"""\
    # The route of team {x}.
    route-{x:02}:
      uri: lb://service-{x:02}
      paths: ["/api/v1/service-{x:02}/**", /status]
      timeout: ${{TIMEOUT:2s}}
      filters:
        - name: Retry
          retries: 3
""" for x in range(20))
    return f"release: {number}\ngateway:\n  routes:\n{routes}"


def http_cases(node: Node, token: str) -> Cases:
    connection = http.client.HTTPConnection(node.address, timeout=60)
    headers = HEADERS | ({"accessToken": token} if token else {})

    def send(method: str, path: str, number: int, **more: object) -> None:
        form = urllib.parse.urlencode({"serviceName": name_of(number), "namespaceId": "public", **more})
        path, body = (f"{path}?{form}", None) if method == "GET" else (path, form)
        connection.request(method, "/nacos/v1/ns/instance" + path, body, headers)
        response = connection.getresponse()
        text = response.read()
        if response.status != 200 or b'"code":20404' in text:
            raise SystemExit(f"{method} {path}: {response.status} {text!r}")

    def name_of(number: int) -> str:
        return "DEFAULT_GROUP@@" + FLEET.service(number)

    def register(number: int) -> None:
        send("POST", "", number, ip=FLEET.ip(number % FLEET.instances), port=8080, weight=weight_of(number),
             metadata=json.dumps(FLEET.metadata))

    def beat(number: int) -> None:
        ip = FLEET.ip(number % FLEET.instances)
        body = {"cluster": "DEFAULT", "ip": ip, "port": 8080, "serviceName": name_of(number)}
        send("PUT", "/beat", number, ip=ip, port=8080, beat=json.dumps(body))

    def publish(number: int, extension: str, content: str) -> None:
        form = {"dataId": f"app-{number % FLEET.services}{extension}", "group": "G", "content": content}
        connection.request("POST", "/nacos/v1/cs/configs", urllib.parse.urlencode(form), headers)
        if (text := connection.getresponse().read()) != b"true":
            raise SystemExit(f"a publish failed: {text!r}")

    return {"register": register, "beat": beat, "query": lambda number: send("GET", "/list", number),
            "publish": lambda number: publish(number, "", f"{number:01000}"),
            "yaml": lambda number: publish(number, ".yaml", yaml_of(number))}


def grpc_cases(node: Node, token: str) -> Cases:
    # A client has at most one instance of a service.
    clients = [Client(node.port + 1000) for _ in range(FLEET.instances // FLEET.services)]

    def send(number: int, message: bytes) -> None:
        client = clients[number % FLEET.instances // FLEET.services]
        client.send([message])
        if b'"resultCode":200' not in (answer := client.finish()):
            raise SystemExit(f"a gRPC call failed: {answer!r}")

    return {
        "register": lambda x: send(x, registration(FLEET, x % FLEET.instances, weight_of(x), token)),
        "beat": lambda x: send(x, payload("HealthCheckRequest", {})),
        "query": lambda x: send(x, query(FLEET, x, token)),
    }


def poll_cases(node: Node, token: str) -> Cases:
    """Polls that get 304, beside reads of a small configuration."""
    node.token = token
    node.publish("app.yaml", "timeout: 3s")
    resources.release_prompt(node, "support", "1.0.0", "Be kind. " * 200)
    resources.release(node, resources.SKILLS, resources.packed(resources.skill("pdf", files={"a": b"a" * 100_000})))
    prompt = json.loads(resources.as_client(node, resources.PROMPT, "support").body)["data"]["md5"]
    skill = resources.as_client(node, resources.SKILLS, "pdf").headers["X-Nacos-Skill-Md5"]
    connection = http.client.HTTPConnection(node.address, timeout=60)

    def reader(target: str, status: int) -> Callable[[int], None]:
        def read(_: int) -> None:
            connection.request("GET", target, headers=HEADERS | ({"accessToken": token} if token else {}))
            response = connection.getresponse()
            text = response.read()
            if response.status != status or (text and b"timeout: 3s" not in text):
                raise SystemExit(f"{target}: {response.status} {text!r}")

        return read

    return {"config-v1": reader("/nacos/v1/cs/configs?tenant=public&group=G&dataId=app.yaml", 200),
            "config-v3": reader("/nacos/v3/client/cs/config?namespaceId=public&groupName=G&dataId=app.yaml", 200),
            "prompt": reader(f"{resources.CLIENT}/prompt?namespaceId=public&promptKey=support&md5={prompt}", 304),
            "skill": reader(f"{resources.CLIENT}/skills?namespaceId=public&name=pdf&md5={skill}", 304)}


PARTS = {"http": http_cases, "grpc": grpc_cases, "poll": poll_cases}


@contextmanager
def under_callgrind(program: str, folder: pathlib.Path, settings: list[str]) -> Iterator[Node]:
    node = Node(os.path.abspath(program), folder, sys.stderr)
    node.runner = ["valgrind", "--quiet", "--tool=callgrind", f"--callgrind-out-file={folder}/profile"]
    node.options = ["--mode", "standalone", "--server-ip", "127.0.0.1", "--log-level", "error"]
    node.launch(settings=[*SETTINGS, *settings])
    try:
        await_ready(node)
        yield node
    finally:
        PROCESSES.end(node.process)


def control(node: Node, command: str) -> None:
    subprocess.run(["callgrind_control", command, str(node.process.pid)], check=True, capture_output=True)


def count(node: Node, send: Callable[[int], None], first: int) -> tuple[float, str]:
    """Sends a request for each instance. Returns the instructions per request, and the profile."""
    control(node, "--zero")
    for number in range(first, first + FLEET.instances):
        send(number)
    control(node, "--dump")
    (path,) = node.folder.glob("profile.*")
    profile = path.read_text()
    path.unlink()
    return int(re.findall(r"^summary: (\d+)", profile, re.M)[0]) / FLEET.instances, profile


def measure(program: str, part: str, wanted: list[str], rounds: int, profiles: pathlib.Path | None,
            settings: list[str], logins: str | None) -> dict[str, float]:
    """Returns the instructions per request of each wanted case, in its cheapest round."""
    figures = {}
    settings = [*settings, AUTH_ON] if logins == "required" else settings
    with tempfile.TemporaryDirectory() as name, under_callgrind(program, pathlib.Path(name), settings) as node:
        token = add_user(node, create_admin(node), "shop", ("public:*:*", "rw")) if logins else ""
        for case, send in PARTS[part](node, token).items():
            if case not in wanted and (wanted or case == "yaml"):  # it would double the time of a run
                continue
            for number in range(FLEET.instances):  # creates the instances, and fills caches
                send(number)
            figures[case], profile = min(count(node, send, FLEET.instances * (x + 1)) for x in range(rounds))
            if profiles:
                profiles.mkdir(parents=True, exist_ok=True)
                (profiles / f"{part}-{case}").write_text(profile)
    return figures


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--nacre", default=os.environ.get("NACRE", ROOT / "build/release/nacre"),
                        help="the program (default: $NACRE, or the release build)")
    parser.add_argument("--before", default=os.environ.get("BEFORE"),
                        help="another build to compare with (default: $BEFORE)")
    parser.add_argument("--rounds", type=int, default=5, help="of each case (default: 5)")
    parser.add_argument("--profiles", type=pathlib.Path, metavar="FOLDER",
                        help="saves the profiles of the first program, for callgrind_annotate")
    parser.add_argument("--set", action="append", default=[], metavar="KEY=VALUE",
                        help="an option of the first program only")
    parser.add_argument("--publishes", dest="cases", action="store_const", const=["publish", "yaml"],
                        default=[], help="only the publishes of a text and of YAML")
    parser.add_argument("--polls", action="store_true",
                        help="only polls of a prompt and a skill that get 304, and reads of a configuration")
    parser.add_argument("--logins", choices=["required", "observed"],
                        help="sends a user's token to nodes with authentication, or to open ones")
    options = parser.parse_args()
    stop_on_signals()
    print(f"{'per request:':14} {'nacre':>9}" + (f" {'before':>9}  ratio" if options.before else ""))
    for part in ["poll"] if options.polls else ["http"] if options.cases else ["http", "grpc"]:
        now = measure(options.nacre, part, options.cases, options.rounds, options.profiles, options.set, options.logins)
        before = options.before and measure(options.before, part, options.cases, options.rounds, None, [],
                                            options.logins)
        for case, figure in now.items():
            other = f" {before[case]:9,.0f}  {figure / before[case]:.3f}" if before else ""
            print(f"{part + ' ' + case:14} {figure:9,.0f}{other}", flush=True)


if __name__ == "__main__":
    main()
