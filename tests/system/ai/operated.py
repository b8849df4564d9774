"""The commands `nacre ai`."""

import concurrent.futures
import json
import re

from tests.harness import commands
from tests.harness.checks import check, check_equal
from tests.harness.commands import NOT_FOUND
from tests.harness.nodes import CONFIGS
from tests.system.ai import resources as ai
from tests.system.ai.kept_resources import files_in
from tests.system.ai.registry import started
from tests.system.ai.resources import PROMPT, SKILLS, SPECS, WORD

WRONG_USAGE = 2


def has(output, *texts):
    check(all(x in output for x in texts), f"one of {texts} is missing in:\n{output}")


def command(node, *words, **how):
    return commands.run(node, "ai", *words, **how)


def written(run, files):
    """@returns a new folder"""
    folder = run.new_folder("files")
    for path, content in files.items():
        (folder / path).parent.mkdir(parents=True, exist_ok=True)
        (folder / path).write_bytes(content)
    return folder


def source_with(run, kind, text):
    """What `ai publish` takes for the next version of `tool`."""
    if kind == PROMPT:
        return written(run, {"template": text.encode()}) / "template"
    return written(run, ai.files_with(kind, "tool", "", text))


def digest_in(output):
    return re.search(r"Digest: (\w+)", output)[1]


def check_life_cycle(run, kind):
    node, name = started(run), f"{WORD[kind]}/tool"

    def check_serves(text, **query):
        has(ai.served_text(node, kind, "tool", **query), text)

    for number, text in enumerate(("first", "second"), 1):
        output = command(node, "publish", name, source_with(run, kind, f"{text}\n"), "--message", f"the {text} try")
        has(output, f"published: {name} 0.0.{number}")
        check_serves(text)
    has(command(node, "publish", name, source_with(run, kind, "third\n"), "--draft"), f"draft: {name} 0.0.3")
    check_serves("second")
    has(command(node, "publish", name, source_with(run, kind, "other"), "--draft", status=1), "already the draft")
    for label, version in (("old", "0.0.1"), ("stable", "0.0.2")):
        command(node, "label", name, label, version)
    check(re.search(rf"{name} +0\.0\.2 +old=0\.0\.1, stable=0\.0\.2 +0\.0\.3 ", x := command(node, "list")), x)
    shown = command(node, "show", name)
    has(shown, "Clients get 0.0.2", "the first try", "stable points to 0.0.2", "- second\n+ third\n")
    has(commands.run(node, "changes"), "stable points to 0.0.2")

    has(command(node, "submit", name, status=1), f"--digest {digest_in(shown)}")
    command(node, "submit", name, "--digest", "0" * 32, status=1)
    check_serves("second")
    command(node, "submit", name, "--digest", digest_in(shown))
    check_serves("third")
    command(node, "label", name, "stable", "0.0.3")
    has(command(node, "rollback", name), "0.0.3 is offline", "Clients get 0.0.2")
    check_equal(ai.details(node, kind, "tool")["labels"], {"old": "0.0.1", "stable": "0.0.2", "latest": "0.0.2"},
                "the labels after the rollback")
    check_serves("404", version="0.0.3")
    has(command(node, "label", name, "stable", "0.0.3", status=1), "is offline")

    has(command(node, "offline", name, "0.0.2"), "the label stable get an error")
    check_serves("first")  # not the version that was rolled back
    has(command(node, "rollback", name, status=1), "no earlier version")
    command(node, "online", name, "0.0.2")
    check_serves("second", label="stable")
    command(node, "offline", name, "", status=WRONG_USAGE)
    has(command(node, "offline", name), "clients get no version")
    check_serves("404")
    command(node, "online", name)
    command(node, "label", name, "old", "--remove")
    check_equal(sorted(ai.details(node, kind, "tool")["labels"]), ["latest", "stable"], "the labels")

    command(node, "publish", name, source_with(run, kind, "fourth"), "--draft")
    command(node, "remove", name, "--draft")
    check_equal(ai.versions_of(node, kind, "tool"), {"0.0.1": "online", "0.0.2": "online", "0.0.3": "offline"},
                "the versions")
    command(node, "remove", name, "--draft", status=NOT_FOUND)
    command(node, "remove", name)
    check_equal(ai.configs(node), {}, "what is left")
    for word in ("show", "submit", "rollback", "offline", "online", "remove"):
        command(node, word, name, status=NOT_FOUND)


