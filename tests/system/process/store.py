"""What operators said and what is persistent outlives the process, however that ends."""

import json
import os
import random
import re
import resource
import sqlite3
import threading
import time

from tests.harness.checks import SLOWNESS, check, check_equal, wait_for
from tests.harness.nodes import INSTANCE, Node
from tests.system.process.lifecycle import start_and_fail
from tests.system.process.programs import on_full_disk
from tests.system.process.timed import timed

# How often the node is killed while clients write.
KILLS = int(os.environ.get("KILLS", "15"))
WRITERS = 4


def ask(node, method, path, expected="ok", **parameters):
    check_equal(node.request(method, path, **parameters), (200, expected), f"{method} {path}")


def persistent(service, ip, **more):
    return {"serviceName": service, "ip": ip, "port": 80, "ephemeral": "false", **more}


def hosts_of(node, service):
    return [host["ip"] for host in node.get(f"{INSTANCE}/list", serviceName=service)["hosts"]]


def shown(node):
    """All that the test below sets, without what differs from life to life."""
    hosts = node.get(f"{INSTANCE}/list", serviceName="kept")["hosts"]
    service = node.get("/nacos/v1/ns/service", serviceName="empty")
    return (
        sorted(str(host) for host in hosts),
        service["protectThreshold"],
        service["metadata"],
        node.get("/nacos/v1/console/namespaces")["data"],
        node.get("/nacos/v1/ns/operator/switches")["pushEnabled"],
    )


def test_what_was_said_outlives_the_process(node):
    node.start()
    ask(node, "POST", INSTANCE, **persistent("kept", "10.0.0.1", metadata="a=1"))
    ask(node, "POST", INSTANCE, **persistent("kept", "10.0.0.2"))
    ask(node, "PUT", INSTANCE, **persistent("kept", "10.0.0.1", weight=7, metadata="b=2"))
    ask(node, "DELETE", INSTANCE, **persistent("kept", "10.0.0.2"))
    ask(node, "POST", "/nacos/v1/ns/service", serviceName="empty", protectThreshold=0.5,
        metadata='{"k":"v"}')
    ask(node, "POST", "/nacos/v1/console/namespaces", "true", customNamespaceId="dev",
        namespaceName="Dev", namespaceDesc="")
    ask(node, "PUT", "/nacos/v1/ns/operator/switches", entry="pushEnabled", value="false")
    before = shown(node)
    for end in (node.stop, node.kill, node.stop):
        end()
        node.start(same_data=True)
        check_equal(shown(node), before, "what is shown after a restart")


def test_a_node_that_runs_alone_remembers_after_a_restart_what_happened(node):
    node.start()
    for method in ("POST", "DELETE"):
        ask(node, method, INSTANCE, serviceName="shop", ip="10.0.0.1", port=80)
    ask(node, "POST", INSTANCE, **persistent("kept", "10.0.0.2"))
    ask(node, "PUT", INSTANCE, **persistent("kept", "10.0.0.2", enabled="false"))
    for _ in range(2):
        node.stop()
        node.start(same_data=True)
    for ip, wanted in (("10.0.0.1", ["registered", "removed"]), ("10.0.0.2", ["registered", "offline"])):
        history = node.get("/nacre/admin/why", instance=ip)["history"]
        check_equal([x["what"] for x in history], wanted, f"the history of {ip}")


def test_no_acknowledged_write_is_lost_by_kill_9(node):
    """Clients register persistent instances while the node is killed again and again."""
    node.start()
    acknowledged, numbers, lock, stop = set(), iter(range(10**9)), threading.Lock(), []

    def write():
        while not stop:
            with lock:
                number = next(numbers)
            ip = f"10.{number >> 16}.{number >> 8 & 255}.{number & 255}"
            try:
                answer = node.request("POST", INSTANCE, **persistent(f"s{number % 7}", ip))
            except OSError:
                time.sleep(0.01)  # nobody listens: the node is about to start
                continue
            except Exception:
                continue  # half an answer: nothing was acknowledged
            if answer == (200, "ok"):
                with lock:
                    acknowledged.add((f"s{number % 7}", ip))

    writers = [threading.Thread(target=write) for _ in range(WRITERS)]
    for writer in writers:
        writer.start()
    try:
        for _ in range(KILLS):
            before = len(acknowledged)
            wait_for(lambda: len(acknowledged) > before, "the node acknowledges writes")
            time.sleep(random.uniform(0.02, 0.25))  # anywhere in the stream of writes
            node.kill()
            with lock:
                must_be_there = set(acknowledged)
            node.start(same_data=True)
            there = {
                (f"s{number}", host["ip"])
                for number in range(7)
                for host in node.get(f"{INSTANCE}/list", serviceName=f"s{number}")["hosts"]
            }
            check(must_be_there <= there, f"lost: {sorted(must_be_there - there)[:5]}")
    finally:
        stop.append(True)
        for writer in writers:
            writer.join()


