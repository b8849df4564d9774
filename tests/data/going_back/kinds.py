"""The kinds of changes in the replicated log.

A kind is a path through the variants of `replicated::command`, such as `change_review/submit/publish`. It counts
again if a condition or a number of rules gives it another result. Each enumerator of an enum in an entry is a kind too,
such as `override_part::mode::pinned`."""

import re

from tests.data.going_back.wire_types import Reader, alternatives_of, type_named
from tests.harness.checks import check, check_equal
from tests.harness.program import ROOT

COMMANDS = ROOT / "protocol/wire/replicated_command.hpp"
CONDITIONS = ROOT / "actors/store/replaced_versions.cpp"

# The changes that each number of rules applies differently: see `newest_rules`. Nodes never propose rules 1, and
# rules 2 are the default.
RULES = {
    3: ["change_access/remove_user", "change_role/remove_user", "change_bridge/remove_link", "change_config/publish",
        "change_review/approve", "change_review/publish_due", "change_release/publish", "change_release/remove"],
}
# With rules 3, a publish with this detail ends a rollout.
ENDS_ROLLOUT = "rolloutEnd"


def innermost(paths):
    return [x for x in paths if not any(other[:-1] == x for other in paths)]


def all_kinds():
    newest = int(re.search(r"\bnewest_rules = (\d+);", COMMANDS.read_text())[1])
    check_equal(newest, max(RULES), "the newest rules, and the newest in RULES of kinds.py")
    paths = list(alternatives_of(type_named("replicated::command")))
    compared = set(re.findall(r"::(\w+)", CONDITIONS.read_text()))
    return {*map("/".join, innermost(paths)),
            *(f"{'/'.join(x)} if_version" for x in innermost([x for x in paths if compared.issuperset(x)])),
            *(f"{x} rules {number}" for number, changes in RULES.items() for x in changes),
            f"change_config/publish {ENDS_ROLLOUT}"}


def kinds_of(request):
    """Those of a stored request, and also the beginnings of their paths."""
    reader = Reader(request)
    rules = reader.number(1)
    paths = {"/".join(x) for x in reader.alternatives(type_named("replicated::request"))}
    enumerators = {x for x in paths if "::" in x}
    paths -= enumerators
    has_condition = not reader.is_at_end() and reader.text()
    check(reader.is_at_end(), f"an entry with {paths} is longer than its type")
    # A condition always has the newest rules, so it doesn't show that the sender asks for them where it must.
    mark = "if_version" if has_condition else ENDS_ROLLOUT if ENDS_ROLLOUT.encode() in request else f"rules {rules}"
    # Changes of roles have no form with the default rules.
    is_plain = rules not in RULES or "change_role" in paths
    return {*(f"{x} {mark}" for x in paths), *(paths if is_plain else ()), *enumerators}
