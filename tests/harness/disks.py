"""Disks that lose power, fill up, stall and are replaced: ext4 on loop devices.

The mounts are in a namespace of this program, so the kernel also releases them if it is killed."""

import contextlib
import errno
import fcntl
import os
import pathlib
import shutil
import struct
import subprocess
import tempfile

from tests.harness.checks import Unavailable, check, wait_for
from tests.harness.linux import system_call

MIB = 1024 * 1024
BLOCK_BYTES = 4096
MS_REC, MS_PRIVATE, MNT_DETACH = 0x4000, 0x40000, 2
FIFREEZE, FITHAW = 0xC0045877, 0xC0045878
EXT4_IOC_SHUTDOWN, EXT4_GOING_FLAGS_NOLOGFLUSH = 0x8004587D, 2


def command(*words):
    done = subprocess.run(words, capture_output=True, text=True, check=False)
    if done.returncode:
        raise OSError(f"{words[0]}: {done.stderr.strip()}")


class Disk:
    """A file system at `path`."""

    def __init__(self, image, path, size_bytes):
        self.image, self.path, self.size_bytes = image, path, size_bytes
        self.filler = path / "filler"

    def format(self):
        self.image.unlink(missing_ok=True)
        with open(self.image, "wb") as file:
            file.truncate(self.size_bytes)
        # Without blocks that only root may use, so that a full disk is full for every user.
        command("mkfs.ext4", "-q", "-m", "0", "-b", str(BLOCK_BYTES), self.image)

    def mount(self):
        """Unmounting also detaches the loop device."""
        command("mount", "-t", "ext4", "-o", "loop", self.image, self.path)

    def unmount(self):
        def is_unmounted():
            # A child that another thread forks keeps the files of this program open for a moment.
            return subprocess.run(["umount", self.path], capture_output=True, check=False).returncode == 0

        wait_for(is_unmounted, f"no process uses {self.path}")

    def control(self, request, argument=0):
        folder = os.open(self.path, os.O_RDONLY | os.O_DIRECTORY)
        try:
            # Without the mount, the request would freeze or shut down the file system of the machine.
            if os.fstat(folder).st_dev == self.path.parent.stat().st_dev:
                raise OSError(f"{self.path} is not mounted")
            fcntl.ioctl(folder, request, struct.pack("I", argument))
        finally:
            os.close(folder)

    def cut_power(self):
        """All that was not synced is lost. End the processes that use the disk, and call `power_on`."""
        self.control(EXT4_IOC_SHUTDOWN, EXT4_GOING_FLAGS_NOLOGFLUSH)

    def power_on(self):
        self.unmount()
        self.mount()

    def replace(self):
        """With an empty disk. No process may use it."""
        self.unmount()
        self.format()
        self.mount()

    def fill(self, left_bytes=0):
        """Takes all free space except for this much, until `make_room`."""
        check(self.path.is_mount(), f"{self.path} is not mounted")
        with open(self.filler, "ab") as file:
            size = os.fstat(file.fileno()).st_size
            step = shutil.disk_usage(self.path).free - left_bytes
            while step >= BLOCK_BYTES:
                try:
                    os.posix_fallocate(file.fileno(), size, step)
                    size += step
                    step = shutil.disk_usage(self.path).free - left_bytes
                except OSError as error:
                    if error.errno != errno.ENOSPC:
                        raise
                    step //= 2  # the file system or another process needs some of it

    def make_room(self):
        self.filler.unlink()
        folder = os.open(self.path, os.O_RDONLY | os.O_DIRECTORY)
        try:
            os.fsync(folder)  # otherwise a power failure could bring the filler back
        finally:
            os.close(folder)

    def freeze(self):
        """Writes block until `thaw`. A process that is blocked like this can't be killed."""
        self.control(FIFREEZE)

    def thaw(self):
        self.control(FITHAW)

    def remove(self):
        """Also while it is frozen or in use: the kernel releases it when its last process ends."""
        with contextlib.suppress(OSError):
            self.thaw()
        with contextlib.suppress(Unavailable):
            system_call("umount2", bytes(self.path), MNT_DETACH)
        self.image.unlink(missing_ok=True)


class Disks:
    """All disks of a program, whose images are in `folder`. Use it in a `with` statement, before
    the program has any other thread."""

    def __init__(self, folder):
        self.folder = folder
        self.disks = []
        # Why this machine can't have such disks. Empty if it can.
        self.hindrance = ""

    def __enter__(self):
        try:
            system_call("unshare", os.CLONE_NEWNS)
            system_call("mount", None, b"/", None, MS_REC | MS_PRIVATE, None)
            self.add(self.folder / "trial", 16 * MIB).remove()
        except (Unavailable, OSError) as error:
            self.hindrance = f"no ext4 on a loop device: {error}"
        return self

    def __exit__(self, *_):
        for disk in self.disks:
            disk.remove()

    def add(self, path, size_bytes):
        """Mounts an empty disk. Raises `Unavailable` if this machine can't."""
        if self.hindrance:
            raise Unavailable(self.hindrance)
        path.mkdir(exist_ok=True)
        disk = Disk(pathlib.Path(tempfile.mkdtemp(prefix="disk-", dir=self.folder), "image"), path, size_bytes)
        self.disks.append(disk)
        disk.format()
        disk.mount()
        return disk
