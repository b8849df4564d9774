"""The services of another site."""

import base64
import json
import signal

from tests.harness import dns_wire
from tests.harness.checks import check, check_equal, wait_for
from tests.harness.ports import PORTS
from tests.system.sites.site import Site

FOLLOW_PROD = ("--services", "prod", "--networks", "10.1.0.0/16")


def joined(run, is_secure=False, settings=(), hosts=(None,)):
    east, west = Site(run, "east", is_secure=is_secure), Site(run, "west", hosts, is_secure, settings)
    east.start()
    west.start()
    return east, west


def check_text(output, text):
    check(text in output, f"'{text}' is missing in:\n{output}")


def test_callers_and_dns_get_another_site_only_without_own_instances(run):
    port = PORTS.take()
    east, west = joined(run, settings=["nacos.naming.dns.enabled=true", f"nacos.naming.dns.port={port}"])
    east.register("shop", "10.1.0.1", "10.9.0.1", metadata={"version": "2"})
    west.follow(east, *FOLLOW_PROD)
    west.await_ips("shop", "10.1.0.1")
    metadata = west.hosts("shop")[0]["metadata"]
    check_equal((metadata["nacre.site"], metadata["version"]), ("east", "2"), "the metadata")
    check_equal(len(dns_wire.ask(("127.0.0.1", port), "shop.DEFAULT-GROUP.prod.nacos").records), 1, "records in DNS")
    check_equal(west.nodes[0].get("/nacos/v1/ns/service/list", namespaceId="prod", pageNo=1, pageSize=9)["doms"],
                ["shop"], "the names of services")
    check_text(west.type("offline", "shop", "10.1.0.1", "-n", "prod", status=1), "registered at the site east")
    check_text(west.type("why", "10.1.0.1"), "callers use this site")
    check_equal([west.metric(f'nacre_site_{x}{{site="east"}}') for x in ("instances", "left_out", "services_using")],
                [1, 1, 1], "the metrics")
    check_equal(west.nodes[0].get("/nacre/admin/services/unavailable")["found"], 0, "services that count as down")

    west.register("shop", "10.2.0.1")
    check_equal(west.ips("shop"), ["10.2.0.1"], "the list with an own instance")
    check_text(" ".join(west.type("instances", "shop", "-n", "prod").split()), "10.1.0.1:8080 east unused")
    west.register("shop", "10.2.0.1", method="DELETE")
    check_equal(west.ips("shop"), ["10.1.0.1"], "the list without it")
    east.type("offline", "shop", "10.1.0.1", "-n", "prod", "--yes")
    west.await_ips("shop")
    east.type("online", "shop", "10.1.0.1", "-n", "prod")
    west.await_ips("shop", "10.1.0.1")
    check_text(west.type("sites", "remove", "east", status=1), "would lose instances of east")
    west.type("sites", "remove", "east", "--yes")
    check_equal(west.ips("shop"), [], "the list after the removal")


def test_a_provider_that_has_moved_to_another_site_replaces_its_silent_instance(run):
    east, west = joined(run)
    east.register("shop", "10.1.0.1")
    west.follow(east, *FOLLOW_PROD)
    west.await_ips("shop", "10.1.0.1")
    own = {"serviceName": "shop", "ip": "10.1.0.1", "port": 8080, "namespaceId": "prod"}
    check_equal(west.nodes[0].request("POST", "/nacos/v1/ns/instance", **own, healthy="false")[0], 200, "its old instance")
    check_equal([(x["healthy"], x["metadata"].get("nacre.site")) for x in west.hosts("shop")], [(True, "east")], "the list")
    check_equal(west.nodes[0].request("PUT", "/nacos/v1/ns/instance", **own, enabled="false")[0], 200, "an override")
    west.await_ips("shop")


def test_a_frozen_site_is_used_only_where_nothing_else_is_left(run):
    east, west = joined(run, hosts=[None] * 3)
    east.register("shop", "10.1.0.1")
    east.register("billing", "10.1.0.2")
    west.register("shop", "10.2.0.1")
    west.follow(east, *FOLLOW_PROD)
    west.type("sites", "min", "100%", "-n", "prod")
    west.await_ips("shop", "10.1.0.1", "10.2.0.1")
    west.await_ips("billing", "10.1.0.2")
    east.nodes[0].process.send_signal(signal.SIGSTOP)
    west.await_ips("shop", "10.2.0.1")
    check_text(west.type("status", status=10), "the site east is stale")
    west.restart(west.nodes[1])
    west.await_ips("billing", "10.1.0.2")  # from its neighbours
    check(west.metric('nacre_site_age_seconds{site="east"}', node=1) > 20, "the age comes with the lists")


