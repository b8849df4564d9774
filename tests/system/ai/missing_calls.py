"""The calls of Nacos that nacre lacks."""

import json

from tests.harness.checks import check, check_equal
from tests.harness.nodes import AUTH_ON
from tests.system.ai.registry import started
from tests.system.ai.resources import PROMPT, SKILLS, SPECS, change, configs, release_prompt

REASONS = {
    "admin/ai/skills/upload/batch": "one ZIP archive",
    "console/ai/skills/upload/precheck": "one ZIP archive",
    "admin/ai/skills/redraft": "no such call",
    "admin/ai/prompt/redraft": "no such call",
    "admin/ai/agentspecs/version/meta": "no such call",
    "admin/ai/prompt/version/download": "no such call",
    "client/ai/agentspecs/search": "no such call",
    "admin/ai/pipelines": "without pipelines",
    "client/ai/mcp/endpoints": "nacosAiTransportMode",
    "client/ai/agents/search": "RAD",
    "admin/ai/import/sources": "no such call",
    "admin/core/plugin/list": "no plug-ins",
}


def test_a_missing_call_gives_its_reason_without_a_login(run):
    node = started(run, AUTH_ON)
    for path, reason in REASONS.items():
        for method in ("GET", "POST"):
            status, text = node.request(method, f"/nacos/v3/{path}")
            check_equal(status, 501, f"the status of {method} {path}")
            check(reason in json.loads(text)["message"], text)


def test_drafts_are_neither_edited_as_files_nor_copied(run):
    node = started(run)
    release_prompt(node, "a", "1.0.0", "One")
    before = configs(node)
    answers = [
        (change(node, method, kind, "/draft", "a"), "one ZIP archive")
        for kind in (SKILLS, SPECS)
        for method in ("POST", "PUT")
    ]
    answers.append((change(node, "POST", PROMPT, "/draft", "a", basedOnVersion="1.0.0"), "send its template"))
    for (status, text), reason in answers:
        check(status == 501 and reason in text, f"{status} {text}")
    status, text = change(node, "PUT", PROMPT, "/draft", "a", basedOnVersion="1.0.0")
    check(status == 400 and "'template' is missing" in text, f"a call that has no basedOnVersion: {status} {text}")
    check_equal(configs(node), before, "the configurations")
