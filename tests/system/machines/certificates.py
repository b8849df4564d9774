"""TLS between nodes, with authorities that expire and renewals that go wrong."""

import signal
import time

from tests.harness.certificates import Authority
from tests.harness.checks import check, check_equal, throughout, wait_for
from tests.harness.nodes import CONFIGS, start_all

THIS_HOST, LONG = "IP:127.0.0.1", ("-days", "400")
TLS = "nacos.remote.peer.rpc.tls"
EXPIRY = 'nacre_certificate_expiry_timestamp_seconds{port="cluster"}'
DAY_S = 86_400
# A node that was paused for this long loads the cluster's data again.
PAUSE_S = 12
# A starting node waits this long for a member that only others reach.
LINK_PATIENCE_S = 30


class Files:
    """All nodes read the same ones."""

    def __init__(self, nodes, authority):
        self.nodes = nodes
        self.folder = nodes[0].folder
        self.trust(authority)
        self.show(*authority.issue(THIS_HOST, options=LONG))
        self.settings = [f"{TLS}.enableTls=true", f"{TLS}.certChainFile={self.folder}/node.pem",
                         f"{TLS}.certPrivateKey={self.folder}/node.key",
                         f"{TLS}.trustCollectionCertFile={self.folder}/trust.pem"]

    def write(self, name, *files):
        (self.folder / "new").write_bytes(b"".join(x.read_bytes() for x in files))
        (self.folder / "new").replace(self.folder / name)

    def trust(self, *authorities):
        self.write("trust.pem", *(x.file for x in authorities))

    def show(self, certificate, key, *intermediates):
        self.write("node.key", key)
        self.write("node.pem", certificate, *intermediates)

    def start(self):
        start_all(self.nodes, settings=self.settings)
        wait_for(lambda: all(x.get("/nacre/admin/status")["healthy"] for x in self.nodes), "the cluster is healthy")


def problems(node, prefix="certificate-"):
    return {x["name"]: x for x in node.get("/nacre/admin/status")["problems"] if x["name"].startswith(prefix)}


def await_flaw(node, text):
    wait_for(lambda: text in problems(node).get("certificate-invalid", {}).get("what", ""), f"the status says {text}")


def test_an_authority_that_expires_first_is_reported(nodes):
    folder = nodes[0].folder
    short, unused = Authority(folder, "short", "-days", "20"), Authority(folder, "unused", "-days", "1")
    files = Files(nodes, short)
    files.trust(unused, short)
    files.start()
    warning = problems(nodes[0])["certificate-expires"]
    check("an authority" in warning["what"] and "19 days" in warning["what"], warning)
    check_equal(round((nodes[0].metric(EXPIRY) - time.time()) / DAY_S), 20, "days in the metric")
    check("tls-certificate-expires" in nodes[0].log_text(), "the log warns")


def test_a_bad_renewal_is_an_error_while_the_links_are_open(nodes):
    folder, node = nodes[0].folder, nodes[0]
    root = Authority(folder, "root", *LONG)
    intermediate = Authority(folder, "intermediate", *LONG, "-CA", root.file, "-CAkey", root.key)
    files = Files(nodes, root)
    files.start()
    check_equal(problems(node), {}, "problems of a good certificate")
    files.show(*root.issue("IP:127.0.0.9", options=LONG))
    await_flaw(node, "does not contain the node's address")
    check_equal(node.attempt("status", "--server", node.port)[0], 10, "exit status of nacre status")
    check_equal(node.metric("nacre_certificate_invalid"), 1, "the metric")
    text = node.attempt("drain", "--force", "--server", node.port)[1]
    check("its certificate is invalid" in text, text)
    node.attempt("drain", "--undo", "--server", node.port)
    indirect = intermediate.issue(THIS_HOST, options=LONG)
    files.show(*indirect)
    await_flaw(node, "unable to get local issuer certificate")
    files.show(*indirect, intermediate.file)
    wait_for(lambda: not problems(node), "the complete chain is accepted")
    files.write("node.key", root.key)
    wait_for(lambda: list(problems(node)) == ["certificate-not-reloaded"], "a wrong key is reported")


def test_a_node_keeps_serving_when_its_links_fail(nodes):
    survivor, *others = nodes
    root = Authority(survivor.folder, "root", *LONG)
    files = Files(nodes, root)
    files.start()
    survivor.publish("app.yaml", "a: 1")
    reloads = survivor.log_text().count("tls-reloaded")
    files.show(*Authority(survivor.folder, "stranger").issue(THIS_HOST))
    wait_for(lambda: survivor.log_text().count("tls-reloaded") >= reloads + 2, "both directions use the new files")
    for node in others:
        node.kill()
        node.launch(same_data=True, settings=files.settings)

    def check_serves():
        check_equal(survivor.request("GET", CONFIGS, dataId="app.yaml", group="G"), (200, "a: 1"), "the configuration")
        survivor.register("shop", "10.0.0.1")

    wait_for(lambda: all("node-not-ready" in x.log_text() for x in others), "the restarted nodes have given up")
    throughout(check_serves, 3)
    check(not any(x.is_ready() for x in others), "a starting node is ready")
    found = problems(survivor, "member-")
    check_equal(list(found), ["member-not-connected"], "problems of members")
    check("certificates" in found["member-not-connected"]["remedy"], found)
    refusals = f'nacre_member_refuses{{member="{others[0].address}",reason="secret"}}'
    check_equal(survivor.metric(refusals), 0, "the metric of a wrong secret")

    survivor.process.send_signal(signal.SIGSTOP)
    time.sleep(PAUSE_S)
    survivor.process.send_signal(signal.SIGCONT)
    wait_for(lambda: survivor.log_text().count("cluster-loaded") >= 2, "the node has ended its load after the pause")
    check_serves()

    files.show(*root.issue(THIS_HOST, options=LONG))
    wait_for(lambda: survivor.get("/nacre/admin/status")["healthy"] and all(x.is_ready() for x in nodes),
             "good files repair the cluster")


