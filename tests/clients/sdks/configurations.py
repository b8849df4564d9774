"""Tests of configuration management. A test is a sentence; its function gets a Case."""

import contextlib
import dataclasses
import hashlib
import time

from tests.clients.sdks.scenarios import add_user, for_a_while, start_with_administrator
from tests.harness.checks import TIMEOUT_S, check, check_equal, wait_for

# Without a push, an SDK notices a change after 5 s at the earliest.
PUSHED_WITHIN_S = 3.0
RIVALS = 3
ROUNDS = 10
READER = ("reader", "Interop-reader-1")


@dataclasses.dataclass(frozen=True)
class Key:
    id: str
    group: str = "INTEROP"

    def command(self):
        return {"dataId": self.id, "group": self.group}


ORDERS = Key("orders.service:prod.yaml")
STOCK = Key("stock.service:prod.yaml")
EXACT = " \t\r\nname: Zoë 🐚\r\nsign: a=b&c d+e%2Bf\n\n# \U00020bb7, no newline at the end \t"
MEGABYTE = "".join(f"line{number:011}\n" for number in range(2**16))


def md5(text):
    return hashlib.md5(text.encode()).hexdigest()


def excerpt(text, start):
    if text is None:
        return "no configuration"
    return f"{len(text)} characters, from {start} on {text[start : start + 40]!r}"


def check_content(seen, wanted, what):
    """Like `check_equal`, for texts that may be too long to print."""
    pairs = enumerate(zip(seen or "", wanted or "", strict=False))
    start = next((i for i, (a, b) in pairs if a != b), min(len(seen or ""), len(wanted or "")))
    check(
        seen == wanted,
        f"{what}:\n  seen   {excerpt(seen, start)}\n  wanted {excerpt(wanted, start)}",
    )


def stored(node, key):
    """@returns the content, or None if there is no such configuration"""
    status, text = node.request("GET", "/nacos/v1/cs/configs", **key.command())
    check(status in (200, 404), f"GET {key}: {status} {text}")
    return text if status == 200 else None


def publish(node, key, content):
    node.publish(key.id, content, key.group)


def remove(node, key, _content):
    answer = node.request("DELETE", "/nacos/v1/cs/configs", **key.command())
    check_equal(answer, (200, "true"), f"answer to the removal of {key} over HTTP")


def check_missing(case, client):
    line = client.ask("get", ORDERS)
    check(case.kit.is_missing_config(line), f"get of a missing configuration: the SDK says {line}")


def keeps_content(case):
    node, client = case.node, case.client("client")
    check_missing(case, client)
    for content in (EXACT, MEGABYTE[: case.kit.largest_config]):
        client.do("publish", ORDERS, content=content)
        check_content(stored(node, ORDERS), content, "content that the node returns over HTTP")
        check_content(client.call("get", ORDERS), content, "content that the SDK returns")
    client.do("remove", ORDERS)
    check_content(stored(node, ORDERS), None, "content after the removal")
    check_missing(case, client)


def listen(case, client, key):
    """The SDK gets the content first. Otherwise it may report it as a change."""
    client.ask("get", key)
    client.do("listen", key)
    if case.kit.reports_current_config:
        wait_for(lambda: received(client, key), f"the first call of the listener of {key}")
    if case.kit.protocol == "grpc":
        path = "/nacos/v1/cs/configs/listener"
        wait_for(
            lambda: case.node.get(path, **key.command())["lisentersGroupkeyStatus"],
            f"the node knows a listener of {key}",
        )
    time.sleep(case.kit.starts_to_listen_within_s + case.kit.drops_notifications_for_s)


def received(client, key):
    return [e["content"] for e in client.heard("changed") if e["dataId"] == key.id]


def receives(client, key, content, since, within_s=PUSHED_WITHIN_S):
    """@returns the seconds until the listener was called"""

    def fits(event):
        return (event["dataId"], event["content"]) == (key.id, content)

    return client.hears("changed", fits, since, within_s, f"{key} with {content!r}")["at"] - since


def has_saved(client, content):
    """Whether the cache of an SDK on its disk has this content."""
    with contextlib.suppress(FileNotFoundError):  # it renames its files
        files = (client.folder / "nacos/config").rglob("*")
        return any(f'"{content}"'.encode() in x.read_bytes() for x in files if x.is_file())
    return False


