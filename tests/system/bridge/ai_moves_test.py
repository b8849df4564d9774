"""Prompts, skills and AgentSpecs move completely from a model of Nacos 3.2.4, which stays unchanged."""

import concurrent.futures
import hashlib
import json
import sys

from tests.harness import commands
from tests.harness.cases import add_names, cases_of, run_cases
from tests.harness.checks import check, check_equal, wait_for
from tests.harness.nodes import CONFIGS
from tests.harness.program import main
from tests.system.ai import resources as ai
from tests.system.ai.registry import data_of, play, started
from tests.system.ai.resources import PROMPT, SKILLS, SPECS, change, skill
from tests.system.bridge.ai_model import LATEST_PROMPTS, PASSWORD, AiModel, AiMove, is_file_of_nacos
from tests.system.bridge.site import READY, UNHEALTHY, Site
from tests.system.bridge.verdicts import BRIDGES, codes_in

ALL = "--include-private"
NOT_COMPARED = "ai-not-compared"
WITH_EMPTY_FILE = {"scripts/__init__.py": b"", "参考/说明.md": "你好".encode()}


def has(output, *texts):
    check(all(x in output for x in texts), f"one of {texts} is missing in:\n{output}")


def check_same(node, nacos, *resources):
    for kind, name in resources:
        check_equal(ai.as_served(node, kind, name), ai.as_served(nacos, kind, name), f"{kind} {name}")


def check_finishes(move):
    output = move.command("finish")
    check("Nacos can be stopped" in output and "warning" not in output, output)
    return output


def content(side, data_id, group=LATEST_PROMPTS):
    return side.request("GET", CONFIGS, dataId=data_id, group=group)[1]


# --- what is copied ---


def test_private_ones_are_only_copied_on_request(run):
    move = AiMove(run)
    move.model.release_prompt("support", "1.0.0", "Hello")
    move.model.release(SKILLS, "own", skill("own"), is_private=True)
    move.model.release(SPECS, "mine", ai.agent_spec("mine"), is_private=True)
    move.model.release(SKILLS, "shared", skill("shared"))
    move.add_bridge()
    withheld = [f"may be private in Nacos: {x} in public" for x in ("Prompt support", "Skill own", "AgentSpec mine")]
    has(move.copy(status=UNHEALTHY), *withheld, ALL)
    check_equal(set(move.data_of(move.node)), {("nacre-skill", "shared"), ("nacre-skill-version", "shared:1.0.0")},
                "what nacre has")
    has(move.copy(ALL), "warning: 3 of them may be private", "read or change")
    check_same(move.node, move.nacos, (PROMPT, "support"), (SKILLS, "own"), (SPECS, "mine"))

    move.model.release_prompt("support", "2.0.0", "Secret")
    has(move.copy(status=UNHEALTHY), "may be private in Nacos: Prompt support in public: 2.0.0 is online")
    check_equal(list(ai.versions_of(move.node, PROMPT, "support")), ["1.0.0"], "the versions without the option")


def test_scanned_versions_that_nacos_has_not_released_stay_behind(run):
    move = AiMove(run)
    move.model.release(SKILLS, "pdf", skill("pdf"))
    for name, result in (("pdf", "REJECTED"), ("harmful", "REJECTED"), ("waiting", "APPROVED")):
        move.model.scan_skill(name, "2.0.0", result)
    move.add_bridge()
    output = move.copy()
    check_equal(ai.names(move.node, SKILLS), ["pdf"], "the skills")
    check_equal(ai.versions_of(move.node, SKILLS, "pdf"), {"1.0.0": "online"}, "the versions")
    left_out = ["pdf 2.0.0 in public: rejected", "harmful 2.0.0 in public: rejected", "waiting 2.0.0 in public: reviewed"]
    has(output, *left_out)
    has(check_finishes(move), *(f"stays behind: Skill {x}" for x in left_out))


def test_a_dry_run_lists_the_changes_and_makes_none(run):
    move = AiMove(run)
    move.model.release_prompt("support", "1.0.0", "Hello")
    for version in ("1.0.0", "2.0.0"):
        move.model.release(SKILLS, "pdf", skill("pdf", version))
    move.add_bridge()

    def check_lists(*changes):
        before = [move.data_of(x) for x in (move.node, move.nacos)]
        has(move.copy(ALL, "--dry-run"), *changes, "would copy")
        check_equal([move.data_of(x) for x in (move.node, move.nacos)], before, "both sides after the dry run")
        has(move.copy(ALL), *changes)

    check_lists("Prompt support in public: 1.0.0 is online", "Skill pdf in public: 1.0.0 is online, 2.0.0 is online")
    data_of(change(move.nacos, "PUT", PROMPT, "/label", "support", label="stable", version="1.0.0"))
    data_of(change(move.nacos, "POST", SKILLS, "/offline", "pdf", version="1.0.0"))
    check_lists("Prompt support in public: stable points to 1.0.0\n", "Skill pdf in public: 1.0.0 is offline\n")
    check(move.copy(ALL, "--dry-run").startswith("would copy 0 versions"), "a dry run without changes")


