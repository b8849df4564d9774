"""An operator moves from Nacos to nacre with the commands of docs/migration.md. Another nacre plays Nacos.

usage: commands_test.py --nacre PATH

Ends with exit status 1 if anything was wrong."""

import argparse
import sys
import tempfile
from pathlib import Path

from tests.harness.checks import Failed, check, check_equal, eventually
from tests.harness.processes import PROCESSES
from tests.system.bridge.outages_test import HEALED_S, READY, SETTLED_S, UNHEALTHY, Site, add_bridge

CONFIGS = "/nacos/v1/cs/configs"
KEY = {"dataId": "app.yaml", "group": "DEFAULT_GROUP"}
PERSISTENT = {"serviceName": "database", "ip": "10.1.9.9", "port": 3306, "ephemeral": "false"}


def expect(site, words, text, status=0, typed=None):
    seen, output = site.command("bridge", *words.split(), text=typed)
    check(seen == status and text in output, f"bridge {words}: wanted {status} and '{text}', got {seen}: {output}")
    print(f"nacre bridge {words}\n{output}", flush=True)


def publish(node, content):
    check_equal(node.request("POST", CONFIGS, **KEY, content=content), (200, "true"), "a publish")


def await_content(node, content):
    eventually(lambda: node.request("GET", CONFIGS, **KEY)[1] == content, HEALED_S, f"the content is {content}")


def start(site):
    """@returns the address of an application that uses Nacos over HTTP"""
    ip = site.register(site.nacos.port)
    check_equal(site.other.request("POST", "/nacos/v1/ns/instance", **PERSISTENT)[0], 200, "a registration")
    publish(site.other, "first")
    expect(site, f"check {site.nacos.url} --user nacos", "2 services, 2 instances, 1 namespace, 1 configuration",
           typed="first\n")
    expect(site, f"check {site.nacos.url} --user nacos", "problem: ", UNHEALTHY, typed="wrong\n")
    expect(site, "status", "no bridges")
    add_bridge(site)
    output = site.await_status(READY, HEALED_S)
    check("copied to nacre: 2 instances" in output, f"applications may only move when all is copied: {output}")
    await_content(site.nodes[0], "first")
    return ip


def decide_about_a_conflict(site):
    expect(site, "pause", "paused")
    site.await_status("paused")
    publish(site.other, "theirs")
    publish(site.nodes[0], "ours")
    expect(site, "resume", "resumed")
    site.await_status("1 configuration changed on both sides", HEALED_S)
    expect(site, "diff", "app.yaml", UNHEALTHY)
    expect(site, "resolve app.yaml --keep nacre", "the version of nacre stays")
    await_content(site.other, "ours")
    site.await_status(READY, HEALED_S)


def finish(site, ip):
    site.await_status("Nacos can't be stopped yet: it has 1 client")
    expect(site, "clients", ip)
    expect(site, "finish", "not finished: 1 client", UNHEALTHY)
    site.register(site.nodes[0].port, ip)
    site.deregister(site.nacos.port, ip)
    site.await_status("Nacos can be stopped after", HEALED_S)
    expect(site, "finish", "nacre has taken over 1 persistent instance")
    expect(site, "remove --yes", "removed the bridge")
    eventually(lambda: not site.shown(site.nacos.port), SETTLED_S, "Nacos has no copies")
    check_equal(site.shown(site.nodes[1].port), [ip], "the application in nacre")
    hosts = site.nodes[1].get("/nacos/v1/ns/instance/list", serviceName="database")["hosts"]
    check_equal([x["ip"] for x in hosts], [PERSISTENT["ip"]], "the persistent instance in nacre")


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--nacre", type=lambda x: Path(x).resolve(), required=True)
    parser.set_defaults(nacos=None)
    with tempfile.TemporaryDirectory() as folder, tempfile.TemporaryFile("w+") as log:
        site = Site(parser.parse_args(), Path(folder), log)
        try:
            site.start()
            ip = start(site)
            decide_about_a_conflict(site)
            finish(site, ip)
        except Failed as problem:
            log.seek(0)
            sys.exit(f"failed: {problem}\nthe nodes' log:\n{log.read()[-6000:]}")
        finally:
            PROCESSES.kill_all()


if __name__ == "__main__":
    main()