def listens(case):
    kit, node = case.kit, case.node
    publish(node, ORDERS, "first")
    listener = case.client("listener")
    for key in (ORDERS, STOCK):
        listen(case, listener, key)
    wanted = {ORDERS: received(listener, ORDERS), STOCK: received(listener, STOCK)}
    times = []

    def change(write, key, content, is_reported=True):
        since = time.monotonic()
        write(node, key, content)
        if is_reported:
            times.append(receives(listener, key, content, since))
            wanted[key].append(content)
            time.sleep(kit.drops_notifications_for_s)

    change(publish, ORDERS, "second")
    # It was missing until now.
    change(publish, STOCK, "created", kit.reports_config_existence)
    if not kit.reports_config_existence:
        # It would take the next change for the first content, or hang while it saves this one.
        wait_for(lambda: has_saved(listener, "created"), "the SDK has saved the first content")
    change(publish, STOCK, "changed")
    change(publish, STOCK, "changed", is_reported=False)
    change(publish, Key("users.yaml"), "not listened to", is_reported=False)
    change(remove, STOCK, kit.missing_config, kit.reports_config_existence)

    def has_no_other_calls():
        for key, contents in wanted.items():
            check_equal(received(listener, key), contents, f"calls of the listener of {key}")

    for_a_while(2, has_no_other_calls)
    return "called after " + ", ".join(f"{1000 * t:.0f}" for t in times) + " ms"


def replaces_what_it_knows(case):
    node = case.node
    publish(node, ORDERS, "first")
    clients = [case.client(f"client-{number}") for number in range(1, RIVALS + 1)]
    for client in clients:
        check_equal(client.call("get", ORDERS), "first", "content that the SDK returns")

    line = clients[0].ask("compare-and-set", ORDERS, content="wrong", md5=md5("another"))
    check(line != {"answer": "ok"}, "compare-and-set with a wrong md5 was accepted")
    check_content(stored(node, ORDERS), "first", "content after a refused compare-and-set")

    current = "first"
    for number in range(ROUNDS):
        contents = [f"round {number}, client {i}" for i in range(RIVALS)]
        for client, content in zip(clients, contents, strict=True):
            client.send("compare-and-set", ORDERS, content=content, md5=md5(current))
        lines = [client.answer(TIMEOUT_S) for client in clients]
        winners = [i for i, line in enumerate(lines) if line == {"answer": "ok"}]
        check(len(winners) == 1, f"one of {RIVALS} clients should win round {number}: {lines}")
        current = contents[winners[0]]
        check_content(stored(node, ORDERS), current, f"content after round {number}")


def catches_up(case):
    node = case.node
    publish(node, ORDERS, "first")
    listener = case.client("listener")
    listen(case, listener, ORDERS)
    since = time.monotonic()
    publish(node, ORDERS, "before")
    receives(listener, ORDERS, "before", since)
    node.kill()
    node.launch(same_data=True)
    node.await_ready()
    since = time.monotonic()
    check_content(stored(node, ORDERS), "before", "content after the restart")
    publish(node, ORDERS, "after")
    took_s = receives(listener, ORDERS, "after", since, case.kit.catches_up_within_s)
    # Python hangs if it is shut down while one of its clients connects again.
    listener.kill()
    return f"called after {took_s:.1f} s"


def reads_as_its_user_may(case):
    node = case.node
    start_with_administrator(node)
    add_user(node, READER, f":{ORDERS.group}:config/{ORDERS.id}", "r")
    publish(node, ORDERS, "first")
    publish(node, STOCK, "secret")
    reader = case.client("reader", user=READER)
    check_equal(reader.call("get", ORDERS), "first", "content that a user with permission gets")
    listen(case, reader, ORDERS)
    since = time.monotonic()
    publish(node, ORDERS, "second")
    receives(reader, ORDERS, "second", since)
    line = reader.ask("publish", ORDERS, content="refused")
    check(line != {"answer": "ok"}, "a user without the permission has published")
    check_content(stored(node, ORDERS), "second", "content after a refused publication")
    line = reader.ask("get", STOCK)
    check("error" in line, f"a user without the permission gets {line}")


ALL = (
    ("a listener is called for a change that was made before its client was back", catches_up),
    (
        "a user who may only read one configuration gets it and listens to it, and does nothing else",
        reads_as_its_user_may,
    ),
    ("a listener is called for each change by another client, and for nothing else", listens),
    (
        "a configuration is only replaced by a client that knows it, and by one at a time",
        replaces_what_it_knows,
    ),
    ("a configuration is returned as it was published, until it is removed", keeps_content),
)


def of(kit):
    """The tests for a kit: name, function, number of nodes."""
    if not kit.is_tested_with_configs:
        return []
    return [
        (name, function, 1)
        for name, function in ALL
        if kit.compares_and_sets or function is not replaces_what_it_knows
    ]