def test_the_commands_for_a_prompt(run):
    check_life_cycle(run, PROMPT)


def test_the_commands_for_a_skill(run):
    check_life_cycle(run, SKILLS)


def test_the_commands_for_an_agent_spec(run):
    check_life_cycle(run, SPECS)


def test_a_folder_and_an_archive_are_published(run):
    node = started(run)
    more = {"scripts/__init__.py": b"", "参考/data.bin": bytes(range(256))}
    for kind, main in ((SKILLS, ai.skill("tool", "")), (SPECS, ai.agent_spec("tool"))):
        [main_path], files = main, main | more
        folder = written(run, files | {".git/config": b"private", "scripts/__pycache__/a.pyc": b"cached"})
        archive = written(run, {"tool.zip": ai.packed(files, "tool/")}) / "tool.zip"
        for source, wanted in ((folder, files), (archive, files)):
            command(node, "publish", f"{WORD[kind]}/tool", source)
            if kind == SKILLS:
                check_equal(ai.downloaded(node, "tool"), wanted, f"the skill from {source}")
            else:
                served = node.get(f"{ai.CLIENT}/{SPECS}", name="tool")["data"]
                check_equal({main_path: served["content"].encode(), **files_in(served["resource"])}, wanted,
                            f"the AgentSpec from {source}")


def test_a_prompt_keeps_its_variables_and_a_colleagues_draft(run):
    node, variables = started(run), [{"name": "n", "defaultValue": "3"}]
    command(node, "publish", "prompt/翻译", "--version", "1.0.0", "--variables", json.dumps(variables), text="一")
    command(node, "publish", "prompt/翻译", "--draft", text="二")
    command(node, "publish", "prompt/翻译", text="\ufeff三")
    served = node.get(f"{ai.CLIENT}/prompt", promptKey="翻译")["data"]
    check_equal([served[x] for x in ("version", "template", "variables")], ["1.0.2", "三", variables], "the prompt")
    check_equal(ai.versions_of(node, PROMPT, "翻译")["1.0.1"], "draft", "the state of the draft")


def test_each_of_several_publishers_learns_its_own_version(run):
    node, texts = started(run), [f"text {x}" for x in "abcd"]
    sources = [source_with(run, SKILLS, x) for x in texts]
    with concurrent.futures.ThreadPoolExecutor(len(texts)) as threads:
        outputs = list(threads.map(lambda x: command(node, "publish", "skill/tool", x), sources))
    for text, output in zip(texts, outputs):
        has(ai.served_text(node, SKILLS, "tool", version=re.search(r"tool (\S+)\. ", output)[1]), text)


def test_wrong_files_publish_nothing(run):
    node = started(run)
    with_link = written(run, ai.skill("tool"))
    (with_link / "linked.md").symlink_to("SKILL.md")
    for name, source, reason in (
        ("skill/tool", with_link, "linked.md is a link"),
        ("skill/tool", written(run, ai.skill("other")), "these files have the name"),
        ("skill/tool", written(run, {}), "the folder is empty"),
        ("agentspec/tool", written(run, ai.skill("tool")), "manifest.json"),
        ("prompt/tool", written(run, {"text": "你好".encode("gbk")}) / "text", "Save it as UTF-8"),
        ("skill/tool", written(run, ai.skill("tool")) / "SKILL.md", "not a ZIP file"),
        ("skill/tool", written(run, ai.skill("tool", files={"app/.env": b"KEY=1"})), "app/.env may have secrets"),
    ):
        has(command(node, "publish", name, source, status=1), reason)
    command(node, "publish", "tool", text="text", status=WRONG_USAGE)
    check_equal(ai.configs(node), {}, "what is stored")


def test_the_commands_keep_to_their_namespace(run):
    node = started(run)
    commands.run(node, "namespaces", "add", "prod")
    for kind in WORD:
        command(node, "publish", f"{WORD[kind]}/tool", source_with(run, kind, "text"), "-n", "prod")
    check_equal(command(node, "list", "-n", "prod", "-o", "name").split(), [f"{x}/tool" for x in WORD.values()], "names")
    check_equal([command(node, "list", "-o", "name"), command(node, "list", "other", "-n", "prod", "-o", "name")],
                ["", ""], "other lists")
    has(node.request("GET", CONFIGS, dataId="tool.json", group="nacos-ai-prompt", tenant="prod")[1], "text")
    command(node, "publish", "prompt/tool", "-n", "prdo", text="text", status=NOT_FOUND)