# --- what is exchanged ---


def test_the_files_of_nacos_are_not_exchanged(run):
    move = AiMove(run)
    move.model.release(SKILLS, "pdf", skill("pdf", files=WITH_EMPTY_FILE))
    move.model.release(SKILLS, "large", skill("large", files={f"{x}.md": b"x" for x in range(30)}))
    move.model.release(SPECS, "审查", ai.agent_spec("审查", WITH_EMPTY_FILE))
    move.model.release_prompt("support", "1.0.0", "Hello")
    move.add_bridge()
    check_equal(move.data_of(move.node), {}, "what nacre has")
    move.await_obstacles(NOT_COMPARED)
    move.model.remove(SKILLS, "large")
    move.exchange()
    check(not move.await_obstacles(NOT_COMPARED)["heldConfigurations"], "a deleted skill counts as a mass removal")

    theirs = move.data_of(move.nacos)
    files = [x for x in theirs if is_file_of_nacos(x)]
    for group, data_id in files:
        move.node.publish(data_id, "left by an import", group=group)
    move.exchange()
    has(commands.run(move.node, "ai", "clean"), f"removed {len(files)} configurations")
    move.exchange()
    check_equal([move.data_of(x) for x in (move.nacos, move.node)], [theirs, {}], "both sides after the removal")
    move.copy(ALL)
    check_finishes(move)


def test_leftovers_are_removed_without_a_bridge(run):
    """Earlier releases have also written the latest version of a prompt under a name that no reader accepts."""
    node = started(run, "nacos.core.param.check.enabled=false")
    for key in ("support", "翻译"):
        ai.release_prompt(node, key, "1.0.0", "Hello")
    node.publish("app.yaml", "a: 1", group="skill_center")
    node.publish("其他.json", "of a user", group=LATEST_PROMPTS)
    kept = ai.configs(node)
    node.publish("skill_index.json", "{}", group="skill_pdf")
    node.publish("翻译.json", "{}", group=LATEST_PROMPTS, appName=hashlib.md5("翻译".encode()).hexdigest())
    before = ai.configs(node)

    status, text = node.request("DELETE", "/nacre/admin/ai/leftovers", dryRun="true")
    check_equal((status, json.loads(text), ai.configs(node)), (200, {"configurations": 2}, before), "a dry run")
    has(commands.run(node, "ai", "clean"), "removed 2 configurations")
    check_equal(ai.configs(node), kept, "what stays")
    for key in ("support", "翻译"):
        has(ai.served_text(node, PROMPT, key), "Hello")


def test_a_client_that_asks_for_a_private_file_gets_no_copy(run):
    move = AiMove(run)
    move.model.release_prompt("support", "1.0.0", "Hello")
    move.model.release(SKILLS, "pdf", skill("pdf"), is_private=True)
    move.add_bridge()
    for group, data_id in move.data_of(move.nacos):
        check_equal(move.node.request("GET", CONFIGS, dataId=data_id, group=group)[0], 404, f"{group}@@{data_id}")
    move.nacos.publish("ordinary", "text", group="marks")
    wait_for(lambda: content(move.node, "ordinary", "marks") == "text", "a later request has led to its copy")
    move.exchange()
    check_equal(move.data_of(move.node), {}, "what nacre has")


def test_similar_names_of_users_are_exchanged(run):
    move = AiMove(run)
    move.model.release_prompt("support", "1.0.0", "Hello")
    keys = [("app.yaml", "skill_center"), ("app.yaml", "skill_enc.center"), ("plain.json", LATEST_PROMPTS)]
    for data_id, group in keys:
        move.nacos.publish(data_id, "theirs", group=group)
    move.add_bridge()
    for data_id, group in keys:
        wait_for(lambda: content(move.node, data_id, group) == "theirs", f"nacre has {group}@@{data_id}")
        move.node.publish(data_id, "ours", group=group)
        wait_for(lambda: content(move.nacos, data_id, group) == "ours", f"Nacos has the change of {group}@@{data_id}")
    has(commands.run(move.node, "ai", "clean"), "removed 0 configurations")
    data_of(change(move.node, "POST", PROMPT, "/draft", "plain", template="Trial"))
    move.nacos.publish("plain.json", "newer", group=LATEST_PROMPTS)
    wait_for(lambda: content(move.node, "plain.json") == "newer", "a draft of that name doesn't stop the exchange")


