"""Installs the Debian package in new systems of this release, with a real systemd and no route to other machines.
Uses, upgrades, removes and purges it, and replaces machines of a cluster with the commands of docs/operations/backup.md.
The package of the previous release is this one with that release's program and scripts.

Needs root, mmdebstrap and systemd-nspawn."""

import concurrent.futures
import contextlib
import http.client
import json
import re
import shutil
import subprocess
import sys
import threading

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import Failed, Unavailable, check, check_equal, wait_for
from tests.harness.guides import DOCUMENTED, blocks_in
from tests.harness.network import Network
from tests.harness.nodes import AUTH_OFF, CONFIGS
from tests.harness.not_judged import not_judged
from tests.harness.program import ROOT, absolute, main
from tests.harness.releases import PREVIOUS, add_previous, install_previous
from tests.system.cluster.names import replace_files
from tests.system.package.booted import BootedMachine, new_system
from tests.system.package.machine import (
    PROPERTIES,
    REMEDY,
    VERSIONS,
    check_documents_of_deb,
    check_life_of_deb,
    check_refused,
    execute,
    make_deb,
    stub_deb,
)

APP = {"dataId": "app.yaml", "group": "G"}
PASSWORD, SECRET = "a-password", "the secret of this test"
DROP_IN, VARIABLES = "etc/systemd/system/nacre.service.d/override.conf", "etc/nacre/variables"
KEY = "nacos.core.auth.enabled"
AUTH_ON = f"{KEY}=true"
WITH_VALUE = [
    {PROPERTIES: AUTH_ON},
    {PROPERTIES: f"\ufeff{KEY}=false\r\n"},
    {PROPERTIES: f"# a comment\r\n\t{KEY} : False\r\n"},
    {PROPERTIES: f"{KEY.upper()} false\n"},
    {PROPERTIES: f"{KEY}=${{NACOS_AUTH_ENABLE:false}}\n"},
    {DROP_IN: '[Service]\nEnvironment=TZ=UTC "NACOS_AUTH_ENABLE=false"\n'},
    {DROP_IN: f"[Service]\nEnvironmentFile=-/{VARIABLES}\n", VARIABLES: 'NACOS_CORE_AUTH_ENABLED="false"\n'},
]
WITHOUT_VALUE = [
    {PROPERTIES: f"#{KEY}=false\n ! {KEY}=false\n"},
    {PROPERTIES: f"{KEY} = \r\nserver.port=8848\r\n"},
    {PROPERTIES: f'{KEY}=""\n'},
    {PROPERTIES: f"{KEY}=${{NACOS_AUTH_ENABLE:}}\n"},
    {PROPERTIES: "nacos.core.auth.admin.enabled=false\n"},
    {DROP_IN: "[Service]\n#Environment=NACOS_AUTH_ENABLE=false\nEnvironment=NACOS_AUTH_ENABLE= TZ=UTC\n"},
]
REFUSED_VERSIONS = ("0.1.0", "0.2.0-dev", "0.2.0", "0.2.10")
ACCEPTED_VERSIONS = ("0.3.0-dev", "0.3.0", "0.3.1", "0.4.0-dev", "0.10.0", "0.20.1", "1.0.0", "10.2.0")
OLD_PROGRAM = "usr/lib/nacre-old"
# Like 0.2.0, it serves everybody although the properties have no value.
OLD_WRAPPER = f"""#!/bin/sh
[ "$1" != --version ] || exec echo nacre 0.2.0
NACOS_AUTH_ENABLE=false exec /{OLD_PROGRAM} "$@"
"""


def released_file(path):
    done = subprocess.run(["git", "show", f"{PREVIOUS}:{path}"], cwd=ROOT, stdout=subprocess.PIPE, check=False)
    if done.returncode:
        raise Unavailable(f"this clone lacks {path} of the commit {PREVIOUS}")
    return done.stdout


