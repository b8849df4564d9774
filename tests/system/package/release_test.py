"""Checks the files that scripts/release has written, and the workflow that calls it.

Installs CycloneDX's validator with pip, and Syft, Trivy and actionlint with micromamba."""

import hashlib
import json
import re
import shutil
import subprocess
import sys
import tarfile

from tests.clients.sdks import kits
from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import Unavailable, check, check_equal
from tests.harness.downloads import conda_environment
from tests.harness.program import ROOT, main
from tests.system.package.machine import DIST, execute

# With the name in rpm, and the number in ELF headers.
ARCHITECTURES = {"amd64": ("x86_64", 62), "arm64": ("aarch64", 183)}
VERSION = re.search(r'#define NACRE_VERSION "(.*)"', (ROOT / "config/version.hpp").read_text())[1]
VALIDATE = """
import sys
from cyclonedx.schema import SchemaVersion
from cyclonedx.validation.json import JsonStrictValidator
sys.exit(JsonStrictValidator(SchemaVersion.V1_5).validate_str(sys.stdin.read()))
"""


class Validator(kits.Python):
    package = "cyclonedx-python-lib[json-validation]"
    version = "11.14.0"
    name = f"cyclonedx {version}"


def install(options):
    folder = options.downloads / "release"
    options.validator = Validator(folder)
    if missing := options.validator.missing_tool():
        raise Unavailable(f"not installed: {missing}")
    options.validator.install()
    options.tools = None
    if shutil.which("micromamba"):
        options.tools = conda_environment(folder / "conda", "syft", "trivy", "actionlint") / "bin"


def tool(run, name):
    if not run.options.tools:
        raise Unavailable("not installed: micromamba")
    return run.options.tools / name


def only(pattern):
    found = list(DIST.glob(pattern))
    check_equal(len(found), 1, f"files that match {pattern}")
    return found[0]


def from_archive(arch, path):
    archive = only(f"*-{arch}.tar.gz")
    with tarfile.open(archive) as files:
        return files.extractfile(f"{archive.name.removesuffix('.tar.gz')}/{path}").read()


def components(arch, kind=""):
    listed = json.loads(only(f"*-{arch}.cdx.json").read_text())["components"]
    return {x["name"]: x["version"] for x in listed if x.get("purl", "").startswith(f"pkg:{kind}")}


def test_checksums_cover_all_files(_run):
    wanted = {
        only(pattern).name
        for arch, (rpm_arch, _) in ARCHITECTURES.items()
        for pattern in (f"nacre-static_*_{arch}.deb", f"nacre-*.{rpm_arch}.rpm",
                        *(f"nacre-{VERSION}*-{arch}.{x}" for x in ("tar.gz", "tar.gz.sha256", "image.tar", "cdx.json")))
    }
    check_equal({x.name for x in DIST.iterdir()}, wanted | {"SHA256SUMS"}, "the files")
    verdicts = execute("sha256sum", "--strict", "-c", "SHA256SUMS", cwd=DIST, env={"PATH": "/usr/bin"}).splitlines()
    check_equal(set(verdicts), {f"{x}: OK" for x in wanted}, "the checksums")


def test_files_have_their_architecture(_run):
    for arch, (rpm_arch, elf_machine) in ARCHITECTURES.items():
        check_equal(from_archive(arch, "bin/nacre")[18], elf_machine, f"the binary for {arch}")
        check_equal(execute("dpkg-deb", "-f", only(f"*_{arch}.deb"), "Architecture").strip(), arch, "the deb")
        check_equal(execute("rpm", "-qp", "--qf", "%{ARCH}", only(f"*.{rpm_arch}.rpm")), rpm_arch, "the rpm")
        with tarfile.open(only(f"*-{arch}.image.tar")) as image:
            (manifest,) = json.load(image.extractfile("manifest.json"))
            settings = json.load(image.extractfile(manifest["Config"]))
            with tarfile.open(fileobj=image.extractfile(manifest["Layers"][0])) as base:
                check_equal(base.extractfile("usr/bin/dpkg").read(20)[18], elf_machine, f"the base image for {arch}")
        check_equal((settings["os"], settings["architecture"]), ("linux", arch), "the platform of the image")
        check_equal([x.removeprefix("docker.io/library/") for x in manifest["RepoTags"]], [f"nacre:{VERSION}"], "tags")