def test_a_folder_that_cant_be_used_is_one_clear_line(node):
    node.start()
    ask(node, "POST", INSTANCE, **persistent("kept", "10.0.0.1"))
    folder = node.data
    file = folder / "store.db"
    port = ("--port", str(node.port))
    text = start_and_fail(node, *port, folder=folder)
    check_equal(text, f"nacre: {file} can't be used: another process uses it\n", "the error")
    node.stop()
    good = file.read_bytes()
    file.write_bytes(good[:100] + bytes(len(good) - 100))
    text = start_and_fail(node, *port, folder=folder)
    check(text.startswith(f"nacre: {file} can't be used: ") and text.count("\n") == 1, text)
    check_equal(file.read_bytes()[100:200], bytes(100), "the damaged file was left as it is")
    file.write_bytes(good)
    node.start(same_data=True)
    check_equal(len(hosts_of(node, "kept")), 1, "what the mended folder has")


def forbid_writes(node):
    """@returns the limits that it had"""
    limits = resource.prlimit(node.process.pid, resource.RLIMIT_FSIZE)
    resource.prlimit(node.process.pid, resource.RLIMIT_FSIZE, (1, limits[1]))
    return limits


@timed
def test_a_full_disk_keeps_no_client_waiting(node):
    node.start()
    ask(node, "POST", INSTANCE, **persistent("kept", "10.0.0.1"))
    forbid_writes(node)
    began = time.monotonic()
    status, text = node.request("POST", INSTANCE, **persistent("kept", "10.0.0.2"))
    check_equal(status, 503, text)
    check(time.monotonic() - began < 4, "refused within 3 s")


def test_a_full_disk_stops_only_what_must_be_kept(node):
    node.start()
    ask(node, "POST", INSTANCE, **persistent("kept", "10.0.0.1"))
    limits = forbid_writes(node)
    status, text = node.request("POST", INSTANCE, **persistent("kept", "10.0.0.2"))
    check_equal(status, 503, text)
    ask(node, "POST", INSTANCE, serviceName="beats", ip="10.0.0.3", port=80)
    readiness = node.request("GET", "/nacos/v1/console/health/readiness")
    check_equal(readiness[0], 200, "readiness")
    check("disk" in readiness[1], readiness[1])
    check(node.get("/nacre/admin/store")["disk"]["failing"], "the admin endpoint says why")
    resource.prlimit(node.process.pid, resource.RLIMIT_FSIZE, limits)
    wait_for(
        lambda: node.request("POST", INSTANCE, **persistent("kept", "10.0.0.4"))[0] == 200,
        "writes after the disk has room again",
    )
    node.kill()
    node.start(same_data=True)
    check({"10.0.0.1", "10.0.0.4"} <= set(hosts_of(node, "kept")), "all that was acknowledged")


def test_a_new_node_starts_with_a_full_disk(node):
    make_room = on_full_disk(node)
    node.start()
    ask(node, "POST", INSTANCE, serviceName="beats", ip="10.0.0.3", port=80)
    check_equal(hosts_of(node, "beats"), ["10.0.0.3"], "ephemeral instances")
    status, text = node.request("POST", INSTANCE, **persistent("kept", "10.0.0.1"))
    check_equal(status, 503, text)
    readiness = node.request("GET", "/nacos/v1/console/health/readiness")
    check_equal(readiness[0], 200, "readiness")
    check("can't write to its disk" in readiness[1], readiness[1])
    wait_for(lambda: "store-disk-failed" in node.log_text(), "the log reports it")
    make_room()
    wait_for(
        lambda: node.request("POST", INSTANCE, **persistent("kept", "10.0.0.2"))[0] == 200,
        "writes after the disk has room again",
    )
    check_equal(hosts_of(node, "kept"), ["10.0.0.2"], "persistent instances")


