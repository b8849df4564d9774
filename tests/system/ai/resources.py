"""The prompts, skills and AgentSpecs of a node."""

import io
import itertools
import json
import re
import urllib.parse
import zipfile

from tests.harness import web
from tests.harness.checks import check, check_equal
from tests.harness.nodes import CONFIGS, text_of
from tests.system.ai.registry import data_of

ADMIN, CLIENT = "/nacos/v3/admin/ai", "/nacos/v3/client/ai"
PROMPT, SKILLS, SPECS = "prompt", "skills", "agentspecs"
# The parameter with the name in the admin API.
NAME = {PROMPT: "promptKey", SKILLS: "skillName", SPECS: "agentSpecName"}
# The kind in commands and groups.
WORD = {PROMPT: "prompt", SKILLS: "skill", SPECS: "agentspec"}


def skill(name, version="1.0.0", files=()):
    """@returns the bytes of each path"""
    text = f"---\nname: {name}\ndescription: Does things\nversion: {version}\n---\n# Steps\nDo it.\n"
    return {"SKILL.md": text.encode(), **dict(files)}


def agent_spec(name, files=()):
    manifest = {"description": "Reviews things", "worker": {"suggested_name": name}}
    return {"manifest.json": json.dumps(manifest).encode(), **dict(files)}


def files_with(kind, name, version, text):
    """A skill or an AgentSpec with this text in a file."""
    files = {"notes.md": text.encode()}
    return skill(name, version, files) if kind == SKILLS else agent_spec(name, files)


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


def served_text(node, kind, name, **query):
    """All that a client gets, or the status of its refusal."""
    answer = as_client(node, kind, name, **query)
    return text_of(answer.body) if answer.status == 200 else str(answer.status)


def as_served(node, kind, name):
    """The states and labels, and what clients get for each."""
    found, versions = details(node, kind, name), versions_of(node, kind, name)
    choices = [{}, *({"version": x} for x in versions), *({"label": x} for x in sorted(found["labels"]))]
    answers = [as_client(node, kind, name, **x) for x in choices]
    return [found[x] for x in ("labels", "description", "bizTags", "enable")], list(versions.items()), [
        (x.status, x.body) for x in answers]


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
    found = {}
    for number in itertools.count(1):
        page = node.get("/nacos/v3/admin/cs/config/list", pageNo=number, pageSize=500)["data"]
        found |= {(x["groupName"], x["dataId"]): x["md5"] for x in page["pageItems"]}
        if number >= page["pagesAvailable"]:
            return found


def edit_stored(node, group, data_id, old, new):
    """Changes a text in a configuration."""
    stored = node.request("GET", CONFIGS, dataId=data_id, group=group)[1]
    edited, count = re.subn(old, new, stored)
    check(count, f"{old} is missing in {stored[:500]}")
    node.publish(data_id, edited, group=group)


def forget_md5s(node, kind, name):
    """Makes the list of versions like one of an earlier release, which has no checksums."""
    edit_stored(node, f"nacre-{WORD[kind]}", name, r',"md5":"\w*"', "")
