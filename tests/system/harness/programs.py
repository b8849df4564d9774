"""What `main` promises for each test program."""

import json
import os
import pathlib
import signal
import subprocess
import sys

from tests.harness.checks import TIMEOUT_S, Unavailable, check, check_equal
from tests.harness.linux import has_own_network
from tests.harness.ports import OFFSETS
from tests.harness.processes import PROCESSES
from tests.harness.program import ROOT


class Sample:
    """sample_program.py, once it has printed its findings."""

    def __init__(self, run, action, **variables):
        command = [sys.executable, "-m", "tests.system.harness.sample_program", "--nacre", run.nacre, action]
        self.process = PROCESSES.start(command, cwd=ROOT, env={**os.environ, **variables}, stdin=subprocess.PIPE,
                                       stdout=subprocess.PIPE, text=True)
        self.output = ""
        while not (line := self.process.stdout.readline()).startswith("{"):
            check(line, f"the program has ended without findings: {self.output}")
            self.output += line
        self.findings = json.loads(line)

    def ends_with(self, status):
        seen = PROCESSES.wait(self.process, TIMEOUT_S)
        self.output += self.process.stdout.read()
        check_equal(seen, status, f"exit status after {self.output}")

    def leaves_nothing(self):
        check_equal([x for x in self.findings["pids"] if is_running(x)], [], "processes that are left")
        check(not os.path.exists(self.findings["folder"]), "the temporary folder is left")


def is_running(pid):
    return pathlib.Path("/proc", str(pid)).exists()


def test_a_program_that_passes_ends_with_0_and_prints_no_logs(run):
    sample = Sample(run, "succeed")
    sample.ends_with(0)
    sample.leaves_nothing()
    check("a line of the log" not in sample.output, sample.output)


def test_a_program_that_fails_ends_with_1_and_prints_its_logs(run):
    for action in ("fail", "crash"):
        sample = Sample(run, action)
        sample.ends_with(1)
        sample.leaves_nothing()
        for text in ("as requested", "node.log", "a line of the log"):
            check(text in sample.output, f"'{text}' is missing in {sample.output}")


def test_a_program_that_lacks_something_ends_with_77(run):
    sample = Sample(run, "skip")
    sample.ends_with(77)
    sample.leaves_nothing()
    check("skipped: not installed: a-program-that-nobody-has" in sample.output, sample.output)


def test_one_failed_case_fails_the_program_after_all_have_run(run):
    sample = Sample(run, "fail_in_a_case")
    sample.ends_with(1)
    for text in ("failed fail", "skipped skip", "not applicable need_a_plain_build", "passed succeed"):
        check(text in sample.output, f"'{text}' is missing in {sample.output}")


def test_skipped_programs_and_cases_are_recorded_for_the_summary(run):
    file = run.new_folder("summary") / "not-judged"
    Sample(run, "skip", NOT_JUDGED_FILE=str(file)).ends_with(77)
    Sample(run, "fail_in_a_case", NOT_JUDGED_FILE=str(file)).ends_with(1)
    reason = "not installed: a-program-that-nobody-has"
    wanted = [f"sample_program: skipped: {reason}", f"sample_program: skipped skip: {reason}"]
    check_equal(file.read_text().splitlines(), wanted, "the recorded lines")


def test_sigterm_ends_a_program_with_all_its_processes(run):
    for action in ("wait", "wait_in_a_case"):
        sample = Sample(run, action)
        check(all(map(is_running, sample.findings["pids"])), "the node and the daemon run")
        sample.process.send_signal(signal.SIGTERM)
        sample.ends_with(1)
        sample.leaves_nothing()


def test_a_program_has_its_own_network_with_only_loopback(run):
    if not has_own_network():
        raise Unavailable("this machine allows no network namespaces")
    sample = Sample(run, "show_network")
    sample.ends_with(0)
    check(sample.findings["network"] != os.readlink("/proc/self/ns/net"), "it shares the network of its parent")
    check_equal(sample.findings["routes"], [], "routes")
    addresses = sample.findings["addresses"]
    check("127.0.0.1" in addresses and all(x.startswith("127.") for x in addresses), f"addresses: {addresses}")


def test_a_program_keeps_a_working_network_if_a_new_one_cannot_be_set_up(run):
    sample = Sample(run, "be_refused_a_network")
    sample.ends_with(0)
    check("shares the machine's network" in sample.output, sample.output)
    check_equal(sample.findings["network"], os.readlink("/proc/self/ns/net"), "its network")


def test_a_program_ignores_the_proxies_and_settings_of_its_user(run):
    unwanted = dict.fromkeys(("http_proxy", "ALL_PROXY", "NACRE_CONFIG", "NACOS_SERVERS", "MODE"), "127.0.0.1:1")
    sample = Sample(run, "show_variables", PATH="/usr/bin:/bin", **unwanted)
    sample.ends_with(0)
    check_equal(unwanted.keys() & sample.findings.keys(), set(), "variables that nodes and tools would get")
    check("/usr/sbin" in sample.findings["PATH"].split(":"), sample.findings["PATH"])


def test_programs_in_one_network_share_no_ports(run):
    samples = [Sample(run, "take_ports") for _ in range(2)]
    ports = [port + offset for x in samples for port in x.findings["ports"] for offset in (*OFFSETS, 1)]
    check_equal(len(set(ports)), len(ports), "different ports")
    for x in samples:
        x.process.stdin.close()
        x.ends_with(0)
