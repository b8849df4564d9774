"""Runs the commands in the guides of docs/ on three machines, and compares their output.

Each machine is a network namespace with its own /etc and /var/lib, and a running node as after an installation. The
scripts in `commands/` replace `sudo`, `systemctl` and `scp`, and hide the data folder from `nacre` unless it runs with
`sudo`. HTML comments in a page say what to do with the next block:

  <!-- on 1 2 3 -->           run it on these machines at the same time. Default: on machine 1
  <!-- in turn on 1 2 3 -->   run it on one machine after the other
  <!-- not run: reason -->    skip it
  <!-- after PAGE -->         at the top of a page: run the commands of that page first

The node of the first machine has another port than in the pages, so that their commands have to find it. A line for
cron is run as a command. The guide to TLS is run as a part of the guide to a first cluster.

In a block with output, each command starts with `$ `, and the lines after it are its expected output. `…` stands for
any text, and each number for any other. A block without prompts has only commands, unless its language is `json` or
`properties`. With --show, the output is printed, to write it into a page."""

import concurrent.futures
import itertools
import os
import pathlib
import re
import secrets
import shutil
import subprocess
import time

from tests.harness.checks import check
from tests.harness.guides import DOCUMENTED, blocks_in, blocks_of, matches
from tests.harness.network import Network
from tests.harness.nodes import AUTH_OFF
from tests.harness.program import ROOT, main, require
from tests.harness.report import Report

COMMANDS = pathlib.Path(__file__).resolve().with_name("commands")
PORT, OTHER_PORT = ":8848", ":18848"
CRON = re.compile(r"^0 3 \* \* \* root ")
PROMPT = "$ "
# These depend on what a node has learned from the others, so they are repeated until the output is right.
REPEATABLE = ("nacre status", "nacre why", "nacre instances", "nacre connections", "nacre diff", "nacre drain")
FIRST_CLUSTER, TLS = "start/first-cluster.md", "operations/tls.md"
GUIDES = (FIRST_CLUSTER, TLS, "applications/services.md", "operations/cluster.md", "operations/backup.md",
          "operations/upgrading.md", "operations/troubleshooting.md", "operations/security.md",
          "applications/ai-registry.md")
# These enable authentication, or show calls without a login. So their first cluster is open, and has no users.
WITHOUT_LOGINS = ("operations/security.md", "applications/ai-registry.md")
# Commands read it from the standard input.
PASSWORD = "a-password"
# Some changes take this long, for example until an instance without heartbeats is removed.
TIMEOUT_S = 90
# What a program needs in /etc to resolve names and to load libraries.
ETC = ("alternatives", "group", "hosts", "ld.so.cache", "nsswitch.conf", "passwd", "ssl")


class Machine:
    def __init__(self, host, name, folder, log, nacre, port):
        self.host = host
        self.name = name
        self.log = log
        self.folder = folder
        self.port = port
        self.nacre = nacre
        for name in ("etc/nacre", "lib", "backups", "bin", "home", "homes"):
            (folder / name).mkdir(parents=True)
        for name in ETC:
            source = pathlib.Path("/etc", name)
            if source.is_dir():
                shutil.copytree(source, folder / "etc" / name, symlinks=True, ignore=shutil.ignore_patterns("private"))
            elif source.exists():
                shutil.copy(source, folder / "etc" / name)
        for name in ("passwd", "group"):
            with (folder / "etc" / name).open("a") as file:
                file.write("nacre:x:0:\n" if name == "group" else "nacre:x:0:0::/:/bin/sh\n")
        properties = (ROOT / "packaging" / "application.properties").read_text()
        if port != PORT:
            properties += f"server.port={port[1:]}\n"
        (folder / "etc" / "nacre" / "application.properties").write_text(properties)
        (folder / "home" / ".curlrc").write_text("silent\nshow-error\n")  # as on a terminal
        for command in COMMANDS.iterdir():
            (folder / "bin" / command.name).symlink_to(command)

    def run(self, script):
        """@returns the exit status and everything that the script printed"""
        mounts = f"mount --make-rprivate / && mount --bind {self.folder}/etc /etc && " \
                 f"mount --bind {self.folder}/lib /var/lib && mount --bind {self.folder}/backups /var/backups && "
        environment = {"PATH": f"{self.folder}/bin:{os.environ['PATH']}", "HOME": str(self.folder / "home"),
                       "MACHINE": str(self.folder), "UNIT": str(ROOT / "packaging" / "nacre.service"),
                       "LOG": self.log.name, "PORT": self.port[1:], "LANG": "C.UTF-8", "TZ": "UTC",
                       "PROGRAM": str(self.nacre)}
        done = subprocess.run(["unshare", "--mount", "sh", "-c", mounts + 'exec bash -c "$0"', script],
                              preexec_fn=self.host.enter, env=environment, cwd=self.folder / "home",
                              input=PASSWORD + "\n", stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                              timeout=120)
        return done.returncode, done.stdout

    def stop(self):
        self.run("sudo systemctl stop nacre")


