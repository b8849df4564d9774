"""Runs clients of other gRPC stacks, and h2spec, against net/http2: see README.md."""

import concurrent.futures
import socket
import ssl
import subprocess
import threading
import time

from tests.clients.grpc import h2spec_cases, stacks
from tests.clients.grpc.frame_relay import PING, FrameRelay
from tests.clients.sdks.kits import install_usable
from tests.harness.certificates import make_certificate
from tests.harness.checks import TIMEOUT_S, Failed, Unavailable, check, check_equal
from tests.harness.network import become_a_host
from tests.harness.processes import PROCESSES
from tests.harness.program import ROOT, absolute, main, require
from tests.harness.report import Report

KITS = (*stacks.CLIENTS, stacks.H2Spec)
CLIENT_TIMEOUT_S = 300
# What each client has to say something of.
CHECKS = (
    "sizes too_large stream server_stream client_stream many_calls failures unknown deadline"
    " cancel cancel_stream slow_reader gzip metadata leave pings tls"
).split()
MIB = 1 << 20


class EchoServer:
    """An echo server on a port of its own."""

    def __init__(self, program, identity, log, keepalive_ms=500):
        self.process = PROCESSES.start(
            [program, *map(str, identity), str(keepalive_ms)],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=log,
            text=True,
        )
        self.port = int(self.process.stdout.readline())

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.process.stdin.close()
        status = PROCESSES.wait(self.process, TIMEOUT_S)
        check_equal(status, 0, "exit status of the echo server")

    def await_silence(self):
        """Until it has no connection and no call."""
        deadline = time.monotonic() + TIMEOUT_S
        while True:
            self.process.stdin.write("\n")
            self.process.stdin.flush()
            left = self.process.stdout.readline().strip()
            if left == "0 0":
                return
            check(time.monotonic() < deadline, f"connections and calls are left: {left}")
            time.sleep(0.05)


# --- the stacks ---


def check_gzip(relay):
    """What was sent, 14 MiB each way, has to have been packed."""
    seen = (relay.sent["data"], relay.received["data"])
    check(all(0 < x < MIB for x in seen), f"bytes of DATA out and back: {seen}")


def check_pings(relay):
    for asks, answers, whose in (
        (relay.sent, relay.received, "the client"),
        (relay.received, relay.sent, "the server"),
    ):
        asked, answered = asks[PING, False], answers[PING, True]
        check(asked > 0, f"no ping of {whose}")
        check(answered > 0, f"of {asked} pings of {whose} none was answered")


def run_client(kit, server, identity, node, log):
    """@returns what it said of each check, and the relays that it went through"""
    relays = gzip, pings = FrameRelay(server.port), FrameRelay(server.port)
    plain, tls = f"127.0.0.1:{server.port}", f"localhost:{server.port}"
    sdk = f"127.0.0.1:{node.port + 1000}"
    told = [plain, gzip.address, pings.address, tls, str(identity[0]), sdk]
    client = PROCESSES.start(
        [*kit.command(), *told], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=log
    )
    alarm = threading.Timer(CLIENT_TIMEOUT_S, client.kill)
    alarm.start()
    said = {}
    for line in client.stdout:
        outcome, _, rest = line.decode(errors="replace").strip().partition(" ")
        name, _, why = rest.partition(": ")
        if outcome in ("passed", "failed"):
            said[name] = "" if outcome == "passed" else why or "failed"
    alarm.cancel()
    PROCESSES.wait(client, TIMEOUT_S)
    for relay in relays:
        relay.close()
    return said, relays


def try_stack(run, kit, identity, node, report):
    log = run.log(kit.folder.name)
    with EchoServer(run.options.echo_server, identity, log) as server:
        said, (gzip, pings) = run_client(kit, server, identity, node, log)
        for name in CHECKS:
            why = said.get(name, "the client has not reported it")
            text = f"{kit.name}: {name}"
            report.line("failed" if why else "passed", f"{text}: {why}" if why else text)
        report.attempt(f"{kit.name}: gzip on the wire", check_gzip, gzip)
        report.attempt(f"{kit.name}: pings on the wire", check_pings, pings)
        report.attempt(f"{kit.name}: nothing is left of it", server.await_silence)