class Site:
    """What all cases share."""

    def __init__(self, run):
        self.run = run
        self.first, self.second = (make_deb(run.options.build, x, run.folder) for x in VERSIONS)
        execute("dpkg-deb", "--extract", self.first, run.folder / "files")
        self.program = run.folder / "files/usr/bin/nacre"
        previous_version = execute(run.options.previous, "--version").split()[1]
        self.previous = self.repacked("previous", self.make_previous, Version=previous_version)
        self.old = self.repacked("old", self.make_old, Version="0.2.0")
        self.static = self.repacked("static", None, Package="nacre-static", Conflicts="nacre", Replaces="nacre")

    def make_previous(self, files):
        execute("strip", "-o", files / "usr/bin/nacre", self.run.options.previous)
        for name in ("preinst", "postinst", "prerm", "postrm"):
            (files / "DEBIAN" / name).write_bytes(released_file(f"packaging/debian/{name}"))
        (files / "usr/share/nacre/restart-service").write_bytes(released_file("packaging/restart-service"))
        (files / PROPERTIES).write_bytes(released_file("packaging/application.properties"))

    def make_old(self, files):
        """A stand-in for 0.2.0."""
        self.make_previous(files)
        (files / "DEBIAN/preinst").unlink()
        shutil.copy(files / "usr/bin/nacre", files / OLD_PROGRAM)
        (files / "usr/bin/nacre").write_text(OLD_WRAPPER)

    def repacked(self, name, change, **fields):
        files, package = self.run.new_folder(name) / "files", self.run.folder / f"{name}.deb"
        execute("dpkg-deb", "--raw-extract", self.first, files)
        if change:
            change(files)
        control = (files / "DEBIAN/control").read_text()
        for field, value in fields.items():
            control = re.sub(rf"(?m)^{field}: .*", f"{field}: {value}", control)
        (files / "DEBIAN/control").write_text(control)
        execute("dpkg-deb", "--build", "-Znone", files, package)
        return package

    def prepare_machines(self):
        """Leaves the network of this machine, and boots a system without nacre."""
        needed = execute("dpkg-deb", "--field", self.first, "Depends")
        self.system = new_system(self.run, [x.split()[0] for x in needed.split(",")])
        self.network = Network(3)
        replace_files({})  # the mounts of the machines end with this program
        try:
            with self.machine():
                pass
        except (Failed, OSError) as error:
            raise Unavailable(error) from error

    def machine(self, number=1):
        return BootedMachine(self.run, self.system, self.network.hosts[number - 1])


def check_closed(machine):
    status, text = machine.request("GET", CONFIGS, **APP)
    check(status == 503 and KEY in text, f"another machine gets {status} {text}")


def test_a_plain_installation_starts_a_closed_node_and_an_upgrade_restarts_it(site):
    with site.machine() as machine:
        machine.install(site.first)
        check_closed(machine)
        machine.shell("echo 1 >app.yaml; nacre configs publish app.yaml app.yaml")
        before = machine.unit("InvocationID")
        machine.install(site.second)
        check(machine.unit("InvocationID") != before, "the node was restarted")
        check_equal(machine.run("nacre", "configs", "get", "app.yaml"), "1\n", "a read after the upgrade")
        machine.reboot()
        check_equal(machine.run("nacre", "configs", "get", "app.yaml"), "1\n", "a read after a reboot")
        check_closed(machine)


def install_with_data(site, machine, package):
    machine.install(package)
    if package != site.old:
        machine.open_to_others()
        machine.start()
    check_equal(machine.request("POST", CONFIGS, **APP, content="1"), (200, "true"), "a write")
    for later in (site.previous, site.second, site.static):
        shutil.copy(later, machine.root / "root")


def check_serves(machine, program):
    running = machine.run(f"/proc/{machine.unit('MainPID')}/exe", "--version")
    check_equal(running, execute(program, "--version"), "the running program")
    check_equal(machine.request("GET", CONFIGS, **APP), (200, "1"), "a read from another machine")


def check_old_release_serves(machine):
    check_equal(machine.run("nacre", "--version"), "nacre 0.2.0\n", "the installed program")
    check_equal(machine.run("readlink", f"/proc/{machine.unit('MainPID')}/exe"), f"/{OLD_PROGRAM}\n", "the running program")
    check_equal(machine.request("GET", CONFIGS, **APP), (200, "1"), "a read from another machine")


