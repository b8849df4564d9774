"""Start and stop as an operator meets them."""

import fcntl
import http.client
import json
import os
import pathlib
import pty
import resource
import shutil
import signal
import socket
import stat
import subprocess
import termios
import threading
import time
import urllib.parse

from tests.harness.checks import TIMEOUT_S, NeedsPlainBuild, Unavailable, check, check_equal, eventually, wait_for
from tests.harness.nodes import AUTH_OFF
from tests.harness.processes import PROCESSES, is_emulated, is_sanitized
from tests.harness.sdk import awaited
from tests.harness.sdk_clients import SdkClients
from tests.system.process.programs import with_mounts, write_program
from tests.system.process.timed import timed


@timed
def test_ready_soon_after_start(node):
    """Ready within a second: the best of five starts, since the machine may be busy."""
    times = []
    for _ in range(5):
        began = time.monotonic()
        node.start()
        times.append(time.monotonic() - began)
        node.stop()
    check(min(times) < 1, f"ready after {min(times) * 1000:.0f} ms at best")


def test_sigterm_finishes_what_runs(node):
    """Every request that was accepted is answered; the node leaves with status 0."""
    node.start()
    answers, stop = [], threading.Event()

    def ask():
        while not stop.is_set():
            try:
                answers.append(node.request("GET", "/nacos/v1/ns/instance/list", serviceName="s"))
            except (ConnectionError, TimeoutError):
                return  # the port is closed: nothing was accepted

    threads = [threading.Thread(target=ask) for _ in range(8)]
    for thread in threads:
        thread.start()
    wait_for(lambda: len(answers) > 200, "there is load to interrupt")
    node.stop()
    stop.set()
    for thread in threads:
        thread.join()
    statuses = {status for status, _ in answers}
    check(statuses <= {200, 503}, f"statuses {statuses}")


@timed
def test_a_client_that_connects_just_before_the_stop_gets_an_answer(node):
    """Python's SDK 1.x tries another server after a 503, but fails after a reset."""
    node.start()
    clients = [http.client.HTTPConnection("127.0.0.1", node.port, timeout=TIMEOUT_S) for _ in range(100)]
    node.process.send_signal(signal.SIGSTOP)  # so that connections also wait in the kernel
    for x in clients:
        x.connect()
    node.process.send_signal(signal.SIGTERM)
    node.process.send_signal(signal.SIGCONT)
    wait_for(lambda: "node-stopping" in node.log_text(), "the node stops")
    for x in clients:
        x.request("GET", "/nacos/v1/ns/instance/list?serviceName=s")
    statuses = {x.getresponse().status for x in clients}
    check(statuses <= {200, 503}, f"statuses {statuses}")
    check_equal(PROCESSES.wait(node.process, TIMEOUT_S), 0, "exit status")


def test_the_log_names_the_address_that_is_listened_on(node):
    node.start(settings=["nacre.http.address=127.0.0.1"])
    node.stop()
    serves = f"node-started http://127.0.0.1:{node.port}/nacos and gRPC on {node.port + 1000}, standalone"
    check(serves in node.log_text(), serves)


def test_a_machine_with_only_ipv6_logs_that_address(node):
    if not shutil.which("ip") or not pathlib.Path("/proc/net/if_inet6").exists():
        raise Unavailable("needs ip and IPv6")
    node.environment["UNSHARE"] = "--net"
    node.binary = with_mounts(node.folder / "with-ipv6", node.binary, """
ip link set lo up && ip link add eth0 type veth peer name unused && ip link set eth0 up &&
ip address add fd00::7/64 dev eth0 nodad""")
    node.launch()
    wait_for(lambda: "node-started" in node.log_text(), "the node has started")
    check(f"node-started http://[fd00::7]:{node.port}/nacos" in node.log_text(), node.log_text())
    node.stop()


def start_and_fail(node, *options, folder=None):
    """@returns the text of a start that fails; the node's own port is not taken by it, nor its
    data folder unless that is given"""
    process = PROCESSES.start(
        [node.binary, "--data-dir", str(folder or node.folder / "other"), *options],
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        text=True,
    )
    check_equal(PROCESSES.wait(process, TIMEOUT_S), 1, f"exit status with {options}")
    return process.stderr.read()


def test_a_taken_port_is_one_clear_line(node):
    node.start()
    text = start_and_fail(node, "--port", str(node.port))
    remedy = "Stop the process that uses it, or choose another port"
    check_equal(text, f"nacre: can't listen on port {node.port}: Address already in use. {remedy}\n", "the error")
    check(node.is_ready(), "the first node still serves")


def test_a_bad_option_is_one_clear_line(node):
    for options in (["--port", "abc"], ["--mode", "x"], ["--nosuch"], ["--mode", "cluster"]):
        text = start_and_fail(node, *options)
        check(text.startswith("nacre: ") and text.count("\n") == 1, f"{options}: {text!r}")


