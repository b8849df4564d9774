"""The prompts, skills and AgentSpecs of a node."""

import io
import json
import urllib.parse
import zipfile

from tests.harness import web
from tests.harness.checks import check_equal
from tests.system.ai.registry import data_of

ADMIN, CLIENT = "/nacos/v3/admin/ai", "/nacos/v3/client/ai"
PROMPT, SKILLS, SPECS = "prompt", "skills", "agentspecs"
# The parameter with the name in the admin API.
NAME = {PROMPT: "promptKey", SKILLS: "skillName", SPECS: "agentSpecName"}


def skill(name, version="1.0.0", files=()):
    """@returns the bytes of each path"""
    text = f"---\nname: {name}\ndescription: Does things\nversion: {version}\n---\n# Steps\nDo it.\n"
    return {"SKILL.md": text.encode(), **dict(files)}


def agent_spec(name, files=()):
    manifest = {"description": "Reviews things", "worker": {"suggested_name": name}}
    return {"manifest.json": json.dumps(manifest).encode(), **dict(files)}


def packed(files, folder=""):
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w", zipfile.ZIP_DEFLATED, compresslevel=1) as archive:
        for path, content in files.items():
            archive.writestr(folder + path, content)
    return file.getvalue()


def unpacked(data, folder=""):
    with zipfile.ZipFile(io.BytesIO(data)) as archive:
        check_equal([x for x in archive.namelist() if not x.startswith(folder)], [], f"files outside of {folder}")
        return {x.removeprefix(folder): archive.read(x) for x in archive.namelist()}


def upload(node, kind, archive, api=ADMIN, **query):
    """@returns status and text"""
    form = web.multipart(file=archive)
    return node.request("POST", f"{api}/{kind}/upload", {"Content-Type": web.MULTIPART}, form, **query)


def change(node, method, kind, call, name, **form):
    """@returns status and text"""
    return node.send_form(method, f"{ADMIN}/{kind}{call}", **{NAME[kind]: name}, **form)


def release(node, kind, archive, **query):
    """Uploads a version, and puts it online. @returns its number"""
    name = data_of(upload(node, kind, archive, **query))
    return data_of(change(node, "POST", kind, "/submit", name, **query))


def release_prompt(node, key, version, template, **form):
    data_of(change(node, "POST", PROMPT, "", key, version=version, template=template, **form))


def as_client(node, kind, name, **query):
    query["promptKey" if kind == PROMPT else "name"] = name
    return node.send("GET", f"{CLIENT}/{kind}?{urllib.parse.urlencode(query)}")


def downloaded(node, name, **query):
    """The files of a skill."""
    answer = as_client(node, SKILLS, name, **query)
    check_equal(answer.status, 200, f"the download of {name}: {answer.body[:200]}")
    return unpacked(answer.body, f"{name}/")


def details(node, kind, name):
    return node.get(f"{ADMIN}/{kind}{'/governance' if kind == PROMPT else ''}", **{NAME[kind]: name})["data"]


def versions_of(node, kind, name):
    """The state of each."""
    found = details(node, kind, name)
    return {x["version"]: x["status"] for x in found["versionDetails" if kind == PROMPT else "versions"]}


def names(node, kind):
    items = node.get(f"{ADMIN}/{kind}/list", pageNo=1, pageSize=100)["data"]["pageItems"]
    return sorted(x["promptKey" if kind == PROMPT else "name"] for x in items)


def configs(node):
    """The md5 of each configuration, by its group and data ID."""
    page = node.get("/nacos/v3/admin/cs/config/list", pageNo=1, pageSize=500)["data"]
    check_equal(len(page["pageItems"]), page["totalCount"], "configurations on the page")
    return {(x["groupName"], x["dataId"]): x["md5"] for x in page["pageItems"]}
