"""Runs clients of other gRPC stacks, and h2spec, against net/http2: see README.md.

Ends with 0 if nothing failed, with 77 (what ctest takes for skipped) if nothing could be run."""

import argparse
import concurrent.futures
import os
import pathlib
import shutil
import signal
import socket
import ssl
import subprocess
import sys
import threading
import time

HERE = pathlib.Path(__file__).resolve().parent

from tests.clients.grpc import h2spec_cases, stacks
from tests.clients.grpc.frame_relay import PING, FrameRelay
from tests.harness.checks import Failed, check, check_equal
from tests.harness.nodes import Node
from tests.harness.processes import PROCESSES

ROOT = HERE.parents[2]
SKIPPED = 77
# What each client has to say something of.
CHECKS = (
    "sizes too_large stream server_stream client_stream many_calls failures unknown deadline"
    " cancel cancel_stream slow_reader gzip metadata leave pings tls"
).split()
MIB = 1 << 20


class Report:
    def __init__(self):
        self.lock = threading.Lock()
        self.counts = {"passed": 0, "failed": 0, "skipped": 0}

    def line(self, outcome, text):
        with self.lock:
            self.counts[outcome] += 1
            print(f"{outcome:7} {text}", flush=True)

    def summary(self):
        return ", ".join(f"{count} {outcome}" for outcome, count in self.counts.items())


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
        status = PROCESSES.wait(self.process, 10)
        check_equal(status, 0, "exit status of the echo server")

    def await_silence(self):
        """Until it has no connection and no call."""
        deadline = time.monotonic() + 10
        while True:
            self.process.stdin.write("\n")
            self.process.stdin.flush()
            left = self.process.stdout.readline().strip()
            if left == "0 0":
                return
            check(time.monotonic() < deadline, f"connections and calls are left: {left}")
            time.sleep(0.05)


def attempt(report, text, function, *arguments):
    """@returns what the function does, None if it failed"""
    try:
        note = function(*arguments)
        report.line("passed", f"{text}{f' ({note})' if note else ''}")
    except (Failed, OSError, ValueError, subprocess.SubprocessError) as failure:
        report.line("failed", f"{text}: {failure}")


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
    alarm = threading.Timer(100, client.kill)
    alarm.start()
    said = {}
    for line in client.stdout:
        outcome, _, rest = line.decode(errors="replace").strip().partition(" ")
        name, _, why = rest.partition(": ")
        if outcome in ("passed", "failed"):
            said[name] = "" if outcome == "passed" else why or "failed"
    alarm.cancel()
    PROCESSES.wait(client, 10)
    for relay in relays:
        relay.close()
    return said, relays


def try_stack(kit, arguments, identity, node, report):
    log_path = arguments.logs / f"{kit.folder.name}.log"
    with open(log_path, "wb") as log, EchoServer(arguments.echo_server, identity, log) as server:
        said, (gzip, pings) = run_client(kit, server, identity, node, log)
        for name in CHECKS:
            why = said.get(name, f"nothing is said; see {log_path}")
            text = f"{kit.name}: {name}"
            report.line("failed" if why else "passed", f"{text}: {why}" if why else text)
        attempt(report, f"{kit.name}: gzip on the wire", check_gzip, gzip)
        attempt(report, f"{kit.name}: pings on the wire", check_pings, pings)
        attempt(report, f"{kit.name}: nothing is left of it", server.await_silence)


def try_h2spec(kit, arguments, identity, report):
    log_path = arguments.logs / f"{kit.folder.name}.log"

    def judge():
        wrong, passed = h2spec_cases.judge(kit, server.port, log)
        check(not wrong, f"see {log_path}\n  " + "\n  ".join(wrong))
        return f"{passed} of {h2spec_cases.CASES} cases, not {len(h2spec_cases.KNOWN)} known ones"

    silent = 1_000_000
    with open(log_path, "wb") as log:
        with EchoServer(arguments.echo_server, identity, log, silent) as server:
            attempt(report, kit.name, judge)


# --- what is no gRPC ---


def answer_to_http1(connection):
    connection.sendall(b"GET / HTTP/1.1\r\nHost: localhost\r\n\r\n")
    connection.settimeout(10)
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


