"""The memory for a dump of 1 GB, and the time for 10,000 configurations."""

import os
import select
import socket
import statistics
import subprocess
import time
import urllib.parse

from tests.harness.checks import check, check_equal
from tests.harness.processes import PROCESSES, memory_kib
from tests.harness.program import main
from tests.harness.report import Report
from tests.system.imports.sql_files import configs_sql, content, insert, nacre, write

COUNT, WRITERS = 10_000, 32
MEMORY_MAX_KIB = 200 * 1000
CONTENTS = {f"{x}.yml": f"url: 'jdbc:mysql://db/{x}'\n" * 40 for x in range(COUNT)}


def check_memory(run):
    node = run.node()
    node.start()
    history = insert("his_config_info", "data_id, content", list(CONTENTS.items())[:1000]).encode()
    command = PROCESSES.start([node.binary, "import", "-", "--yes", "--server", str(node.port)], stdin=subprocess.PIPE,
                              stdout=subprocess.DEVNULL)
    began = time.monotonic()
    command.stdin.write(configs_sql(CONTENTS).encode())
    for _ in range(10**9 // len(history) + 1):
        command.stdin.write(history)
    command.stdin.close()
    peak = 0
    # The kernel's figure for an ended child includes the memory of this process before `exec`.
    while os.waitid(os.P_PID, command.pid, os.WEXITED | os.WNOHANG | os.WNOWAIT) is None:
        with open(f"/proc/{command.pid}/status") as status:
            peak = max([peak, *(int(x.split()[1]) for x in status if x.startswith("VmHWM"))])
        time.sleep(0.005)
    check_equal(command.wait(), 0, "exit status")
    of_node = memory_kib(node.process.pid, "VmHWM")
    print(f"1 GB in {time.monotonic() - began:.1f} s: the command took {peak} KiB, the node {of_node} KiB")
    check_equal(content(node, "9999.yml"), CONTENTS["9999.yml"], "a content")
    check(0 < peak and peak + of_node <= MEMORY_MAX_KIB, "too much memory")
    node.stop()


def request_of(name):
    body = urllib.parse.urlencode({"dataId": name, "group": "DEFAULT_GROUP", "content": CONTENTS[name]})
    return (f"POST /nacos/v1/cs/configs HTTP/1.1\r\nHost: x\r\nContent-Length: {len(body)}\r\n"
            f"Content-Type: application/x-www-form-urlencoded\r\n\r\n{body}").encode()


def publish_all(node):
    """With plain sockets, as Python's HTTP client would take longer than the node."""
    requests = [request_of(x) for x in CONTENTS]
    writers = [socket.create_connection(("127.0.0.1", node.port)) for _ in range(WRITERS)]
    began = time.monotonic()
    for writer in writers:
        writer.sendall(requests.pop())
    while writers:
        for writer in select.select(writers, [], [])[0]:
            check(writer.recv(4096).endswith(b"true"), "a publish")
            if requests:
                writer.sendall(requests.pop())
            else:
                writers.remove(writer)
                writer.close()
    return time.monotonic() - began


def import_all(node):
    began = time.monotonic()
    check(f"imported {COUNT} configurations" in nacre(node, "import", "all.sql", "--yes"), "the report")
    return time.monotonic() - began


def check_time(run):
    node = run.node()
    write(node.folder, {"all.sql": configs_sql(CONTENTS)})

    def on_new_node(measure):
        node.start()
        seconds = measure(node)
        node.stop()
        return seconds

    rounds = [(on_new_node(import_all), on_new_node(publish_all)) for _ in range(3)]
    importing_s, publishing_s = map(statistics.median, zip(*rounds, strict=True))
    print(f"{COUNT} configurations: {importing_s:.2f} s to import, {publishing_s:.2f} s to publish with {WRITERS} writers")
    check(importing_s <= 2 * publishing_s, "the import takes too long")


def test(run):
    report = Report()
    report.attempt("time", check_time, run)
    report.attempt("memory", check_memory, run)
    report.conclude()


if __name__ == "__main__":
    main(test, __doc__)
