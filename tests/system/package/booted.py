"""Debian systems in folders, in which systemd-nspawn boots a real systemd."""

import os
import pathlib
import subprocess

from tests.harness.checks import Unavailable, check, wait_for
from tests.harness.linux import PR_SET_CHILD_SUBREAPER, system_call
from tests.harness.processes import PROCESSES
from tests.harness.program import require
from tests.system.package.machine import Machine, execute, mmdebstrap, own_suite

# The container gets a control group and a /run of its own, so it needs no systemd on this machine.
BOOT = """echo $$ >"$0/cgroup.procs" && exec unshare --cgroup --pid --mount-proc --kill-child sh -ec '
  mount -t tmpfs tmpfs /run
  mount -t tmpfs tmpfs /sys/fs/cgroup
  mount -t cgroup2 cgroup2 /sys/fs/cgroup
  export SYSTEMD_NSPAWN_TMPFS_TMP=0
  exec systemd-nspawn --boot --quiet --register=no --keep-unit --console=pipe --link-journal=no --resolv-conf=off \\
    --timezone=off --directory="$0"' "$1"
"""
ENVIRONMENT = {"PATH": "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "HOME": "/root"}


def own_control_group():
    mounts = execute("findmnt", "--list", "--noheadings", "--output=FSTYPE,TARGET").splitlines()
    places = [x.split(maxsplit=1)[1] for x in mounts if x.startswith("cgroup2 ")]
    if not places:
        raise Unavailable("cgroup2 is not mounted")
    return pathlib.Path(places[0] + pathlib.Path("/proc/self/cgroup").read_text().split("0::")[1].strip())


def new_system(run, packages):
    """The folder from which machines start. They can't download anything, so it needs all packages."""
    if os.geteuid() != 0:
        raise Unavailable("needs root")
    require("mmdebstrap", "systemd-nspawn")
    root = run.new_folder("system")
    execute(*mmdebstrap(own_suite(), "--variant=apt", f"--include=systemd-sysv,sudo,{','.join(packages)}"), root)
    # sudo waits until it has resolved the host name.
    for name, text in (("hostname", "localhost\n"), ("hosts", "127.0.0.1 localhost\n"), ("resolv.conf", "")):
        (root / "etc" / name).write_text(text)
    return root


class BootedMachine(Machine):
    """A copy of the system in memory, on a `Host` of tests/harness/network.py. It runs inside a `with` block."""

    def __init__(self, run, system, host):
        disk = run.new_folder("machine")
        super().__init__(disk / "root", run.log("machine"))
        execute("mount", "-t", "tmpfs", "tmpfs", disk)
        execute("mkdir", "-m", "755", "root", "upper", "work", cwd=disk)
        layers = f"lowerdir={system},upperdir={disk}/upper,workdir={disk}/work"
        execute("mount", "-t", "overlay", "-o", layers, "overlay", self.root)
        self.host, self.address, self.port = host, host.address, 8848
        self.group = own_control_group() / f"nacre-test-{disk.name}"
        self.container = self.init = None

    def __enter__(self):
        try:
            self.boot()
        except BaseException:
            self.power_off()
            raise
        return self

    def __exit__(self, failure, *_):
        try:
            if failure and self.init:
                self.log.write(self.run("journalctl", "--unit=nacre", "--lines=30"))
        finally:
            self.power_off()
            execute("umount", "--recursive", self.root.parent)
        if not failure:
            self.log.close()

    def boot(self):
        """The machine ends with the thread that calls this."""
        # An adopted process of the machine would block its exit, and so the end of an interrupted test.
        system_call("prctl", PR_SET_CHILD_SUBREAPER, 0)
        self.group.mkdir()
        self.container = PROCESSES.start(["sh", "-c", BOOT, self.group, self.root], preexec_fn=self.host.enter,
                                         stdin=subprocess.DEVNULL, stdout=self.log, stderr=self.log)
        self.init = wait_for(self.find_init, "systemd starts")
        self.run("sh", "-c", "systemctl is-system-running --wait | grep -Ex 'running|degraded'")

    def find_init(self):
        """@returns the process id of systemd, once it accepts commands"""
        check(self.container.poll() is None, f"systemd-nspawn has exited: {pathlib.Path(self.log.name).read_text()}")
        for file in self.group.glob("*/init.scope/cgroup.procs"):
            for pid in file.read_text().split():
                if os.path.exists(f"/proc/{pid}/root/run/systemd/private"):
                    return int(pid)
        return None

    def power_off(self):
        if self.container:
            PROCESSES.end(self.container)
            wait_for(lambda: "populated 0" in (self.group / "cgroup.events").read_text(), "all processes exit")
        self.container = self.init = None
        for folder, _, _ in os.walk(self.group, topdown=False):
            os.rmdir(folder)

    def reboot(self):
        self.power_off()
        self.boot()

    def run(self, *command):
        """Without a terminal or any input, as in a script."""
        return execute("nsenter", f"--target={self.init}", "--all", "--wdns=/root", *command, env=ENVIRONMENT,
                       stdin=subprocess.DEVNULL)

    def shell(self, script):
        return self.run("bash", "-ec", script)

    def unit(self, name):
        """A property of the service."""
        return self.run("systemctl", "show", "--value", f"--property={name}", "nacre").strip()

    def start(self):
        self.run("systemctl", "restart", "nacre")

    def stop(self):
        self.run("systemctl", "stop", "nacre")
        check(self.unit("Result") == "success", "the node has stopped without an error")
