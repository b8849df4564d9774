"""Random releases, removals and renames, sent to three nodes at the same time. SEED and SEEDS choose the rounds."""

import concurrent.futures
import json
import os
import random

from tests.harness.checks import check, check_equal, wait_for
from tests.harness.nodes import start_all
from tests.system.ai.registry import (A2A, MCP, agent, card, data_of, direct, leftovers, listed, ports, server,
                                      store_agent, store_server)

WRITERS, STEPS = 9, 40
NAMES = [f"name-{x}" for x in range(5)]


class Writer:
    """It only changes versions that are its own, so it knows which of them have to exist."""

    def __init__(self, number, seed, nodes, subjects):
        self.number, self.nodes, self.subjects = number, nodes, subjects
        self.random = random.Random(f"{seed} {number}")
        # The last port of each (path, id, version). None if a request has had no definite result.
        self.versions = {}
        self.acknowledged = 0

    def run(self):
        for _ in range(STEPS):
            node, (path, subject) = self.random.choice(self.nodes), self.random.choice(self.subjects)
            version = f"{self.number}.{self.random.randrange(3)}"
            removes = self.random.random() < 0.35
            port = self.random.randrange(1, 60_000)
            status, text = self.remove(node, path, subject, version) if removes else self.release(
                node, path, subject, version, port)
            key = path, subject, version
            check(status in (200, 404, 409, 503), f"{key}: {status} {text}")
            check(status != 404 or (removes and not self.versions.get(key)), f"{key} is lost: {text}")
            self.acknowledged += status == 200
            if status == 503:
                self.versions[key] = None
            elif status == 200 and removes:
                self.versions.pop(key, None)
            elif status == 200:
                self.versions[key] = port
        return self

    @staticmethod
    def remove(node, path, subject, version):
        return node.request("DELETE", path, version=version, **{"mcpId" if path == MCP else "agentName": subject})

    def release(self, node, path, subject, version, port):
        latest = self.random.choice(("true", "false"))
        if path == A2A:
            return store_agent(node, "PUT", card(subject, version, description=str(port)), setAsLatest=latest)
        # Most names are new for the server, and some belong to another one.
        return store_server(node, "PUT", self.random.choice(NAMES), version, direct(port), {"port": port},
                            {"latest": latest}, id=subject, description=str(port))


def stored_versions(node):
    """Reads every listed version. @returns the port of each"""
    found = {}
    servers = listed(node, MCP)
    check_equal(len({x["name"] for x in servers}), len(servers), "different names of servers")
    for path, item in [*((MCP, x) for x in servers), *((A2A, x) for x in listed(node, A2A))]:
        for version in (x["version"] for x in item["versionDetails"]):
            details = (server if path == MCP else agent)(node, item["name"], version=version)
            port = found[path, item.get("id", item["name"]), version] = int(details["description"])
            if path == MCP:
                check_equal([ports(details), details["toolSpec"]], [[port], {"port": port}], "the parts of a version")
            if version == item["latestPublishedVersion"]:
                check_equal(item["description"], details["description"], "the description in the list")
    return found


def catch_up(node):
    """Afterwards, the node shows all acknowledged changes."""
    wait_for(lambda: node.request("GET", "/nacos/v1/cs/configs", dataId="a", group="a",
                                  consistency="linearizable")[0] == 404, "the node has caught up")


def play(nodes, seed):
    # No writer removes the first version, so the servers and agents keep existing.
    subjects = [(MCP, data_of(store_server(nodes[0], "POST", x, "base", direct(1), {"port": 1}, description="1")))
                for x in NAMES[:3]]
    for name in NAMES[:2]:
        data_of(store_agent(nodes[0], "POST", card(name, "base", description="1")))
        subjects.append((A2A, name))
    with concurrent.futures.ThreadPoolExecutor(WRITERS) as threads:
        writers = list(threads.map(Writer.run, [Writer(x, seed, nodes, subjects) for x in range(WRITERS)]))
        check(sum(x.acknowledged for x in writers) > STEPS, "hardly a change was acknowledged")
        wanted = {(*x, "base"): 1 for x in subjects} | {k: port for x in writers for k, port in x.versions.items()}
        for node in nodes:
            catch_up(node)
            found = stored_versions(node)
            differing = {x for x in {*found, *wanted} if wanted.get(x, 0) not in (None, found.get(x, 0))}
            check(not differing, f"seed {seed}: {[(x, found.get(x), wanted.get(x)) for x in differing]}")
        for answer in threads.map(lambda i, x: Writer.remove(nodes[i % 3], *x), range(len(found)), found):
            data_of(answer)
    for node in nodes:
        catch_up(node)
        check_equal(leftovers(node), (0, 0, 0), f"seed {seed}: services, instances and configurations")


def started_cluster(run):
    nodes = run.cluster()
    start_all(nodes)
    for node in nodes:
        catch_up(node)
        wait_for(lambda: node.get("/nacre/admin/status")["healthy"], "the members know each other")
    return nodes


def test_concurrent_changes_lose_nothing_and_leave_nothing(run):
    nodes = started_cluster(run)
    first = int(os.environ.get("SEED", 1))
    for seed in range(first, first + int(os.environ.get("SEEDS", 3))):
        play(nodes, seed)


def test_only_one_server_gets_a_name(run):
    nodes = started_cluster(run)
    with concurrent.futures.ThreadPoolExecutor(3) as threads:
        for name in map(str, range(10)):
            old_id = data_of(store_server(nodes[0], "POST", f"old-{name}"))
            requests = (("PUT", old_id), ("POST", None), ("POST", f"{name * 8}-0000-4000-8000-{name * 12}"))
            answers = list(threads.map(lambda node, x: store_server(node, x[0], name, id=x[1]), nodes, requests))
            check_equal(sorted(x[0] for x in answers), [200, 409, 409], json.dumps(answers))
