"""The console's actions in the AI registry."""

from tests.harness import web
from tests.system.ai import resources
from tests.system.ai.resources import NAME, PROMPT, SKILLS, SPECS
from tests.system.changes.table import Record, row

AI = "/v3/console/ai"
MCP = f"{AI}/mcp"
FIRST, SECOND, THIRD, FOURTH = "0.0.1", "0.0.2", "0.0.3", "0.0.4"


class NewPrompt(Record):
    kind = PROMPT

    def create(self):
        self.path, self.key = f"{AI}/{self.kind}", {NAME[self.kind]: self.name}

    def release(self, user, version):
        user.send("POST", self.path, **self.key, version=version, template=f"text {version}")

    def add_draft(self, user, version, text):
        user.send("POST", f"{self.path}/draft", **self.key, targetVersion=version, template=text)

    def read(self, user, version):
        return user.find(f"{self.path}/version", **self.key, version=version)

    def text_in(self, answer):
        return answer["template"]

    def state(self, user):
        found = user.find(self.path + ("/governance" if self.kind == PROMPT else ""), **self.key)
        if not found:
            return {}
        versions = found["versionDetails" if self.kind == PROMPT else "versions"]
        draft = found["editingVersion"] and self.read(user, found["editingVersion"])
        return found["labels"] | {"offline": " ".join(x["version"] for x in versions if x["status"] == "offline"),
                                  "draft": draft and self.text_in(draft)}


class Prompt(NewPrompt):
    def create(self):
        super().create()
        for version in (FIRST, SECOND, THIRD):
            self.release(self.me, version)
        self.me.send("PUT", f"{self.path}/labels", **self.key, labels={"stable": FIRST})


class Skill(Prompt):
    kind = SKILLS

    def archive(self, version, text):
        files = resources.skill(self.name, version) if self.kind == SKILLS else resources.agent_spec(self.name)
        return resources.packed(files | {"text": text})

    def add_draft(self, user, version, text):
        user.send("POST", f"{self.path}/upload", headers={"Content-Type": web.MULTIPART},
                  body=web.multipart(file=self.archive(version, text)))

    def release(self, user, version):
        self.add_draft(user, version, version)
        user.send("POST", f"{self.path}/submit", **self.key)

    def text_in(self, answer):
        return next(iter(answer["resource"].values()))["content"]


class AgentSpec(Skill):
    kind = SPECS


def a_move(x):
    x.colleague.send("PUT", f"{x.path}/labels", **x.key, labels={"stable": THIRD})


def another_label(x):
    x.colleague.send("PUT", f"{x.path}/labels", **x.key, labels={"stable": FIRST, "canary": THIRD})


def a_release(x):
    x.release(x.colleague, FOURTH)


def another_latest(x):
    x.colleague.send("POST", f"{x.path}/publish", **x.key, version=SECOND)


def my_draft(x):
    x.add_draft(x.me, FOURTH, "mine")


def a_draft(x):
    x.add_draft(x.colleague, FOURTH, "theirs")


def a_replaced_draft(x):
    x.colleague.catch_up().send("DELETE", f"{x.path}/draft", **x.key)
    a_draft(x)


def rolled_back(state):
    return {label: SECOND for label, x in state.items() if x == THIRD} | {"offline": THIRD}


SUBMITTED = {"latest": FOURTH, "draft": None}
WITH_DIGEST = {"needs": [my_draft], "conflicts": [a_replaced_draft, another_latest], "keeps": [a_move]}


def label_rows(kind):
    """An undo is the same call, with the earlier version."""

    def move_label(x):
        return x.write("PUT", f"{x.path}/label", **x.key, label="stable", version=SECOND, ifVersion=FIRST)

    def remove_label(x):
        return x.write("DELETE", f"{x.path}/label", **x.key, label="stable", ifVersion=FIRST)

    def make_latest(x):
        return x.write("POST", f"{x.path}/publish", **x.key, version=SECOND, ifVersion=THIRD)

    for act in (move_label, remove_label, make_latest):
        act.__name__ += f"_of_{kind.kind}"
    yield row(kind, {"stable": SECOND}, conflicts=[a_move], keeps=[another_label, a_release])(move_label)
    yield row(kind, {"stable": None}, conflicts=[a_move], keeps=[another_label])(remove_label)
    yield row(kind, {"latest": SECOND}, conflicts=[a_release], keeps=[a_move])(make_latest)


def release_rows(kind):
    def roll_back(x):
        return x.write("POST", f"{x.path}/offline", **x.key, version=THIRD, replacement=SECOND, ifVersion=THIRD)

    def submit_draft(x):
        return x.write("POST", f"{x.path}/submit", **x.key, ifVersion=x.read(x.me, FOURTH)["digest"])

    for act in (roll_back, submit_draft):
        act.__name__ += f"_of_{kind.kind}"
    yield row(kind, rolled_back, conflicts=[a_release], keeps=[a_move, a_draft])(roll_back)
    yield row(kind, SUBMITTED, **WITH_DIGEST)(submit_draft)


MORE_ROWS = [x for kind in (Prompt, Skill, AgentSpec) for rows in (label_rows, release_rows) for x in rows(kind)]


@row(NewPrompt, {"latest": "1.0.0"}, conflicts=[a_release])
def create_prompt(x):
    return x.write("POST", x.path, **x.key, version="1.0.0", template="mine", ifVersion="none")


@row(Prompt, {"latest": "1.0.0"}, conflicts=[a_release], keeps=[a_move])
def edit_prompt(x):
    return x.write("POST", x.path, **x.key, version="1.0.0", template="mine", ifVersion=THIRD)


@row(Prompt, {"draft": "mine"}, conflicts=[a_draft, a_release], keeps=[a_move])
def create_prompt_draft(x):
    return x.write("POST", f"{x.path}/draft", **x.key, targetVersion="1.0.0", template="mine", ifVersion=THIRD)


class Server(Record):
    def create(self):
        self.me.send("POST", MCP, **self.described("first"))

    def described(self, text):
        return {"serverSpecification": {"name": self.name, "protocol": "stdio", "version": "1", "description": text}}

    def state(self, user):
        return {"description": (user.find(MCP, mcpName=self.name) or {}).get("description")}

    def version(self):
        return self.me.send("GET", MCP, mcpName=self.name).version


def an_edit(x):
    x.colleague.catch_up().send("PUT", MCP, **x.described("theirs"))


@row(Server, {"description": "mine"}, conflicts=[an_edit])
def edit_mcp_server(x):
    return x.write("PUT", MCP, **x.described("mine"), ifVersion=x.version())


@row(Server, {"description": None}, conflicts=[an_edit])
def delete_mcp_server(x):
    return x.write("DELETE", MCP, mcpName=x.name, ifVersion=x.version())
