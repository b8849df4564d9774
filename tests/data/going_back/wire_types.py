"""The types of log entries, read from the headers in protocol/, and their format (protocol/wire/wire_archive.hpp)."""

import functools
import io
import re
import typing

from tests.harness.checks import check
from tests.harness.program import ROOT

COUNT_BYTES = 4
NUMBER = re.compile(r"std::u?int(\d+)_t")
# Types without `fields()` and templates, as others with the same format.
SAME_FORMAT = {"bool": "std::uint8_t", "double": "std::uint64_t", "std::size_t": "std::uint64_t",
               "short_text": "std::string", "shared_text": "std::string", "shared_metadata": "metadata_map",
               "id_text_ptr": "optional<std::string>"}


class Type(typing.NamedTuple):
    # number, text, optional, list, struct or variant
    form: str
    # Of a variant: its alternatives by name. Otherwise: the types that it contains, with empty names.
    parts: tuple = ()
    size: int = 0
    # Of a number that is an enum: its qualified enumerators, by value.
    enumerators: tuple = ()


def blocks_of(text):
    """@returns the text with empty braces, and the head and body of each outermost pair of braces"""
    flat, blocks, depth, start = "", [], 0, 0
    for brace in re.finditer(r"[{}]", text):
        depth += 1 if brace[0] == "{" else -1
        if (brace[0], depth) == ("{", 1):
            flat += text[start:brace.start()]
            start = brace.end()
        elif depth == 0:
            blocks.append((re.split(r"[;}]", flat)[-1].strip(), text[start:brace.start()]))
            flat += "{}"
            start = brace.end()
    return flat + text[start:], blocks


def arguments_of(text):
    """Splits at the commas outside of angle brackets."""
    found = [""]
    for piece in text.split(","):
        found[-1] += piece
        if found[-1].count("<") == found[-1].count(">"):
            found.append("")
        else:
            found[-1] += ","
    return [x.strip() for x in found[:-1]]


class Headers:
    """What they declare, by qualified name."""

    def __init__(self):
        self.aliases, self.enums, self.structs, self.fields = {}, {}, {}, {}
        for file in sorted((ROOT / "protocol").rglob("*.hpp")):
            code = re.sub(r"""//.*|^#.*|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])'""", "", file.read_text(), flags=re.M)
            self.scan(" ".join(code.split()), "")

    def scan(self, text, scope):
        flat, blocks = blocks_of(text)
        for name, meaning in re.findall(r"\busing (\w+) = ([^;]+);", flat):
            self.aliases[f"{scope}::{name}"] = meaning
        for head, body in blocks:
            tied = re.search(r"std::tie\((.*?)\)", body)
            if found := re.search(r"\bnamespace ([\w:]+)$", head):
                self.scan(body, f"{scope}::{found[1]}")
            elif found := re.fullmatch(r"enum class (\w+) : (\S+)", head):
                self.aliases[f"{scope}::{found[1]}"] = found[2]
                self.enums[f"{scope}::{found[1]}"] = body
            elif found := re.fullmatch(r"struct (\w+)(?: : ([\w:]+))?", head):
                self.structs[f"{scope}::{found[1]}"] = self.scan(body, f"{scope}::{found[1]}"), found[2]
            elif tied and head.endswith(" fields()"):
                self.fields[scope] = arguments_of(tied[1])
            elif tied and (found := re.search(r"fields_of\((\w+)& x\)", head)):
                self.fields[f"::nacre::{found[1]}"] = [x.removeprefix("x.") for x in arguments_of(tied[1])]
        return flat

    def qualified(self, name, scope):
        while (found := f"{scope}::{name}") not in self.aliases and found not in self.structs:
            check(scope, f"no header in protocol/ declares the type {name}")
            scope = scope.rpartition("::")[0]
        return found

    def member(self, struct, name):
        text, base = self.structs[struct]
        if found := re.search(rf"(?:^|[;}}]) *(\w[\w:<>, ]*) {name}(?: =|{{|;)", text):
            return self.type(found[1], struct)
        check(base, f"the member {name} of {struct} can't be found")
        return self.member(self.qualified(base, struct), name)

    def type(self, text, scope="::nacre"):
        text = SAME_FORMAT.get(text, text)
        if found := NUMBER.fullmatch(text):
            return Type("number", size=int(found[1]) // 8)
        if text == "std::string":
            return Type("text")
        if found := re.fullmatch(r"(?:std::)?(variant|vector|map|pair|optional)<(.*)>", text):
            names = arguments_of(found[2])[:2 if found[1] == "map" else None]
            if found[1] == "variant":
                return Type("variant", tuple((x.rpartition("::")[2], self.type(x, scope)) for x in names))
            form = {"pair": "struct", "optional": "optional"}.get(found[1], "list")
            return Type(form, tuple(("", self.type(x, scope)) for x in names))
        name = self.qualified(text, scope)
        if name in self.enums:
            check("=" not in self.enums[name], f"{name} has explicit values, which wire_types.py can't read")
            names = (f"{name.removeprefix('::nacre::')}::{x}" for x in re.findall(r"\w+", self.enums[name]))
            return self.type(self.aliases[name])._replace(enumerators=tuple(names))
        if name in self.aliases:
            return self.type(self.aliases[name], name.rpartition("::")[0])
        check(name in self.fields, f"{name} has no fields()")
        return Type("struct", tuple(("", self.member(name, x)) for x in self.fields[name]))


@functools.cache
def type_named(name):
    return Headers().type(name)


def alternatives_of(type_, outer=()):
    """Yields each alternative of each variant in this type, after the alternatives that contain it.
    An enumerator is a path of its own, wherever it occurs."""
    yield from ((x,) for x in type_.enumerators)
    for name, part in type_.parts:
        path = (*outer, name) if name else outer
        if name:
            yield path
        yield from alternatives_of(part, path)


class Reader(io.BytesIO):
    def take(self, size):
        data = self.read(size)
        check(len(data) == size, "a stored value is shorter than its type")
        return data

    def number(self, size):
        return int.from_bytes(self.take(size), "little")

    def text(self):
        return self.take(self.number(COUNT_BYTES))

    def is_at_end(self):
        return self.tell() == len(self.getvalue())

    def alternatives(self, type_, outer=()):
        """Reads a value. Yields the alternatives that it has, like `alternatives_of`."""
        if type_.enumerators:
            yield (type_.enumerators[self.number(type_.size)],)
        elif type_.form == "number":
            self.take(type_.size)
        elif type_.form == "text":
            self.text()
        elif type_.form == "variant":
            name, part = type_.parts[self.number(1)]
            yield (*outer, name)
            yield from self.alternatives(part, (*outer, name))
        else:
            count = 1 if type_.form == "struct" else self.number(COUNT_BYTES if type_.form == "list" else 1)
            for _, part in type_.parts * count:
                yield from self.alternatives(part, outer)
