"""`nacre bridge ai` with a second nacre that plays Nacos, and with the recorded answers of Nacos 3.2.4."""

import json
import os
import pathlib

from tests.harness.checks import check, check_equal
from tests.harness.program import main
from tests.system.ai import resources as ai
from tests.system.ai.registry import data_of
from tests.system.bridge.site import READY, UNHEALTHY, Site

RECORDED = pathlib.Path(__file__).parents[1] / "recorded/nacos-3.2.4/ai"
LATEST_PROMPT = {"dataId": "greeting.json", "group": "nacos-ai-prompt"}
LARGE = ai.skill("large", files={"data": os.urandom(5_000_000), "empty": b""})


def copy(site, wanted=0, password="first"):
    status, output = site.command("bridge", "ai", "--include-private", text=f"{password}\n")
    check_equal(status, wanted, output)
    return output


def check_same(site, *all_resources):
    for kind, name in all_resources:
        ours, theirs = (ai.as_served(x, kind, name) for x in (site.nodes[0], site.nacos))
        check(ours == theirs, f"{kind} {name} differs")


def history_of_latest_prompt(node):
    return node.get("/nacos/v1/cs/history", search="accurate", **LATEST_PROMPT)["totalCount"]


def with_a_second_nacre(site):
    nacos, node = site.nacos, site.nodes[0]
    for version in ("1.0.0", "1.2.0", "1.1.0"):
        ai.release_prompt(nacos, "greeting", version, f"Hello {version}", variables='[{"name":"a"}]', bizTags="x,y")
        ai.release(nacos, ai.SKILLS, ai.packed(ai.skill("pdf", version, {"a/b.bin": b"\0\xff"})))
    data_of(ai.change(nacos, "PUT", ai.SKILLS, "/labels", "pdf", labels='{"stable":"1.0.0","old":"1.2.0"}'))
    data_of(ai.change(nacos, "POST", ai.SKILLS, "/offline", "pdf", version="1.2.0"))
    data_of(ai.upload(nacos, ai.SKILLS, ai.packed(ai.skill("pdf", "2.0.0"))))
    ai.release(nacos, ai.SKILLS, ai.packed(LARGE))
    ai.release(nacos, ai.SPECS, ai.packed(ai.agent_spec("代码 审查")))
    everything = [(ai.PROMPT, "greeting"), (ai.SKILLS, "pdf"), (ai.SKILLS, "large"), (ai.SPECS, "代码 审查")]

    site.add_bridge()
    site.await_status(READY)
    history = history_of_latest_prompt(nacos)
    check("must be its administrator" in copy(site, 1, "wrong"), "the refusal")
    check("copied 9 versions of 4 " in (output := copy(site)), output)
    check_same(site, *everything)
    check_equal([history_of_latest_prompt(x) for x in (nacos, node)], [history, 1], "changes that listeners see")

    data_of(ai.change(nacos, "POST", ai.SKILLS, "/submit", "pdf"))
    data_of(ai.upload(nacos, ai.SKILLS, ai.packed(ai.skill("pdf", "3.0.0"))))
    copy(site)
    check_same(site, *everything)
    check("copied 0 versions" in copy(site), "a copy without changes")

    data_of(ai.change(nacos, "DELETE", ai.SKILLS, "", "large"))
    data_of(ai.change(nacos, "DELETE", ai.PROMPT, "", "greeting"))
    ai.release_prompt(nacos, "greeting", "1.0.0", "Anew")
    output = copy(site)
    for deleted in ("Skill large in", "Prompt greeting 1.2.0"):
        check(f"stays in nacre: {deleted}" in output, output)
    check(b"Anew" in ai.as_client(node, ai.PROMPT, "greeting").body, "a version that was made anew")

    data_of(ai.change(node, "PUT", ai.SKILLS, "/labels", "pdf", labels='{"stable":"1.1.0"}'))
    data_of(ai.change(nacos, "DELETE", ai.SKILLS, "/draft", "pdf"))
    ai.release(nacos, ai.SKILLS, ai.packed(ai.skill("pdf", "4.0.0")))
    check("its states and labels stay: Skill pdf" in copy(site), "a skill that was changed in nacre")
    check_equal(ai.details(node, ai.SKILLS, "pdf")["labels"], {"stable": "1.1.0", "latest": "2.0.0"}, "its labels")
    check_equal(ai.downloaded(node, "pdf", version="4.0.0"), ai.skill("pdf", "4.0.0"), "its new version")
    for side in (node, nacos):
        ai.release_prompt(side, "greeting", "2.0.0", side.address)
    check("greeting 2.0.0 in public: nacre has this version with another" in copy(site, UNHEALTHY), "a conflict")
    data_of(ai.change(nacos, "DELETE", ai.PROMPT, "", "greeting"))


