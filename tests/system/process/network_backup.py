"""Backups over the network: what they need, and slow or broken downloads."""

import contextlib
import http.client
import os
import pathlib
import re
import socket
import sqlite3
import threading
import time

from tests.harness.checks import TIMEOUT_S, check, check_equal, wait_for
from tests.harness.processes import is_sanitized, memory_kib
from tests.system.process.configs import query
from tests.system.process.programs import with_mounts
from tests.system.process.store import sound
from tests.system.process.timed import timed

COPY = "/nacre/admin/store/copy"
MB = 1024 * 1024
# Each content replaces the previous one on the disk, so that writes change pages instead of adding some.
SHORT_HISTORY = "nacre.configs.history-max=1"


def content(number, version):
    return f"{number:04}{version:04}" * (MB // 8)


def fill(node, megabytes, version=0):
    for number in range(megabytes):
        node.publish(f"c{number}", content(number, version))


def start_download(node):
    """The node soon has to wait for this client. @returns the response, with its body unread"""
    connection = http.client.HTTPConnection("127.0.0.1", node.port)
    connection.sock = socket.socket()
    connection.sock.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 64 * 1024)
    connection.sock.settimeout(TIMEOUT_S)
    connection.sock.connect(("127.0.0.1", node.port))
    connection.request("GET", COPY, headers={"Connection": "close", **node.credential()})
    return connection.getresponse()


def check_incomplete(download):
    """@returns the bytes that have arrived"""
    try:
        download.read()
    except http.client.IncompleteRead as error:
        return error.partial
    return check(False, "the download is complete")


def back_up(node, file):
    return node.attempt("backup", str(file), "--server", node.address)


def files_of_copies(node):
    names = []
    for link in pathlib.Path(f"/proc/{node.process.pid}/fd").iterdir():
        with contextlib.suppress(FileNotFoundError):
            names.append(os.readlink(link))
    return [x for x in names if "store.db.copy" in x]


def start_on_small_disk(node, megabytes, settings=()):
    """Starts the node with a disk of its own. @returns a function that leaves only so many MB free"""
    disk = node.folder / "disk"
    disk.mkdir()
    node.runner = [with_mounts(node.folder / "with-disk", "env", f"mount -t tmpfs -o size={megabytes}M tmpfs {disk}")]
    node.options = ["--data-dir", f"{disk}/data"]
    node.start(settings=settings)
    seen = pathlib.Path(f"/proc/{node.process.pid}/root{disk}")
    # Commands and requests don't have the mount, but need the local credential.
    (disk / "data").symlink_to(seen / "data")
    node.data.symlink_to(seen / "data")

    def leave_free(free_mb):
        room = os.statvfs(seen)
        with open(seen / "filler", "wb") as filler:
            os.posix_fallocate(filler.fileno(), 0, room.f_bavail * room.f_frsize - free_mb * MB)

    return leave_free


def test_a_download_needs_little_memory(node):
    node.start()
    fill(node, 80)
    node.stop()
    node.start(same_data=True)
    pathlib.Path(f"/proc/{node.process.pid}/clear_refs").write_text("5")  # resets the peak
    before = memory_kib(node.process.pid)
    file = node.folder / "backup"
    check_equal(back_up(node, file), (0, f"written: {file}\n"), "the backup")
    growth = (memory_kib(node.process.pid, "VmHWM") - before) / 1024
    check(growth < 32 or is_sanitized(node.binary), f"the node has grown by {growth:.0f} MB")
    check(file.stat().st_size > 80 * MB, "the backup has all contents")
    sound(node, file)


def test_a_download_needs_no_room_for_a_second_store(node):
    leave_free = start_on_small_disk(node, 120)
    fill(node, 24)
    leave_free(12)
    file = node.folder / "backup"
    check_equal(back_up(node, file), (0, f"written: {file}\n"), "the backup")
    sound(node, file)


