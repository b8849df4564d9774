"""Users, roles and permissions. The first row starts new nodes with logins."""

import base64
import json
import secrets

from tests.data.going_back.row import row
from tests.harness.checks import check_equal, wait_for
from tests.harness.nodes import AUTH_ON
from tests.harness.users import create_admin
from tests.system.imports.sql_files import HASH
from tests.system.logins.provider import TRUSTED_NAMES, Provider
from tests.system.overrides.shop import SHORT_EXPIRY

AUTH, USERS, ROLES = "/nacos/v3/auth", "/nacre/admin/users", "/nacre/admin/roles"
READ, WRITE = {"resource": "test:*:*", "action": "r"}, {"resource": "*:*:*", "action": "rw"}
PASSWORD = "only-for-tests"


def caller(site, token):
    return site.get("/nacre/admin/me", token=token)["user"]


def add_account(site, name):
    """@returns the token of a person of the OIDC provider who may write everything"""
    site.send("POST", USERS, username=f"oidc:{name}", grant=[WRITE])
    token = site.provider.token(name)
    wait_for(lambda: caller(site, token), f"{name} logs in")
    return token


@row("change_access/create_user", "change_access/create_token_key")
def the_first_administrator(site):
    site.provider = Provider()
    site.helpers.callback(site.provider.stop)
    # The removal of a bridge only ends logins if Nacos may know a key.
    shared_key = f"nacre.auth.previous-token-secret-key={base64.b64encode(secrets.token_bytes(32)).decode()}"
    site.settings += [AUTH_ON, *site.provider.settings(), TRUSTED_NAMES, shared_key, *SHORT_EXPIRY]
    site.start(site.run.nacre)
    create_admin(site.node)


@row(*(f"change_access/{x}" for x in ("create_user", "change_password", "add_role", "add_permission",
                                      "remove_permission", "remove_role", "remove_user")))
def users_through_calls_of_nacos(site):
    for name in ("kept", "gone"):
        site.send("POST", f"{AUTH}/user", username=name, password="the first one")
        for role in ("readers", "leavers"):
            site.send("POST", f"{AUTH}/role", username=name, role=role)
    site.send("PUT", f"{AUTH}/user", username="kept", newPassword=PASSWORD)
    for permission in (READ, WRITE):
        site.send("POST", f"{AUTH}/permission", role="readers", **permission)
    site.send("DELETE", f"{AUTH}/permission", role="readers", **WRITE)
    site.send("DELETE", f"{AUTH}/role", role="leavers", username="kept")
    site.send("DELETE", f"{AUTH}/user", username="gone")


@row("change_access/add_admin")
def an_imported_administrator(site):
    site.send("POST", "/nacre/admin/import", headers={"Content-Type": "application/json"},
              body=json.dumps({"users": [{"name": "imported", "passwordHash": HASH, "roles": ["ROLE_ADMIN"]}]}))


@row("change_role/create_user", "change_role if_version", "change_role/remove_user")
def users_with_their_roles(site):
    for name in ("own-role", "own-role-gone"):
        site.send("POST", USERS, username=name, password=PASSWORD, grant=[READ])
    site.send("PUT", ROLES, role="own-role", addUsers=["kept"], grant=[WRITE])
    [version] = (x["version"] for x in site.get(USERS)["roles"] if x["name"] == "own-role")
    site.send_if(version, "PUT", ROLES, role="own-role", removeUsers=["kept"], revoke=[READ])
    site.send("DELETE", USERS, username="own-role-gone")


@row("change_access/link_account")
def accounts_of_a_company(site):
    add_account(site, "unlinked")
    site.await_logged("change_access/link_account")
    site.send("DELETE", "/nacre/admin/account-links", username="oidc:unlinked")


@row("change_access/remove_user rules 3", "change_role/remove_user rules 3")
def removals_end_logins(site):
    for name, path in (("left", f"{AUTH}/user"), ("retired", USERS)):
        token = add_account(site, name)
        site.send("DELETE", path, username=f"oidc:{name}")
        check_equal(caller(site, token), None, f"the user of an old token of {name}")
