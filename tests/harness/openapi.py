"""nacre's OpenAPI document, and whether answers agree with it."""

import dataclasses
import json
import re
import subprocess

from tests.harness.checks import TIMEOUT_S, check, check_equal
from tests.harness.not_judged import not_judged

try:
    import jsonschema
except ImportError:
    jsonschema = None

# As in Nacos, these send an empty body as JSON if they find nothing. Their descriptions say so, but no schema can.
MAY_BE_EMPTY = ("getConfigV1", "listConfigChangesV1", "getLastConfigChangeV1")


@dataclasses.dataclass(frozen=True)
class Exchange:
    method: str
    target: str
    status: int
    content_type: str | None
    text: str


def printed_document(nacre):
    return subprocess.check_output([nacre, "openapi"], encoding="utf-8", timeout=TIMEOUT_S)


def check_nothing_undescribed(test_node):
    status, text = test_node.request("GET", "/nacre/test/undescribed")
    check_equal(status, 200, "status of the list of undescribed parameters")
    check(not text.strip(), f"handlers have read parameters that http/openapi/data/ lacks:\n{text}")


def media_type(content_type):
    return (content_type or "text/plain").partition(";")[0].strip().lower()


class Document:
    def __init__(self, text):
        self.root = json.loads(text)
        self.operations = {
            (method.upper(), path): operation
            for path, methods in self.root["paths"].items()
            for method, operation in methods.items()
        }
        self.components = {"schemas": {k: json_schema(x) for k, x in self.root["components"]["schemas"].items()}}

    def resolve(self, part):
        """What `part` refers to, or itself."""
        while "$ref" in part:
            section, name = part["$ref"].split("/")[-2:]
            part = self.root["components"][section][name]
        return part

    def find(self, method, target):
        path = target.partition("?")[0]
        templates = (
            operation
            for (its_method, template), operation in self.operations.items()
            if its_method == method and "{" in template and re.fullmatch(re.sub(r"{\w+}", "[^/]+", template), path)
        )
        return self.operations.get((method, path)) or next(templates, None)

    def violations(self, schema, value):
        validator = jsonschema.Draft4Validator({"allOf": [json_schema(schema)], "components": self.components})
        return [f"{x.json_path}: {x.message[:200]}" for x in validator.iter_errors(value) if not is_nan_weight(x)]

    def contradictions(self, operation, exchange):
        responses = operation["responses"]
        # `default` describes errors, so it must not make any success valid.
        response = responses.get(str(exchange.status)) or (exchange.status >= 400 and responses.get("default"))
        if not response:
            return ["the status is not described"]
        if not exchange.text and (operation["operationId"] in MAY_BE_EMPTY or "content" not in self.resolve(response)):
            return []
        contents = {media_type(name): x for name, x in self.resolve(response).get("content", {}).items()}
        kind = media_type(exchange.content_type)
        if kind not in contents:
            return [] if "*/*" in contents else [f"{kind} is none of {list(contents)}"]
        schema = contents[kind].get("schema")
        if schema is None or schema.get("format") == "binary":
            return []
        try:
            value = json.loads(exchange.text) if kind.endswith("json") else exchange.text
        except ValueError:
            return ["the body is no JSON"]
        return self.violations(schema, value)

    def check_answers(self, exchanges):
        """Requests without an operation are left out: tests also send wrong paths and methods."""
        if not jsonschema:
            not_judged("answers against the OpenAPI document, because this Python lacks jsonschema")
            return
        known = [(operation, x) for x in set(exchanges) if (operation := self.find(x.method, x.target))]
        check(known, "no request belongs to an operation")
        found = {
            f"{operation['operationId']} {x.status}: {why}": x.text[:200]
            for operation, x in known
            for why in self.contradictions(operation, x)
        }
        lines = "\n".join(f"{why}\n  in {text!r}" for why, text in sorted(found.items()))
        check(not found, f"answers contradict the OpenAPI document:\n{lines}")
        print(f"{len(known)} different answers agree with the OpenAPI document")


def is_nan_weight(violation):
    """Nacos accepts this weight, and returns it as a string. The document says so only in words, because a union
    of types would make every weight awkward in generated clients."""
    return violation.instance == "NaN" and violation.json_path.endswith(".weight")


def json_schema(schema):
    """Translates `nullable`, which JSON Schema lacks. As in OpenAPI 3.0.3, it needs a `type` next to it."""
    if isinstance(schema, list):
        return [json_schema(x) for x in schema]
    if not isinstance(schema, dict):
        return schema
    translated = {key: json_schema(x) for key, x in schema.items()}
    if schema.get("nullable") is True and "type" in schema:
        translated["type"] = [schema["type"], "null"]
    return translated
