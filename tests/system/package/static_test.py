"""Installs the static program in new systems: from its archive, its Debian package and its rpm, and over
the package of the previous release. Needs root."""

import os
import re
import shutil
import sys

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import Unavailable, check, check_equal
from tests.harness.program import ROOT, main, require
from tests.harness.releases import PREVIOUS, built
from tests.system.package.machine import (
    APACHE_TERMS,
    DATA,
    EXPOSURE_MAX,
    PROPERTIES,
    VERSIONS,
    check_backup,
    check_documents_of_deb,
    check_life_of_deb,
    check_refused,
    debian,
    execute,
    make_deb,
    own_suite,
    reporting,
    stub_deb,
)

PROGRAM_BYTES_MAX = 30_000_000
HINT = "serves other machines only if nacos.core.auth.enabled has a value"


def files(run, pattern, arch="amd64"):
    """One for each of VERSIONS."""
    found = []
    for version in VERSIONS:
        folder = run.folder / f"{arch}-{version}"
        if not folder.exists():
            folder.mkdir()
            execute(ROOT / "packaging/portable/pack", arch, version, folder)
        found.append(next(folder.glob(pattern)))
    return found


def test_all_forms_have_the_same_program(run):
    for arch in ("amd64", "arm64"):
        folder = run.new_folder("forms")
        archive, deb, rpm = (files(run, x, arch)[0] for x in ("*.tar.gz", "*.deb", "*.rpm"))
        execute("sha256sum", "--check", f"{archive}.sha256", cwd=archive.parent)
        execute("tar", "-xf", archive, "-C", folder, "--one-top-level=archive", "--strip-components=1")
        execute("dpkg-deb", "--extract", deb, folder / "deb")
        execute("sh", "-c", 'rpm2archive - <"$0" | tar -xz --one-top-level=rpm', rpm, cwd=folder)
        for name in ("bin/nacre", "share/nacre/libraries.txt", "share/nacre/licences.txt"):
            contents = {(folder / x / name).read_bytes() for x in ("archive", "deb/usr", "rpm/usr")}
            check_equal(len(contents), 1, f"versions of {name} for {arch}")
        size = (folder / "archive/bin/nacre").stat().st_size
        check(size <= PROGRAM_BYTES_MAX, f"the program for {arch} has {size} bytes")
        listed = (folder / "archive/share/nacre/libraries.txt").read_text()
        check(all(f"\n{x} " in listed for x in ("glibc", "openssl", "sqlite3", "nghttp2", "zlib")), listed)
        licences = (folder / "archive/share/nacre/licences.txt").read_text()
        check("GNU LESSER GENERAL PUBLIC LICENSE" in licences, "the text of glibc's licence")
        check(APACHE_TERMS in licences, "the text of the Apache licence")
        check_documents_of_deb(deb, folder / "deb")


def check_deb(run, suite):
    with debian(run, suite) as machine:
        check_life_of_deb(machine, "nacre-static", *files(run, "*.deb"))


def test_deb_on_debian_11(run):
    check_deb(run, "bullseye")


def test_deb_on_debian_12(run):
    check_deb(run, "bookworm")


def test_deb_on_debian_13(run):
    check_deb(run, "trixie")


def check_plain_service(machine):
    machine.run("install", "-D", "-m", "644", "-t", "/etc/systemd/system/nacre.service.d",
                f"/{machine.prefix}/share/nacre/hardening.conf")
    machine.run("systemd-analyze", "security", "--offline=yes", f"--threshold={EXPOSURE_MAX}", "nacre.service")
    check_equal(machine.run("systemd-analyze", "verify", "--man=no", "nacre.service"), "", "problems of the unit")
    check_equal(machine.run("stat", "-c", "%U:%G %a", f"/{DATA}", f"/{PROPERTIES}"),
                "nacre:nacre 700\nroot:nacre 640\n", "owners and modes")
    machine.store_data()
    check_backup(machine)


