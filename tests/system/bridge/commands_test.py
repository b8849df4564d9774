"""An operator moves from Nacos to nacre with the commands of docs/migration/bridge.md. Another nacre plays Nacos."""

import concurrent.futures

from tests.harness.checks import check, check_equal, eventually
from tests.harness.nodes import CONFIGS
from tests.harness.program import main
from tests.system.bridge.site import HEALED_S, READY, SETTLED_S, UNHEALTHY, Site, shown

KEY = {"dataId": "app.yaml", "group": "DEFAULT_GROUP"}
PERSISTENT = {"serviceName": "database", "ip": "10.1.9.9", "port": 3306, "ephemeral": "false"}


def expect(site, words, text, status=0, typed=None):
    seen, output = site.command("bridge", *words.split(), text=typed)
    if seen != status or text not in output:
        differences = site.command("bridge", "diff")[1]
        check(False, f"bridge {words}: wanted {status} and '{text}', got {seen}: {output}\n{differences}")
    print(f"nacre bridge {words}\n{output}")


def publish(node, content):
    check_equal(node.request("POST", CONFIGS, **KEY, content=content), (200, "true"), "a publish")


def await_content(node, content):
    eventually(lambda: node.request("GET", CONFIGS, **KEY)[1] == content, HEALED_S, f"the content is {content}")


def databases(node):
    hosts = node.get("/nacos/v1/ns/instance/list", serviceName=PERSISTENT["serviceName"])["hosts"]
    return [(x["ip"], x["ephemeral"]) for x in hosts]


def start(site):
    """@returns the address of an application that uses Nacos over HTTP"""
    ip = site.register(site.nacos)
    check_equal(site.nacos.request("POST", "/nacos/v1/ns/instance", **PERSISTENT)[0], 200, "a registration")
    publish(site.nacos, "first")
    expect(site, f"check {site.link.url} --user nacos", "2 services, 2 instances, 1 namespace, 1 configuration",
           typed="first\n")
    expect(site, f"check {site.link.url} --user nacos", "refuses the name or the password of nacos", UNHEALTHY,
           typed="wrong\n")
    expect(site, f"check {site.link.url}", "Nacos requires a login", UNHEALTHY)
    site.link.refuse(404, path="/state")
    expect(site, f"check {site.link.url} --user nacos", "its version is unknown", UNHEALTHY, typed="first\n")
    site.link.restore()
    skill = {"dataId": "skill_index.json", "group": "skill_search"}
    check_equal(site.nacos.request("POST", CONFIGS, **skill, content="x"), (200, "true"), "the file of a skill")
    expect(site, f"check {site.link.url} --user nacos", "AgentSpecs: run nacre bridge ai", typed="first\n")
    check_equal(site.nacos.request("DELETE", CONFIGS, **skill), (200, "true"), "the deletion of the skill")
    expect(site, "status", "no bridges")
    site.link.freeze()
    site.add_bridge()
    expect(site, "clients", f"{site.link.url} is missing")
    site.link.restore()
    output = site.await_status(READY)
    check("copied to nacre: 2 instances" in output, f"applications may only move when all is copied: {output}")
    await_content(site.nodes[0], "first")
    return ip


def restart_a_drained_node(site):
    node, ips = site.nodes[2], shown(site.nodes[0])
    status, output = site.command("drain", "--wait", node=2)
    check(status == 0, f"the drain of a node with a bridge: {output}")
    node.stop()
    check_equal(shown(site.nodes[0]), ips, "the copies while the node is stopped")
    node.start(same_data=True)
    site.await_status(READY)


def make_a_conflict(site, theirs, ours):
    expect(site, "pause", "paused")
    site.await_status("paused")
    site.await_status("configurations: not compared yet")  # their exchange stops a moment later
    publish(site.nacos, theirs)
    publish(site.nodes[0], ours)
    expect(site, "resume", "resumed")
    site.await_status("1 configuration changed on both sides")


