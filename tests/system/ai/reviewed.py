"""In a namespace with a review, clients only get what two users have seen."""

import contextlib
import itertools
import json
import re

from tests.harness import commands, web
from tests.harness.checks import check, check_equal
from tests.harness.nodes import AUTH_ON, CONFIGS
from tests.harness.sdk import Sdk
from tests.harness.users import add_user, create_admin
from tests.system.ai import as_configs
from tests.system.ai import resources as ai
from tests.system.ai.operated import digest_in, has, source_with
from tests.system.ai.registry import data_of, started
from tests.system.ai.resources import NAME, PROMPT, SKILLS, WORD, change, packed, skill, upload
from tests.system.guards.rows import http_rows

UNAPPROVED = "unapproved"


class Team:
    """ann and bob may change everything, and robot is exempt. Requests are robot's, unless in `acting`."""

    def __init__(self, run):
        self.node = started(run, AUTH_ON)
        admin = create_admin(self.node)
        self.tokens = {x: add_user(self.node, admin, x, ("public:*:*", "rw")) for x in ("ann", "bob", "robot")}
        self.tokens["nacos"] = admin
        for user in self.tokens:
            commands.run(self.node, "context", "add", user, self.node.address, "--user", user, text="secret\n",
                         server=False)
        self.run("nacos", "review", "on", "--exempt-users", "robot")
        self.node.token = self.tokens["robot"]

    def run(self, user, *words, **how):
        return commands.run(self.node, *words, "--context", user, "-n", "public", server=False, **how)

    @contextlib.contextmanager
    def acting(self, user):
        self.node.token = self.tokens[user]
        yield self.node
        self.node.token = self.tokens["robot"]


def add_draft(node, kind, text):
    if kind == PROMPT:
        return data_of(change(node, "POST", kind, "/draft", "tool", template=text))
    return data_of(ai.upload(node, kind, ai.packed(ai.files_with(kind, "tool", "", text))))


def replace_draft(node, kind, text):
    if kind == PROMPT:
        return data_of(change(node, "PUT", kind, "/draft", "tool", template=text))
    return data_of(ai.upload(node, kind, ai.packed(ai.files_with(kind, "tool", "", text)), overwrite="true"))


def state_of(node, kind):
    """Its details, or nothing."""
    status, text = node.request("GET", f"{ai.ADMIN}/{kind}{'/governance' * (kind == PROMPT)}", **{NAME[kind]: "tool"})
    return json.loads(text)["data"] if status == 200 else {}


def versions_in(state):
    return state.get("versionDetails") or state.get("versions", [])


def digest_of(node, kind):
    return "".join(x.get("digest", "") for x in versions_in(state_of(node, kind)))


# --- two users ---


def test_two_users_release_withdraw_and_delete(run):
    team = Team(run)
    for kind, word in WORD.items():
        name = f"{word}/tool"

        def command(user, verb, *words, **how):
            return team.run(user, "ai", verb, name, *words, **how)

        def check_serves(text, **query):
            has(ai.served_text(team.node, kind, "tool", **query), text)

        def check_needs_two(*words):
            before = ai.served_text(team.node, kind, "tool", label="stable")
            for _ in range(2):
                has(command("ann", *words, status=1), "is recorded", "another user")
            check_serves(before, label="stable")
            has(command("bob", "show"), "ann has asked to")
            command("bob", *words)

        has(command("ann", "publish", source_with(run, kind, "first"), status=1), "requires a review", "--draft")
        for text, served in (("first", "404"), ("second", "first")):
            command("ann", "publish", source_with(run, kind, f"{text}\n"), "--draft")
            has(shown := command("bob", "show"), "by ann", f"+ {text}\n")
            has(command("ann", "submit", "--digest", digest_in(shown), status=1), "another user")
            check_serves(served)
            command("bob", "submit", "--digest", digest_in(shown))
            check_serves(text)
        has(command("ann", "show"), "ann, approved by bob")

        for version, text in (("0.0.1", "first"), ("0.0.2", "second")):
            command("ann", "label", "stable", version)
            check_serves(text, label="stable")
        command("ann", "offline", "0.0.2")
        check_serves("404", label="stable")
        check_needs_two("online", "0.0.2")
        check_serves("second", label="stable")
        command("ann", "rollback")
        command("ann", "offline")
        check_serves("404")
        check_needs_two("online")
        check_serves("first")
        check_needs_two("remove")
        check_equal(ai.configs(team.node), {}, "what is left")