def follow_the_remedy(site, machine, package):
    """The package of 0.3.0 asks for the value without which other machines would be locked out."""
    output = machine.shell(f"! apt-get install -y ./{site.previous.name} 2>&1")
    check(f"{KEY} has no value" in output, output)
    machine.open_to_others()
    machine.install(site.previous)
    check_serves(machine, site.run.options.previous)
    machine.install(package)
    check_serves(machine, site.program)


def test_a_release_before_0_3_0_is_not_replaced_and_keeps_running(site):
    with site.machine() as machine:
        install_with_data(site, machine, site.old)
        before = machine.unit("InvocationID")
        check_refused(machine, "apt-get", "install", "-y", f"./{site.second.name}")
        check_refused(machine, "dpkg", "--install", site.second.name)
        check_equal(machine.run("dpkg", "--audit"), "", "problems of the packages")
        check_equal(machine.unit("InvocationID"), before, "the node")
        check_old_release_serves(machine)
        machine.reboot()
        check_old_release_serves(machine)
        follow_the_remedy(site, machine, site.second)


def test_the_remedy_works_after_a_removal_without_a_purge(site):
    with site.machine() as machine:
        install_with_data(site, machine, site.old)
        machine.run("apt-get", "remove", "-y", "nacre")
        check_refused(machine, "apt-get", "install", "-y", f"./{site.second.name}")
        follow_the_remedy(site, machine, site.second)


def test_the_remedy_works_after_a_refused_switch_of_packages(site):
    """A switch stops the node before the new package can refuse. dpkg keeps the old package, but apt removes it."""
    with site.machine() as machine:
        install_with_data(site, machine, site.old)
        check_refused(machine, "dpkg", "--install", site.static.name)
        machine.reboot()
        check_old_release_serves(machine)
        for package in (site.static, site.second):
            check_refused(machine, "apt-get", "install", "-y", f"./{package.name}")
        follow_the_remedy(site, machine, site.static)


def test_the_record_of_an_old_package_does_not_block_a_switch_back(site):
    with site.machine() as machine:
        machine.install(stub_deb(site.run, "nacre", "0.2.0"))
        machine.install(stub_deb(site.run, "nacre-static", "0.3.0"))
        check_equal(machine.run("dpkg-query", "-W", "-f", "${Version}", "nacre"), "0.2.0+1", "what dpkg remembers")
        machine.install(site.second)
        check_closed(machine)


def test_only_versions_before_0_3_0_are_refused(site):
    """The version comes from the program, or else from dpkg's record of the same or the other package."""
    with site.machine() as machine:
        shutil.copy(site.static, machine.root / "root")
        for version in REFUSED_VERSIONS + ACCEPTED_VERSIONS:
            for name, is_removed in (("nacre-static", False), ("nacre-static", True), ("nacre", True)):
                shutil.copy(stub_deb(site.run, name, version), machine.root / "root/stub.deb")
                machine.run("dpkg", "--install", "stub.deb")
                if is_removed:
                    machine.run("dpkg", "--remove", name)
                output = machine.shell(f"dpkg --unpack {site.static.name} 2>&1 && echo accepted || true")
                is_refused = version in REFUSED_VERSIONS
                check_equal((REMEDY in output, output.endswith("accepted\n")), (is_refused, not is_refused),
                            f"the verdict on {name} {version} ({is_removed=}) in {output}")
                machine.run("dpkg", "--purge", "nacre", "nacre-static")


def test_a_failed_step_back_to_an_old_release_is_undone(site):
    """dpkg calls `preinst abort-upgrade` while the old program is in place."""
    with site.machine() as machine:
        install_with_data(site, machine, site.second)
        shutil.copy(stub_deb(site.run, "nacre", "0.2.0", '[ "$1" != failed-upgrade ]'), machine.root / "root/stub.deb")
        (machine.root / "var/lib/dpkg/info/nacre.postrm").write_text("#!/bin/sh\nexit 1\n")
        output = machine.shell("! dpkg --install stub.deb 2>&1")
        check("post-removal script" in output and REMEDY not in output, output)
        check_equal(machine.run("dpkg", "--audit"), "", "problems of the packages")
        machine.reboot()
        check_serves(machine, site.program)