def try_strangers(arguments, identity, report):
    with open(arguments.logs / "strangers.log", "wb") as log:
        with EchoServer(arguments.echo_server, identity, log) as server:
            port = server.port
            attempt(report, "HTTP/1.1 gets an answer", try_http1, port)
            attempt(report, "HTTP/1.1 over TLS gets an answer", try_http1_over_tls, port, identity)
            attempt(report, "ALPN: h2 or nothing", try_alpn, port, identity)
            attempt(report, "nothing is left of them", server.await_silence)


# --- all of it ---


def installed(kit, arguments, report):
    """@returns whether it is"""
    tool = kit.missing_tool()
    if tool:
        report.line("skipped", f"{kit.name} (no {tool} here)")
        return False
    log_path = arguments.logs / f"{kit.folder.name}-install.log"
    try:
        with open(log_path, "wb") as log:
            kit.install(log)
    except (OSError, subprocess.SubprocessError) as failure:
        report.line("failed", f"{kit.name} (not installed: {failure}; see {log_path})")
        return False
    return True


def make_identity(folder):
    """@returns files: a certificate for this host that vouches for itself, and its key"""
    identity = folder / "certificate.pem", folder / "key.pem"
    kind = ["-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes"]
    names = "subjectAltName=DNS:localhost,IP:127.0.0.1"
    extensions = ["-addext", names, "-addext", "basicConstraints=critical,CA:FALSE"]
    files = ["-out", str(identity[0]), "-keyout", str(identity[1])]
    subprocess.run(
        ["openssl", "req", *kind, "-days", "90", "-subj", "/CN=localhost", *extensions, *files],
        check=True,
        capture_output=True,
    )
    return identity


def parse_arguments():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    release = ROOT / "build/release"
    parser.add_argument("--nacre", type=pathlib.Path, default=release / "nacre")
    parser.add_argument(
        "--echo-server", type=pathlib.Path, default=release / "tests/grpc_echo_server"
    )
    parser.add_argument(
        "--build",
        type=pathlib.Path,
        default=ROOT / "build/grpc_stacks",
        help="where stacks are installed and logs written (default: build/grpc_stacks)",
    )
    languages = [kit.language for kit in (*stacks.CLIENTS, stacks.H2Spec)]
    parser.add_argument("--only", choices=languages, help="one stack, or h2spec, only")
    arguments = parser.parse_args()
    for name in ("nacre", "echo_server", "build"):
        setattr(arguments, name, getattr(arguments, name).resolve())
    for program in (arguments.nacre, arguments.echo_server):
        if not os.access(program, os.X_OK):
            parser.error(f"no program at {program}")
    arguments.logs = arguments.build / "logs"
    return arguments


def try_all(kits, arguments, node, report):
    identity = make_identity(arguments.build / "work")
    if not arguments.only:
        try_strangers(arguments, identity, report)
    with concurrent.futures.ThreadPoolExecutor() as pool:
        begun = []
        for kit in kits:
            if isinstance(kit, stacks.H2Spec):
                begun.append(pool.submit(try_h2spec, kit, arguments, identity, report))
            else:
                begun.append(pool.submit(try_stack, kit, arguments, identity, node, report))
        for x in begun:
            x.result()


def main():
    arguments = parse_arguments()
    for folder in (arguments.logs, arguments.build / "work"):
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir(parents=True)

    def end(number, _):
        PROCESSES.kill_all()
        os._exit(128 + number)

    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, end)

    report = Report()
    chosen = [kit(arguments.build) for kit in (*stacks.CLIENTS, stacks.H2Spec)]
    chosen = [kit for kit in chosen if arguments.only in (None, kit.language)]
    # Nothing is built any more when tests begin to look at the clock.
    kits = [kit for kit in chosen if installed(kit, arguments, report)]
    if shutil.which("openssl") is None:
        report.line("skipped", "all of them (no openssl here)")
    elif kits:
        with open(arguments.logs / "node.log", "wb") as log:
            node = Node(arguments.nacre, arguments.build / "work", log)
            node.start()
            try:
                try_all(kits, arguments, node, report)
            finally:
                node.stop()
    print(report.summary())
    if report.counts["failed"]:
        return 1
    return 0 if report.counts["passed"] else SKIPPED


sys.exit(main())
