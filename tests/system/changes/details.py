"""A version of a configuration includes its format, description, tags and application."""

import json

from tests.harness.checks import check, check_equal
from tests.system.changes.configs import (ADMIN, BETA_IPS, CONFIG, DETAILS, DRAFTS, GONE, GRAY, HISTORY, MINE, OLD,
                                          REVIEW, Config, NewConfig, a_publish, my_beta, my_rollout)

OTHER = {"type": "text", "desc": "second", "config_tags": "new", "appName": "pay"}
# Long contents are not in the replicated log, but fetched by their hash.
LONG = "".join(f"key{x}: value\n" for x in range(40_000))


def check_formal(x, content, details, when):
    for user in x.site.users:
        seen = x.formal(user.catch_up())
        check(seen.pop("content") == content, f"another content {when} at {user.node.address}")
        check_equal(seen, dict.fromkeys(DETAILS) | details, f"the details {when}")


def undo(x, done, **more):
    return x.change("POST", "/undo", change=done.json["change"], ifVersion=done.version, **more)


def details_in_history(x, number):
    """@returns those before and after the change"""
    x.history()
    found = x.me.find(f"{HISTORY}/detail", **x.key, nid=number, withVersion=True)
    sides = (json.loads(found[info] or "{}") | {"appName": found[app]}
             for info, app in (("originalExtInfo", "originalAppName"), ("updateExtInfo", "updatedAppName")))
    return [{key: side.get(key, side.get(f"c_{key}")) for key in DETAILS} for side in sides]


def test_each_detail_makes_a_version(site):
    x, before = Config(site), DETAILS
    for count, (name, value) in enumerate(OTHER.items(), 2):
        version = x.version()
        done = x.change("POST", "/publish", content=OLD, **{name: value})
        check(version != done.version == x.version(), f"versions around a change of {name}: {version}, {done}")
        check_equal(x.history(count)[count - 1:], [done.json["change"]], "the new entries of the history")
        check_equal(details_in_history(x, done.json["change"]), [before, before | {name: value}], "the details")
        before = before | {name: value}
    check_formal(x, OLD, OTHER, "after all changes")


def test_a_publish_without_a_condition_can_be_undone(site):
    for content in (MINE, LONG):
        x = Config(site)
        done = x.change("POST", "/publish", content=content, ifVersion=None)
        check_equal(done.version, x.version(), "the returned version")
        undo(x, done)
        check_formal(x, OLD, DETAILS, "after the undo")
    check_equal(x.me.send("POST", "/v1/cs/configs", **x.key, content=MINE), (200, "true", None), "Nacos' answer")


def test_only_a_publish_with_a_difference_enters_the_history(site):
    x = Config(site)
    version = x.version()
    done = x.change("POST", "/publish", content=OLD, **DETAILS)
    check_equal((done.json, done.version), ({"change": None}, version), "the answer to an equal publish")
    x.publish(x.me, OLD)
    x.me.send("PUT", f"{CONFIG}/metadata", **x.key, desc="quiet")
    check(x.version() != version, "the version ignores a description from Nacos' call")
    x.publish(x.me, OLD, desc="published")
    last = x.change("POST", "/publish", content=MINE).json["change"]
    _, described, newest = x.history(3)
    check_equal(newest, last, "the newest entry")
    check_equal([side["desc"] for side in details_in_history(x, described)], ["quiet", "published"], "descriptions")


def test_an_empty_detail_is_removed_and_a_missing_one_stays(site):
    x = Config(site)
    done = x.change("POST", "/publish", content=MINE, desc="", appName="")
    check_formal(x, MINE, {"type": "yaml", "config_tags": "old"}, "after the publish")
    undo(x, done)
    check_formal(x, OLD, DETAILS, "after the undo")