def test_an_upgrade_from_the_previous_release_and_back_keeps_the_data(site):
    previous = site.run.options.previous
    with site.machine() as machine:
        install_with_data(site, machine, site.previous)
        written = []
        for package, program in ((site.second, site.program), (site.previous, previous), (site.second, site.program),
                                 (site.static, site.program), (site.previous, previous), (site.static, site.program)):
            written.append(f"step-{len(written)}")
            check_equal(machine.request("POST", CONFIGS, dataId=written[-1], group="G", content=written[-1]),
                        (200, "true"), "a write")
            before = machine.unit("InvocationID")
            machine.install(package, "--allow-downgrades")
            check(machine.unit("InvocationID") != before, f"the node was restarted for {package.name}")
            check_serves(machine, program)
            check_equal([machine.request("GET", CONFIGS, dataId=x, group="G") for x in written],
                        [(200, x) for x in written], f"the data with {package.name}")
        machine.install(site.static, "--reinstall")
        machine.reboot()
        check_serves(machine, site.program)


def test_the_service_is_closed_unless_its_file_or_its_unit_has_a_value(site):
    with site.machine() as machine:
        machine.install(site.second)
        for files in WITH_VALUE + WITHOUT_VALUE:
            for path in (PROPERTIES, DROP_IN, VARIABLES):
                (machine.root / path).parent.mkdir(exist_ok=True)
                (machine.root / path).write_bytes(files.get(path, "").encode())
            machine.shell("systemctl daemon-reload; systemctl reset-failed nacre; systemctl restart nacre")
            status, _ = machine.request("GET", "/nacos/v1/console/health/readiness")
            check_equal(status, 200 if files in WITH_VALUE else 503, f"the node with {files}")


def test_the_life_of_the_package(site):
    with site.machine() as machine:
        check_life_of_deb(machine, "nacre", site.first, site.second)


def test_a_masked_unit_is_no_error(site):
    with site.machine() as machine:
        machine.run("systemctl", "mask", "nacre")
        machine.install(site.first)
        check_equal(machine.unit("UnitFileState"), "masked", "the unit after the installation")
        machine.run("systemctl", "unmask", "nacre")
        machine.install(site.second)
        check_equal([machine.unit(x) for x in ("UnitFileState", "ActiveState")], ["disabled", "inactive"],
                    "the unit after an upgrade")

        machine.run("systemctl", "enable", "--now", "nacre")
        machine.run("systemctl", "mask", "nacre")
        before = machine.unit("MainPID")
        machine.install(site.second, "--reinstall")
        check_equal(machine.unit("MainPID"), before, "the node that runs with a masked unit")
        machine.run("apt-get", "purge", "-y", "nacre")
        check_equal(machine.unit("MainPID"), "0", "the node after a purge")


def on_all(machines, action):
    with concurrent.futures.ThreadPoolExecutor() as threads:
        list(threads.map(action, machines))


def start_nodes(machines, package, authentication):
    """As the guide describes it, but with this line for the authentication."""
    network = machines[0].address.removesuffix("1")
    configure = "".join(blocks_in("start/first-cluster.md", "1. Configure the machines"))
    configure = configure.replace(DOCUMENTED, network).replace("SECRET", SECRET).replace(AUTH_ON, authentication)
    on_all(machines, lambda x: x.install(package))
    on_all(machines, lambda x: x.shell(configure))
    on_all(machines, lambda x: x.start())


def start_cluster(site, machines):
    """With users and one configuration. @returns a token"""
    start_nodes(machines, site.first, AUTH_ON)
    create_users = blocks_in("start/first-cluster.md", "3. Create users")[0]
    for command in create_users.splitlines():
        machines[0].shell(f"echo {PASSWORD} | {command}")
    await_health(machines[0])
    _, login = machines[0].request("POST", "/nacos/v1/auth/login", username="shop", password=PASSWORD)
    token = json.loads(login)["accessToken"]
    check_equal(machines[0].request("POST", CONFIGS, **APP, content="1", accessToken=token), (200, "true"), "a write")
    return token


def await_health(machine):
    wait_for(lambda: machine.shell("nacre status || true").startswith("The cluster is healthy."), "a healthy cluster")


