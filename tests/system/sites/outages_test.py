"""Sites of real nodes that flap, return without their providers, or lose their name servers."""

import signal
import socket
import sys
import time

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import check, check_equal, eventually
from tests.harness.nodes import AUTH_OFF, INSTANCE
from tests.harness.program import main
from tests.system.cluster.names import replace_files
from tests.system.sites.services import FOLLOW_PROD, check_text, joined

OWN, FOREIGN = ["10.2.0.1"], ["10.1.0.1"]


def standby_of(run):
    east, west = joined(run)
    east.register("shop", *FOREIGN)
    west.register("shop", *OWN)
    west.follow(east, *FOLLOW_PROD)
    west.type("sites", "evacuate", "--yes")
    west.await_ips("shop", *FOREIGN)
    return east, west


def check_calls_stay(west, seconds):
    began = time.monotonic()
    while time.monotonic() < began + seconds:
        check_equal(west.ips("shop"), OWN, f"the list after {time.monotonic() - began:.0f} s")
        time.sleep(0.1)


def test_callers_avoid_a_site_that_flaps(run):
    east, west = standby_of(run)
    for turn in range(4):
        for what, seconds in ((signal.SIGSTOP, 12), (signal.SIGCONT, 3)):
            east.nodes[0].process.send_signal(what)
            if turn < 2:
                time.sleep(seconds)
            else:
                check_calls_stay(west, seconds)
        if turn == 0:
            check_equal(west.ips("shop"), FOREIGN, "the list after one outage")
    check_text(west.type("status", status=10), "the site east is stale")
    check_equal(west.metric('nacre_site_stale{site="east"}'), 1, "the metric")
    check_text(west.type("offline", "shop", *OWN, "-n", "prod", status=1), "would have no available instance")
    west.await_ips("shop", *FOREIGN)


def test_callers_avoid_instances_that_died_with_their_site(run):
    east, west = standby_of(run)
    east.kill()
    west.await_ips("shop", *OWN)
    east.use_default_warm_up()
    east.start(same_data=True)
    check_calls_stay(west, 15)
    east.kill()
    east.start(same_data=True)
    check_calls_stay(west, 45)
    west.await_state("east", "current")


def test_a_caller_over_http_gets_no_empty_list_after_a_restart_of_all_nodes(run):
    east, west = joined(run, hosts=[None] * 3)
    west.follow(east, *FOLLOW_PROD)
    west.register("shop", *OWN)
    for node in west.nodes:
        node.await_remembered("shop")
    west.kill()
    west.use_default_warm_up()
    west.start(same_data=True)
    for node in west.nodes:
        status, text = node.request("GET", f"{INSTANCE}/list", {"User-Agent": "Nacos-Java-Client:v1.4.6"},
                                    serviceName="shop", namespaceId="prod")
        check_equal(status, 503, f"the status of a query before the provider is back: {text}")
    west.register("shop", *OWN)
    west.await_ips("shop", *OWN)


def test_silent_name_servers_of_one_site_delay_no_other(run):
    branch, west = joined(run, settings=[AUTH_OFF])  # it is called by a domain name
    west.register("shop", *FOREIGN)
    with socket.socket(type=socket.SOCK_DGRAM) as name_server:
        name_server.bind(("127.0.0.1", 53))
        name_server.settimeout(30)
        branch.type("sites", "add", "lost", "node.lost.test:8848", *FOLLOW_PROD, "--force")
        name_server.recv(512)
        done = branch.attempt("sites", "add", "alive", f"node.alive.test:{west.nodes[0].port}", *FOLLOW_PROD)
        check(done.returncode == 0, done.stderr)
        eventually(lambda: branch.ips("shop") == FOREIGN, 10, "the lists arrive")


def use_own_names(folder):
    """`node.alive.test` is in the hosts file. Other lookups wait long for a name server on loopback."""
    files = {"hosts": "127.0.0.1 localhost node.alive.test\n", "nsswitch.conf": "hosts: files dns\n",
             "resolv.conf": "nameserver 127.0.0.1\noptions timeout:20 attempts:1\n"}
    for name, text in files.items():
        (folder / name).write_text(text, encoding="ascii")
    replace_files({f"/etc/{x}": folder / x for x in files})


def test(run):
    use_own_names(run.folder)
    run_cases(cases_of(sys.modules[__name__], names=run.options.names), lambda case: case(run), at_a_time=4)


if __name__ == "__main__":
    main(test, __doc__, add_names)
