"""A container without a container engine: a process with its own network, host name, home folder and
files in /etc. It needs a `Host` of tests/harness/network.py."""

import os
import pathlib
import shutil
import socket
import subprocess

from tests.harness.linux import system_call

MS_READ_ONLY, MS_REMOUNT = 0x1, 0x20
MS_BIND, MS_REC, MS_PRIVATE = 0x1000, 0x4000, 0x40000
# A mount must keep the restrictions of the file system that it shows.
MS_RESTRICTIONS = os.ST_NOSUID | os.ST_NODEV | os.ST_NOEXEC
NACOS_ID = 7001
START = "bin/docker-startup.sh"
INITDB = "/docker-entrypoint-initdb.d"


def bind(source, target):
    system_call("mount", bytes(source), os.fsencode(target), None, MS_BIND | MS_REC, None)


def make_read_only(target):
    flags = MS_REMOUNT | MS_BIND | MS_READ_ONLY | (os.statvfs(target).f_flag & MS_RESTRICTIONS)
    system_call("mount", None, os.fsencode(target), None, flags, None)


class Container:
    """`folder` must be empty. Its subfolder `home` becomes /home, and `etc` has files of /etc."""

    def __init__(self, host, name, folder, log, program, startup):
        self.host, self.name, self.program = host, name, program
        self.folder = pathlib.Path(folder)
        self.home = self.folder / "home/nacos"
        self.log = log
        self.user = None
        self.read_only = False
        self.volumes = {}  # the source of each folder; `None` for a tmpfs
        self.tmp = None  # a folder that becomes /tmp
        self.process = None
        (self.home / "bin").mkdir(parents=True)
        shutil.copy(startup, self.home / START)
        # The root folder is that of the machine, so nothing can be mounted at a new path there.
        (self.home / START).write_text(startup.read_text().replace(INITDB, f"/home/nacos{INITDB}"))
        (self.home / "bin/nacre").touch()

    def write_names(self, addresses):
        """What the image and the container engine write into /etc."""
        lines = ["127.0.0.1 localhost", *(f"{ip} {name}" for name, ip in addresses.items())]
        users = f"root:x:0:0::/:/bin/sh\nnacos:x:{NACOS_ID}:{NACOS_ID}::/home/nacos:/bin/sh\n"
        texts = {
            "hosts": "\n".join([*lines, ""]),
            "nsswitch.conf": "passwd: files\ngroup: files\nhosts: files\n",
            "passwd": users,
            "group": f"root:x:0:\nnacos:x:{NACOS_ID}:\n",
        }
        (self.folder / "etc").mkdir()
        for name, text in texts.items():
            (self.folder / "etc" / name).write_text(text)

    def mount(self, path, text=None):
        """A folder, or a file with this text, that belongs to the user of this test."""
        place = self.home / path
        place.parent.mkdir(parents=True, exist_ok=True)
        if text is None:
            place.mkdir()
            self.volumes[path] = place
        else:
            place.write_text(text)

    def mount_volume(self, path, source):
        """A folder that outlasts the container, or a tmpfs for `None`."""
        self.mount(path)
        self.volumes[path] = source

    def enter(self):
        self.host.enter()
        system_call("unshare", os.CLONE_NEWNS | os.CLONE_NEWUTS)
        system_call("mount", None, b"/", None, MS_REC | MS_PRIVATE, None)
        socket.sethostname(self.name.split(".")[0])
        bind(self.program, self.home / "bin/nacre")
        for file in (self.folder / "etc").iterdir():
            bind(file, f"/etc/{file.name}")
        bind(self.folder / "home", "/home")
        for path, source in self.volumes.items():
            if source:
                bind(source, f"/home/nacos/{path}")
            else:
                system_call("mount", b"tmpfs", f"/home/nacos/{path}".encode(), b"tmpfs", 0, None)
        if self.read_only:
            make_read_only("/home")
        if self.tmp:
            bind(self.tmp, "/tmp")
        elif self.read_only:
            bind(self.folder / "etc", "/tmp")
            make_read_only("/tmp")
        self.become_user()

    def become_user(self):
        os.chdir("/home/nacos")
        if self.user is not None:
            os.setgroups([])
            os.setgid(self.user)
            os.setuid(self.user)

    def environment(self, variables):
        path = f"/home/nacos/bin:{os.environ['PATH']}"
        return {"PATH": path, "HOSTNAME": self.name.split(".")[0], **variables}

    def start(self, command, variables):
        self.variables = self.environment(variables)
        self.process = subprocess.Popen(
            command,
            env=self.variables,
            stdin=subprocess.DEVNULL,
            stdout=self.log,
            stderr=self.log,
            preexec_fn=self.enter,
        )

    def output(self):
        return pathlib.Path(self.log.name).read_text(errors="replace")

    def execute(self, command):
        """What `docker exec` does. @returns the output"""
        mounts = os.open(f"/proc/{self.process.pid}/ns/mnt", os.O_RDONLY | os.O_CLOEXEC)

        def join():
            self.host.enter()
            system_call("setns", mounts, os.CLONE_NEWNS)
            self.become_user()

        try:
            return subprocess.run(
                command,
                env=self.variables,
                stdin=subprocess.DEVNULL,
                stdout=subprocess.PIPE,
                stderr=subprocess.STDOUT,
                text=True,
                preexec_fn=join,
                check=False,
            ).stdout
        finally:
            os.close(mounts)
