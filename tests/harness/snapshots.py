"""Makes nodes replace their logs by snapshots."""

import secrets

from tests.harness.checks import check, wait_for
from tests.harness.nodes import CONFIGS

STORE = "/nacre/admin/store"
FILLER_BYTES = 1_000_000


def write_snapshots(nodes, as_administrator=False):
    """Returns when each node has all earlier changes in a snapshot, and no longer in its log.
    `as_administrator` sends the local credential, for nodes that need a login."""
    logins = {x: x.credential() if as_administrator else None for x in nodes}
    last = max(x.get(STORE, headers=logins[x])["lastIndex"] for x in nodes)

    def are_written():
        if all(x.get(STORE, headers=logins[x])["firstIndex"] > last for x in nodes):
            return True
        filler = secrets.token_hex(8) + "x" * FILLER_BYTES
        status, text = nodes[0].send_form("POST", CONFIGS, logins[nodes[0]], dataId="filler", group="G", content=filler)
        check(status in (200, 503), f"a long publish: {status} {text}")
        return False

    wait_for(are_written, "the nodes have written snapshots")
