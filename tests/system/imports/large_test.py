"""The memory for a dump of 1 GB, the time for 10,000 configurations, and the cost of hostile requests."""

import concurrent.futures
import json
import os
import select
import socket
import statistics
import subprocess
import time
import urllib.parse

from tests.harness.checks import SLOWNESS, check, check_equal, wait_for
from tests.harness.processes import PROCESSES, memory_kib
from tests.harness.program import main
from tests.harness.report import Report
from tests.system.imports.sql_files import configs_sql, content, has, insert, nacre, send_json, start_with_users, upload, write

COUNT, WRITERS = 10_000, 32
MEMORY_MAX_KIB = 200 * 1000
REQUEST_MEMORY_MAX_KIB = 400 * 1024
DEADLINE_S = 10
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


def check_console(run):
    node = run.node()
    node.token = start_with_users(node)["nacos"]
    columns = ("id, data_id, group_id, content, md5, gmt_create, gmt_modified, src_user, src_ip, app_name, tenant_id, "
               "c_desc, c_use, effect, type, c_schema, encrypted_data_key")
    rows = [(str(number), name, "DEFAULT_GROUP", text, "0" * 32, *["2025-01-01 00:00:00"] * 2, "nacos", "10.0.0.1", "shop", "",
             "a description", "", "", "yaml", "", "") for number, (name, text) in enumerate(CONTENTS.items())]
    dump = insert("config_info", columns, rows)
    status, text = upload(node, dump, preview="true")
    check_equal(status, 200, text[:200])
    status, text = upload(node, dump, digest=json.loads(text)["digest"])
    check_equal((status, text.count('"action":"add"')), (200, COUNT), text[:200])
    check_equal(content(node, "9999.yml"), CONTENTS["9999.yml"], "a content")
    node.stop()


# --- hostile requests ---


def short_rows(count):
    return f"INSERT INTO config_info (data_id, content) VALUES {','.join(f'({x},1)' for x in range(count))};"


def with_groups(count, group):
    return f"{short_rows(count)} UPDATE config_info SET group_id = '{group}';"


def endless_updates():
    return (f"CREATE TABLE users (username text, password text, {','.join(f'c{x} text' for x in range(150))});"
            f"INSERT INTO users (username, password) VALUES {','.join(['(1,1)'] * 100_000)};"
            + f"UPDATE users SET {','.join(['username=zzzz'] * 200)};" * 150)


def endless_comparisons():
    """All rows are in the public namespace, and the long one stays the newest."""
    rows = [("a", "x", f"{x:016b}".replace("0", " ").replace("1", "\t"), "1") for x in range(60_000)]
    return insert("config_info", "data_id, content, tenant_id, gmt_modified", [("a", "é" * 8_000_000, "", "2"), *rows])


def hostile_requests():
    """Name, SQL or the lists of a JSON body, status, and a part of the response."""
    yield "roles of a long name", {"users": [{"name": "n" * 100_000, "roles": list(map(str, range(20_000)))}]}, 400, "Split it"
    yield "many roles", {"users": [{"name": "n", "roles": list(map(str, range(590_000)))}]}, 400, "Split it"
    yield "one long name", {"users": [{"name": "n" * 100_000}]}, 200, '"refuse"'
    yield "long groups", with_groups(2000, "\1" * 30_000), 400, "nacre import"
    yield "escaped groups", with_groups(2000, "\1" * 15_000), 400, "nacre import"
    yield "longest response", with_groups(2000, "\1" * 1000), 200, '"refuse"'
    yield "many rows", short_rows(450_000), 400, "nacre import"
    yield "many steps", short_rows(125_000), 400, "nacre import"
    yield "largest plan", short_rows(80_000), 200, '"add"'
    yield "updates", endless_updates(), 400, "seconds. Use the command nacre import"
    yield "comparisons", endless_comparisons(), 400, "seconds. Use the command nacre import"


def check_hostile(run, name, body, wanted_status, wanted_text):
    node = run.node()
    node.start()
    try:
        began = time.monotonic()
        status, text = (upload if isinstance(body, str) else send_json)(node, body, preview="true")
        seconds, peak = time.monotonic() - began, memory_kib(node.process.pid, "VmHWM")
    finally:
        node.kill()
    print(f"{name}: {seconds:.1f} s, {peak} KiB, a response of {len(text)} bytes")
    check_equal(status, wanted_status, text[:200])
    has(text, wanted_text)
    check(seconds < DEADLINE_S + 5 * SLOWNESS and peak <= REQUEST_MEMORY_MAX_KIB and len(text) < 20_000_000, "it costs too much")


def check_stop(run):
    node = run.node()
    node.start()
    idle = node.cpu_s()
    with concurrent.futures.ThreadPoolExecutor() as pool:
        answer = pool.submit(upload, node, endless_updates())
        wait_for(lambda: node.cpu_s() > idle + 1, "the node reads the file")
        node.stop()
        check_equal(answer.result()[0], 503, "the status of the upload")


def test(run):
    report = Report()
    report.attempt("time", check_time, run)
    report.attempt("memory", check_memory, run)
    report.attempt("console", check_console, run)
    for name, *request in hostile_requests():
        report.attempt(name, check_hostile, run, name, *request)
    report.attempt("stop", check_stop, run)
    report.conclude()


if __name__ == "__main__":
    main(test, __doc__)
