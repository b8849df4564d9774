"""Makes nodes replace their logs by snapshots."""

import secrets

from tests.harness.checks import check, wait_for
from tests.harness.nodes import CONFIGS

STORE = "/nacre/admin/store"
FILLER_BYTES = 1_000_000


def write_snapshots(nodes):
    """Returns when each node has all earlier changes in a snapshot, and no longer in its log."""
    last = max(x.get(STORE)["lastIndex"] for x in nodes)

    def are_written():
        if all(x.get(STORE)["firstIndex"] > last for x in nodes):
            return True
        filler = secrets.token_hex(8) + "x" * FILLER_BYTES
        status, text = nodes[0].send_form("POST", CONFIGS, dataId="filler", group="G", content=filler)
        check(status in (200, 503), f"a long publish: {status} {text}")
        return False

    wait_for(are_written, "the nodes have written snapshots")
