"""Each place where the console changes something belongs to rows of the table, or says why it needs none."""

import collections
import re

from tests.harness.checks import check, check_equal
from tests.harness.program import ROOT
from tests.system.ai.resources import NAME
from tests.system.changes import access_rows, ai_rows, config_rows, override_rows, service_rows
from tests.system.changes.table import rows_of

ROWS = rows_of(access_rows, ai_rows, config_rows, override_rows, service_rows)
SOURCES = ROOT / "console/src"
# The functions that send a change for several actions, and how many of their arguments tell these apart.
SENDERS = {"change": 2, "changeSeen": 2, "send": 2, "sendChange": 2, "sendSeen": 2, "make": 1, "store": 0,
           "storeRole": 0}
TRANSPORT = ("api/node.ts", "api/unchanged.ts")
SHARED = re.compile(r"import \{([^}]*)\}|export (?:async )?(?:function|const) (\w+)")

# By file and arguments, as the source has them. The names of rows, or the reason for having none.
CALLS = {
    "access/lists.ts PUT nacre/admin/roles": ["undo_role_change"],
    "access/namespaces.tsx POST path": ["create_namespace", "undo_namespace_deletion"],
    "access/namespaces.tsx PUT path": ["rename_namespace", "undo_renaming"],
    "access/namespaces.tsx DELETE path": ["delete_namespace", "delete_reviewed_namespace", "undo_namespace_creation"],
    "access/role-dialogs.tsx storeRole": ["create_role"],
    "access/role-dialogs.tsx storeRole (2)": ["change_permissions"],
    "access/role-dialogs.tsx storeRole (3)": ["delete_role"],
    "access/user-dialogs.tsx POST usersPath": ["create_user"],
    "access/user-dialogs.tsx DELETE usersPath": ["delete_user"],
    "access/user-dialogs.tsx storeRole": ["change_permissions"],
    "ai/mcp-server.ts POST mcpPath": "the node refuses a name that exists",
    "ai/mcp-server.ts PUT mcpPath": ["edit_mcp_server"],
    "ai/mcp-server.ts DELETE mcpPath": ["delete_mcp_server"],
    "ai/prompt-dialog.tsx POST callOf(prompt, call)": ["create_prompt", "edit_prompt", "create_prompt_draft"],
    "ai/release-dialogs.tsx POST callOf(of.kind, /submit)": [f"submit_draft_of_{x}" for x in NAME],
    "ai/resources.ts POST callOf(x.kind, /offline)": [f"roll_back_of_{x}" for x in NAME],
    "ai/resources.ts POST callOf(x.kind, /publish)": [f"make_latest_of_{x}" for x in NAME],
    "ai/resources.ts version ? PUT : DELETE callOf(x.kind, /label)":
        [f"{verb}_label_of_{x}" for verb in ("move", "remove") for x in NAME],
    "api/password.ts PUT v3/auth/user": "it only sets the password, which nobody can read",
    "api/provider.ts POST v1/auth/oidc/login": "a login",
    "api/provider.ts POST v1/auth/oidc/callback": "a login",
    "configurations/changes.ts method path": "it sends the calls of sendSeen",
    "configurations/changes.ts DELETE nacre/admin/configs": "it sends the calls of make",
    "configurations/changes.ts POST nacre/admin/{call}": "it sends the calls of make",
    "configurations/changes.ts configs/undo": [
        "undo_creation", "undo_publish", "undo_beta", "undo_promotion", "undo_stop_of_gray", "undo_deletion",
        "undo_rollback", "undo_import", "undo_finished_rollout"],
    "configurations/gray-dialogs.tsx configs/publish": ["replace_beta"],
    "configurations/gray-dialogs.tsx configs/promote": ["promote"],
    "configurations/gray-dialogs.tsx remove": ["stop_gray"],
    "configurations/import-sql.tsx POST path": ["import_sql"],
    "configurations/publish-draft.ts configs/publish": ["create_config", "publish", "publish_first_beta"],
    "configurations/publish-draft.ts POST rolloutsPath": ["start_rollout"],
    "configurations/remove.tsx remove": ["delete_config"],
    "configurations/rollback.tsx call": ["roll_back", "restore"],
    "configurations/rollout.tsx rollouts/finish": ["finish_rollout"],
    "configurations/rollouts.ts POST {rolloutsPath}/{step}": ["widen_rollout"],
    "configurations/syntax.tsx POST nacre/admin/configs/check": "it changes nothing",
    "configurations/transfer.ts POST pathOf(path, fields)": ["import_archive", "clone"],
    "inspector/actor-restart.tsx POST path": "it stores nothing",
    "operation/bridges.tsx POST {path}/configurations": "it only names the side that is outdated",
    "operation/bridges.tsx PUT path": "it only sets whether the bridge pauses",
    "operation/bridges.tsx POST {path}/removals": "it stores nothing",
    "operation/clients.tsx POST nacre/admin/connections/rebalance": "it stores nothing",
    "operation/drain.tsx POST nacre/admin/drain": "it only sets whether the node drains",
    "operation/drain.tsx DELETE nacre/admin/drain": "it only sets whether the node drains",
    "review/decisions.tsx POST {draftsPath}/approve": ["approve_draft"],
    "review/decisions.tsx POST {draftsPath}/reject": "it names an open draft, and drafts can't be edited",
    "review/decisions.tsx POST {draftsPath}/withdraw": "it names an open draft, and drafts can't be edited",
    "review/setting.tsx PUT reviewPath": ["require_review", "change_exemptions", "undo_review_change"],
    "review/setting.tsx DELETE reviewPath": ["end_review"],
    "review/submit.tsx POST draftsPath": ["submit_draft", "submit_removal", "submit_promotion"],
    "services/changes/effects.tsx methodOf(wish) overridesPath": "a preview",
    "services/changes/overrides.ts POST path": [
        "undo_offline", "undo_online", "undo_weight", "undo_metadata", "undo_clearing"],
    "services/changes/remove-instances.tsx DELETE path": ["delete_instance"],
    "services/changes/remove-instances.tsx POST path": ["undo_instance_deletion"],
    "services/changes/report.tsx methodOf(wish) overridesPath": [
        "take_offline", "bring_online", "end_one_part", "set_weight", "set_metadata", "clear_override"],
    "services/settings/check-dialog.tsx store": ["change_health_check"],
    "services/settings/create.tsx POST path": ["create_service"],
    "services/settings/create.tsx DELETE path": ["undo_service_creation"],
    "services/settings/remove-service.tsx DELETE path": ["delete_service"],
    "services/settings/remove-service.tsx POST path": ["undo_service_deletion"],
    "services/settings/settings-dialog.tsx store": ["change_settings"],
    "services/settings/stored.ts PUT path": "it sends the calls of store",
    "services/settings/stored.ts PUT path (2)": ["undo_settings", "undo_health_check"],
}