def test_slow_downloads_have_the_store_as_it_was_at_their_start(node):
    count = 20
    node.start(settings=[SHORT_HISTORY, f"nacre.http.write-timeout-ms={10 * TIMEOUT_S * 1000}"])
    downloads = []
    for version in range(4):
        fill(node, count, version)
        if version < 2:
            downloads.append(start_download(node))
    backups = [x.read() for x in downloads]
    check_equal(files_of_copies(node), [], "what the node keeps afterwards")
    for version, data in enumerate(backups):
        node.stop()
        file = node.folder / f"backup-{version}"
        file.write_bytes(data)
        with contextlib.closing(sqlite3.connect(f"file:{file}?mode=ro", uri=True)) as database:
            answers = [database.execute(f"PRAGMA {x}").fetchone()[0] for x in ("integrity_check", "journal_mode")]
        check_equal(answers, ["ok", "delete"], "a sound database in a single file")
        node.starts += 1
        code, said = node.attempt("restore", str(file), "--data-dir", f"node-data-{node.starts}")
        check_equal(code, 0, said)
        node.start(same_data=True)
        for number in range(count):
            check(query(node, f"c{number}") == (200, content(number, version)), f"c{number} in backup {version}")


def test_a_download_fails_before_it_fills_the_disk(node):
    leave_free = start_on_small_disk(node, 200, [SHORT_HISTORY, f"nacre.http.write-timeout-ms={10 * TIMEOUT_S * 1000}"])
    for version in range(3):
        fill(node, 20, version)
    leave_free(36)
    download = start_download(node)
    for version in (3, 4):
        fill(node, 20, version)
    check_equal(files_of_copies(node), [], "what the node keeps")
    file = node.folder / "part"
    file.write_bytes(check_incomplete(download))
    check(re.search("store-copy-failed.*no room", node.log_text()), "the log has the reason")
    check_equal(node.attempt("store", "check", str(file))[0], 1, "the check of the part")


def test_only_a_few_downloads_run_at_the_same_time(node):
    node.start(settings=[f"nacre.http.write-timeout-ms={10 * TIMEOUT_S * 1000}"])
    fill(node, 12)
    downloads = [start_download(node) for _ in range(5)]
    check_equal([x.status for x in downloads], [200, 200, 200, 200, 503], "the answers")
    check(b"try again" in downloads[-1].read(), "the refusal has advice")
    downloads[0].close()
    wait_for(lambda: start_download(node).status == 200, "a client that has left frees its place")
    node.stop()


def test_the_time_limit_frees_the_place_of_a_stalled_download(node):
    node.start(settings=["nacre.http.write-timeout-ms=3000"])  # shorter, because the test waits for it
    fill(node, 12)
    stalled = [start_download(node) for _ in range(4)]
    check_equal([x.status for x in stalled], [200] * 4, "the answers")
    wait_for(lambda: start_download(node).status == 200, "a place is free")


@timed
def test_the_time_limit_ends_a_stalled_download_but_not_a_long_one(node):
    node.start(settings=["nacre.http.write-timeout-ms=3000"])
    fill(node, 30)
    stalled, slow = start_download(node), start_download(node)
    check_equal((stalled.status, slow.status), (200, 200), "the answers")
    size = slow.length
    for _ in range(24):
        size -= len(slow.read(MB))
        time.sleep(0.25)
    check_equal(len(slow.read()), size, "the rest of the slow download")
    check_incomplete(stalled)


def test_the_connection_of_a_download_can_be_used_again(node):
    node.start()
    fill(node, 2)
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", node.port, timeout=TIMEOUT_S)) as connection:
        for method in ("GET", "HEAD", "GET"):
            connection.request(method, COPY, headers=node.credential())
            answer = connection.getresponse()
            size = int(answer.headers["Content-Length"]) if method == "GET" else 0
            check_equal((answer.status, len(answer.read())), (200, size), method)


def test_an_interrupted_download_leaves_no_file(node):
    with socket.create_server(("127.0.0.1", node.port)) as server:
        server.settimeout(TIMEOUT_S)

        def send_half():
            while True:  # the command first asks for the state of the node
                with server.accept()[0] as client:
                    if COPY.encode() in client.recv(64 * 1024):
                        client.sendall(b"HTTP/1.1 200 OK\r\nContent-Length: 8192\r\n\r\n" + bytes(4096))
                        return
                    client.sendall(b"HTTP/1.1 200 OK\r\nContent-Length: 2\r\nConnection: close\r\n\r\n{}")

        sender = threading.Thread(target=send_half)
        sender.start()
        code, said = back_up(node, node.folder / "backup")
        sender.join()
    check(code == 1 and "can't be copied" in said, f"{code}: {said}")
    check_equal([x.name for x in node.folder.glob("backup*")], [], "the files that are left")
