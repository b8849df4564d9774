"""The console's actions on services and persistent instances."""

from tests.harness.checks import wait_for
from tests.system.changes.table import Record, row

SERVICE, CLUSTER, INSTANCE = "/v3/admin/ns/service", "/v3/admin/ns/cluster", "/v3/admin/ns/instance"
STORED = {"exists": True, "threshold": 0.25, "metadata": {"team": "a"}}


class NewService(Record):
    def create(self):
        self.key = {"serviceName": self.name, "groupName": "DEFAULT_GROUP"}

    def read(self, user, **more):
        reply = user.attempt("GET", SERVICE, **self.key, **more)
        return {} if reply.status in (400, 404) else reply.accepted().json["data"]

    def state(self, user):
        found = self.read(user)
        checks = {f"check of {name}": x["healthChecker"]["type"] for name, x in found.get("clusterMap", {}).items()}
        return {"exists": bool(found) or None, "threshold": found.get("protectThreshold"),
                "metadata": found.get("metadata") or None, **checks}

    def version(self):
        return self.read(self.me, withVersion=True)["version"]

    def settings(self, threshold=0.25, **metadata):
        return {**self.key, "protectThreshold": threshold, "metadata": {"team": "a", **metadata}}

    def health_check(self, kind):
        return {**self.key, "clusterName": "east", "checkPort": 80, "useInstancePort4Check": True,
                "healthChecker": {"type": kind}}


class Service(NewService):
    def create(self):
        super().create()
        self.me.send("POST", SERVICE, **self.settings())


def a_creation(x):
    x.colleague.send("POST", SERVICE, **x.settings(zone="theirs"))


def new_metadata(x):
    x.colleague.send("PUT", SERVICE, **x.settings(x.seen_by(x.colleague)["threshold"], zone="theirs"))


def my_check(x):
    """The service only shows clusters with instances."""
    x.me.send("POST", INSTANCE, **x.key, ip="127.0.0.7", port=1, clusterName="east", ephemeral=False)
    x.me.send("PUT", CLUSTER, **x.health_check("TCP"))
    wait_for(lambda: "check of east" in x.seen_by(x.me), "the service has the cluster")


def another_check(x):
    x.colleague.send("PUT", CLUSTER, **x.health_check("HTTP"))


@row(NewService, STORED, conflicts=[a_creation])
def create_service(x):
    return x.write("POST", SERVICE, **x.settings(), ifVersion="none")


@row(NewService, dict.fromkeys(STORED), conflicts=[new_metadata])
def undo_service_creation(x):
    done = x.me.send("POST", SERVICE, **x.settings(), ifVersion="none")
    return x.write("DELETE", SERVICE, **x.key, ifVersion=done.version)


@row(Service, {"threshold": 0.5}, conflicts=[new_metadata])
def change_settings(x):
    return x.write("PUT", SERVICE, **x.settings(0.5), ifVersion=x.version())


@row(Service, {"threshold": 0.25}, conflicts=[new_metadata])
def undo_settings(x):
    done = x.me.send("PUT", SERVICE, **x.settings(0.5), ifVersion=x.version())
    return x.write("PUT", SERVICE, **x.settings(), ifVersion=done.version)


@row(Service, {"check of east": "NONE"}, needs=[my_check], conflicts=[another_check])
def change_health_check(x):
    return x.write("PUT", CLUSTER, **x.health_check("NONE"), ifVersion=x.version())


@row(Service, {"check of east": "TCP"}, needs=[my_check], conflicts=[another_check])
def undo_health_check(x):
    done = x.me.send("PUT", CLUSTER, **x.health_check("NONE"), ifVersion=x.version())
    return x.write("PUT", CLUSTER, **x.health_check("TCP"), ifVersion=done.version)


@row(Service, dict.fromkeys(STORED), conflicts=[new_metadata])
def delete_service(x):
    return x.write("DELETE", SERVICE, **x.key, ifVersion=x.version())


@row(Service, STORED, conflicts=[a_creation])
def undo_service_deletion(x):
    done = x.me.send("DELETE", SERVICE, **x.key, ifVersion=x.version())
    return x.write("POST", SERVICE, **x.settings(), ifVersion=done.version)


class Instance(Record):
    """The second instance keeps the service available."""

    def create(self):
        self.key = {"serviceName": self.name, "ip": "127.0.0.7", "port": 1, "ephemeral": False}
        for port in (1, 2):
            self.me.send("POST", INSTANCE, **self.key | {"port": port})
        wait_for(lambda: self.explained(self.me, 2), "the service has its instances")

    def explained(self, user, port=1):
        reply = user.attempt("GET", "/nacre/admin/why", service=self.name)
        found = [] if reply.status == 404 else reply.accepted().json["instances"]
        return next((x for x in found if x["instance"] == f"127.0.0.7:{port}:DEFAULT"), None)

    def state(self, user):
        found = self.explained(user)
        return {"registered weight": found and found["reported"]["weight"]}


def a_registration(x):
    x.colleague.send("POST", INSTANCE, **x.key, weight=5)


@row(Instance, {"registered weight": None}, conflicts=[a_registration])
def delete_instance(x):
    return x.write("DELETE", INSTANCE, **x.key, ifVersion=x.explained(x.me)["version"])


@row(Instance, {"registered weight": 1}, conflicts=[a_registration])
def undo_instance_deletion(x):
    done = x.me.send("DELETE", INSTANCE, **x.key, ifVersion=x.explained(x.me)["version"])
    return x.write("POST", INSTANCE, **x.key, weight=1, ifVersion=done.version)
