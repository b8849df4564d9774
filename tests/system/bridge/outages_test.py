"""A bridge between nacre and Nacos while something fails: a killed node of nacre, a cut link, a full disk,
a revoked permission. `nacre bridge status` has to explain each fault, and afterwards both sides have to
show the same. Nacos is a second nacre cluster, or a real one.

usage: outages_test.py --nacre PATH [--nacos PORT] [--cut SECONDS]

--nacos is the port of a real Nacos on this machine, without authentication.

Ends with exit status 1 if anything was wrong."""

import argparse
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from tests.harness.checks import Failed, check, eventually
from tests.harness.nodes import Node, cluster
from tests.harness.processes import PROCESSES
from tests.system.bridge.link_proxy import LinkProxy
from tests.system.process.access import AUTH_ON, log_in, set_password
from tests.system.process.store import on_full_disk

SETTLED_S = 30
HEALED_S = 150
UNHEALTHY = 10
# Heartbeats are not the subject, so instances stay without them.
TERMS = '{"preserved.heart.beat.timeout":"3600000","preserved.ip.delete.timeout":"7200000"}'


class Nacos:
    """The other side, behind a link that can be cut."""

    def __init__(self, port):
        self.port = port
        self.link = LinkProxy(port)
        self.url = f"http://127.0.0.1:{self.link.port}"


class Site:
    """Three nodes of nacre, and Nacos."""

    def __init__(self, options, folder, log):
        self.folder, self.log = folder, log
        self.nodes = cluster(str(options.nacre), folder, [log] * 3)
        self.other = None
        port = options.nacos
        if not port:
            self.other = Node(str(options.nacre), folder, log)
            port = self.other.port
        self.nacos = Nacos(port)
        self.last = 0

    def start(self):
        if self.other:
            self.other.start(settings=[AUTH_ON])
            check(set_password(self.other, "nacos", "first")[0] == 0, "the administrator of Nacos")
            self.other.token = log_in(self.other, "nacos", "first")
        for node in self.nodes:
            node.launch()
        for node in self.nodes:
            node.await_ready()

    def command(self, *words, node=0, text=None):
        """@returns exit status and output"""
        run = subprocess.run(
            [self.nodes[0].binary, *words, "--server", f"http://{self.nodes[node].address}"],
            input=text, capture_output=True, text=True, timeout=60, check=False,
        )
        return run.returncode, run.stdout + run.stderr

    # --- applications ---

    def register(self, port, ip=None):
        self.last += 1
        ip = ip or f"10.{1 if port == self.nacos.port else 2}.0.{self.last}"
        self.ask(port, "POST", ip, metadata=TERMS)
        return ip

    def deregister(self, port, ip):
        self.ask(port, "DELETE", ip)

    def ask(self, port, method, ip, **more):
        node = next((x for x in [self.other, *self.nodes] if x and x.port == port), None) or At(port)
        answer = node.request(method, "/nacos/v1/ns/instance", serviceName="shop", ip=ip, port=80, **more)
        check(answer == (200, "ok"), f"{method} of {ip}: {answer}")

    def shown(self, port):
        node = self.other if self.other and port == self.other.port else At(port)
        hosts = node.get("/nacos/v1/ns/instance/list", serviceName="shop")["hosts"]
        return sorted(host["ip"] for host in hosts if host["healthy"])

    def await_all(self, wanted, within_s, what):
        ports = [self.nacos.port, *(x.port for x in self.nodes if x.process.poll() is None)]
        began = time.monotonic()
        try:
            eventually(lambda: all(self.shown(x) == sorted(wanted) for x in ports), within_s, what)
        except Failed as failed:
            raise Failed(f"{failed}\nwanted {sorted(wanted)}\n{[self.shown(x) for x in ports]}") from None
        print(f"  {what}: after {time.monotonic() - began:.1f} s", flush=True)

    def await_status(self, text, within_s=60, node=0):
        """Until `nacre bridge status` says this. @returns its output"""

        def says_it():
            status, output = self.command("bridge", "status", node=node)
            self.seen = f"{status}: {output}"
            return output if text in output else None

        try:
            output = eventually(says_it, within_s, f"the status says: {text}")
        except Failed as failed:
            raise Failed(f"{failed}\n{self.seen}") from None
        print("  " + output.strip().replace("\n", "\n  "), flush=True)
        return output