def commands_of(block):
    """Splits a block into commands and the output expected from each."""
    commands = []
    end = None  # of a here-document
    lines = block.splitlines()
    has_prompts = any(x.startswith(PROMPT) for x in lines)
    check(not has_prompts or lines[0].startswith(PROMPT), f"a block with output starts without a prompt: {lines[0]}")
    for line in lines:
        if CRON.match(line):
            line = CRON.sub("sudo ", line).replace(r"\%", "%")
        is_continued = commands and commands[-1][0].endswith(("\\\n", "&&\n"))
        if end:
            commands[-1][0] += line + "\n"
            end = None if line == end else end
            continue
        if is_continued:
            commands[-1][0] += line + "\n"
        elif line.startswith(PROMPT) or not has_prompts:
            commands.append([line.removeprefix(PROMPT) + "\n", ""])
        else:
            commands[-1][1] += line + "\n"
            continue
        here = re.search(r"<<'?(\w+)'?", line)
        end = here[1] if here else None
    return commands


def first_cluster_with_tls(tls):
    """Both pages in the order in which a reader follows them, with the change that the first one asks for."""
    first = (ROOT / "docs" / FIRST_CLUSTER).read_text()
    change = re.search(r"With TLS, replace `(.*?)` with `(.*?)`", first)
    check(change, f"{FIRST_CLUSTER} doesn't say how to use curl with TLS")
    configure, start = first.replace(f"curl {change[1]}", f"curl {change[2]}").split("## 2. Start the nodes\n")
    set_up, connect = tls.split("## Clients\n")
    return configure + set_up + start + connect


class Tester:
    def __init__(self, machines, shows):
        self.machines = machines
        self.shows = shows
        self.secret = secrets.token_hex(24)
        self.failures = 0

    def run_page(self, name):
        text = (ROOT / "docs" / name).read_text()
        if name == TLS:
            text = first_cluster_with_tls(text)
        elif name in WITHOUT_LOGINS:
            self.start_open_cluster()
        elif before := re.match(r"<!-- after (\S+) -->", text):
            self.run_page(before[1])
        for comment, block in blocks_of(text):
            if comment.startswith("not run"):
                continue
            where = re.fullmatch(r"(in turn )?on (.*)", comment)
            places = [int(x) - 1 for x in where[2].split()] if where else [0]
            self.run_on(name, [self.machines[x] for x in places], block, in_turn=where and where[1])

    def start_open_cluster(self):
        page = FIRST_CLUSTER
        for block in blocks_in(page, "1. Configure the machines") + blocks_in(page, "2. Start the nodes"):
            self.run_on(page, self.machines, block.replace("nacos.core.auth.enabled=true", AUTH_OFF))

    def run_on(self, page, machines, block, in_turn=False):
        with concurrent.futures.ThreadPoolExecutor(1 if in_turn else None) as threads:
            list(threads.map(lambda machine: self.run_block(page, machine, block), machines))

    def run_block(self, page, machine, block):
        for command, expected in commands_of(block):
            self.run_command(page, machine, command, expected)

    def run_command(self, page, machine, command, expected):
        network = self.machines[0].host.address.rsplit(".", 1)[0] + "."
        script = command.replace("localhost" + PORT, "localhost" + machine.port)
        for number, x in enumerate(self.machines, 1):
            script = script.replace(f"{DOCUMENTED}{number}{PORT}", f"{DOCUMENTED}{number}{x.port}")
        script = script.replace(DOCUMENTED, network).replace("SECRET", self.secret).replace("=PASSWORD", f"={PASSWORD}")
        end = time.monotonic() + TIMEOUT_S
        while True:
            status, output = machine.run(script)
            output = output.replace(network, DOCUMENTED)
            is_right = status in (0, 10) and (not expected or matches(output, expected))
            if is_right or not command.removeprefix("sudo ").startswith(REPEATABLE) or time.monotonic() > end:
                break
            time.sleep(0.5)
        if self.shows:
            print(f"--- {page}, {machine.name}\n{command}{output}")
        if is_right:
            return
        self.failures += 1
        print(f"failed: {page}, {machine.name}: exit status {status}\n{command}{output}\nexpected:\n{expected}")


def run_guide(run, network, page):
    machines = []
    for number, host in enumerate(network.hosts, 1):
        name = f"machine{number}"
        log = run.log(f"{pathlib.Path(page).stem}-{name}")
        machines.append(Machine(host, name, run.new_folder(name), log, run.nacre, OTHER_PORT if number == 1 else PORT))
    for machine, other in itertools.product(machines, repeat=2):
        (machine.folder / "homes" / other.host.address).symlink_to(other.folder / "home")  # for scp
    tester = Tester(machines, run.options.show)
    try:
        tester.run_on("start/installation.md", machines, "sudo systemctl start nacre")
        tester.run_page(page)
    finally:
        # The next page has the same hosts.
        for machine in machines:
            machine.stop()
    check(not tester.failures, f"{tester.failures} commands")
    run.close_logs(x.log for x in machines)


def add_options(parser):
    parser.add_argument("--show", action="store_true", help="print the output of each command")
    parser.add_argument("pages", nargs="*", default=GUIDES, metavar="PAGE", help="default: all guides")


def test(run):
    require("curl", "mount", "openssl", "setpriv", "unshare")
    network = Network(3)
    report = Report()
    for page in run.options.pages:
        report.attempt(page, run_guide, run, network, page)
    report.conclude()


if __name__ == "__main__":
    main(test, __doc__, add_options, own_network=False)