def test_rollback_restore_and_undo_bring_back_exactly_the_details(site):
    for first, second in ((OLD, MINE), (OLD, OLD), (LONG, LONG + MINE), (LONG, LONG)):
        x = NewConfig(site)
        x.change("POST", "/publish", content=first, type="yaml", ifVersion="none")
        number = x.change("POST", "/publish", content=second, **OTHER).json["change"]
        x.history(2)
        rollback = x.change("POST", "/rollback", nid=number)
        check_formal(x, first, {"type": "yaml"}, "after the rollback")
        again = undo(x, rollback)
        check_formal(x, second, OTHER, "after its undo")
        undo(x, again)
        check_formal(x, first, {"type": "yaml"}, "after the undo of the undo")
        check_equal(x.me.send("POST", f"{ADMIN}/restore", **x.key, nid=number).json, True, "without ifVersion")
        check_formal(x, second, OTHER, "after the restore")


def test_a_promotion_publishes_the_details_and_can_be_undone(site):
    for content in (GRAY, LONG):
        x = Config(site)
        x.change("POST", "/publish", content=content, betaIps=BETA_IPS, type="text", desc="second", ifVersion="none")
        check_formal(x, OLD, DETAILS, "beside the gray version")
        before, promoted = x.seen_by(x.me), DETAILS | {"type": "text", "desc": "second"}
        [gray] = x.me.get(ADMIN, key=x.data_id, namespaceId=x.name)["grayVersions"]
        check_equal({key: gray["details"].get(key) for key in DETAILS}, promoted, "the announced details")
        done = x.change("POST", "/promote", grayName="beta")
        check_formal(x, content, promoted, "after the promotion")
        check_equal(x.row(x.me)["gray"], [], "gray versions after the promotion")
        undo(x, done, betaIps=BETA_IPS)
        check(x.seen_by(site.observer) == before, "the undo didn't bring both versions back")
        x.change("POST", "/promote", grayName="beta")
        check_formal(x, content, promoted, "after a promotion of the returned version")


def test_a_rollback_of_the_details_of_a_beta_version_keeps_its_clients(site):
    x = Config(site)
    x.change("POST", "/publish", content=GRAY, betaIps=BETA_IPS, desc="first", ifVersion="none")
    number = x.me.send("POST", f"{ADMIN}/publish", **x.key, content=GRAY, betaIps=BETA_IPS, desc="second",
                       ifVersion=x.row(x.me)["gray"][0]["version"]).json["change"]
    x.me.send("POST", f"{ADMIN}/rollback", **x.key, nid=number)
    [gray] = x.me.get(ADMIN, key=x.data_id, namespaceId=x.name)["grayVersions"]
    check_equal(gray["details"]["desc"], "first", "the description")


def test_a_promotion_needs_both_versions(site):
    x = Config(site)
    my_beta(x)
    before = x.seen_by(x.me)
    promote = {**x.key, "grayName": "beta"}
    check_equal(x.me.attempt("POST", f"{ADMIN}/promote", **promote).status, 400, "the status without ifVersion")
    for seen in (x.version(), x.gray_version(), "none"):
        x.me.attempt("POST", f"{ADMIN}/promote", **promote, ifVersion=seen).check_is_conflict()
    check_equal(x.seen_by(x.me), before, "the state after the refusals")


def test_undoing_a_removal_brings_back_all_but_a_rollout(site):
    x = Config(site)
    x.publish(x.me, LONG)
    my_beta(x)
    x.publish(x.me, GRAY, tag="blue")
    before = x.seen_by(x.me)
    my_rollout(x)
    done = x.change("DELETE", "")
    check_equal((x.seen_by(site.observer), done.version), ({}, "none"), "the state after the removal")
    refused = x.me.attempt("POST", f"{ADMIN}/undo", **x.key, change=done.json["change"], ifVersion="none")
    check_equal((refused.status, x.seen_by(x.me)), (400, {}), f"an undo without the clients: {refused.text}")
    undo(x, done, betaIps=BETA_IPS)
    check(x.seen_by(site.observer) == before, f"the versions after the undo: {list(x.seen_by(site.observer))}")


def test_an_undo_only_takes_a_change_of_its_configuration(site):
    x, other = Config(site), Config(site)
    done = other.change("POST", "/publish", content=MINE)
    reply = x.me.attempt("POST", f"{ADMIN}/undo", **x.key, change=done.json["change"], ifVersion=x.version())
    check(400 <= reply.status < 500, f"the answer: {reply}")
    check_formal(x, OLD, DETAILS, "after the refusal")
    check_formal(other, MINE, DETAILS, "of the other configuration")


