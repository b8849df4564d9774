"""Makes requests from nothing but the document: each has the required parameters, with their examples."""

import json
import urllib.parse

from tests.harness import web
from tests.harness.checks import Failed
from tests.harness.openapi import Exchange

FORM = "application/x-www-form-urlencoded"
UPLOAD = "multipart/form-data"
BOUNDARY = "form-boundary"


def as_text(value):
    if isinstance(value, list):
        return [as_text(x) for x in value]
    return value if isinstance(value, str) else json.dumps(value)


def as_upload(fields):
    body = ""
    for name, value in fields.items():
        filename = '; filename="example"' if name == "file" else ""
        body += f'--{BOUNDARY}\r\nContent-Disposition: form-data; name="{name}"{filename}\r\n\r\n{value}\r\n'
    return f"{body}--{BOUNDARY}--\r\n"


class Examples:
    def __init__(self, document, replacements):
        """`replacements` has values by the names of parameters, which are sent instead of their examples."""
        self.document = document
        self.replacements = replacements
        self.file = b"any file"

    def example(self, name, part):
        schema = self.document.resolve(part.get("schema", part))
        if name in self.replacements:
            return self.replacements[name]
        if schema.get("format") == "binary":
            return self.file.decode(errors="surrogateescape")
        for x in (part, schema):
            if "example" in x:
                return x["example"]
        raise Failed(f"{name} is required, but has no example")

    def parameters(self, operation, place):
        described = map(self.document.resolve, operation.get("parameters", ()))
        required = [x for x in described if x["in"] == place and x.get("required")]
        return {x["name"]: as_text(self.example(x["name"], x)) for x in required}

    def body(self, operation):
        """@returns its headers and its text"""
        if "requestBody" not in operation:
            return {}, ""
        kind, content = next(iter(operation["requestBody"]["content"].items()))
        if kind not in (FORM, UPLOAD):
            return {"Content-Type": kind}, json.dumps(self.example("the body", content))
        schema = self.document.resolve(content["schema"])
        fields = {x: as_text(self.example(x, schema["properties"][x])) for x in schema.get("required", ())}
        if kind == UPLOAD:
            return {"Content-Type": f"{UPLOAD}; boundary={BOUNDARY}"}, as_upload(fields)
        return {"Content-Type": FORM}, urllib.parse.urlencode(fields, doseq=True)

    def send(self, node, method, path, /, **more):
        """`more` is added to the query."""
        operation = self.document.operations[method, path]
        path = path.format(**{name: urllib.parse.quote(x) for name, x in self.parameters(operation, "path").items()})
        target = f"{path}?{urllib.parse.urlencode(self.parameters(operation, 'query') | more, doseq=True)}"
        headers, body = self.body(operation)
        headers |= {"Authorization": f"Bearer {node.token}", **self.parameters(operation, "header")}
        answer = web.send(node.address, method, target, headers, body.encode(errors="surrogateescape"))
        text = answer.body.decode(errors="replace")
        return Exchange(method, target, answer.status, answer.headers["Content-Type"], text)
