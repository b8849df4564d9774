"""Plays recorded scenarios against nodes of its own, which have default settings.

Without an option, all scenarios use one node. `--restarts` plays the first step of every scenario,
restarts the node, plays every second step, and so on. Clients of ephemeral instances come back after
a restart, and repeat their requests. `--nodes` sends the steps of a scenario to the nodes of a cluster
in turn: a GET is repeated until its answer is right, and a write is sent once its node knows the
earlier ones. A scenario ends before a step that can't hold with these options.

All answers must also agree with the OpenAPI document."""

import base64
import concurrent.futures
import os
import pathlib

from tests.harness import openapi, program
from tests.harness.checks import check
from tests.harness.nodes import start_all
from tests.system.recorded import answers, replay_auth
from tests.system.recorded.scenarios import (
    ConfigScenario,
    Scenario,
    await_earlier_writes,
    unfit_for_restarts,
    why_it_waits,
)

LOGINS_AT_A_TIME = 8


def side_by_side(scenarios, play):
    with concurrent.futures.ThreadPoolExecutor(len(scenarios)) as pool:
        list(pool.map(lambda x: x.in_time(play), scenarios))


def play_on_one(node, scenarios, test_node):
    node.binary = str(test_node or node.binary)
    node.start()
    side_by_side(scenarios, lambda x: x.play_all(node))
    if test_node:
        openapi.check_nothing_undescribed(node)
    node.stop()


def play_observed(node, scenarios, login):
    """An administrator makes the node record its callers, which must change no answer."""
    node.start()
    check(node.set_password("nacos", "secret")[0] == 0, "the administrator is created")
    admin = node.await_login("nacos", "secret")
    if login == "visitor":
        node.request("POST", "/nacos/v3/auth/user", accessToken=admin, username=login, password="secret")
        token = node.await_login(login, "secret")
        for scenario in scenarios:
            add_header(scenario.steps, "accessToken", token)
    side_by_side(scenarios, lambda x: x.play_all(node))
    callers = node.get("/nacre/admin/callers", accessToken=admin)["callers"]
    user = None if login == "none" else login
    check(any(x["user"] == user and x["needs"] for x in callers), f"the calls were not observed: {callers}")
    node.stop()


def add_header(steps, name, value):
    for step in steps:
        step["request"].setdefault("headers", {})[name] = value


def play_with_restarts(node, scenarios, how):
    node.start()
    for number in range(1, max(len(x.steps) for x in scenarios) + 1):
        if number > 1:
            node.stop() if how == "stop" else node.kill()
            node.start(same_data=True)
        ongoing = [x for x in scenarios if len(x.steps) >= number]
        side_by_side(ongoing, lambda x: x.play_after_restart(number, node))
    node.stop()


def play_on_cluster(nodes, scenarios):
    start_all(nodes)
    for node in nodes:
        await_earlier_writes(node, nodes)  # a node can be ready without a leader
    side_by_side(scenarios, lambda x: x.play_round(nodes))
    for node in nodes:
        node.stop()


# What the scenarios' `settings` mean.
AUTH_SETTINGS = {
    "auth": ["nacos.core.auth.enabled=true"],
    "default": ["nacos.core.auth.admin.enabled=true", "nacos.core.auth.console.enabled=true"],
    "off": [],
}


def play_with_logins(node, files):
    """Creates an administrator with the first scenario, if it does so, and restarts the node if the
    scenarios need other settings than that."""
    key = base64.b64encode(replay_auth.TOKEN_KEY).decode()
    node.options = ["--set", f"nacos.core.auth.plugin.nacos.token.secret.key={key}"]
    node.start(settings=AUTH_SETTINGS["auth"])
    code = node.read_secret("first-admin-code")
    scenarios = [replay_auth.Scenario(x, code) for x in files]
    fresh = [x for x in scenarios if x.content.get("fresh")]
    for x in fresh:
        x.play(node.address)
    if not fresh:
        password = replay_auth.ADMIN_PASSWORD
        node.request("POST", "/nacos/v1/auth/users/admin", code=code, password=password)
    settings = scenarios[0].content["settings"]
    if settings != "auth":
        node.stop()
        node.start(same_data=True, settings=AUTH_SETTINGS[settings])
    others = [x for x in scenarios if x not in fresh]
    with concurrent.futures.ThreadPoolExecutor(LOGINS_AT_A_TIME) as pool:
        list(pool.map(lambda x: x.play(node.address), others))
    node.stop()
    return scenarios


def files_of(paths):
    files = [file for x in paths for file in (sorted(x.rglob("*.json")) if x.is_dir() else [x])]
    check(files, f"no scenarios in {paths}")
    return files


def report(scenarios):
    cut = [x for x in scenarios if x.cut]
    for x in cut:
        print(f"left out {x.path} {x.cut}")
    failed = [x for x in scenarios if x.complaints]
    for x in failed:
        print(f"FAILED {x.path}", *x.complaints, sep="\n")
    passed = len(scenarios) - len(failed)
    print(f"{passed} passed, {len(failed)} failed, {len(cut)} cut short")
    check(not failed, f"{len(failed)} of {len(scenarios)} scenarios")


def test(run):
    options = run.options
    kind = ConfigScenario if options.config else Scenario
    if options.config:  # clients of beta versions come through a proxy, which a closed node refuses
        os.environ["NACOS_AUTH_ENABLE"] = "false"
    if options.auth:
        scenarios = [x for path in options.files for x in play_with_logins(run.node(), files_of([path]))]
    elif options.restarts:
        scenarios = [kind(x, unfit_for_restarts) for x in files_of(options.files)]
        play_with_restarts(run.node(), scenarios, options.restarts)
    elif options.observed:
        scenarios = [kind(x) for x in files_of(options.files)]
        play_observed(run.node(), scenarios, options.observed)
    elif options.nodes:
        scenarios = [kind(x, why_it_waits) for x in files_of(options.files)]
        play_on_cluster(run.cluster(options.nodes), scenarios)
    else:
        scenarios = [kind(x) for x in files_of(options.files)]
        play_on_one(run.node(), scenarios, options.test_node)
    report(scenarios)
    openapi.Document(openapi.printed_document(run.nacre)).check_answers(answers.ANSWERS)


def add_options(parser):
    ways = parser.add_mutually_exclusive_group()
    ways.add_argument("--restarts", choices=("stop", "kill"), help="end the node between steps with SIGTERM or SIGKILL")
    ways.add_argument("--nodes", type=int, metavar="COUNT", help="use a cluster")
    ways.add_argument("--observed", choices=("none", "visitor"),
                      help="the open node has an administrator. Calls have no login, or one without permissions")
    ways.add_argument("--auth", action="store_true", help="the scenarios have logins. Each folder gets its own node")
    ways.add_argument("--test-node", type=program.absolute, metavar="PROGRAM",
                      help="use this node, which knows whether handlers read parameters without a description")
    parser.add_argument("--config", action="store_true", help="the scenarios are about configurations or the AI registry")
    parser.add_argument("files", nargs="+", type=pathlib.Path, metavar="FILE_OR_FOLDER")


if __name__ == "__main__":
    program.main(test, __doc__, add_options)
