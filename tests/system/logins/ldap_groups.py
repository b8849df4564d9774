"""The short name of an LDAP group only counts for members of all groups that have it."""

from tests.harness import commands
from tests.harness.checks import check, check_equal
from tests.harness.nodes import BACKUP
from tests.harness.web import bearer
from tests.system.logins.ldap_logins import start_server
from tests.system.logins.ldap_server import BASE, dn_of, password_of
from tests.system.logins.site_of_company import caller

GROUPS = f"ou=groups,{BASE}"
BRANCH, OTHERS = f"ou=branch,{GROUPS}", f"ou=others,{BASE}"
NEW_BRANCH = f"dn: {BRANCH}\nchangetype: add\nobjectClass: organizationalUnit\nou: branch"
EVERYWHERE = f"nacre.auth.ldap.group-base-dn={BASE}"
WARNING = "ldap-group-ambiguous"


def new_group(name, unit, member):
    return f"dn: cn={name},{unit}\nchangetype: add\nobjectClass: groupOfNames\ncn: {name}\nmember: {dn_of(member)}"


def new_posix_group(name, unit, *members):
    return (f"dn: cn={name},{unit}\nchangetype: add\nobjectClass: posixGroup\ncn: {name}\ngidNumber: 2"
            + "".join(f"\nmemberUid: {x}" for x in members))


def start(site, server, *settings):
    """`staff` is required, `operators` are administrators, and `developers` have a permission for `test`."""
    [node] = site.start([*server.settings(), *settings])
    allow(site, "developers", "test")
    return node


def allow(site, group, namespace):
    site.command("users", "add", f"group:{group}")
    site.command("users", "allow", f"group:{group}", f"{namespace}:*:*", "rw")


def rights(node, user):
    """A node caches logins by their spelling, so another one shows a change in the directory.
    @returns `backup` and the namespaces of the user's permissions, or the status of a refused login"""
    token = node.log_in(user, password_of(user))
    if not isinstance(token, str):
        return token
    gets_backup = node.send("GET", BACKUP, bearer(token)).status == 200
    return ["backup"] * gets_backup + [x["resource"].split(":")[0] for x in caller(node, token)["permissions"]]


def warnings(site):
    problems = site.nodes[0].get("/nacre/admin/status", accessToken=site.admin)["problems"]
    return [x for x in problems if x["name"] == WARNING]


def check_namesakes(site, unit, *settings):
    server = start_server(site)
    server.change(NEW_BRANCH, new_group("Operators", unit, "Bob"), new_group("developers", unit, "dora"))
    node = start(site, server, *settings)
    check_equal([rights(node, x) for x in ("Bob", "dora")], [[], []], "members of the namesakes")
    check_equal([rights(node, x) for x in ("root", "alice")], [[], []], "members of the first groups")
    server.change(new_group("staff", unit, "guest"))
    check_equal(rights(node, "guest"), 403, "a member of the required group's namesake")

    # The remedy of the warning.
    site.restart(f"nacre.auth.ldap.required-group=cn=staff,{GROUPS}",
                 f"nacre.auth.ldap.admin-group=cn=operators,{GROUPS}")
    allow(site, f"cn=developers,{GROUPS}", "test")
    check_equal([rights(node, x) for x in ("root", "alice", "Bob", "dora", "guest")],
                [["backup"], ["test"], [], [], 403], "the rights with DNs")


def test_a_namesake_in_another_unit_of_ldap_grants_nothing(site):
    check_namesakes(site, OTHERS, EVERYWHERE)


def test_a_namesake_below_the_groups_of_ldap_grants_nothing(site):
    check_namesakes(site, BRANCH)


def test_a_namesake_outside_the_groups_of_ldap_changes_nothing(site):
    server = start_server(site)
    server.change(new_group("operators", OTHERS, "Bob"), new_group("developers", OTHERS, "Bob"),
                  new_group("staff", OTHERS, "guest"))
    node = start(site, server)
    check_equal([rights(node, x) for x in ("root", "alice", "Bob", "guest")], [["backup"], ["test"], [], 403], "rights")
    check_equal(warnings(site), [], "warnings")


