"""The console's actions on namespaces, reviews, users and roles."""

from tests.system.changes.configs import DRAFTS, NAMESPACE, REVIEW
from tests.system.changes.service_rows import INSTANCE
from tests.system.changes.table import Record, row

USERS, ROLES = "/nacre/admin/users", "/nacre/admin/roles"
READ, WRITE = {"resource": "test:*:*", "action": "r"}, {"resource": "prod:*:*", "action": "rw"}
PAGE = {"search": "accurate", "pageNo": 1, "pageSize": 100}


class NewNamespace(Record):
    def create(self):
        self.key = {"namespaceId": self.name}

    def row(self, user, path):
        return next((x for x in user.get(path)["namespaces"] if x["namespaceId"] == self.name), {})

    def state(self, user):
        created = [x for x in user.find(f"{NAMESPACE}/list") if x["namespace"] == self.name]
        found, review = self.row(user, "/nacre/admin/namespaces"), self.row(user, REVIEW)
        return {"name": created[0]["namespaceShowName"] if created else None, "description": found.get("description"),
                "configurations": found.get("configurations") or None, "services": found.get("services") or None,
                "drafts": len(user.get(DRAFTS, **self.key)["drafts"]) or None,
                "exempt users": review.get("exemptUsers"), "exempt groups": review.get("exemptGroups")}

    def version(self, path="/nacre/admin/namespaces"):
        return self.row(self.me, path).get("version", "none")


class Namespace(NewNamespace):
    def create(self):
        super().create()
        self.me.send("POST", NAMESPACE, customNamespaceId=self.name, namespaceName="Old")


def a_namespace(x):
    x.colleague.send("POST", NAMESPACE, customNamespaceId=x.name, namespaceName="Theirs")


def a_note(x):
    x.colleague.send("PUT", NAMESPACE, **x.key, namespaceName=x.seen_by(x.colleague)["name"], namespaceDesc="theirs")


def a_configuration(x):
    x.colleague.send("POST", "/v1/cs/configs", tenant=x.name, group="G", dataId="app", content="theirs")


def an_instance(x):
    x.colleague.send("POST", INSTANCE, **x.key, serviceName="db", ip="127.0.0.7", port=1, ephemeral=False)


def a_draft(x):
    x.colleague.catch_up().send("POST", DRAFTS, **x.key, groupName="G", dataId="app", content="theirs")


def my_review(x):
    x.me.send("PUT", REVIEW, **x.key)


def an_exemption(x):
    x.colleague.send("PUT", REVIEW, **x.key, exemptGroups="theirs")


CONTENTS = [a_configuration, an_instance]
REVIEWED = {"exempt users": ["ann"], "exempt groups": []}


@row(NewNamespace, {"name": "Mine"}, conflicts=[a_namespace])
def create_namespace(x):
    return x.write("POST", NAMESPACE, customNamespaceId=x.name, namespaceName="Mine", ifVersion="none")


@row(NewNamespace, {"name": None}, conflicts=[a_note, *CONTENTS])
def undo_namespace_creation(x):
    done = x.me.send("POST", NAMESPACE, customNamespaceId=x.name, namespaceName="Mine", ifVersion="none")
    return x.write("DELETE", NAMESPACE, **x.key, ifVersion=done.version)


@row(Namespace, {"name": "Mine"}, conflicts=[a_note], keeps=[a_configuration])
def rename_namespace(x):
    return x.write("PUT", NAMESPACE, **x.key, namespaceName="Mine", ifVersion=x.version())


@row(Namespace, {"name": "Old"}, conflicts=[a_note])
def undo_renaming(x):
    done = x.me.send("PUT", NAMESPACE, **x.key, namespaceName="Mine", ifVersion=x.version())
    return x.write("PUT", NAMESPACE, **x.key, namespaceName="Old", ifVersion=done.version)


@row(Namespace, {"name": None}, conflicts=[a_note, *CONTENTS])
def delete_namespace(x):
    return x.write("DELETE", NAMESPACE, **x.key, ifVersion=x.version())


