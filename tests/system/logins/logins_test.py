"""Logins at a real OpenLDAP and at an OIDC provider, next to local users.

usage: logins_test.py --nacre PATH --build FOLDER [--screenshots FOLDER] [TEXT...]

TEXT selects tests by a part of their names. Ends with exit status 1 if anything failed, and 77 if
slapd or Python's package cryptography is missing."""

import argparse
import importlib.util
import pathlib
import sys
import tempfile
import time
import traceback

HERE = pathlib.Path(__file__).resolve().parent

from tests.harness.processes import PROCESSES
from tests.system.logins.ldap_server import SLAPD
from tests.system.logins.site_of_company import Site

SKIPPED = 77


def run(name, test, options):
    """@returns whether the test has passed"""
    start = time.monotonic()
    with tempfile.TemporaryDirectory() as folder:
        site = Site(options, pathlib.Path(folder))
        try:
            test(site)
            site.stop()
        except Exception:
            print(f"failed {name}\n{traceback.format_exc()}\n{site.log_text()[-3000:]}", flush=True)
            return False
        finally:
            PROCESSES.kill_all()
    print(f"passed {name}, {time.monotonic() - start:.1f} s", flush=True)
    return True


def path(text):
    return pathlib.Path(text).resolve()


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--nacre", type=path, required=True)
    parser.add_argument("--build", type=path, required=True, help="folder for npm packages")
    parser.add_argument("--screenshots", type=path, metavar="FOLDER")
    parser.add_argument("texts", nargs="*", metavar="TEXT")
    options = parser.parse_args()
    if not SLAPD or not importlib.util.find_spec("cryptography"):
        print("skipped: slapd or Python's package cryptography is missing")
        return SKIPPED
    tests = {name: test for module in ("ldap_logins", "oidc_logins")
             for name, test in vars(importlib.import_module(module)).items()
             if name.startswith("test_") and any(x in name for x in options.texts or [""])}
    results = [run(name, test, options) for name, test in tests.items()]
    print(f"{results.count(True)} passed, {results.count(False)} failed")
    return 0 if results and all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
