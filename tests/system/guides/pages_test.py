"""Checks the links of all Markdown pages, the pages that other files name, and that translations are up to date.

After you have updated a translation, write the hash that this test reports into its first line."""

import hashlib
import os
import pathlib
import re

from tests.harness.checks import check, check_equal
from tests.harness.program import ROOT, main
from tests.harness.report import Report

CODE_BLOCK = re.compile(r"^```.*?^```$", re.DOTALL | re.MULTILINE)
ORIGINAL = re.compile(r"<!-- translation of (\S+), sha256 (\w+) -->")
NOTICE = "由 AI 模型翻译"
NO_SOURCES = ("node_modules", "__pycache__")
NO_SOURCES_IN_ROOT = (".git", ".mypy_cache", ".ruff_cache", "build", "data")


def translations():
    return [ROOT / "README.zh-CN.md", *sorted((ROOT / "docs/zh").rglob("*.md"))]


def source_files():
    for folder, folders, names in os.walk(ROOT):
        is_root = folder == str(ROOT)
        folders[:] = [x for x in folders if x not in NO_SOURCES and not (is_root and x in NO_SOURCES_IN_ROOT)]
        yield from (pathlib.Path(folder, x) for x in names)


def pages():
    return sorted(x for x in source_files() if x.suffix == ".md")


def prose_of(page):
    return CODE_BLOCK.sub("", page.read_text(encoding="utf-8"))


def anchors_of(page):
    """As GitHub derives them from the headings."""
    headings = re.findall(r"^#+ (.*)$", prose_of(page), re.MULTILINE)
    return {re.sub(r"[^\w\- ]", "", x.lower()).replace(" ", "-") for x in headings}


def check_links(page):
    broken = []
    for target in re.findall(r"\]\((?!https?:)([^)\s]+)\)", re.sub(r"`[^`\n]*`", "", prose_of(page))):
        path, _, anchor = target.partition("#")
        file = page.parent / path if path else page
        if not file.exists() or (anchor and anchor not in anchors_of(file)):
            broken.append(target)
    check(not broken, f"broken links: {broken}")


def check_named_pages():
    """Messages, help texts, comments and packages name pages by their path."""
    broken = [f"{file.relative_to(ROOT)}: {name.decode()}" for file in source_files() if file.is_file()
              for name in re.findall(rb"(?<![\w/])docs/[\w/-]+\.md", file.read_bytes())
              if not (ROOT / name.decode()).exists()]
    check(not broken, f"unknown pages: {broken}")


def check_translation(page):
    text = page.read_text(encoding="utf-8")
    header = ORIGINAL.match(text)
    check(header, "the first line doesn't name the original")
    original = (ROOT / header[1]).read_text(encoding="utf-8")
    digest = hashlib.sha256(original.encode()).hexdigest()[:12]
    check(header[2] == digest, f"{header[1]} has changed: update the translation, and its hash to {digest}")
    check_equal(CODE_BLOCK.findall(text), CODE_BLOCK.findall(original), "the code blocks")
    check(NOTICE in text, "the page doesn't say that a model translated it")


def test(_run):
    report = Report()
    for page in pages():
        report.attempt(f"links of {page.relative_to(ROOT)}", check_links, page)
    report.attempt("pages that other files name", check_named_pages)
    for page in translations():
        report.attempt(f"translation {page.relative_to(ROOT)}", check_translation, page)
    report.conclude()


if __name__ == "__main__":
    main(test, __doc__, own_network=False)
