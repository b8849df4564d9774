"""The syntax check needs bounded time and memory for any content, and a flood of checks delays no other client."""

import collections
import concurrent.futures
import json
import time

from tests.harness.checks import SLOWNESS, check, check_equal
from tests.harness.nodes import CONFIGS, INSTANCE
from tests.harness.sdk import PlainConnection
from tests.harness.web import MULTIPART, multipart
from tests.system.guards.bystanders import Bystanders
from tests.system.guards.costs import MB, PEAK_MAX
from tests.system.guards.crowd import PROMPT_PUSHES, Watcher
from tests.system.guards.inputs import MESSAGE, repeated
from tests.system.guards.requests import KIB, MIB, Request
from tests.system.guards.stopwatch import Stopwatch

CHECK = "/nacre/admin/configs/check"
LONGEST, LONGEST_UNQUEUED = 10 * MIB, 64 * KIB
# Beyond what the publish of a text of the same size needs. The time is that of a check, and a margin.
BYTES_MAX, TIME_MAX_S = 100 * MB, 2 + 1 * SLOWNESS
FLOOD_S, SILENCE_S = 12, 5


def numbered(item, size):
    """The item with as many different numbers as fit."""
    return b"".join(item % x for x in range(0x100000, 0x100000 + size // len(item % 0x100000)))


def nested(start, inner, end, size, depth=99):
    return start * depth + repeated(inner, size - depth * len(start + end)) + end * depth


def entities(levels):
    return b'<!ENTITY e0 "x">' + b"".join(b'<!ENTITY e%d "%s">' % (x + 1, b"&e%d;" % x * 10) for x in range(levels))


def worst_contents(size):
    """Extension, name, and a function that makes a content of almost this size."""
    size -= KIB
    aliases = b"".join(b"a%d: &a%d [%s]\n" % (x + 1, x + 1, b",".join([b"*a%d" % x] * 9)) for x in range(12))
    return [(extension, name, make) for extension, contents in {
        "yaml": {
            "deepest lists": lambda: b"[" * size,
            "deepest blocks": lambda: repeated(b"- ", size),
            "most values at the greatest depth": lambda: nested(b"[", b"1,", b"]", size),
            "most keys": lambda: numbered(b"%x:\n", size),
            "most keys in brackets": lambda: b"{" + numbered(b"%x,", size) + b"}",
            "most anchors": lambda: b"[" + numbered(b"&%x ,", size) + b"]",
            "aliases of aliases": lambda: b"a0: &a0 x\n" + aliases + b"b: [" + repeated(b"*a12,", size) + b"]",
            "most documents": lambda: repeated(b"---\n", size),
            "most directives": lambda: numbered(b"%%TAG !%x! a\n", size) + b"--- a",
            "a long prefix of many tags": lambda: b"%TAG ! " + b"a" * (size // 2) + b"\n--- ["
                                                  + repeated(b"!a ,", size // 2),
            "longest key": lambda: b'? "' + repeated(b"\\L", size) + b'"\n: a',
        },
        "json": {
            "deepest lists": lambda: b"[" * (size // 2) + b"]" * (size // 2),
            "deepest objects": lambda: repeated(b'{"":', size),
            "most values": lambda: b"[" + repeated(b"0,", size) + b"0]",
            "longest number": lambda: b"1" * size,
            "longest string": lambda: b'"' + b"a" * size + b'"',
        },
        "xml": {
            "deepest elements": lambda: repeated(b"<a>", size),
            "most names": lambda: b"<a>" + numbered(b"<a%x/>", size) + b"</a>",
            "most attributes": lambda: b"<a" + numbered(b' a%x=""', size) + b"/>",
            "most entities": lambda: b"<!DOCTYPE a [" + numbered(b'<!ENTITY a%x "">', size) + b"]><a/>",
            "most defaults": lambda: b"<!DOCTYPE a [<!ATTLIST a" + numbered(b' a%x CDATA ""', size // 2) + b">]><a>"
                                     + repeated(b"<a/>", size // 2) + b"</a>",
            "deepest declaration": lambda: b"<!DOCTYPE a [<!ELEMENT a " + b"(" * size,
            "entities of entities": lambda: b"<!DOCTYPE a [" + entities(9) + b"]><a>" + b" " * size + b"&e9;</a>",
            "entities in an attribute": lambda: b'<!DOCTYPE a [<!ENTITY e "' + b"x" * (size // 2) + b'">]><a b="'
                                                + repeated(b"&e;", size // 2) + b'"/>',
            "longest chain of entities": lambda: b"<!DOCTYPE a [" + b"".join(
                b'<!ENTITY e%06d "&e%06d;">' % (x, x + 1) for x in range(size // 29)) + b"]><a>&e000000;</a>",
        },
        "properties": {
            "most escapes": lambda: repeated(b"\\u0041", size) + b"\\u",
            "most continued lines": lambda: repeated(b"\\\n", size) + b"\\u",
        },
    }.items() for name, make in contents.items()]


def request_for(path, data_id, content, namespace="public"):
    target = f"{path}?dataId={data_id}&group=G&groupName=G&tenant={namespace}&namespaceId={namespace}"
    return Request("POST", target, multipart(content=content), MULTIPART)


def largest_requests():
    """For large_inputs_test.py, which sends many at a time."""
    for extension, name, make in worst_contents(LONGEST):
        if name in ("most keys", "longest string", "most attributes"):
            yield f"syntax check of {extension}, {name}", request_for(CHECK, f"large.{extension}", make())


def cost_of_publish(site, data_id, content):
    """On a new node, which has no freed memory to reuse. @returns bytes and seconds"""
    node = site.start_open()
    node.forget_peak()
    before, watch = node.resident(), Stopwatch(node)
    answer = request_for(CONFIGS, data_id, content).send(node.port)
    seconds, peak = watch.seconds(), node.peak()
    check_equal(answer, (200, "true"), data_id)
    node.stop()
    site.run.close_logs([node.log])
    return peak - before if node.judges_memory else 0, seconds


def test_the_worst_content_of_each_format_needs_bounded_time_and_memory(site):
    text_bytes, text_s = cost_of_publish(site, "a.txt", b"x" * LONGEST)
    print(f"{text_bytes // MB:5} MB {text_s:5.1f} s  a text")
    faults = []
    for extension, name, make in worst_contents(LONGEST):
        needed, seconds = cost_of_publish(site, f"a.{extension}", make())
        print(line := f"{needed // MB:5} MB {seconds:5.1f} s  {extension}, {name}")
        if needed > text_bytes + BYTES_MAX or seconds > text_s + TIME_MAX_S:
            faults.append(line)
    check(not faults, "\n".join(["too expensive:", *faults]))


def test_no_short_content_holds_up_an_io_thread(site):
    """These are checked without a queue, so the other connections of the thread wait."""
    node = site.start_open()
    faults = []
    for extension, name, make in worst_contents(LONGEST_UNQUEUED):
        request, before = request_for(CONFIGS, f"a.{extension}", make()), node.cpu_s()
        check_equal(request.send(node.port), (200, "true"), name)
        if (used_s := node.cpu_s() - before) > 0.1 * SLOWNESS and node.judges_memory:
            faults.append(f"{extension}, {name}: {used_s:.2f} s")
    check_equal(faults, [], "contents that need much CPU time")


def test_a_flood_of_checks_delays_no_other_client_and_fails_no_publish(site):
    node = site.start("nacre.http.io-threads=2", "nacre.configs.refuse-broken=prod", PROMPT_PUSHES)
    reader = node.add_user("reader", "public:*:*", "r")
    node.publish("read", "text")
    bystanders = site.closing(Bystanders(node, interval_s=0.5, removed_after_ms=SILENCE_S * 1000))
    watcher = Watcher(site, node)
    # Their mistake is at the end, and is slow to find.
    long, medium, short = (nested(b"[", b"1,", b"]", x - KIB) + b"]"
                           for x in (MESSAGE // 10, LONGEST_UNQUEUED + 192 * KIB // SLOWNESS, LONGEST_UNQUEUED))
    # The backlog of the refusing namespace comes from many contents that are quick to check.
    contents = {"short checks": short, "short publishes": short, "refused publishes": medium}
    end = time.monotonic() + FLOOD_S

    def flood(kind, source):
        sdk, statuses = site.sdk(node, node.token, source=source, kind=PlainConnection), collections.Counter()
        while time.monotonic() < end:
            content = b"# %d %s\n%s" % (statuses.total(), source.encode(), contents.get(kind, long))
            if kind == "gRPC publishes":
                body = {"dataId": f"{source}.yaml", "group": "G", "content": content.decode()}
                statuses[sdk.try_to_call("ConfigPublishRequest", body)["errorCode"] or 200] += 1
                continue
            path, token = (CHECK, reader) if kind.endswith("checks") else (CONFIGS, node.token)
            request = request_for(path, f"{source}.yaml", content, "prod" if kind == "refused publishes" else "public")
            status, text = request.send(node.port, token, source)
            if path == CHECK and status == 200:
                verdict = json.loads(text)
                check(verdict["broken"] or not verdict["checked"], f"a broken content is called valid: {verdict}")
            statuses[status] += 1
        return statuses

    senders = {"long checks": 32, "short checks": 4, "publishes": 4, "short publishes": 4, "gRPC publishes": 4,
               "refused publishes": 16}
    kinds = [kind for kind, count in senders.items() for _ in range(count)]
    statuses, delay_s = collections.defaultdict(collections.Counter), 0
    with concurrent.futures.ThreadPoolExecutor(len(kinds)) as pool:
        floods = [pool.submit(flood, kind, f"127.0.6.{number}") for number, kind in enumerate(kinds, 1)]
        while time.monotonic() < end:
            delay_s = max(delay_s, watcher.check_delay())
            watch = Stopwatch(node)
            check_equal(node.request("GET", CONFIGS, dataId="read", group="G"), (200, "text"), "a read")
            node.get(f"{INSTANCE}/list", serviceName="watched")
            check(watch.seconds() < 1 * SLOWNESS, f"two reads take {watch.seconds():.1f} s")
            time.sleep(0.2)
        for kind, result in zip(kinds, floods):
            statuses[kind] += result.result()
    print(f"{node.peak() // MB} MB, delay {delay_s:.2f} s, {json.dumps(statuses)}")
    check_equal(bystanders.lost(), [], "lost instances")
    node.check_peak(PEAK_MAX, "the flood")
    for kind in senders:
        allowed = {400, 503} if kind == "refused publishes" else {200} if kind.endswith("publishes") else {200, 503}
        check(statuses[kind] and set(statuses[kind]) <= allowed, f"the statuses of {kind}: {statuses[kind]}")