class At(Node):
    """A server that this test has not started."""

    def __init__(self, port):
        self.port, self.token = port, ""


READY = "applications can move in either direction"


def a_node_is_killed(site, wanted):
    victim = site.nodes[1]
    victim.kill()
    site.await_status(f"{victim.address} is missing")
    wanted |= {site.register(site.nodes[0].port), site.register(site.nacos.port)}
    site.await_all(wanted, SETTLED_S, "both sides show what was registered without the node")
    victim.launch(same_data=True)
    victim.await_ready()
    site.await_status(READY, HEALED_S)


def the_link_is_cut(site, wanted, cut_s):
    copies = {x for x in wanted if x.startswith("10.1.")}
    site.nacos.link.cut(True)
    site.await_status("needs attention")
    gone = site.register(site.nodes[0].port)
    wanted |= {site.register(site.nodes[2].port), site.register(site.nacos.port)}
    site.deregister(site.nodes[0].port, gone)
    time.sleep(cut_s)
    kept = copies & set(site.shown(site.nodes[1].port))
    check(kept == copies, f"nacre keeps the copies while Nacos can't be reached: {kept} of {copies}")
    site.nacos.link.cut(False)
    site.await_all(wanted, HEALED_S, "both sides show the same after the cut")
    site.await_status(READY, HEALED_S)


def a_disk_is_full(site, wanted):
    node = site.nodes[2]
    node.stop()
    options, program = node.options, node.binary
    make_room = on_full_disk(node)
    node.options = options + node.options
    node.launch()
    node.await_ready()
    wanted |= {site.register(node.port), site.register(site.nacos.port)}
    site.await_all(wanted, SETTLED_S, "both sides show what was registered with the full disk")
    site.await_status(f"{node.address} can't write to its disk")
    make_room()
    site.await_status(READY, HEALED_S)
    node.stop()
    node.options, node.binary = options, program
    node.launch()
    node.await_ready()


def a_permission_is_revoked(site, wanted):
    if not site.other:
        print("  needs authentication, so it only runs against nacre")
        return
    permission = {"role": "bridge", "resource": "*:*:*", "action": "rw"}
    site.other.request("DELETE", "/nacos/v1/auth/permissions", **permission)
    wanted.add(site.register(site.nodes[0].port))
    site.await_status("needs attention", 120)
    site.other.request("POST", "/nacos/v1/auth/permissions", **permission)
    site.await_all(wanted, HEALED_S, "both sides show the same with the permission")
    site.await_status(READY, HEALED_S)


def add_bridge(site):
    words = ["bridge", "add", site.nacos.url]
    if site.other:
        for path, form in (
            ("users", {"username": "bridge", "password": "second"}),
            ("roles", {"role": "bridge", "username": "bridge"}),
            ("permissions", {"role": "bridge", "resource": "*:*:*", "action": "rw"}),
            ("permissions", {"role": "bridge", "resource": "*", "action": "r"}),
        ):
            status, text = site.other.request("POST", f"/nacos/v1/auth/{path}", **form)
            check(status == 200, f"{path}: {text}")
        words += ["--user", "bridge"]
    status, output = site.command(*words, text="second\n")
    check(status == 0, output)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--nacre", type=Path, required=True)
    parser.add_argument("--nacos", type=int)
    parser.add_argument("--cut", type=int, default=60)
    options = parser.parse_args()
    options.nacre = options.nacre.resolve()
    failed = False
    with tempfile.TemporaryDirectory() as folder, tempfile.TemporaryFile("w+") as log:
        site = Site(options, Path(folder), log)
        try:
            site.start()
            wanted = {site.register(site.nacos.port), site.register(site.nodes[0].port)}
            add_bridge(site)
            site.await_all(wanted, SETTLED_S, "both sides show both applications")
            site.await_status(READY, 120)
            for trial, more in ((a_node_is_killed, ()), (the_link_is_cut, (options.cut,)),
                                (a_disk_is_full, ()), (a_permission_is_revoked, ())):
                print(trial.__name__.replace("_", " "), flush=True)
                trial(site, wanted, *more)
        except Failed as problem:
            failed = True
            log.seek(0)
            print(f"failed: {problem}\nthe nodes' log:\n{log.read()[-6000:]}")
        finally:
            PROCESSES.kill_all()
    sys.exit(1 if failed else 0)


if __name__ == "__main__":
    main()