def test_a_copy_of_the_store_is_taken_and_brought_back(node):
    """Of a node that runs and of one that is stopped; both are whole, and `sqlite3` reads them."""
    node.start()
    for number in range(200):
        ask(node, "POST", INSTANCE, **persistent("kept", f"10.0.1.{number}"))
    ask(node, "PUT", INSTANCE, **persistent("kept", "10.0.1.7", weight=7))
    before = sorted(str(host) for host in node.get(f"{INSTANCE}/list", serviceName="kept")["hosts"])
    folder, port = str(node.data), str(node.port)
    copies = [f"{folder}-running", f"{folder}-stopped"]
    check_equal(
        node.attempt("backup", copies[0], "--data-dir", folder, "--port", port),
        (0, f"written: {copies[0]}\n"), "backup of a running node",
    )
    code, said = node.attempt("store", "check", folder)
    check(code == 0 and "200 instances" in said, f"check of a running node: {said}")
    node.stop()
    check_equal(node.attempt("backup", copies[1], "--data-dir", folder)[0], 0, "backup")
    code, said = node.attempt("backup", copies[1], "--data-dir", folder)
    check(code == 1 and "already exists" in said, f"a second backup: {said}")
    code, said = node.attempt("store", "check", folder)
    check(code == 0 and "200 instances" in said and "sound" in said, f"check: {said}")
    for copy in copies:
        with sqlite3.connect(f"file:{copy}?mode=ro", uri=True) as database:
            entries = database.execute("SELECT count(*) FROM log").fetchone()[0]
        check(entries > 200, f"{entries} entries in {copy}")
        code, said = node.attempt("restore", copy, "--data-dir", folder)
        check(code == 1 and "already has a store" in said, f"restore over a store: {said}")
        code, said = node.attempt("restore", copy, "--replace", "--data-dir", folder)
        check(code == 0, f"restore: {said}")
        node.start(same_data=True)
        hosts = node.get(f"{INSTANCE}/list", serviceName="kept")["hosts"]
        check_equal(sorted(str(host) for host in hosts), before, f"what {copy} brought back")
        ask(node, "POST", INSTANCE, **persistent("kept", "10.0.2.1"))
        code, said = node.attempt("restore", copy, "--replace", "--data-dir", folder)
        check(code == 1 and "another process uses it" in said, f"restore under a node: {said}")
        node.stop()
    with open(copies[0], "r+b") as file:  # a damaged copy brings nothing back, and takes nothing
        file.seek(9_000)
        file.write(bytes(20_000))
    code, said = node.attempt("restore", copies[0], "--replace", "--data-dir", folder)
    check(code == 1, f"restore of a damaged copy: {said}")
    node.start(same_data=True)
    check_equal(len(hosts_of(node, "kept")), 201, "what is there after a restore that failed")


def sound(node, copy):
    """What `store check` says of a copy."""
    code, said = node.attempt("store", "check", str(copy))
    check(code == 0 and said.startswith(f"{copy}: "), f"check of {copy}: {said}")
    return said.removeprefix(f"{copy}: ")


def test_the_port_is_enough_for_a_copy(node):
    """Without a data folder that was named, or one where the command runs, that of the running node is used."""
    copy = node.folder / "copy"
    port = ("--port", str(node.port))
    code, said = node.attempt("backup", str(copy), *port)
    check(code == 1 and said.startswith("nacre: there is no store in data that this user can read")
          and f"none of a node on port {node.port}" in said, f"backup without a node: {said}")
    node.start()
    ask(node, "POST", INSTANCE, **persistent("kept", "10.0.0.1"))
    code, said = node.attempt("backup", str(copy), *port, "--data-dir", "none")
    check_equal((code, said), (1, "nacre: there is no store in none\n"), "a folder that was named")
    check_equal([x.name for x in node.folder.glob("copy*")], [], "what is left of failures")
    check_equal(node.attempt("backup", str(copy), *port), (0, f"written: {copy}\n"), "backup")
    check(" 1 instances" in sound(node, copy), sound(node, copy))
    code, said = node.attempt("restore", str(copy))  # to ./data
    check_equal(code, 0, f"restore: {said}")
    ask(node, "POST", INSTANCE, **persistent("kept", "10.0.0.2"))
    other = node.folder / "other"
    check_equal(node.attempt("backup", str(other), *port)[0], 0, "backup next to ./data")
    check(" 2 instances" in sound(node, other), "a port that was named takes precedence over ./data")


def test_configurations_that_are_only_in_the_log_are_restored(node):
    """A node writes their contents a moment after the log. The test undoes that in the backup."""
    configs, key, copy = "/nacos/v1/cs/configs", {"dataId": "a", "group": "G"}, node.folder / "copy"
    node.start()
    for content in ("old", "new"):
        ask(node, "POST", configs, "true", content=content, **key)
    check_equal(node.attempt("backup", str(copy), "--port", str(node.port))[0], 0, "backup")
    node.stop()
    database = sqlite3.connect(copy)
    database.executescript("DELETE FROM config; DELETE FROM config_history; DELETE FROM config_history_size")
    database.close()
    node.starts += 1
    code, said = node.attempt("restore", str(copy), "--data-dir", f"node-data-{node.starts}")
    check_equal(code, 0, f"restore: {said}")
    node.start(same_data=True)
    ask(node, "GET", configs, "new", **key)
    check_equal(node.get("/nacos/v1/cs/history", search="accurate", **key)["totalCount"], 2, "its history")


