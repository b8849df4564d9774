"""The calls of Nacos that nacre lacks."""

import json

from tests.harness.checks import check, check_equal
from tests.harness.nodes import AUTH_ON
from tests.system.ai.registry import started

REASONS = {
    "client/ai/skills": "no skills",
    "admin/ai/skills/upload": "no skills",
    "admin/ai/agentspecs/list": "no AgentSpecs",
    "client/ai/prompt": "no prompts",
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