def test_rpm(run):
    """The system has no database of rpm, so nothing seems to provide the shell and useradd."""
    first, second = files(run, "*.rpm")
    needs = {x.split()[0] for x in execute("rpm", "-qp", "--requires", first).splitlines() if "rpmlib(" not in x}
    check_equal(needs, {"/bin/sh", "/usr/sbin/useradd", "/usr/sbin/groupadd"}, "what the rpm requires")
    with debian(run, "bookworm", "--include=rpm,systemd") as machine:
        machine.run("useradd", "--gid", "users", "nacre")  # a site may have this user, with another group
        for package in (first, second):
            shutil.copy(package, machine.root / "tmp")
        rpm = ("rpm", "--force-debian", "--nodeps")
        output = machine.run(*rpm, "-i", f"/tmp/{first.name}")
        check("systemctl enable" in output and HINT in output, f"the next steps are named: {output}")
        machine.run("test", "-x", "/usr/share/nacre/restart-service")
        check_plain_service(machine)
        machine.run("systemctl", "enable", "nacre")
        enabled = machine.root / "etc/systemd/system/multi-user.target.wants/nacre.service"
        check(HINT in machine.run(*rpm, "-U", f"/tmp/{second.name}"), "an upgrade prints the hint too")
        check_equal(machine.run("rpm", "-q", "--queryformat", "%{VERSION}", "nacre"), VERSIONS[1], "version")
        check(enabled.is_symlink(), "the service still starts at boot")
        machine.check_data("after the upgrade")

        (machine.root / "usr/bin/nacre").write_text(reporting("0.2.0"))
        replace = (*rpm, "-U", "--replacepkgs", f"/tmp/{second.name}")
        check_refused(machine, *replace)
        check_equal(machine.run("nacre", "--version"), "nacre 0.2.0\n", "the program after a refused upgrade")
        for version in ("0.3.0", "0.10.0", "1.0.0"):
            (machine.root / "usr/bin/nacre").write_text(reporting(version))
            machine.run(*replace)
            machine.check_data(f"after the upgrade from {version}")

        machine.run(*rpm, "-e", "nacre")
        check(not (machine.root / "usr/bin/nacre").exists() and not enabled.is_symlink(), "the service is removed")
        check((machine.root / DATA / "store.db").exists() and (machine.root / PROPERTIES).exists(), "the data stays")


def test_archive(run):
    """With the commands of the guide."""
    guide = (ROOT / "docs/start/installation.md").read_text()
    commands = [x.removeprefix("sudo ") for x in guide.splitlines() if x.startswith(("sudo tar", "sudo /usr/local"))]
    check_equal(len(commands), 2, "commands in the guide")
    with debian(run, "bookworm", "--include=systemd") as machine:
        machine.prefix = "usr/local"
        for number, archive in enumerate(files(run, "*.tar.gz")):
            copy = shutil.copy(archive, machine.root)
            output = machine.run("sh", "-ec", "\n".join(commands))
            check(HINT in output, f"no hint in {output!r}")
            os.unlink(copy)
            if number == 0:
                check_plain_service(machine)
        machine.check_data("after the upgrade")
        # dpkg asks whether to keep the archive's configuration. This is its default answer.
        (machine.root / "etc/dpkg/dpkg.cfg.d/keep").write_text("force-confold\n")
        check("takes precedence" in machine.install(files(run, "*.deb")[1]), "a package warns of the archive")
        check("Put it back" in machine.run("apt-get", "purge", "-y", "nacre-static"), "its purge warns")
        check((machine.root / DATA / "store.db").exists(), "its purge keeps the data of the archive")
        machine.run("bash", "-ec", re.search(r"sudo (rm -r .*?)\n```", guide, re.S)[1])
        check_equal(list((machine.root / "usr/local").rglob("*nacre*")), [], "what is left of the archive")


def released_package(run):
    if own_suite() != "bookworm":
        raise Unavailable("a package for Debian 12 must be built there")
    return built(run.options.downloads, PREVIOUS, "scripts/package", "build/*.deb")


def test_packages_replace_each_other(run):
    released, static = released_package(run), files(run, "*.deb")[1]
    current = make_deb(ROOT / "build/deb", VERSIONS[1], run.new_folder("current"))
    for packages in ((current, static, current), (static, released)):
        with debian(run, "bookworm") as machine:
            machine.install(released)
            machine.store_data()
            machine.stop()
            for package in packages:
                machine.install(package)
                machine.run("dpkg", "--purge", "nacre" if package == static else "nacre-static")
                machine.check_data(f"with {package.name}, after the other package was purged")
                check((machine.root / "etc/systemd/system/multi-user.target.wants/nacre.service").is_symlink(),
                      "the service still starts at boot")


def test_the_deb_does_not_replace_a_release_before_0_3_0(run):
    static = files(run, "*.deb")[1]
    with debian(run, "bookworm", "--include=systemd") as machine:
        machine.install(stub_deb(run, "nacre-static", "0.2.0"))
        shutil.copy(static, machine.root / "tmp")
        check_refused(machine, "apt-get", "install", "-y", "--no-install-recommends", f"/tmp/{static.name}")
        check_equal(machine.run("nacre", "--version"), "nacre 0.2.0\n", "the program after a refused upgrade")
        machine.install(stub_deb(run, "nacre-static", "0.3.0"))
        machine.install(static)
        machine.store_data()
        machine.stop()


def test_a_replaced_package_cannot_purge_the_data(run):
    """Packages before 0.2.0 always delete the data, as this stub does. It has a version that may be replaced."""
    with debian(run, "bookworm") as machine:
        machine.install(stub_deb(run, "nacre", "0.3.0", f'[ "$1" != purge ] || rm -rf /{DATA}'))
        machine.install(files(run, "*.deb")[1])
        machine.store_data()
        machine.stop()
        machine.run("dpkg", "--purge", "nacre")
        machine.check_data("after the replaced package was purged")


def test(run):
    require("rpmbuild")
    run.folder.chmod(0o755)  # for apt's own user
    run_cases(cases_of(sys.modules[__name__], names=run.options.names), lambda case: case(run))


if __name__ == "__main__":
    main(test, __doc__, add_names, own_network=False)
