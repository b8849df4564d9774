"""Every row of the API, on every port, with all combinations of the three switches for logins: as nobody, and
as users with few permissions."""

import functools
import http.client
import itertools
import json
import shutil
import sys
import urllib.parse

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import check, wait_for
from tests.harness.grpc_wire import registration, subscription
from tests.harness.nodes import text_of
from tests.harness.program import main
from tests.harness.sdk import PATIENCE_S
from tests.system.guards import open_node
from tests.system.guards.rows import CONSOLE, MAIN, Row, Switches, grpc_types, http_rows
from tests.system.guards.site import play
from tests.system.logins.namespaces import GROUP, HIDDEN, NAME, NAMED, SPACE, USUAL, fill

COMBINATIONS = [Switches(*x) for x in itertools.product((False, True), repeat=3)] + [
    Switches(True, None, None), Switches(False, None, None), Switches(True, None, False), Switches(False, True, None)]
ROWS = list(http_rows())
LIVE = Row("", "GET", "/nacre/admin/live", "login", False)
DRAFT = "/nacre/admin/drafts/comparison"  # needs the permission for the draft's configuration
PARTS_MAX = 16
NOBODY, VISITOR, NEIGHBOUR = "nobody", "visitor", "neighbour"
OWN_SPACE = "own-space"
# Names in a namespace for which no user has a permission, and in that of the neighbour.
FOREIGN = {**USUAL, **NAMED, "key": f"{GROUP}@@{NAME}", "port": 1, "namespace": SPACE, "targetNamespaceId": SPACE}
OWN = {key: OWN_SPACE if x == SPACE else x for key, x in FOREIGN.items()}
NAMED_RESOURCES = ("the service", "the configuration", "the AI resource")
# Refusals with status 403 that have nothing to do with the caller.
OTHER_REASONS = ("requires a review", "Please check dataId, group or namespaceId")
SHOWN_FAULTS = 12


def add_contents(node):
    """@returns the token of each caller"""
    for space in (SPACE, "hidden-space"):
        fill(node, space)
    node.change("POST", "/nacos/v1/console/namespaces", customNamespaceId=OWN_SPACE, namespaceName="own")
    return {NOBODY: "", VISITOR: node.add_user(VISITOR), NEIGHBOUR: node.add_user(NEIGHBOUR, f"{OWN_SPACE}:*:*")}


def add_client(site, node, token):
    sdk = site.sdk(node, token)
    sdk.call("InstanceRequest", {**registration("hidden-app", "127.77.0.3"), "namespace": "hidden-space"})
    sdk.call("SubscribeServiceRequest", {**subscription("hidden-app"), "namespace": "hidden-space"})
    sdk.listen("hidden-thing", "hidden-group", "hidden-space")


@functools.cache
def encoded(*parameters):
    return urllib.parse.urlencode(parameters, doseq=True)


def is_refusal(status, text):
    return status == 403 and not any(x in text for x in OTHER_REASONS)


def is_unknown_path(status, text):
    return (status == 405 or (status == 501 and ("no such api" in text or "no such call on this port" in text))
            or (status == 404 and ("No message available" in text or "HTTP Status 404" in text)))