def test_an_import_previews_and_records_other_details(site):
    for content in (OLD, LONG):
        x = Config(site)
        x.publish(x.me, content)
        same = x.preview(*x.importing(content, **DETAILS))
        check_equal([step["action"] for step in same["planData"]], ["keep"], "the plan for equal details")
        method, path, fields = request = x.importing(content, **OTHER)
        plan = x.preview(*request)
        check_equal([step["action"] for step in plan["planData"]], ["replace"], "the plan for other details")
        [done] = x.me.send(method, path, **fields, ifVersion=plan["digest"]).json["data"]["changeData"]
        check_formal(x, content, OTHER, "after the import")
        x.change("POST", "/undo", change=done["change"], ifVersion=done["version"])
        check_formal(x, content, DETAILS, "after its undo")


def new_calls(x):
    """@returns requests that would succeed now"""
    done = x.change("POST", "/publish", content=MINE)
    my_beta(x)
    seen = {**x.key, "ifVersion": x.all_versions()}
    return [("POST", f"{ADMIN}/publish", {**seen, "content": GRAY}),
            ("POST", f"{ADMIN}/publish", {**seen, "content": MINE, "desc": "other"}),
            ("POST", f"{ADMIN}/promote", {**seen, "grayName": "beta"}),
            ("POST", f"{ADMIN}/undo", {**x.key, "change": done.json["change"], "ifVersion": done.version}),
            ("POST", f"{ADMIN}/rollback", {**seen, "nid": done.json["change"]}),
            ("DELETE", ADMIN, {**seen, "grayName": "beta"}),
            ("DELETE", ADMIN, seen)]


def check_refused(x, user, calls):
    before = x.seen_by(x.me)
    for method, path, fields in calls:
        check_equal(user.attempt(method, path, **fields).status, 403, f"the status of {method} {path} {fields}")
    check_equal(x.seen_by(x.me), before, "the state after the refusals")


def test_the_changes_need_the_permission_of_their_configuration(site):
    x = Config(site)
    calls = new_calls(x)
    check_refused(x, site.add_user(f"{x.name}-reader", (f"{x.name}:*:*", "r"), (f"{x.name}:*:config/other", "rw")),
                  calls)
    writer = site.add_user(f"{x.name}-writer", (f"{x.name}:DEFAULT_GROUP:config/{x.data_id}", "rw"))
    for index in range(len(calls)):
        x.me.send("DELETE", CONFIG, **x.key)
        x.fill()
        method, path, fields = new_calls(x)[index]
        writer.send(method, path, **fields)


def test_a_review_refuses_the_direct_changes(site):
    x = Config(site)
    calls = new_calls(x)
    x.me.send("PUT", REVIEW, namespaceId=x.name)
    check_refused(x, site.author, calls)


def test_a_draft_changes_details_as_a_version(site):
    x = Config(site)
    x.require_review()
    x.submit(OLD, **OTHER, ifVersion=x.version())
    x.me.send("POST", f"{DRAFTS}/approve", id=x.draft, ifVersion=x.digest())
    check_formal(x, OLD, OTHER, "after the approval")
    check_equal(details_in_history(x, x.history(2)[-1]), [DETAILS, OTHER], "the details in the history")


def test_nacos_calls_take_the_version_too(site):
    for method, path, fields, wanted in (("POST", "/v1/cs/configs", {"content": MINE}, {**DETAILS, "content": MINE}),
                                         ("POST", CONFIG, {"content": MINE, **OTHER}, {**OTHER, "content": MINE}),
                                         ("DELETE", "/v1/cs/configs", {}, GONE), ("DELETE", CONFIG, {}, GONE)):
        x = Config(site)
        seen = x.version()
        a_publish(x)
        x.me.attempt(method, path, **x.key, **fields, ifVersion=seen).check_is_conflict()
        x.me.catch_up()
        done = x.me.send(method, path, **x.key, **fields, ifVersion=x.version())
        check_equal((x.formal(x.me), done.version), (wanted, x.version()), f"the result of {method} {path}")