def arguments_at(text, start):
    """Those of the call whose bracket opens there."""
    found, depth = [""], 0
    for x in text[start:]:
        depth += (x in "([{") - (x in ")]}")
        if depth == 0:
            return [" ".join(re.sub(r'["`]|\$(?={)', "", x).split()) for x in [found[0][1:], *found[1:]]]
        if x == "," and depth == 1:
            found.append("")
        else:
            found[-1] += x
    raise ValueError(f"no end of {text[start:start + 100]}")


def calls_in(text):
    """Local functions may have the same names, so only imported and exported ones count."""
    shared = [x.split() for names in SHARED.findall(text) for x in "".join(names).split(",") if x.strip()]
    for name, alias in ((x[0], x[-1]) for x in shared if x[0] in SENDERS):
        for call in re.finditer(rf"(?<![\w.])(?<!function ){alias}(<[^()]*>)?\(", text):
            arguments = arguments_at(text, call.end() - 1)
            if arguments[0] != "GET":
                yield " ".join(arguments[:SENDERS[name]]) or name


def call_sites():
    for file in sorted(SOURCES.rglob("*.ts*")):
        name = str(file.relative_to(SOURCES))
        counts = collections.Counter(() if name in TRANSPORT else calls_in(file.read_text(encoding="utf-8")))
        for call, count in counts.items():
            yield from (f"{name.removeprefix('pages/')} {call}" + (f" ({x + 1})" if x else "") for x in range(count))


def test_each_change_of_the_console_has_a_row(_):
    found = set(call_sites())
    check_equal(sorted(found - set(CALLS)), [], f"calls without a row. Add one, and name it in {__name__}")
    check_equal(sorted(set(CALLS) - found), [], "calls that the console no longer has")
    named = {name for x in CALLS.values() if isinstance(x, list) for name in x}
    check(all(CALLS.values()), "a call has neither rows nor a reason")
    check_equal(sorted(named ^ {x.name for x in ROWS}), [], "rows that don't exist, or belong to no call")


def test_calls_of_the_console_are_found(_):
    source = """import { send, change as write, changeSeen, storeRole, type Fields } from "../../api/node";
      send("GET", path); editing.send("a", b); change("local", x);
      send("POST", pathOf(path, { a, b }), body);
      write<{ id: number }>(
        isNew ? "POST" : "PUT",
        `${path}/label`,
      );
      changeSeen("DELETE", "v3/auth/user", fields, seen); storeRole(role, { users });"""
    wanted = ["POST pathOf(path, { a, b })", "isNew ? POST : PUT {path}/label", "DELETE v3/auth/user", "storeRole"]
    check_equal(list(calls_in(source)), wanted, "the calls")
