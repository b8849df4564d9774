"""A configuration, and what colleagues do to it through Nacos' calls."""

import json

from tests.harness import web
from tests.harness.checks import wait_for
from tests.system.ai.resources import packed
from tests.system.changes.table import Record

ADMIN, CONFIG, HISTORY = "/nacre/admin/configs", "/v3/admin/cs/config", "/v3/admin/cs/history"
DRAFTS, REVIEW, ROLLOUTS = "/nacre/admin/drafts", "/nacre/admin/review", "/nacre/admin/rollouts"
NAMESPACE = "/v3/console/core/namespace"
GROUP = "DEFAULT_GROUP"
OLD, MINE, THEIRS, GRAY = "v: 1\n", "v: mine\n", "v: theirs\n", "v: gray\n"
DETAILS = {"type": "yaml", "desc": "first", "config_tags": "old", "appName": "shop"}
GONE = dict.fromkeys(["content", *DETAILS])
BETA_IPS = "127.0.0.7"
NO_BETA = {"beta": None, "beta clients": None}


class Config(Record):
    """In a namespace of its own."""

    data_id = "app.yaml"

    def create(self):
        self.key = {"namespaceId": self.name, "groupName": GROUP, "dataId": self.data_id}
        self.me.send("POST", NAMESPACE, customNamespaceId=self.name, namespaceName=self.name)
        self.fill()

    def fill(self):
        self.publish(self.me, OLD, **DETAILS)

    def publish(self, user, content, headers=None, **more):
        user.send("POST", "/v1/cs/configs", headers=headers, **self.key | {"content": content} | more)

    def formal(self, user):
        found = user.find(CONFIG, **self.key) or {}
        return {"content": found.get("content"), "type": found.get("type"), "desc": found.get("desc") or None,
                "config_tags": found.get("configTags") or None, "appName": found.get("appName") or None}

    def row(self, user):
        rows = user.get(f"{ADMIN}/list", namespaceId=self.name)["configs"]
        return next((x for x in rows if x["dataId"] == self.data_id), {"gray": [], "version": None})

    def state(self, user):
        state = self.formal(user)
        for x in self.row(user)["gray"]:
            if x["name"] != "(rollout)":
                state[x["name"]] = user.find(f"{CONFIG}/gray", **self.key, grayName=x["name"])["content"]
                state[f"{x['name']} clients"] = x["clients"] if x["name"] == "beta" else None
        for x in user.get(ROLLOUTS, **self.key)["rollouts"]:
            state["rollout"] = sorted(x["addresses"])
        return state | {"drafts": [x["state"] for x in user.get(DRAFTS, **self.key)["drafts"]] or None}

    def version(self):
        return (self.me.find(CONFIG, **self.key, withVersion=True) or {"version": "none"})["version"]

    def gray_version(self, name="beta"):
        return next((x["version"] for x in self.row(self.me)["gray"] if x["name"] == name), "none")

    def all_versions(self):
        row = self.row(self.me)
        return ",".join(x["version"] for x in (row, *row["gray"]) if x["version"])

    def history(self, at_least=1):
        """The numbers of its changes, oldest first."""

        def numbers():
            found = self.me.find(f"{HISTORY}/list", **self.key, pageNo=1, pageSize=100)["pageItems"]
            return len(found) >= at_least and sorted(int(x["id"]) for x in found)

        return wait_for(numbers, f"the history has {at_least} changes")

    def change(self, method, call, **fields):
        """A change as the console sends it, with nothing in between."""
        return self.me.send(method, f"{ADMIN}{call}", **self.key, **{"ifVersion": self.all_versions()} | fields)

    def archive(self, content, **details):
        entry = {"dataId": self.data_id, "group": GROUP, **details}
        lines = "\n  ".join(f"{key.replace('config_tags', 'configTags')}: {x}" for key, x in entry.items())
        return packed({f"{GROUP}/{self.data_id}": content, ".metadata.yml": f"metadata:\n- {lines}\n"})

    def importing(self, content, **details):
        """@returns the method, the path and the fields of the request"""
        return "POST", "/v3/console/cs/config/import", {
            "namespaceId": self.name, "policy": "OVERWRITE", "headers": {"Content-Type": web.MULTIPART},
            "body": web.multipart(file=self.archive(content, **details))}

    def cloning(self, content):
        """Like `importing`."""
        source = {**self.key, "dataId": "source.yaml"}
        self.publish(self.me, content, **source, **DETAILS)
        copies = [{"configId": self.me.find(CONFIG, **source)["id"], "targetDataId": self.data_id,
                   "targetGroupName": GROUP}]
        return "POST", "/v3/console/cs/config/clone", {
            "namespaceId": self.name, "targetNamespaceId": self.name, "policy": "OVERWRITE",
            "headers": {"Content-Type": "application/json"}, "body": json.dumps(copies)}

    def preview(self, method, path, fields):
        return self.me.send(method, path, **fields, preview=True).json["data"]

    def require_review(self):
        """The administrator is exempt, so that the colleague can still publish."""
        self.me.send("PUT", REVIEW, namespaceId=self.name, exemptUsers="nacos")

    def submit(self, content=MINE, **more):
        self.draft = self.site.author.send("POST", DRAFTS, **self.key, content=content, **more).json["id"]

    def digest(self):
        return self.me.get(f"{DRAFTS}/comparison", id=self.draft)["digest"]


class NewConfig(Config):
    def fill(self):
        pass


def a_publish(x):
    x.publish(x.colleague, THEIRS)


def a_description(x):
    x.publish(x.colleague, x.formal(x.colleague.catch_up())["content"], desc="theirs")


def new_tags(x):
    x.colleague.send("PUT", f"{CONFIG}/metadata", **x.key, configTags="theirs")


def a_removal(x):
    x.colleague.send("DELETE", CONFIG, **x.key)


def a_beta(x, content=THEIRS, addresses=BETA_IPS):
    x.publish(x.colleague, content, {"betaIps": addresses})


def my_beta(x):
    x.publish(x.me, GRAY, {"betaIps": BETA_IPS}, **DETAILS)


def other_beta_clients(x):
    a_beta(x, GRAY, "127.0.0.8")


def a_stop_of_the_beta(x):
    x.colleague.send("DELETE", f"{CONFIG}/beta", **x.key)


def a_tagged_version(x):
    x.publish(x.colleague, THEIRS, tag="blue")


def a_rollout(x):
    x.colleague.send("POST", ROLLOUTS, **x.key, content=THEIRS)


def my_rollout(x):
    x.rollout = x.me.send("POST", ROLLOUTS, **x.key, content=MINE).json["id"]


def a_wider_rollout(x):
    x.colleague.catch_up().send("POST", f"{ROLLOUTS}/widen", **x.key, id=x.rollout, addresses="127.0.0.8")


def a_second_version(x):
    x.publish(x.me, "v: 2\n")