def try_h2spec(run, kit, identity, report):
    log = run.log(kit.folder.name)

    def judge():
        wrong, passed = h2spec_cases.judge(kit, server.port, run.new_folder("h2spec"), log)
        check(not wrong, "\n  ".join(wrong))
        return f"{passed} of {h2spec_cases.CASES} cases, not {len(h2spec_cases.KNOWN)} known ones"

    silent = 1_000_000
    with EchoServer(run.options.echo_server, identity, log, silent) as server:
        report.attempt(kit.name, judge)


# --- what is no gRPC ---


def answer_to_http1(connection):
    connection.sendall(b"GET / HTTP/1.1\r\nHost: localhost\r\n\r\n")
    connection.settimeout(TIMEOUT_S)
    answer = b""
    while chunk := connection.recv(4096):
        answer += chunk
    head, _, text = answer.partition(b"\r\n\r\n")
    check(head.startswith(b"HTTP/1.1 400 "), f"the answer: {answer}")
    check(b"gRPC" in text and b"HTTP/2" in text, f"the answer's text: {answer}")


def try_http1(port):
    with socket.create_connection(("127.0.0.1", port)) as connection:
        answer_to_http1(connection)


def tls_to(port, identity, protocols):
    context = ssl.create_default_context(cafile=identity[0])
    if protocols:
        context.set_alpn_protocols(protocols)
    connection = socket.create_connection(("127.0.0.1", port))
    return context.wrap_socket(connection, server_hostname="localhost")


def try_http1_over_tls(port, identity):
    with tls_to(port, identity, None) as connection:
        answer_to_http1(connection)


def try_alpn(port, identity):
    with tls_to(port, identity, ["http/1.1", "h2"]) as connection:
        check_equal(connection.selected_alpn_protocol(), "h2", "the protocol")
    try:
        tls_to(port, identity, ["http/1.1"]).close()
    except ssl.SSLError as refusal:
        why = str(refusal).lower().replace("_", " ")
        check("no application protocol" in why, f"another refusal: {refusal}")
    else:
        raise Failed("TLS for HTTP/1.1 only is taken")


def try_strangers(run, identity, report):
    with EchoServer(run.options.echo_server, identity, run.log("strangers")) as server:
        report.attempt("HTTP/1.1 gets an answer", try_http1, server.port)
        report.attempt("HTTP/1.1 over TLS gets an answer", try_http1_over_tls, server.port, identity)
        report.attempt("ALPN: h2 or nothing", try_alpn, server.port, identity)
        report.attempt("nothing is left of them", server.await_silence)


# --- all of it ---


def make_identity(folder):
    """@returns files: a certificate for this host that vouches for itself, and its key"""
    identity = folder / "certificate.pem", folder / "key.pem"
    make_certificate("localhost", *identity, "-addext", "subjectAltName=DNS:localhost,IP:127.0.0.1",
                     "-addext", "basicConstraints=critical,CA:FALSE", days=90)
    return identity


def try_all(run, node, report):
    identity = make_identity(run.folder)
    if not run.options.only:
        try_strangers(run, identity, report)
    pool = concurrent.futures.ThreadPoolExecutor(len(KITS))
    begun = []
    for kit in run.options.kits:
        if isinstance(kit, stacks.H2Spec):
            begun.append(pool.submit(try_h2spec, run, kit, identity, report))
        else:
            begun.append(pool.submit(try_stack, run, kit, identity, node, report))
    concurrent.futures.wait(begun)
    for x in begun:
        x.result()


def add_options(parser):
    parser.add_argument("--echo-server", type=absolute, default=ROOT / "build/release/tests/grpc_echo_server",
                        metavar="PROGRAM", help="default: that of the release build")
    parser.add_argument("--only", choices=[x.language for x in KITS], help="one stack, or h2spec, only")


def install(options):
    require("openssl")
    options.kits = install_usable([x for x in KITS if options.only in (None, x.language)], options)
    if not options.kits:
        raise Unavailable("no client can run here")


def test(run):
    become_a_host()
    report = Report()
    node = run.node()
    node.start()
    try_all(run, node, report)
    node.stop()
    report.conclude()


if __name__ == "__main__":
    main(test, __doc__, add_options, install, own_network=False)
