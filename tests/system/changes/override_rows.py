"""The console's actions on overrides."""

import json

from tests.system.changes.service_rows import Instance
from tests.system.changes.table import row

OVERRIDES, ADDRESS = "/nacre/admin/overrides", "127.0.0.7:1"
OFFLINE, ONLINE = {"offline for deployment": True}, {"offline for deployment": None}


class Override(Instance):
    def create(self):
        super().create()
        self.target = {"service": self.name, "instance": ADDRESS}

    def override(self, user):
        return self.explained(user)["override"] or {}

    def state(self, user):
        found = self.override(user)
        parts = found.get("parts", [])
        return {"weight": found.get("weight", 1), "metadata": found.get("metadata") or None,
                **{f"offline for {x['reason']}": True for x in parts if x["part"] == "offline"}}

    def version(self):
        return ",".join(x["version"] for x in self.override(self.me.catch_up()).get("parts", [])) or "none"

    def change(self, method, **fields):
        return self.write(method, OVERRIDES, **self.target, **fields, ifVersion=self.version())

    def undo(self, method, **fields):
        [done] = self.me.send(method, OVERRIDES, **self.target, **fields, ifVersion=self.version()).json["services"]
        steps = [{**x, "namespaceId": done["namespaceId"], "service": done["service"]} for x in done["undo"]]
        return self.write("POST", f"{OVERRIDES}/undo", **self.target, body=json.dumps(steps),
                          headers={"Content-Type": "application/json"})


def my_offline(x):
    x.me.send("PUT", OVERRIDES, **x.target, enabled=False, reason="deployment")


def my_weight(x):
    x.me.send("PUT", OVERRIDES, **x.target, weight=2)


def a_maintenance(x):
    x.colleague.send("PUT", OVERRIDES, **x.target, enabled=False, reason="maintenance")


def a_weight(x):
    x.colleague.send("PUT", OVERRIDES, **x.target, weight=5)


def some_metadata(x):
    x.colleague.send("PUT", OVERRIDES, **x.target, metadata={"zone": "theirs"})


@row(Override, OFFLINE, keeps=[a_weight, some_metadata, a_maintenance])
def take_offline(x):
    return x.change("PUT", enabled=False, reason="deployment")


@row(Override, ONLINE, keeps=[a_weight, some_metadata])
def undo_offline(x):
    return x.undo("PUT", enabled=False, reason="deployment")


@row(Override, ONLINE, needs=[my_offline], keeps=[a_weight], conflicts=[a_maintenance])
def bring_online(x):
    return x.change("PUT", enabled=True)


@row(Override, OFFLINE, needs=[my_offline], keeps=[a_weight, a_maintenance])
def undo_online(x):
    return x.undo("PUT", enabled=True)


@row(Override, ONLINE, needs=[my_offline], keeps=[a_weight, a_maintenance])
def end_one_part(x):
    return x.change("DELETE", part="offline", reason="deployment")


@row(Override, {"weight": 3}, conflicts=[a_weight], keeps=[a_maintenance, some_metadata])
def set_weight(x):
    return x.change("PUT", weight=3)


@row(Override, {"weight": 2}, needs=[my_weight], conflicts=[a_weight], keeps=[a_maintenance, some_metadata])
def undo_weight(x):
    return x.undo("PUT", weight=3)


@row(Override, {"metadata": {"team": "mine"}}, conflicts=[some_metadata], keeps=[a_maintenance, a_weight])
def set_metadata(x):
    return x.change("PUT", metadata={"team": "mine"})


@row(Override, {"metadata": None}, conflicts=[some_metadata], keeps=[a_maintenance, a_weight])
def undo_metadata(x):
    return x.undo("PUT", metadata={"team": "mine"})


@row(Override, {"weight": 1}, needs=[my_weight], conflicts=[a_weight, a_maintenance, some_metadata])
def clear_override(x):
    return x.change("DELETE")


@row(Override, {"weight": 2}, needs=[my_weight], conflicts=[a_weight], keeps=[a_maintenance])
def undo_clearing(x):
    return x.undo("DELETE")
