"""Installs the Debian package in new systems of this release, with a real systemd and no route to other machines.
Uses, upgrades, removes and purges it, and replaces machines of a cluster with the commands of docs/backup.md.

Needs root, mmdebstrap and systemd-nspawn."""

import concurrent.futures
import contextlib
import http.client
import json
import re
import shutil
import sys
import threading

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import Failed, Unavailable, check, check_equal, wait_for
from tests.harness.guides import DOCUMENTED, blocks_in
from tests.harness.network import Network
from tests.harness.nodes import CONFIGS
from tests.harness.not_judged import not_judged
from tests.harness.program import ROOT, absolute, main
from tests.system.cluster.names import replace_files
from tests.system.package.booted import BootedMachine, new_system
from tests.system.package.machine import (
    DATA,
    PROPERTIES,
    VERSIONS,
    check_documents_of_deb,
    check_life_of_deb,
    execute,
    make_deb,
)

APP = {"dataId": "app.yaml", "group": "G"}
PASSWORD, SECRET = "a-password", "the secret of this test"


class Site:
    """What all cases share."""

    def __init__(self, run):
        self.run = run
        self.first, self.second = (make_deb(run.options.build, x, run.folder) for x in VERSIONS)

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


def test_a_plain_installation_starts_a_node_and_an_upgrade_restarts_it(site):
    with site.machine() as machine:
        machine.install(site.first)
        check_equal(machine.request("POST", CONFIGS, **APP, content="1"), (200, "true"), "a write")
        before = machine.unit("InvocationID")
        machine.install(site.second)
        check(machine.unit("InvocationID") != before, "the node was restarted")
        check_equal(machine.request("GET", CONFIGS, **APP), (200, "1"), "a read after the upgrade")
        machine.reboot()
        check_equal(machine.request("GET", CONFIGS, **APP), (200, "1"), "a read after a reboot")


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


def test_the_advice_for_missing_properties_works_in_a_script(site):
    with site.machine() as machine:
        machine.install(site.first)
        machine.shell(f"cp -a /{DATA} saved; apt-get purge -y nacre; mv saved /{DATA}")
        package = f"/tmp/{site.first.name}"
        advice = machine.shell(f"! apt-get install -y {package}")
        check(f"/{PROPERTIES} is missing" in advice, advice)
        options = re.findall(r"-o \S+", advice)
        machine.shell(f"mkdir -p /etc/nacre; echo server.port=9000 >/{PROPERTIES}")
        machine.shell(f"apt install -y {' '.join(options)} {package}")
        machine.port = 9000
        check_equal(machine.request("GET", "/nacos/v1/console/health/readiness")[0], 200, "readiness on its port")
        check(options[0] in (ROOT / "docs/installation.md").read_text(), "the guide has the same advice")


def on_all(machines, action):
    with concurrent.futures.ThreadPoolExecutor() as threads:
        list(threads.map(action, machines))


def start_cluster(site, machines):
    """As the guides describe it, with authentication and one configuration. @returns a token"""
    network = machines[0].address.removesuffix("1")
    configure = "".join(blocks_in("first-cluster.md", "1. Configure the machines"))
    on_all(machines, lambda x: x.install(site.first))
    on_all(machines, lambda x: x.shell(configure.replace(DOCUMENTED, network).replace("SECRET", SECRET)))
    on_all(machines, lambda x: x.start())
    wait_for(lambda: machines[0].request("POST", CONFIGS, **APP, content="1")[0] == 200, "a write")
    create_administrator, enable = blocks_in("security.md", "Enable authentication")
    machines[0].shell(f"echo {PASSWORD} | {create_administrator}")
    for machine in machines:
        machine.shell(enable)
    await_health(machines[0])
    _, login = machines[0].request("POST", "/nacos/v1/auth/login", username="nacos", password=PASSWORD)
    return json.loads(login)["accessToken"]


def await_health(machine):
    wait_for(lambda: machine.shell("nacre status || true").startswith("The cluster is healthy."), "a healthy cluster")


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
    save, set_up = blocks_in("backup.md", "Set up a replacement machine")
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
            new.shell(blocks_in("backup.md", "One node is lost")[0])
            await_health(first)
            new.reboot()


def test_two_lost_machines_are_replaced(site):
    with site.machine(1) as first:
        with site.machine(2) as second, site.machine(3) as third:
            token = start_cluster(site, [first, second, third])
        with site.machine(2) as second, site.machine(3) as third, applications([first, second, third], token):
            stop, recover = blocks_in("backup.md", "More than half of the nodes are lost")
            start = blocks_in("backup.md", "Restore the whole cluster")[-1].partition("\n")[2]  # without its first line
            for machine in (second, third):
                set_up_replacement(site, first, machine)
            on_all([first, second, third], lambda x: x.shell(stop))
            first.shell(recover)
            on_all([second, third], lambda x: x.shell(start))
            await_health(first)


def check_binary(run, package):
    execute("dpkg-deb", "--extract", package, run.folder / "files")
    binary = run.folder / "files/usr/bin/nacre"
    print(f"the binary has {binary.stat().st_size:,} bytes")
    sections = execute("readelf", "--wide", "--sections", binary)
    check(".symtab" not in sections and ".debug_" not in sections, f"the binary is not stripped:\n{sections}")


def test(run):
    site = Site(run)
    check_binary(run, site.first)
    check_documents_of_deb(site.first, run.folder / "files")
    try:
        site.prepare_machines()
    except Unavailable as reason:
        not_judged(f"the installed package, because this machine can't boot systemd: {reason}")
        return
    run_cases(cases_of(sys.modules[__name__], names=run.options.names), lambda case: case(site))


def add_options(parser):
    add_names(parser)
    parser.add_argument("--build", type=absolute, default=ROOT / "build/release", metavar="FOLDER",
                        help="CMake's build folder, from which the package is made (default: build/release)")


if __name__ == "__main__":
    main(test, __doc__, add_options, own_network=False)
