"""Unpacks the data folders next to this file, and compares answers with those of their release."""

import pathlib
import shutil
import stat

DATA = pathlib.Path(__file__).resolve().parent
# Values that differ from one process run to the next.
CHANGING = {"cacheMillis", "checksum", "lastRefTime", "lastUpdatedTime", "revision", "timestamp"}


def contains(answer, expected):
    """Whether `answer` has everything that `expected` has. It may have more keys, and lists in
    another order."""
    if isinstance(expected, dict) and isinstance(answer, dict):
        return all(
            key in answer and contains(answer[key], value)
            for key, value in expected.items()
            if key not in CHANGING
        )
    if isinstance(expected, list) and isinstance(answer, list):
        rest = list(answer)
        for wanted in expected:
            found = next((x for x in rest if contains(x, wanted)), None)
            if found is None:
                return False
            rest.remove(found)
        return not rest
    return answer == expected


def unpack(archive, home):
    """@returns the folder that the archive contains"""
    shutil.unpack_archive(archive, home)
    folder = home / archive.name.removesuffix(".tar.xz")
    for path in (folder, *folder.rglob("*")):  # some were packed read-only, which only root can ignore
        path.chmod(path.stat().st_mode | stat.S_IWUSR)
    return folder


def stored_folders(folder):
    """The data folder of each node."""
    return sorted(folder.glob("node-*")) or [folder / "data"]
