"""The console's actions in the AI registry."""

from tests.harness import web
from tests.system.ai import resources
from tests.system.ai.resources import NAME, PROMPT, SKILLS, SPECS
from tests.system.changes.table import Record, row

AI = "/v3/console/ai"
MCP = f"{AI}/mcp"
FIRST, SECOND, THIRD = "0.0.1", "0.0.2", "0.0.3"


class NewPrompt(Record):
    kind = PROMPT

    def create(self):
        self.path, self.key = f"{AI}/{self.kind}", {NAME[self.kind]: self.name}

    def release(self, user, version):
        user.send("POST", self.path, **self.key, version=version, template=f"text {version}")

    def state(self, user):
        found = user.find(self.path + ("/governance" if self.kind == PROMPT else ""), **self.key)
        return found["labels"] if found else {}


class Prompt(NewPrompt):
    def create(self):
        super().create()
        for version in (FIRST, SECOND, THIRD):
            self.release(self.me, version)
        self.me.send("PUT", f"{self.path}/labels", **self.key, labels={"stable": FIRST})


class Skill(Prompt):
    kind = SKILLS

    def release(self, user, version):
        files = resources.skill(self.name, version) if self.kind == SKILLS else resources.agent_spec(self.name)
        user.send("POST", f"{self.path}/upload", headers={"Content-Type": web.MULTIPART},
                  body=web.multipart(file=resources.packed(files | {"version": version})))
        user.send("POST", f"{self.path}/submit", **self.key)


class AgentSpec(Skill):
    kind = SPECS


def a_move(x):
    x.colleague.send("PUT", f"{x.path}/labels", **x.key, labels={"stable": THIRD})


def another_label(x):
    x.colleague.send("PUT", f"{x.path}/labels", **x.key, labels=x.seen_by(x.colleague) | {"canary": THIRD})


def a_release(x):
    x.release(x.colleague, "0.0.4")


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


MORE_ROWS = [x for kind in (Prompt, Skill, AgentSpec) for x in label_rows(kind)]


@row(NewPrompt, {"latest": "1.0.0"}, conflicts=[a_release])
def create_prompt(x):
    return x.write("POST", x.path, **x.key, version="1.0.0", template="mine", ifVersion="none")


@row(Prompt, {"latest": "1.0.0"}, conflicts=[a_release], keeps=[a_move])
def edit_prompt(x):
    return x.write("POST", x.path, **x.key, version="1.0.0", template="mine", ifVersion=THIRD)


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
