"""`nacre sites check`, and the switch-over that it promises."""

import base64
import json
import secrets
import time

from tests.harness.checks import check, check_equal, wait_for
from tests.harness.nodes import INSTANCE
from tests.system.sites.callers import register
from tests.system.sites.services import FOLLOW_PROD, check_text, joined
from tests.system.sites.site import PASSWORD, Site

FEED = "/nacre/sites/standby"
BOTH_NETWORKS = "10.2.0.0/16,10.1.0.0/16"


def common_key():
    return f"nacos.core.auth.plugin.nacos.token.secret.key={base64.b64encode(secrets.token_bytes(32)).decode()}"


def findings(site, *words):
    """The items of each finding. Also checks the exit status."""
    done = site.attempt("sites", "check", *words, "-o", "json")
    check(done.stdout, done.stderr)
    found = {}
    for x in (x for one in json.loads(done.stdout)["sites"] for x in one["findings"]):
        check(x["remedy"], f"{x['name']} has no remedy")
        found.setdefault(x["name"], []).extend(x["items"])
    check_equal(done.returncode, 10 if found else 0, f"the exit status with {found}")
    return found


def add_user(site, name, *permissions):
    site.type("users", "add", name, typed=PASSWORD)
    for x in permissions:
        site.type("users", "allow", name, *x.split())


def request_as(site, login, method, path, **parameters):
    node = site.nodes[0]
    token, node.token = node.token, ""
    try:
        return node.request(method, path, login, **parameters)
    finally:
        node.token = token


def basic(user, password):
    return {"Authorization": "Basic " + base64.b64encode(f"{user}:{password}".encode()).decode()}


def test_each_remedy_ends_its_finding_and_then_tokens_work_at_the_standby(run):
    east, west = joined(run, is_secure=True)
    add_user(east, "shop", "prod:*:naming/* rw", "prod:G:config/* r")
    add_user(east, "payroll", "hr:*:* rw")
    east.type("sites", "allow", "branch", "-n", "prod")
    register(east, "pay", "10.1.0.1", clusterName="SH")
    register(west, "pay", "10.2.0.1", clusterName="BJ")
    east.register("billing", "10.1.0.2")
    for group in ("G", "dubbo", "mapping", "0123456789abcdef" * 2):
        east.publish("a", "1", group=group)
    west.follow(east, *FOLLOW_PROD)
    west.await_state("east", "current")
    wanted = {"tokens": [], "users": ["shop"], "networks": [], "groups": ["prod/G"],
              "clusters": ["prod/pay (BJ here, SH at east)"]}
    check_equal(findings(west, "east"), wanted, "the findings")
    check_equal(sorted(west.type("sites", "check", "-o", "name", status=10).split()), sorted(wanted), "their names")
    check_text(west.type("sites", "check", status=10), "remedy: set the same nacos.plugin.auth.nacos.token.secret")

    key = common_key()
    for site in (east, west):
        site.settings.append(key)
        site.restart(site.nodes[0])
        site.nodes[0].token = site.nodes[0].log_in("nacos", PASSWORD)
        site.use_node(0)
    register(east, "pay", "10.1.0.1", clusterName="SH")
    register(west, "pay", "10.2.0.1", clusterName="SH")
    east.register("billing", "10.1.0.2")
    add_user(west, "shop", "prod:*:* r")
    created = time.time()
    west.type("sites", "home", "east", "-n", "prod", "-g", "G", "--yes")
    east.follow(west, "--services", "prod/pay", "--networks", "10.2.0.0/16")
    wanted = {"permissions": ["shop 'prod:*:naming/*' rw"], "networks": ["10.1.0.1", "10.1.0.2"],
              "services": ["prod/billing"]}
    wait_for(lambda: findings(west) == wanted, f"the findings are {wanted}")
    check_text(west.type("sites", "check", status=10), f"at east, run nacre sites add west --networks {BOTH_NETWORKS}")
    east.type("sites", "add", "west", "--services", "prod", "--networks", BOTH_NETWORKS)
    west.type("users", "allow", "shop", "*:*:naming/*", "w")
    check_text(west.type("sites", "check", "east"), "This site can take over from east.")

    wait_for(lambda: time.time() > created + 1, "the user is older than new tokens")
    login = {"accessToken": east.nodes[0].log_in("shop", PASSWORD)}
    check_equal(request_as(west, login, "POST", INSTANCE, serviceName="moved", namespaceId="prod", ip="10.1.0.9", port=1),
                (200, "ok"), "a registration with a token of east")
    east.await_ips("moved", "10.1.0.9")


