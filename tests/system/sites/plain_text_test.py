"""A site's password reaches another machine without TLS only on the operator's word."""

import json
import select
import socket

from tests.harness import commands
from tests.harness.checks import check, check_equal, wait_for
from tests.harness.network import ROUTER, Network
from tests.harness.nodes import AUTH_ON, INSTANCE, SHORT_WARM_UP
from tests.harness.program import main
from tests.harness.sample.frameworks import LASTING

SITES, USER, PASSWORD = "/nacre/admin/sites", "site-west", "of the administrator"
FOLLOW = ("--user", USER, "--services", "public", "--networks", "any")


class Sites:
    """`east` has a loopback address, and one that counts as another machine's."""

    def __init__(self, run):
        self.east, self.west = run.node("east"), run.node("west")
        self.east.start(settings=[AUTH_ON, SHORT_WARM_UP, f"nacre.auth.admin-password={PASSWORD}"])
        self.east.token = self.east.await_login("nacos", PASSWORD)
        self.west.start()
        commands.run(self.east, "sites", "allow", "west", "-n", "public")
        self.renew_password()
        self.local, self.remote = f"http://{self.east.address}", f"http://{ROUTER}:{self.east.port}"
        self.instances = 0

    def renew_password(self):
        self.password = commands.run(self.east, "sites", "allow", "west", "--new-password").strip()

    def add(self, *words, status=0):
        return commands.run(self.west, "sites", "add", "east", *words, text=f"{self.password}\n", status=status)

    def post(self, path, servers, **more):
        return self.west.send_form("POST", path, name="east", servers=servers, username=USER, password=self.password,
                                   services="public", networks="any", **more)

    def remove(self):
        commands.run(self.west, "sites", "remove", "east", "--yes")

    def check_follows(self):
        self.instances += 1
        ip = f"10.1.0.{self.instances}"
        self.east.register("shop", ip, metadata=json.dumps(LASTING))
        wait_for(lambda: ip in self.west.request("GET", f"{INSTANCE}/list", serviceName="shop")[1], f"west lists {ip}")


def refuse_a_new_server(sites):
    before = [x["name"] for x in sites.west.get(SITES)["sites"]]
    with socket.create_server((ROUTER, 0)) as listener:
        address = f"{ROUTER}:{listener.getsockname()[1]}"
        for servers in (f"http://{address}", address, f"{sites.local},http://{address}"):
            error = sites.add(servers, *FOLLOW, status=1)
            check(address in error and "as plain text" in error and "--yes" in error, error)
            for path in (SITES, f"{SITES}/preview"):
                status, text = sites.post(path, servers)
                check(status == 400 and "allowHttp=true" in text, f"{path}: {status} {text}")
        if before:
            check("as plain text" in sites.add(address, status=1), "the stored password goes to a new server")
        check(not select.select([listener], [], [], 0)[0], "the node has connected to the server")
    check_equal([x["name"] for x in sites.west.get(SITES)["sites"]], before, "the sites")


def change_a_stored_site(sites):
    sites.west.stop()
    sites.west.start(same_data=True)
    sites.check_follows()
    sites.add("--networks", "10.1.0.0/16")
    sites.renew_password()
    sites.add(sites.remote, *FOLLOW)
    sites.check_follows()


def test(run):
    Network(0)
    sites = Sites(run)
    refuse_a_new_server(sites)
    sites.add(sites.remote, *FOLLOW, "--yes")
    sites.check_follows()
    change_a_stored_site(sites)
    refuse_a_new_server(sites)
    sites.remove()

    check_equal(sites.post(SITES, sites.remote, allowHttp="true")[0], 200, "the API with allowHttp")
    sites.check_follows()
    sites.remove()

    sites.add(sites.local, *FOLLOW)
    sites.check_follows()
    sites.remove()

    # A server that was added without a password has not got one yet.
    check_equal(sites.west.send_form("POST", SITES, name="east", servers=sites.remote)[0], 200, "a site without a login")
    check("as plain text" in sites.add(*FOLLOW, status=1), "a first password is accepted")


if __name__ == "__main__":
    main(test, __doc__, own_network=False)