def test_an_approval_only_covers_what_was_shown(run):
    team = Team(run)

    def submit(user, kind, digest):
        with team.acting(user) as node:
            return change(node, "POST", kind, "/submit", "tool", digest=digest)[0]

    for kind in WORD:
        with team.acting("ann") as node:
            add_draft(node, kind, "harmless")
            shown = digest_of(node, kind)
            replace_draft(node, kind, "replaced")
        check_equal([submit("bob", kind, shown), submit("bob", kind, "")], [409, 403], "an old digest, and none")
        with team.acting("bob") as node:
            replace_draft(node, kind, "corrected")
        digest = digest_of(team.node, kind)
        check_equal([submit(x, kind, digest) for x in ("bob", "ann")], [403, 200], "the last editor, and the first")
        has(ai.served_text(team.node, kind, "tool"), "corrected")


def test_a_request_only_covers_the_same_call_on_the_same_state(run):
    team = Team(run)
    for number in (1, 2):
        team.run("robot", "ai", "publish", "prompt/tool", text="text")
        team.run("robot", "ai", "offline", "prompt/tool", f"0.0.{number}")
    team.run("ann", "ai", "online", "prompt/tool", "0.0.1", status=1)
    team.run("bob", "ai", "online", "prompt/tool", "0.0.2", status=1)
    team.run("ann", "ai", "remove", "prompt/tool", status=1)
    team.run("robot", "ai", "publish", "prompt/tool", text="newer")
    team.run("bob", "ai", "remove", "prompt/tool", status=1)
    check_equal(ai.versions_of(team.node, PROMPT, "tool"), {"0.0.1": "offline", "0.0.2": "offline", "0.0.3": "online"},
                "the versions")
    team.run("robot", "ai", "online", "prompt/tool", "0.0.1")
    team.run("robot", "ai", "remove", "prompt/tool")


# --- one user ---


def prepare(team, kind, author):
    """0.0.1 is online, and 0.0.2 withdrawn. 0.0.3 is a draft, which ann may only release if it is bob's.

    Without an author, there is no resource."""
    data_of(change(team.node, "DELETE", kind, "", "tool"))
    if author:
        for text in ("approved", UNAPPROVED):
            add_draft(team.node, kind, text)
            data_of(change(team.node, "POST", kind, "/submit", "tool"))
        data_of(change(team.node, "POST", kind, "/offline", "tool", version="0.0.2"))
        with team.acting(author) as node:
            add_draft(node, kind, UNAPPROVED if author == "ann" else "harmless")
    return state_of(team.node, kind)


def attempts(row, kind):
    """The parameters for a call, with all that any of them reads."""
    for version in ("0.0.2", "0.0.3", "0.0.4", ""):
        form = {NAME[kind]: "tool", "version": version, "targetVersion": version, "template": UNAPPROVED,
                "description": UNAPPROVED, "label": "latest", "labels": json.dumps({"latest": version}), "scope": "PUBLIC"}
        if row.path.endswith("/upload"):
            yield from ({**form, "online": a, "overwrite": b} for a, b in itertools.product(("true", "false"), repeat=2))
        elif row.path.endswith("/offline"):
            yield from (form, {**form, "version": "0.0.1", "replacement": version})
        else:
            yield form


def attempt(node, row, kind, form):
    if not row.path.endswith("/upload"):
        return node.send_form(row.method, row.target(), **form)
    files = ai.files_with(kind, "tool", form["version"], UNAPPROVED)
    body = web.multipart(file=ai.packed({path: re.sub(b"(Does|Reviews) things", UNAPPROVED.encode(), x)
                                         for path, x in files.items()}))
    return node.request(row.method, row.target(), {"Content-Type": web.MULTIPART}, body, **form)


