"""Installs the Debian package in a new system of this release, then uses, upgrades, removes and purges it.

Needs root and mmdebstrap."""

from tests.harness.checks import check
from tests.harness.program import ROOT, absolute, main
from tests.system.package.machine import VERSIONS, check_life_of_deb, debian, execute, make_deb, own_suite


def test(run):
    first, second = (make_deb(run.options.build, x, run.folder) for x in VERSIONS)
    execute("dpkg-deb", "--extract", first, run.folder / "files")
    binary = run.folder / "files/usr/bin/nacre"
    print(f"the binary has {binary.stat().st_size:,} bytes")
    sections = execute("readelf", "--wide", "--sections", binary)
    check(".symtab" not in sections and ".debug_" not in sections, f"the binary is not stripped:\n{sections}")
    with debian(run, own_suite()) as machine:
        check_life_of_deb(machine, "nacre", first, second)


def add_options(parser):
    parser.add_argument("--build", type=absolute, default=ROOT / "build/release", metavar="FOLDER",
                        help="CMake's build folder, from which the package is made (default: build/release)")


if __name__ == "__main__":
    main(test, __doc__, add_options, own_network=False)
