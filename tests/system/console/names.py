"""The parts of the sample that the browser's tests refer to. They are in the plan as `sample`."""

import ast
import re

from tests.harness.checks import check
from tests.harness.program import ROOT
from tests.harness.sample import mall
from tests.system.console import ai_resources

# A namespace that refuses broken contents.
REFUSING = "strict"


def syntax_reasons():
    """All reasons that the node's syntax check can report."""
    header = (ROOT / "protocol/syntax/reasons.hpp").read_text()
    values = re.findall(r'string_view \w+\s*=\s*((?:"(?:[^"\\]|\\.)*"\s*)+);', header)
    check(values and len(values) == header.count("constexpr"), "each constant of reasons.hpp is understood")
    return [ast.literal_eval(f"({x})") for x in values]


def names_of(sample):
    def namespace(x):
        return {"id": x.id, "name": x.name}

    def service(name, where=mall.PUBLIC):
        instances = sample.service(where, name).instances
        return {"name": name, "instances": [{"ip": x.ip, "address": x.address} for x in instances]}

    def config(data_id, where=mall.PRODUCTION):
        """`start` is the first line, which an editor shows without scrolling."""
        x = sample.config(where, data_id)
        return {"dataId": data_id, "group": x.group, "start": x.content.splitlines()[0][:40].lstrip("\ufeff")}

    return {
        "strange": mall.STRANGE,
        "namespaces": {
            "production": namespace(mall.PRODUCTION),
            "staging": namespace(mall.STAGING),
            "finance": namespace(mall.FINANCE),
            "uncreated": namespace(mall.UNCREATED),
        },
        "services": {
            "orders": service(mall.ORDERS),
            "payments": service(mall.PAYMENTS),
            "database": service(mall.DATABASE),
            "empty": service(mall.EMPTY_SERVICE),
            "dubbo": service(mall.DUBBO_SERVICE),
            "strange": service(mall.STRANGE_SERVICE, mall.PRODUCTION),
        },
        "gateway": mall.GATEWAY,
        "notes": mall.NOTES,
        "limit": {"key": mall.LIMIT_KEY, "production": mall.LIMIT_IN_PRODUCTION, "staging": mall.LIMIT_IN_STAGING},
        "onlyInStaging": {
            "dataId": mall.ONLY_IN_STAGING,
            "content": sample.config(mall.STAGING, mall.ONLY_IN_STAGING).content,
        },
        "awkwardConfigs": {
            "long-name": config(mall.LONG_DATA_ID),
            "large": config(mall.LARGE),
            "crlf": config(mall.WITH_CRLF),
            "byte-order-mark": config(mall.WITH_BYTE_ORDER_MARK),
            "encrypted": config(mall.ENCRYPTED),
            "spring-yaml": config(mall.SPRING_ONLY_YAML),
        },
        "drafts": mall.FINANCE_GATEWAYS,
        "refusing": REFUSING,
        "reasons": syntax_reasons(),
        "agent": mall.AGENT,
        "prompt": ai_resources.PROMPT,
        "skill": ai_resources.SKILL,
        "agentSpec": ai_resources.AGENT_SPEC,
        "markup": ai_resources.MARKUP,
        "users": {"reader": mall.READER.name, "editor": mall.EDITOR.name, "author": mall.AUTHOR.name},
    }
