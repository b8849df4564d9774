"""System calls that Python doesn't offer."""

import contextlib
import ctypes
import fcntl
import os
import socket
import struct

from tests.harness.checks import Unavailable

PR_SET_PDEATHSIG, PR_SET_CHILD_SUBREAPER = 1, 36
SIOCSIFFLAGS, IFF_UP = 0x8914, 0x1
PTRACE_DETACH, PTRACE_SEIZE, PTRACE_INTERRUPT, WAIT_FOR_THREADS = 17, 0x4206, 0x4207, 0x40000000

libc = ctypes.CDLL(None, use_errno=True)
MACHINES_NETWORK = os.readlink("/proc/self/ns/net")


def system_call(name, *arguments):
    if getattr(libc, name)(*arguments) != 0:
        number = ctypes.get_errno()
        raise Unavailable(f"{name}: {os.strerror(number)}")


@contextlib.contextmanager
def held_thread(thread_id):
    """One thread of a child process doesn't run inside this block. SIGSTOP would pause all of them."""
    system_call("ptrace", PTRACE_SEIZE, thread_id, None, None)
    system_call("ptrace", PTRACE_INTERRUPT, thread_id, None, None)
    os.waitpid(thread_id, WAIT_FOR_THREADS)
    try:
        yield
    finally:
        system_call("ptrace", PTRACE_DETACH, thread_id, None, None)


def write_text(path, text):
    with open(path, "w", encoding="ascii") as file:
        file.write(text)


def leave_the_machines_network(as_root=False):
    """Moves this program, which must have only one thread, to a new network that has only loopback.
    With `as_root`, an ordinary user becomes root there, so that commands can change the network.
    If it raises `Unavailable`, the program is still in the machine's network."""
    forget_proxies()
    # Ubuntu lets a process enter a namespace, and only then refuses to set it up. There is no way back.
    try_in_a_child(lambda: enter_a_new_network(as_root))
    enter_a_new_network(as_root)


def forget_proxies():
    """curl, Python and gRPC would also send requests for loopback to the proxy."""
    for name in [x for x in os.environ if x.lower().endswith("_proxy")]:
        del os.environ[name]


def try_in_a_child(action):
    reader, writer = os.pipe()
    if (child := os.fork()) == 0:
        try:
            action()
        except (Unavailable, OSError) as error:
            os.write(writer, str(error).encode())
        finally:
            os._exit(0)
    os.close(writer)
    with open(reader, encoding="utf-8") as pipe:
        refusal = pipe.read()
    os.waitpid(child, 0)
    if refusal:
        raise Unavailable(f"this machine refuses namespaces ({refusal})")


def enter_a_new_network(as_root):
    uid, gid = os.geteuid(), os.getegid()
    system_call("unshare", os.CLONE_NEWNET | (os.CLONE_NEWUSER if uid else 0))
    if uid:
        write_text("/proc/self/setgroups", "deny")
        write_text("/proc/self/uid_map", f"{0 if as_root else uid} {uid} 1")
        write_text("/proc/self/gid_map", f"{0 if as_root else gid} {gid} 1")
    with socket.socket() as handle:
        fcntl.ioctl(handle, SIOCSIFFLAGS, struct.pack("16sH22x", b"lo", IFF_UP))


def has_own_network():
    return os.readlink("/proc/self/ns/net") != MACHINES_NETWORK
