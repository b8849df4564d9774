"""The quick start for Compose adds a cluster secret and logins to `.env` only if the file has no secret."""

import re
import subprocess
import sys

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import check, check_equal
from tests.harness.guides import blocks_in
from tests.harness.program import ROOT, main, require

(START,) = blocks_in("start/container.md", "A cluster with Docker Compose")
ADDED = r"\nCLUSTER_SECRET=\w{48}\n+NACOS_AUTH_ENABLE=true\n+NACRE_AUTH_ADMIN_PASSWORD=\w{24}\n"


def after_two_starts(run, settings):
    folder = run.new_folder("clone")
    file = folder / "deploy/.env"
    file.parent.mkdir()
    if settings:
        file.write_bytes(settings.encode())
    for _ in range(2):
        subprocess.run(["bash", "-e", "-c", START.replace("docker compose", ": ")], cwd=folder, check=True)
    return file.read_bytes().decode()


def test_an_existing_cluster_keeps_its_settings(run):
    for start in ("", "  ", "\ufeff", "export ", "export  ", "A=b\r\n"):
        settings = f"{start}CLUSTER_SECRET=old"
        check_equal(after_two_starts(run, settings), settings, ".env")


def test_a_new_cluster_gets_one_secret_and_logins(run):
    for settings in ("", "A=b", "CLUSTER_SECRET=\n", "# CLUSTER_SECRET=old\n", "OLD_CLUSTER_SECRET=old\n"):
        text = after_two_starts(run, settings)
        check(re.fullmatch(re.escape(settings) + ADDED, text), repr(text))


def test_the_nodes_get_no_addresses_of_mirrors(_run):
    compose = (ROOT / "deploy/compose.yaml").read_text()
    (mirrors,) = blocks_in("start/container.md", "Mirrors")
    environment = compose.split("\n  environment:\n")[1].split("\n\n")[0]
    check_equal(re.findall(r'(?m)^    (\w+): ""$', environment), re.findall(r"(?m)^(\w+)=", mirrors), "blank variables")


def test(run):
    require("openssl")
    run_cases(cases_of(sys.modules[__name__], names=run.options.names), lambda case: case(run))


if __name__ == "__main__":
    main(test, __doc__, add_names)
