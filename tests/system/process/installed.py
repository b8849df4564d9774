"""Commands on a machine where nacre runs as a service, with another port than the usual one."""

import os
import pty
import subprocess

from tests.harness.checks import TIMEOUT_S, check, check_equal
from tests.harness.ports import PORTS
from tests.harness.processes import PROCESSES
from tests.harness.program import ROOT, require
from tests.system.process.programs import WITH_OWN_MOUNTS, require_own_mounts, with_mounts, write_program

PACKAGING = ROOT / "packaging"
PROPERTIES = "/etc/nacre/application.properties"


def install(node):
    """Gives the programs of the node an /etc and a /var/lib of their own. @returns the configuration"""
    etc, lib = node.folder / "etc", node.folder / "lib"
    for folder in (etc / "nacre", etc / "systemd/system", lib):
        folder.mkdir(parents=True)
    unit = (PACKAGING / "nacre.service").read_text().replace("@prefix@", "/usr")
    (etc / "systemd/system/nacre.service").write_text(unit)
    properties = etc / "nacre/application.properties"
    properties.write_text(f"server.port={node.port}\n")
    node.binary = with_mounts(node.folder / "nacre", node.binary,
                              f"mount --bind {etc} /etc && mount --bind {lib} /var/lib")
    node.options = ["--config", PROPERTIES, "--data-dir", "/var/lib/nacre"]
    return properties


def run(node, *words, text=None, environment=None):
    """@returns the exit status and everything that the command printed"""
    (node.folder / "home").mkdir(exist_ok=True)
    done = subprocess.run([node.binary, *words], input=text or "", stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                          env={**os.environ, "HOME": str(node.folder / "home"), **(environment or {})},
                          cwd=node.folder / "home", text=True, timeout=TIMEOUT_S)
    return done.returncode, done.stdout


def test_commands_find_the_installed_node(node):
    install(node)
    node.start()
    status, said = run(node, "status")
    check(status == 0 and said.startswith("The node is healthy."), said)
    check_equal(run(node, "password", "nacos", text="a-password"), (0, "administrator created: nacos\n"), "password")
    check_equal(run(node, "backup", "copy"), (0, "written: copy, from /var/lib/nacre\n"), "backup")
    status, said = run(node, "restore", "copy", "--replace")
    check(status == 1 and "another process uses it" in said, f"restore below a running node: {said}")
    node.stop()
    status, said = run(node, "restore", "copy")
    check(status == 1 and said.startswith("nacre: /var/lib/nacre already has a store; --replace"), said)
    check_equal(run(node, "restore", "copy", "--replace"), (0, "restored to /var/lib/nacre\n"), "restore")
    node.start(same_data=True)
    check_equal([x.name for x in (node.folder / "home").iterdir()], ["copy"], "files in the current folder")


def test_commands_about_this_machine_need_a_choice_while_a_context_is_in_use(node):
    install(node)
    node.start()
    for words in (["add", "production", f"127.0.0.1:{PORTS.take()}"], ["use", "production"]):
        check_equal(run(node, "context", *words)[0], 0, f"exit status of context {words}")

    def check_choices(*words, choices):
        status, said = run(node, *words, text="a-password")
        check(status == 2 and "production" in said and "--context local" in said, f"{words}: {status} {said}")
        for choice in choices:
            status, said = run(node, *words, *choice, text="a-password")
            check_equal(status, 0, f"exit status of {words} with {choice}: {said}")
            (node.folder / "home/new").unlink(missing_ok=True)

    local, port, folder = ("--context", "local"), ("--port", str(node.port)), ("--data-dir", "/var/lib/nacre")
    check_choices("password", "nacos", choices=[local, port, folder])
    check_choices("backup", "new", choices=[local, port, folder])
    node.stop()
    check_choices("backup", "copy", choices=[folder])
    check_choices("restore", "copy", "--replace", choices=[local, folder])
    for words in (["password", "nacos"], ["restore", "copy", "--replace"]):
        check_equal(run(node, *words, "--context", "production")[0], 2, f"exit status of {words} for another machine")
    check_equal(run(node, "store", "check", "copy")[0], 0, "exit status of a command that names its file")
    run(node, "context", "use", "local")
    check_equal(run(node, "backup", "new")[0], 0, "exit status without a context")


def test_a_backup_with_the_local_context_needs_no_running_node(node):
    install(node)
    node.start()
    node.stop()
    for file, options in (("found", []), ("named", ["--data-dir", "/var/lib/nacre"])):
        status, said = run(node, "backup", "--context", "local", file, *options)
        check(status == 0 and said.startswith(f"written: {file}"), f"{options}: {status} {said}")


