"""A node's verdict on its own certificate, beside the result of a peer's handshake."""

import subprocess

from tests.harness.certificates import Authority, make_certificate
from tests.harness.checks import check_equal, wait_for
from tests.system.machines.certificates import Files, problems
from tests.system.names.zones import list_as

IP, IP6, NAME = "127.0.0.1", "::1", "n1.fast.test"
# The node's host, the common name, the SAN, what else is special, and whether peers accept it.
TABLE = [
    (IP, "node", f"IP:{IP}", "", True),
    (IP, IP, "", "", False),
    (IP, "node", f"DNS:{IP}", "", False),
    (IP, IP, "IP:127.0.0.9", "", False),
    (IP, "node", "DNS:*.0.0.1", "", False),
    (IP6, "node", "IP:0:0:0:0:0:0:0:1", "", True),
    (IP6, IP6, "", "", False),
    (IP6, "node", f"IP:{IP}", "", False),
    (NAME, "node", f"DNS:{NAME.upper()}", "", True),
    (NAME, NAME, "", "", True),
    (NAME, NAME, "DNS:n2.fast.test", "", False),
    (NAME, NAME, f"IP:{IP}", "", True),
    (NAME, "node", f"IP:{IP}", "", False),
    (NAME, "node", "DNS:*.fast.test", "", True),
    (NAME, "node", "DNS:n*.fast.test", "", True),
    (NAME, "node", "DNS:*.test", "", False),
    (IP, "node", f"IP:{IP}", "serverAuth", True),
    (IP, "node", f"IP:{IP}", "clientAuth", False),
    (IP, "node", f"IP:{IP}", "stranger", False),
    (IP, "node", f"IP:{IP}", "expired issuer", False),
]


def expired_intermediate(folder, root):
    x = Authority(folder, "intermediate", "-addext", "authorityKeyIdentifier=none")
    unsigned = x.file.rename(folder / "unsigned.pem")
    subprocess.run(["openssl", "x509", "-in", unsigned, "-out", x.file, "-CA", root.file, "-CAkey", root.key,
                    "-days", "0"], check=True, capture_output=True, timeout=120)
    return x


def issue(folder, root, common_name, san, special):
    """@returns the certificate, its key, and the rest of its chain"""
    issuer = (Authority(folder, "stranger") if special == "stranger"
              else expired_intermediate(folder, root) if special == "expired issuer" else root)
    extensions = ["basicConstraints=CA:FALSE", san and f"subjectAltName={san}",
                  special.endswith("Auth") and f"extendedKeyUsage={special}"]
    file, key = folder / "tested.pem", folder / "tested.key"
    make_certificate(common_name, file, key, "-CA", issuer.file, "-CAkey", issuer.key,
                     *(word for x in extensions if x for word in ("-addext", x)))
    return file, key, *([issuer.file] if special == "expired issuer" else [])


def verdict_and_handshake(run, host, *certificate):
    judged, peer = nodes = run.cluster(2, "verdict")
    entry, _ = list_as(nodes, [host, IP])
    root = Authority(judged.folder, "root")
    files = Files([judged], root)
    files.show(*issue(judged.folder, root, *certificate))
    judged.launch(settings=files.settings)
    wait_for(lambda: "node-started" in judged.log_text(), "the node has started")
    # Before the peer starts, because its acceptance would end the error.
    verdict = set(problems(judged)) <= {"certificate-expires"}
    peer.launch(settings=Files([peer], root).settings)
    wait_for(lambda: "link-accepted" in judged.log_text() or f"peer-not-connected {entry}: TLS" in peer.log_text(),
             "the peer has tried")
    is_accepted = "link-accepted" in judged.log_text()
    for node in nodes:
        node.kill()
    run.close_logs(x.log for x in nodes)
    return verdict, is_accepted


def test_a_node_judges_its_certificate_as_its_peers_do(run, _):
    results = [(row, verdict_and_handshake(run, *row[:-1])) for row in TABLE]
    check_equal([(row, x) for row, x in results if x != (row[-1], row[-1])], [], "wrong verdicts or handshakes")
