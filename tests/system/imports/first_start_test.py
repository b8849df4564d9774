"""The first import of three nodes, which are killed at random moments. No client may see a part of
it, and it must never undo a later change."""

import asyncio
import contextlib
import http.client
import random
import sys
import threading
import time

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import TIMEOUT_S, check, check_equal, throughout, wait_for
from tests.harness.grpc_wire import connect, connect_sdk
from tests.harness.nodes import AUTH_ON, CONFIGS, start_all
from tests.harness.processes import PROCESSES
from tests.harness.program import main
from tests.system.imports.sql_files import configs_sql, content, scaffold, write

COUNT = 3000
LONG = "long: " + "x" * 600_000
# The first and the last one that are written.
WATCHED = {"0.yml": "number: 0", "zz.yml": LONG}


def setting_for(run):
    contents = {**{f"{x}.yml": f"number: {x}" for x in range(COUNT)}, **WATCHED}
    folder = write(run.new_folder("init"), {"nacos.sql": scaffold() + configs_sql(contents)})
    return f"nacre.import.initial={folder}"


def count_of(node):
    status, text = node.request("GET", CONFIGS, search="accurate", dataId="", group="", pageNo=1, pageSize=1)
    return int(text.split('"totalCount":')[1].split(",")[0]) if status == 200 else status


class Watcher(threading.Thread):
    """Reads all the time, and keeps the answers that are neither complete nor a refusal."""

    def __init__(self, nodes):
        super().__init__(daemon=True)
        self.nodes, self.wrong, self.refusals, self.ends = nodes, [], 0, False

    def run(self):
        while not self.ends:
            for node in self.nodes:
                with contextlib.suppress(OSError, http.client.HTTPException):
                    self.judge(count_of(node), COUNT + 2)
                    for name, wanted in WATCHED.items():
                        self.judge(content(node, name), wanted)
            time.sleep(0.005)

    def judge(self, seen, wanted):
        if seen in (409, 503):
            self.refusals += 1
        elif seen != wanted:
            self.wrong.append(str(seen)[:50])


def has_begun(node):
    with contextlib.suppress(OSError, http.client.HTTPException, KeyError):
        return node.get("/nacre/admin/store")["lastIndex"] > 0
    return False


def play_kills(run, setting, chance):
    nodes = run.cluster()
    watcher = Watcher(nodes)
    watcher.start()

    def restart(some):
        for node in some:
            node.kill()
        for node in some:
            node.launch(True, [setting])

    for node in nodes:
        node.launch(False, [setting])
    if chance.random() < 0.7:
        wait_for(lambda: any(map(has_begun, nodes)), "the group has a first entry")
    for _ in range(chance.randint(1, 4)):
        time.sleep(chance.choice((0, 0.1, 0.4, 1.5)) * chance.random() * 2)
        restart(chance.sample(nodes, chance.randint(1, 3)))
    form = {"dataId": "1.yml", "group": "DEFAULT_GROUP", "content": "changed"}
    wait_for(lambda: chance.choice(nodes).request("POST", CONFIGS, **form) == (200, "true"), "a later change")
    restart(nodes)
    for node in nodes:
        wait_for(lambda x=node: content(x, "1.yml", consistency="linearizable") == "changed", "the change is there")
    # Longer than a node waits before it takes over an import.
    throughout(lambda: check(all(content(x, "1.yml") in ("changed", 503) for x in nodes), "the change is undone"), 4)
    watcher.ends = True
    watcher.join()
    check_equal(watcher.wrong[:5], [], "answers during the first start")
    check(watcher.refusals > 0, "the watcher has seen nothing of the start")
    for node in nodes:
        node.kill()
    run.close_logs(x.log for x in nodes)


def test_killed_nodes_import_everything_once(run):
    setting = setting_for(run)
    for seed in range(run.options.seed, run.options.seed + run.options.rounds):
        print(f"seed {seed}")
        play_kills(run, setting, random.Random(seed))


def test_a_first_pod_is_ready_and_serves_no_configurations(run):
    setting = setting_for(run)
    nodes = run.cluster()
    nodes[0].start(settings=[setting])
    check_equal(content(nodes[0], "0.yml"), 503, "alone")
    # Only one of the founders has the files.
    start_all(nodes[1:])
    wait_for(lambda: content(nodes[0], "zz.yml") == LONG, "the import")
    nodes[2].stop()
    nodes[2].start(settings=[f"nacre.import.initial={write(run.new_folder('other'), {'other.yml': 'a'})}"])
    check_equal((count_of(nodes[2]), content(nodes[2], "other.yml")), (COUNT + 2, 404), "on the last node")


def test_a_first_pod_refuses_grpc_clients_until_it_has_its_users(run):
    """The Go SDK repeats a refused registration only on a new connection."""

    async def is_accepted():
        client = await connect(nodes[0].port + 1000)
        kind, _ = await client.call("ServerCheckRequest", {})
        client.close()
        return kind == "ServerCheckResponse"

    async def await_refused_setup():
        client = await connect_sdk(nodes[0].port + 1000)
        await asyncio.wait_for(client.stream_end, TIMEOUT_S)

    nodes = run.cluster()
    settings = [AUTH_ON, setting_for(run)]
    nodes[0].start(settings=settings)
    check(not asyncio.run(is_accepted()), "a node without users accepts a client")
    asyncio.run(await_refused_setup())
    for node in nodes[1:]:
        node.launch(settings=settings)
    wait_for(lambda: asyncio.run(is_accepted()), "the node accepts a client")
    check(isinstance(token := nodes[0].log_in("febs", "s3cret"), str), f"the login of an imported user: {token}")


def test_a_node_that_joins_an_empty_cluster_never_imports(run):
    nodes = run.cluster()
    start_all(nodes)
    nodes[0].stop()
    nodes[0].start(settings=[setting_for(run)])
    nodes[1].stop()
    nodes[1].start(settings=["nacre.import.initial=/absent"])
    throughout(lambda: check_equal([count_of(x) for x in nodes], [0, 0, 0], "configurations"), 4)


def test_no_node_starts_with_a_broken_file(run):
    folder = write(run.new_folder("init"), {"nacos.sql": scaffold() + "UPDATE config_info SET"})
    setting = f"nacre.import.initial={folder}"
    nodes = run.cluster()
    for node in nodes:
        node.launch(False, [setting])
    wait_for(lambda: sum(x.runs() for x in nodes) <= 1, "a majority has stopped")
    for node in nodes:
        if not node.runs():
            check_equal(PROCESSES.wait(node.process, TIMEOUT_S), 1, "exit status")
        node.kill()
    write(folder, {"nacos.sql": scaffold()})
    for node in nodes:
        node.launch(True, [setting])
    for node in nodes:
        wait_for(lambda x=node: content(x, "app.yml") == "port: 8080\r\n", "the import")


def add_options(parser):
    add_names(parser)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--rounds", type=int, default=8, help="clusters that are killed")


def test(run):
    run_cases(cases_of(sys.modules[__name__], names=run.options.names), lambda case: case(run))


if __name__ == "__main__":
    main(test, __doc__, add_options)