def test_the_own_entry_of_a_user_of_ldap_is_no_group(site):
    server = start_server(site, rules="access to * by self write by users read")
    for user in ("guest", "Bob"):  # only Bob is in the required group
        server.change(f"dn: {dn_of(user)}\nchangetype: modify\nadd: objectClass\nobjectClass: extensibleObject\n-\n"
                      f"add: cn\ncn: staff\ncn: operators\ncn: developers\n-\nadd: memberUid\nmemberUid: {user}",
                      user=user)
    for settings in ([EVERYWHERE], []):
        node = start(site, server, *settings)
        check_equal([rights(node, x) for x in ("guest", "Bob")], [403, []], f"these users with {settings}")
        check_equal([rights(node, x) for x in ("root", "alice")], [["backup"], ["test"]], f"members with {settings}")
        check_equal(warnings(site), [], "warnings")


def test_a_unique_group_of_ldap_counts_at_any_depth(site):
    server = start_server(site)
    server.change(NEW_BRANCH, *(new_group(x, BRANCH, "guest") for x in ("visitors", "keepers", "testers")))
    for settings in ([EVERYWHERE], []):
        node = start(site, server, "nacre.auth.ldap.required-group=visitors", "nacre.auth.ldap.admin-group=keepers",
                     *settings)
        allow(site, "testers", "own")
        check_equal([rights(node, x) for x in ("guest", "alice")], [["backup", "own"], 403], f"rights with {settings}")


def test_the_status_warns_while_a_named_group_of_ldap_has_a_namesake(site):
    server = start_server(site)
    server.change(NEW_BRANCH, *(new_group(x, BRANCH, "guest") for x in ("operators", "developers", "Reviewers")))
    node = start(site, server)
    check_equal(rights(node, "dora"), [], "a member of a group that nacre doesn't name")
    check_equal(warnings(site), [], "warnings about that group")

    check_equal(rights(node, "root"), [], "a member of the administrators' group")
    check_equal(["operators" in str(x) for x in warnings(site)], [True], "warnings about the option")
    site.command("status")  # a warning leaves it healthy
    site.await_log(f"{WARNING} operators")
    server.change(f"dn: cn=operators,{BRANCH}\nchangetype: delete")
    check_equal(rights(node, "ROOT"), ["backup"], "this member without the namesake")
    check_equal(warnings(site), [], "warnings without the namesake")

    check_equal(rights(node, "alice"), [], "a member of a group with an entry")
    check_equal(["developers" in str(x) for x in warnings(site)], [True], "warnings about the entry")
    site.command("users", "remove", "group:developers", "--yes")
    check_equal(warnings(site), [], "warnings without the entry")


def test_the_size_limit_of_ldap_hides_no_namesake(site):
    """The server returns its oldest entries first."""
    server = start_server(site, rules="sizelimit 4")
    teams = [f"team-{x}" for x in range(6)]
    server.change(NEW_BRANCH, *(new_group(x, BRANCH, "guest") for x in teams),
                  *(new_group(x, GROUPS, "alice") for x in ("team-0", "team-3")))
    node = start(site, server, "nacre.auth.ldap.required-group=team-1", "nacre.auth.ldap.admin-group=team-3")
    token = node.log_in("guest", password_of("guest"))
    check(isinstance(token, str), f"the login of a user with more groups than the limit: {token}")
    check_equal([caller(node, token)[x] for x in ("groups", "admin")], [["team-1", "team-2"], False], "the user")


def test_an_entry_of_ldap_that_is_no_group_is_no_namesake(site):
    server = start_server(site)
    server.change(NEW_BRANCH, *(
        f"dn: cn={x},{BRANCH}\nchangetype: add\nobjectClass: organizationalRole\ncn: {x}\nroleOccupant: {dn_of('guest')}"
        for x in ("staff", "operators", "developers")))
    node = start(site, server)
    check_equal([rights(node, x) for x in ("root", "alice", "guest")], [["backup"], ["test"], 403], "rights")
    check_equal(warnings(site), [], "warnings")