def test_a_trial_of_a_prompt_in_nacre_never_reaches_nacos(run):
    move = AiMove(run)
    move.model.release_prompt("support", "1.1.0", "Hello")
    move.add_bridge()
    move.copy(ALL)
    theirs, latest = move.data_of(move.nacos), content(move.nacos, "support.json")
    check_equal(content(move.node, "support.json"), latest, "what listeners get in nacre")
    ai.release_prompt(move.node, "support", "9.0.0", "Trial")
    move.exchange()
    check_equal(move.data_of(move.nacos), theirs, "Nacos after the trial")
    has(content(move.node, "support.json"), "Trial")
    data_of(change(move.node, "DELETE", PROMPT, "", "support"))
    move.exchange()
    move.copy(ALL)
    move.exchange()
    check_equal(move.data_of(move.nacos), theirs, "Nacos after the deletion")
    check_equal(content(move.node, "support.json"), latest, "what listeners get after the second copy")
    check_finishes(move)


def test_prompts_with_chinese_names_block_nothing(run):
    move = AiMove(run)
    move.model.release_prompt("翻译", "1.0.0", "你好")
    for key in ("客服助手", "résumé"):
        ai.release_prompt(move.node, key, "1.0.0", "Own")
    move.add_bridge()
    move.copy(ALL)
    check_finishes(move)
    check_same(move.node, move.nacos, (PROMPT, "翻译"))
    check_equal([x for x in ai.configs(move.node) if x[0] == LATEST_PROMPTS], [], "names that nobody could read")


def test_an_unreadable_name_is_forgotten_when_it_is_gone(run):
    move = AiMove(run)
    move.add_bridge()
    move.link.refuse(400, path="dataId=unreadable")
    move.nacos.publish("unreadable", "text")
    move.compare()
    wait_for(lambda: "unreadable" in move.node.request("GET", BRIDGES)[1], "the reading has failed")
    check_equal(move.nacos.request("DELETE", CONFIGS, dataId="unreadable", group="G")[0], 200, "the removal")
    move.compare()
    wait_for(lambda: "unreadable" not in move.node.request("GET", BRIDGES)[1], "the name is forgotten")
    check_finishes(move)


# --- the end of the move ---


def test_finish_refuses_a_missing_or_stale_copy(run):
    move = AiMove(run)
    for version in ("1.0.0", "2.0.0"):
        move.model.release(SKILLS, "pdf", skill("pdf", version))
        move.model.release_prompt("support", version, f"Hello {version}")
    move.add_bridge()
    has(move.command("finish", status=UNHEALTHY), "--waive ai-differences,ai-private,")
    has(move.command("status"), "Nacos can't be stopped yet", NOT_COMPARED)
    for edit, text in (
        (lambda: change(move.nacos, "POST", SKILLS, "/offline", "pdf", version="2.0.0"), "2.0.0 is offline"),
        (lambda: change(move.nacos, "PUT", PROMPT, "/label", "support", label="stable", version="1.0.0"), "stable points"),
        (lambda: move.model.release_prompt("new", "1.0.0", "New"), "Prompt new in public"),
    ):
        move.copy(ALL)
        edit()
        has(move.command("finish", status=UNHEALTHY), text)
    check(not move.verdict()["finished"], "a refusal has finished the move")
    move.copy(ALL)
    check("run nacre bridge ai" not in check_finishes(move), "a reminder after the comparison")
    check_same(move.node, move.nacos, (SKILLS, "pdf"), (PROMPT, "support"), (PROMPT, "new"))


def test_finish_finds_resources_that_the_bridge_has_not_listed(run):
    move = AiMove(run)
    move.add_bridge()
    move.command("pause")
    move.model.release(SKILLS, "pdf", skill("pdf"))
    has(move.command("finish", "--waive", "paused,not-compared", status=UNHEALTHY), "ai-differences: ", "Skill pdf")


def test_finish_names_an_ordinary_configuration_with_the_name_of_a_draft(run):
    move = AiMove(run)
    move.nacos.publish("plain.json", "ordinary", group=LATEST_PROMPTS)
    data_of(change(move.nacos, "POST", PROMPT, "/draft", "plain", template="text"))
    move.model.store_files(PROMPT, "plain", "0.0.1", {"content.json": b"text"})
    move.add_bridge()
    move.copy(ALL)
    has(move.command("finish", status=UNHEALTHY), "plain.json", "--waive not-copied,")
    move.command("finish", "--waive", "not-copied")