def test_a_node_whose_name_does_not_resolve_waits_until_it_is_stopped(node):
    """The label is too long for a DNS request, so the test asks no name server."""
    name = "n" * 64
    node.environment = {"NACOS_AUTH_IDENTITY_KEY": "x-node", "NACOS_AUTH_IDENTITY_VALUE": "x" * 24}
    node.options = ["--members", f"{name}:{node.port},127.0.0.1:1"]
    node.launch(settings=[AUTH_OFF])
    wait_for(lambda: "own-name-unresolved" in node.log_text(), "a log line with the reason")
    time.sleep(1.5)  # further attempts are not logged
    node.stop()
    check_equal(node.log_text().count("own-name-unresolved"), 1, "log lines")


def check_exits_for_members(node, reason, *settings):
    node.launch(settings=settings)
    wait_for(lambda: not node.runs() or "node-started" in node.log_text(), "the node exits or starts")
    check_equal(node.process.poll(), 1, f"exit status with {settings}")
    said = node.log_text().splitlines()[-1]
    check(all(x in said for x in ("would run alone", reason, "--mode standalone")), said)
    check(not node.data.exists(), f"the node has a data folder with {settings}")


def test_a_node_exits_if_it_cannot_use_its_members(node):
    members = f"nacos.member.list={node.address},127.0.0.1:1"
    check_exits_for_members(node, "needs a secret", members)
    node.environment = {"NACOS_AUTH_IDENTITY_KEY": "serverIdentity", "NACOS_AUTH_IDENTITY_VALUE": "security"}
    check_exits_for_members(node, "at least 16 characters", members)
    node.environment["NACOS_AUTH_IDENTITY_VALUE"] = "x" * 24
    check_exits_for_members(node, "is invalid", "nacos.member.list=127.0.0.1:port")
    check_exits_for_members(node, "--mode cluster", "address.server.domain=127.0.0.1")


def test_a_node_that_is_set_to_standalone_ignores_its_members(node):
    node.options = ["--mode", "standalone", "--members", f"{node.address},127.0.0.1:1"]
    node.start()
    check_equal(node.get("/nacre/admin/cluster")["mode"], "standalone", "the mode")
    wait_for(lambda: "members-ignored" in node.log_text(), "the log explains it")
    check_equal(problems_of(node), [("members-ignored", "warning")], "problems")


def test_a_node_needs_no_secret_if_its_members_are_only_itself(node):
    (node.folder / "conf").mkdir()
    for members in (node.address, "#127.0.0.1:1", ""):
        (node.folder / "conf/cluster.conf").write_text(f"{members}\n")
        node.start()
        check_equal(problems_of(node), [], f"problems with {members!r}")
        node.stop()


def problems_of(node):
    return [(x["name"], x["severity"]) for x in node.get("/nacre/admin/status")["problems"]]


def test_a_standalone_node_notices_a_member_list_that_is_written_later(node):
    node.start()
    check_equal(problems_of(node), [], "problems")
    (node.folder / "conf").mkdir(exist_ok=True)
    (node.folder / "conf/cluster.conf").write_text(f"127.0.0.1:{node.port}\n127.0.0.1:1\n")
    wait_for(lambda: problems_of(node) == [("members-ignored", "error")], "the list is reported")
    check(node.is_ready(), "the node is still ready")


def test_a_bad_tls_file_is_one_clear_line(node):
    """Which file it is, and what is wrong with it."""
    key = "nacos.remote.server.rpc.tls."
    text = start_and_fail(
        node, "--port", str(node.port), "--set", f"{key}enableTls=true",
        "--set", f"{key}certChainFile=/nowhere", "--set", f"{key}certPrivateKey=/nowhere"
    )
    check_equal(
        text, "nacre: can't use the TLS key \"/nowhere\": it is missing or empty\n", "the error"
    )


def test_a_node_that_gets_too_few_threads_ends(node):
    """However few: an orchestrator starts again what ended, not what hangs."""
    if is_sanitized(node.binary):
        raise NeedsPlainBuild("a sanitizer needs a thread of its own to end")
    node.folder.chmod(0o777)
    program = write_program(node.folder / "nacre", pathlib.Path(node.binary).read_bytes())  # anybody may run it there
    first = 2 if is_emulated(node.binary) else 1  # QEMU has a thread of its own
    for threads in range(first, 20):
        node.process = PROCESSES.start(
            [program, "--port", str(node.port), "--data-dir", f"{node.folder}/with-{threads}"],
            user=64_901 if os.geteuid() == 0 else None,  # root's are not counted
            preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_NPROC, (threads, threads)),
            stdin=subprocess.DEVNULL, stdout=node.log, stderr=node.log,
        )
        wait_for(
            lambda: node.process.poll() is not None
            or node.request("GET", "/nacos/v1/console/health/readiness")[0] == 200,
            f"a node with {threads} threads ends or serves",
        )
        if node.process.poll() is None:
            node.stop()
        else:
            check_equal(node.process.returncode, 1, f"exit status with {threads} threads")
    check("nacre: can't start a thread: " in node.log_text(), "the error names the cause")