def test_a_backup_prefers_the_node_on_a_named_port_to_a_leftover_folder(node):
    program = node.binary
    node.start()
    run(node, "backup", "old", "--port", str(node.port))
    run(node, "restore", "old", "--data-dir", "data")
    node.stop()
    status, said = run(node, "backup", "leftover", "--port", str(node.port))
    check(status == 0 and said.startswith("written: leftover, from "), f"without a node: {status} {said}")
    # Only the usual port was affected, so the node gets a network of its own.
    script = ('ip link set lo up; "$0" --data-dir real --set nacre.health.denied-networks=0.0.0.0/0,::/0 >log & '
              'trap "kill $!" EXIT; until echo new | "$0" configs publish real.txt >/dev/null 2>&1; do sleep 0.1; done; '
              '"$0" backup new --port 8848')
    require_own_mounts()
    done = subprocess.run(["unshare", "--map-root-user", "--net", "sh", "-c", script, program], text=True,
                          cwd=node.folder / "home", capture_output=True, timeout=TIMEOUT_S,
                          env={**os.environ, "HOME": str(node.folder / "home")})
    check_equal((done.returncode, done.stdout), (0, "written: new\n"), f"the result ({done.stderr})")
    check(b"real.txt" in (node.folder / "home/new").read_bytes(), "the backup has the running node's data")


def test_a_restore_asks_before_it_replaces_data(node):
    install(node)
    node.start()
    run(node, "backup", "copy")
    node.stop()
    for answer, status in ((b"n\n", 1), (b"y\n", 0)):
        terminal, its_end = pty.openpty()
        process = PROCESSES.start([node.binary, "restore", "copy"], cwd=node.folder / "home", stdin=its_end,
                                  stdout=its_end, stderr=its_end)
        os.close(its_end)
        question = b""
        while not question.endswith(b"[y/N] "):
            question += os.read(terminal, 1000)
        check(question.startswith(b"/var/lib/nacre has data"), question)
        os.write(terminal, answer)
        check_equal(PROCESSES.wait(process, TIMEOUT_S), status, f"exit status after {answer}")
        os.close(terminal)


def test_users_learn_that_the_port_is_a_guess(node):
    install(node).chmod(0)
    limits = {"UNSHARE": "--net", "WITH": "setpriv --inh-caps=-all --bounding-set=-all"}
    status, said = run(node, "status", environment=limits)
    check(status == 1 and said.startswith("nacre: 127.0.0.1:8848 can't be reached: ")
          and said.endswith(f"; can't read {PROPERTIES}, so this asks port 8848: use sudo, or --server\n"), said)
    status, said = run(node, "password", "nacos", environment=limits)
    check(status == 1 and said.endswith(". Use sudo\n"), said)


def test_the_program_alone_explains_itself_on_a_terminal(node):
    terminal, its_end = pty.openpty()
    environment = {**os.environ, "SERVER_PORT": str(node.port), "NACRE_HEALTH_DENIED_NETWORKS": "0.0.0.0/0,::/0"}
    process = PROCESSES.start([node.binary], cwd=node.folder, env=environment, stdin=its_end, stdout=its_end,
                              stderr=its_end)
    os.close(its_end)
    said = b""
    while b"\n" not in said:
        said += os.read(terminal, 1000)
    check(said.startswith(b"starting a node with its data in ./data; for commands see nacre help\r\n"), said)
    PROCESSES.end(process)
    os.close(terminal)


def test_wrong_usage_has_a_status_of_its_own(node):
    for words in (["backup"], ["restore", "--nonsense", "x"], ["store", "check"], ["password"],
                  ["backup", "x", "--port", "y"], ["status", "--port", "y"]):
        done = subprocess.run([node.binary, *words], cwd=node.folder, capture_output=True, text=True, timeout=TIMEOUT_S)
        check_equal(done.returncode, 2, f"exit status of {words}: {done.stderr}")
        check_equal(done.stderr.count("\n"), 1, f"lines of the error: {done.stderr}")


def test_the_debian_package_drains_only_a_node_that_it_may_restart(node):
    require("deb-systemd-invoke")
    require_own_mounts()
    programs, calls, policy = node.folder / "usr/sbin", node.folder / "calls", node.folder / "usr/sbin/policy-rc.d"
    programs.mkdir(parents=True)
    for name in ("nacre", "systemctl", "systemd-sysusers", "deb-systemd-helper", "dpkg-query"):
        write_program(programs / name, f'#!/bin/sh\necho "{name} $*" >>{calls}\n'.encode())
    (node.folder / "usr/share/nacre").mkdir(parents=True)
    write_program(node.folder / "usr/share/nacre/restart-service", (PACKAGING / "restart-service").read_bytes())
    environment = {**os.environ, "PATH": f"{programs}:{os.environ['PATH']}", "DPKG_ROOT": str(node.folder)}
    script = 'mount -t tmpfs none /run && mkdir -p /run/systemd/system && exec sh "$0" configure 0.1.0'
    for verdict, restarts in ((None, True), (0, True), (104, True), (1, True), (101, False)):
        if verdict is not None:
            write_program(policy, f'#!/bin/sh\n[ "$*" != "nacre.service restart" ] || exit {verdict}\n'.encode())
        calls.write_text("")
        subprocess.run([*WITH_OWN_MOUNTS, "sh", "-c", script, PACKAGING / "debian/postinst"], env=environment,
                       check=True, capture_output=True, timeout=TIMEOUT_S)
        done = calls.read_text()
        check_equal(["nacre drain --wait" in done, "restart nacre.service" in done], [restarts] * 2,
                    f"the drain and the restart if the policy returns {verdict}")
