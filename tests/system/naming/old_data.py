"""A node whose users and overrides stay out of date hands its clients over, and serves those that return."""

import contextlib
import shutil

from tests.harness.checks import check, check_equal, throughout, wait_for
from tests.harness.nodes import AUTH_ON, INSTANCE
from tests.harness.sdk import PlainConnection, Sdk
from tests.system.durability.site import await_answer, await_leader, content_of, publish_everywhere, start
from tests.system.naming.clients import PORT
from tests.system.naming.moves import ASKED_WITHIN_S, await_asked, requests_to_move

LOGIN = "nacos", "admin password"
# The nodes would wait longer for an absent one.
SETTINGS = [AUTH_ON, f"nacre.auth.admin-password={LOGIN[1]}", "nacre.cluster.rejoin-patience-ms=1000"]
OVER_GRPC, OVER_HTTP = "10.0.0.1", "10.0.0.2"


def start_with_logins(*nodes):
    for node in nodes:
        node.settings += SETTINGS
    start(*nodes)
    for node in nodes:
        node.token = node.await_login(*LOGIN)
    await_leader(*nodes)
    publish_everywhere(nodes, "app", "v1")


def kill(*nodes):
    for node in nodes:
        node.kill()


def provider_at(site, node):
    sdk = site.sdk(node)
    sdk.register("shop", OVER_GRPC)
    return sdk


def check_hands_over(site, node, client, better):
    await_answer(lambda: node.log_in(*LOGIN) == 503, bool, "it refuses logins", pause_s=1)
    check(not node.is_ready(), "the node is ready")
    better.await_login(*LOGIN)
    await_asked(client)
    client.close()
    returned = site.sdk(node)
    returned.register("cart", OVER_GRPC)
    node.register("cart", OVER_HTTP)
    throughout(lambda: check(not requests_to_move(returned) and not returned.has_ended(), "it is sent away again"),
               ASKED_WITHIN_S)
    status, text = node.request("PUT", f"{INSTANCE}/beat", serviceName="cart", ip=OVER_HTTP, port=PORT)
    check(status == 200 and '"code":10200' in text, f"the answer to a heartbeat: {status} {text}")
    # Some SDKs send their password with each request.
    status, text = node.request("PUT", f"{INSTANCE}/beat", {"accessToken": ""}, serviceName="cart", ip=OVER_HTTP,
                                port=PORT, username=LOGIN[0], password=LOGIN[1])
    check(status == 200 and '"code":10200' in text, f"the answer to a heartbeat with a password: {status} {text}")
    check_equal(sorted(node.listed("cart")), [OVER_GRPC, OVER_HTTP], "the instances of clients that have returned")
    check_equal(len(requests_to_move(client)), 1, "requests to move")


def check_hands_over_when_it_meets(site, node, others, problem):
    """Alone, it can't know that its data is old, and takes clients."""
    site.isolate(node, others)
    node.start()
    client = provider_at(site, node)
    node.await_login(*LOGIN)
    site.heal()
    node.await_problem("store-problem", containing=problem)
    check_hands_over(site, node, client, others[0])


def fall_behind(disk, writer):
    disk.fill()
    for i in range(100):
        writer.publish(f"other-{i}", content_of("other"))


def test_a_node_with_a_full_disk_hands_its_clients_over(site):
    a, b, c = site.cluster()
    disk = site.add_disk(a)
    start_with_logins(a, b, c)
    client = provider_at(site, a)
    fall_behind(disk, b)
    check_hands_over(site, a, client, b)
    disk.make_room()
    a.await_ready()
    a.await_login(*LOGIN)


def test_a_new_client_behind_the_same_proxy_is_handed_over_too(site):
    """All connections come from one address, and only their setups tell the clients apart."""

    def connect(ip):
        return site.at_end.enter_context(contextlib.closing(Sdk(a, a.token, kind=PlainConnection, client_ip=ip)))

    a, b, c = site.cluster()
    disk = site.add_disk(a)
    start_with_logins(a, b, c)
    client = connect("10.0.0.1")
    fall_behind(disk, b)
    await_asked(client)
    client.close()
    returned, new = connect("10.0.0.1"), connect("10.0.0.2")
    await_asked(new)
    # The other client has connected first, so the node would have asked it by now.
    throughout(lambda: check_equal(requests_to_move(returned), [], "requests to the client that has returned"), 1)


def test_a_node_from_before_a_restore_hands_its_clients_over(site):
    a, b, c = site.cluster()
    start_with_logins(a, b, c)
    kill(a, b, c)
    a.succeed("restore", a.data, "--replace", "--data-dir", a.data)
    a.start()
    b.start(same_data=False)
    await_leader(a, b)
    check_hands_over_when_it_meets(site, c, [a, b], "which has most nodes")


def test_a_diverged_node_hands_its_clients_over(site):
    a, b, c = site.cluster()
    start_with_logins(a, b, c)
    kill(a, b, c)
    for node in (a, b):
        shutil.copytree(node.data, node.folder / "copy")
    start(a, b, c)
    for i in range(30):  # more than the log entries that the elections of the others add
        c.publish("app", str(i))
    lost_term = c.store()["term"]
    kill(a, b, c)
    for node in (a, b):
        shutil.rmtree(node.data)
        (node.folder / "copy").rename(node.data)
    start(a, b)
    while await_leader(a, b).store()["term"] <= lost_term:  # Raft only sees conflicts of terms
        kill(a, b)
        start(a, b)
    check_hands_over_when_it_meets(site, c, [a, b], "the leader lacks changes")


def test_a_lone_node_with_a_full_disk_keeps_its_clients(site):
    node = site.node()
    disk = site.add_disk(node)
    start_with_logins(node)
    client = provider_at(site, node)
    disk.fill()
    wait_for(lambda: node.try_to_publish("other", content_of("other", 1_000_000))[0] != 200, "a publish fails")
    throughout(lambda: check_equal(requests_to_move(client), [], "requests to move"), ASKED_WITHIN_S)
    check(isinstance(token := node.log_in(*LOGIN), str), f"the answer to a login: {token}")
    site.sdk(node).register("cart", OVER_GRPC)
