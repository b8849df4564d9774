"""The C++ client with a real Nacos: the scenarios of client/tests/real/, over each protocol that the server has."""

import json
import os
import re
import secrets
import subprocess
import sys

from tests.harness import web
from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import Unavailable, check, check_equal, wait_for
from tests.harness.peers import nacos
from tests.harness.processes import PROCESSES, kill_descendants
from tests.harness.program import ROOT, absolute, main

NAMESPACE = "dev"
# Only ends a suite that would hang. Each of its steps has a limit of its own.
SUITE_TIMEOUT_S = 900
# The line with which a scenario asks for a restart.
RESTART = "restart the server\n"


def test_clients_work_with_logins_and_across_a_restart(run):
    server = nacos.start(run)
    administrator = ("", server.user, server.password)
    developer = add_user_of_one_namespace(server)
    suites = ("services", "configurations", "connections")
    finish([x for suite in suites for x in start_suite(run, server, suite, [administrator, developer])])

    programs = start_suite(run, server, "restart", [developer])
    for x in programs:
        x.await_wish_to_restart()
    server.kill()
    server.start()
    for x in programs:
        x.resume()
    finish(programs)


def test_a_server_without_authentication_accepts_any_login(run):
    server = nacos.start(run, auth=False)
    finish(start_suite(run, server, "without authentication", [("", "stranger", secrets.token_hex(16))]))


class Scenarios:
    """A process that runs one suite. `login` is a namespace, a user and a password."""

    def __init__(self, run, suite, address, version, protocol, login):
        namespace, user, password = login
        self.name = f"{suite}: Nacos {version}, protocol {protocol}, user {user}"
        variables = {"SERVER": address, "VERSION": version, "PROTOCOL": protocol, "NAMESPACE": namespace,
                     "USER": user, "PASSWORD": password, "LOCK": str(run.folder / "writing.lock")}
        self.process = PROCESSES.start(
            [run.options.scenarios, f"--test-suite={suite}", "--no-intro", "--no-colors"], text=True,
            env={**os.environ, **{f"SCENARIO_{name}": value for name, value in variables.items()}},
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=run.log(f"client-{protocol}-{user}"))

    def await_wish_to_restart(self):
        line = self.process.stdout.readline()
        if line != RESTART:
            check_equal(line + self.process.stdout.read(), RESTART, self.name)

    def resume(self):
        print("restarted", file=self.process.stdin, flush=True)

    def has_passed(self):
        report, _ = self.process.communicate(timeout=SUITE_TIMEOUT_S)
        # doctest also succeeds if no test has such a name.
        has_passed = self.process.returncode == 0 and not re.search(r"assertions: +0 ", report)
        print(f"passed {self.name}" if has_passed else f"failed {self.name}\n{report}")
        return has_passed


def start_suite(run, server, suite, logins):
    version = version_of(server)
    # With `any`, the client chooses: gRPC, or HTTP for Nacos 1.
    protocols = ["any"] if version.startswith("1.") or not has_http_api(server) else ["any", "http"]
    return [Scenarios(run, suite, server.address, version, protocol, x) for protocol in protocols for x in logins]


def finish(programs):
    check(all([x.has_passed() for x in programs]), "scenarios have failed")


def version_of(server):
    state = json.loads(request_of_any_version(server, "GET", "v3/admin/core/state", "v1/console/server/state"))
    return state.get("data", state)["version"]


def has_http_api(server):
    return server.request("GET", "/nacos/v1/ns/operator/metrics")[0] == 200


def add_user_of_one_namespace(server):
    """@returns its login"""
    user, role, password = "developer", "developers", secrets.token_hex(16)
    request_of_any_version(server, "POST", "v3/admin/core/namespace", "v1/console/namespaces", namespaceId=NAMESPACE,
                           customNamespaceId=NAMESPACE, namespaceName=NAMESPACE)
    for what, form in (
        ("user", {"username": user, "password": password}),
        ("role", {"role": role, "username": user}),
        ("permission", {"role": role, "resource": f"{NAMESPACE}:*:*", "action": "rw"}),
    ):
        # Nacos checks each step against a cache, which it fills from time to time.
        wait_for(lambda: accepted_text(server, "POST", (f"v3/auth/{what}", f"v1/auth/{what}s"), form), f"a new {what}")
    wait_for(lambda: may_read(server, server.log_in(user, password)), f"{user} may read in {NAMESPACE}")
    return NAMESPACE, user, password


def may_read(server, token):
    answers = [web.request(server.address, "GET", f"/nacos/{x}", accessToken=token, namespaceId=NAMESPACE,
                           serviceName="shop") for x in ("v3/client/ns/instance/list", "v1/ns/instance/list")]
    return any(status == 200 for status, _ in answers)


def accepted_text(server, method, paths, form):
    """@returns the answer at the first path that accepts the request, or None"""
    answers = (server.request(method, f"/nacos/{x}", **form) for x in paths)
    return next((text for status, text in answers if status == 200), None)


def request_of_any_version(server, method, *paths, **form):
    text = accepted_text(server, method, paths, form)
    check(text, f"Nacos accepts none of {paths}")
    return text


def add_options(parser):
    parser.add_argument("--scenarios", type=absolute, metavar="PROGRAM",
                        default=ROOT / "build/release/client/tests/nacre_client_scenarios",
                        help="the compiled scenarios (default: the release build)")
    nacos.add_options(parser)
    add_names(parser)


def test(run):
    if run.options.nacos:
        raise Unavailable("needs a Nacos to which it may add users, and whose process it controls")

    def play(case):
        try:
            case(run)
        finally:
            kill_descendants()

    run_cases(cases_of(sys.modules[__name__], names=run.options.names), play)


if __name__ == "__main__":
    main(test, __doc__, add_options, nacos.install)
