"""Strangers can't displace entries of the audit log."""

import json
import re
import time

from tests.harness.checks import check, check_equal, wait_for
from tests.harness.nodes import AUTH_ON
from tests.harness.program import ROOT
from tests.harness.web import MULTIPART, multipart
from tests.system.guards import inputs
from tests.system.guards.requests import KIB, Request, form

# 8 KiB, and the fields that each entry has.
ENTRY_MAX = 9 * KIB
CAPACITY, SERVICE = "/nacos/v1/cs/capacity", "/nacos/v1/ns/service"


def recorded_parameters():
    source = (ROOT / "actors/access/audit_text.cpp").read_text(encoding="utf-8")
    names = re.findall(r'"(\w+)"', re.search(r"written\[\] = {(.*?)};", source, re.S)[1])
    check(len(names) > 70, f"recorded parameters: {names}")
    return names


def longest_fields():
    """Each of their bytes needs six in JSON."""
    return dict.fromkeys(recorded_parameters(), "\1" * 256)


def refuse(node, name, fields=(), source="127.0.0.1"):
    request = Request("POST", CAPACITY, form(**{**dict(fields), "namespaceId": name}))
    check_equal(request.send(node.port, source=source)[0], 403, "a request without a login")


def names_in(entries):
    """Oldest first, if the API has listed them."""
    names = (x.get("parameters", {}).get("namespaceId", "") for x in reversed(entries))
    return [x for x in names if x.startswith(("change-", "refusal-"))]


def change(node, name):
    node.change("POST", SERVICE, namespaceId=name, serviceName="audited")


def listed(node, **query):
    """All pages."""
    entries, page = [], {}
    while True:
        answer = node.get("/nacre/admin/audit", **{"limit": 1000, **query, **page})
        entries += answer["entries"]
        if answer["continueTo"] is None:
            return entries
        check(answer["continueTo"] != page.get("to"), f"the search does not get beyond {page}")
        page = {"to": answer["continueTo"]}


def await_change(node, name):
    """Everything before it is in the files then."""
    change(node, name)
    wait_for(lambda: name in names_in(node.get("/nacre/admin/audit", result="ok")["entries"]), f"{name} is recorded")


def test_an_entry_is_short(site):
    node = site.start()
    fields = longest_fields()
    forwarded = {"X-Forwarded-For": "\xff" * 4000}
    for token in ("", node.add_user("visitor"), node.token):
        Request("POST", CAPACITY, form(**fields), headers=forwarded).send(node.port, token)
        Request("POST", CAPACITY, json.dumps(fields).encode(), "application/json").send(node.port, token)
        long = "\1" * 2000
        site.sdk(node, token).try_to_call("PersistentInstanceRequest", {
            "namespace": long, "groupName": long, "serviceName": long, "type": "registerInstance",
            "instance": {"ip": long, "port": 1, "clusterName": long}})
    await_change(node, "change-last")
    lines = [x for file in node.data.glob("audit*") for x in file.read_bytes().splitlines()]
    check(sum(CAPACITY in json.loads(x)["action"] for x in lines) >= 3, "the requests are not recorded")
    check(max(map(len, lines)) <= ENTRY_MAX, f"an entry has {max(map(len, lines))} bytes")


def check_flood(site, settings, count, starts=1):
    node = site.start(*settings)
    fields, changes = longest_fields(), []
    for start in range(starts):
        if start:  # the node forgets how many refusals it has recorded
            node.stop()
            node.start(same_data=True, settings=[AUTH_ON, *settings])
        changes.append(f"change-{start}")
        await_change(node, changes[-1])
        for number in range(count):
            is_long = number < count * 0.9  # short ones use up the rest of the room
            refuse(node, f"refusal-{start}-{number}", fields if is_long else (), f"127.0.3.{number % 50 + 1}")
    await_change(node, "change-last")
    text = "".join(x.read_text() for x in node.data.glob("audit*"))
    check_equal([x for x in changes if x in text], changes, "the changes in the files")
    check_equal(names_in(listed(node, result="ok")), [*changes, "change-last"], "recorded changes")


def test_strangers_displace_no_entry(site):
    check_flood(site, [], count=1200)


def test_strangers_displace_no_entry_of_small_files(site):
    check_flood(site, ["nacre.audit.file-bytes-max=65536", "nacre.audit.files-max=2"], count=200, starts=4)


def test_strangers_displace_no_entry_of_a_single_file(site):
    check_flood(site, ["nacre.audit.file-bytes-max=16384", "nacre.audit.files-max=1"], count=200, starts=4)


def test_refusals_beyond_their_share_are_found_in_order(site):
    node = site.start("nacre.audit.file-bytes-max=262144")
    overflow = node.data / "audit.refused.log"
    fields = dict.fromkeys(("groupName", "serviceName", "dataId", "group", "tenant", "reason"), "x" * 250)
    sent = []

    def add(kind):
        sent.append(f"{kind}-{len(sent)}")
        if kind == "change":
            await_change(node, sent[-1])
        else:
            refuse(node, sent[-1], fields)
        time.sleep(0.003)  # the order of two files comes from their times

    while not (overflow.exists() and overflow.stat().st_size):
        check(len(sent) < 600, f"there is no {overflow.name}")
        for kind in ["refusal"] * 9 + ["change"]:
            add(kind)
    for kind in ["refusal", "refusal", "change"] * 4:
        add(kind)
    check(sent[-2] in overflow.read_text(), f"the last refusal is not in {overflow.name}")
    check_equal(overflow.stat().st_mode & 0o777, 0o600, f"permissions of {overflow.name}")
    check("change-" not in overflow.read_text(), f"{overflow.name} has a change")
    check_equal(names_in(listed(node)), sent, "entries")
    check_equal(names_in(listed(node, limit=7)), sent, "entries in short pages")
    check_equal(names_in(listed(node, result="refused")), [x for x in sent if "refusal" in x], "refusals")


def test_open_calls_add_no_entries_that_count_as_changes(site):
    node = site.start()
    before = listed(node, result="ok")
    check(any("/auth/" in x["action"] for x in before), f"the first administrator is not recorded: {before}")
    for path in ("v1/auth/admin", "v1/auth/users/admin", "v3/auth/user/admin"):
        Request("POST", f"/nacos/{path}", form(password="another")).send(node.port)
    check_equal(listed(node, result="ok"), before, "changes")


def test_the_import_of_an_archive_is_recorded_with_its_changes_or_as_refused(site):
    node = site.start()
    valid = inputs.archive({"G/a": "text"})
    for file in (b"junk", valid, valid):
        request = Request("POST", f"{inputs.IMPORT}?policy=ABORT", multipart(file=file), MULTIPART)
        check_equal(request.send(node.port, node.token)[0], 200, "the status")
    found = [(x["result"], x["parameters"]) for x in node.get("/nacre/admin/audit", action="import")["entries"]]
    names = "1: G@@a of public"
    check_equal(sorted(found, key=str), sorted([("refused", {"policy": "ABORT", "refused": names}),
                                                ("ok", {"policy": "ABORT", "configurations": names}),
                                                ("refused", {"policy": "ABORT"})], key=str), "the entries")