def check_obstacle(run, code, cause, password=PASSWORD):
    """The call and the command have only this obstacle, with the same text, until it is waived."""
    move = AiMove(run, has_login=True)
    for name in ("pdf", "doc"):
        move.model.release(SKILLS, name, skill(name))
    move.add_bridge()
    move.copy()
    cause(move)
    others = {"ai-differences", "ai-private", "ai-conflicts"} - {code}
    refusal = move.command("finish", "--waive", ",".join(others), status=UNHEALTHY, typed=f"{password}\n")
    move.await_obstacles(NOT_COMPARED)  # the comparison of `finish` may still run
    status, answer = move.take_over(*others, username="nacos", password=password)
    check_equal((status, codes_in(answer)), (409, {code}), "the answer of the take-over")
    has(refusal, f"  {code}: {answer['obstacles'][0]['text']}\n", f"--waive {code},")
    check(not move.verdict()["finished"], "a refusal has finished the move")
    has(move.command("finish", "--waive", code, typed=f"{password}\n"), f"warning: {code}: ", "Nacos can be stopped")
    check(move.await_obstacles()["finished"], "the move is not finished")
    check_equal(move.take_over(code, username="nacos", password=password)[0], 200, "the status with the waiver")
    return answer["obstacles"][0]


def test_the_obstacle_without_a_password(run):
    check_obstacle(run, NOT_COMPARED, lambda move: None, password="")


def test_the_obstacle_of_a_difference(run):
    found = check_obstacle(run, "ai-differences", lambda move: move.model.release(SKILLS, "pdf", skill("pdf", "2.0.0")))
    has(found["text"], "Skill pdf in public: 2.0.0 is online")


def test_the_obstacle_of_a_private_prompt(run):
    found = check_obstacle(run, "ai-private", lambda move: move.model.release_prompt("support", "1.0.0", "Hello"))
    has(found["text"], "Prompt support in public")


def test_the_obstacle_of_conflicts(run):
    def cause(move):
        move.model.remove(SKILLS, "pdf")
        data_of(change(move.node, "POST", SKILLS, "/offline", "doc", version="1.0.0"))

    check_equal(check_obstacle(run, "ai-conflicts", cause)["count"], 2, "the number of conflicts")


def test_a_list_that_loses_a_name_between_its_pages_is_no_complete_copy(run):
    move = AiMove(run)
    move.add_bridge()
    page = {"totalCount": 1, "pageNumber": 1, "pagesAvailable": 1, "pageItems": []}
    move.link.answer(lambda _: json.dumps({"code": 0, "data": page}).encode(), "/ai/skills/list")
    has(move.copy(status=UNHEALTHY), "Skill in public has changed while it was read")


def test_a_site_with_600_skills_moves_by_the_guide(run):
    site = Site(run)
    site.start()
    nacos, node, model = site.nacos, site.nodes[0], AiModel(site.nacos, site.link)
    names = [f"skill-{x}" for x in range(600)]
    private, with_rejection = names[::7], names[::50]

    def add(name):
        model.release(SKILLS, name, skill(name, files=WITH_EMPTY_FILE), name in private)
        if name in with_rejection:
            model.scan_skill(name, "2.0.0", "REJECTED")

    def operate(*words):
        status, output = site.command("bridge", *words, text="first\n")
        check_equal(status, 0, output)
        return output

    with concurrent.futures.ThreadPoolExecutor(8) as threads:
        list(threads.map(add, names))
    for key in ("support", "翻译"):
        model.release_prompt(key, "1.0.0", "你好")
    model.release(SPECS, "代码 审查", ai.agent_spec("代码 审查", WITH_EMPTY_FILE), is_private=True)
    nacos.publish("app.yaml", "a: 1", group="skill_center")
    theirs = ai.configs(nacos)

    site.add_bridge()
    site.await_status(READY)
    has(operate("ai", ALL), "copied 603 versions of 603 ")
    output = operate("finish")
    check("Nacos can be stopped" in output and "warning" not in output, output)
    check_equal(output.count(": rejected\n"), len(with_rejection), "the rejected versions that stay behind")
    operate("remove")

    check(ai.configs(nacos) == theirs, "the data of Nacos has changed")
    ours = ai.configs(node)
    check_equal({x for x in ours if not x[0].startswith("nacre-")},
                {("skill_center", "app.yaml"), (LATEST_PROMPTS, "support.json")}, "the ordinary configurations")
    check_equal(len(ours), 2 + 2 * 603, "the number of configurations")
    for name in names:
        check_equal(ai.downloaded(node, name), skill(name, files=WITH_EMPTY_FILE), name)
    check_same(node, nacos, (PROMPT, "support"), (PROMPT, "翻译"), (SPECS, "代码 审查"))


def test(run):
    run_cases(cases_of(sys.modules[__name__], names=run.options.names), lambda case: play(run, case))


if __name__ == "__main__":
    main(test, __doc__, add_names)
