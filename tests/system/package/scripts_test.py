"""What the scripts do on a person's own machine.

Each test has a copy of the scripts. Programs that only record their calls replace apt, sudo and the build.
The tests of the build folder configure a small project with the real CMake and g++."""

import os
import re
import shlex
import shutil
import socket
import sys

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import Unavailable, check, check_equal
from tests.harness.linux import has_own_network
from tests.harness.program import ROOT, main, require
from tests.system.package.stand_in import Machine

SERVERS = ("mariadb", "mysql", "nginx", "slapd", "postgresql", "prometheus", "samba", "haproxy", "etcd", "bind9")
# Only looks for the tools as nacre does, and prints what it has found.
SMALL_PROJECT = """cmake_minimum_required(VERSION 4.4)
project(small LANGUAGES CXX)
include("{root}/cmake/standard_library.cmake")
{searches}
get_directory_property(definitions COMPILE_DEFINITIONS)
message(NOTICE "found: ${{CMAKE_CXX_COMPILER}} ${{NODE}} ${{NPM}} ${{definitions}}")
add_custom_target(nacre)
"""


def test_a_conflict_stops_the_installation(machine):
    machine.replace("bin/apt-get", 'case "$*" in *--no-remove*) exit 100 ;; esac')
    text = machine.call("packages", "mariadb-server-core", status=1)
    check("never remove a package" in text, text)
    check_equal(len(machine.calls_of("apt-get install")), 1, "attempts")


def test_a_broken_source_of_other_packages_stops_nothing(machine):
    machine.replace("bin/apt-get", '[ "$1" != update ]')
    machine.call("packages", "cmake")
    check_equal(len(machine.calls_of("apt-get install")), 1, "installations")


def test_installed_packages_need_no_sudo(machine):
    machine.replace("bin/dpkg-query", '[ "$4" != chromium ] && echo install ok installed')
    machine.replace("bin/chromium")  # as on Ubuntu, where it is a snap
    machine.call("test")
    check_equal(machine.calls_of(("sudo", "apt-get")), [], "calls")


def test_the_default_stage_installs_no_server(machine):
    text = machine.call("test")
    packages = " ".join(machine.calls_of("apt-get install"))
    check("curl" in packages and not any(x in packages for x in SERVERS), packages)
    check("disposable" not in text, text)


def test_one_message_names_all_old_tools_before_anything_is_installed(machine):
    shutil.copy(ROOT / "scripts/build", machine.root / "scripts")
    machine.report_versions({"g++": "12.2.0", "cmake": "cmake version 3.25.1", "python3": "Python 3.11.2"})
    (machine.programs / "node").unlink()
    lines = ["GCC 16 or newer: .*/g[+][+] is 12.2.0", "CMake 4.4 or newer: .*/cmake is 3.25.1",
             "Node.js 26 or newer: no working node is on the PATH"]
    python = "Python 3.15 or newer: .*/python3 is 3.11.2"
    for script, wanted in (("run", lines), ("package", lines), ("test", [*lines[:2], python, lines[2]])):
        text = machine.call(script, status=1)
        check(re.fullmatch("This needs newer tools:\n  " + "\n  ".join(wanted) + "\nPut them first .*\n", text), text)
    check_equal(machine.calls_of(("sudo", "apt-get")), [], "calls")


def test_newer_tools_are_accepted_and_none_is_installed(machine):
    machine.report_versions({"g++": "17.0.1", "cmake": "cmake version 4.10.0-rc1", "python3": "Python 3.16.0a1",
                             "node": "v100.0.0"})
    machine.call("tools", "dev")
    machine.call("test")
    packages = set(" ".join(machine.calls_of("apt-get install")).split())
    check("libcaf-dev" in packages, packages)
    check_equal(packages & {"g++", "cmake", "python3", "python3-venv", "nodejs", "npm"}, set(), "Debian's tools")


def test_a_build_without_the_console_needs_no_node(machine):
    for name in ("node", "npm", "python3"):
        (machine.programs / name).unlink()
    machine.call("tools", "node", WEB_CONSOLE="OFF")


