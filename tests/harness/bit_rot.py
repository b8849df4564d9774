"""Damage in the store of a node that doesn't run."""

import contextlib
import sqlite3

# Enough of a content to identify it.
START_BYTES = 64
PAGE_BYTES = 4096


def flip_bits(data_folder, contents, rng):
    """Flips one bit in each of these contents of configurations, whose starts must be unique.
    @returns the contents that the store has

    It goes through SQLite, because the file may also have a copy in the Raft log, where damage stops
    the node. A node that still has such a copy repairs the content when it starts."""
    wanted = {x.encode()[:START_BYTES]: x for x in contents}
    flipped = []
    with contextlib.closing(sqlite3.connect(f"file:{data_folder}/store.db?mode=rw", uri=True)) as store, store:
        for place, start in store.execute("SELECT place, substr(bytes, 1, ?) FROM config", [START_BYTES]).fetchall():
            if start not in wanted:
                continue
            row = bytearray(store.execute("SELECT bytes FROM config WHERE place = ?", [place]).fetchone()[0])
            row[rng.randrange(START_BYTES, len(row))] ^= 1 << rng.randrange(8)
            store.execute("UPDATE config SET bytes = ? WHERE place = ?", [row, place])
            flipped.append(wanted[start])
    return flipped


def pages_of(data_folder, kind):
    """The offsets of the pages of the table with contents, in its order. `kind` is leaf or overflow."""
    with contextlib.closing(sqlite3.connect(f"file:{data_folder}/store.db?mode=rw", uri=True)) as store:
        store.execute("PRAGMA wal_checkpoint(TRUNCATE)")
        found = store.execute("SELECT pgoffset FROM dbstat WHERE name = 'config' AND pagetype = ? ORDER BY path", [kind])
        return [offset for (offset,) in found]


def zero_page(data_folder):
    """Erases a page in the middle of an early content, which breaks the chain of its pages."""
    pages = pages_of(data_folder, "overflow")
    with open(f"{data_folder}/store.db", "r+b") as file:
        file.seek(pages[1])
        file.write(bytes(PAGE_BYTES))


def flip_row_id(data_folder):
    """Flips a high bit in the id of an early change, so that a scan of the table ends there."""
    with open(f"{data_folder}/store.db", "rb") as file:
        content = bytearray(file.read())
    for page in pages_of(data_folder, "leaf")[10:]:
        last_pointer = page + 8 + 2 * (int.from_bytes(content[page + 3:page + 5], "big") - 1)
        at = page + int.from_bytes(content[last_pointer:last_pointer + 2], "big")
        while content[at] & 0x80:  # the size of the row
            at += 1
        if content[at + 2] % 64 == 63:
            content[at + 1] ^= 0x40
            with open(f"{data_folder}/store.db", "r+b") as file:
                file.write(content)
            return
    raise LookupError("no page ends with a change")
