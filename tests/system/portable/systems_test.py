"""Runs the static programs on the C libraries of other systems, with the system calls of old kernels and
container runtimes, and on old and foreign processors. Needs root."""

import os
import pathlib
import re
import shutil
import subprocess
import sys
import tarfile

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import Unavailable, check, check_equal, wait_for
from tests.harness.linux import has_own_network
from tests.harness.nodes import AUTH_OFF, INSTANCE, start_all
from tests.harness.peers.mariadb import MariaDb
from tests.harness.processes import memory_kib
from tests.harness.program import ROOT, absolute, main, require
from tests.system.cluster.names import replace_files
from tests.system.portable import roots, uses
from tests.system.portable.name_server import serve_names

PASSWORD = "s3cret"
NEW_CALLS = "rseq,clone3,statx,faccessat2,close_range,copy_file_range,membarrier,renameat2"


def failing(calls, error):
    """With -D, the program keeps the id of this process, and so gets its signals."""
    return ["strace", "-D", "-f", "--seccomp-bpf", "-o", "/dev/null", "-e", f"trace={calls}", "-e",
            f"inject={calls}:error={error}"]


class Systems:
    """What a case gets."""

    def __init__(self, run, database, ignored_queries):
        self.run, self.database, self.ignored_queries = run, database, ignored_queries
        self.options = run.options

    def use(self, binary, runner, folder=None):
        place = uses.Place(self.run, folder or self.run.new_folder("files"), str(binary), runner)
        uses.use_one_node(place)
        uses.use_a_cluster(place)
        uses.use_tls(place)
        uses.check_a_database(place, self.database.port, PASSWORD)

    def use_in_root(self, files=None, runner=(), has_proc=True):
        folder, root = self.run.new_folder("files"), self.run.new_folder("root")
        chroot = roots.make_root(root, self.run.nacre, folder, files, has_proc)
        try:
            self.use("/nacre", [*runner, *chroot], folder)
        finally:
            subprocess.run(["umount", "--recursive", "--lazy", root], check=True)

    def use_with_glibc(self, version):
        if not self.options.glibc[version]:
            raise Unavailable("needs micromamba")
        self.use_in_root(self.options.glibc[version])


def test_the_files_are_static_and_hardened(systems):
    for program in (systems.run.nacre, systems.options.arm64):
        text = subprocess.run(["readelf", "-Wld", program], check=True, capture_output=True, text=True).stdout
        check("INTERP" not in text and "NEEDED" not in text, f"{program} needs other files")
        for wanted in (r"Flags: NOW PIE", r"GNU_RELRO", r"GNU_STACK .* RW +0x"):
            check(re.search(wanted, text), f"{program} lacks {wanted}")
    check_equal(set(re.findall(r"LOAD .* (0x\w+)\n", text)), {"0x10000"}, "the alignment fits pages of 64 KiB")


def installed_copy(program, folder):
    """Written in small pieces, as tar does. After another test has read the original from disk, Linux
    may cache it in blocks of megabytes, and counts a whole block as resident if any of it is used."""
    copy = folder / "nacre"
    with open(program, "rb") as source, open(copy, "wb", buffering=0) as target:
        shutil.copyfileobj(source, target, tarfile.RECORDSIZE)
    copy.chmod(0o755)
    return copy


def test_an_idle_node_is_small(systems):
    node = systems.run.node()
    node.binary = str(installed_copy(systems.run.nacre, systems.run.new_folder("program")))
    # As for the journal or a terminal, the log then has a queue, which it lacks for a file.
    node.runner = ["sh", "-c", 'exec "$@" >/dev/null', "sh"]
    node.start()
    resident = memory_kib(node.process.pid) * 1024
    check(resident <= 25_000_000, f"{resident} bytes are resident")
    node.stop()


def test_no_memory_is_writable_and_executable(systems):
    """The hardened service forbids that, and then jemalloc's thread would be missing."""
    node = systems.run.node()
    node.start()
    process = pathlib.Path(f"/proc/{node.process.pid}")
    check(" rwx" not in (process / "maps").read_text(), "some memory is writable and executable")
    check(any(x.read_text().startswith("jemalloc") for x in process.glob("task/*/comm")), "jemalloc has its thread")
    node.stop()


def test_a_node_stops_while_dns_is_silent(systems):
    """It tries to reach its members much more often than lookups time out."""
    node, queries = systems.run.cluster()[0], systems.ignored_queries
    members = [node.address, *(f"silent{n}.{uses.DOMAIN}:8848" for n in range(8))]
    node.options[node.options.index("--members") + 1] = ",".join(members)
    node.environment["RES_OPTIONS"] = "timeout:3 attempts:1"
    node.launch(settings=[AUTH_OFF])
    wait_for(lambda: len(queries) >= 8, "four lookups, each for IPv4 and IPv6")
    node.stop()
    check(len(queries) < 8 + 2 * len(members), f"the node has sent {len(queries)} queries")