def test_a_folder_that_was_there_stays_as_open_as_it_is(node):
    """Only what the node writes is for nobody else."""
    folder = node.folder / "node-data-1"
    folder.mkdir()
    folder.chmod(0o755)
    node.start()
    check_equal(stat.filemode(folder.stat().st_mode), "drwxr-xr-x", "a folder that was there")
    files = {stat.filemode(x.stat().st_mode) for x in folder.iterdir()}
    check_equal(files, {"-rw-------"}, "files in it")
    node.stop()
    node.start()
    folder = node.folder / "node-data-2"
    check_equal(stat.filemode(folder.stat().st_mode), "drwx------", "a new folder")
    node.stop()
    check_equal(node.log_text().count("data-folder-readable-by-others"), 1, "log lines")


def slow_reader(node):
    """@returns a connection whose answer, 8 MB, stays on its way"""
    form = {"serviceName": "long", "ip": "10.0.0.1", "port": 80,
            "metadata": json.dumps({"k": "x" * 8_000_000})}
    check_equal(node.send_form("POST", "/nacos/v1/ns/instance", **form)[1], "ok", "a long instance")
    reader = socket.create_connection(("127.0.0.1", node.port))
    reader.sendall(b"GET /nacos/v1/ns/instance/list?serviceName=long HTTP/1.1\r\nHost: x\r\n\r\n")
    check_equal(reader.recv(12), b"HTTP/1.1 200", "a long list")
    return reader


def is_refused(port):
    try:
        socket.create_connection(("127.0.0.1", port)).close()
    except ConnectionRefusedError:
        return True
    return False


@timed
def test_a_node_that_stops_serves_sdks_until_it_sends_them_away(node):
    """Also while somebody takes his time to read an answer of HTTP."""
    node.start(settings=["nacos.naming.service.metadata.length=9000000",
                         "nacre.http.body-bytes-max=9000000"])
    with SdkClients(node, "s", 1) as clients:
        with slow_reader(node):
            node.process.send_signal(signal.SIGTERM)
            eventually(lambda: is_refused(node.port), 2, "HTTP takes nobody any more")
            kind, body = awaited(clients.clients[0].connection.call("HealthCheckRequest", {}))
            check_equal(kind, "HealthCheckResponse", body)
            check_equal(clients.lost(), 0, "streams that ended before HTTP did")
        check_equal(PROCESSES.wait(node.process, TIMEOUT_S), 0, "exit status")
        wait_for(lambda: clients.lost() == 1, "the stream ended")


def test_two_signals_end_it_only_once(node):
    node.start()
    node.process.send_signal(signal.SIGINT)
    node.process.send_signal(signal.SIGTERM)
    check_equal(PROCESSES.wait(node.process, TIMEOUT_S), 0, "exit status")


@timed
def test_a_client_that_waits_for_a_change_does_not_delay_the_stop(node):
    """It gets the answer "nothing has changed", after which all SDKs ask again."""
    node.start()
    form = urllib.parse.urlencode({"Listening-Configs": "x\2G\2\1"})
    headers = {"Long-Pulling-Timeout": "30000", "Content-Type": "application/x-www-form-urlencoded"}
    client = http.client.HTTPConnection("127.0.0.1", node.port, timeout=TIMEOUT_S)
    client.request("POST", "/nacos/v1/cs/configs/listener", form, headers)
    eventually(lambda: node.get("/nacos/v1/cs/configs/listener", dataId="x", group="G")["lisentersGroupkeyStatus"],
               5, "the client waits")
    began = time.monotonic()
    node.stop()
    took = time.monotonic() - began
    answer = client.getresponse()
    check_equal((answer.status, answer.read()), (200, b""), "the answer")
    check(took < 4, f"the stop took {took:.1f} s")  # the node waits 5 s for requests that don't end


def test_a_service_ignores_signals_that_mean_a_reload(node):
    node.launch(start_new_session=True)
    node.await_ready()
    for number in (signal.SIGHUP, signal.SIGUSR1, signal.SIGUSR2):
        node.process.send_signal(number)
    check(node.is_ready(), "the node still serves")
    node.stop()


def test_a_node_stops_in_order_when_its_terminal_is_closed(node):
    terminal, its_end = pty.openpty()

    def take_terminal():
        fcntl.ioctl(its_end, termios.TIOCSCTTY, 0)
        signal.signal(signal.SIGHUP, signal.SIG_DFL)  # the tests may run under nohup

    node.launch(start_new_session=True, preexec_fn=take_terminal)
    os.close(its_end)
    node.await_ready()
    os.close(terminal)
    check_equal(PROCESSES.wait(node.process, TIMEOUT_S), 0, "exit status")
    check(f"node-stopping on signal {int(signal.SIGHUP)}" in node.log_text(), "the log has the reason")