def decide_about_a_conflict(site):
    make_a_conflict(site, "theirs", "ours")
    expect(site, "diff", "app.yaml", UNHEALTHY)
    expect(site, "diff", "NAMESPACE", UNHEALTHY)
    expect(site, "resolve app.yaml --keep nacre", "the version of nacre stays")
    await_content(site.nacos, "ours")
    site.await_status(READY)


def decide_twice_at_the_same_time(site):
    """Only the operator whose version stays is told so."""
    make_a_conflict(site, "nacos", "nacre")
    with concurrent.futures.ThreadPoolExecutor() as pool:
        results = {x: pool.submit(site.command, "bridge", "resolve", "app.yaml", "--keep", x, node=number)
                   for number, x in enumerate(("nacos", "nacre"))}
    site.await_status(READY)
    winners = [side for side, x in results.items() if "stays" in x.result()[1]]
    check(winners in ([], [site.nacos.request("GET", CONFIGS, **KEY)[1]]), f"told that they stay: {winners}")


def instances_wait(site):
    return any(x.get("/nacre/admin/bridges")["bridges"][0]["services"]["doubtfulRemovals"] for x in site.nodes)


def lose_the_only_configuration(site):
    """A script that only means the instances removes no configuration."""
    content = site.nacos.request("GET", CONFIGS, **KEY)[1]
    ip = site.register(site.nacos)
    eventually(lambda: ip in shown(site.nodes[0]), SETTLED_S, "nacre has the copy")
    check_equal(site.nacos.request("DELETE", CONFIGS, **KEY), (200, "true"), "the removal")
    site.await_status("missing in Nacos")
    expect(site, "diff", "missing in Nacos", UNHEALTHY)
    expect(site, "finish", "not finished", UNHEALTHY)
    site.link.cut()  # removals of instances wait after a new connection
    site.deregister(site.nacos, ip)
    site.link.restore()
    eventually(lambda: instances_wait(site), SETTLED_S, "the removal of the instance waits")
    expect(site, "accept", "not removed: 1 configuration")
    await_content(site.nodes[0], content)
    expect(site, "accept --yes", "and 1 configuration")
    eventually(lambda: site.nodes[0].request("GET", CONFIGS, **KEY)[0] == 404, SETTLED_S, "nacre has removed it")


def finish(site, ip):
    site.await_status("clients: Nacos has 1 client")
    expect(site, "clients", ip)
    expect(site, "finish", "clients: Nacos has 1 client", UNHEALTHY)
    site.register(site.nodes[0], ip)
    site.deregister(site.nacos, ip)
    site.await_status("Nacos can be stopped after")
    expect(site, "finish", "nacre has taken over 1 persistent instance.\nstays behind: gray versions")
    eventually(lambda: shown(site.nacos) == [ip], SETTLED_S, "Nacos has a copy of the application")
    expect(site, "remove --yes", "removed the bridge")
    eventually(lambda: not shown(site.nacos), SETTLED_S, "Nacos has no copies")
    site.await_status("no bridges")
    check_equal(shown(site.nodes[1]), [ip], "the application in nacre")
    eventually(lambda: databases(site.nodes[1]) == [(PERSISTENT["ip"], False)], SETTLED_S,
               "nacre has the persistent instance instead of its copy")


def point_the_bridge_at_its_own_cluster(site):
    own = f"http://{site.nodes[1].address}"
    ips = shown(site.nodes[0])
    expect(site, f"check {own}", "it is a node of this cluster", UNHEALTHY)
    expect(site, f"add {own}", "is running")
    site.await_status("it is a node of this cluster")
    check_equal([shown(x) for x in site.nodes], [ips] * len(site.nodes), "the instances")


def test(run):
    site = Site(run)
    site.start()
    ip = start(site)
    restart_a_drained_node(site)
    decide_about_a_conflict(site)
    decide_twice_at_the_same_time(site)
    lose_the_only_configuration(site)
    finish(site, ip)
    point_the_bridge_at_its_own_cluster(site)


if __name__ == "__main__":
    main(test, __doc__)