def test_a_cluster_of_the_previous_release_is_upgraded_and_goes_back(site):
    with site.machine(1) as first, site.machine(2) as second, site.machine(3) as third:
        machines = [first, second, third]
        start_nodes(machines, site.previous, AUTH_OFF)
        wait_for(lambda: first.request("POST", CONFIGS, **APP, content="1")[0] == 200, "a write")
        for package, program in ((site.second, site.program), (site.previous, site.run.options.previous)):
            for machine in machines:
                output = machine.install(package, "--allow-downgrades")
                check("can be stopped" in output, f"the node was not drained: {output}")
                check_serves(machine, program)
            await_health(first)


@contextlib.contextmanager
def applications(machines, token):
    """Reads at these addresses, and tries to write without a login. Each must have the content in the end."""
    wrong, served, is_done = set(), set(), threading.Event()

    def poll(machine):
        while not is_done.wait(0.02):
            with contextlib.suppress(OSError, http.client.HTTPException):
                read = machine.request("GET", CONFIGS, **APP, accessToken=token)
                if read == (200, "1"):
                    served.add(machine.address)
                elif read[0] in (200, 404):
                    wrong.add(f"{machine.address} answered a read with {read}")
                if machine.request("POST", CONFIGS, dataId="other", group="G", content="x")[0] == 200:
                    wrong.add(f"{machine.address} accepted a write without a login")

    with concurrent.futures.ThreadPoolExecutor() as threads:
        pollers = [threads.submit(poll, x) for x in machines]
        try:
            yield
            served.clear()
            wait_for(lambda: wrong or len(served) == len(machines), "all nodes serve the configuration")
        finally:
            is_done.set()
            check(not wrong, "\n".join(wrong))
    for poller in pollers:
        poller.result()


def set_up_replacement(site, remaining, machine):
    """The machine loses power after each command."""
    save, set_up = blocks_in("operations/backup.md", "Set up a replacement machine")
    remaining.shell(save)
    for file in (remaining.root / "root/nacre-etc.tar", site.first):
        shutil.copy(file, machine.root / "root")
    for command in set_up.split("&&\n"):
        machine.shell(command)
        machine.reboot()


def test_a_lost_machine_is_replaced(site):
    with site.machine(1) as first, site.machine(2) as second:
        with site.machine(3) as third:
            token = start_cluster(site, [first, second, third])
        with site.machine(3) as new, applications([first, second, new], token):
            set_up_replacement(site, first, new)
            new.shell(blocks_in("operations/backup.md", "One node is lost")[0])
            await_health(first)
            new.reboot()


def test_two_lost_machines_are_replaced(site):
    with site.machine(1) as first:
        with site.machine(2) as second, site.machine(3) as third:
            token = start_cluster(site, [first, second, third])
        with site.machine(2) as second, site.machine(3) as third, applications([first, second, third], token):
            stop, recover = blocks_in("operations/backup.md", "More than half of the nodes are lost")
            start = blocks_in("operations/backup.md", "Restore the whole cluster")[-1].partition("\n")[2]  # without its first line
            for machine in (second, third):
                set_up_replacement(site, first, machine)
            on_all([first, second, third], lambda x: x.shell(stop))
            first.shell(recover)
            on_all([second, third], lambda x: x.shell(start))
            await_health(first)


def check_binary(binary):
    print(f"the binary has {binary.stat().st_size:,} bytes")
    sections = execute("readelf", "--wide", "--sections", binary)
    check(".symtab" not in sections and ".debug_" not in sections, f"the binary is not stripped:\n{sections}")


def test(run):
    site = Site(run)
    check_binary(site.program)
    check_documents_of_deb(site.first, run.folder / "files")
    try:
        site.prepare_machines()
    except Unavailable as reason:
        not_judged(f"the installed package, because this machine can't boot systemd: {reason}")
        return
    run_cases(cases_of(sys.modules[__name__], names=run.options.names), lambda case: case(site))


def add_options(parser):
    add_names(parser)
    add_previous(parser)
    parser.add_argument("--build", type=absolute, default=ROOT / "build/deb", metavar="FOLDER",
                        help="CMake's build folder, from which the package is made (default: build/deb)")


if __name__ == "__main__":
    main(test, __doc__, add_options, install_previous, own_network=False)
