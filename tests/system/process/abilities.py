"""What a node tells SDKs about its abilities."""

from tests.harness.checks import check_equal, wait_for
from tests.harness.grpc_wire import SETUP
from tests.harness.sdk import Sdk, on_loop


def test_each_sdk_with_a_table_of_abilities_learns_of_fuzzy_watches(node):
    """Go 3 and Rust send an empty table."""
    node.start()
    for table in ({}, {"fuzzyWatch": False}, {"fuzzyWatch": True}):
        sdk = Sdk(node, set_up=False)
        on_loop(sdk.connection.write, "ConnectionSetupRequest", SETUP | {"abilityTable": table})
        [(kind, body)] = wait_for(sdk.received, "the node answers the setup")
        check_equal((kind, body["abilityTable"].get("fuzzyWatch")), ("SetupAckRequest", True), f"the answer to {table}")
        sdk.close()
