"""The time and memory that large skills need: archives that unpack to 1 GB, and many downloads at once."""

import concurrent.futures
import contextlib
import http.client
import io
import pathlib
import random
import statistics
import struct
import sys
import threading
import time
import zipfile
import zlib

from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import SLOWNESS, TIMEOUT_S, NeedsPlainBuild, check, check_equal, wait_for
from tests.harness.nodes import INSTANCE
from tests.harness.processes import is_sanitized, memory_kib
from tests.harness.program import main
from tests.system.ai import resources
from tests.system.ai.registry import play, register, started
from tests.system.ai.resources import SKILLS, packed, skill

MB = 1_000_000
CLIENTS, ROUNDS, CONTROL_BEATS = 20, 3, 1000
# The default of `nacre.configs.cache-bytes`.
CACHE_BYTES = 32 << 20


def plain_node(run):
    if is_sanitized(run.nacre):
        raise NeedsPlainBuild("sanitizers keep freed memory")
    return started(run)


def resident(node, name="VmRSS"):
    return memory_kib(node.process.pid, name) * 1024


def zeros(count, size, files=()):
    """A skill with `count` files of `size` bytes."""
    file = io.BytesIO(packed(skill("a", files=files)))
    with zipfile.ZipFile(file, "a", zipfile.ZIP_DEFLATED) as archive:
        for number in range(count):
            with archive.open(f"zeros-{number}", "w") as entry:
                for _ in range(size // MB):
                    entry.write(bytes(MB))
    return file.getvalue()


def test_an_archive_of_1_gb_is_refused_early(run):
    node = plain_node(run)
    one_file = zeros(1, 1000 * MB)
    true_size, false_size = struct.pack("<I", 1000 * MB), struct.pack("<I", 1000)
    check_equal(one_file.count(true_size), 2, "places with the size")
    before = resident(node)
    pathlib.Path(f"/proc/{node.process.pid}/clear_refs").write_text("5")  # resets the peak
    for what, archive in (
        ("one file", one_file),
        ("one file with a false size", one_file.replace(true_size, false_size)),
        ("200 files", zeros(200, 5 * MB)),
        # An import of configurations would unpack this one.
        ("150 MB in a longer archive", zeros(30, 5 * MB, {"noise": random.Random(1).randbytes(3 * MB)})),
    ):
        used_s = -node.cpu_s()
        status, text = resources.upload(node, SKILLS, archive)
        used_s += node.cpu_s()
        growth = resident(node, "VmHWM") - before
        print(f"  {what}: {used_s:.3f} s of CPU time, at most {growth / MB:.0f} MB more memory: {text}")
        check(status == 400 and ("is damaged" if "false" in what else "10485760 bytes") in text, f"{status} {text}")
        check(used_s < 0.5 * SLOWNESS and growth < 100 * MB, "the refusal needs too much")
        check_equal(resources.configs(node), {}, "the configurations")


def connect(node, source):
    connection = http.client.HTTPConnection(node.address, timeout=TIMEOUT_S, source_address=(source, 0))
    return contextlib.closing(connection)


def timed(connection, method, target):
    """@returns the seconds and the body"""
    began = time.monotonic()
    connection.request(method, target)
    answer = connection.getresponse()
    body = answer.read()
    check_equal(answer.status, 200, f"{target}: {body[:200]}")
    return time.monotonic() - began, body


def heartbeats(node, goes_on):
    """@returns the seconds of each"""
    target, times = f"{INSTANCE}/beat?serviceName=G@@shop&ip=127.0.0.8&port=1", []
    with connect(node, "127.0.2.1") as connection:
        while goes_on(times):
            seconds, body = timed(connection, "PUT", target)
            check(b'"code":10200' in body, body)
            times.append(seconds)
            time.sleep(0.001)
    return times


def summary(times):
    median, p99 = (1000 * statistics.quantiles(times, n=100, method="inclusive")[x] for x in (49, 98))
    return f"{len(times)} heartbeats, median {median:.2f} ms, 99th percentile {p99:.2f} ms"


def test_many_clients_download_a_large_skill_at_once(run):
    node = plain_node(run)
    register(node, "shop", 1)
    before = resident(node)
    files = skill("large", files={"model.bin": random.Random(1).randbytes(5 * MB)})
    resources.release(node, SKILLS, packed(files))
    target, together = f"{resources.CLIENT}/{SKILLS}?name=large", threading.Barrier(CLIENTS, timeout=TIMEOUT_S)
    with connect(node, "127.0.1.1") as connection:
        alone_s, archive = min(timed(connection, "GET", target) for _ in range(3))
    check(resources.unpacked(archive, "large/") == files, "the files differ")

    def download(number):
        with connect(node, f"127.0.1.{number + 1}") as connection:
            together.wait()
            return zlib.crc32(timed(connection, "GET", target)[1])

    control, times = heartbeats(node, lambda x: len(x) < CONTROL_BEATS), []
    with concurrent.futures.ThreadPoolExecutor(CLIENTS) as threads:
        for _ in range(ROUNDS):
            downloads = [threads.submit(download, x) for x in range(CLIENTS)]
            times += heartbeats(node, lambda _: not all(x.done() for x in downloads))
            check_equal({x.result() for x in downloads}, {zlib.crc32(archive)}, "checksums of the archives")
    print(f"  without downloads: {summary(control)}\n  with downloads: {summary(times)}")
    print(f"  one download alone: {1000 * alone_s:.0f} ms")
    # If they waited for the downloads, most of them would take as long as one.
    check(statistics.median(times) < alone_s / 2, "heartbeats wait for downloads")
    peak = resident(node, "VmHWM")
    wait_for(lambda: resident(node) < before + CACHE_BYTES, f"the memory returns to {before / MB:.0f} MB and the cache")
    print(f"  memory: {before / MB:.0f} MB before, at most {peak / MB:.0f} MB, {resident(node) / MB:.0f} MB afterwards")


def test(run):
    run_cases(cases_of(sys.modules[__name__], names=run.options.names), lambda case: play(run, case))


if __name__ == "__main__":
    main(test, __doc__, add_names)