def test_no_c_library(systems):
    systems.use_in_root()


def test_no_proc(systems):
    systems.use_in_root(has_proc=False)


def test_musl(systems):
    systems.use_in_root(systems.options.debian["musl"])


def test_name_modules_of_debian_11(systems):
    systems.use_in_root(systems.options.debian["bullseye"])


def test_name_modules_of_debian_13(systems):
    systems.use_in_root(systems.options.debian["trixie"])


def test_glibc_of_centos_7(systems):
    systems.use_with_glibc("2.17")


def test_glibc_of_el_8(systems):
    systems.use_with_glibc("2.28")


def test_old_kernel(systems):
    """OpenSSL only uses /dev/urandom if the kernel's version is old too."""
    systems.use_in_root(runner=["setarch", "--uname-2.6", *failing(f"getrandom,{NEW_CALLS}", "ENOSYS")])


def test_old_docker(systems):
    systems.use_in_root(runner=failing(NEW_CALLS, "EPERM"))


def test_old_processor(systems):
    systems.use(systems.run.nacre, ["qemu-x86_64", "-cpu", "qemu64"])


def test_arm64_with_small_pages(systems):
    systems.use(systems.options.arm64, ["qemu-aarch64", "-cpu", "cortex-a53", "-p", "4096"])


def test_arm64_with_large_pages(systems):
    systems.use(systems.options.arm64, ["qemu-aarch64", "-cpu", "cortex-a53", "-p", "65536"])


def test_a_cluster_of_both_architectures(systems):
    """Then each node continues on the other architecture, with its data folder."""
    nodes = systems.run.cluster()
    for on_arm64 in (nodes[:1], nodes[1:]):
        for node in nodes:
            node.binary, node.runner = ((str(systems.options.arm64), ["qemu-aarch64"]) if node in on_arm64
                                        else (systems.run.nacre, []))
        start_all(nodes, same_data=True)
        if nodes[0] in on_arm64:
            uses.store_things(nodes[0])
        for node in nodes:
            uses.check_things(node)
        check_equal(nodes[1].request("POST", INSTANCE, serviceName="a", ip="10.0.0.2", port=1), (200, "ok"), "a")
        wait_for(lambda: nodes[0].get(f"{INSTANCE}/list", serviceName="a")["hosts"], "Distro replicates")
        for node in nodes:
            node.kill()


def test_each_architecture_opens_the_data_of_the_other(systems):
    both = [(systems.run.nacre, []), (str(systems.options.arm64), ["qemu-aarch64"])]
    for writer, reader in (both, both[::-1]):
        node = systems.run.node()
        node.binary, node.runner = writer
        node.start()
        uses.store_things(node)
        node.stop()
        node.binary, node.runner = reader
        node.start(same_data=True)
        uses.check_things(node)
        node.stop()


def install(options):
    if os.geteuid() != 0:
        raise Unavailable("needs root")
    require("mmdebstrap", "strace", "qemu-aarch64", "qemu-x86_64", "mariadbd")
    options.debian = {x: roots.debian_files(options.downloads, x, roots.NAME_MODULES) for x in ("bullseye", "trixie")}
    options.debian["musl"] = roots.debian_files(options.downloads, "bookworm", "musl")
    options.glibc = {x: roots.enterprise_files(options.downloads, x) for x in ("2.17", "2.28")}


def test(run):
    if not has_own_network():
        raise Unavailable("needs a network of its own")
    (run.folder / "resolv.conf").write_text(roots.ETC["resolv.conf"])
    replace_files({"/etc/resolv.conf": run.folder / "resolv.conf"})
    ignored_queries = serve_names(uses.DOMAIN)
    database = MariaDb(run.new_folder("database"), PASSWORD)
    database.start()

    def play(case):
        earlier = len(run.logs)
        case(Systems(run, database, ignored_queries))
        run.close_logs(run.logs[earlier:])

    run_cases(cases_of(sys.modules[__name__], names=run.options.names), play)


def add_options(parser):
    parser.add_argument("--arm64", type=absolute, default=ROOT / "build/arm64/nacre", metavar="PROGRAM",
                        help="the program for ARM64; --nacre is the one for x86-64")
    add_names(parser)


if __name__ == "__main__":
    main(test, __doc__, add_options, install)
