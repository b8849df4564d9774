"""Types the commands of docs/operations/sites.md. The prompt of each names its site."""

import re
import subprocess

from tests.harness.checks import Failed, eventually
from tests.harness.guides import blocks_of, matches
from tests.harness.program import ROOT
from tests.system.sites.site import RECOVERY_S, Site
from tests.system.sites.standby import common_key

NETWORKS = {"east": "10.1", "west": "10.2"}
# They depend on what has arrived, so they are repeated until the output is right.
REPEATABLE = re.compile(r"nacre (sites$|sites check|why|status|instances|configs get)")


def page():
    return (ROOT / "docs/operations/sites.md").read_text(encoding="utf-8")


def commands_of(section):
    text = page().split(f"# {section}\n")[1].split("\n#")[0]
    for _, block in blocks_of(text):
        yield from re.findall(r"^(\w+)\$ ((?:.*\\\n)*.*)\n((?:(?!\w+\$ ).*\n)*)", block, re.MULTILINE)


class Terminal:
    """Runs commands of the page, with the addresses and certificates of these sites."""

    def __init__(self, run, sites):
        self.sites = sites
        self.folder = run.new_folder("terminal")
        (self.folder / "nacre").symlink_to(run.nacre)

    def run(self, site, command, shown):
        """If the page shows a question, it adds --yes. @returns the finished process"""
        script = command + (" --yes" if "Continue?" in shown else "")
        for name, network in NETWORKS.items():
            script = re.sub(rf"https://{network}\.0\.1\S+", self.sites[name].servers, script)
            script = script.replace(f"/etc/nacre/{name}-ca.pem", str(self.sites[name].certificate))
        environment = {**site.environment, "PATH": f"{self.folder}:{site.environment['PATH']}"}
        return subprocess.run(["bash", "-c", script], cwd=self.folder, env=environment, stdin=subprocess.DEVNULL,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)


class Reader:
    def __init__(self, run):
        key = common_key()
        self.sites = {x: Site(run, x, settings=[key]) for x in ("east", "west", "branch")}
        self.terminal = Terminal(run, self.sites)
        for x in self.sites.values():
            x.start()

    def follow(self, section):
        commands = list(commands_of(section))
        if not commands:
            raise Failed(f"no commands in '{section}'")
        for site, command, expected in commands:
            self.type(self.sites[site], command, expected)

    def type(self, site, command, expected):
        output = ""

        def is_right():
            nonlocal output
            output = self.terminal.run(site, command, expected).stdout
            return matches(output, expected.replace("Continue? [y/N] y", ""))

        try:
            eventually(is_right, RECOVERY_S if REPEATABLE.match(command) else 0, command)
        except Failed:
            raise Failed(f"{site.name}$ {command}\n{output}\nexpected:\n{expected}") from None


def test_the_commands_of_the_guide_print_what_it_shows(run):
    reader = Reader(run)
    east, west, branch = reader.sites.values()
    east.register("shop", "10.1.4.7", "10.1.4.8", "10.1.4.9")
    east.register("billing", "10.1.5.1", "10.1.5.2", "172.17.0.2")
    west.register("shop", "10.2.4.7")
    west.register("search", "10.2.6.1")
    for data_id in ("shop.yaml", "billing.yaml"):
        east.publish(data_id, "timeout: 3\n")
    west.publish("shop.yaml", "timeout: 5\n")
    west.publish("old.yaml", "timeout: 5\n")
    for section in ("Share services", "Share configurations", "Mirror a whole namespace", "What callers get", "Dubbo"):
        reader.follow(section)
    east.await_state("west", "current")
    reader.follow("Planned maintenance")
    # Once west lists a newer instance, it also knows that the evacuation has ended.
    east.register("shop", "10.1.4.10")
    eventually(lambda: "10.1.4.10" in west.ips("shop"), RECOVERY_S, "west uses east again")
    east.register("shop", "10.1.4.10", method="DELETE")
    for section in ("A standby site", "Check the standby", "A branch office with one node"):
        reader.follow(section)
    branch.await_ips("shop", "10.1.4.7", "10.1.4.8", "10.1.4.9")
    branch.await_content("shop.yaml", "timeout: 3\n")
    east.kill()
    reader.follow("Failover")
    west.publish("shop.yaml", "timeout: 9\n")
    east.start(same_data=True)
    for section in ("When the site returns", "Move the home", "Failback"):
        reader.follow(section)
    east.await_content("shop.yaml", "timeout: 9\n")