def use_real_cmake(machine):
    """`scripts/build` then configures the small project. The real g++ gets the headers of `install_library`."""
    require("cmake", "ninja", "g++")
    for name in ("cmake", "ninja"):
        machine.replace(f"bin/{name}", f'exec {shlex.quote(shutil.which(name))} "$@"')
    library = shlex.quote(str(machine.root / "library"))
    machine.replace("bin/g++", f'PATH={shlex.quote(os.environ["PATH"])} exec g++ -I {library} "$@"')
    for path in ("scripts/build", "CMakePresets.json"):
        shutil.copy(ROOT / path, machine.root / path)
    searches = re.findall(r"find_program\(.*\)", (ROOT / "http/console/CMakeLists.txt").read_text())
    (machine.root / "CMakeLists.txt").write_text(SMALL_PROJECT.format(root=ROOT, searches="\n".join(searches)))


def install_library(machine, release, has_monotonic_waits):
    folder = machine.root / "library"
    folder.mkdir(exist_ok=True)
    (folder / "version").write_text(f"#define _GLIBCXX_RELEASE {release}\n")
    waits = "#define _GLIBCXX_USE_PTHREAD_COND_CLOCKWAIT 1\n" if has_monotonic_waits else ""
    (folder / "condition_variable").write_text(f"#include <pthread.h>\n{waits}")


def test_a_build_folder_follows_the_tools_on_the_path(machine):
    use_real_cmake(machine)
    install_library(machine, 16, has_monotonic_waits=True)
    newer = machine.root / "newer"
    newer.mkdir()
    for name in ("g++", "node", "npm"):
        shutil.copy(machine.programs / name, newer)
    for folder, rebuilds in ((machine.programs, True), (newer, True), (newer, False)):
        text = machine.call("build", "node", CXX="g++", PATH=f"{folder}:{machine.programs}")
        check(f"found: {folder}/g++ {folder}/node {folder}/npm" in text, text)
        check_equal("Rebuilding" in text, rebuilds, f"a rebuild in {text!r}")


def test_a_build_folder_checks_the_standard_library_again(machine):
    use_real_cmake(machine)
    for has_monotonic_waits in (True, False):
        install_library(machine, 16, has_monotonic_waits)
        text = machine.call("build", "node", CXX="g++")
        check_equal("COND_CLOCKWAIT=1" in text, not has_monotonic_waits, f"the build's own definition in {text!r}")
    install_library(machine, 12, has_monotonic_waits=True)
    text = machine.call("build", "node", CXX="g++", status=1)
    check("needs the standard library of GCC 16" in text, text)


def test_longer_stages_warn_first(machine):
    for words in (["quick", "process"], ["mariadb"]):
        text = machine.call("test", *words)
        check("disposable machine" in text.splitlines()[0], text)


def test_the_summary_counts_what_was_not_judged(machine):
    machine.replace("bin/ctest", 'printf "a: needs root\\nb: needs IPv6\\n" >>"$NOT_JUDGED_FILE"')
    text = machine.call("test")
    check(text.endswith("no test failed, 2 not judged\n  not judged: a: needs root\n  not judged: b: needs IPv6\n"), text)


def test_other_systems_get_only_advice(machine):
    for name in ("dpkg-query", "nproc"):
        (machine.programs / name).unlink()
    for script in ("run", "test"):
        text = machine.call(script, status=1)
        check(text.startswith("These scripts need Debian") and text.endswith("docs/start/installation.md.\n"), text)


def test_a_taken_port_is_reported_before_the_first_build(machine):
    if not has_own_network():
        raise Unavailable("needs a network namespace, because it uses port 8848")
    with socket.create_server(("127.0.0.1", 8848)):
        for script, remedy in (("run", "scripts/run --port 8948"), ("cluster", "PORT=8948 scripts/cluster")):
            text = machine.call(script, status=1)
            check(text.startswith("Port 8848 is in use.") and text.endswith(f"{remedy}\n"), text)
        check_equal(machine.calls_of("build"), [], "builds")
        machine.replace("scripts/build", "exit 3")
        for words in (["--port", "8948"], ["--config", "my.properties"]):
            machine.call("run", *words, status=3)


def test(run):
    run_cases(cases_of(sys.modules[__name__], names=run.options.names), lambda case: case(Machine(run)))


if __name__ == "__main__":
    main(test, __doc__, add_names)
