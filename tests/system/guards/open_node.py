"""Without authentication, strangers can neither take nor leave anything that outlasts the switch to logins."""

import base64
import itertools
import json
import re
import urllib.parse

from tests.harness.checks import check, check_equal, wait_for
from tests.harness.nodes import AUTH_ON, BACKUP, list_together, start_all
from tests.harness.ports import PORTS
from tests.system.guards.calls import GrpcCall, HttpCall
from tests.system.guards.requests import JSON, Request
from tests.system.guards.rows import Switches, grpc_types, http_rows
from tests.system.logins.namespaces import GROUP, NAME, SPACE, fill

KEY = "secret-key-for-the-tokens-of-all"
KEY_SETTING = base64.b64encode(KEY.encode()).decode()
PASSWORDS = {x: f"stored-password-of-{x}" for x in ("bridge", "site", "database")}
HASH = r"\$2[aby]\$\d\d\$"
BRIDGES, SITES, STORE = (f"/nacre/admin/{x}" for x in ("bridges", "sites", "store"))
RAFT = ("/nacos/v1/core/ops/raft", "/nacos/v2/core/ops/raft", "/nacos/v3/admin/core/ops/raft")


def add_secrets(node, unused_port):
    """The bridge and the site have the name that strangers use, so that a change would hit them."""
    fill(node, SPACE)
    node.change("DELETE", "/nacre/admin/review", namespaceId=SPACE)
    node.add_user("visitor")
    link = {"name": NAME, "servers": f"http://127.0.0.1:{unused_port}", "username": "linked"}
    node.change("POST", BRIDGES, **link, password=PASSWORDS["bridge"])
    node.change("POST", SITES, **link, password=PASSWORDS["site"], services="public", networks="127.0.0.0/8")
    checker = {"type": "MYSQL", "user": "probe", "pwd": PASSWORDS["database"], "cmd": "select 1"}
    node.change("PUT", "/nacos/v1/ns/cluster", namespaceId=SPACE, serviceName=f"{GROUP}@@{NAME}", clusterName="DEFAULT",
                checkPort=1, useInstancePort4Check="true", healthChecker=json.dumps(checker))


def start_open_cluster(site):
    nodes = list_together(site.node(), site.node())
    # The bridge never learns whether its Nacos needs a login.
    settings = [f"nacos.core.auth.plugin.nacos.token.secret.key={KEY_SETTING}", "nacre.auth.allow-open-bridges=true"]
    start_all(nodes, settings=[AUTH_ON, *settings])
    nodes[0].create_administrator()
    add_secrets(nodes[0], PORTS.take())
    for node in nodes:
        node.kill()
    start_all(nodes, same_data=True, settings=[*Switches(False, False, False).settings(), *settings])
    wait_for(lambda: nodes[0].request("GET", "/nacre/admin/me", node=nodes[1].address)[0] == 200, "the nodes are linked")
    wait_for(lambda: nodes[0].metric("nacre_store_voters") == 2, "both nodes vote")
    return nodes


def what_outlasts(node):
    def links(path, key):
        return [(x["name"], x["servers"]) for x in node.get(path)[key]]

    store = node.get(STORE)
    return {"bridges": links(BRIDGES, "bridges"), "sites": links(SITES, "sites"),
            "members": sorted(x["address"] for x in store["members"]), "voters": node.metric("nacre_store_voters"),
            "users": node.get("/nacos/v3/auth/user/search", username="")["data"]}


def ways_of(request, other):
    """Directly, relayed and live."""
    targets = [request.target]
    if request.target.startswith("/nacre/"):
        targets += [f"{request.target}&node={x}" for x in (other.address, "all")]
    if request.method == "GET":
        parts = [("part", x.removeprefix("/nacos").removeprefix("/")) for x in targets]
        targets += [f"/nacre/admin/live?{urllib.parse.urlencode([x])}" for x in parts]
    return [Request(request.method, x, request.body, request.content_type) for x in targets]


def requests_of_strangers(node, other):
    """Reads come first, because changes can remove what they would show."""
    port = PORTS.take()
    for row in sorted(http_rows(), key=lambda x: x.method != "GET"):
        if row.path.endswith("/configs/listener") and row.method == "POST":
            continue  # it waits for a change
        for request in HttpCall(row, port).short_requests("unknown"):
            yield from ways_of(request, other)
        if row.path.startswith("/nacre/admin/actors/"):
            for actor in node.get("/nacre/admin/actors")["actors"]:
                yield Request(row.method, row.path.replace("/1", f"/{actor['id']}"))
    link = f"name=planted&servers=http://127.0.0.1:{port}&services=public&networks=any"
    for target in (f"{BRIDGES}?{link}", f"{SITES}?{link}", f"{STORE}/remove?member={other.address}"):
        yield from ways_of(Request("POST", target), other)
    for path in RAFT:
        yield Request("POST", path, json.dumps({"command": "removePeer", "value": other.address}).encode(), JSON)


def test_without_authentication_no_call_shows_a_secret_or_leaves_a_link(site):
    node, other = start_open_cluster(site)
    stored = [HASH, *PASSWORDS.values()]
    backup = Request("GET", BACKUP).send(node.port, node.token)[1]
    check_equal([x for x in stored if not re.search(x, backup)], [], "the secrets that an administrator's backup lacks")
    configured = [KEY, KEY_SETTING, node.environment["NACOS_AUTH_IDENTITY_VALUE"],
                  *(value.split()[-1] for x in (node, other) for value in x.credential().values())]
    secret = re.compile("|".join([*stored, *map(re.escape, configured)]))
    before = what_outlasts(node)
    check(all(before.values()), f"something is missing: {before}")

    sdk = site.sdk(node)
    texts = [(x, json.dumps(sdk.try_to_call(x, GrpcCall(x).body))) for x in grpc_types() if "Query" in x or "Subscr" in x]
    answers = ((f"{x.method} {x.target}", x.send(port)[1])
               for x in requests_of_strangers(node, other) for port in (node.port, node.console_port))
    leaks = {f"{call[:80]}: {x}" for call, text in itertools.chain(texts, answers) for x in secret.findall(text)}
    check(not leaks, "\n".join(sorted(leaks)))
    check_equal(what_outlasts(node), before, "what is left after all calls")
