"""A prompt, a skill and an AgentSpec for the pages of the AI registry."""

import base64
import json

from tests.harness.sample import mall
from tests.system.ai import resources
from tests.system.ai.registry import data_of

PROMPT, SKILL, AGENT_SPEC = "support", "pdf-tools", "code reviewer/评审"
# A page that took this for markup would open a dialog and load a picture, which each test notices.
MARKUP = "<script>alert(1)</script>\n<img src=x onerror=alert(2)>\n[a link](javascript:alert(3))"
SKILL_FILES = {
    "empty.txt": b"",
    "forms/page.html": MARKUP.encode(),
    "forms/logo.png": b"\x89PNG\0",
    "forms/<img src=x onerror=alert(4)>.svg": b'<svg xmlns="http://www.w3.org/2000/svg" onload="alert(5)"/>',
    "reference/long.txt": b"A line of a long file.\n" * 20_000,
    "reference/说明.md": "# 说明\n".encode(),
    "scripts/extract.py": b"import sys\n\nprint(sys.argv[1])\n",
}


def skill_archive(version):
    header = f"name: {SKILL}\ndescription: Extracts text from PDF files. {mall.STRANGE}\nversion: {version}"
    text = f"---\n{header}\n---\n# PDF tools\n\nRun scripts/extract.py with the path of the file.\n\n{MARKUP}\n"
    return resources.packed({"SKILL.md": text.encode(), **SKILL_FILES})


def archives():
    """Versions of the skill `sorter` that the browser's tests upload, in base64."""

    def archive(version, files):
        return base64.b64encode(resources.packed(resources.skill("sorter", version, files))).decode()

    first = {"same.txt": b"same\n", "gone.txt": b"obsolete\n", "run.py": b"print(1)\n", "logo.png": b"\x89PNG\0"}
    draft = {"same.txt": b"same\n", "run.py": "print(2)\U000e0041\n".encode(), "logo.png": b"\x89PNG\0\0",
             "__init__.py": b"", "page.html": MARKUP.encode(), "clean.bat": "rem 清理\ndel build\n".encode("gbk")}
    many = {f"many/{100 + x}.txt": f"text {100 + x}".encode() for x in range(30)}
    return {"first": archive("1.0.0", first), "draft": archive("2.0.0", draft), "many": archive("2.0.0", first | many)}


def add_to(site):
    node, where = site.nodes[0], {"namespaceId": mall.PRODUCTION.id}
    variables = json.dumps([{"name": "product", "defaultValue": "the shop", "description": mall.STRANGE}])
    for version in ("1.0.0", "1.1.0"):
        template = f"You answer questions about {{{{product}}}}. Be brief.\n{mall.STRANGE}\nThis is {version}."
        resources.release_prompt(node, PROMPT, version, template, variables=variables, commitMsg=mall.STRANGE,
                                 description="Answers the questions of customers", **where)
        resources.release(node, resources.SKILLS, skill_archive(version), commitMsg=mall.STRANGE, **where)
    data_of(resources.upload(node, resources.SKILLS, skill_archive("2.0.0"), **where))
    labels = json.dumps({"stable": "1.0.0", mall.STRANGE: "1.1.0"})
    for kind, name in ((resources.PROMPT, PROMPT), (resources.SKILLS, SKILL)):
        data_of(resources.change(node, "PUT", kind, "/labels", name, labels=labels, **where))
    files = resources.agent_spec(AGENT_SPEC, {"config/SOUL.md": b"You review code.\n"})
    resources.release(node, resources.SPECS, resources.packed(files), **where)