@row(Namespace, {"name": None}, needs=[my_review], conflicts=[a_draft])
def delete_reviewed_namespace(x):
    return delete_namespace.act(x)


@row(Namespace, {"name": "Old"}, conflicts=[a_namespace])
def undo_namespace_deletion(x):
    done = x.me.send("DELETE", NAMESPACE, **x.key, ifVersion=x.version())
    return x.write("POST", NAMESPACE, customNamespaceId=x.name, namespaceName="Old", ifVersion=done.version)


@row(Namespace, REVIEWED, conflicts=[an_exemption])
def require_review(x):
    return x.write("PUT", REVIEW, **x.key, exemptUsers="ann", ifVersion=x.version(REVIEW))


@row(Namespace, REVIEWED, needs=[my_review], conflicts=[an_exemption])
def change_exemptions(x):
    return require_review.act(x)


@row(Namespace, dict.fromkeys(REVIEWED), needs=[my_review], conflicts=[an_exemption])
def end_review(x):
    return x.write("DELETE", REVIEW, **x.key, ifVersion=x.version(REVIEW))


@row(Namespace, {"exempt users": []}, needs=[my_review], conflicts=[an_exemption])
def undo_review_change(x):
    done = x.me.send("PUT", REVIEW, **x.key, exemptUsers="ann", ifVersion=x.version(REVIEW))
    return x.write("PUT", REVIEW, **x.key, ifVersion=done.version)


class NewUser(Record):
    """A user and the role of the same name. The state calls this user `self`."""

    def create(self):
        pass

    def state(self, user):
        def listed(what, **filters):
            return user.find(f"/v3/auth/{what}/list", **PAGE, **filters)["pageItems"]

        holders = ["self" if x["username"] == self.name else x["username"] for x in listed("role", role=self.name)]
        return {"exists": bool(listed("user", username=self.name)) or None,
                **{f"held by {x}": True for x in holders},
                **{x["resource"]: x["action"] for x in listed("permission", role=self.name)}}

    def version(self):
        return next((x["version"] for x in self.me.get(USERS)["roles"] if x["name"] == self.name), "none")


class User(NewUser):
    def create(self):
        self.me.send("POST", USERS, username=self.name, password="secret", grant=[READ])


def a_permission(x):
    x.colleague.send("POST", "/v3/auth/permission", role=x.name, resource="theirs:*:*", action="rw")


def a_holder(x):
    x.colleague.send("POST", "/v3/auth/role", role=x.name, username="ann")


OWN_ROLE = {"held by self": True, "test:*:*": "r"}


@row(NewUser, {"exists": True, **OWN_ROLE}, conflicts=[a_holder])
def create_user(x):
    return x.write("POST", USERS, username=x.name, password="secret", grant=[READ])


def deleted_user(state):
    """The permissions stay if somebody else has the role."""
    return {"exists": None, "held by self": None} | ({} if "held by ann" in state else {"test:*:*": None})


@row(User, deleted_user, keeps=[a_holder])
def delete_user(x):
    return x.write("DELETE", USERS, username=x.name)


@row(User, {"prod:*:*": "rw", "test:*:*": None}, conflicts=[a_permission, a_holder])
def change_permissions(x):
    return x.write("PUT", ROLES, role=x.name, grant=[WRITE], revoke=[READ], ifVersion=x.version())


@row(NewUser, {"held by nacos": True, "test:*:*": "r"}, conflicts=[a_holder])
def create_role(x):
    return x.write("PUT", ROLES, role=x.name, addUsers=["nacos"], grant=[READ], ifVersion="none")


@row(User, dict.fromkeys(OWN_ROLE), conflicts=[a_permission, a_holder])
def delete_role(x):
    return x.write("PUT", ROLES, role=x.name, removeUsers=[x.name], revoke=[READ], ifVersion=x.version())


@row(User, OWN_ROLE, conflicts=[a_holder])
def undo_role_change(x):
    done = x.me.send("PUT", ROLES, role=x.name, removeUsers=[x.name], revoke=[READ], ifVersion=x.version())
    return x.write("PUT", ROLES, role=x.name, addUsers=[x.name], grant=[READ], ifVersion=done.version)
