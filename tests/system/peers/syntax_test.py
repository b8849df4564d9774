"""Spring's own loaders and a node judge the same slips of valid files."""

import json
import pathlib
import random
import re
import subprocess

from tests.harness import web
from tests.harness.checks import TIMEOUT_S, check, check_equal
from tests.harness.downloads import installed
from tests.harness.peers import java
from tests.harness.program import ROOT, main, require

JUDGE = pathlib.Path(__file__).resolve().parent / "spring_judge"
FORMATS = ("yaml", "json", "xml", "properties")
TYPOS = 2000
TABS = 1500
TYPED = (*" \t\n:-,#'\"\\{}[]<>&*!|%@?=/;u0", "：", "，", "“", "\u3000", "\u00a0", "\ufeff", "\b", "\\u")
VALUES = ("*Secret1", "!Secret1", "&Secret1", "@version@", "%d %m", "{{name}}", "${a:b}", "a: b", "a #b", "*", "-", "?",
          "'it's'", '"C:\\users"', "C:\\users", "[a, b", "a & b", "a < b", "")
# The share of the contents that Spring rejects, and that the node has to find.
FOUND_MIN = 0.9


def slips_of_line(line):
    yield from ("", line + line, " " + line, "  " + line, "\t" + line, line[1:], line[2:])
    yield from (line.rstrip("\n"), line.replace("\n", "\t\n"), line.replace("  ", "\t"))
    for old, new in ((": ", ":"), (": ", ":\t"), (": ", "："), (": ", "="), (":", ""), ("- ", "-"), ('"', "'")):
        yield line.replace(old, new, 1)
    for value in VALUES:
        yield re.sub(r"(: |=|>).+", lambda found, value=value: found[1] + value, line, count=1)


def slips_of(text):
    """The same in each run: slips in each line, typos, and contents that end early."""
    lines = text.splitlines(keepends=True)
    slips = [text.replace("\n", "\r\n"), "\ufeff" + text]
    for i, line in enumerate(lines):
        slips += ["".join([*lines[:i], x, *lines[i + 1:]]) for x in slips_of_line(line)]
    for at in range(1, len(text)):
        slips += [text[:at], text[:at] + text[at + 1:]]
    choice = random.Random(1)
    for at in choice.choices(range(len(text)), k=TYPOS):
        slips.append(text[:at] + choice.choice(TYPED) + text[at + choice.randrange(2):])
    return [x for x in dict.fromkeys(slips) if x.strip()]


def install(options):
    """@returns the folder with Spring's libraries"""
    require("java", "javac", "mvn")
    pom = JUDGE / "pom.xml"

    def download(folder):
        (folder / pom.name).write_bytes(pom.read_bytes())
        java.download(folder, "copy-dependencies", f"-DoutputDirectory={folder}")

    return installed(options.downloads / "peers/spring-judge", [pom], download)


def errors_of_spring(run, kind, contents):
    """@returns for each content why Spring rejects it, or None"""
    folder = run.new_folder("spring")
    asked, answered = folder / "contents.json", folder / "errors.json"
    asked.write_text(json.dumps([[kind, x] for x in contents]))
    log = run.log("spring")
    command = ["java", *java.jvm_options(folder), "-Dfile.encoding=UTF-8", "-cp", f"{install(run.options)}/*",
               JUDGE / "Judge.java", asked, answered]
    subprocess.run(command, stdout=log, stderr=log, timeout=5 * TIMEOUT_S, check=True)
    run.close_logs([log])
    return json.loads(answered.read_text(encoding="utf-8"))


def verdict_of(node, kind, content):
    status, text = web.request(node.address, "POST", "/nacre/admin/configs/check", namespaceId="public",
                               groupName="DEFAULT_GROUP", dataId=f"app.{kind}", content=content)
    check_equal(status, 200, f"status of a check: {text}")
    return json.loads(text)


def is_stricter_on_purpose(kind, content, verdict):
    """Spring takes a byte order mark for a part of a key, and ignores what follows a JSON value."""
    if kind == "yaml":
        return "\ufeff" in content[1:]
    return kind == "json" and verdict["reason"] == "Unexpected text after the end of the document"


def compare(run, node, kind):
    valid = (JUDGE / f"valid/app.{kind}").read_text(encoding="utf-8")
    contents = [valid, *slips_of(valid)]
    errors = errors_of_spring(run, kind, contents)
    verdicts = [verdict_of(node, kind, x) for x in contents]
    check_equal((errors[0], verdicts[0]["checked"], verdicts[0]["broken"]), (None, True, False), f"the valid {kind}")

    rejected = [verdict for verdict, error in zip(verdicts, errors) if error]
    found = sum(x["broken"] for x in rejected)
    stricter = [(x, verdict) for x, verdict, error in zip(contents, verdicts, errors) if verdict["broken"] and not error]
    print(f"{kind}: Spring rejects {len(rejected)} of {len(contents)}. The node finds {found}, and {len(stricter)} more")
    wrong = [f"{verdict['message']}: {x!r}" for x, verdict in stricter if not is_stricter_on_purpose(kind, x, verdict)]
    check(not wrong, f"{len(wrong)} contents that Spring reads are called broken:\n" + "\n".join(wrong[:5]))
    check(rejected and found >= FOUND_MIN * len(rejected), f"the node finds too few mistakes in {kind}")


def compare_tabs(run, node):
    """With a tab at random places of valid files, every verdict must be that of Spring."""
    recorded = json.loads((ROOT / "tests/unit/protocol/syntax/formats.json").read_text(encoding="utf-8"))
    files = [x["content"] for x in recorded["cases"] if x["format"] == "yaml" and not x["broken"]]
    files.append((JUDGE / "valid/app.yaml").read_text(encoding="utf-8"))
    files += [x.replace("\n", "\r\n") for x in files if "\r" not in x]
    valid = [x for x, error in zip(files, errors_of_spring(run, "yaml", files))
             if not error and x.strip() and verdict_of(node, "yaml", x)["checked"]]
    places = [(x, at) for x in valid for at in range(len(x) + 1)]
    contents = [f"{x[:at]}\t{x[at:]}" for x, at in random.Random(1).sample(places, TABS)]
    errors = errors_of_spring(run, "yaml", contents)
    print(f"tabs: Spring rejects {sum(map(bool, errors))} of {TABS}, in {len(valid)} files")
    wrong = [f"{[y for y in x.splitlines() if chr(9) in y]}: {error}"
             for x, error in zip(contents, errors) if verdict_of(node, "yaml", x)["broken"] != bool(error)]
    check(not wrong, f"{len(wrong)} verdicts differ:\n" + "\n".join(wrong[:20]))


def test(run):
    node = run.node()
    node.start()
    compare_tabs(run, node)
    for kind in FORMATS:
        compare(run, node, kind)


if __name__ == "__main__":
    main(test, __doc__, install=install)
