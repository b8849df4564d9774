"""The resources of the nodes over time, and whether they level off."""

import collections
import contextlib
import os
import pathlib
import secrets
import socket
import statistics
import time

from tests.harness.checks import TIMEOUT_S, check
from tests.harness.processes import memory_kib

MIB = 2**20
INTERVAL_S = 3
TABLE_ROWS = 12
ESTABLISHED = "01"
# docs/reference/admin-api.md. No option lowers it, so these files are compared with it, and left out of the data folder's size.
SERVICE_HISTORY_MIB = 4

Sample = collections.namedtuple("Sample", "at pid memory threads descriptors folder service_history wal")
# The noise of each figure: how much higher it may be at the end. Sizes are in MiB.
TOLERANCES = {"memory": 3, "threads": 0, "descriptors": 2, "folder": 1}


def check_levels_off(values, tolerance):
    """Compares the first and the last third. Medians ignore the peaks of faults and compactions. @returns a note"""
    third = len(values) // 3
    first, middle, last = map(statistics.median_low, (values[:third], values[third:-third], values[-third:]))
    note = f"medians {first:.4g}, {middle:.4g}, {last:.4g}"
    check(last - first <= tolerance, f"it has grown by more than {tolerance}: {note}")
    return note


def connections_to(ip, pids):
    """Open connections from the networks of these processes. Clients gather on a node that never restarts.
    They are counted at the clients, so a socket that only the node still has is not excused."""
    address = socket.inet_aton(ip)[::-1].hex().upper()
    tables = (pathlib.Path(f"/proc/{pid}/net/{name}") for pid in pids for name in ("tcp", "tcp6"))
    rows = (line.split() for table in tables if table.exists() for line in table.read_text().splitlines()[1:])
    return sum(x[2].split(":")[0].endswith(address) and x[3] == ESTABLISHED for x in rows)


def open_log_of_refusals(node, clock):
    """A node starts the thread for `audit.refused.log` when it first needs it, which may be late in the run."""
    def refuse_more():
        for _ in range(50):
            node.request("DELETE", "/nacos/v1/ns/service", serviceName=secrets.token_hex(100))
        is_written = any(x.stat().st_mtime > began for x in node.folder.glob("*/audit.refused.log"))
        return [] if is_written else [f"{node.ip} doesn't write audit.refused.log"]

    began = time.time()
    clock.await_none(refuse_more, TIMEOUT_S)


class Resources:
    def __init__(self, nodes, client_pids):
        """`client_pids` has one process of each network with clients."""
        self.client_pids = client_pids
        self.samples = {node: [] for node in nodes}
        self.began = time.monotonic()

    def measure_for_ever(self):
        while True:
            for node, samples in self.samples.items():
                # The node may be down, or remove a file meanwhile. A process that has just ended has no VmRSS.
                with contextlib.suppress(FileNotFoundError, ProcessLookupError, TypeError):
                    samples.append(self.measure(node))
            time.sleep(INTERVAL_S)

    def measure(self, node):
        pid = node.process.pid
        sizes = {x: x.stat().st_size / MIB for x in node.folder.rglob("*") if x.is_file()}
        history = sum(size for x, size in sizes.items() if x.name.startswith("service-history"))
        wal = sum(size for x, size in sizes.items() if x.name == "store.db-wal")
        descriptors = len(os.listdir(f"/proc/{pid}/fd")) - connections_to(node.ip, self.client_pids)
        return Sample(time.monotonic(), pid, memory_kib(pid) / 1024, len(os.listdir(f"/proc/{pid}/task")), descriptors,
                      sum(sizes.values()) - history, history, wal)

    def print_table(self, spared):
        step = (time.monotonic() - self.began) / TABLE_ROWS
        print("medians of memory (MiB), threads, descriptors without client connections, and data folder (MiB)")
        print("minute" + "".join(f"{x.ip + ' (spared)' * (x is spared):>30}" for x in self.samples))
        for row in range(TABLE_ROWS):
            begin, cells = self.began + row * step, []
            for samples in self.samples.values():
                part = [x for x in samples if begin <= x.at < begin + step]
                medians = [statistics.median_low(getattr(x, name) for x in part) for name in TOLERANCES if part]
                cells.append("{:.1f} {:4} {:4} {:6.1f}".format(*medians) if part else "-")
            print(f"{(row + 1) * step / 60:6.1f}" + "".join(f"{x:>30}" for x in cells))

    def judge(self, report, spared, since):
        """A restart empties only SQLite's write-ahead log, so the rest of the data folder counts on all nodes."""
        for node, samples in self.samples.items():
            judged = [x for x in samples if x.at >= since]
            for name in TOLERANCES if node is spared else ["folder"]:
                values = [getattr(x, name) if node is spared else x.folder - x.wal for x in judged]
                report.attempt(f"{node.ip} levels off: {name}", check_levels_off, values, TOLERANCES[name])
            report.attempt(f"{node.ip} limits its history of services", check,
                           max(x.service_history for x in samples) <= SERVICE_HISTORY_MIB, "the files are too large")
        pids = {x.pid for x in self.samples[spared] if x.at >= since}
        report.attempt(f"{spared.ip} was not restarted", check, len(pids) == 1, f"it had the processes {pids}")