def test_twin_groups_of_ldap_with_the_same_members_count(site):
    server = start_server(site)
    server.change(NEW_BRANCH, new_posix_group("staff", BRANCH, "root", "alice", "Bob"),
                  new_posix_group("operators", BRANCH, "root", "nacos"), new_posix_group("developers", BRANCH, "alice"))
    node = start(site, server)
    check_equal([rights(node, x) for x in ("root", "alice", "Bob", "guest")], [["backup"], ["test"], [], 403], "rights")
    check_equal(warnings(site), [], "warnings")


def test_twin_groups_of_ldap_with_other_members_count_only_for_members_of_both(site):
    server = start_server(site)
    server.change(NEW_BRANCH, new_posix_group("operators", BRANCH, "root", "Bob"), new_posix_group("developers", BRANCH))
    node = start(site, server)
    check_equal(rights(node, "root"), ["backup"], "a member of both")
    check_equal(rights(node, "Bob"), [], "a member of only the twin")
    check_equal(rights(node, "alice"), [], "a member of a group with an empty twin")
    check_equal(len(warnings(site)), 2, "warnings")


def test_groups_of_ldap_count_if_their_class_is_hidden(site):
    server = start_server(site, rules=f'access to dn.subtree="{GROUPS}" attrs=objectClass by * none')
    node = start(site, server)
    check_equal([rights(node, x) for x in ("root", "alice", "guest")], [["backup"], ["test"], 403], "rights")
    check_equal(warnings(site), [], "warnings")
    server.change(NEW_BRANCH, new_group("operators", BRANCH, "Bob"))
    check_equal([rights(node, x) for x in ("Bob", "ROOT")], [[], []], "rights with a namesake")
    check_equal(len(warnings(site)), 1, "warnings with a namesake")


def test_an_ambiguous_required_group_of_ldap_is_an_error(site):
    server = start_server(site)
    server.change(NEW_BRANCH, new_group("Staff", BRANCH, "guest"))
    node = start(site, server)
    check_equal(rights(node, "alice"), 403, "a member of the required group")
    output = commands.run(node, "status", status=commands.UNHEALTHY)
    check("several LDAP groups have the name staff" in output, output)
    server.change(f"dn: cn=Staff,{BRANCH}\nchangetype: delete")
    check_equal(rights(node, "ALICE"), ["test"], "this member without the namesake")
    site.command("status")


def test_namesakes_count_for_a_group_filter_with_another_attribute(site):
    server = start_server(site)
    roles = [f"dn: cn=keepers,{unit}\nchangetype: add\nobjectClass: organizationalRole\ncn: keepers\n"
             f"roleOccupant: {dn_of(user)}" for unit, user in ((GROUPS, "root"), (BRANCH, "Bob"))]
    options = "nacre.auth.ldap.group-filter=(|(member={dn})(roleOccupant={dn}))", "nacre.auth.ldap.admin-group=keepers"
    server.change(roles[0])
    node = start(site, server, *options)
    check_equal(rights(node, "root"), ["backup"], "the occupant of the only role")
    server.change(NEW_BRANCH, roles[1])
    check_equal(rights(node, "Bob"), [], "the occupant of a namesake")


def test_an_entry_of_a_subclass_of_person_is_no_group(site):
    server = start_server(site, rules="access to * by self write by users read")
    server.change(f"dn: {dn_of('eve')}\nchangetype: add\nobjectClass: pilotPerson\nuid: eve\ncn: x\nsn: x\n"
                  f"userPassword: {password_of('eve')}")
    server.change(f"dn: {dn_of('eve')}\nchangetype: modify\nadd: objectClass\nobjectClass: extensibleObject\n-\n"
                  "add: cn\ncn: staff\n-\nadd: memberUid\nmemberUid: eve", user="eve")
    node = start(site, server, EVERYWHERE)
    check_equal([rights(node, x) for x in ("root", "eve")], [["backup"], 403], "rights")
