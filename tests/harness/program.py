"""The `main` of all test programs."""

import argparse
import os
import pathlib
import re
import resource
import shutil
import signal
import sys
import tempfile
import traceback

from tests.harness import nodes
from tests.harness.checks import Failed, Unavailable
from tests.harness.linux import leave_the_machines_network
from tests.harness.not_judged import record
from tests.harness.processes import PROCESSES, adopt_orphans, kill_descendants

ROOT = pathlib.Path(__file__).resolve().parents[2]
PASSED, FAILED, SKIPPED = 0, 1, 77
SHOWN_LOG_BYTES = 4000
# The variables from which nodes would take the user's own settings, such as the members of a site.
SETTINGS = re.compile(r"(NACRE_|NACOS_|SERVER_|SPRING_|JAVA_OPT|address_server_).*|MODE|MEMBER_LIST|CLUSTER_CONF")


class Run:
    """What a test gets: its options, and a temporary folder for nodes and logs."""

    def __init__(self, options, folder):
        self.options = options
        self.folder = folder
        self.nacre = str(options.nacre)
        self.logs = []

    def new_folder(self, name):
        return pathlib.Path(tempfile.mkdtemp(prefix=f"{name}-", dir=self.folder))

    def log(self, name):
        """A new file for the output of a process. Its end is printed if the test fails."""
        log = open(self.folder / f"{len(self.logs) + 1}-{name}.log", "a+", errors="replace")
        self.logs.append(log)
        return log

    def node(self, name="node"):
        """A node that isn't started yet."""
        return nodes.Node(self.nacre, self.new_folder(name), self.log(name))

    def cluster(self, count=3, name="node"):
        """Nodes that know each other, and aren't started yet."""
        logs = [self.log(f"{name}-{number + 1}") for number in range(count)]
        return nodes.cluster(self.nacre, self.new_folder(name), logs)

    @staticmethod
    def close_logs(logs):
        """For a part of the test that has passed: closed logs aren't printed."""
        for log in logs:
            log.close()

    def show_logs(self):
        for log in (x for x in self.logs if not x.closed):
            log.flush()
            path = pathlib.Path(log.name)
            if end := path.read_bytes()[-SHOWN_LOG_BYTES:]:
                print(f"--- the end of {path.name} ---\n{end.decode(errors='replace')}")


def absolute(text):
    """The type of options that are paths."""
    return pathlib.Path(text).resolve()


def require(*programs):
    """Skips the test unless these programs are installed."""
    if missing := [x for x in programs if not shutil.which(x)]:
        raise Unavailable(f"not installed: {', '.join(missing)}")


def main(test, description, add_options=None, install=None, own_network=True):
    """Calls `test(run)`, ends all processes that it has started, and exits. The test fails by raising
    an exception, and is skipped by raising `Unavailable`.

    `add_options(parser)` adds its options. `install(options)` downloads what it needs, while the
    machine's network can still be reached. `own_network` may be a function of the options."""
    sys.stdout.reconfigure(line_buffering=True)
    options = parse_options(description, add_options)
    prepare_environment()
    raise_file_limit()
    adopt_orphans()
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    folder = pathlib.Path(tempfile.mkdtemp(prefix="nacre-test-"))
    run = Run(options, folder)
    status = FAILED
    try:
        if install:
            install(options)
        if own_network(options) if callable(own_network) else own_network:
            isolate()
        test(run)
        status = PASSED
    except Unavailable as reason:
        print(f"skipped: {reason}")
        record(f"skipped: {reason}")
        status = SKIPPED
    except (Exception, KeyboardInterrupt) as error:
        run.show_logs()
        traceback.print_exc(file=sys.stdout)
        print(f"failed {error if isinstance(error, Failed) else repr(error)}")
    finally:
        PROCESSES.is_ending = True
        kill_descendants()
        if options.keep:
            print(f"data and logs are in {folder}")
        else:
            shutil.rmtree(folder, ignore_errors=True)
    sys.stdout.flush()
    os._exit(status)  # threads of a failed test may never end


def parse_options(description, add_options):
    parser = argparse.ArgumentParser(description=description,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--nacre", type=absolute, default=ROOT / "build/release/nacre", metavar="PROGRAM",
                        help="the program to test (default: the release build)")
    parser.add_argument("--downloads", type=absolute, default=ROOT / "build/downloads", metavar="FOLDER",
                        help="where SDKs, servers and other tools are installed (default: build/downloads)")
    parser.add_argument("--keep", action="store_true", help="keep the folder with data and logs")
    if add_options:
        add_options(parser)
    return parser.parse_args()


def prepare_environment():
    for name in [x for x in os.environ if SETTINGS.fullmatch(x)]:
        del os.environ[name]
    os.environ["PATH"] += ":/usr/sbin:/sbin"  # Debian leaves them out for ordinary users
    os.environ["LC_ALL"] = "C.UTF-8"  # tests read what tools print


def raise_file_limit():
    _, most = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))


def isolate():
    try:
        leave_the_machines_network()
    except Unavailable as reason:
        print(f"the test shares the machine's network: {reason}")
