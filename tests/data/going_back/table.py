"""All rows, and the check that no kind of change lacks one."""

from tests.data.going_back import (access_rows, config_rows, import_rows, naming_rows, old_data_rows, peer_rows,
                                   review_rows)
from tests.data.going_back.kinds import all_kinds
from tests.data.going_back.row import rows_of
from tests.harness.checks import check_equal

# Each list is played in its order on new nodes, which its first row starts.
ON_NEW_NODES = {
    "changes": rows_of(access_rows, naming_rows, config_rows, review_rows, peer_rows),
    "import": rows_of(import_rows),
}
ON_OLD_DATA = [*rows_of(old_data_rows), naming_rows.parts_of_overrides, config_rows.configurations_with_conditions]

# Kinds that this build applies, but never proposes. go_back fails if it finds one in the log.
NEVER_PROPOSED = {
    "only stored logs have it": ["change_sites/put_home"],
    "a role only changes together with the creation or removal of its user": [
        f"change_role/{x}" for x in ("change_password", "add_role", "remove_role", "add_permission",
                                     "remove_permission", "create_token_key", "link_account", "add_admin")],
    "an import only adds": [
        f"finish_import/{x}" for x in ("change_password", "remove_user", "remove_role", "remove_permission",
                                       "link_account")],
}


def never_proposed():
    return {x for kinds in NEVER_PROPOSED.values() for x in kinds}


def check_each_kind_has_a_row():
    kinds = all_kinds()
    claimed = {x for rows in ON_NEW_NODES.values() for row in rows for x in row.kinds}
    check_equal(sorted(kinds - claimed - never_proposed()), [], "kinds without a row in tests/data/going_back")
    check_equal(sorted((claimed | never_proposed()) - kinds), [], "kinds in rows that the headers lack")
