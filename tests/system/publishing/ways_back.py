"""A caller that publishes the formal content again ends the rollout. An edit of details doesn't."""

from tests.harness.checks import check, check_equal, wait_for
from tests.harness.nodes import CONFIGS
from tests.system.publishing.command import GROUP, NAMESPACE, ROLLOUTS, Command, history, key, open_rollout
from tests.system.publishing.rollouts import ADDRESSES, DATA_ID, NEW, OLD, start_with_listeners

V1_KEY = {"dataId": DATA_ID, "group": GROUP, "tenant": NAMESPACE}


def give_to_all(node, listeners):
    """@returns the number of the new rollout"""
    node.change("POST", ROLLOUTS, **key(DATA_ID), content=NEW)
    number = open_rollout(node, DATA_ID)["id"]
    node.change("POST", f"{ROLLOUTS}/widen", **key(DATA_ID), id=number, addresses=",".join(ADDRESSES))
    await_all(listeners, NEW)
    return number


def await_all(listeners, content):
    wait_for(lambda: all(x.contents[-1] == content for x in listeners.values()), f"all listeners have {content!r}")


def check_way_back(node, listeners, go_back):
    """`go_back` returns the warning that its caller gets, or None if the protocol has none."""
    number = give_to_all(node, listeners)
    warning = go_back()
    check_equal(open_rollout(node, DATA_ID), None, "the open rollout")
    await_all(listeners, OLD)
    check(warning is None or f"has ended rollout {number}" in warning, f"the warning: {warning}")
    wait_for(lambda: [x.get("rolloutEnd") for x in history(node, DATA_ID) if x.get("rolloutId") == number][:1]
             == ["replaced"], "the history has the end of the rollout")


def test_commands_go_back_to_the_formal_content(site):
    node, listeners = start_with_listeners(site)
    created = history(node, DATA_ID)[0]["id"]
    for content in ("release: 0\n", OLD):
        node.publish(DATA_ID, content, GROUP, NAMESPACE)
    replaced = wait_for(lambda: history(node, DATA_ID)[1:-1], "the history has both changes")[0]["id"]
    for words in (("publish", DATA_ID), ("restore", DATA_ID, created), ("undo", DATA_ID, replaced)):
        check_way_back(node, listeners, lambda: Command(node, "configs", *words, text=OLD).ends_with(0).errors)


def test_sdks_go_back_to_the_formal_content(site):
    node, listeners = start_with_listeners(site)
    node.publish(DATA_ID, OLD, GROUP, NAMESPACE, type="yaml")
    sdk = site.sdk(node)

    def over_grpc():
        sdk.call("ConfigPublishRequest", {**V1_KEY, "content": OLD, "additionMap": {"type": "yaml"}})

    check_way_back(node, listeners, over_grpc)
    check_way_back(node, listeners, lambda: node.change("POST", "/nacos/v3/admin/cs/config", **key(DATA_ID),
                                                        content=OLD, type="yaml"))
    # Java sends this type unless its caller names one.
    check_way_back(node, listeners, lambda: node.publish(DATA_ID, OLD, GROUP, NAMESPACE, type="text"))


def test_calls_that_name_no_details_go_back_to_a_formal_content_that_has_some(site):
    node, listeners = start_with_listeners(site)
    for path, name in (("/nacos/v3/admin/cs/config", key(DATA_ID)),
                       ("/nacos/v2/cs/config", {"dataId": DATA_ID, "group": GROUP, "namespaceId": NAMESPACE})):
        node.publish(DATA_ID, OLD, GROUP, NAMESPACE, type="yaml", desc="the shop", use="orders", appName="shop")
        check_way_back(node, listeners, lambda: node.change("POST", path, **name, content=OLD))


def test_edits_of_details_and_gray_versions_leave_the_rollout_open(site):
    node, listeners = start_with_listeners(site)
    number = give_to_all(node, listeners)
    for more in ({"desc": "the shop"}, {"type": "yaml"}, {"tag": "blue"}):
        node.change("POST", CONFIGS, **V1_KEY, content=OLD, **more)
    node.change("PUT", "/nacos/v3/admin/cs/config/metadata", **key(DATA_ID), desc="the new shop")
    check_equal((open_rollout(node, DATA_ID) or {}).get("id"), number, "the open rollout")
    for listener in listeners.values():
        listener.await_contents(OLD, NEW)