def stops_the_rollout_that_enables_tls(nodes, issue):
    plain, second, first = nodes
    root = Authority(plain.folder, "root", *LONG)
    files = Files(nodes, root)
    files.show(*issue(root))
    settings = [*files.settings, f"{TLS}.compatibility=true"]
    start_all(nodes)
    first.stop()
    first.start(same_data=True, settings=settings)
    second.stop()
    second.launch(same_data=True, settings=settings)
    wait_for(lambda: second.log_text().count("node-started") == 2, "the second node has started")
    throughout(lambda: check(not second.is_ready(), "the next node would be restarted"), LINK_PATIENCE_S + 5)
    plain.publish("app.yaml", "a: 1")
    files.show(*root.issue(THIS_HOST, options=LONG))
    second.await_ready()


def test_a_wrong_certificate_stops_the_rollout(nodes):
    stops_the_rollout_that_enables_tls(nodes, lambda root: root.issue("IP:127.0.0.9", options=LONG))


def test_an_expired_certificate_stops_the_rollout(nodes):
    stops_the_rollout_that_enables_tls(nodes, lambda root: root.issue_expired(THIS_HOST))


def test_the_authority_is_changed_as_the_manual_says(nodes):
    old, new = (Authority(nodes[0].folder, x, *LONG) for x in ("old", "new"))
    files = Files(nodes, old)
    files.start()
    for step in (lambda: files.trust(old, new), lambda: files.show(*new.issue(THIS_HOST, options=LONG)),
                 lambda: files.trust(new)):
        before = [x.log_text().count("tls-reloaded") for x in nodes]
        step()
        wait_for(lambda: all(x.log_text().count("tls-reloaded") >= n + 2 for x, n in zip(nodes, before)),
                 "all nodes use the new files")
        nodes[0].stop()
        nodes[0].start(same_data=True, settings=files.settings)
    check(not any("tls-certificate-invalid" in x.log_text() for x in nodes), "a step was reported as an error")
    wait_for(lambda: nodes[0].get("/nacre/admin/status")["healthy"], "the cluster is healthy")


def test_nodes_may_trust_only_the_certificates_of_the_others(nodes):
    authorities = [Authority(x.folder, f"own-{i}", *LONG) for i, x in enumerate(nodes)]
    for node, own in zip(nodes, authorities, strict=True):
        files = Files([node], own)
        files.trust(*(x for x in authorities if x is not own))
        node.launch(settings=files.settings)
    for node in nodes:
        wait_for(lambda: node.is_ready() and node.get("/nacre/admin/status")["healthy"], "the node is healthy")
    reloads = node.log_text().count("tls-reloaded")
    files.show(*own.issue(THIS_HOST, options=LONG))
    wait_for(lambda: node.log_text().count("tls-reloaded") >= reloads + 2, "the last node has renewed its certificate")
    check_equal(problems(node), {}, "problems after a good renewal")
    files.show(*own.issue(THIS_HOST, options=(*LONG, "-addext", "extendedKeyUsage=clientAuth")))
    await_flaw(node, "not valid for servers")
    files.show(*own.issue("IP:127.0.0.9", options=LONG))
    await_flaw(node, "does not contain the node's address")


def test_a_link_that_the_peer_opened_survives_the_restart_of_its_actor(nodes):
    with_tls, *plain = nodes
    files = Files(nodes, Authority(with_tls.folder, "root", *LONG))
    with_tls.launch(settings=[*files.settings, f"{TLS}.compatibility=true"])
    start_all(plain)
    wait_for(lambda: with_tls.log_text().count("using the link that it opened") == 2, "it uses the links of the others")
    for x in with_tls.get("/nacre/admin/actors", kind="distro-peer")["actors"]:
        status, text = with_tls.attempt("actors", x["id"], "--restart", "--server", with_tls.port)
        check_equal(status, 0, text)
    wait_for(lambda: with_tls.log_text().count("using the link that it opened") == 4, "it uses them again")
    with_tls.register("shop", "10.0.0.1")
    for node in plain:
        wait_for(lambda: node.get("/nacos/v1/ns/instance/list", serviceName="shop")["hosts"], "the instance arrives")