def test_a_follower_reads_only_what_its_user_may(run):
    east, west = joined(run, is_secure=True)
    east.register("shop", "10.1.0.1")
    east.register("secret", "10.1.0.2", namespace="hr")
    login, password = east.login_for(west)
    add = ["sites", "add", "east", east.servers, "--networks", "any"]
    for options, typed, text in (
        ([*login, "--services", "prod", "--services", "hr"], password, "site-west may not read the services hr"),
        ([*login, "--services", "prod"], "wrong", "refuses the name or the password of site-west"),
        ([*login[2:], "--services", "prod"], "", "it requires a login"),
        ([*login[:2], "--services", "prod"], password, "Pass its CA certificate with --ca-file"),
        ([*login, "--services", "prod"], "", "the password is empty"),
    ):
        check_text(west.type(*add, *options, typed=typed, status=1), text)
    check_text(west.type("sites", "add", "east", east.nodes[0].address, status=1), "must start with https://")
    check_equal(west.report()["sites"], [], "the sites after failed commands")
    west.type(*add, *login, "--services", "prod", typed=password)
    west.await_ips("shop", "10.1.0.1")
    check(password not in json.dumps(west.report()) + west.type("audit"), "the password is shown")

    node = east.nodes[0]
    token, node.token = node.token, ""
    basic = {"Authorization": "Basic " + base64.b64encode(f"site-west:{password}".encode()).decode()}
    check_equal(node.request("GET", "/nacre/sites/services", basic, match="*>>*>>*")[0], 403, "all namespaces")
    check_equal(node.request("GET", "/nacre/sites/configs/versions", basic, namespaceId="hr", dataId="a")[0], 403,
                "a configuration of another namespace")
    node.token = token
    east.type("users", "remove", "site-west", "--yes")
    wait_for(lambda: "refuses the name" in west.report()["sites"][0]["problem"], "the follower is refused")
    check_equal(west.ips("shop"), ["10.1.0.1"], "what it has read")
    west.restart(west.nodes[0])  # it no longer knows the id of east's store
    login, password = east.login_for(west)
    check_text(west.type("sites", "add", "again", east.servers, *login, typed=password, status=1), "under the name east")


def test_an_operator_changes_what_a_follower_may_read(run):
    east, west = joined(run, is_secure=True)
    east.register("shop", "10.1.0.1")
    west.follow(east, *FOLLOW_PROD)
    output = east.type("sites", "allow", "west", "-n", "hr")
    for text in ("there is no namespace 'hr'", "none is printed", "other permissions: prod:*:"):
        check_text(output, text)
    check_text(east.type("sites", "allow", "west", "-n", "payroll", "--new-password"), "keeps its permissions")
    check_text(east.type("sites", "allow", "wset", "--new-password", status=3), "there is no user site-wset")
    check_text(east.type("sites", "allow", "we st", status=2), "letters, digits and hyphens")
    password = east.attempt("sites", "allow", "west", "--new-password").stdout
    permissions = east.type("sites", "allow", "west", "-n", "hr")
    check("public" not in permissions and "payroll" not in permissions, "a new password has added a permission")
    west.type("sites", "add", "east", "--user", "site-west", "--services", "prod,hr", typed=password)
    west.await_state("east", "current")

    east.type("users", "forbid", "site-west", "hr:*:naming/*", "r")
    wait_for(lambda: "may not read the services hr" in west.report()["sites"][0]["problem"], "the namespace is named")
    west.type("sites", "add", "east", "--services", "prod")
    east.register("shop", "10.1.0.2")
    west.await_ips("shop", "10.1.0.1", "10.1.0.2")


