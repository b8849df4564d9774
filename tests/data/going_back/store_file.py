"""The log and the snapshot in a `store.db` that no node uses (actors/store/sqlite_disk.cpp)."""

import contextlib
import sqlite3
import struct
import zlib

from tests.data.going_back.wire_types import Reader

SEAL_BYTES = 4
COMMAND = 1
# Each row starts with the version of its format.
ENTRY = struct.Struct("<B QQ B")  # term, index, kind
PROGRESS = struct.Struct("<B QQQ QQ")  # count, term, vote, last index, commit
STATE = struct.Struct("<B QQ")  # term, index


@contextlib.contextmanager
def opened(file):
    with contextlib.closing(sqlite3.connect(f"file:{file}?mode=rw", uri=True)) as store, store:
        yield store


def meta(store, key):
    return store.execute("SELECT value FROM meta WHERE key = ? OR key = ?", [key, key.encode()]).fetchone()[0]


def requests_in(file):
    """The commands in the log, by index."""
    with opened(file) as store:
        rows = store.execute("SELECT position, entry FROM log ORDER BY position").fetchall()
    return {index: Reader(x[ENTRY.size:]).text() for index, x in rows if ENTRY.unpack_from(x)[-1] == COMMAND}


def snapshot_in(file):
    """@returns the last index that it covers, and its bytes. The first byte is the format"""
    with opened(file) as store:
        parts = store.execute("SELECT bytes FROM state ORDER BY part").fetchall()
        return STATE.unpack_from(meta(store, "state"))[-1], b"".join(x[:-SEAL_BYTES] for (x,) in parts)


def history_in(file):
    """The rows with the contents and the history of configurations."""
    with opened(file) as store:
        return store.execute("SELECT place, bytes FROM config ORDER BY place").fetchall()


def cut_after(file, index):
    """Makes this the last entry of a log without a snapshot. Removes contents and history, which follow from it."""
    with opened(file) as store:
        store.execute("DELETE FROM log WHERE position > ?", [index])
        for table in ("config", "config_history", "config_history_size"):
            store.execute(f"DELETE FROM {table}")
        old = meta(store, "progress")
        row = PROGRESS.pack(*PROGRESS.unpack_from(old)[:-2], index, index)
        store.execute("UPDATE meta SET value = ? WHERE value = ?",
                      [row + zlib.crc32(row).to_bytes(SEAL_BYTES, "little"), old])