def with_a_skill_that_is_made_anew(site):
    nacos, node = site.nacos, site.nodes[0]
    old, new = ai.skill("doc", "1.0.0"), ai.skill("doc", "1.0.0", {"new": b"text"})
    ai.release(nacos, ai.SKILLS, ai.packed(old))
    data_of(ai.change(nacos, "PUT", ai.SKILLS, "/labels", "doc", labels='{"stable":"1.0.0","gone":"1.0.0"}'))
    copy(site)
    data_of(ai.change(nacos, "PUT", ai.SKILLS, "/labels", "doc", labels='{"stable":"1.0.0"}'))
    copy(site)
    check_same(site, (ai.SKILLS, "doc"))

    data_of(ai.change(nacos, "DELETE", ai.SKILLS, "", "doc"))
    data_of(ai.upload(nacos, ai.SKILLS, ai.packed(new)))
    check("not copied: Skill doc 1.0.0 in public: it is a draft" in (output := copy(site, UNHEALTHY)), output)
    check_equal(ai.downloaded(node, "doc", label="stable"), old, "the skill while Nacos has only a draft")
    data_of(ai.change(nacos, "POST", ai.SKILLS, "/submit", "doc"))
    copy(site)
    check_equal(ai.downloaded(node, "doc"), new, "the skill after its release")
    check_same(site, (ai.SKILLS, "doc"))


def recorded_answers():
    """For each path, the first answer in the life cycles that shows an online version."""
    found = {}
    for file in RECORDED.glob("*-life-cycle.json"):
        is_online = False
        for step in json.loads(file.read_text())["steps"]:
            request, response = step["request"], step["response"]
            is_online = is_online or (request["path"].endswith("/submit") and response["status"] == 200)
            has_items = '"pageItems": []' not in json.dumps(response)
            is_wanted = is_online or request["path"].endswith("/list")
            if is_wanted and has_items and request["method"] == "GET" and response["status"] == 200:
                found.setdefault(request["path"], response)
    return found


def with_recorded_answers(site):
    node, recorded = site.nodes[0], recorded_answers()

    def body_of(target):
        return json.dumps(recorded[target.partition("?")[0]]["json"]).encode()

    site.link.answer(lambda x: b"{}" if "/skills/version" in x else body_of(x), ai.ADMIN)
    check("not copied: Skill pdf-tools 1.0.0" in copy(site, UNHEALTHY), "an unreadable version")
    site.link.answer(body_of, ai.ADMIN)
    check("private in Nacos" in copy(site), "the warning")
    files = {x: text.encode() for x, text in recorded[f"{ai.CLIENT}/skills"]["zip"].items()}
    check_equal(ai.unpacked(ai.as_client(node, ai.SKILLS, "pdf-tools", label="latest").body), files, "the skill")
    for kind, name, fields in ((ai.PROMPT, "support", ("version", "template", "variables")),
                               (ai.SPECS, "reviewer", ("description", "content"))):
        ours, theirs = json.loads(ai.as_client(node, kind, name).body), recorded[f"{ai.CLIENT}/{kind}"]["json"]
        check_equal([ours["data"][x] for x in fields], [theirs["data"][x] for x in fields], kind)
    contents = [{key: x["content"] for key, x in one["data"]["resource"].items()} for one in (ours, theirs)]
    check_equal(contents[0], contents[1], "the files of the AgentSpec")


def test(run):
    site = Site(run)
    site.start()
    with_a_second_nacre(site)
    with_a_skill_that_is_made_anew(site)
    with_recorded_answers(site)


if __name__ == "__main__":
    main(test, __doc__)