def check_nothing_unapproved(node, kind, after):
    choices = [{}, {"label": "latest"}, *({"version": x["version"]} for x in versions_in(state_of(node, kind)))]
    served = [ai.served_text(node, kind, "tool", **x) for x in choices]
    served.append(node.request("GET", CONFIGS, dataId="tool.json", group="nacos-ai-prompt")[1])
    served.append(node.request("GET", f"{ai.CLIENT}/skills/search")[1])
    check(UNAPPROVED not in "".join(served), f"after {after}, clients get {served}")


def test_no_call_of_a_single_user_releases_a_content(run):
    team, statuses = Team(run), set()
    for kind, author in itertools.product(WORD, ("ann", "bob", None)):
        rows = [x for x in http_rows() if x.method != "GET" and f"/ai/{kind}" in x.path]
        check(len(rows) >= 22, f"only the calls {rows}")
        state = prepare(team, kind, author)
        for row in rows:
            for form in attempts(row, kind):
                with team.acting("ann") as node:
                    form["digest"] = digest_of(node, kind)
                    statuses |= {attempt(node, row, kind, form)[0] for _ in range(2)}  # a request needs a repetition
                    if state_of(node, kind) == state:
                        continue
                    check_nothing_unapproved(node, kind, f"{row} {form}")
                    change(node, "POST", kind, "/submit", "tool", digest=digest_of(node, kind))
                    check_nothing_unapproved(node, kind, f"{row} {form} and a submit")
                state = prepare(team, kind, author)
        check_nothing_unapproved(team.node, kind, "the calls that have changed no details")
    check({200, 403} <= statuses and max(statuses) < 500, f"the statuses {statuses}")


def test_a_single_user_changes_none_of_their_configurations(run):
    team = Team(run)
    for kind in WORD:
        prepare(team, kind, "ann")
    before, stored = ai.configs(team.node), as_configs.listed(team.node)
    with team.acting("ann") as node:
        sdk = Sdk(node, node.token)
        for config in stored:
            key = as_configs.key_of(config)
            config["nid"] = node.get(f"{as_configs.V3}/history/list", **key)["data"]["pageItems"][-1]["id"]
            for x in (*as_configs.requests_about(config, [x for x in as_configs.ROWS if x.method != "GET"]),
                      *as_configs.imports(config), *as_configs.clones(stored[0], key["group"], key["dataId"])):
                x.send(node.port, node.token)
            for call in ("ConfigPublishRequest", "ConfigRemoveRequest"):
                sdk.try_to_call(call, {**key, "content": UNAPPROVED})
            has(node.send_form("POST", CONFIGS, **key, content=UNAPPROVED)[1], "requires a review")
            check_equal(ai.configs(node), before, f"the configurations after the calls for {key}")
    for kind in WORD:
        check_nothing_unapproved(team.node, kind, "direct changes")


def test_odd_bytes_and_invisible_characters_hide_nothing_from_the_approver(run):
    team = Team(run)
    files = skill("a", files={"run.sh": b"echo other # caf\xe9\n", "logo.png": bytes(range(256))})
    files["SKILL.md"] += "Other steps\0\U000e0041\n".encode()
    with team.acting("ann") as node:
        data_of(upload(node, SKILLS, packed(files)))
    shown = team.run("bob", "ai", "show", "skill/a")
    for text in ("echo other", "Other steps?<U+E0041>", "logo.png\nbinary, with 256 bytes"):
        check(text in shown, shown)


def test_no_draft_deletes_a_version_to_make_room(run):
    team = Team(run)
    for number in range(200):
        data_of(change(team.node, "POST", PROMPT, "", "a", version=f"1.0.{number}", template="text"))
    with team.acting("ann") as node:
        data_of(change(node, "POST", PROMPT, "/offline", "a", version="1.0.7"))
        status, text = change(node, "POST", PROMPT, "/draft", "a", template="text")
    check(status == 403 and "without deleting 1.0.7" in text, text)
