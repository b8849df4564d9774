"""Damage in the store of a node that doesn't run."""

import contextlib
import sqlite3

# Enough of a content to identify it.
START_BYTES = 64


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