def test_components_follow_the_schema(run):
    for arch in ARCHITECTURES:
        python = run.options.validator.folder / "venv/bin/python"
        execute(python, "-c", VALIDATE, input=only(f"*-{arch}.cdx.json").read_text())


def test_components_describe_the_binary(_run):
    for arch in ARCHITECTURES:
        binary, listed = from_archive(arch, "bin/nacre"), components(arch, "deb/debian/")
        (digest,) = json.loads(only(f"*-{arch}.cdx.json").read_text())["metadata"]["component"]["hashes"]
        check_equal(digest["content"], hashlib.sha256(binary).hexdigest(), "the hash of the binary")
        recorded = [x.split(maxsplit=2) for x in from_archive(arch, "share/nacre/libraries.txt").decode().splitlines()]
        wanted = {name: version.rpartition("-")[0] if remark else version for name, version, *remark in recorded[1:]}
        wanted.pop("gcc")
        check_equal(listed, wanted, f"Debian's packages for {arch}")
        check({"glibc", "libcereal", "rapidjson", "actor-framework"} <= set(listed), f"libraries are missing: {listed}")
        check(components(arch, "conda/")["gcc"].startswith("16."), "the version of GCC's libraries")
        # Debian has no advisories for the versions of rebuilt packages.
        check(not any(re.search(r"\+b\d+$", x) for x in listed.values()), f"not versions of sources: {listed}")
        for name in ("sqlite3", "openssl"):
            check(listed[name].partition("-")[0].encode() in binary, f"the binary for {arch} has another {name}")


def test_components_include_the_console(_run):
    locked = json.loads((ROOT / "console/package-lock.json").read_text())["packages"]
    bundled = set(locked[""]["dependencies"]) - {"esbuild"}
    for arch in ARCHITECTURES:
        listed = components(arch, "npm/")
        check(bundled <= set(listed), f"missing for {arch}: {bundled - set(listed)}")
        check_equal(listed, {x: locked[f"node_modules/{x}"]["version"] for x in listed}, "the versions")
        check(not any(locked[f"node_modules/{x}"].get("dev") for x in listed), f"tools are listed: {listed}")


def test_scanners_recognise_all_components(run):
    def report(name, *arguments):
        done = subprocess.run([tool(run, name), *arguments], capture_output=True, text=True, check=False,
                              env={"HOME": run.folder, "SYFT_CHECK_FOR_APP_UPDATE": "false"})
        check(done.returncode == 0, f"{name} failed:\n{done.stderr}")
        return json.loads(done.stdout)

    for arch in ARCHITECTURES:
        file = only(f"*-{arch}.cdx.json")
        syft = report("syft", "convert", file, "-o", "syft-json")
        check_equal(syft["distro"].get("id"), "debian", "the system that Syft found")
        # Only the scan for licences works without a database.
        trivy = report("trivy", "sbom", "--scanners=license", "--list-all-pkgs", "--format=json",
                       "--skip-version-check", "--disable-telemetry", file)
        check_equal(trivy["Metadata"]["OS"]["Family"], "debian", "the system that Trivy found")
        for kind, trivy_kind in (("deb", "debian"), ("npm", "node-pkg")):
            found = {x["name"]: x["version"] for x in syft["artifacts"] if x["type"] == kind}
            check_equal(found, components(arch, kind), f"Syft's packages of the type {kind}")
            found = {x["Name"]: x.get("SrcVersion", x["Version"])
                     for result in trivy["Results"] if result.get("Type") == trivy_kind for x in result["Packages"]}
            check_equal(found, components(arch, kind), f"Trivy's packages of the type {kind}")


def test_workflow_passes_actionlint(run):
    execute(tool(run, "actionlint"), *(ROOT / ".github/workflows").iterdir(), cwd=ROOT)


def test(run):
    check(DIST.exists(), "build/snapshot is missing: run scripts/release --snapshot")
    run_cases(cases_of(sys.modules[__name__], names=run.options.names), lambda case: case(run))


if __name__ == "__main__":
    main(test, __doc__, add_names, install=install)