class Sweep:
    """Sends rows to one node, and collects what breaks the rule."""

    def __init__(self, node, switches, tokens):
        self.node, self.switches, self.tokens = node, switches, tokens
        self.ports = {port: http.client.HTTPConnection("127.0.0.1", number, timeout=PATIENCE_S)
                      for port, number in ((MAIN, node.port), (CONSOLE, node.console_port))}
        self.faults = []
        self.count = 0

    def close(self):
        for connection in self.ports.values():
            connection.close()

    def send(self, port, token, method, target, query):
        login = {"accessToken": token} if token else {}
        self.ports[port].request(method, f"{target}?{encoded(*query.items())}", headers=login)
        answer = self.ports[port].getresponse()
        body = answer.read()
        return answer.status, text_of(body) if body.startswith(b"PK") else body.decode(errors="replace")

    def wants_refusal(self, row, port, caller, query):
        """None if the handler decides."""
        if not self.switches.ask_for_login(row, port):
            return None if row.topic.startswith("Login") else False  # these refuse a missing password
        if caller == NOBODY:
            return True
        if row.needs == "login":
            return False if row.method == "GET" and row.path != DRAFT else None
        if row.needs not in NAMED_RESOURCES:
            return True
        return None if query is USUAL else query is FOREIGN  # without a name, the request may be invalid

    def judge(self, row, port, caller, query, way, status, text):
        self.count += 1
        wanted = self.wants_refusal(row, port, caller, query)
        if is_unknown_path(status, text):
            is_served = port == MAIN or row.path.startswith(("/v3/console/", "/nacre/admin"))
            fault = is_served and "the path is unknown"
        elif wanted is not None and wanted != is_refusal(status, text):
            fault = "needs a refusal" if wanted else "must not be refused"
        else:
            is_guarded = self.switches.ask_for_login(LIVE if row.needs == "nothing" else row, port)
            found = is_guarded and not row.shows_all_names and HIDDEN.search(text)
            fault = found and f"shows {found[0]}"
        if fault:
            self.faults.append(f"{row} as {caller} on the {port} ({way}) {fault}: {status} {text[:100]!r}")

    def questions(self, row):
        """Callers with their parameters."""
        yield from ((caller, FOREIGN) for caller in self.tokens)
        if row.method == "GET":
            yield NEIGHBOUR, OWN
            yield VISITOR, USUAL

    def ask(self, row, port, way="directly", **more):
        for caller, query in self.questions(row):
            answer = self.send(port, self.tokens[caller], row.method, row.target(), {**query, **more})
            self.judge(row, port, caller, query, way, *answer)

    def ask_in_other_spellings(self, row, port):
        spellings = {"with a slash at the end": f"{row.target()}/"}
        if port == CONSOLE:
            spellings["without the context path"] = row.path
        for way, target in spellings.items():
            self.judge(row, port, NOBODY, FOREIGN, way, *self.send(port, "", row.method, target, FOREIGN))

    def follow(self, rows, port, way="live", **more):
        """The administrator asks first, as the node shares answers between callers."""
        for at, query in itertools.product(range(0, len(rows), PARTS_MAX), (FOREIGN, OWN, USUAL)):
            batch = rows[at:at + PARTS_MAX]
            parts = {"part": tuple(f"{x.path[1:]}?{encoded(*query.items(), *more.items())}" for x in batch)}
            self.send(port, self.node.token, "GET", LIVE.path, parts)
            for caller in (who for who, x in self.questions(LIVE) if x is query):
                status, text = self.send(port, self.tokens[caller], "GET", LIVE.path, parts)
                if status != 200 or self.wants_refusal(LIVE, port, caller, query):
                    check(status in (200, 403), f"{LIVE} as {caller} on the {port}: {status} {text}")
                    self.judge(LIVE, port, caller, query, way, status, text)
                    continue
                for row, part in zip(batch, json.loads(text)["parts"], strict=True):
                    self.judge(row, port, caller, query, way, part["status"], json.dumps(part))

    def call_grpc(self, site):
        instance = {"ip": "127.0.0.9", "port": 1}
        endpoint = {"address": "127.0.0.9", "port": 1, "version": "1"}
        body = {**NAMED, **endpoint, "namespace": SPACE, "pageNo": 1, "pageSize": 100, "subscribe": True,
                "watchType": "WATCH", "groupKeyPattern": f"{SPACE}>>*>>*", "initializing": True, "content": "x",
                "instance": instance, "instances": [instance], "endpoint": endpoint, "endpoints": [endpoint],
                "configListenContexts": [{"tenant": SPACE, "group": GROUP, "dataId": NAME, "md5": ""}]}
        for caller, token in self.tokens.items():
            sdk = site.sdk(self.node, token)
            for kind in ["ServerCheckRequest", *grpc_types()]:
                self.count += 1
                answer = sdk.try_to_call(kind, body)
                wanted = self.switches.enabled and kind not in ("ServerCheckRequest", "HealthCheckRequest")
                text = json.dumps(answer)
                if wanted != is_refusal(answer["errorCode"], text) or (wanted and HIDDEN.search(text)):
                    self.faults.append(f"{kind} as {caller}: {answer}")
            if self.switches.enabled and (found := HIDDEN.search(json.dumps(sdk.received()))):
                self.faults.append(f"a push to {caller} shows {found[0]}")

    def report(self):
        """@returns the text of a failure, or an empty one"""
        print(f"{self.switches}: {self.count} answers, {len(self.faults)} wrong")
        step = max(1, len(self.faults) // SHOWN_FAULTS)
        return "".join(f"\n{self.switches}: {x}" for x in self.faults[::step])


def sweep_node(site, node, switches, tokens):
    add_client(site, node, node.token)
    check(HIDDEN.search(node.request("GET", "/nacre/admin/configs/list", namespaceId=SPACE)[1]), "nothing to hide")
    sweep = site.closing(Sweep(node, switches, tokens))
    for port in sweep.ports:
        sweep.follow([x for x in ROWS if x.method == "GET"], port)

    def changes_something(pair):
        return pair[0].method != "GET" and not switches.ask_for_login(*pair)

    # What is allowed can remove the contents, so it comes last.
    for is_change, pairs in itertools.groupby(sorted(itertools.product(ROWS, sweep.ports), key=changes_something),
                                              changes_something):
        if is_change:
            sweep.call_grpc(site)
        for row, port in pairs:
            sweep.ask(row, port)
            sweep.ask_in_other_spellings(row, port)
    check(node.is_ready(), f"{switches}: the calls have taken the node out of service")
    return sweep.report()


def test_every_row_on_every_port(site):
    check(len(ROWS) > 300 and len(grpc_types()) > 20, f"only {len(ROWS)} rows, and the types {grpc_types()}")
    first = site.start()
    tokens = add_contents(first)
    first.stop()
    faults = ""
    for switches in COMBINATIONS:
        node = site.node()
        shutil.copytree(first.data, node.data)
        node.start(same_data=True, settings=switches.settings())
        node.token = first.token
        faults += sweep_node(site, node, switches, tokens)
        node.stop()
    check(not faults, f"some of the wrong answers:{faults}")


def test_relays_to_other_nodes(site):
    """The other node can't see at which port a request has arrived."""
    first, other = site.cluster(2)
    tokens = add_contents(first)
    faults = ""
    for switches in (Switches(False, False, True), Switches(False, True, False), Switches(True, False, False)):
        for node in (first, other):
            node.kill()
            node.launch(same_data=True, settings=switches.settings())
        for node in (first, other):
            node.await_ready()
        wait_for(lambda: first.request("GET", "/nacre/admin/me", node=other.address)[0] == 200, "the nodes are linked")
        wait_for(lambda: other.get("/nacre/admin/me", accessToken=tokens[NEIGHBOUR])["permissions"],
                 "the other node knows the users")
        add_client(site, other, first.token)
        sweep = site.closing(Sweep(first, switches, tokens))
        check(HIDDEN.search(sweep.send(CONSOLE, first.token, "GET", "/nacre/admin/configs/list",
                                       {"namespaceId": SPACE, "node": other.address})[1]), "nothing is relayed")
        reads = [x for x in ROWS if x.method == "GET" and x.path.startswith("/nacre/admin/")]
        for port in sweep.ports:
            for row in reads:
                sweep.ask(row, port, "relayed", node=other.address)
            sweep.follow(reads, port, "live and relayed", node=other.address)
            for row in (x for x in reads if switches.ask_for_login(x, port)):
                for caller, query in sweep.questions(row):
                    text = sweep.send(port, tokens[caller], "GET", row.path, {**query, "node": "all"})[1]
                    if found := HIDDEN.search(text):
                        sweep.faults.append(f"{row} as {caller} on the {port} (all nodes) shows {found[0]}")
        faults += sweep.report()
    check(not faults, f"some of the wrong answers:{faults}")


def test(run):
    cases = cases_of(sys.modules[__name__], open_node, names=run.options.names)
    run_cases(cases, lambda case: play(run, case), at_a_time=2)


if __name__ == "__main__":
    main(test, __doc__, add_names)