def test_a_follower_learns_only_what_the_check_needs(run):
    east = Site(run, "east")
    east.start()
    add_user(east, "shop", "prod:G:* rw", "prod:secret-group:* rw", "secret-space:*:* rw")
    add_user(east, "secret-user", "secret-space:*:* rw")
    for group in ("G", "secret-group"):
        east.publish("a", "1", group=group)
    follower = basic("site-west", east.attempt("sites", "allow", "west", "-n", "prod", "-g", "G", "--configs").stdout.strip())
    status, text = request_as(east, follower, "GET", FEED, namespace="prod")
    check(status == 200 and "secret" not in text and "$2" not in text, f"the answer: {text}")
    answer = json.loads(text)
    check_equal([x["name"] for x in answer["users"]], ["nacos", "shop"], "the users")
    check_equal(answer["namespaces"], [{"id": "prod", "readsAllGroups": False, "needsReview": False,
                                        "groups": [{"name": "G", "isHome": True}]}], "the groups")
    status, text = request_as(east, {"accessToken": answer["token"]}, "GET", FEED)
    check(status == 403 and "token expired" in text, f"a login with the sample token: {text}")
    check_equal(request_as(east, follower, "GET", FEED, namespace="secret-space")[0], 403, "another namespace")
    check_equal(request_as(east, basic("shop", PASSWORD), "GET", FEED, namespace="prod")[0], 403, "an application")


def test_what_cannot_be_checked_is_a_finding(run):
    key = common_key()
    east, west = (Site(run, x, settings=[key]) for x in ("east", "west"))
    east.start()
    west.start()
    check_text(west.type("sites", "check", status=10), "follows no other one")
    check_text(west.type("sites", "check", "east", status=3), "there is no site 'east'")
    west.follow(east, *FOLLOW_PROD)
    east.follow(west, "--services", "prod", "--networks", "10.2.0.0/16")
    wait_for(lambda: findings(west) == {"networks": ["10.1.0.0/16"]}, "networks are compared without instances")
    east.type("sites", "add", "west", "--networks", BOTH_NETWORKS)
    check_equal(findings(west), {}, "the findings")
    for site in (east, west):
        site.type("namespaces", "add", "prod")
    east.type("review", "on", "-n", "prod", "--yes")
    check_equal(findings(west), {"reviews": ["prod"]}, "the findings with a review at the home")
    west.type("review", "on", "-n", "prod", "--yes")
    check_equal(findings(west), {}, "the findings with a review at both sites")
    east.type("users", "forbid", "site-west", "prod:*:config/*", "r")
    check_equal(findings(west), {"unchecked": ["prod"]}, "the findings without a permission for configurations")
    east.type("users", "forbid", "site-west", FEED, "r")
    check_text(findings(west)["unchecked"][0], "site-west has no permission there")
    east.type("sites", "allow", "west", "-n", "prod", "--configs")
    check_equal(findings(west), {}, "the findings after the remedy")
    east.kill()
    check_equal(list(findings(west)), ["unchecked"], "the findings without an answer")


def test_a_service_with_persistent_instances_only_at_the_other_site_is_a_finding(run):
    east, west = joined(run)
    west.follow(east, *FOLLOW_PROD)
    east.follow(west, "--services", "prod", "--networks", BOTH_NETWORKS)
    east.register("shop", "10.1.0.1")
    east.nodes[0].register("mysql", "10.1.0.2", namespaceId="prod", ephemeral="false")
    wait_for(lambda: west.metric('nacre_site_instances{site="east"}') == 2, "west has both services")
    check_equal(findings(west), {"persistent": ["prod/mysql"]}, "the findings")
    west.nodes[0].register("mysql", "10.2.0.2", namespaceId="prod", ephemeral="false")
    wait_for(lambda: not findings(west), "the remedy ends the finding")


def test_the_verdict_covers_each_node_of_the_standby(run):
    key = common_key()
    east, west = Site(run, "east", settings=[key]), Site(run, "west", [None] * 3, settings=[key])
    east.start()
    west.start()
    west.follow(east, *FOLLOW_PROD)
    east.follow(west, "--services", "prod", "--networks", BOTH_NETWORKS)
    wait_for(lambda: not findings(west), "all nodes are ready")
    last = west.nodes[2]
    west.settings.remove(key)
    (last.data / "token-key-configured").unlink()  # as on a node that never had a key
    west.restart(last)
    wait_for(lambda: findings(west) == {"nodes": [f"{last.address}: it has findings of its own"]}, "the other key is found")
    last.kill()
    check_text(findings(west)["nodes"][0], last.address)


def test_a_standby_with_logins_cannot_take_over_from_a_site_without(run):
    east, west = Site(run, "east", is_secure=False), Site(run, "west")
    east.start()
    west.start()
    west.follow(east, *FOLLOW_PROD)
    east.follow(west, "--services", "prod", "--networks", "any")
    wait_for(lambda: findings(west) == {"tokens": []}, "only the logins are found")
    wait_for(lambda: list(findings(east)) == ["networks"], "logins don't matter at a standby without them")