def test_typing_errors_are_noticed(run):
    east, west = joined(run)
    north = Site(run, "north", is_secure=False)
    north.start()
    east.register("shop", "10.1.0.1")
    add, nobody = ("sites", "add", "east"), f"127.0.0.1:{PORTS.take()}"
    check_text(west.type(*add, f"{east.servers},{north.servers}", status=1), "belong to different sites")
    check_text(west.type(*add, nobody, status=1), "use --force")
    check_text(west.type(*add, f"{east.servers},{nobody}", *FOLLOW_PROD), f"warning: {nobody}: ")
    west.await_ips("shop", "10.1.0.1")
    check_text(west.type("sites", "add", "again", east.servers, status=1), "under the name east")
    check_text(west.type(*add, north.servers, status=1), "The callers of 1 service would lose instances of east")
    for option in (("--services", "prod/shpo"), ("--networks", "10.11.0.0/16")):
        check_text(west.type(*add, *option, status=1), "The callers of 1 service would lose instances of east")
    output = west.type(*add, "--services", "prod/shop,prod/biling")
    check_equal([x for x in output.splitlines() if "no instances" in x],
                ["warning: east has no instances for --services prod/biling"], "the warnings about services")
    check_text(west.type("sites", "min", "2", "shpo", "-n", "prod"), "warning: no followed site has shpo")
    check_text(west.type("sites", "min", "2", "-n", "prdo"), "warning: there is no namespace")
    check_equal(west.ips("shop"), ["10.1.0.1"], "the list after refused commands")
    west.type(*add, "--services", "prod/pay", "--yes")
    check_equal(west.ips("shop"), [], "the list after a confirmed one")


def test_why_names_a_site_that_was_never_loaded(run):
    east, west = joined(run)
    east.register("shop", "10.1.0.1")
    west.register("billing", "10.2.0.1")
    west.register("other", "10.2.0.1", namespace="hr")
    west.type("sites", "add", "east", f"https://127.0.0.1:{PORTS.take()}", "--ca-file", "ca.pem", *FOLLOW_PROD, "--force")
    unloaded = "The site east has not been loaded"
    check_text(west.attempt("why", "shop", "-n", "prod").stderr, unloaded)
    check_text(west.type("why", "billing", "-n", "prod"), unloaded)
    check(unloaded not in west.type("why", "other", "-n", "hr"), "a site is named for a service that it doesn't supply")
    west.type("sites", "add", "east", east.servers, "--ca-file", "")
    wait_for(lambda: unloaded not in west.type("why", "billing", "-n", "prod"), "the site is loaded")


def test_the_status_names_no_node_for_a_problem_of_the_whole_site(run):
    site = Site(run, "east", is_secure=False)
    site.start()
    site.type("sites", "evacuate", "--yes")
    check_text(site.type("status"), "\nwarning: this site is evacuated")
    check_equal(site.problems(), {"site-evacuated"}, "problems")


def test_wrong_commands_change_nothing(run):
    east, west = joined(run)
    for words, text in (
        (f"add here {east.servers}", "stands for this site"),
        (f"add a/b {east.servers}", "letters, digits and hyphens"),
        ("add east", "name 1 to 32 nodes"),
        ("add east http://a:b@127.0.0.1:1", "without a login"),
        ("add esat --order 1", "there is no site 'esat'"),
        ("add east 127.0.0.1:1 --ca-file ca.pem", "start each address with https://"),
        ("add east https://127.0.0.1:1,http://127.0.0.1:2 --ca-file ca.pem", "start each address with https://"),
        (f"add east {west.servers}", "it is a node of this site"),
        (f"add east {east.servers} --services prod", "--networks"),
        (f"add east {east.servers} --services prod/a*b --networks any", "not a choice of services"),
        (f"add east {east.servers} --services prod --networks 10.1.0.0/99", "the networks must be"),
        (f"add east {east.servers} --services prod --networks 10.1.0.0/1", "has host bits set"),
        (f"add east {east.servers} --order 0", "a number from 1"),
        ("min 101%", "a share such as 30%"),
        ("min 2 sh*p", "not for a pattern"),
        ("evacuate", "use --yes"),
    ):
        done = west.attempt("sites", *words.split())
        check(done.returncode != 0, f"sites {words} has succeeded")
        check_text(done.stderr, text)
    for command in ("remove", "evacuate", "home"):
        check_text(west.attempt("sites", command, "north").stderr, "there is no site 'north'")
    check_equal(west.report(), {"evacuation": None, "sites": [], "mirrors": [], "ownGroups": [], "secondHomes": [],
                                "minimums": []}, "the settings")


def test_a_list_that_exceeds_the_limit_counts_as_empty(run):
    east, west = joined(run, settings=["nacre.sites.instances-max=3"])
    east.register("small", "10.1.0.1")
    east.register("large", *(f"10.1.1.{x}" for x in range(3)))
    west.follow(east, *FOLLOW_PROD)
    wait_for(lambda: "site-limit" in west.problems(), "the status reports the limit")
    check_equal((west.ips("small"), west.ips("large")), (["10.1.0.1"], []), "the lists")
    east.register("large", "10.1.1.0", method="DELETE")
    west.await_ips("large", "10.1.1.1", "10.1.1.2")
    wait_for(lambda: "site-limit" not in west.problems(), "the problem ends")
