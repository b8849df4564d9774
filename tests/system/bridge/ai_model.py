"""Makes a second nacre store and show prompts, skills and AgentSpecs as Nacos 3.2.4 does."""

import json
import re
import secrets
import urllib.parse

from tests.harness.checks import check_equal, wait_for
from tests.harness.nodes import AUTH_ON, CONFIGS, start_all
from tests.system.ai import resources as ai
from tests.system.ai.registry import data_of
from tests.system.bridge.verdicts import BRIDGES, Move

LATEST_PROMPTS = "nacos-ai-prompt"
GROUP_STARTS = {ai.PROMPT: "prompt__", ai.SKILLS: "skill_", ai.SPECS: "agentspec__"}
# nacre stores no empty configuration, so the proxy drops this content.
EMPTY = "content-of-an-empty-file"
PASSWORD = "of the administrator"


def encoded(text):
    return f"enc.{text.encode().hex()}"


def is_file_of_nacos(key):
    group, data_id = key
    return "__enc." in group or data_id == "skill_index.json"


class AiModel:
    """Changes of labels and states go directly to `nacos`."""

    def __init__(self, nacos, link):
        self.nacos = nacos
        self.private = set()
        # The scanner's result, by name and version.
        self.scanned = {}
        # The groups and data IDs of the files, by name.
        self.files = {}
        # Configurations of prompts that Nacos lists, and refuses to return.
        self.unreadable = set()
        link.rewrite(self.edit, r"/v3/admin/ai/|/cs/history/configs|/cs/configs?\?")

    def store(self, name, group, data_id, content):
        self.nacos.publish(data_id, content or EMPTY, group=group)
        self.files.setdefault(name, set()).add((group, data_id))

    def store_files(self, kind, name, version, files):
        for path, content in files.items():
            group = f"{GROUP_STARTS[kind]}{encoded(name)}__{encoded(version)}"
            self.store(name, group, encoded(path), content.decode())
        if kind == ai.SKILLS:
            self.store(name, f"skill_{name}", "skill_index.json", json.dumps({version: list(files)}))

    def release(self, kind, name, files, is_private=False):
        self.store_files(kind, name, ai.release(self.nacos, kind, ai.packed(files)), files)
        if is_private:
            self.private.add(name)

    def release_prompt(self, key, version, template):
        ai.release_prompt(self.nacos, key, version, template)
        self.store_files(ai.PROMPT, key, version, {"content.json": template.encode()})
        if not key.isascii():
            self.unreadable.add(f"{key}.json")

    def scan_skill(self, name, version, result):
        """Adds a version that the scanner has APPROVED or REJECTED, and that nobody has published."""
        files = ai.skill(name, version)
        data_of(ai.upload(self.nacos, ai.SKILLS, ai.packed(files)))
        self.store_files(ai.SKILLS, name, version, files)
        self.scanned[name, version] = result

    def remove(self, kind, name):
        data_of(ai.change(self.nacos, "DELETE", kind, "", name))
        self.unreadable.discard(f"{name}.json")
        for group, data_id in self.files.pop(name):
            check_equal(self.nacos.request("DELETE", CONFIGS, dataId=data_id, group=group)[0], 200, "a removal")

    # --- in the threads of the proxy ---

    def edit(self, target, body):
        url = urllib.parse.urlsplit(target)
        query = dict(urllib.parse.parse_qsl(url.query))
        if re.search("/cs/configs?$", url.path):
            return body.replace(EMPTY.encode(), b"")
        answer = json.loads(body)
        data = answer if isinstance(answer, list) else answer["data"]
        if url.path.endswith("/history/configs"):
            self.edit_names(data, query.get("namespaceId", "public") == "public" and not query.get("tenant"))
        elif not url.path.endswith("/version"):
            for x in data.get("pageItems", [data]):
                self.edit_resource(x)
        return json.dumps(answer).encode()

    def edit_names(self, names, is_public):
        names[:] = [x for x in names if not x.get("groupName", x.get("group")).startswith("nacre-")]
        names += [{"dataId": x, "group": LATEST_PROMPTS, "groupName": LATEST_PROMPTS} for x in self.unreadable if is_public]

    def edit_resource(self, x):
        if "promptKey" in x:
            x.pop("scope", None)
            return
        x["scope"] = "PRIVATE" if x["name"] in self.private else "PUBLIC"
        for version in x.get("versions", []):
            if result := self.scanned.get((x["name"], version["version"])):
                version.update(status="reviewed", publishPipelineInfo=json.dumps({"status": result}))


class AiMove(Move):
    """Both sides run, and have no bridge yet."""

    def __init__(self, run, count=1, has_login=False):
        super().__init__(run, count)
        self.login = {"username": "nacos", "password": PASSWORD} if has_login else {}
        self.nacos.start(settings=[AUTH_ON, f"nacre.auth.admin-password={PASSWORD}"] if has_login else [])
        start_all(self.nodes, settings=["nacre.auth.allow-open-bridges=true"] if has_login else [])
        if has_login:
            self.nacos.token = self.nacos.await_login("nacos", PASSWORD)
        self.model = AiModel(self.nacos, self.link)

    def add_bridge(self):
        data = self.node.send_form("POST", BRIDGES, servers=self.link.url, **self.login)
        check_equal(data[0], 200, data[1])
        self.exchange()

    def exchange(self):
        """Waits until the bridge has seen all earlier changes: a later one has passed in each direction."""
        for source, target in ((self.nacos, self.node), (self.node, self.nacos)):
            key = {"dataId": secrets.token_hex(4), "group": "marks"}
            source.publish(key["dataId"], "mark", group="marks")
            self.compare()
            wait_for(lambda: target.request("GET", CONFIGS, **key)[0] == 200, f"{target.address} has the mark")

    def copy(self, *options, status=0):
        return self.command("ai", *options, status=status, typed=f"{PASSWORD}\n")

    @staticmethod
    def data_of(side):
        """Its configurations, without those of `exchange`."""
        return {key: md5 for key, md5 in ai.configs(side).items() if key[0] != "marks"}
