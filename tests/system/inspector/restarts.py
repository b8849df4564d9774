"""`nacre actors ID --restart`: who may use it, on which actors, and what it shows."""

import re

from tests.harness.checks import check, check_equal, wait_for
from tests.harness.commands import NOT_FOUND, run
from tests.harness.program import ROOT
from tests.harness.users import add_user, create_admin
from tests.system.inspector.site import ACTORS, FIRST, listed

FAILED, WRONG_USAGE = 1, 2


def actor(node, kind, key=""):
    [row] = node.get(ACTORS, kind=kind, key=key)["actors"]
    return row


def restart(node, row, /, **more):
    return node.request("POST", f"{ACTORS}/{row['id']}/restart", **more)


def standalone(site):
    node = site.node()
    node.start()
    return node


def test_the_manual_shows_a_real_restart(site):
    def shape(text):
        return re.sub(r"\d+", "0", re.sub(r"(\d \w+)s\b", r"\1", text))  # the plural depends on the number

    node, peer, _ = site.cluster()
    before = actor(node, "distro-sync", peer.address)
    output = run(node, "actors", before["id"], "--restart")
    after = actor(node, "distro-sync", peer.address)
    check_equal((after["restarts"], after["parent"]), (1, before["parent"]), after)
    check(f"supervisor {after['parent']} " in output and f"as actor {after['id']}:" in output, output)
    page = (ROOT / "docs/operations/inspecting-actors.md").read_text(encoding="utf-8")
    check_equal(shape(output), shape(re.search(r"--restart\n(.*?)```", page, re.DOTALL)[1]), "the manual")
    site.provide(FIRST)
    check_equal(node.metric("nacre_actor_restarts_total"), 1, "the failures")


def refuses_all_but_administrators(node, admin):
    user, engine = add_user(node, admin, "ann", ("*:*:*", "rw")), actor(node, "push-engine")
    node.token = ""
    for login in ({}, {"accessToken": user}, {"node": "all"}):
        check_equal(restart(node, engine, **login)[0], 403, f"the status with {login}")
    node.token = admin
    check_equal(actor(node, "push-engine")["id"], engine["id"], "the actor after the refusals")
    check_equal(restart(node, engine)[0], 200, "the status for an administrator")

    def audited():
        return {(x.get("user"), x["result"]) for x in node.get("/nacre/admin/audit")["entries"]
                if x["action"].endswith(f"/{engine['id']}/restart")}

    wait_for(lambda: audited() >= {("ann", "refused"), ("nacos", "ok")}, "the audit log has both")


def test_an_open_node_needs_an_administrator(site):
    node = standalone(site)
    check_equal(restart(node, actor(node, "push-engine"))[0], 403, "the status while there is no administrator")
    refuses_all_but_administrators(node, create_admin(node))


def test_a_closed_node_needs_an_administrator(site):
    node = site.cluster(has_logins=True)[0]
    refuses_all_but_administrators(node, node.token)


def test_another_node_passes_a_restart_on(site):
    node, other, _ = site.cluster()
    admin, engine = create_admin(node), actor(other, "push-engine")
    other.await_login("nacos", "secret")
    check_equal(restart(node, engine, node=other.address)[0], 403, "the status without a login")
    check_equal(restart(node, engine, node=other.address, accessToken=admin)[0], 200, "the status")
    peer = actor(other, "distro-peer", node.address)
    check_equal(restart(node, peer, node=other.address, accessToken=admin)[0], 409, "the status for their link")
    check_equal([actor(x, "push-engine")["restarts"] for x in (node, other)], [0, 1], "the restarts")


def test_other_kinds_and_unknown_ids_are_refused(site):
    node = standalone(site)
    admin = create_admin(node)
    for row in node.get(ACTORS)["actors"]:
        status, text = restart(node, row, accessToken=admin)
        check_equal(status, 200 if row["restartable"] else 409, text)
    check("distro-sync" in run(node, "actors", actor(node, "store")["id"], "--restart", status=FAILED), "the kinds")
    run(node, "actors", 999_999, "--restart", status=NOT_FOUND)
    run(node, "actors", "--restart", status=WRONG_USAGE)
    check_equal([x["kind"] for x in node.get(ACTORS)["actors"] if x["restarts"]], ["push-engine"], "failed actors")


def test_a_fifth_restart_in_a_row_is_refused(site):
    node = standalone(site)
    admin = create_admin(node)
    site.provide(FIRST)
    statuses = [restart(node, actor(node, "service"), accessToken=admin)[0] for _ in range(5)]
    check_equal((statuses, listed(node)), ([200] * 4 + [409], [FIRST]), "the statuses, and the list")
    check_equal(restart(node, actor(node, "push-engine"), accessToken=admin)[0], 200, "the status for another actor")