def test_show_prints_the_store_of_a_running_node(node):
    node.start()
    ask(node, "POST", INSTANCE, **persistent("kept", "10.0.0.1"))
    ask(node, "PUT", INSTANCE, **persistent("kept", "10.0.0.1", weight=7))
    folder = node.data
    copy = node.folder / "copy"
    check_equal(node.attempt("backup", str(copy), "--data-dir", str(folder))[0], 0, "backup")

    def store_files():
        return sorted(x.name for x in folder.glob("store*"))

    before = store_files()
    shown = [json.loads(node.attempt("store", "show", str(x))[1]) for x in (folder, copy)]
    check_equal(store_files(), before, "the files of the node")
    check_equal(shown[0], shown[1], "the same in a folder and its copy")
    (service,) = shown[0]["services"]
    check_equal(service["name"], "kept", "the service")
    check_equal([x["ip"] for x in service["instances"]], ["10.0.0.1"], "instances")
    check_equal([x["weight"] for x in service["overrides"]], [7], "overrides")


def test_a_copy_is_of_the_folder_that_was_named(node):
    """Whatever node listens on the port, and while the store is written all the time."""
    node.start()
    ask(node, "POST", INSTANCE, **persistent("of-another", "10.0.0.1"))
    (node.folder / "written").mkdir()
    written = Node(node.binary, node.folder / "written", node.log)
    written.start()
    data, stop, acknowledged = written.data, [], [0] * WRITERS
    # Of each writer. In a slow build, the store would grow during a copy, and make the next one slower still.
    addresses = 600 if SLOWNESS > 1 else 256 * 256

    def write(place):
        while not stop:
            laps, number = divmod(acknowledged[place], addresses)
            ip = f"10.{place}.{number >> 8}.{number & 255}"
            ask(written, "POST", INSTANCE, **persistent("kept", ip, weight=1 + laps))
            acknowledged[place] += 1

    writers = [threading.Thread(target=write, args=(place,)) for place in range(WRITERS)]
    for writer in writers:
        writer.start()
    try:
        for number in range(5):
            before, registered = sum(acknowledged), sum(min(x, addresses) for x in acknowledged)
            copy = written.folder / f"copy-{number}"
            code, said = node.attempt("backup", str(copy), "--data-dir", str(data), "--port", str(node.port))
            check_equal((code, said), (0, f"written: {copy}\n"), "backup")
            instances = int(re.search(r"(\d+) instances", sound(node, copy))[1])
            check(instances >= registered, f"{instances} of {registered} instances are in the copy")
            wait_for(lambda: sum(acknowledged) > before + 300, "many writes between copies")
    finally:
        stop.append(True)
        for writer in writers:
            writer.join()
    last = written.folder / "last"
    check_equal(node.attempt("backup", str(last), "--data-dir", str(data))[0], 0, "backup")
    written.stop()
    check_equal(sound(node, last), node.attempt("store", "check", str(data))[1].removeprefix(
        f"{data}: "), "the copy and the store that it is of")


def test_a_copy_that_fails_leaves_nothing(node):
    node.start()
    node.stop()
    folder = node.data
    with open(folder / "store.db", "r+b") as file:
        file.seek(4_096)
        file.write(bytes(4_096))
    copy = node.folder / "copy"
    code, said = node.attempt("backup", str(copy), "--data-dir", str(folder))
    check(code == 1 and said.startswith(f"nacre: {folder}/store.db can't be used: "), said)
    check_equal([x.name for x in node.folder.glob("copy*")], [], "what is left of the copy")


def test_no_restore_destroys_a_store(node):
    """Each one that was replaced is a data folder of its own; errors name the file that was given."""
    node.start()
    for number in range(3):
        ask(node, "POST", INSTANCE, **persistent("kept", f"10.0.0.{number}"))
        copy = node.folder / f"copy-{number}"
        folder = str(node.data)
        check_equal(node.attempt("backup", str(copy), "--data-dir", folder)[0], 0, "backup")
    node.stop()
    restored = node.folder / "restored"
    for number in range(3):
        code, said = node.attempt("restore", str(node.folder / f"copy-{number}"), "--replace",
                                  "--data-dir", str(restored))
        check_equal(code, 0, f"restore: {said}")
    aside = sorted(x.name for x in restored.iterdir() if x.is_dir())
    check_equal(aside, ["store.replaced-1", "store.replaced-2"], "what was replaced")
    for number, folder in enumerate([restored / x for x in aside] + [restored], 1):
        said = node.attempt("store", "check", str(folder))[1]
        check(f" {number} instances" in said, f"{folder}: {said}")
    bad = node.folder / "bad"
    bad.write_text("no store" * 1_000)
    code, said = node.attempt("restore", str(bad), "--data-dir", str(node.folder / "new"))
    check_equal((code, said), (1, f"nacre: {bad} can't be used: file is not a database\n"), "error")
