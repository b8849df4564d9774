"""Clones the repository from a local URL, installs nacre, and uses it without the clone."""

import shutil
import subprocess
import sys

from tests.harness import program


def test(run):
    clone, installed = run.folder / "clone", run.folder / "installed"
    subprocess.run(["git", "clone", "-q", f"file://{run.options.repository}", clone], check=True)
    subprocess.run([clone / "scripts/build", "node"], check=True)
    subprocess.run(["cmake", "--install", clone / "build/release", "--prefix", installed], check=True)
    shutil.rmtree(clone)
    cases = ["test_the_log_names_the_address_that_is_listened_on", "test_what_was_said_outlives_the_process"]
    for case in cases:  # one by one, so that an unknown name fails
        subprocess.run([sys.executable, "-m", "tests.system.process.process_test", "--nacre", installed / "bin/nacre",
                        case], check=True)


def add_options(parser):
    parser.add_argument("repository", nargs="?", type=program.absolute, default=program.ROOT, help="default: this one")


if __name__ == "__main__":
    program.main(test, __doc__, add_options, own_network=False)
